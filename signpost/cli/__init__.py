"""The `signpost` command. `python -m signpost` and `manage.py` run it too."""

import atexit
import gc
import io
import os
import sys

from django.core.management import execute_from_command_line
from django.db import OperationalError

from signpost.default_settings import use_queue_by_default
from signpost.version import get_version

QUEUE_COMMANDS = ("serve", "worker")


def main() -> None:
    arguments = sys.argv[1:]
    if arguments in (["--version"], ["version"]):
        sys.stdout.write(f"Signpost {get_version()}\n")
        return
    _collect_garbage_less_often()
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # the locale may have no curly quotes
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings")
    if arguments and arguments[0] in QUEUE_COMMANDS:
        use_queue_by_default()
    try:
        execute_from_command_line(["signpost", *arguments])
    except OperationalError as error:
        if "--traceback" in arguments:
            raise
        sys.stderr.write(f"The database cannot be used, so the command stopped.\n{error}\n")
        sys.exit(2)


def _collect_garbage_less_often() -> None:
    """Start-up and migrations create many long-lived objects, which Python would otherwise scan again and again."""
    gc.set_threshold(50_000)
    atexit.register(gc.freeze)  # skips the last collection

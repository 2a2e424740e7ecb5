"""The `signpost` command. `python -m signpost` and `manage.py` run it too."""

import atexit
import gc
import io
import os
import sys

import environ
from django.core.management import execute_from_command_line

from signpost.resources import site_directory
from signpost.version import get_version

# Other commands run tasks at once, because there may be no worker to empty the queue.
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
        environ.Env.read_env(site_directory() / ".env")  # first, so that its TASKS beats the default
        os.environ.setdefault("TASKS", "database")
    execute_from_command_line(["signpost", *arguments])


def _collect_garbage_less_often() -> None:
    """Start-up and migrations create many long-lived objects, which Python would otherwise scan again and again."""
    gc.set_threshold(50_000)
    atexit.register(gc.freeze)  # skips the last collection

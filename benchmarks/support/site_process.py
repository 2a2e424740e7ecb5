"""Keep a site loaded in another process, from any checkout, and call functions in it."""

import gc
import logging
import os
import pickle
import pkgutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, redirect_stdout
from pathlib import Path
from typing import Any

from benchmarks.support.demo_site import ROOT

# Calls a function in a site's process.
Site = Callable[..., Any]


@contextmanager
def site_process(environment: dict[str, str], code: Path = ROOT) -> Iterator[Site]:
    """Yield `call(name, *arguments)`, which returns the result of the function named as `module:function`."""
    command = [sys.executable, "-m", "benchmarks.support.site_process"]
    environment = os.environ | {"DJANGO_SETTINGS_MODULE": "cms.settings", "SEARCH_AUTO_REFRESH": "false"} | environment
    with subprocess.Popen(command, cwd=code, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:

        def call(name: str, *arguments: Any) -> Any:
            pickle.dump((name, arguments), process.stdin)
            process.stdin.flush()
            return pickle.load(process.stdout)

        yield call


def _answer_calls() -> None:
    from django.db import connection
    from django.urls import reverse

    os.environ.setdefault("TASKS", "immediate")  # there is no worker, and the timings include each task
    import cms.wsgi  # noqa: F401 (sets up Django)

    reverse("wagtailadmin_home")  # imports every view
    # Reuse the connection and collect garbage as `serve` does.
    gc.freeze()
    gc.set_threshold(2000)
    connection.close()
    connection.settings_dict["CONN_MAX_AGE"] = None
    logging.disable(logging.WARNING)  # such as each page not found
    while sys.stdin.buffer.peek():
        name, arguments = pickle.load(sys.stdin.buffer)
        with redirect_stdout(sys.stderr):
            result = pkgutil.resolve_name(name)(*arguments)
        pickle.dump(result, sys.stdout.buffer)
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    _answer_calls()

"""A temporary SQLite site that has been set up and has no other data."""

import atexit
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from unittest.mock import patch

from benchmarks.support.demo_site import ISOLATED_SETTINGS, ROOT

# Names a folder in which several benchmarks share their set-up sites.
CACHE_VARIABLE = "BENCHMARK_CACHE"


@contextmanager
def empty_site(area: str = "") -> Iterator[Path]:
    """Yield a new site's DATA_DIR, with the environment pointing at it. `area` is a council's ONS code."""
    with tempfile.TemporaryDirectory(prefix="signpost-empty-") as folder:
        shutil.copytree(_get_template(area), folder, dirs_exist_ok=True)
        with use_site(Path(folder)):
            yield Path(folder)


@contextmanager
def use_site(folder: Path) -> Iterator[None]:
    """Point the environment at the SQLite site in `folder`, for any process that has yet to set up Django."""
    settings = {
        "DATA_DIR": str(folder),
        "DATABASE_URL": f"sqlite:///{folder / 'signpost.sqlite3'}",
        "DJANGO_SETTINGS_MODULE": "cms.settings",
        "SEARCH_AUTO_REFRESH": "false",
    }
    with patch.dict(os.environ, ISOLATED_SETTINGS | settings):
        yield


def _get_template(area: str) -> Path:
    template = _get_cache() / (area or "no-area")
    if template.exists():
        return template
    # Built under another name, so that a failure leaves nothing for the next benchmark to copy.
    draft = Path(tempfile.mkdtemp(dir=_get_cache()))
    command = [sys.executable, "-m", "signpost", "set_up"]
    if area:
        shutil.copytree(_get_template(""), draft, dirs_exist_ok=True)
        command += ["--area", area]
    with use_site(draft):
        subprocess.run(command, cwd=ROOT, stdout=subprocess.DEVNULL, check=True)
    return draft.rename(template)


@cache
def _get_cache() -> Path:
    if shared := os.environ.get(CACHE_VARIABLE):
        return Path(shared)
    folder = tempfile.mkdtemp(prefix="signpost-benchmarks-")
    atexit.register(shutil.rmtree, folder)
    return Path(folder)

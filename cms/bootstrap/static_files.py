"""Run `collectstatic` only when a file has changed, because hashing and compression dominate start-up time."""

import hashlib
from collections.abc import Iterator

from django.conf import settings
from django.contrib.staticfiles.finders import get_finders
from django.core.management import call_command


def collect() -> None:
    """Collect static files into STATIC_ROOT, unless it is up to date."""
    state = hashlib.sha256("\n".join(_fingerprints()).encode()).hexdigest()
    collected = settings.STATIC_ROOT.with_suffix(".collected")
    if collected.exists() and collected.read_text() == state and settings.STATIC_ROOT.exists():
        return
    call_command("collectstatic", verbosity=0, interactive=False)
    collected.write_text(state)


def _fingerprints() -> Iterator[str]:
    """Yield the storage settings, then each file's path, size and modification time."""
    yield repr(settings.STORAGES["staticfiles"])
    for finder in get_finders():
        for path, storage in finder.list(None):
            yield f"{storage.path(path)} {storage.size(path)} {storage.get_modified_time(path).timestamp()}"

"""Static files, collected where the site serves them from. To name each by what it holds and to compress it takes longer
than all else at a start, so it is done only after one of them changed."""

import hashlib
from collections.abc import Iterator

from django.conf import settings
from django.contrib.staticfiles.finders import get_finders
from django.core.management import call_command


def collect() -> None:
    """Collects them into STATIC_ROOT, unless those there are of the same files."""
    state = hashlib.sha256("\n".join(_sources()).encode()).hexdigest()
    collected = settings.STATIC_ROOT.with_suffix(".collected")
    if collected.exists() and collected.read_text() == state and settings.STATIC_ROOT.exists():
        return
    call_command("collectstatic", verbosity=0, interactive=False)
    collected.write_text(state)


def _sources() -> Iterator[str]:
    """Each file as its system tells it from an earlier one, and how they are stored."""
    yield repr(settings.STORAGES["staticfiles"])
    for finder in get_finders():
        for path, storage in finder.list(None):
            yield f"{storage.path(path)} {storage.size(path)} {storage.get_modified_time(path).timestamp()}"

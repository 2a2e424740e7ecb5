"""The folder for files that one machine can rebuild: the search index, static files and locks."""

from pathlib import Path

from django.conf import settings


def get_local_dir() -> Path:
    # A script with its own settings may have only DATA_DIR.
    return Path(getattr(settings, "LOCAL_DIR", None) or settings.DATA_DIR)

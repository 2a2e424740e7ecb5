"""Choose the code that copies the site's kind of database."""

from contextlib import AbstractContextManager
from pathlib import Path

from django.db import connection

from cms.operations.backup import conversion, postgresql, sqlite
from cms.operations.backup.archive import Manifest


def dump(target: Path) -> list[tuple[str, str]]:
    """Write a consistent snapshot to `target` and return its applied migrations."""
    return sqlite.dump(target) if connection.vendor == "sqlite" else postgresql.dump(target)


def load(source: Path, manifest: Manifest) -> None:
    if connection.vendor == "sqlite":
        sqlite.load(source)
    elif manifest.database == "sqlite":
        conversion.load(source, manifest.migrations)
    else:
        postgresql.load(source)


def empty_on_failure() -> AbstractContextManager[None]:
    return sqlite.empty_on_failure() if connection.vendor == "sqlite" else postgresql.empty_on_failure()

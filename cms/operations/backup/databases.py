"""Copy the site's database out and in. SQLite's uses its online backup API, and PostgreSQL has a module of its own."""

import sqlite3
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from pathlib import Path

from django.db import connection

from cms.operations.backup import conversion, postgresql
from cms.operations.backup.archive import Manifest


def dump(target: Path) -> list[tuple[str, str]]:
    """Write a consistent snapshot to `target` and return its applied migrations."""
    return _dump_sqlite(target) if connection.vendor == "sqlite" else postgresql.dump(target)


def load(source: Path, manifest: Manifest) -> None:
    if connection.vendor == "sqlite":
        _load_sqlite(source)
    elif manifest.database == "sqlite":
        conversion.load(source, manifest.migrations)
    else:
        postgresql.load(source)


def empty_on_failure() -> AbstractContextManager[None]:
    return _delete_sqlite_on_failure() if connection.vendor == "sqlite" else postgresql.empty_on_failure()


def _dump_sqlite(target: Path) -> list[tuple[str, str]]:
    """Write a snapshot of the database and return its applied migrations.

    The copy is one read transaction, which does not block writers in WAL mode.
    """
    connection.ensure_connection()
    with closing(sqlite3.connect(target)) as copy:
        connection.connection.backup(copy)
        copy.execute("PRAGMA journal_mode=DELETE")
        return copy.execute("SELECT app, name FROM django_migrations ORDER BY id").fetchall()


def _load_sqlite(source: Path) -> None:
    connection.ensure_connection()
    with closing(sqlite3.connect(source)) as copy:
        copy.backup(connection.connection)


@contextmanager
def _delete_sqlite_on_failure() -> Iterator[None]:
    """Delete the database if the block fails. It must be empty when the block starts."""
    try:
        yield
    except BaseException:
        connection.close()
        for suffix in ("", "-wal", "-shm"):
            Path(f"{connection.settings_dict['NAME']}{suffix}").unlink(missing_ok=True)
        raise

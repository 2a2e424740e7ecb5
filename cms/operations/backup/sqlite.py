"""Copy a SQLite database out of and into the site with SQLite's online backup API."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from django.db import connection


def dump(target: Path) -> list[tuple[str, str]]:
    """Write a snapshot of the database and return its applied migrations.

    The copy is one read transaction, which does not block writers in WAL mode.
    """
    connection.ensure_connection()
    with closing(sqlite3.connect(target)) as copy:
        connection.connection.backup(copy)
        copy.execute("PRAGMA journal_mode=DELETE")
        return copy.execute("SELECT app, name FROM django_migrations ORDER BY id").fetchall()


def load(source: Path) -> None:
    connection.ensure_connection()
    with closing(sqlite3.connect(source)) as copy:
        copy.backup(connection.connection)


@contextmanager
def empty_on_failure() -> Iterator[None]:
    """Delete the database if the block fails. It must be empty when the block starts."""
    try:
        yield
    except BaseException:
        connection.close()
        for suffix in ("", "-wal", "-shm"):
            Path(f"{connection.settings_dict['NAME']}{suffix}").unlink(missing_ok=True)
        raise

"""Check that Python's SQLite library can hold the search index."""

import sqlite3
from contextlib import closing

MIN_SQLITE_VERSION = (3, 35)


def get_sqlite_problem() -> str:
    """Return what is wrong with the SQLite library and how to fix it, or an empty string."""
    if sqlite3.sqlite_version_info < MIN_SQLITE_VERSION:
        found = ".".join(map(str, sqlite3.sqlite_version_info))
    elif not _has_fts5():
        found = f"{sqlite3.sqlite_version} without FTS5"
    else:
        return ""
    return (
        f"The search index needs SQLite {'.'.join(map(str, MIN_SQLITE_VERSION))} or newer with FTS5, even if the main "
        f"database is PostgreSQL. This Python has SQLite {found}. Upgrade SQLite, or use a Python that includes it."
    )


def _has_fts5() -> bool:
    with closing(sqlite3.connect(":memory:")) as connection:
        try:
            connection.execute("CREATE VIRTUAL TABLE probe USING fts5 (text)")
        except sqlite3.OperationalError:
            return False
    return True

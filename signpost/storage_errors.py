"""Recognise a busy database and a full disk."""

import errno
import sqlite3
from collections.abc import Iterator

# PostgreSQL's lock_not_available and deadlock_detected.
POSTGRESQL_BUSY = frozenset({"55P03", "40P01"})

SQLITE_FULL = (sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_SHMSIZE)
POSTGRESQL_FULL = "53100"


def _iter_causes(error: BaseException | None) -> Iterator[BaseException]:
    while error is not None:
        yield error
        error = error.__cause__ or error.__context__


def is_database_busy(error: BaseException | None) -> bool:
    """Return whether the error, or one that it wraps, means that another connection held a lock."""
    # The low byte of an extended SQLite error code is the primary code.
    return any(
        getattr(cause, "sqlite_errorcode", 0) & 0xFF == sqlite3.SQLITE_BUSY
        or getattr(cause, "sqlstate", None) in POSTGRESQL_BUSY
        for cause in _iter_causes(error)
    )


def is_disk_full(error: BaseException | None) -> bool:
    """Return whether the error, or one that it wraps, means that there was no room to write."""
    return any(
        getattr(cause, "errno", None) in (errno.ENOSPC, errno.EDQUOT)
        or getattr(cause, "sqlite_errorcode", None) in SQLITE_FULL
        or getattr(cause, "sqlstate", None) == POSTGRESQL_FULL
        for cause in _iter_causes(error)
    )

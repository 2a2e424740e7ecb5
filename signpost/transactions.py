"""Transactions for bulk jobs that leave SQLite's single write lock available to other writers."""

import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, nullcontext
from itertools import islice
from typing import Any, TypeVar

from django.db import DEFAULT_DB_ALIAS, connection, connections, transaction
from django.db.models import QuerySet

# SQLite does not queue writers. A waiting writer polls every 100 ms, so the lock must stay free for longer than that.
PAUSE_SECONDS = 0.15
SECONDS_BETWEEN_PAUSES = 0.4
ROWS_PER_STATEMENT = 500

Item = TypeVar("Item")


class _LockUse(threading.local):
    """The start and the end of this thread's latest run of back-to-back batches."""

    started_at = ended_at = float("-inf")


_lock_use = _LockUse()


def batched(items: Iterable[Item], size: int) -> Iterator[list[Item]]:
    iterator = iter(items)
    while batch := list(islice(iterator, size)):
        yield batch


@contextmanager
def batch_transaction() -> Iterator[None]:
    """Run one batch of a bulk job in a transaction, first pausing for other writers if they are due a turn.

    Keep the batch well under a second, and make no network or email call inside it.
    """
    if not _takes_write_lock():
        with transaction.atomic():
            yield
        return
    idle = time.monotonic() - _lock_use.ended_at
    if idle >= PAUSE_SECONDS or _lock_use.ended_at - _lock_use.started_at >= SECONDS_BETWEEN_PAUSES:
        _pause(max(0, PAUSE_SECONDS - idle))
        _lock_use.started_at = time.monotonic()
    try:
        with transaction.atomic():
            yield
    finally:
        _lock_use.ended_at = time.monotonic()


def update_in_batches(rows: QuerySet[Any], **values: Any) -> None:
    for batch in _split(rows):
        with batch_transaction():
            batch.update(**values)


def delete_in_batches(rows: QuerySet[Any]) -> int:
    """Delete the rows and return the number deleted, including cascades."""
    deleted = 0
    for batch in _split(rows):
        with batch_transaction():
            deleted += batch.delete()[0]
    return deleted


@contextmanager
def discard_writes() -> Iterator[None]:
    """Run a dry run: the block reads its own writes, which are then rolled back.

    On SQLite the block uses a private copy of the database, so it never takes the write lock.
    """
    with _private_copy() if _takes_write_lock() else nullcontext(), transaction.atomic():
        yield
        transaction.set_rollback(True)


def _takes_write_lock() -> bool:
    """Return whether starting a transaction now would take SQLite's write lock."""
    return connection.vendor == "sqlite" and not connection.in_atomic_block


def _pause(seconds: float) -> None:
    time.sleep(seconds)


def _split(rows: QuerySet[Any]) -> Iterator[QuerySet[Any]]:
    # Each batch keeps the original filter, in case a row changes before its turn.
    for keys in batched(list(rows.values_list("pk", flat=True)), ROWS_PER_STATEMENT):
        yield rows.filter(pk__in=keys)


@contextmanager
def _private_copy() -> Iterator[None]:
    """Point this thread's default connection at a temporary copy of the SQLite database."""
    live = connections[DEFAULT_DB_ALIAS]
    copy = live.copy()
    # With an empty file name SQLite makes a temporary database that leaves no file, even if the process is killed.
    copy.settings_dict["NAME"] = "file:"
    live.ensure_connection()
    connections[DEFAULT_DB_ALIAS] = copy
    try:
        copy.ensure_connection()
        live.connection.backup(copy.connection)
        yield
    finally:
        connections[DEFAULT_DB_ALIAS] = live
        copy.close()

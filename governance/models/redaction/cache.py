"""A cache keyed on the ledger head. Governance data cannot change without a new ledger entry."""

from collections.abc import Callable, Hashable
from functools import lru_cache, wraps
from typing import TypeVar

from django.db import connection

Result = TypeVar("Result")

# The number of results cached per function in each process.
MAX_SIZE = 64


def cache_by_ledger_head(work: Callable[..., Result]) -> Callable[..., Result]:
    """Cache `work` until the next ledger entry. Arguments must be hashable, and callers must not mutate the result."""

    @lru_cache(maxsize=MAX_SIZE)
    def cached(head: str, *arguments: Hashable) -> Result:
        return work(*arguments)

    newest = ""

    @wraps(work)
    def wrapper(*arguments: Hashable) -> Result:
        nonlocal newest
        # Read the head before the data, so that a concurrent write is seen early and never late. Entries are salted,
        # so the head of a rolled-back entry never recurs.
        head = _head()
        if head != newest:
            # Do not keep erased text in memory.
            cached.cache_clear()
            newest = head
        return cached(head, *arguments) if head else work(*arguments)

    return wrapper


def _head() -> str:
    """Return the hash of the last ledger entry, or "" if there is none."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT hash FROM governance_ledgerentry ORDER BY seq DESC LIMIT 1")
        row = cursor.fetchone()
    return row[0] if row else ""

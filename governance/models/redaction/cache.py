"""What was worked out from the record is kept for as long as the record stays as it is: until the next entry of the
ledger, without which nothing of it changes."""

from collections.abc import Callable, Hashable
from functools import lru_cache, wraps
from typing import TypeVar

from django.db import connection

Answer = TypeVar("Answer")

# So many answers of one question are kept by a process.
MOST = 64


def while_unchanged(work: Callable[..., Answer]) -> Callable[..., Answer]:
    """`work`, done once for the same arguments until something is entered in the ledger. They are hashable, and what
    comes out is shared by whoever asks: nobody changes it."""

    @lru_cache(maxsize=MOST)
    def kept(head: str, *arguments: Hashable) -> Answer:
        return work(*arguments)

    newest = ""

    @wraps(work)
    def asked(*arguments: Hashable) -> Answer:
        nonlocal newest
        # Asked before the record is read: what is entered meanwhile is then known too early and never too late. Each
        # entry is salted, so that one which was rolled back has left a head that never comes again.
        head = _head()
        if head != newest:
            # What was erased since is remembered nowhere.
            kept.cache_clear()
            newest = head
        return kept(head, *arguments) if head else work(*arguments)

    return asked


def _head() -> str:
    """The hash of the ledger's last entry; nothing before the first."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT hash FROM governance_ledgerentry ORDER BY seq DESC LIMIT 1")
        found = cursor.fetchone()
    return found[0] if found else ""

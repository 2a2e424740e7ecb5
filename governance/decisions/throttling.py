"""How many wrong codes came from where, kept in memory only. A connection from which too many came rests for a while: that
connection and no other, so that nobody elsewhere keeps a chair from confirming by typing wrong codes."""

from datetime import datetime, timedelta

from django.core.cache import cache
from django.utils import timezone

from signpost.errors import ErrorDetail
from signpost.throttling import cache_key, increment, network_of

MOST = 5
REST = timedelta(minutes=15)


def refusals(address: str) -> list[str]:
    """Why no code is looked at now that comes from the internet address."""
    until: datetime | None = cache.get(_key("rests", address))
    if until is None or until <= timezone.now():
        return []
    return [
        ErrorDetail(
            "Too many incorrect codes have been entered from your connection. Wait until "
            f"{timezone.localtime(until):%H:%M}, then copy and paste the code from the email. You can also open "
            "the link on another connection, such as mobile data.",
            code="too_many_attempts",
        )
    ]


def count_wrong(address: str) -> None:
    """One more wrong code; after the last that is let through, the connection rests."""
    counted = _key("wrong", address)
    if increment(counted, seconds=REST.total_seconds()) >= MOST:
        cache.set(_key("rests", address), timezone.now() + REST, timeout=REST.total_seconds())
        cache.delete(counted)


def forget(address: str) -> None:
    """A right code came, so those before it were slips."""
    cache.delete(_key("wrong", address))


def _key(what: str, address: str) -> str:
    return cache_key(f"governance.attempts.{what}", network_of(address, ipv4_prefix=32))

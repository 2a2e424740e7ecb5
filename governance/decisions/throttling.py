"""Rate-limit incorrect confirmation codes by IP address, in the shared cache.

Only the offending address is locked out, so nobody elsewhere can block a chair by entering wrong codes.
"""

from datetime import datetime, timedelta

from django.core.cache import caches
from django.utils import timezone

from signpost.dates import format_time
from signpost.errors import ErrorDetail
from signpost.throttling import cache_key, increment, network_of

MAX_ATTEMPTS = 5
LOCKOUT_DURATION = timedelta(minutes=15)


def validate_not_locked_out(address: str) -> list[str]:
    until: datetime | None = caches["shared"].get(_key("rests", address))
    if until is None or until <= timezone.now():
        return []
    return [
        ErrorDetail(
            "Too many incorrect codes have been entered from your connection. Wait until "
            f"{format_time(until)}, then copy and paste the code from the email. You can also open "
            "the link on another connection, such as mobile data.",
            code="too_many_attempts",
        )
    ]


def record_failure(address: str) -> None:
    """Count an incorrect code, and lock the IP address out after `MAX_ATTEMPTS`."""
    key = _key("wrong", address)
    if increment(key, seconds=LOCKOUT_DURATION.total_seconds()) >= MAX_ATTEMPTS:
        caches["shared"].set(
            _key("rests", address), timezone.now() + LOCKOUT_DURATION, timeout=LOCKOUT_DURATION.total_seconds()
        )
        caches["shared"].delete(key)


def reset_failures(address: str) -> None:
    caches["shared"].delete(_key("wrong", address))


def _key(name: str, address: str) -> str:
    return cache_key(f"governance.attempts.{name}", network_of(address, ipv4_prefix=32))

"""Let a page or a cached function tell its cache when the time of day will change what it says."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import datetime, timedelta

_time_left: ContextVar[list[timedelta] | None] = ContextVar("time_left", default=None)


def has_passed(moment: datetime, now: datetime) -> bool:
    """Return whether `moment` has been reached. If not, whatever is being cached lasts only until then."""
    if moment <= now:
        return True
    expire_in(moment - now)
    return False


def expire_in(duration: timedelta) -> None:
    """Limit how long the result or page that is being worked out is cached for."""
    if (time_left := _time_left.get()) is not None:
        time_left.append(duration)


@contextmanager
def record_time_left() -> Iterator[list[timedelta]]:
    """Yield a list that collects the time until each future moment that the block gives to `has_passed`."""
    time_left: list[timedelta] = []
    token = _time_left.set(time_left)
    try:
        yield time_left
    finally:
        _time_left.reset(token)

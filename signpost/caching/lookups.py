"""Keep a function's results in memory until a table that it read changes, or the time of day changes them."""

import time
from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import wraps
from typing import Any, ParamSpec, TypeVar

from django.utils import timezone
from django.utils.translation import get_language

from signpost.caching import expiry, table_versions

# The limit on how long a change made outside Signpost, such as in a database shell, goes unseen.
MAX_AGE_SECONDS = 3600
MAX_RESULTS = 512

P = ParamSpec("P")
R = TypeVar("R")


@dataclass(frozen=True, slots=True)
class _Result:
    value: Any
    versions: dict[str, str | None]
    expires_at: float
    changes_at: datetime | None

    def is_current(self, versions: Mapping[str, str]) -> bool:
        if self.changes_at and self.changes_at <= timezone.now():
            return False
        is_unchanged = list(map(versions.get, self.versions)) == list(self.versions.values())
        return is_unchanged and time.monotonic() <= self.expires_at


def cache_until_changed(function: Callable[P, R]) -> Callable[P, R]:
    """Cache a function of the database, the active language and its hashable arguments.

    All users and threads share the result, which is not copied as Django's caches would copy it. So:

    - evaluate querysets inside the function, and never modify the result
    - pass the date as an argument, and never pass a visitor's text
    - read the time of day inside the function, and compare it only through `expiry.has_passed`
    - read only by queries or through other functions cached this way, since no other dependency is noticed
    - return nothing that depends on who is reading, such as a governance row redacted for an officer, unless
      their rights are an argument
    """
    results: dict[Hashable, _Result] = {}

    @wraps(function)
    def cached(*args: P.args, **kwargs: P.kwargs) -> R:
        # Read before the data, so that a change in between makes the result look stale rather than current.
        tracker = table_versions.get_tracker()
        versions = tracker.get_versions()
        key = (tracker.connection.settings_dict["NAME"], get_language(), args, tuple(kwargs.items()))
        result = results.get(key)
        if result is None or not result.is_current(versions):
            # Drop every outdated result, so that neither erased text nor results for past dates stay in memory.
            for other_key, other in results.copy().items():
                if not other.is_current(versions):
                    results.pop(other_key, None)
            started = timezone.now()
            with table_versions.record_reads() as tables, expiry.record_time_left() as time_left:
                value = function(*args, **kwargs)
            if len(results) >= MAX_RESULTS:
                results.clear()
            read = {table: versions.get(table) for table in tables}
            changes_at = started + min(time_left) if time_left else None
            result = results[key] = _Result(value, read, time.monotonic() + MAX_AGE_SECONDS, changes_at)
        tracker.add_reads(result.versions)
        if result.changes_at:
            expiry.expire_in(result.changes_at - timezone.now())
        shared: R = result.value
        return shared

    return cached

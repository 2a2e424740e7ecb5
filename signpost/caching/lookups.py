"""Keep a function's results in memory until a table that it read changes, or the time of day changes them."""

import time
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial, wraps
from typing import Any, Concatenate, ParamSpec, TypeVar

from django.utils import timezone
from django.utils.translation import get_language

from signpost.caching import expiry, table_versions

# The limit on how long a change made outside Signpost, such as in a database shell, goes unseen.
MAX_AGE_SECONDS = 3600
MAX_RESULTS = 512

K = TypeVar("K", bound=Hashable)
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

    def pass_on_expiry(self) -> None:
        if self.changes_at:
            expiry.expire_in(self.changes_at - timezone.now())


_caches: list[dict[Hashable, _Result]] = []


def clear_caches() -> None:
    """Discard every result in this process, after a change that no table shows."""
    for results in _caches:
        results.clear()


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
    _caches.append(results)

    @wraps(function)
    def cached(*args: P.args, **kwargs: P.kwargs) -> R:
        # Read before the data, so that a change in between makes the result look stale rather than current.
        tracker = table_versions.get_tracker()
        versions = tracker.get_versions()
        key = (tracker.connection.settings_dict["NAME"], get_language(), args, tuple(kwargs.items()))
        result = results.get(key)
        if result is None or not result.is_current(versions):
            _drop_outdated(results, versions)
            result = _work_out(partial(function, *args, **kwargs), versions)
            if len(results) >= MAX_RESULTS:
                results.clear()
            results[key] = result
        tracker.add_reads(result.versions)
        result.pass_on_expiry()
        shared: R = result.value
        return shared

    return cached


def cache_each_until_changed(
    load: Callable[Concatenate[list[K], P], Mapping[K, R]],
) -> Callable[Concatenate[Iterable[K], P], dict[K, R]]:
    """Cache each value of a function that loads many records by key, and call it only with the keys that are missing.

    The rules of `cache_until_changed` apply. A visitor's filters may choose the keys, because the selection is not
    stored. Nor is a key that the function leaves out.
    """
    results: dict[Hashable, _Result] = {}
    _caches.append(results)

    @wraps(load)
    def cached(keys: Iterable[K], /, *args: P.args, **kwargs: P.kwargs) -> dict[K, R]:
        tracker = table_versions.get_tracker()
        versions = tracker.get_versions()
        scope = (tracker.connection.settings_dict["NAME"], get_language(), args, tuple(kwargs.items()))
        stored = {key: results.get((scope, key)) for key in keys}
        found = {key: result for key, result in stored.items() if result and result.is_current(versions)}
        if missing := [key for key in stored if key not in found]:
            _drop_outdated(results, versions)
            batch = _work_out(partial(load, missing, *args, **kwargs), versions)
            found |= {key: replace(batch, value=value) for key, value in batch.value.items()}
            batch.pass_on_expiry()
            if len(results) >= MAX_RESULTS:
                results.clear()
            results.update({(scope, key): result for key, result in found.items()})
        for result in found.values():
            tracker.add_reads(result.versions)
            result.pass_on_expiry()
        return {key: found[key].value for key in stored if key in found}

    return cached


def _work_out(function: Callable[[], Any], versions: Mapping[str, str]) -> _Result:
    started = timezone.now()
    with table_versions.record_reads() as tables, expiry.record_time_left() as time_left:
        value = function()
    read = {table: versions.get(table) for table in tables}
    changes_at = started + min(time_left) if time_left else None
    return _Result(value, read, time.monotonic() + MAX_AGE_SECONDS, changes_at)


def _drop_outdated(results: dict[Hashable, _Result], versions: Mapping[str, str]) -> None:
    """Keep neither erased text nor results for past dates in memory."""
    for key, result in results.copy().items():
        if not result.is_current(versions):
            results.pop(key, None)

"""Cache data for public pages. It is always read as the public, whoever asks for it first."""

from collections.abc import Callable
from functools import wraps
from typing import ParamSpec, TypeVar

from governance.models.redaction.reader import as_the_public, unredacted
from signpost.caching.lookups import cache_until_changed

P = ParamSpec("P")
R = TypeVar("R")


def cache_as_public(function: Callable[P, R]) -> Callable[P, R]:
    """Cache a function until a table that it read changes. The rules of `cache_until_changed` apply."""

    @wraps(function)
    def read(*args: P.args, **kwargs: P.kwargs) -> R:
        # The request's redactor may have loaded the redactions already, and the cache would not notice the dependency.
        with unredacted(), as_the_public():
            return function(*args, **kwargs)

    return cache_until_changed(read)

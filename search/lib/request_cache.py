"""A per-request cache.

One search runs many relaxed variants of the query, which repeat the same lookups. The cache is dropped after the
request because its keys may contain the user's text.
"""

from collections.abc import Callable, Collection, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, ParamSpec, TypeVar

Params = ParamSpec("Params")
Result = TypeVar("Result")

# Results by function and arguments.
_cache: ContextVar[dict[Hashable, Any] | None] = ContextVar("request_cache", default=None)


@contextmanager
def request_cache_scope() -> Iterator[None]:
    """Enable the `cache_per_request` decorators inside the block."""
    before = _cache.set({})
    try:
        yield
    finally:
        _cache.reset(before)


def cache_per_request(function: Callable[Params, Result]) -> Callable[Params, Result]:
    """Memoise a function inside `request_cache_scope`. Outside it, nothing is cached."""

    @wraps(function)
    def wrapper(*args: Params.args, **kwargs: Params.kwargs) -> Result:
        results = _cache.get()
        if results is None:
            return function(*args, **kwargs)
        key = (function, args, *kwargs.items())
        if key not in results:
            results[key] = function(*args, **kwargs)
        result: Result = results[key]
        return result

    return wrapper


def cache_each_per_request(
    function: Callable[[Collection[str]], dict[str, Result]],
) -> Callable[[Collection[str]], dict[str, Result]]:
    """Memoise a batch lookup by text inside `request_cache_scope`. The function omits texts that have no result."""

    @wraps(function)
    def wrapper(texts: Collection[str]) -> dict[str, Result]:
        results = _cache.get()
        if results is None:
            return function(texts)
        by_text: dict[str, Result | None] = results.setdefault(function, {})
        if unknown := set(texts) - by_text.keys():
            by_text |= dict.fromkeys(unknown) | function(unknown)
        return {text: result for text in texts if (result := by_text[text]) is not None}

    return wrapper

"""Cache data for public pages. It is always read as the public, whoever asks for it first."""

from collections.abc import Callable
from functools import wraps
from typing import Any, ParamSpec, TypeVar

from governance.models.hiding.figures import FigureReader, read_figures_as
from governance.models.hiding.hidden import Hidden
from governance.models.hiding.reader import Redactor, as_the_public, unredacted
from signpost.caching.lookups import cache_until_changed

P = ParamSpec("P")
R = TypeVar("R")


def cache_as_public(function: Callable[P, R]) -> Callable[P, R]:
    """Apply `cache_until_changed`, and its rules, with the current redactions as an extra argument."""

    @cache_until_changed
    def load(hidden: Hidden, /, *args: Any, **kwargs: Any) -> R:
        redactor = Redactor()
        redactor.hidden = hidden
        with unredacted(), as_the_public(redactor), read_figures_as(FigureReader(find_own=frozenset)):
            return function(*args, **kwargs)

    @wraps(function)
    def read(*args: P.args, **kwargs: P.kwargs) -> R:
        return load(Redactor().hidden, *args, **kwargs)

    return read

"""Reuse the HTML of GOV.UK components that are the same on many pages."""

from collections.abc import Callable, Mapping
from typing import Any

MAX_CACHED_COMPONENTS = 256

Macro = Callable[[Mapping[str, Any]], str]

_rendered: dict[tuple[Macro, str], str] = {}


def render_cached(macro: Macro, params: Mapping[str, Any]) -> str:
    """Return `macro(params)`. The parameters must be plain data, and must say nothing about the visitor."""
    key = (macro, repr(params))
    if (html := _rendered.get(key)) is None:
        if len(_rendered) >= MAX_CACHED_COMPONENTS:
            _rendered.clear()
        html = _rendered[key] = macro(params)
    return html

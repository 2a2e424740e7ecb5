"""Make a source's row safe to store as JSON."""

from decimal import Decimal
from typing import Any

from localoffer.imports.exceptions import InvalidRowError
from localoffer.lib.text import strip_control_characters

# Real services are nested only a few levels deep.
MAX_DEPTH = 40
MAX_ROW_SIZE = 2_000_000
MAX_NUMBER = 10**15


def sanitize_json(value: Any) -> Any:
    """Return a JSON value that is safe to store. Raises InvalidRowError if it is too deep or too large."""
    return _sanitize(value, "row", 0, [MAX_ROW_SIZE])


def _sanitize(value: Any, field: str, depth: int, budget: list[int]) -> Any:
    if depth > MAX_DEPTH:
        raise InvalidRowError(field, f"is nested more than {MAX_DEPTH} levels deep", code="too_deep")
    budget[0] -= len(value) if isinstance(value, str) else 1
    if budget[0] < 0:
        raise InvalidRowError(field, "is too large", code="too_large")
    match value:
        case str():
            return _text(value)
        case dict():
            return {
                _text(str(key))[:200]: _sanitize(inner, field if depth else _text(str(key))[:200], depth + 1, budget)
                for key, inner in value.items()
            }
        case list():
            return [_sanitize(inner, field, depth + 1, budget) for inner in value]
        case bool() | None:
            return value
        case int() | Decimal() | float():
            number = value if isinstance(value, int) else float(value)
            if abs(number) <= MAX_NUMBER:  # false for NaN
                return number
            raise InvalidRowError(field, "has a number that is out of range", code="out_of_range")
    raise InvalidRowError(field, f"has an unsupported type: {type(value).__name__}", code="wrong_type")


def _text(value: str) -> str:
    if value.isprintable():  # fast path
        return value
    return strip_control_characters(value).encode("utf-8", "replace").decode("utf-8")

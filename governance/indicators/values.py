"""Parse, check, suppress and format the values of readings."""

import re
from collections.abc import Iterable
from decimal import ROUND_HALF_UP, Decimal

from governance.models import Indicator, Reading
from governance.models.hiding.small_counts import is_small
from signpost.errors import ErrorDetail

Unit = Indicator.Unit

# Units that grow with the size of an area, so areas can be compared only by growth.
TOTAL_UNITS = (Unit.COUNT, Unit.POUNDS)
SUPPRESSED = "c"
MAX_SYMBOL_LENGTH = 10
MAX_VALUE = 10**13
PRECISION = Decimal("0.000001")
SHOWN_PLACES = 2
LOCAL_RELEASE = "Local figures"
NO_FIGURE = "No figure"
# Publications disagree about which of x and z means "not available", so both are shown alike.
SYMBOLS = {
    SUPPRESSED: "Suppressed",
    "u": "No reliable figure",
    **dict.fromkeys(("low", "k", "~"), "Rounds to 0"),
    **dict.fromkeys(("x", "z", ":", "", "-", ".", "..", "na", "n/a", "no data"), NO_FIGURE),
}
_WHOLE_PART = r"([1-9][0-9]{0,2}(,[0-9]{3})+|[0-9]+)"
_EXPONENT = r"([eE][-+]?[0-9]{1,3})"
NUMBER = re.compile(rf"[-+]?£?({_WHOLE_PART}(\.[0-9]*)?|\.[0-9]+){_EXPONENT}?\s?%?")


def is_symbol(text: str) -> bool:
    return len(text) <= MAX_SYMBOL_LENGTH and text.lower().strip("[]") in SYMBOLS


def parse_value(text: str) -> Decimal | None:
    """Return the number in a cell, or None for a symbol. Raises ValueError with a message for the user."""
    if is_symbol(text):
        return None
    if not NUMBER.fullmatch(text):
        raise ValueError(f"“{text[:40]}” is not a number such as 3477 or 63.4. If there is no figure, enter x.")
    value = Decimal(re.sub(r"[£,%\s]", "", text))
    if abs(value) >= MAX_VALUE:
        raise ValueError(f"“{text[:40]}” is too large.")
    return value.quantize(PRECISION)


def validate_value(value: Decimal | None, unit: str) -> list[str]:
    if value is None:
        return []
    if unit == Unit.PERCENT and not 0 <= value <= 100:
        message = f"A percentage must be between 0 and 100, not {to_number(value)}."
        return [ErrorDetail(message, code="invalid_percentage")]
    if unit == Unit.COUNT and (value < 0 or value % 1):
        message = f"A count must be a whole number of 0 or more, not {to_number(value)}."
        return [ErrorDetail(message, code="invalid_count")]
    return []


def is_small_count(value: Decimal | None, unit: str) -> bool:
    return unit == Unit.COUNT and is_small(value)


def suppress(value: Decimal | None, symbol: str, unit: str) -> tuple[Decimal | None, str]:
    """Return the value and symbol that the public may see."""
    return (None, SUPPRESSED) if is_small_count(value, unit) else (value, symbol)


def round_as_shown(value: Decimal) -> Decimal:
    return round(value, SHOWN_PLACES)


def round_estimate(value: Decimal, unit: str, beside: Iterable[Decimal] = ()) -> Decimal:
    """Round a total to a whole number, and a rate to one decimal place or as many as the figures `beside` it show."""
    if unit in TOTAL_UNITS:
        places = 0
    elif any(round_as_shown(figure) != round(figure, 1) for figure in beside):
        places = SHOWN_PLACES
    else:
        places = 1
    return value.quantize(Decimal(10) ** -places, ROUND_HALF_UP)


def to_number(value: Decimal) -> int | float:
    return float(value) if value % 1 else int(value)


def format_value(value: Decimal | None, unit: str, symbol: str = "") -> str:
    """Format a value for reading: "3,477", "63.4%", "£1,200", or the meaning of its symbol."""
    if value is None:
        return SYMBOLS.get(symbol.lower().strip("[]"), NO_FIGURE)
    sign = "-" if value < 0 else ""
    digits = f"{abs(round_as_shown(value)):,}"
    if unit == Unit.POUNDS:
        return f"{sign}£{digits.removesuffix('.00')}"
    return f"{sign}{digits.rstrip('0').rstrip('.')}{'%' if unit == Unit.PERCENT else ''}"


def add_label(text: str, label: str) -> str:
    return f"{text} ({label})" if label else text


def format_reading(reading: Reading, unit: str) -> str:
    """Format a reading for staff, without suppression: "£1,200 (private forecast)"."""
    return add_label(format_value(reading.value, unit, reading.symbol), reading.label)

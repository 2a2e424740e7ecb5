"""Match column headings whatever their case, spacing or punctuation."""

import re
import unicodedata
from collections.abc import Collection, Iterable
from functools import lru_cache

from .cells import normalise_text

# A title and notes often come before the headings.
MAX_ROWS_BEFORE_HEADINGS = 20


def normalise_heading(heading: str) -> str:
    """Return the column's key: "Due Date", " due-date " and "DUE_DATE" all give "due_date"."""
    return "_".join(re.findall(r"[^\W_]+|[%£]", unicodedata.normalize("NFC", heading).casefold()))


def name_key(name: str) -> str:
    """Return the key of a record's name, in which symbols count: "<18 weeks" is not ">18 weeks"."""
    return "_".join(re.findall(r"[^\W_]+|[%£<>≤≥=+]", unicodedata.normalize("NFC", name).casefold()))


def heading_key(heading: str) -> str:
    """Return a looser key, which is the same for "Post code" and "Postcode"."""
    return normalise_heading(heading.replace("&", "and")).replace("_", "")


def unique_headings(cells: Iterable[str]) -> list[str]:
    """Return a different name for each column, including those with an empty or repeated heading."""
    headings: list[str] = []
    for number, cell in enumerate(cells, start=1):
        named = " ".join(normalise_text(cell).split())[:100] or f"Column {number}"
        headings.append(named if named not in headings else f"{named} ({number})")
    return headings


def count_expected(cells: Iterable[str], expected: Collection[str]) -> int:
    """Count the expected headings in a row."""
    return len({normalise_heading(cell) for cell in cells} & _normalise_expected(tuple(expected)))


@lru_cache(maxsize=32)
def _normalise_expected(expected: tuple[str, ...]) -> frozenset[str]:
    return frozenset(normalise_heading(name) for name in expected)

"""Match column headings whatever their case, spacing or punctuation."""

import re
import unicodedata
from collections.abc import Collection, Iterable

# A title and notes often come before the headings.
MAX_ROWS_BEFORE_HEADINGS = 20


def normalise_heading(heading: str) -> str:
    """Return the column's key: "Due Date", " due-date " and "DUE_DATE" all give "due_date"."""
    return "_".join(re.findall(r"[^\W_]+|[%£]", unicodedata.normalize("NFC", heading).casefold()))


def count_expected(cells: Iterable[str], expected: Collection[str]) -> int:
    """Count the expected headings in a row."""
    return len({normalise_heading(cell) for cell in cells} & {normalise_heading(name) for name in expected})

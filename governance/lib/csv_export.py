"""Registers as CSV: one heading line, then a row each, safe to open in a spreadsheet; and what no file of an office program
can hold."""

import csv
import re
from collections.abc import Iterable, Sequence
from io import StringIO

from signpost.csv_safety import escape_formula

# Signs that nobody sees, which come along with what is pasted from elsewhere. XML has none of them (1.0, section 2.2).
_UNSEEN = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")


def written(columns: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """The table as text, with the byte order mark by which spreadsheets know that it is UTF-8."""
    text = StringIO()
    table = csv.writer(text)
    table.writerow(map(escape_formula, columns))
    table.writerows([escape_formula(cell) for cell in row] for row in rows)
    return f"\ufeff{text.getvalue()}"


def without_unseen(text: str) -> str:
    """A text as a Word or an Excel file can hold it."""
    return _UNSEEN.sub(" ", text)

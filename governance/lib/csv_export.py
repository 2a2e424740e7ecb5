"""Write CSV that is safe to open in a spreadsheet, and strip characters that office files cannot hold."""

import csv
import re
from collections.abc import Iterable, Sequence
from io import StringIO

from signpost.tables.csv_safety import escape_formula

# Invisible characters that arrive with pasted text. XML 1.0 (section 2.2) forbids them.
_CONTROL_CHARACTERS = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")


def to_csv(columns: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Return the table as CSV, with a byte order mark so that spreadsheets read it as UTF-8."""
    text = StringIO()
    table = csv.writer(text)
    table.writerow(map(escape_formula, columns))
    table.writerows([escape_formula(cell) for cell in row] for row in rows)
    return f"\ufeff{text.getvalue()}"


def strip_control_characters(text: str) -> str:
    """Replace the characters that Word and Excel files cannot hold with spaces."""
    return _CONTROL_CHARACTERS.sub(" ", text)

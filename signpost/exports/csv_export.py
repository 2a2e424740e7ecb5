"""Write CSV that is safe to open in a spreadsheet."""

import csv
from collections.abc import Iterable, Sequence
from io import StringIO

from django.http import HttpResponse

from signpost.exports.responses import attachment_response
from signpost.tables.csv_safety import escape_formula


def to_csv(columns: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Return the table as CSV, with a byte order mark so that spreadsheets read it as UTF-8."""
    text = StringIO()
    table = csv.writer(text)
    table.writerow(map(escape_formula, columns))
    table.writerows([escape_formula(cell) for cell in row] for row in rows)
    return f"\ufeff{text.getvalue()}"


def csv_response(name: str, columns: Sequence[str], rows: Iterable[Sequence[object]]) -> HttpResponse:
    return attachment_response(name, to_csv(columns, rows), "text/csv; charset=utf-8")

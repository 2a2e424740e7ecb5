"""Export a report as CSV or PDF."""

import csv
import io

from django.http import Http404, HttpRequest, HttpResponse
from django.utils.text import slugify

from localoffer.lib.outline import Report, as_rows
from localoffer.reports.governance_port import get_boards
from signpost.tables.csv_safety import escape_formula

COLUMNS = ("part", "what", "column", "value")


def as_csv(paper: Report) -> str:
    """Return CSV with a heading row, then one figure or text per row."""
    file = io.StringIO()
    rows = csv.writer(file)
    rows.writerow(COLUMNS)
    rows.writerows([escape_formula(cell) for cell in row] for row in as_rows(paper))
    return file.getvalue()


def csv_response(paper: Report) -> HttpResponse:
    return _attachment_response(paper, as_csv(paper).encode("utf-8-sig"), "csv", "text/csv; charset=utf-8")


def pdf_response(paper: Report, status_note: str, request: HttpRequest) -> HttpResponse:
    """Return the report as a PDF download. Raises Http404 if PDF rendering is unavailable."""
    content = get_boards().pdf(paper, status_note, request)
    if content is None:
        raise Http404
    return _attachment_response(paper, content, "pdf", "application/pdf")


def _attachment_response(paper: Report, content: bytes, extension: str, media_type: str) -> HttpResponse:
    response = HttpResponse(content, content_type=media_type)
    response["Content-Disposition"] = f'attachment; filename="{slugify(paper.title)}.{extension}"'
    return response

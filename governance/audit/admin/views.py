"""Views to browse, verify and export the ledger."""

import json
import tempfile
from pathlib import Path

from django.core.paginator import Paginator
from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from wagtail.admin import messages

from governance.audit import integrity, last_check, timeline
from governance.audit.admin.forms import LedgerFilter
from governance.core.ledger.chain import export as write_export
from governance.ui.base import post_only_view, read_only_view, render_admin
from signpost.exports import csv_export
from signpost.exports.responses import attachment_response

PAGE_SIZE = 50
COLUMNS = ("entry", "at", "about", "what", "why", "changed")


@read_only_view
def ledger(request: HttpRequest) -> HttpResponse:
    """List the entries, newest first."""
    filter_form = LedgerFilter(request.GET, kinds=timeline.kinds())
    page = Paginator(timeline.entries(**filter_form.get_filters()), PAGE_SIZE).get_page(request.GET.get("p"))
    lines = timeline.sentences(page.object_list)
    return render_admin(
        request,
        "governance/admin/audit/index.html",
        "Audit trail",
        filter=filter_form,
        page=page,
        lines=lines,
        check=last_check.load(),
    )


@read_only_view
def entries(request: HttpRequest) -> HttpResponse:
    """Download all entries that match the filter, as CSV or JSON."""
    filter_form = LedgerFilter(request.GET, kinds=timeline.kinds())
    lines = [_row(line) for line in timeline.sentences(timeline.entries(**filter_form.get_filters()))]
    name = f"timeline-{timezone.localdate()}"
    if request.GET.get("as") == "json":
        rows = [dict(zip(COLUMNS, line, strict=True)) for line in lines]
        return attachment_response(f"{name}.json", json.dumps({"entries": rows}), "application/json")
    return csv_export.csv_response(f"{name}.csv", COLUMNS, lines)


def _row(line: timeline.Line) -> tuple[object, ...]:
    changed = "; ".join(change.sentence for change in line.changes)
    return line.seq, line.at.isoformat(), line.subject, line.sentence, line.why, changed


@post_only_view
def verify(request: HttpRequest) -> HttpResponse:
    """Run the full integrity check. It changes no governance data, so any reader may run it."""
    check = last_check.save(integrity.verify())
    if check.report.is_whole:
        messages.success(request, f"Integrity check passed: {check.report.entries} entries checked.")
    else:
        messages.error(request, f"Integrity check failed. Problems found: {len(check.report.problems)}.")
    return redirect("governance_admin:ledger")


@read_only_view
def export(request: HttpRequest) -> FileResponse:
    """Download the whole hash chain, for `python -m governance.verify`."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "ledger.jsonl"
        write_export(file)
        # The open file remains readable after its directory is deleted.
        return FileResponse(file.open("rb"), as_attachment=True, filename=f"ledger-{timezone.localdate()}.jsonl")

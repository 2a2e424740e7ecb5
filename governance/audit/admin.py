"""Views to browse, verify and export the ledger."""

import json
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.text import capfirst
from wagtail.admin import messages

from governance.audit import integrity, timeline
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.chain import export as write_export
from governance.models import Person
from governance.ui.base import post_only_view, read_only_view, render_admin
from governance.ui.fields import DayInput, set_choices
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
        check=integrity.load_last_check(),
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
    check = integrity.save_last_check(integrity.verify())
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


class LedgerFilter(forms.Form):
    kind = forms.ChoiceField(required=False, label="Category")
    record = forms.CharField(required=False, max_length=100, label="Reference", help_text="For example decision:7.")
    person = forms.ModelChoiceField(Person.objects.all(), required=False, empty_label="Anyone", label="Changed by")
    since = forms.DateField(required=False, widget=DayInput(), label="From")
    until = forms.DateField(required=False, widget=DayInput(), label="To")

    def __init__(self, *args: Any, kinds: Iterable[tuple[str, str]], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = [("", "All"), *kinds]
        # A saved link may filter by one model instead of a category.
        for model in ledger_registry.recorded_models():
            if model._meta.model_name == self.data.get("kind"):
                choices.append((self.data["kind"], capfirst(str(model._meta.verbose_name))))
        set_choices(self, "kind", choices)

    def get_filters(self) -> dict[str, Any]:
        """Return the arguments for `audit.timeline.entries()`, ignoring invalid filters."""
        self.full_clean()
        values = self.cleaned_data if hasattr(self, "cleaned_data") else {}
        return {
            "kind": values.get("kind") or "",
            "subject": values.get("record") or "",
            "by": values.get("person"),
            "since": values.get("since"),
            "until": values.get("until"),
        }

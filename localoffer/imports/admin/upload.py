"""Admin views for uploading a file and mapping its columns."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin import messages

from localoffer.imports import tasks
from localoffer.imports.actions.plan import (
    create_plan,
    discard,
    is_empty,
    populate_plan,
    read_columns,
    restart_plan,
    store_remote_csv,
)
from localoffer.imports.admin.base import ImportActionView, get_plan_url
from localoffer.imports.feeds.client import FeedClient
from localoffer.imports.formats import csv_table
from localoffer.imports.formats.table.mapping import find_full_mapping
from localoffer.imports.forms import ColumnsForm, EditedSpreadsheetForm, NewImportForm
from localoffer.listings.edits.actions import create_edit_plan
from localoffer.models import ImportPlan, PlanState, Source
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.reader import open_table

MAX_WARNING_MESSAGES = 5
# The longest that a web request waits for a feed.
FEED_TIME_LIMIT_SECONDS = 25


class NewImportView(ImportActionView):
    """Start an import from a source's feed or an uploaded file."""

    form_class = NewImportForm
    template_name = "localoffer/admin/imports/upload.html"
    page_title = "New import"
    button = "Preview import"

    def get_initial(self) -> dict[str, Any]:
        return {"source": self.request.GET.get("source")}

    def run(self, **values: Any) -> str:
        source = values["source"]
        file = values["file"]
        if file and _is_own_export(file):
            return _load_edited_spreadsheet(self, file)
        place = file.name if file else source.feed
        if source.pk is None:
            source.save()
        suggests = values["accepts_suggestions"]
        plan = create_plan(source=source, place=place, by=self.by, file=file or "", accepts_suggestions=suggests)
        remap = values.get("asks_again", False)
        client = FeedClient(time_limit=FEED_TIME_LIMIT_SECONDS)
        if remap:
            store_remote_csv(plan, client)
        if columns := read_columns(plan):
            mapping = find_full_mapping(columns, source.columns)
            if remap or not mapping:
                plan.state = PlanState.COLUMNS
                plan.save()
                return reverse("imports:columns", args=[plan.pk])
            _save_columns(source, mapping)
        return _load_plan(self.request, plan, client)


class EditedSpreadsheetView(ImportActionView):
    form_class = EditedSpreadsheetForm
    template_name = "localoffer/admin/imports/edited.html"
    page_title = "Import edited spreadsheet"
    button = "Preview import"

    def run(self, **values: Any) -> str:
        return _load_edited_spreadsheet(self, values["file"])


class ColumnsView(ImportActionView):
    """Map a table's columns to fields. The mapping is saved on the source."""

    template_name = "localoffer/admin/imports/columns.html"
    form_class = ColumnsForm
    page_title = "Choose columns"

    def get_form_kwargs(self) -> dict[str, Any]:
        can_change = self.object.state in (PlanState.COLUMNS, PlanState.WAITING)
        columns = read_columns(self.object) if can_change else {}
        return super().get_form_kwargs() | {"remembered": self.object.source.columns, "columns": columns}

    def submit(self, form: Any) -> str:
        plan = self.object
        if plan.state == PlanState.WAITING:
            plan = restart_plan(plan, by=self.by)
        _save_columns(plan.source, form.columns())
        return _load_plan(self.request, plan, FeedClient(time_limit=FEED_TIME_LIMIT_SECONDS))


def _is_own_export(upload: Any) -> bool:
    upload.seek(0)
    try:
        if not csv_table.is_table(upload.file, upload.name):
            return False
        with open_table(upload.file, expected=[csv_table.VERSION_HEADING]) as table:
            return csv_table.is_own_export(table.headings)
    except UnreadableInputError:
        return False


def _load_edited_spreadsheet(view: ImportActionView, upload: Any) -> str:
    plan = create_edit_plan(place=upload.name, by=view.by, file=upload)
    return _load_plan(view.request, plan, FeedClient())


def _save_columns(source: Source, mapping: dict[str, str]) -> None:
    source.columns |= mapping
    source.save(update_fields=["columns"])


def _load_plan(request: HttpRequest, plan: ImportPlan, client: FeedClient) -> str:
    """Load the plan now or in the background, and return the next step's URL."""
    if tasks.should_queue_loading(plan):
        tasks.enqueue_loading(plan)
        return get_plan_url(plan)
    populate_plan(plan, client=client)
    if plan.state == PlanState.COLUMNS:
        messages.error(request, "Choose the column that contains the listing name.")
        return reverse("imports:columns" if plan.file else "imports:plan", args=[plan.pk])
    # An import with no changes is kept only if it has too many warnings to show as messages.
    if plan.state == PlanState.WAITING and is_empty(plan) and len(plan.warnings) <= MAX_WARNING_MESSAGES:
        unchanged = plan.unchanged
        for line in plan.warnings:
            messages.warning(request, line)
        discard(plan)
        messages.success(request, f"No changes found. {unchanged} listings are unchanged.")
        return reverse("imports:index")
    return get_plan_url(plan)

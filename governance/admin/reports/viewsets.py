"""List, write and remove board reports."""

from http import HTTPStatus
from typing import Any

from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.urls import URLPattern, path
from django.utils import timezone

from governance.admin.base import get_current_person
from governance.admin.base_forms import BaseActionForm
from governance.admin.form_pages import apply_changes
from governance.admin.ledger_views import FormScreen, LedgerViewSet
from governance.admin.reports import paragraphs, views
from governance.admin.reports.forms import ReportForm, SendNoteForm
from governance.models import BoardReport, Person
from governance.reports import actions, selectors


class ReportViewSet(LedgerViewSet):
    model = BoardReport
    name = "governance_reports"
    url_prefix = "board-reports"
    menu_label = "Board reports"
    noun = row_argument = "report"
    add_path = "new/<slug:kind>/"
    edit_path = "<int:pk>/edit/"
    blocked_status = HTTPStatus.FORBIDDEN
    form_class = ReportForm
    list_display = list_export = ["title", "kind", "body", "as_at", "round"]
    export_headings = {"title": "Subject", "kind": "Type", "body": "To", "as_at": "Date"}
    search_fields = ["title", "body__name"]
    index_template_name = "governance/admin/reports/index.html"
    screens = [
        FormScreen(
            "send",
            "<int:pk>/send/",
            SendNoteForm,
            actions.send_note,
            validate=actions.validate_sending,
            title="Send “{row.title}” to the clerk",
            button="Send to clerk",
            success="Sent to the clerk of the {row.body}.",
        ),
        FormScreen(
            "remove",
            "<int:pk>/remove/",
            BaseActionForm,
            actions.remove_report,
            title="Remove “{row.title}”",
            button="Remove report",
            success="Report removed. Copies attached to agenda items are unchanged.",
        ),
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[BoardReport]:
        return selectors.reports()

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None, kind: str = "") -> Any:
        if pk is not None:
            return super().get_row(request, pk)
        if kind not in BoardReport.Kind.values:
            raise Http404
        return selectors.new_report(BoardReport.Kind(kind), timezone.localdate(), get_current_person(request))

    def save(self, row: BoardReport | None, **values: Any) -> BoardReport:
        by = values.pop("by")
        return actions.save_report(report=apply_changes(row or BoardReport(), values), by=by)

    def get_form_title(self, row: BoardReport) -> str:
        return f"{'Edit' if row.pk else 'New'} {row.get_kind_display().lower()}"

    def get_success_url(self, row: BoardReport, result: BoardReport) -> str:
        return self.get_url("index") if result.is_removed else self.get_url("detail", result.pk)

    def get_row_url(self, row: BoardReport, by: Person | None) -> str:
        return self.get_url("detail", row.pk)

    def can_add(self, by: Person | None) -> bool:
        """Hide the standard button. The list has one for each kind of report."""
        return False

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        return {"can_write": super().can_add(get_current_person(request))}

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("<int:pk>/", views.detail, name="detail"),
            path("<int:pk>/download/<slug:extension>/", views.download, name="download"),
            path("<int:pk>/paragraphs/", paragraphs.index, name="paragraphs"),
            path("<int:pk>/paragraphs/<slug:code>/", paragraphs.edit, name="paragraph"),
            path("inspection-pack/", views.detail, name="detail"),
            path("inspection-pack/download/<slug:extension>/", views.download, name="download"),
            path("inspection-pack.zip", views.download_pack, name="pack"),
        ]

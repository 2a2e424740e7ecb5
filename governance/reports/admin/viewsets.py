"""List, write and remove board reports, and reword or leave out a briefing note's generated paragraphs."""

from functools import cached_property
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse
from django.utils import timezone

from governance.core import permissions
from governance.models import BoardReport, Person
from governance.reports import actions, briefing_note, selectors
from governance.reports.admin import views
from governance.reports.admin.forms import PARAGRAPHS, ReportForm, SendNoteForm
from governance.reports.note.paragraphs import GeneratedParagraph
from governance.ui import base
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_current_person
from governance.ui.base_forms import BaseActionForm
from governance.ui.fields import textarea
from governance.ui.ledger_views import LedgerFormView, LedgerViewSet, ViewSetActionView, apply_changes
from signpost.screens.action_view import Crumb

_PARAGRAPHS_TITLE = "Generated paragraphs"


class ReportFormView(LedgerFormView):
    def get_page_title(self) -> str:
        return f"{'Edit' if self.object.pk else 'New'} {self.object.get_kind_display().lower()}"


class SendNoteView(ViewSetActionView):
    form_class = SendNoteForm
    action = staticmethod(actions.send_note)
    validator = staticmethod(actions.validate_sending)
    subject = "report"
    button = "Send to clerk"

    def get_page_title(self) -> str:
        return f"Send “{self.object.title}” to the clerk"

    def get_success_message(self) -> str:
        return f"Sent to the clerk of the {self.object.body}."


class RemoveReportView(ViewSetActionView):
    action = staticmethod(actions.remove_report)
    subject = "report"
    button = "Remove report"
    success_message = "Report removed. Copies attached to agenda items are unchanged."

    def get_page_title(self) -> str:
        return f"Remove “{self.object.title}”"


class ReportViewSet(LedgerViewSet):
    model = BoardReport
    name = "governance_reports"
    url_prefix = "board-reports"
    menu_label = "Board reports"
    noun = "report"
    add_path = "new/<slug:kind>/"
    edit_path = "<int:pk>/edit/"
    add_view_class = edit_view_class = ReportFormView
    form_class = ReportForm
    list_display = list_export = ["title", "kind", "body", "as_at", "round"]
    export_headings = {"title": "Subject", "kind": "Type", "body": "To", "as_at": "Date"}
    search_fields = ["title", "body__name"]
    index_template_name = "governance/admin/reports/index.html"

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
            path("<int:pk>/send/", SendNoteView.as_view(viewset=self), name="send"),
            path("<int:pk>/remove/", RemoveReportView.as_view(viewset=self), name="remove"),
            path("<int:pk>/download/<slug:extension>/", views.download, name="download"),
            path("<int:pk>/annex/", views.read_annex, name="annex"),
            path("<int:pk>/annex/<slug:extension>/", views.read_annex, name="annex"),
            path("<int:pk>/paragraphs/", list_paragraphs, name="paragraphs"),
            path("<int:pk>/paragraphs/<slug:code>/", EditParagraphView.as_view(), name="paragraph"),
            path("inspection-pack/", views.detail, name="detail"),
            path("inspection-pack/download/<slug:extension>/", views.download, name="download"),
            path("inspection-pack.zip", views.download_pack, name="pack"),
        ]


class ParagraphForm(BaseActionForm):
    intro_template = "governance/admin/reports/_generated_wording.html"

    text = forms.CharField(label="Your wording", required=False, widget=textarea(6), help_text=PARAGRAPHS)
    use = forms.ChoiceField(
        label="In the note",
        widget=forms.RadioSelect,
        choices=[
            ("own", "Use my wording"),
            ("generated", "Use the generated wording, and discard mine"),
            ("nothing", "Leave it out"),
        ],
        error_messages={"required": "Choose which wording to use."},
    )
    # The wording is saved as checked against the facts, so they must be the ones that the officer was shown.
    facts = forms.CharField(required=False, widget=forms.HiddenInput)

    def configure(self, about: GeneratedParagraph) -> None:
        self.fields["facts"].initial = about.fingerprint
        if about.wording:
            self.initial["text"] = about.wording
        else:
            self.fields["text"].initial = about.text
        if not about.is_stale:  # pressing Save must not confirm old wording
            self.initial["use"] = "nothing" if about.is_left_out else "own"

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if data.get("facts") not in ("", self.about.fingerprint):
            message = "The facts changed after you opened the page. Check your wording against them, then save again."
            self.reject_once("facts", self.about.fingerprint, forms.ValidationError(message, code="facts_changed"))
        use = data.get("use")
        text = data.get("text")
        if use == "own" and text == "" and self.about.text:
            self.add_error(
                "text", forms.ValidationError("Enter your wording, or choose to leave it out.", code="required")
            )
        return {"text": "" if use == "generated" else text, "is_left_out": use == "nothing"}


@base.read_only_view
def list_paragraphs(request: HttpRequest, pk: int) -> HttpResponse:
    report = _get_note(pk)
    paragraphs = briefing_note.list_paragraphs(report, report.as_at)
    errors = base.get_blocking_errors(permissions.validate_partnership_officer, by=base.get_current_person(request))
    return base.render_admin(
        request,
        "governance/admin/reports/paragraphs.html",
        _PARAGRAPHS_TITLE,
        *_crumbs(report),
        report=report,
        paragraphs=paragraphs,
        can_edit=not errors,
    )


class EditParagraphView(GovernanceActionView):
    form_class = ParagraphForm
    action = staticmethod(actions.edit_paragraph)
    button = "Save paragraph"
    success_message = "Paragraph saved."

    @cached_property
    def report(self) -> BoardReport:
        return _get_note(self.kwargs["pk"])

    @cached_property
    def paragraphs(self) -> dict[str, GeneratedParagraph]:
        listed = briefing_note.list_paragraphs(self.report, self.report.as_at)
        return {paragraph.code: paragraph for paragraph in listed}

    def get_object(self) -> GeneratedParagraph:
        code = self.kwargs["code"]
        return self.paragraphs.get(code) or GeneratedParagraph(code, "Paragraph")

    def get_arguments(self) -> dict[str, Any]:
        return {"report": self.report, "paragraph": self.object, "by": self.by}

    def get_blocking_errors(self) -> list[str]:
        errors = super().get_blocking_errors()
        if self.object.code not in self.paragraphs:
            errors.append("This paragraph is no longer in the note. Add your wording to the narrative instead.")
        return errors

    def get_page_title(self) -> str:
        return self.object.label

    def get_crumbs(self) -> list[Crumb]:
        return [
            *_crumbs(self.report),
            (_PARAGRAPHS_TITLE, reverse("governance_reports:paragraphs", args=[self.report.pk])),
        ]


def _get_note(pk: int) -> BoardReport:
    return get_object_or_404(selectors.reports(), pk=pk, kind=BoardReport.Kind.BRIEFING_NOTE)


def _crumbs(report: BoardReport) -> list[Crumb]:
    return [
        ("Board reports", reverse("governance_reports:index")),
        (report.title, reverse("governance_reports:detail", args=[report.pk])),
    ]

"""List and edit the evidence behind priorities."""

from typing import Any

from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse

from governance.admin.base import Crumb, get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.admin.evidence import forms
from governance.admin.ledger_views import FormScreen, LedgerViewSet
from governance.evidence import actions, selectors
from governance.models import (
    Document,
    Edition,
    Finding,
    InspectionCriterion,
    Judgement,
    NationalDocument,
    Person,
    Priority,
)
from governance.models.redaction.reader import redacted_rows_filter


def _build_remove_screen(slug: str, noun: str) -> FormScreen:
    return FormScreen(
        "remove",
        f"remove/{slug}/<int:pk>/",
        forms.RemoveForm,
        actions.remove,
        title=f"Remove {noun}",
        button="Remove",
        success=f"{noun.capitalize()} removed.",
        row_argument="item",
    )


class EvidenceViewSet(LedgerViewSet):
    """Priorities and what they cite, with a page for each JSNA and self-evaluation."""

    model = Priority
    name = "evidence_admin"
    url_prefix = "evidence"
    menu_label = "Evidence"
    add_path = edit_path = None
    list_display = list_export = ["priority", "year", "cited", "status"]
    export_headings = {"cited": "Items of evidence", "year": "Plan"}
    search_fields = ["title"]
    index_template_name = "governance/admin/evidence/index.html"
    screens = [
        FormScreen(
            "citations",
            "priorities/<int:pk>/",
            forms.CitationsForm,
            actions.set_citations,
            title="Evidence for {row} ({row.year.edition})",
            success="Evidence saved.",
        )
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Priority]:
        priorities = Priority.objects.filter(is_removed=False).select_related("year__edition")
        cited = Count("citations", filter=Q(citations__is_removed=False))
        return priorities.annotate(cited=cited).order_by("-year__start_year", "-year_id", "number")

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        evidence = selectors.get_evidence_by_priority(context["object_list"])
        for row in context["object_list"]:
            is_superseded = any(item.is_superseded for item in evidence[row.pk])
            row.status = "Cites superseded evidence" if is_superseded else ""
        return {"editions": _get_editions().order_by("document__kind", "-pk")}

    def year_column(self, row: Priority) -> str:
        return str(row.year.edition if row.year.original_id else row.year)

    def priority_column(self, row: Priority) -> str:
        return str(row)

    def get_row_links(self, row: Priority, by: Person | None) -> list[Crumb]:
        return [("Link evidence", self.get_url("citations", row.pk))] if by and not self.validate(row, by) else []

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("editions/<int:pk>/", read_only_view(self.edition), name="edition")]

    def edition(self, request: HttpRequest, pk: int) -> HttpResponse:
        edition, by = get_object_or_404(_get_editions(), pk=pk), get_current_person(request)
        kind, crumbs = Document.Kind(edition.document.kind), self.get_crumbs(edition)
        errors = get_blocking_errors(actions.validate_edition, edition=edition, kind=kind, by=by)
        context: dict[str, Any] = {"edition": edition, "blocking_errors": errors}
        if kind == Document.Kind.JSNA:
            findings = selectors.list_findings(edition)
            return render_admin(request, "evidence/findings", edition.title, *crumbs, findings=findings, **context)
        judgements = {judgement.criterion_id: judgement for judgement in selectors.list_judgements(edition)}
        criteria = InspectionCriterion.objects.filter(Q(is_removed=False) | Q(pk__in=list(judgements)))
        rows = [(criterion, judgements.get(criterion.pk)) for criterion in criteria]
        return render_admin(request, "evidence/judgements", edition.title, *crumbs, rows=rows, **context)


class EvidenceItemViewSet(LedgerViewSet):
    """Rows that have a remove screen."""

    url_prefix = "evidence"

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return self.model.objects.filter(is_removed=False)

    def get_parent_crumbs(self) -> list[Crumb]:
        return [(EvidenceViewSet.menu_label, reverse("evidence_admin:index"))]

    def get_row_links(self, row: Any, by: Person | None) -> list[Crumb]:
        remove = [("Remove", self.get_url("remove", row.pk))] if self.can_edit(row, by) else []
        return super().get_row_links(row, by) + remove


class CriterionViewSet(EvidenceItemViewSet):
    model = InspectionCriterion
    name = "criteria_admin"
    noun = "criterion"
    menu_label = "Inspection criteria"
    intro = (
        "A self-evaluation records a judgement against each criterion. "
        "Check the list against the current inspection framework."
    )
    index_path, add_path, edit_path = "criteria/", "criteria/new/", "criteria/<int:pk>/"
    form_class = forms.CriterionForm
    list_display = list_export = ["title", "number"]
    search_fields = ["title"]
    screens = [_build_remove_screen("criterion", "inspection criterion")]

    def save(self, row: InspectionCriterion | None, **values: Any) -> InspectionCriterion:
        return actions.save_criterion(criterion=row, **values)


class NationalDocumentViewSet(EvidenceItemViewSet):
    model = NationalDocument
    name = "national_documents_admin"
    menu_label = "National documents"
    index_path, add_path, edit_path = "national-documents/", "national-documents/new/", "national-documents/<int:pk>/"
    form_class = forms.NationalDocumentForm
    list_display = list_export = ["title", "publisher", "published_year", "superseded_by"]
    search_fields = ["title", "publisher"]
    screens = [_build_remove_screen("national-document", "national document")]

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[NationalDocument]:
        return self.get_queryset(request).select_related("superseded_by")

    def superseded_by_column(self, row: NationalDocument) -> str:
        return row.superseded_by.title if row.superseded_by and not row.superseded_by.is_removed else ""

    def save(self, row: NationalDocument | None, **values: Any) -> NationalDocument:
        return actions.save_national_document(document=row, **values)


class EditionItemViewSet(EvidenceItemViewSet):
    """Rows that are listed on the page of an edition of this `kind`, and that its lead officer changes."""

    kind: Document.Kind
    index_path = None

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return super().get_queryset(request).filter(edition__in=_get_editions())

    def validate(self, row: Finding | Judgement, by: Person) -> list[str]:
        return actions.validate_edition(edition=row.edition, kind=self.kind, by=by)

    def get_crumbs(self, row: Finding | Judgement) -> list[Crumb]:
        url = reverse("evidence_admin:edition", args=[row.edition_id])
        return [*self.get_parent_crumbs(), (row.edition.title, url)]


class FindingViewSet(EditionItemViewSet):
    model = Finding
    name = "findings_admin"
    kind = Document.Kind.JSNA
    parent_field = "edition"
    add_path = "editions/<int:parent_pk>/findings/new/"
    edit_path = "editions/<int:parent_pk>/findings/<int:pk>/"
    form_class = forms.FindingForm
    screens = [_build_remove_screen("finding", "finding")]

    def get_parent_queryset(self, request: HttpRequest) -> QuerySet[Edition]:
        return _get_editions()

    def save(self, row: Finding | None, **values: Any) -> Finding:
        return actions.save_finding(finding=row, **values)


def _save_judgement(judgement: Judgement, **values: Any) -> Judgement:
    return actions.save_judgement(edition=judgement.edition, criterion=judgement.criterion, **values)


class JudgementViewSet(EditionItemViewSet):
    model = Judgement
    name = "judgements_admin"
    kind = Document.Kind.SEF
    add_path = edit_path = None
    screens = [
        FormScreen(
            "record",
            "editions/<int:parent_pk>/judgements/<int:criterion_pk>/",
            forms.JudgementForm,
            _save_judgement,
            title="Record judgement",
            success="Judgement saved.",
        ),
        _build_remove_screen("judgement", "judgement"),
    ]

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None, **keys: int) -> Any:
        """Return the edition's judgement against the criterion in the URL, which is unsaved if there is none yet."""
        if pk is not None:
            return super().get_row(request, pk)
        edition = get_object_or_404(_get_editions(), pk=parent_pk)
        criterion = get_object_or_404(InspectionCriterion, pk=keys["criterion_pk"])
        judgement = edition.judgements.filter(criterion=criterion, is_removed=False).first()
        return judgement or Judgement(edition=edition, criterion=criterion)

    def get_form_context(self, row: Judgement) -> dict[str, Any]:
        return {"about": (row.criterion.title, reverse("criteria_admin:index"))}


def _get_editions() -> QuerySet[Edition]:
    """Return the JSNA and SEF editions that the officer may read."""
    editions = Edition.objects.filter(document__kind__in=(Document.Kind.JSNA, Document.Kind.SEF))
    return editions.exclude(redacted_rows_filter("edition")).select_related("document__overseen_by")

"""List and edit the evidence behind priorities."""

from typing import Any

from django import forms
from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse
from django.utils import timezone

from governance.evidence import actions, selectors
from governance.evidence.admin import citations, judgements
from governance.models import (
    Document,
    Edition,
    Finding,
    Indicator,
    InspectionCriterion,
    Judgement,
    NationalDocument,
    Person,
    Priority,
)
from governance.models.hiding.reader import redacted_rows_filter, redaction_notice
from governance.states import EditionState
from governance.ui.base import form_view, get_blocking_errors, render_admin
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import raise_errors, set_queryset, textarea
from governance.ui.ledger_views import LedgerViewSet, ViewSetActionView
from governance.ui.repeats import RepeatCheckForm, find_similar
from signpost.screens.action_view import Crumb

ENDED = (EditionState.SUPERSEDED, EditionState.LAPSED, EditionState.WITHDRAWN, EditionState.REJECTED)


class FindingForm(RepeatCheckForm, ActionModelForm):
    indicators = forms.ModelMultipleChoiceField(
        Indicator.objects.all(), required=False, widget=forms.CheckboxSelectMultiple, label="Indicators that show this"
    )

    class Meta(ActionModelForm.Meta):
        model = Finding
        fields = ["title", "detail"]
        widgets = {"title": textarea(2)}
        help_texts = {"title": "One sentence."}

    def configure(self, about: Finding) -> None:
        if about.pk:
            links = about.indicator_links.filter(is_removed=False)
            self.initial["indicators"] = sorted(links.values_list("indicator", flat=True))

    def find_repeat(self, values: dict[str, Any]) -> Any:
        if self.about.pk:
            return None
        return find_similar(self.about.edition.findings.filter(is_removed=False), "title", values["title"])


class CriterionForm(ActionModelForm):
    number = forms.IntegerField(min_value=1, max_value=999)

    class Meta(ActionModelForm.Meta):
        model = InspectionCriterion
        fields = ["number", "title"]
        widgets = {"title": textarea(2)}
        help_texts = {
            "title": "Self-evaluations that have been submitted keep the old wording. If the meaning changes, add a new criterion."
        }

    def clean_number(self) -> int:
        number: int = self.cleaned_data["number"]
        criterion = self.about if self.about.pk else None
        raise_errors(actions.validate_criterion_number(number=number, criterion=criterion), code="duplicate")
        return number


class NationalDocumentForm(ActionModelForm):
    published_year = forms.IntegerField(min_value=1900, label="Year published")
    superseded_by = forms.ModelChoiceField(
        NationalDocument.objects.none(), required=False, empty_label="Not superseded"
    )

    class Meta(ActionModelForm.Meta):
        model = NationalDocument
        fields = ["title", "publisher", "published_year", "source_url", "superseded_by"]

    def configure(self, about: NationalDocument) -> None:
        set_queryset(self, "superseded_by", NationalDocument.objects.filter(is_removed=False).exclude(pk=about.pk or 0))

    def clean_published_year(self) -> int:
        year: int = self.cleaned_data["published_year"]
        if year > timezone.localdate().year:
            raise forms.ValidationError("The year cannot be in the future.", code="future")
        return year


class RemoveForm(BaseActionForm):
    def configure(self, about: Any) -> None:
        effect = (
            "Judgements already made against it will still be shown."
            if isinstance(about, InspectionCriterion)
            else "It will also be removed from any priority that cites it."
        )
        self.intro = f"You are removing “{about}”. {effect} The audit trail keeps a copy."


class EvidenceField(forms.ModelMultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def label_from_instance(self, item: Any) -> str:
        if isinstance(item, NationalDocument):
            return f"{item} ({item.published_year}{', superseded' if item.superseded_by_id else ''})"
        state = "" if item.edition.state == EditionState.IN_FORCE else f", {item.edition.get_state_display().lower()}"
        return redaction_notice(f"edition:{item.edition_id}") or f"{item} ({item.edition}{state})"


class CitationsForm(BaseActionForm):
    intro = "Evidence from a draft appears on the public page once it is approved and in force."

    finding = EvidenceField(Finding.objects.none(), required=False, label="JSNA findings")
    judgement = EvidenceField(Judgement.objects.none(), required=False, label="Self-evaluation judgements")
    national_document = EvidenceField(NationalDocument.objects.none(), required=False, label="National documents")

    def configure(self, about: Priority) -> None:
        citations = list(about.citations.filter(is_removed=False).values(*self.fields))
        self.initial = {name: [citation[name] for citation in citations if citation[name]] for name in self.fields}
        current = Q(edition__in=Edition.objects.exclude(state__in=ENDED).exclude(redacted_rows_filter("edition")))
        for name, model in (("finding", Finding), ("judgement", Judgement)):
            # Superseded evidence is offered only while it is cited, so that saving does not drop it unseen.
            choices = model.objects.filter(current | Q(pk__in=self.initial[name]), is_removed=False)
            set_queryset(self, name, choices.select_related())
        set_queryset(self, "national_document", NationalDocument.objects.filter(is_removed=False))

    def clean(self) -> dict[str, Any]:
        return {"evidence": [item for chosen in self.cleaned_data.values() for item in chosen]}


class CitationsView(ViewSetActionView):
    form_class = CitationsForm
    action = staticmethod(actions.set_citations)
    button = "Save"
    success_message = "Evidence saved."

    def get_page_title(self) -> str:
        return f"Evidence for {self.object} ({self.object.year.edition})"


class RemoveView(ViewSetActionView):
    form_class = RemoveForm
    action = staticmethod(actions.remove)
    subject = "item"
    button = "Remove"

    def get_page_title(self) -> str:
        return f"Remove {self.object._meta.verbose_name}"

    def get_success_message(self) -> str:
        return f"{self.object._meta.verbose_name.capitalize()} removed."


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

    def get_queryset(self, request: HttpRequest) -> QuerySet[Priority]:
        priorities = Priority.objects.filter(is_removed=False).select_related("year__edition")
        cited = Count("citations", filter=Q(citations__is_removed=False))
        return priorities.annotate(cited=cited).order_by("-year__start_year", "-year_id", "number")

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        evidence = selectors.get_evidence_by_priority(context["object_list"])
        for row in context["object_list"]:
            is_superseded = any(item.is_superseded for item in evidence[row.pk])
            row.status = "Cites superseded evidence" if is_superseded else ""
        return {
            "editions": _get_editions().order_by("document__kind", "-pk"),
            "can_move": bool(citations.list_own_replacements(request)),
        }

    def year_column(self, row: Priority) -> str:
        return str(row.year.edition if row.year.original_id else row.year)

    def priority_column(self, row: Priority) -> str:
        return str(row)

    def get_row_links(self, row: Priority, by: Person | None) -> list[Crumb]:
        return [("Link evidence", self.get_url("citations", row.pk))] if by and not self.validate(row, by) else []

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("priorities/<int:pk>/", CitationsView.as_view(viewset=self), name="citations"),
            path("editions/<int:pk>/", form_view(self.edition), name="edition"),
            path("move-citations/", citations.MoveView.as_view(), name="move"),
        ]

    def edition(self, request: HttpRequest, by: Person | None, pk: int) -> HttpResponseBase:
        edition = get_object_or_404(_get_editions(), pk=pk)
        if edition.document.kind == Document.Kind.SEF:
            return judgements.JudgementsView.as_view()(request, edition=edition)
        return render_admin(
            request,
            "governance/admin/evidence/findings.html",
            edition.title,
            *self.get_crumbs(edition),
            edition=edition,
            findings=selectors.list_findings(edition),
            blocking_errors=get_blocking_errors(
                actions.validate_edition, edition=edition, kind=Document.Kind.JSNA, by=by
            ),
        )


class EvidenceItemViewSet(LedgerViewSet):
    """Rows that have a remove screen."""

    url_prefix = "evidence"
    remove_path: str

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return self.model.objects.filter(is_removed=False)

    def get_parent_crumbs(self) -> list[Crumb]:
        return [(EvidenceViewSet.menu_label, reverse("evidence_admin:index"))]

    def get_row_links(self, row: Any, by: Person | None) -> list[Crumb]:
        remove = [("Remove", self.get_url("remove", row.pk))] if self.can_edit(row, by) else []
        return super().get_row_links(row, by) + remove

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path(self.remove_path, RemoveView.as_view(viewset=self), name="remove")]


class CriterionViewSet(EvidenceItemViewSet):
    model = InspectionCriterion
    name = "criteria_admin"
    noun = "criterion"
    menu_label = "Inspection criteria"
    intro = (
        "A self-evaluation records a judgement against each criterion. "
        "Check the list against the current inspection framework."
    )
    index_path = "criteria/"
    add_path = "criteria/new/"
    edit_path = "criteria/<int:pk>/"
    remove_path = "remove/criterion/<int:pk>/"
    form_class = CriterionForm
    list_display = list_export = ["title", "number"]
    search_fields = ["title"]

    def save(self, row: InspectionCriterion | None, **values: Any) -> InspectionCriterion:
        return actions.save_criterion(criterion=row, **values)


class NationalDocumentViewSet(EvidenceItemViewSet):
    model = NationalDocument
    name = "national_documents_admin"
    menu_label = "National documents"
    index_path = "national-documents/"
    add_path = "national-documents/new/"
    edit_path = "national-documents/<int:pk>/"
    remove_path = "remove/national-document/<int:pk>/"
    form_class = NationalDocumentForm
    list_display = list_export = ["title", "publisher", "published_year", "superseded_by"]
    search_fields = ["title", "publisher"]

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[NationalDocument]:
        return self.get_queryset(request).select_related("superseded_by")

    def superseded_by_column(self, row: NationalDocument) -> str:
        return row.superseded_by.title if row.superseded_by and not row.superseded_by.is_removed else ""

    def save(self, row: NationalDocument | None, **values: Any) -> NationalDocument:
        return actions.save_national_document(document=row, **values)


class FindingViewSet(EvidenceItemViewSet):
    model = Finding
    name = "findings_admin"
    index_path = None
    parent_field = "edition"
    add_path = "editions/<int:parent_pk>/findings/new/"
    edit_path = "editions/<int:parent_pk>/findings/<int:pk>/"
    remove_path = "remove/finding/<int:pk>/"
    form_class = FindingForm

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return super().get_queryset(request).filter(edition__in=_get_editions())

    def validate(self, row: Finding, by: Person) -> list[str]:
        return actions.validate_edition(edition=row.edition, kind=Document.Kind.JSNA, by=by)

    def get_crumbs(self, row: Finding) -> list[Crumb]:
        url = reverse("evidence_admin:edition", args=[row.edition_id])
        return [*self.get_parent_crumbs(), (row.edition.title, url)]

    def get_parent_queryset(self, request: HttpRequest) -> QuerySet[Edition]:
        return _get_editions()

    def save(self, row: Finding | None, **values: Any) -> Finding:
        return actions.save_finding(finding=row, **values)


def _get_editions() -> QuerySet[Edition]:
    """Return the JSNA and SEF editions that the officer may read."""
    editions = Edition.objects.filter(document__kind__in=(Document.Kind.JSNA, Document.Kind.SEF))
    return editions.exclude(redacted_rows_filter("edition")).select_related("document__overseen_by")

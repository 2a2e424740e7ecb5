"""List and edit the evidence behind priorities."""

from functools import partial
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.admin.base import (
    Crumb,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.admin.evidence import forms
from governance.admin.form_pages import post_data, process_form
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
from governance.permissions import validate_partnership_officer

REMOVABLE: dict[str, Any] = {
    "finding": Finding,
    "judgement": Judgement,
    "criterion": InspectionCriterion,
    "national-document": NationalDocument,
}


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    priorities = list(
        Priority.objects.filter(is_removed=False)
        .select_related("year")
        .annotate(cited=Count("citations", filter=Q(citations__is_removed=False)))
        .order_by("-year__start_year", "number")
    )
    evidence = selectors.get_evidence_by_priority(priorities)
    return render_admin(
        request,
        "evidence/index",
        "Evidence",
        editions=_editions().order_by("document__kind", "-pk"),
        priorities=priorities,
        superseded={pk for pk, items in evidence.items() if any(item.is_superseded for item in items)},
        national_documents=NationalDocument.objects.filter(is_removed=False).select_related("superseded_by"),
        can_edit=not get_blocking_errors(validate_partnership_officer, by=get_current_person(request)),
    )


@read_only_view
def edition_detail(request: HttpRequest, pk: int) -> HttpResponse:
    edition = get_object_or_404(_editions(), pk=pk)
    kind = Document.Kind(edition.document.kind)
    context: dict[str, Any] = {
        "edition": edition,
        "blocking_errors": get_blocking_errors(
            actions.validate_edition, edition=edition, kind=kind, by=get_current_person(request)
        ),
    }
    if kind == Document.Kind.JSNA:
        findings = selectors.list_findings(edition)
        return render_admin(request, "evidence/findings", edition.title, _index_crumb(), findings=findings, **context)
    judgements = {judgement.criterion_id: judgement for judgement in selectors.list_judgements(edition)}
    criteria = InspectionCriterion.objects.filter(Q(is_removed=False) | Q(pk__in=list(judgements)))
    rows = [(criterion, judgements.get(criterion.pk)) for criterion in criteria]
    return render_admin(request, "evidence/judgements", edition.title, _index_crumb(), rows=rows, **context)


@form_view
def finding_form(request: HttpRequest, by: Person, edition_pk: int, pk: int | None = None) -> HttpResponse:
    edition = get_object_or_404(_editions(), pk=edition_pk)
    finding = None if pk is None else get_object_or_404(edition.findings, pk=pk, is_removed=False)
    return process_form(
        request,
        forms.FindingForm(post_data(request), about=finding),
        title="Edit finding" if finding else "Add finding",
        crumbs=_edition_crumbs(edition),
        blocking_errors=get_blocking_errors(actions.validate_edition, edition=edition, kind=Document.Kind.JSNA, by=by),
        run=partial(actions.save_finding, edition=edition, finding=finding, by=by),
        success="Finding saved.",
    )


@form_view
def judgement_form(request: HttpRequest, by: Person, edition_pk: int, criterion_pk: int) -> HttpResponse:
    edition = get_object_or_404(_editions(), pk=edition_pk)
    criterion = get_object_or_404(InspectionCriterion, pk=criterion_pk)
    judgement = edition.judgements.filter(criterion=criterion, is_removed=False).first()
    return process_form(
        request,
        forms.JudgementForm(post_data(request), about=judgement or Judgement()),
        title="Record judgement",
        crumbs=_edition_crumbs(edition),
        about=(criterion.title, reverse("evidence_admin:criteria")),
        blocking_errors=get_blocking_errors(actions.validate_edition, edition=edition, kind=Document.Kind.SEF, by=by),
        run=partial(actions.save_judgement, edition=edition, criterion=criterion, by=by),
        success="Judgement saved.",
    )


@read_only_view
def criteria(request: HttpRequest) -> HttpResponse:
    return render_admin(
        request,
        "evidence/criteria",
        "Inspection criteria",
        _index_crumb(),
        criteria=InspectionCriterion.objects.filter(is_removed=False),
        can_edit=not get_blocking_errors(validate_partnership_officer, by=get_current_person(request)),
    )


@form_view
def criterion_form(request: HttpRequest, by: Person, pk: int | None = None) -> HttpResponse:
    criterion = None if pk is None else get_object_or_404(InspectionCriterion, pk=pk, is_removed=False)
    return process_form(
        request,
        forms.CriterionForm(post_data(request), about=criterion or InspectionCriterion()),
        title="Edit criterion" if criterion else "Add criterion",
        crumbs=_criteria_crumbs(),
        blocking_errors=get_blocking_errors(validate_partnership_officer, by=by),
        run=partial(actions.save_criterion, criterion=criterion, by=by),
        success="Criterion saved.",
    )


@form_view
def national_document_form(request: HttpRequest, by: Person, pk: int | None = None) -> HttpResponse:
    document = None if pk is None else get_object_or_404(NationalDocument, pk=pk, is_removed=False)
    return process_form(
        request,
        forms.NationalDocumentForm(post_data(request), about=document or NationalDocument()),
        title="Edit national document" if document else "Add national document",
        crumbs=[_index_crumb()],
        blocking_errors=get_blocking_errors(validate_partnership_officer, by=by),
        run=partial(actions.save_national_document, document=document, by=by),
        success="National document saved.",
    )


@form_view
def citations_form(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    priority = get_object_or_404(Priority.objects.select_related("year"), pk=pk, is_removed=False)
    return process_form(
        request,
        forms.CitationsForm(post_data(request), about=priority),
        title=f"Evidence for {priority} ({priority.year.label})",
        crumbs=[_index_crumb()],
        blocking_errors=get_blocking_errors(validate_partnership_officer, by=by),
        run=partial(actions.set_citations, priority=priority, by=by),
        success="Evidence saved.",
    )


@form_view
def remove(request: HttpRequest, by: Person, kind: str, pk: int) -> HttpResponse:
    item = get_object_or_404(REMOVABLE[kind], pk=pk)
    if isinstance(item, Finding | Judgement):
        crumbs = _edition_crumbs(get_object_or_404(_editions(), pk=item.edition_id))
    else:
        crumbs = _criteria_crumbs() if isinstance(item, InspectionCriterion) else [_index_crumb()]
    return process_form(
        request,
        forms.RemoveForm(post_data(request), about=item),
        title=f"Remove {item._meta.verbose_name}",
        crumbs=crumbs,
        about=(str(item), crumbs[-1][1]),
        blocking_errors=get_blocking_errors(actions.validate_removal, item=item, by=by),
        run=partial(actions.remove, item=item, by=by),
        success=f"{item._meta.verbose_name.capitalize()} removed.",
        button="Remove",
    )


def _editions() -> QuerySet[Edition]:
    """Return the JSNA and SEF editions that the officer may read."""
    editions = Edition.objects.filter(document__kind__in=(Document.Kind.JSNA, Document.Kind.SEF))
    return editions.exclude(redacted_rows_filter("edition")).select_related("document__overseen_by")


def _index_crumb() -> Crumb:
    return "Evidence", reverse("evidence_admin:index")


def _edition_crumbs(edition: Edition) -> list[Crumb]:
    return [_index_crumb(), (edition.title, reverse("evidence_admin:edition", args=[edition.pk]))]


def _criteria_crumbs() -> list[Crumb]:
    return [_index_crumb(), ("Inspection criteria", reverse("evidence_admin:criteria"))]

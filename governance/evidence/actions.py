"""Record findings, judgements, inspection criteria and national documents, and link them to priorities."""

from collections.abc import Collection

from django.db.models import Model
from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.models import (
    Citation,
    Document,
    Edition,
    Finding,
    FindingIndicator,
    Indicator,
    InspectionCriterion,
    Judgement,
    NationalDocument,
    Person,
    Post,
    Priority,
)
from signpost.errors import ErrorDetail

Evidence = Finding | Judgement | NationalDocument

# These paraphrase the themes of the area SEND inspection framework (Ofsted and the Care Quality Commission).
DEFAULT_CRITERIA = (
    "Needs are spotted early and assessed properly",
    "Children, young people and families have a real say in their own support",
    "Support is suitable and arrives when it is needed",
    "Children and young people do well and are ready for what comes next",
    "Children and young people belong and take part in their communities",
    "Leaders aim high for children and young people with SEND",
    "Leaders listen to families and plan with them",
    "Partners agree on what local needs are, using good data",
    "Services are commissioned to match local needs, including alternative provision",
    "Leaders check what works and act on what they find",
    "Education, health and care staff have what they need to work well together",
)


def validate_edition(*, edition: Edition, kind: Document.Kind, by: Actor) -> list[str]:
    """Check that the edition is of the given kind and that `by` may record evidence for it."""
    if edition.document.kind != kind:
        return [ErrorDetail(f"This can only be recorded for a {kind.label}.", code="wrong_document_kind")]
    body = edition.document.overseen_by
    if isinstance(by, Person) and not permissions.holds(by, post=Post.LEAD_OFFICER, body=body, on=timezone.localdate()):
        return [ErrorDetail(f"Only the lead officer of the {body} can change this evidence.", code="not_lead_officer")]
    return []


def save_finding(
    *,
    edition: Edition,
    title: str,
    by: Actor,
    detail: str = "",
    indicators: Collection[Indicator] = (),
    is_invented: bool = False,
    finding: Finding | None = None,
) -> Finding:
    """Add a key finding to a JSNA edition, or edit `finding`."""
    with chain.write_transaction():
        errors = validate_edition(edition=edition, kind=Document.Kind.JSNA, by=by)
        others = edition.findings.filter(is_removed=False).exclude(pk__in=_ids(finding))
        if not title.strip():
            errors.append(ErrorDetail("Enter the finding.", code="title_required"))
        elif others.filter(title=title).exists():
            errors.append(ErrorDetail("This edition already has that finding.", code="duplicate_finding"))
        raise_if_errors(errors)
        row = edition.findings.get(pk=finding.pk) if finding else Finding(edition=edition, is_invented=is_invented)
        row.title, row.detail = title, detail
        _save(row, by)
        links = {link.indicator: link for link in row.indicator_links.filter(is_removed=False)}
        for indicator in indicators:
            if links.pop(indicator, None) is None:
                _save(FindingIndicator(finding=row, indicator=indicator), by)
        for link in links.values():
            _remove(link, by)
        return row


def save_judgement(
    *,
    edition: Edition,
    criterion: InspectionCriterion,
    rating: str,
    reasons: str,
    by: Actor,
    is_invented: bool = False,
) -> Judgement:
    """Record a self-evaluation's judgement against a criterion, replacing any that it already has."""
    with chain.write_transaction():
        errors = validate_edition(edition=edition, kind=Document.Kind.SEF, by=by)
        if rating not in Judgement.Rating.values:
            errors.append(ErrorDetail("Select a judgement.", code="invalid_rating"))
        if not reasons.strip():
            errors.append(ErrorDetail("Enter the reasons for the judgement.", code="reasons_required"))
        row = edition.judgements.filter(criterion=criterion, is_removed=False).first()
        if row is None and criterion.is_removed:
            errors.append(ErrorDetail("This criterion has been removed from the list.", code="criterion_removed"))
        raise_if_errors(errors)
        row = row or Judgement(edition=edition, criterion=criterion, is_invented=is_invented)
        row.rating, row.reasons = rating, reasons
        _save(row, by)
        return row


def create_default_criteria(*, by: Actor) -> None:
    """Create the standard criteria, unless the site already has a list of its own."""
    with chain.write_transaction():
        if not InspectionCriterion.objects.exists():
            for number, title in enumerate(DEFAULT_CRITERIA, start=1):
                save_criterion(number=number, title=title, by=by)


def save_criterion(
    *, number: int, title: str, by: Actor, criterion: InspectionCriterion | None = None
) -> InspectionCriterion:
    """Add an inspection criterion, or edit `criterion`."""
    with chain.write_transaction():
        errors = permissions.validate_partnership_officer(by)
        errors += validate_criterion_number(number=number, criterion=criterion)
        if not title.strip():
            errors.append(ErrorDetail("Enter the criterion.", code="title_required"))
        raise_if_errors(errors)
        row = InspectionCriterion.objects.get(pk=criterion.pk) if criterion else InspectionCriterion()
        row.number, row.title = number, title
        _save(row, by)
        return row


def validate_criterion_number(*, number: int, criterion: InspectionCriterion | None = None) -> list[str]:
    others = InspectionCriterion.objects.filter(is_removed=False).exclude(pk__in=_ids(criterion))
    return (
        [ErrorDetail(f"There is already a criterion {number}.", code="number_taken")]
        if others.filter(number=number).exists()
        else []
    )


def save_national_document(
    *,
    title: str,
    publisher: str,
    published_year: int,
    by: Actor,
    source_url: str = "",
    superseded_by: NationalDocument | None = None,
    document: NationalDocument | None = None,
) -> NationalDocument:
    """Add a national document, or edit `document`."""
    with chain.write_transaction():
        errors = permissions.validate_partnership_officer(by)
        others = NationalDocument.objects.filter(is_removed=False).exclude(pk__in=_ids(document))
        if not (title.strip() and publisher.strip()):
            errors.append(ErrorDetail("Enter the title and the publisher.", code="title_and_publisher_required"))
        elif others.filter(title=title, published_year=published_year).exists():
            errors.append(ErrorDetail("This document is already in the list.", code="duplicate_document"))
        if superseded_by and (superseded_by == document or superseded_by.published_year < published_year):
            errors.append(ErrorDetail("A document can only be superseded by a later one.", code="invalid_successor"))
        raise_if_errors(errors)
        row = NationalDocument.objects.get(pk=document.pk) if document else NationalDocument()
        row.title, row.publisher, row.published_year = title, publisher, published_year
        row.source_url, row.superseded_by = source_url, superseded_by
        _save(row, by)
        return row


def validate_removal(*, item: Evidence | InspectionCriterion, by: Actor) -> list[str]:
    if item.is_removed:
        return [ErrorDetail("This has already been removed.", code="already_removed")]
    if isinstance(item, Finding | Judgement):
        return validate_edition(edition=item.edition, kind=Document.Kind(item.edition.document.kind), by=by)
    return permissions.validate_partnership_officer(by)


def remove(*, item: Evidence | InspectionCriterion, by: Actor) -> None:
    """Remove an item from view, and from any priority that cites it. A removed criterion's judgements remain."""
    with chain.write_transaction():
        row = type(item).objects.get(pk=item.pk)
        raise_if_errors(validate_removal(item=row, by=by))
        _remove(row, by)
        if not isinstance(row, InspectionCriterion):
            for citation in row.citations.filter(is_removed=False):
                _remove(citation, by)


def set_citations(*, priority: Priority, evidence: Collection[Evidence], by: Actor) -> None:
    """Replace the list of evidence behind a priority."""
    with chain.write_transaction():
        errors = permissions.validate_partnership_officer(by)
        errors += [
            ErrorDetail(f"“{item}” has been removed, so it cannot be cited.", code="evidence_removed")
            for item in evidence
            if item.is_removed
        ]
        raise_if_errors(errors)
        existing = {citation.cited: citation for citation in priority.citations.filter(is_removed=False)}
        for item in dict.fromkeys(evidence):
            if existing.pop(item, None) is None:
                _cite(priority, item, by)
        for citation in existing.values():
            _remove(citation, by)


def _cite(priority: Priority, item: Evidence, by: Actor) -> None:
    field = {Finding: "finding", Judgement: "judgement", NationalDocument: "national_document"}[type(item)]
    _save(Citation(priority=priority, **{field: item}), by)


def _ids(row: Model | None) -> list[int]:
    return [row.pk] if row else []


def _save(row: Model, by: Actor) -> None:
    chain.save_with_entry(row, action=f"{row._meta.model_name}.{'changed' if row.pk else 'created'}", by=by)


def _remove(row: Evidence | InspectionCriterion | FindingIndicator | Citation, by: Actor) -> None:
    row.is_removed = True
    chain.save_with_entry(row, action=f"{row._meta.model_name}.removed", by=by)

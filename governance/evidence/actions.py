"""Record findings, judgements, inspection criteria and national documents, and link them to priorities."""

from collections.abc import Collection, Mapping

from django.db.models import Model
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.documents import approval_status
from governance.documents import judgements as sef_snapshot
from governance.evidence import replacements, selectors
from governance.exceptions import ActionError, raise_if_errors
from governance.models import (
    Appointment,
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
    Pin,
    Post,
    Priority,
)
from governance.models.hiding.reader import stored_value
from governance.states import CORRECTABLE, EditionState
from signpost.errors import ErrorDetail

Evidence = Finding | Judgement | NationalDocument

# The reason that is recorded when a script corrects a judgement without giving one.
_NO_REASON = "No reason was given."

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
    return permissions.validate_document_lead(edition.document, by)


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
            errors.append(ErrorDetail("This needs assessment already has that finding.", code="duplicate_finding"))
        raise_if_errors(errors)
        row = edition.findings.get(pk=finding.pk) if finding else Finding(edition=edition, is_invented=is_invented)
        row.title = title
        row.detail = detail
        _save(row, by)
        links = {link.indicator: link for link in row.indicator_links.filter(is_removed=False)}
        for indicator in indicators:
            if links.pop(indicator, None) is None:
                _save(FindingIndicator(finding=row, indicator=indicator), by)
        for link in links.values():
            _remove(link, by)
        return row


def validate_judgements(*, edition: Edition, by: Actor) -> list[str]:
    """Check that `by` may edit the judgements now. Edits to approved ones are a draft until a correction is accepted."""
    if errors := validate_edition(edition=edition, kind=Document.Kind.SEF, by=by):
        return errors
    if edition.page and approval_status.is_locked_for_approval(edition.page):
        message = "The judgements are locked while this draft is awaiting approval."
        return [ErrorDetail(message, code="judgements_locked")]
    is_live = edition.state in (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, *CORRECTABLE)
    if not is_live and not sef_snapshot.is_summary(edition):
        message = "This self-evaluation has ended, so its judgements cannot be changed."
        return [ErrorDetail(message, code="edition_ended")]
    return []


def is_corrected_directly(edition: Edition) -> bool:
    """Return whether a change to a judgement needs a reason, because no snapshot stands between it and the public."""
    return edition.state in approval_status.BEGUN and sef_snapshot.is_summary(edition)


def save_judgements(
    *, edition: Edition, answers: Mapping[InspectionCriterion, tuple[str, str]], by: Actor, reason: str = ""
) -> None:
    """Save a rating and reasons for each of these criteria. An empty rating removes the judgement."""
    with chain.write_transaction():
        for criterion, (rating, reasons) in answers.items():
            if rating:
                save_judgement(
                    edition=edition, criterion=criterion, rating=rating, reasons=reasons, reason=reason, by=by
                )
            elif judgement := edition.judgements.filter(criterion=criterion, is_removed=False).first():
                remove(item=judgement, reason=reason, by=by)


def save_judgement(
    *,
    edition: Edition,
    criterion: InspectionCriterion,
    rating: str,
    reasons: str,
    by: Actor,
    is_invented: bool = False,
    reason: str = _NO_REASON,
) -> Judgement:
    """Record a self-evaluation's judgement against a criterion, replacing any that it already has.

    `reason` explains a correction (see `is_corrected_directly`).
    """
    with chain.write_transaction():
        edition = Edition.objects.get(pk=edition.pk)
        errors = validate_judgements(edition=edition, by=by)
        if rating not in Judgement.Rating.values:
            errors.append(ErrorDetail("Select a judgement.", code="invalid_rating"))
        if not reasons.strip():
            errors.append(ErrorDetail("Enter the reasons for the judgement.", code="reasons_required"))
        row = edition.judgements.filter(criterion=criterion, is_removed=False).first()
        if row is None and criterion.is_removed:
            errors.append(ErrorDetail("This criterion has been removed from the list.", code="criterion_removed"))
        raise_if_errors(errors)
        row = row or Judgement(edition=edition, criterion=criterion, is_invented=is_invented)
        if (row.rating, row.reasons) == (rating, reasons):
            return row
        row.rating = rating
        row.reasons = reasons
        if row.pk and is_corrected_directly(edition):
            _correct(row, reason, by)
        else:
            _save(row, by)
        return row


def restore_judgements(*, pin: Pin, by: Actor) -> None:
    """Reset an edition's judgements to those in its snapshot. The caller checks who `by` is."""
    with chain.write_transaction():
        judgements = sef_snapshot.read_snapshot(pin)
        if judgements is None:
            return
        approved = {judgement.pk: judgement for judgement in judgements}
        for row in pin.edition.judgements.filter(is_removed=False).exclude(pk__in=approved):
            _remove(row, by)
            _remove_citations(row, by)
        for row in pin.edition.judgements.filter(pk__in=approved):
            original = approved[row.pk]
            if row.is_removed or (row.rating, row.reasons) != (original.rating, original.reasons):
                row.is_removed = False
                row.rating = original.rating
                row.reasons = original.reasons
                _save(row, by)


def copy_evidence(*, edition: Edition, by: Actor) -> None:
    """Copy the last edition's findings or judgements, unless redacted, to a new draft. The caller checks who `by` is."""
    with chain.write_transaction():
        previous = selectors.find_previous_edition(edition)
        if previous is None:
            return
        for finding in previous.edition.findings.filter(is_removed=False).for_the_public():
            if not _is_redacted(finding, "title", "detail"):
                _copy_finding(finding, edition, by)
        for judgement in selectors.list_public_judgements(previous):
            if not judgement.criterion.is_removed and not _is_redacted(judgement, "reasons"):
                values = {
                    name: getattr(judgement, name) for name in ("criterion_id", "rating", "reasons", "is_invented")
                }
                _save(Judgement(edition=edition, **values), by)


def _is_redacted(row: Finding | Judgement, *columns: str) -> bool:
    return any(getattr(row, column) != stored_value(row, column) for column in columns)


def _copy_finding(source: Finding, edition: Edition, by: Actor) -> None:
    copy = Finding(
        edition=edition, copied_from=source, title=source.title, detail=source.detail, is_invented=source.is_invented
    )
    _save(copy, by)
    for link in source.indicator_links.filter(is_removed=False):
        _save(FindingIndicator(finding=copy, indicator_id=link.indicator_id), by)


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
        if row.pk and (row.number, row.title) != (number, title):
            _freeze_criterion(row, by)
        row.number = number
        row.title = title
        _save(row, by)
        return row


def _freeze_criterion(criterion: InspectionCriterion, by: Actor) -> None:
    """Store the criterion's present wording and position on the judgements of every edition that is not a draft."""
    unfrozen = criterion.judgements.filter(criterion_number=None, is_removed=False)
    for judgement in unfrozen.exclude(edition__state=EditionState.DRAFTING):
        judgement.criterion_number = criterion.number
        judgement.criterion_title = criterion.title
        chain.save_with_entry(judgement, action="judgement.criterion_kept", by=by)


def validate_criterion_number(*, number: int, criterion: InspectionCriterion | None = None) -> list[str]:
    others = InspectionCriterion.objects.filter(is_removed=False).exclude(pk__in=_ids(criterion))
    if others.filter(number=number).exists():
        return [ErrorDetail(f"There is already a criterion {number}.", code="number_taken")]
    return []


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
        row.title = title
        row.publisher = publisher
        row.published_year = published_year
        row.source_url = source_url
        row.superseded_by = superseded_by
        _save(row, by)
        return row


def validate_removal(*, item: Evidence | InspectionCriterion, by: Actor) -> list[str]:
    if item.is_removed:
        return [ErrorDetail("This has already been removed.", code="already_removed")]
    if isinstance(item, Finding):
        return validate_edition(edition=item.edition, kind=Document.Kind.JSNA, by=by)
    if isinstance(item, Judgement):
        return validate_judgements(edition=item.edition, by=by) or _validate_not_approved(item)
    return permissions.validate_partnership_officer(by)


def _validate_not_approved(judgement: Judgement) -> list[str]:
    pin = approval_status.adopted_pin(judgement.edition)
    if pin and judgement in (sef_snapshot.read_snapshot(pin) or ()):
        message = f"The boards approved judgement {judgement.criterion.number}, so only a new version can leave it out."
        return [ErrorDetail(message, code="judgement_approved")]
    return []


def remove(*, item: Evidence | InspectionCriterion, by: Actor, reason: str = _NO_REASON) -> None:
    """Remove an item from view, and from any priority that cites it. A removed criterion's judgements remain."""
    with chain.write_transaction():
        row = type(item).objects.get(pk=item.pk)
        raise_if_errors(validate_removal(item=row, by=by))
        if isinstance(row, Judgement) and is_corrected_directly(row.edition):
            row.is_removed = True
            _correct(row, reason, by)
        else:
            _remove(row, by)
        if not isinstance(row, InspectionCriterion):
            _remove_citations(row, by)


def _remove_citations(item: Evidence, by: Actor) -> None:
    for citation in item.citations.filter(is_removed=False):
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


def move_citations(*, by: Person, include_approved: bool = False) -> None:
    """Move the citations in the draft plans that `by` leads to the editions in force. Those with no match stay.

    An approved plan keeps the evidence that it was approved on, unless `include_approved` is set.
    """
    with chain.write_transaction():
        today = timezone.localdate()
        posts = Appointment.objects.on(today).filter(person=by, post=Post.LEAD_OFFICER)
        found = replacements.list_replacements([post.body for post in posts if post.body], today)
        if not include_approved:
            found = [replacement for replacement in found if not replacement.is_in_approved_plan]
        moves = {replacement.citation: replacement.new for replacement in found if replacement.new}
        if not moves:
            plans = "plans" if include_approved else "draft plans"
            raise ActionError([ErrorDetail(f"Your {plans} have no citations to move.", code="nothing_to_move")])
        for citation, new in moves.items():
            _remove(citation, by)
            if not new.citations.filter(priority=citation.priority, is_removed=False).exists():
                _cite(citation.priority, new, by)


def _cite(priority: Priority, item: Evidence, by: Actor) -> None:
    field = {Finding: "finding", Judgement: "judgement", NationalDocument: "national_document"}[type(item)]
    _save(Citation(priority=priority, **{field: item}), by)


def _ids(row: Model | None) -> list[int]:
    return [row.pk] if row else []


def _save(row: Model, by: Actor) -> None:
    chain.save_with_entry(row, action=f"{row._meta.model_name}.{'changed' if row.pk else 'created'}", by=by)


def _correct(row: Judgement, reason: str, by: Actor) -> None:
    chain.save_correction(row, reason=reason, was_public=approval_status.is_public(row.edition), by=by)


def _remove(row: Evidence | InspectionCriterion | FindingIndicator | Citation, by: Actor) -> None:
    row.is_removed = True
    chain.save_with_entry(row, action=f"{row._meta.model_name}.removed", by=by)

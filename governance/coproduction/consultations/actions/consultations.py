"""Create, edit and cancel a consultation, and publish its results. Each action raises ActionError if it is not valid."""

from collections.abc import Collection
from datetime import date

from django.utils import timezone

from governance.coproduction import actions as coproduction_actions
from governance.core.ledger import chain
from governance.core.permissions import validate_document_lead
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.models import Consultation, Edition, Passage, Person, StakeholderGroup
from governance.models.submissions import CLOSED
from governance.states import EditionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail

Status = Consultation.Status
DRAFT_STATES = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE)
PRIVATE = ErrorDetail("Comments on a circulated draft are never published.", code="consultation_private")
CLOSES_IN_PAST = ErrorDetail("The closing date must be today or in the future.", code="closes_in_past")


def create_consultation(
    *,
    edition: Edition,
    title: str,
    introduction: str,
    opens_on: date,
    closes_on: date,
    by: Person,
    asks_agreement: bool = False,
    topic_codes: Collection[str] = (),
) -> Consultation:
    """Take a snapshot of the draft as it is now. The snapshot is public from `opens_on`, and is not a submission."""
    with chain.write_transaction():
        edition = Edition.objects.get(pk=edition.pk)
        dates = validate_dates(edition=edition, opens_on=opens_on, closes_on=closes_on)
        raise_if_errors([*validate_create(edition=edition, by=by), *dates.values()])
        consultation = Consultation(
            edition=edition,
            pin=snapshots.pin_edition(edition=edition, by=by),
            title=title,
            introduction=introduction,
            opens_on=opens_on,
            closes_on=closes_on,
            asks_agreement=asks_agreement,
            topic_codes=sorted(topic_codes),
        )
        return chain.save_with_entry(consultation, action="consultation.created", by=by)


def update_consultation(
    *,
    consultation: Consultation,
    title: str,
    introduction: str,
    opens_on: date,
    closes_on: date,
    by: Person,
    topic_codes: Collection[str] | None = None,
) -> Consultation:
    """Change the title, introduction, dates and, if given, topics. The snapshot never changes."""
    with chain.write_transaction():
        current = Consultation.objects.get(pk=consultation.pk)
        dates = validate_dates(edition=current.edition, opens_on=opens_on, closes_on=closes_on, consultation=current)
        raise_if_errors([*validate_update(consultation=current, by=by), *dates.values()])
        current.title = title
        current.introduction = introduction
        current.opens_on = opens_on
        current.closes_on = closes_on
        if topic_codes is not None:
            current.topic_codes = sorted(topic_codes)
        return chain.save_with_entry(current, action="consultation.updated", by=by)


def cancel_consultation(*, consultation: Consultation, reason: str, by: Person) -> Consultation:
    """Remove the consultation and its snapshot from the public site. Officers can still read the comments."""
    with chain.write_transaction():
        current = Consultation.objects.get(pk=consultation.pk)
        raise_if_errors(validate_update(consultation=current, by=by))
        current.cancelled_on = timezone.localdate()
        return chain.save_with_entry(current, action="consultation.cancelled", by=by, why=reason)


def publish_results(
    *, consultation: Consultation, results: str, by: Person, groups: Collection[StakeholderGroup] | None = None
) -> Consultation:
    """Publish the summary with the approved comments and the answered themes, or correct a published summary.

    `groups` are the stakeholder groups that took part. Without it, they stay as they are.
    """
    with chain.write_transaction():
        current = Consultation.objects.get(pk=consultation.pk)
        missing = [] if results.strip() else [ErrorDetail("Enter a summary of the results.", code="results_required")]
        raise_if_errors([*validate_publish_results(consultation=current, by=by), *missing])
        if groups is not None:
            coproduction_actions.record_groups(event=current, groups=groups, by=by)
        current.results = results
        current.results_published_on = current.results_published_on or timezone.localdate()
        return chain.save_with_entry(current, action="consultation.results_published", by=by)


def validate_create(*, edition: Edition, by: Person) -> list[str]:
    if errors := validate_document_lead(edition.document, by):
        return errors
    if edition.state not in DRAFT_STATES:
        message = "You can only consult on a draft that has not been approved, rejected or withdrawn."
        return [ErrorDetail(message, code="edition_not_draft")]
    return validate_not_exempt(edition) or snapshots.validate_snapshot(edition=edition)


def validate_not_exempt(edition: Edition) -> list[str]:
    return validate_each_not_exempt([edition])[edition]


def validate_each_not_exempt(editions: Collection[Edition]) -> dict[Edition, list[str]]:
    exempt = Passage.objects.filter(edition__in=editions, submissions__access__in=CLOSED)
    exempt_ids = set(exempt.values_list("edition", flat=True))
    message = "This draft was submitted as an exempt or confidential item, so it cannot be published."
    error = ErrorDetail(message, code="edition_exempt")
    return {edition: [error] if edition.pk in exempt_ids else [] for edition in editions}


def validate_update(*, consultation: Consultation, by: Person) -> list[str]:
    if errors := validate_document_lead(consultation.edition.document, by):
        return errors
    if consultation.status == Status.CANCELLED:
        return [ErrorDetail("This consultation has been cancelled.", code="consultation_cancelled")]
    if consultation.status == Status.RESULTS:
        return [ErrorDetail("The results of this consultation have been published.", code="results_published")]
    return []


def validate_publish_results(*, consultation: Consultation, by: Person) -> list[str]:
    if errors := validate_document_lead(consultation.edition.document, by):
        return errors
    if consultation.status == Status.CANCELLED:
        return [ErrorDetail("This consultation has been cancelled.", code="consultation_cancelled")]
    if consultation.is_private:
        return [PRIVATE]
    if consultation.status in (Status.SCHEDULED, Status.OPEN):
        message = f"You can publish the results after the consultation closes on {format_date(consultation.closes_on)}."
        return [ErrorDetail(message, code="consultation_not_closed")]
    if consultation.status == Status.CLOSED and (count := consultation.comments.pending().count()):
        message = f"Moderate every comment before you publish the results. Awaiting moderation: {count}."
        return [ErrorDetail(message, code="comments_pending")]
    return []


def validate_dates(
    *, edition: Edition, opens_on: date, closes_on: date, consultation: Consultation | None = None
) -> dict[str, str]:
    """Return errors by field name. Pass `consultation` when changing the dates of an existing one."""
    today = timezone.localdate()
    errors: dict[str, str] = {}
    if consultation is None or opens_on != consultation.opens_on:
        if consultation and consultation.opens_on <= today:
            message = "You cannot change the opening date after the consultation has opened."
            errors["opens_on"] = ErrorDetail(message, code="already_opened")
        elif opens_on < today:
            errors["opens_on"] = ErrorDetail("The opening date must be today or in the future.", code="opens_in_past")
    others = edition.consultations.filter(is_private=False, cancelled_on=None)
    if consultation:
        others = others.none() if consultation.is_private else others.exclude(pk=consultation.pk)
    if closes_on < opens_on:
        message = "The closing date must be the same as or after the opening date."
        errors["closes_on"] = ErrorDetail(message, code="closes_before_opening")
    elif closes_on < today and (consultation is None or closes_on != consultation.closes_on):
        errors["closes_on"] = CLOSES_IN_PAST
    elif others.filter(opens_on__lte=closes_on, closes_on__gte=opens_on).exists():
        message = "These dates overlap another consultation on the same draft."
        errors["closes_on"] = ErrorDetail(message, code="dates_overlap")
    return errors

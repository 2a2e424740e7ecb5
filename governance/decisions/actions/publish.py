"""Publish a decision notice, which starts the call-in period set by the body's terms of reference."""

from datetime import date, datetime, time

from django.utils import timezone

from governance.approvals.actions import adopt
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.exceptions import raise_if_errors
from governance.models import Decision, DecisionNotice, Edition, Person
from governance.rules import effective_dates, exempt_information
from governance.signals import record_changed
from governance.states import EditionState
from signpost.dates import format_date_time
from signpost.errors import ErrorDetail


def publish_notice(*, decision: Decision, by: Person, published_on: date | None = None) -> DecisionNotice:
    """Publish a decision. An unconfirmed one is published as a draft, and its call-in period still starts.

    `published_on` is the day on which a body that keeps its own record published it.
    """
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_publication(decision=decision, by=by))
        return _save_notice(decision, published_on, by=by)


def _save_notice(decision: Decision, published_on: date | None, *, by: Person) -> DecisionNotice:
    published_at = timezone.now()
    if published_on and decision.is_external:
        raise_if_errors(_validate_publication_date(decision, published_on))
        published_at = timezone.make_aware(datetime.combine(published_on, time.min))
    notice = DecisionNotice(decision=decision, published_at=published_at, published_by=by)
    chain.save_with_entry(notice, action="decision.published", by=by)
    if decision.submission:
        adopt.update_effective_date(edition=decision.submission.passage.edition, by=by)
    record_changed.send(sender=Decision, pk=decision.pk)
    return notice


def correct_publication_date(*, correction: Decision, published_on: date, by: Person) -> None:
    """Restart the call-in period from another team's corrected date, and move the edition's start to match."""
    notice = effective_dates.get_notice(correction)
    if notice is None or timezone.localdate(notice.published_at) == published_on:
        return
    if effective_dates.validate_can_be_called_in(correction):
        return
    _save_notice(correction, published_on, by=by)
    in_force = Edition.objects.filter(passages__submissions__decisions=correction, state=EditionState.IN_FORCE).first()
    if in_force and in_force.latest_passage and (start := adopt.effective_date(in_force.latest_passage)):
        adopt.correct_effective_date(edition=in_force, effective_on=start, by=by)


def validate_publication(*, decision: Decision, by: Person) -> list[str]:
    errors = validate_clerk(body=decision.body, by=by)
    if notice := DecisionNotice.objects.filter(decision=decision).first():
        errors.append(
            ErrorDetail(
                f"This decision was published on {format_date_time(notice.published_at)}.",
                code="already_published",
            )
        )
    if decision.is_direct_correction and effective_dates.granted_by(decision) != decision:
        message = "This correction shares the notice of the record that it corrects."
        errors.append(ErrorDetail(message, code="decision_is_correction"))
    if Decision.records.filter(replaces=decision).exists():
        errors.append(
            ErrorDetail("This decision has been corrected. Publish the new record.", code="decision_re_recorded")
        )
    if decision.is_external:
        return errors + effective_dates.validate_can_be_called_in(decision)
    if item := decision.agenda_item:
        errors += exempt_information.validate_outcome_publication(item)
        if exempt_information.is_private(item) and not decision.public_wording.strip():
            errors.append(
                ErrorDetail(
                    "This decision was taken in private. Add a public summary of the resolution before publishing it.",
                    code="public_wording_required",
                )
            )
    return errors


def _validate_publication_date(decision: Decision, published_on: date) -> list[str]:
    if effective_dates.first_day(decision) <= published_on <= timezone.localdate():
        return []
    message = "The date of publication must be between the date of the decision and today."
    return [ErrorDetail(message, code="publication_date_invalid")]

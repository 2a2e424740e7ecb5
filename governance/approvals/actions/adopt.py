"""Adopt an edition and bring it into force.

An edition is adopted once every body on its route has approved the same text. It comes into force on the date that
the route sets, and the previous edition is superseded in the same transaction.
"""

from collections.abc import Iterable
from datetime import date, datetime

from django.utils import timezone

from governance.core import emails
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.ledger.serializers import subject_of
from governance.documents import approval_status, workflow
from governance.exceptions import raise_if_errors
from governance.models import Condition, Decision, Edition, LedgerEntry, Passage, PlanYear
from governance.rules import approval_routes, effective_dates
from governance.signals import record_changed
from governance.states import ConditionState, EditionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail


def adopt_edition(*, passage: Passage, by: Actor) -> Edition:
    """End the approval round and adopt its edition, bringing it into force if the effective date has arrived."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
        raise_if_errors(validate_adoption(passage=passage))
        edition.state = EditionState.ADOPTED
        edition.effective_on = effective_date(passage)
        chain.save_with_entry(edition, action="edition.adopted", by=by)
        passage.ended_at = timezone.now()
        chain.save_with_entry(passage, action="passage.ended", by=by)
        if not validate_bring_into_force(edition=edition):
            edition = bring_into_force(edition=edition, by=by)
        else:
            workflow.sync_workflow(edition)
            record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def validate_adoption(*, passage: Passage) -> list[str]:
    edition = passage.edition
    errors: list[str] = []
    if edition.state != EditionState.IN_GOVERNANCE:
        message = f"{edition} cannot be adopted because its status is “{edition.get_state_display()}”."
        errors.append(ErrorDetail(message, code="edition_not_awaiting_approval"))
    accepted = approval_status.acceptances(passage)
    missing = [stage for stage in approval_routes.stages(passage) if stage.number not in accepted]
    errors.extend(
        ErrorDetail(f"The {stage.body_name} has not approved this draft.", code="stage_not_approved")
        for stage in missing
    )
    if not accepted or (not missing and approval_status.accepted_text(passage, accepted) is None):
        errors.append(
            ErrorDetail("The boards did not all approve the same version.", code="different_versions_approved")
        )
    return errors


def effective_date(passage: Passage) -> date | None:
    """Return the date on which the edition of this approval round comes into force.

    It is the latest of:

    - the date that the route sets after the last decision
    - the date on which each decision takes effect
    - the sign-off of each condition that had to be met first
    - a new plan's first day, unless a body set a date

    Return None while a decision awaits publication for call-in, or has been called in.
    """
    return calculate_effective_date(passage, approval_status.acceptances(passage).values())


def calculate_effective_date(passage: Passage, approvals: Iterable[Decision]) -> date | None:
    """Return the `effective_date()` that these approvals give, whether or not they have been confirmed."""
    decided = [decision for decision in approvals if decision.decided_on]
    starts = [effective_dates.starts_on(decision) for decision in decided]
    if not decided or None in starts:
        return None
    by_route = approval_routes.effective_date(
        approval_routes.stages(passage), decided_on=max(effective_dates.first_day(decision) for decision in decided)
    )
    signed_off = [day for decision in decided for day in _list_sign_off_dates(decision)]
    earliest = max(by_route, *(day for day in starts if day), *signed_off)
    if any(decision.effective_on for decision in decided):
        return earliest
    return max(earliest, _find_default_start(passage.edition_id) or earliest)


def _find_default_start(edition_id: int) -> date | None:
    """Return a new plan's first day, unless the plan has already come into force before it."""
    plan = PlanYear.objects.filter(edition=edition_id, original=None).select_related("edition").first()
    if plan is None:
        return None
    edition = plan.edition
    if edition.state != EditionState.ADOPTED and edition.effective_on and edition.effective_on < plan.starts_on:
        return None
    return plan.starts_on


def _list_sign_off_dates(decision: Decision) -> list[date]:
    """Return the dates on which the decision's suspensive conditions were met, including before any correction."""
    required = [condition for condition in decision.conditions.all() if condition.suspensive]
    if not required:
        return []
    met = Condition.objects.filter(decision__in=decision.correction_chain, state=ConditionState.MET)
    return [
        effective_dates.first_day(condition.discharge)
        for condition in met.select_related("discharge__current")
        if condition.discharge and any(condition.says(required_condition.text) for required_condition in required)
    ]


def update_effective_date(*, edition: Edition, by: Actor) -> Edition:
    """Recalculate an adopted edition's effective date after a notice or call-in, and bring it into force if due."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        passage = edition.latest_passage
        if edition.state != EditionState.ADOPTED or passage is None:
            return edition
        day = effective_date(passage)
        if edition.effective_on == day:
            return edition
        edition.effective_on = day
        chain.save_with_entry(edition, action="edition.dated", by=by)
        if not validate_bring_into_force(edition=edition):
            return bring_into_force(edition=edition, by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def suspend_edition(*, edition: Edition, by: Actor) -> Edition:
    """Take an edition out of force and restore the one it superseded.

    A call-in made in time suspends the decision until it is resolved, even if it was only recorded after the edition
    came into force.
    """
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        passage = edition.latest_passage
        if edition.state != EditionState.IN_FORCE or passage is None or effective_date(passage) is not None:
            return edition
        edition.effective_on = None
        _take_out_of_force(edition, action="edition.suspended", by=by)
        return edition


def undo_coming_into_force(*, edition: Edition, by: Actor) -> None:
    """Take a wrongly approved edition out of force and restore the previous one, inside the caller's transaction."""
    _move_start(edition, None)
    _take_out_of_force(edition, action="edition.approval_corrected", by=by)


def correct_effective_date(*, edition: Edition, effective_on: date, by: Actor) -> None:
    """Move the edition's start after a meeting's date was corrected, inside the caller's transaction."""
    if edition.state == EditionState.ADOPTED:
        update_effective_date(edition=edition, by=by)
        return
    raise_if_errors(_validate_edition_order(edition, effective_on))
    _move_start(edition, effective_on)
    if edition.state == EditionState.IN_FORCE and effective_on > timezone.localdate():
        _take_out_of_force(edition, action="edition.dated", by=by)
    else:
        chain.save_with_entry(edition, action="edition.dated", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)


def _move_start(edition: Edition, effective_on: date | None) -> None:
    """Set the effective date, and the review date if that was calculated from it."""
    review_by = edition.review_by
    edition.review_by = None
    is_review_calculated = review_by == edition.review_due_on
    edition.effective_on = effective_on
    edition.review_by = edition.review_due_on if is_review_calculated else review_by


def _validate_edition_order(edition: Edition, effective_on: date) -> list[str]:
    """Reject a date that moves the edition past another one that has been in force."""
    earlier, later = sorted((edition.effective_on or effective_on, effective_on))
    begun = edition.document.editions.exclude(state=EditionState.ADOPTED)
    passed = begun.filter(effective_on__gt=earlier, effective_on__lt=later).first()
    if passed is None:
        return []
    message = f"That date would change the order in which {edition} and {passed} came into force. Check both dates."
    return [ErrorDetail(message, code="editions_out_of_order")]


def _take_out_of_force(edition: Edition, *, action: str, by: Actor) -> None:
    previous = _find_superseded_edition(edition)
    edition.state = EditionState.ADOPTED
    chain.save_with_entry(edition, action=action, by=by)
    if previous:
        previous.state = EditionState.IN_FORCE
        chain.save_with_entry(previous, action="edition.restored", by=by)
    for changed in filter(None, (edition, previous)):
        _broadcast_change(changed)


def _find_superseded_edition(edition: Edition) -> Edition | None:
    """Return the edition that this one superseded, if any. Its ledger entry directly precedes this one's."""
    in_force_entry = (
        LedgerEntry.objects.filter(subject=subject_of(edition), action="edition.in_force").order_by("-seq").first()
    )
    if in_force_entry is None:
        return None
    superseded_entry = LedgerEntry.objects.filter(seq=in_force_entry.seq - 1, action="edition.superseded").first()
    if superseded_entry is None:
        return None
    editions = Edition.objects.select_for_update().filter(document=edition.document_id)
    return editions.filter(pk=superseded_entry.subject.partition(":")[2]).first()


def bring_into_force(*, edition: Edition, by: Actor) -> Edition:
    """Put the edition in force, superseding the current one and any adopted edition that it has overtaken.

    If this edition has itself been overtaken, or was recorded long after its effective date, it is superseded and
    the newer one stays in force.
    """
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_bring_into_force(edition=edition))
        current = (
            Edition.objects.select_for_update()
            .filter(document_id=edition.document_id, state=EditionState.IN_FORCE)
            .first()
        )
        if current and _is_overtaken(edition, newer=current):
            return _supersede(edition, newer=current, by=by)
        if current:
            current.state = EditionState.SUPERSEDED
            chain.save_with_entry(current, action="edition.superseded", by=by)
        edition.state = EditionState.IN_FORCE
        edition.review_by = edition.review_due_on
        chain.save_with_entry(edition, action="edition.in_force", by=by)
        for changed in filter(None, (current, edition)):
            _broadcast_change(changed)
        dated = Edition.objects.select_for_update().filter(
            document_id=edition.document_id, state=EditionState.ADOPTED, effective_on__isnull=False
        )
        for waiting in dated:
            if _is_overtaken(waiting, newer=edition):
                _supersede(waiting, newer=edition, by=by)
        emails.notify_in_force(edition)
        return edition


def _is_overtaken(edition: Edition, *, newer: Edition) -> bool:
    """Return whether `newer` was decided later and `edition` either started before it or was merely delayed.

    Delays come from a notice, a call-in or the route's waiting period. A future effective date that a body set
    explicitly is honoured, whatever is in force until then. Revising one year's plan never displaces the next year's.
    """
    plan = PlanYear.objects.filter(edition=edition).first()
    other_plan = PlanYear.objects.filter(edition=newer).first()
    if plan and other_plan and plan.key != other_plan.key:
        if plan.starts_on > other_plan.starts_on:
            return False
        if plan.original_id:
            return True
    decided, newer_decided = map(_decision_order, (edition, newer))
    if decided is None or newer_decided is None:
        return _began_before(edition, newer)
    if newer_decided <= decided:
        return False
    return _began_before(edition, newer) or not any(decision.effective_on for decision in _approving_decisions(edition))


def _began_before(edition: Edition, newer: Edition) -> bool:
    return bool(edition.effective_on and newer.effective_on and edition.effective_on < newer.effective_on)


def _decision_order(edition: Edition) -> tuple[date, datetime] | None:
    """Return a sort key: the date of the last decision or condition discharge, then the time of adoption.

    Return None if no date is known.
    """
    passage = edition.latest_passage
    accepted = _approving_decisions(edition)
    conditions = [condition for decision in accepted for condition in decision.conditions.all()]
    discharges = [condition.discharge for condition in conditions if condition.suspensive and condition.discharge]
    originals = [decision.original for decision in (*accepted, *discharges)]
    days = [original.decided_on for original in originals if original.decided_on]
    return (max(days), passage.ended_at) if days and passage and passage.ended_at else None


def _approving_decisions(edition: Edition) -> list[Decision]:
    passage = edition.latest_passage
    return list(approval_status.acceptances(passage).values()) if passage else []


def _supersede(edition: Edition, *, newer: Edition, by: Actor) -> Edition:
    """Mark the edition superseded. It keeps its effective date only if that was before `newer` took effect."""
    edition.state = EditionState.SUPERSEDED
    edition.effective_on = edition.effective_on if _began_before(edition, newer) else None
    chain.save_with_entry(edition, action="edition.superseded", by=by)
    _broadcast_change(edition)
    return edition


def _broadcast_change(edition: Edition) -> None:
    workflow.sync_workflow(edition)
    record_changed.send(sender=Edition, pk=edition.pk)


def validate_bring_into_force(*, edition: Edition) -> list[str]:
    # An edition restored by a call-in goes straight into force. Nothing else revives a superseded edition.
    if edition.state != EditionState.ADOPTED:
        message = f"{edition} has not been adopted. Its status is “{edition.get_state_display()}”."
        return [ErrorDetail(message, code="edition_not_adopted")]
    if edition.effective_on is None:
        return [
            ErrorDetail(f"{edition} has been adopted but is not yet in force.", code="no_effective_date"),
            *find_blockers(edition),
        ]
    if edition.effective_on > timezone.localdate():
        message = f"{edition} has been adopted and comes into force on {format_date(edition.effective_on)}."
        return [ErrorDetail(message, code="effective_date_in_future")]
    return []


def find_blockers(edition: Edition) -> list[str]:
    """Return the reasons why an adopted edition has no effective date yet."""
    return [
        sentence for decision in _approving_decisions(edition) for sentence in effective_dates.blocking_errors(decision)
    ]


def bring_due_into_force(*, by: Actor) -> list[Edition]:
    """Bring due editions into force, earliest first, and return those that were not superseded."""
    due = Edition.objects.filter(state=EditionState.ADOPTED, effective_on__lte=timezone.localdate())
    editions = []
    for edition in due.order_by("effective_on", "pk"):
        edition.refresh_from_db()
        if edition.state == EditionState.ADOPTED:
            editions.append(bring_into_force(edition=edition, by=by))
    return [edition for edition in editions if edition.state == EditionState.IN_FORCE]

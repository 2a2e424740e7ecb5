"""Correct a meeting's start or details, or the date of a decision between meetings, and every date that follows."""

from datetime import date, datetime, time

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.approvals.actions import adopt
from governance.core.ledger import chain, corrections
from governance.core.permissions import validate_clerk
from governance.decisions import shortfalls
from governance.exceptions import raise_if_errors
from governance.meetings.actions import external, schedule
from governance.meetings.details import find_changes
from governance.models import Basis, DateCorrection, Decision, Edition, Meeting, Person
from governance.models.decisions.decision import DecisionQuerySet
from governance.models.meeting_fields import MINUTED_FIELDS
from governance.rules import attendance, effective_dates, terms_of_reference
from governance.signals import record_changed
from governance.states import HAS_MET, MeetingState
from signpost.dates import format_date
from signpost.errors import ErrorDetail


def correct_meeting(*, meeting: Meeting, starts_at: datetime, reason: str, by: Person, **details: str) -> Meeting:
    """Correct the meeting, its decisions' dates and shortfalls, and the dates on which their editions take effect."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_meeting_correction(meeting=meeting, starts_at=starts_at, by=by, **details))
        old_day = attendance.day_of(meeting)
        old_shortfalls = {decision: shortfalls.find_for_decision(decision) for decision in get_dated_decisions(meeting)}
        old_starts = {edition: _calculate_start(edition) for edition in get_dated_editions(meeting)}
        # Adding a detail that was left blank corrects nothing that the public was told.
        replaced = [name for name in find_changes(meeting, details) if getattr(meeting, name)]
        was_public = starts_at != meeting.starts_at or any(name in MINUTED_FIELDS for name in replaced)

        with schedule.move_meeting(meeting=meeting, starts_at=starts_at, by=by, **details):
            corrections.save_correction(meeting, reason=reason, was_public=was_public, by=by)

        day = attendance.day_of(meeting)
        for decision, found in old_shortfalls.items():
            _redate_decision(decision, day, found, by=by)
        _move_editions(old_starts, by=by)
        if day != old_day:
            _redate_answers(meeting, old_day, by=by)
        return meeting


def apply_corrected_date(*, decision: Decision, by: Person) -> None:
    """If a newly settled correction changes the date of a decision between meetings, move its earlier versions too."""
    day = decision.decided_on
    if decision.agenda_item_id or day is None or day == decision.original.decided_on:
        return
    # A sign-off reaches its edition through the decision that set the condition.
    editions = _get_editions(Decision.records.filter(Q(pk=decision.pk) | Q(later=decision.original)))
    old_starts = {edition: _calculate_start(edition) for edition in editions}
    for version in decision.correction_chain[1:]:
        raise_if_errors(validate_decision_date(version, day))
        _redate_decision(version, day, [], by=by)
    _move_editions(old_starts, by=by)


def _move_editions(old_starts: dict[Edition, date | None], *, by: Person) -> None:
    for edition, old_start in old_starts.items():
        start = _calculate_start(edition)
        if start and start != old_start:
            adopt.correct_effective_date(edition=edition, effective_on=start, by=by)


def validate_meeting_correction(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None, **details: str | None
) -> list[str]:
    errors = _validate_officer(meeting, by)
    if meeting.state == MeetingState.DISCARDED:
        errors.append(ErrorDetail("This meeting has been discarded.", code="meeting_discarded"))
    if starts_at == meeting.starts_at and not find_changes(meeting, details):
        errors.append(corrections.NOTHING_CHANGED)
    if errors or starts_at is None or starts_at == meeting.starts_at:
        return errors
    if starts_at > timezone.now() and _has_taken_place(meeting):
        message = "This meeting has already taken place, so its date and time cannot be in the future."
        return [ErrorDetail(message, code="held_date_in_future")]
    for decision in get_dated_decisions(meeting):
        if errors := validate_decision_date(decision, timezone.localdate(starts_at)):
            return errors
    if errors := _validate_order(meeting, timezone.localdate(starts_at)):
        return errors
    return _validate_no_collision(meeting, starts_at) or schedule.validate_start_time(meeting.body, starts_at)


def _validate_no_collision(meeting: Meeting, starts_at: datetime) -> list[str]:
    """Refuse to put another team's meeting on top of one that is recorded. An unknown time matches any that day."""
    if not meeting.is_external:
        return []
    start = timezone.localtime(starts_at)
    states = (MeetingState.SCHEDULED, MeetingState.REPORTED)
    others = meeting.body.meetings.filter(starts_at__date=start.date(), state__in=states, date_stated="")
    if start.time() != time.min:
        others = others.filter(starts_at__time__in=(start.time(), time.min))
    if not others.exclude(pk=meeting.pk).exists():
        return []
    message = (
        f"The {meeting.body} already has a meeting on {format_date(start.date())}. Check the date. "
        "If it is right, give the two meetings different start times, and both will be listed."
    )
    if meeting.state == MeetingState.SCHEDULED:
        message += " To move a draft to the other meeting instead, open the draft and select “Correct the date”."
    return [ErrorDetail(message, code="duplicate_meeting")]


def _validate_order(meeting: Meeting, day: date) -> list[str]:
    """Refuse to move past a related decision. A pair already out of order is ignored, so that it can be corrected."""
    old_day = attendance.day_of(meeting)
    others = Decision.records.exclude_replaced().exclude_voided().exclude(agenda_item__meeting=meeting)
    for decision in get_dated_decisions(meeting).exclude_voided():
        comes_before, comes_after = _build_order_filters(decision)
        if earlier := others.filter(
            comes_before, current__decided_on__gt=day, current__decided_on__lte=old_day
        ).first():
            return [ErrorDetail(_describe_order("before", earlier), code="before_earlier_decision")]
        if later := others.filter(comes_after, current__decided_on__lt=day, current__decided_on__gte=old_day).last():
            return [ErrorDetail(_describe_order("after", later), code="after_later_decision")]
    return []


def _build_order_filters(decision: Decision) -> tuple[Q, Q]:
    """Return filters for the decisions that must come before and after this one, by the rules for recording them."""
    comes_before = Q(pk=decision.concerns_id)
    comes_after = Q(concerns=decision)
    if decision.submission and decision.kind == Decision.Kind.RESOLUTION:
        # Another team's decision cannot be dated before an earlier one on the same draft.
        same_draft = Q(submission__passage__edition=decision.submission.passage.edition_id, kind=decision.kind)
        comes_after |= same_draft & Q(pk__gt=decision.pk, basis=Basis.EXTERNAL)
        if decision.is_external:
            comes_before |= same_draft & Q(pk__lt=decision.pk)
    return comes_before, comes_after


def _describe_order(position: str, other: Decision) -> str:
    return (
        f"The date cannot be {position} the related decision of the {other.body_name} on {other.date_text}. "
        "If that date is wrong too, correct it first or ask that board’s clerk to."
    )


def get_dated_decisions(meeting: Meeting) -> DecisionQuerySet:
    """Return the decisions that take their date from the meeting. An imported one may have a date of its own."""
    decisions = Decision.records.exclude_replaced().filter(agenda_item__meeting=meeting)
    return decisions.filter(current__decided_on=attendance.day_of(meeting)).order_by("pk")


def get_dated_editions(meeting: Meeting) -> QuerySet[Edition]:
    """Return the editions whose effective date can depend on the meeting's decisions, call-ins or sign-offs."""
    signed_off = Q(later__kind=Decision.Kind.DISCHARGE, later__agenda_item__meeting=meeting)
    decisions = Decision.records.filter(Q(agenda_item__meeting=meeting) | Q(call_ins__heard_at=meeting) | signed_off)
    return _get_editions(decisions)


def _get_editions(decisions: QuerySet[Decision]) -> QuerySet[Edition]:
    return Edition.objects.filter(pk__in=decisions.values("submission__passage__edition"), effective_on__isnull=False)


def _validate_officer(meeting: Meeting, by: Person) -> list[str]:
    """Allow the clerk or, until another body's meeting has a decision, whoever could have sent all its drafts."""
    errors = validate_clerk(body=meeting.body, by=by)
    if not errors or not meeting.is_external or meeting.state != MeetingState.SCHEDULED:
        return errors
    submissions = [item.submission for item in meeting.agenda]
    if submissions and all(submission and not external.validate_sender(submission, by) for submission in submissions):
        return []
    return errors


def _has_taken_place(meeting: Meeting) -> bool:
    return meeting.state in {*HAS_MET, MeetingState.REPORTED, MeetingState.INQUORATE} or meeting.attendance.exists()


def validate_decision_date(decision: Decision, day: date) -> list[str]:
    subject = "A decision of this meeting" if decision.agenda_item_id else "This decision"
    # A new entry would vouch for a row that someone had altered.
    if not chain.matches_ledger(decision):
        message = f"{subject} does not match the audit trail. Tell the monitoring officer."
        return [ErrorDetail(message, code="decision_not_in_ledger")]
    recorded_on = timezone.localdate(decision.recorded_at)
    if day > recorded_on:
        message = f"{subject} was recorded on {format_date(recorded_on)}. Enter that date or earlier."
        return [ErrorDetail(message, code="meeting_after_recording")]
    terms = terms_of_reference.in_force(decision.body, day)
    has_call_in = terms is not None and bool(terms.call_in_days)
    if not has_call_in and not effective_dates.validate_can_be_called_in(decision):
        message = (
            f"{subject} is subject to call-in, but the {decision.body} has no call-in period for "
            f"{format_date(day)}. Check the date, or add the terms of reference that applied then."
        )
        return [ErrorDetail(message, code="no_call_in_on_date")]
    return []


def _redate_decision(decision: Decision, day: date, old_shortfalls: list[str], *, by: Person) -> None:
    """Append the decision's new date. Its shortfalls stay as recorded unless the correction itself changes them."""
    is_same_day = decision.decided_on == day
    decision.current.decided_on = day
    found = shortfalls.find_for_decision(decision)
    if found == old_shortfalls:
        found = decision.shortfalls
    if is_same_day and found == decision.shortfalls:
        return
    correction = DateCorrection(
        decision=decision,
        decided_on=day,
        shortfalls=found,
        corrected_at=timezone.now(),
        was_public=decision.is_published,
    )
    chain.save_with_entry(correction, action="datecorrection.made", by=by)
    chain.append_row(decision, action="decision.redated", by=by)
    record_changed.send(sender=Decision, pk=decision.pk)


def _calculate_start(edition: Edition) -> date | None:
    passage = edition.latest_passage
    return adopt.effective_date(passage) if passage else None


def _redate_answers(meeting: Meeting, old_day: date, *, by: Person) -> None:
    """Move the responses to scrutiny questions that were given at the meeting."""
    for question in meeting.actions_closed.filter(agenda_item__meeting=meeting, answered_on=old_day):
        question.answered_on = attendance.day_of(meeting)
        corrections.save_correction(question, reason="The meeting’s date was corrected.", was_public=False, by=by)

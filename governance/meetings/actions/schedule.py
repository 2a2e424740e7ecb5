"""Schedule, hold, cancel, postpone and adjourn meetings, and carry their unfinished business forward.
Only the body's clerk can do this."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, timedelta

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.lib import dates
from governance.meetings import emails
from governance.meetings.actions import apologies, papers
from governance.meetings.actions.agenda import list_item
from governance.meetings.actions.base import release_submission, run_elsewhere_error, validate_clerk
from governance.models import (
    CLOSED,
    AgendaItem,
    Body,
    CallIn,
    Meeting,
    MeetingAction,
    Minutes,
    Person,
    Submission,
)
from governance.redaction import actions as redaction_actions
from governance.rules import exempt_information
from governance.states import (
    CALLED_OFF,
    MEETING_TRANSITIONS,
    ON_AN_AGENDA,
    TO_COME,
    ItemState,
    MeetingState,
    SubmissionState,
)
from signpost.dates import format_date, format_time
from signpost.errors import ErrorDetail

# Dates outside this range are typos, and a meeting can never be deleted.
EARLIEST_DATE = date(1900, 1, 1)
MAX_TIME_AHEAD = timedelta(days=10 * 365)


def schedule_meeting(
    *, body: Body, starts_at: datetime, by: Person, place: str = "", source: str = "", in_the_past: bool = False
) -> Meeting:
    """Schedule a meeting. Pass `in_the_past` to enter one that has already taken place."""
    with chain.write_transaction():
        raise_if_errors(validate_schedule(body=body, starts_at=starts_at, by=by, in_the_past=in_the_past))
        meeting = Meeting(body=body, starts_at=starts_at, place=place, source=source)
        return chain.save_with_entry(meeting, action="meeting.scheduled", by=by)


def validate_schedule(*, body: Body, starts_at: datetime, by: Person, in_the_past: bool = False) -> list[str]:
    if body.is_recorded_elsewhere:
        return [run_elsewhere_error(body)]
    errors = validate_clerk(body=body, by=by)
    day = timezone.localdate(starts_at)
    if day < timezone.localdate() and not in_the_past:
        errors.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the past. Choose another date, or confirm that "
                "the meeting has already been held.",
                code="date_in_past",
            )
        )
    if in_the_past and starts_at > timezone.now():
        errors.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the future, so the meeting cannot already have "
                "been held.",
                code="held_date_in_future",
            )
        )
    return errors + validate_start_time(body, starts_at)


def amend_meeting(*, meeting: Meeting, starts_at: datetime, place: str, by: Person) -> Meeting:
    """Change an upcoming meeting's venue or, until its papers are published, its time.

    A change of venue is emailed to the people who were sent the papers. A change of day withdraws any apologies.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_meeting_amendment(meeting=meeting, starts_at=starts_at, by=by))
        with move_meeting(meeting=meeting, starts_at=starts_at, place=place, by=by):
            return chain.save_with_entry(meeting, action="meeting.amended", by=by)


@contextmanager
def move_meeting(*, meeting: Meeting, starts_at: datetime, place: str, by: Person) -> Iterator[None]:
    """Set the time and venue for the block to save, then send one email to the members of an upcoming meeting."""
    old_start = meeting.starts_at
    old_place = meeting.place
    is_upcoming = meeting.state in TO_COME and starts_at > timezone.now()
    if timezone.localdate(starts_at) != timezone.localdate(old_start):
        meeting.date_stated = ""
        if is_upcoming:
            apologies.withdraw_apologies(meeting=meeting, by=by)
    meeting.starts_at = starts_at
    meeting.place = place
    yield
    if is_upcoming and starts_at != old_start:
        emails.notify_time_changed(meeting, old_start=old_start, old_place=old_place)
    elif is_upcoming and place != old_place:
        emails.notify_venue_changed(meeting)


def validate_meeting_amendment(*, meeting: Meeting, by: Person, starts_at: datetime | None = None) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in TO_COME:
        errors.append(
            ErrorDetail(
                "The date and venue cannot be changed because the meeting’s status is "
                f"“{meeting.get_state_display()}”.",
                code="meeting_locked",
            )
        )
    if starts_at is None or starts_at == meeting.starts_at:
        return errors
    if meeting.state == MeetingState.PUBLISHED:
        errors.append(
            ErrorDetail(
                "The date and time cannot be changed because the agenda has been published. Correct or postpone "
                "the meeting instead.",
                code="agenda_published",
            )
        )
    if meeting.attendance.exists() or meeting.agenda.filter(taken_at__isnull=False).exists():
        errors.append(
            ErrorDetail(
                "The date and time cannot be changed because attendance or item times have been recorded.",
                code="meeting_started",
            )
        )
    if meeting.starts_at > timezone.now() and timezone.localdate(starts_at) < timezone.localdate():
        errors.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the past. Choose another date.",
                code="date_in_past",
            )
        )
    return errors + validate_start_time(meeting.body, starts_at)


def record_historic_meeting(
    *, body: Body, starts_at: datetime, source: str, by: Person, date_stated: str = "", place: str = ""
) -> Meeting:
    """Record a past meeting known only from a source document. Its items can be listed; its decisions are imported."""
    with chain.write_transaction():
        raise_if_errors(validate_historic_meeting(body=body, starts_at=starts_at, source=source, by=by))
        meeting = Meeting(
            body=body,
            starts_at=starts_at,
            date_stated=date_stated,
            place=place,
            source=source,
            state=MeetingState.REPORTED,
        )
        return chain.save_with_entry(meeting, action="meeting.reported", by=by)


def validate_historic_meeting(*, body: Body, starts_at: datetime, source: str, by: Person) -> list[str]:
    errors = validate_clerk(body=body, by=by) + validate_start_time(body, starts_at)
    if not source.strip():
        errors.append(ErrorDetail("Enter the source document for this meeting.", code="source_required"))
    if starts_at > timezone.now():
        errors.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the future. Schedule the meeting instead.",
                code="historic_date_in_future",
            )
        )
    return errors


def hold_meeting(*, meeting: Meeting, by: Person) -> Meeting:
    """Mark the meeting as held, so that decisions can be recorded."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_hold(meeting=meeting, by=by))
        meeting.state = MeetingState.HELD
        return chain.save_with_entry(meeting, action="meeting.held", by=by)


def validate_hold(*, meeting: Meeting, by: Person) -> list[str]:
    if meeting.is_external:
        return [run_elsewhere_error(meeting.body)]
    errors = validate_clerk(body=meeting.body, by=by) + _validate_transition(meeting, MeetingState.HELD)
    if meeting.starts_at > timezone.now():
        errors.append(ErrorDetail("The meeting has not started yet.", code="meeting_not_started"))
    for item in (
        meeting.agenda.filter(access__in=CLOSED).exclude(state=ItemState.TAKEN_OFF).select_related("meeting__body")
    ):
        errors += exempt_information.validate_private_item(item)
    return errors


def undo_hold(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """Restore the previous state of a meeting that was marked as held by mistake."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_undo_hold(meeting=meeting, reason=reason, by=by))
        meeting.state = MeetingState.PUBLISHED if meeting.papers_published_at else MeetingState.SCHEDULED
        return chain.save_with_entry(meeting, action="meeting.not_held", by=by, why=reason)


def validate_undo_hold(*, meeting: Meeting, by: Person, reason: str | None = None) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state != MeetingState.HELD:
        errors.append(
            ErrorDetail(
                f"The meeting is not marked as held. Its status is “{meeting.get_state_display()}”.",
                code="meeting_not_held",
            )
        )
    business = (
        meeting.agenda.filter(Q(decisions__isnull=False) | Q(taken_at__isnull=False)),
        meeting.minutes.all(),
        Minutes.objects.filter(confirmed_at_meeting=meeting),
        MeetingAction.objects.filter(closed_at_meeting=meeting),
        CallIn.objects.filter(heard_at=meeting),
    )
    if any(queryset.exists() for queryset in business):
        errors.append(
            ErrorDetail(
                "This cannot be undone because business has been recorded for the meeting.", code="meeting_has_records"
            )
        )
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter why the meeting was marked as held by mistake.", code="reason_required"))
    return errors


def cancel_meeting(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """Cancel the meeting and release its submissions for another."""
    with chain.write_transaction():
        meeting = _call_off(meeting, MeetingState.CANCELLED, reason=reason, by=by)
        emails.notify_meeting_called_off(meeting)
        return meeting


def mark_inquorate(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """Mark the meeting as inquorate and release its submissions for another."""
    with chain.write_transaction():
        meeting = _call_off(meeting, MeetingState.INQUORATE, reason=reason, by=by)
        emails.notify_meeting_called_off(meeting)
        return meeting


def validate_call_off(*, meeting: Meeting, state: MeetingState, by: Person, reason: str | None = None) -> list[str]:
    """Validate cancelling or postponing a meeting, or marking it inquorate."""
    if meeting.is_external and state != MeetingState.CANCELLED:
        return [run_elsewhere_error(meeting.body)]
    errors = validate_clerk(body=meeting.body, by=by) + _validate_transition(meeting, state)
    if state == MeetingState.INQUORATE and meeting.starts_at > timezone.now():
        errors.append(
            ErrorDetail(
                "A meeting cannot be marked as inquorate before it starts. Cancel or postpone it instead.",
                code="meeting_not_started",
            )
        )
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason.", code="reason_required"))
    return errors


def postpone_meeting(*, meeting: Meeting, starts_at: datetime, reason: str, by: Person, place: str = "") -> Meeting:
    """Postpone the meeting and return the new one, which has the same agenda.

    A later start on the same day is still the same meeting, so that is moved and returned.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_postponement(meeting=meeting, starts_at=starts_at, reason=reason, by=by))
        if timezone.localdate(starts_at) == timezone.localdate(meeting.starts_at):
            with move_meeting(meeting=meeting, starts_at=starts_at, place=place or meeting.place, by=by):
                return chain.save_with_entry(meeting, action="meeting.amended", by=by, why=reason)
        meeting = _call_off(meeting, MeetingState.POSTPONED, reason=reason, by=by)
        continuation = _schedule_continuation(meeting, starts_at, place, by=by)
        meeting.refresh_from_db()
        emails.notify_meeting_called_off(meeting)
        return continuation


def validate_postponement(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None, reason: str | None = None
) -> list[str]:
    errors = validate_call_off(meeting=meeting, state=MeetingState.POSTPONED, by=by, reason=reason)
    return errors + _validate_new_date(meeting, starts_at)


def adjourn_meeting(*, meeting: Meeting, starts_at: datetime, reason: str, by: Person, place: str = "") -> Meeting:
    """Adjourn the meeting and return a new one with the outstanding items.

    Decisions taken before the adjournment remain valid and can still be recorded.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_adjournment(meeting=meeting, starts_at=starts_at, reason=reason, by=by))
        meeting.state = MeetingState.ADJOURNED
        chain.save_with_entry(meeting, action="meeting.adjourned", by=by, why=reason)
        _release_submissions(meeting, reason=reason, by=by)
        return _schedule_continuation(meeting, starts_at, place, by=by)


def validate_adjournment(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None, reason: str | None = None
) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state in TO_COME:
        errors.append(ErrorDetail("Mark the meeting as held before adjourning it.", code="meeting_not_held"))
    else:
        errors += _validate_transition(meeting, MeetingState.ADJOURNED)
    if meeting.minutes.exclude(state=Minutes.State.DRAFT).exists():
        errors.append(
            ErrorDetail(
                "The meeting cannot be adjourned because its minutes have been confirmed.", code="minutes_confirmed"
            )
        )
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason for the adjournment.", code="reason_required"))
    return errors + _validate_new_date(meeting, starts_at)


def carry_forward(*, meeting: Meeting, onto: Meeting, by: Person) -> list[AgendaItem]:
    """Copy a meeting's outstanding items and their papers to another meeting."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        onto = Meeting.objects.select_for_update().get(pk=onto.pk)
        raise_if_errors(validate_carry_forward(meeting=meeting, onto=onto, by=by))
        moved = [_copy_item(item, onto, by=by) for item in outstanding_items(meeting, onto)]
        meeting.continued_as = onto
        chain.save_with_entry(meeting, action="meeting.continued", by=by)
        return moved


def validate_carry_forward(*, meeting: Meeting, by: Person, onto: Meeting | None = None) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in {*CALLED_OFF, MeetingState.ADJOURNED}:
        errors.append(
            ErrorDetail(
                f"The items cannot be carried forward because the meeting’s status is “{meeting.get_state_display()}”.",
                code="items_not_movable",
            )
        )
    if meeting.continued_as:
        errors.append(
            ErrorDetail(
                f"The items have already been carried forward to {meeting.continued_as}.", code="items_already_moved"
            )
        )
    if onto is None:
        return errors
    if onto.body_id != meeting.body_id:
        errors.append(
            ErrorDetail(f"These items are for the {meeting.body}, not the {onto.body}.", code="meeting_of_other_body")
        )
    if onto.state != MeetingState.SCHEDULED:
        errors.append(
            ErrorDetail(
                f"That meeting’s status is “{onto.get_state_display()}”. Choose a meeting whose agenda has not been "
                "published.",
                code="target_meeting_not_scheduled",
            )
        )
    return errors


def carry_forward_to_new_meeting(*, meeting: Meeting, starts_at: datetime, by: Person, place: str = "") -> Meeting:
    """Schedule a meeting for the outstanding items and return it."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_carry_forward_to_new_meeting(meeting=meeting, starts_at=starts_at, by=by))
        return _schedule_continuation(meeting, starts_at, place, by=by)


def validate_carry_forward_to_new_meeting(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None
) -> list[str]:
    errors = validate_carry_forward(meeting=meeting, by=by)
    if not outstanding_items(meeting):
        errors.append(ErrorDetail("There are no outstanding items to carry forward.", code="no_outstanding_items"))
    if starts_at is not None:
        # Do not repeat the permission error.
        errors += [
            error for error in validate_schedule(body=meeting.body, starts_at=starts_at, by=by) if error not in errors
        ]
    return errors


def outstanding_items(meeting: Meeting, onto: Meeting | None = None) -> list[AgendaItem]:
    """Return the undecided items of a called-off or adjourned meeting that can be carried forward.

    Excludes submissions that no longer await the body, and titles already on `onto`, such as apologies.
    """
    existing_titles = set(onto.agenda.values_list("title", flat=True)) if onto else set()
    return [
        item
        for item in _untaken_items(meeting)
        if not item.notes_voided_decision
        and (
            item.submission.state == SubmissionState.PROPOSED if item.submission else item.title not in existing_titles
        )
    ]


def _call_off(meeting: Meeting, state: MeetingState, *, reason: str, by: Person) -> Meeting:
    meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
    raise_if_errors(validate_call_off(meeting=meeting, state=state, by=by, reason=reason))
    meeting.state = state
    chain.save_with_entry(meeting, action=f"meeting.{state.value}", by=by, why=reason)
    _release_submissions(meeting, reason=reason, by=by)
    return meeting


def _release_submissions(meeting: Meeting, *, reason: str, by: Person) -> None:
    for submission in Submission.objects.filter(agenda_items__in=_untaken_items(meeting), state__in=ON_AN_AGENDA):
        release_submission(submission=submission, reason=reason, by=by)


def _untaken_items(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Return items with no decision and no recorded time. Times are ignored if the meeting was called off."""
    not_taken = meeting.agenda.filter(decisions__isnull=True)
    if meeting.state not in CALLED_OFF:
        not_taken = not_taken.filter(taken_at__isnull=True)
    return not_taken.select_related("submission", "work_item__decision").order_by("number")


def _schedule_continuation(meeting: Meeting, starts_at: datetime, place: str, *, by: Person) -> Meeting:
    onto = schedule_meeting(body=meeting.body, starts_at=starts_at, place=place or meeting.place, by=by)
    carry_forward(meeting=meeting, onto=onto, by=by)
    return onto


def _copy_item(item: AgendaItem, onto: Meeting, *, by: Person) -> AgendaItem:
    """Copy an item to another agenda, with its privacy, redactions, papers and work programme link."""
    moved = list_item(
        meeting=onto,
        by=by,
        title=item.title,
        submission=item.submission,
        recommendation=item.recommendation,
        purpose=AgendaItem.Purpose(item.purpose),
        presented_by=item.presented_by,
        edition=item.edition,
        came_from=item,
    )
    redaction_actions.copy_redactions(came_from=item, onto=moved, by=by)
    papers.carry_papers(item=item, onto=moved, by=by)
    if work_item := getattr(item, "work_item", None):
        work_item.agenda_item, work_item.meeting = moved, onto
        chain.save_with_entry(work_item, action="work.listed", by=by)
    return moved


def _validate_transition(meeting: Meeting, state: MeetingState) -> list[str]:
    if state in MEETING_TRANSITIONS[MeetingState(meeting.state)]:
        return []
    return [
        ErrorDetail(
            f"This cannot be done because the meeting’s status is “{meeting.get_state_display()}”.",
            code="invalid_meeting_transition",
        )
    ]


def validate_start_time(body: Body, starts_at: datetime) -> list[str]:
    day = timezone.localdate(starts_at)
    if not EARLIEST_DATE <= day <= timezone.localdate() + MAX_TIME_AHEAD:
        return [
            ErrorDetail(
                f"Check the year: {format_date(day)} is too far in the past or future for a meeting of the {body}.",
                code="date_out_of_range",
            )
        ]
    if dates.is_skipped(starts_at):
        return [
            ErrorDetail(
                f"The clocks go forward on {format_date(day)}, so there is no {format_time(starts_at)}. Choose a time "
                "before 1am, or 2am or later.",
                code="time_does_not_exist",
            )
        ]
    if body.meetings.filter(starts_at=starts_at).exclude(state__in=CALLED_OFF).exists():
        return [
            ErrorDetail(
                f"The {body} already has a meeting at that time. Open that meeting, or choose another time.",
                code="duplicate_meeting",
            )
        ]
    return []


def _validate_new_date(meeting: Meeting, starts_at: datetime | None) -> list[str]:
    if starts_at is None:
        return []
    if starts_at > max(meeting.starts_at, timezone.now()):
        return validate_start_time(meeting.body, starts_at)
    return [
        ErrorDetail("The new date must be in the future and after the date of this meeting.", code="new_date_too_early")
    ]

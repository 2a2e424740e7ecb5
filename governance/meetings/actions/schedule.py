"""Schedule, hold, cancel, postpone and adjourn meetings, and carry their unfinished business forward.
Only the body's clerk can do this."""

from datetime import date, datetime, timedelta

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance import emails
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.lib import dates
from governance.meetings.actions import papers
from governance.meetings.actions.agenda import list_item
from governance.meetings.actions.base import validate_clerk, release_submission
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
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# Outside of these a year is a slip of the pen, and what is entered stays for good.
EARLIEST = date(1900, 1, 1)
FURTHEST = timedelta(days=10 * 365)


def schedule_meeting(
    *, body: Body, starts_at: datetime, by: Person, place: str = "", source: str = "", in_the_past: bool = False
) -> Meeting:
    """A meeting to come. One of an earlier day, entered afterwards, says so (`in_the_past`)."""
    with chain.write_transaction():
        raise_if_errors(refusals_to_schedule(body=body, starts_at=starts_at, by=by, in_the_past=in_the_past))
        meeting = Meeting(body=body, starts_at=starts_at, place=place, source=source)
        return chain.save_with_entry(meeting, action="meeting.scheduled", by=by)


def refusals_to_schedule(*, body: Body, starts_at: datetime, by: Person, in_the_past: bool = False) -> list[str]:
    """Why the body does not meet then."""
    reasons = validate_clerk(body=body, by=by)
    day = timezone.localdate(starts_at)
    if day < timezone.localdate() and not in_the_past:
        reasons.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the past. Choose another date, or confirm that "
                "the meeting has already been held.",
                code="date_in_past",
            )
        )
    if in_the_past and starts_at > timezone.now():
        reasons.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the future, so the meeting cannot already have "
                "been held.",
                code="held_date_in_future",
            )
        )
    return reasons + _meets_then(body, starts_at)


def amend_meeting(*, meeting: Meeting, starts_at: datetime, place: str, by: Person) -> Meeting:
    """Puts right where a meeting to come is and, until its papers are out, when. Who was told of its papers is told of the
    other place."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_amend_meeting(meeting=meeting, starts_at=starts_at, by=by))
        has_moved = place != meeting.place
        meeting.starts_at, meeting.place = starts_at, place
        chain.save_with_entry(meeting, action="meeting.amended", by=by)
        if has_moved:
            emails.is_elsewhere(meeting)
        return meeting


def refusals_to_amend_meeting(*, meeting: Meeting, by: Person, starts_at: datetime | None = None) -> list[str]:
    """Why the meeting is where and when it was said to be."""
    reasons = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in TO_COME:
        reasons.append(
            ErrorDetail(
                "The date and venue cannot be changed because the meeting’s status is "
                f"“{meeting.get_state_display()}”.",
                code="meeting_locked",
            )
        )
    if starts_at is None or starts_at == meeting.starts_at:
        return reasons
    if meeting.state == MeetingState.PUBLISHED:
        reasons.append(
            ErrorDetail(
                "The date and time cannot be changed because the agenda has been published. Postpone the meeting, "
                "or cancel it and move its items to a new one.",
                code="agenda_published",
            )
        )
    if meeting.attendance.exists() or meeting.agenda.filter(taken_at__isnull=False).exists():
        reasons.append(
            ErrorDetail(
                "The date and time cannot be changed because attendance or item times have been recorded.",
                code="meeting_started",
            )
        )
    if meeting.starts_at > timezone.now() and timezone.localdate(starts_at) < timezone.localdate():
        reasons.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the past. Choose another date.",
                code="date_in_past",
            )
        )
    return reasons + _meets_then(meeting.body, starts_at)


def report_meeting(
    *, body: Body, starts_at: datetime, source: str, by: Person, date_stated: str = "", place: str = ""
) -> Meeting:
    """A past meeting known only from a paper that names it. What was on its agenda can be listed; what it
    decided is imported, with its source."""
    with chain.write_transaction():
        raise_if_errors(refusals_to_report(body=body, starts_at=starts_at, source=source, by=by))
        meeting = Meeting(
            body=body,
            starts_at=starts_at,
            date_stated=date_stated,
            place=place,
            source=source,
            state=MeetingState.REPORTED,
        )
        return chain.save_with_entry(meeting, action="meeting.reported", by=by)


def refusals_to_report(*, body: Body, starts_at: datetime, source: str, by: Person) -> list[str]:
    """Why the meeting is not entered from a paper."""
    reasons = validate_clerk(body=body, by=by) + _meets_then(body, starts_at)
    if not source.strip():
        reasons.append(ErrorDetail("Enter the source document for this meeting.", code="source_required"))
    if starts_at > timezone.now():
        reasons.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the future. Schedule the meeting instead.",
                code="historic_date_in_future",
            )
        )
    return reasons


def hold_meeting(*, meeting: Meeting, by: Person) -> Meeting:
    """Says that the meeting took place; decisions can be recorded from then on."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_hold(meeting=meeting, by=by))
        meeting.state = MeetingState.HELD
        return chain.save_with_entry(meeting, action="meeting.held", by=by)


def refusals_to_hold(*, meeting: Meeting, by: Person) -> list[str]:
    """Why `by` may not say that the meeting took place."""
    reasons = validate_clerk(body=meeting.body, by=by) + _may_become(meeting, MeetingState.HELD)
    if meeting.starts_at > timezone.now():
        reasons.append(ErrorDetail("The meeting has not started yet.", code="meeting_not_started"))
    for item in (
        meeting.agenda.filter(access__in=CLOSED).exclude(state=ItemState.TAKEN_OFF).select_related("meeting__body")
    ):
        reasons += exempt_information.validate_private_item(item)
    return reasons


def take_back_held(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """It was said by mistake that the meeting took place: it stands as it stood before, and can be called off."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_take_back_held(meeting=meeting, reason=reason, by=by))
        meeting.state = MeetingState.PUBLISHED if meeting.papers_published_at else MeetingState.SCHEDULED
        return chain.save_with_entry(meeting, action="meeting.not_held", by=by, why=reason)


def refusals_to_take_back_held(*, meeting: Meeting, by: Person, reason: str | None = None) -> list[str]:
    """Why it stays said that the meeting was held: what was done at it is recorded."""
    reasons = validate_clerk(body=meeting.body, by=by)
    if meeting.state != MeetingState.HELD:
        reasons.append(
            ErrorDetail(
                f"The meeting is not marked as held. Its status is “{meeting.get_state_display()}”.",
                code="meeting_not_held",
            )
        )
    done_there = (
        meeting.agenda.filter(Q(decisions__isnull=False) | Q(taken_at__isnull=False)),
        meeting.minutes.all(),
        Minutes.objects.filter(confirmed_at_meeting=meeting),
        MeetingAction.objects.filter(closed_at_meeting=meeting),
        CallIn.objects.filter(heard_at=meeting),
    )
    if any(found.exists() for found in done_there):
        reasons.append(
            ErrorDetail(
                "This cannot be undone because business has been recorded for the meeting.", code="meeting_has_records"
            )
        )
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter why the meeting was marked as held by mistake.", code="reason_required"))
    return reasons


def cancel_meeting(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """The meeting does not take place; what was on its agenda waits for another."""
    with chain.write_transaction():
        return _call_off(meeting, MeetingState.CANCELLED, reason=reason, by=by)


def find_inquorate(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """Too few came for the meeting to begin; what was on its agenda waits for another."""
    with chain.write_transaction():
        return _call_off(meeting, MeetingState.INQUORATE, reason=reason, by=by)


def refusals_to_call_off(*, meeting: Meeting, state: MeetingState, by: Person, reason: str | None = None) -> list[str]:
    """Why `by` may not cancel or postpone the meeting, or call it inquorate."""
    reasons = validate_clerk(body=meeting.body, by=by) + _may_become(meeting, state)
    if state == MeetingState.INQUORATE and meeting.starts_at > timezone.now():
        reasons.append(
            ErrorDetail(
                "A meeting cannot be marked as inquorate before it starts. Cancel or postpone it instead.",
                code="meeting_not_started",
            )
        )
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter a reason.", code="reason_required"))
    return reasons


def postpone_meeting(*, meeting: Meeting, starts_at: datetime, reason: str, by: Person, place: str = "") -> Meeting:
    """The meeting takes place on another day, with the same agenda; returns the meeting of that day."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_postpone(meeting=meeting, starts_at=starts_at, reason=reason, by=by))
        meeting = _call_off(meeting, MeetingState.POSTPONED, reason=reason, by=by)
        return _go_on(meeting, starts_at, place, by=by)


def refusals_to_postpone(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None, reason: str | None = None
) -> list[str]:
    """Why the meeting is not put off to that day."""
    reasons = refusals_to_call_off(meeting=meeting, state=MeetingState.POSTPONED, by=by, reason=reason)
    return reasons + _not_on(meeting, starts_at)


def adjourn_meeting(*, meeting: Meeting, starts_at: datetime, reason: str, by: Person, place: str = "") -> Meeting:
    """The meeting breaks off and goes on another day with what it has not decided; returns the meeting of
    that day. What it decided before stands, and can still be recorded."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_adjourn(meeting=meeting, starts_at=starts_at, reason=reason, by=by))
        meeting.state = MeetingState.ADJOURNED
        chain.save_with_entry(meeting, action="meeting.adjourned", by=by, why=reason)
        _set_free(meeting, reason=reason, by=by)
        return _go_on(meeting, starts_at, place, by=by)


def refusals_to_adjourn(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None, reason: str | None = None
) -> list[str]:
    """Why the meeting does not go on another day."""
    reasons = validate_clerk(body=meeting.body, by=by)
    if meeting.state in TO_COME:
        reasons.append(ErrorDetail("Mark the meeting as held before adjourning it.", code="meeting_not_held"))
    else:
        reasons += _may_become(meeting, MeetingState.ADJOURNED)
    if meeting.minutes.exclude(state=Minutes.State.DRAFT).exists():
        reasons.append(
            ErrorDetail(
                "The meeting cannot be adjourned because its minutes have been confirmed.", code="minutes_confirmed"
            )
        )
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter a reason for the adjournment.", code="reason_required"))
    return reasons + _not_on(meeting, starts_at)


def relist(*, meeting: Meeting, onto: Meeting, by: Person) -> list[AgendaItem]:
    """Puts everything that a meeting left undone on the agenda of another, with its papers."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        onto = Meeting.objects.select_for_update().get(pk=onto.pk)
        raise_if_errors(refusals_to_relist(meeting=meeting, onto=onto, by=by))
        moved = [_move(item, onto, by=by) for item in left_undone(meeting, onto)]
        meeting.continued_as = onto
        chain.save_with_entry(meeting, action="meeting.continued", by=by)
        return moved


def refusals_to_relist(*, meeting: Meeting, by: Person, onto: Meeting | None = None) -> list[str]:
    """Why its items do not go onto that agenda."""
    reasons = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in {*CALLED_OFF, MeetingState.ADJOURNED}:
        reasons.append(
            ErrorDetail(
                f"The items cannot be carried forward because the meeting’s status is “{meeting.get_state_display()}”.",
                code="items_not_movable",
            )
        )
    if meeting.continued_as:
        reasons.append(
            ErrorDetail(
                f"The items have already been carried forward to {meeting.continued_as}.", code="items_already_moved"
            )
        )
    if onto is None:
        return reasons
    if onto.body_id != meeting.body_id:
        reasons.append(
            ErrorDetail(f"These items are for the {meeting.body}, not the {onto.body}.", code="meeting_of_other_body")
        )
    if onto.state != MeetingState.SCHEDULED:
        reasons.append(
            ErrorDetail(
                f"That meeting’s status is “{onto.get_state_display()}”. Choose a meeting whose agenda has not been "
                "published.",
                code="target_meeting_not_scheduled",
            )
        )
    return reasons


def relist_anew(*, meeting: Meeting, starts_at: datetime, by: Person, place: str = "") -> Meeting:
    """Makes a meeting for what another left undone, when the diary has none or none that suits, and puts all of it on
    its agenda; returns the new meeting."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_relist_anew(meeting=meeting, starts_at=starts_at, by=by))
        return _go_on(meeting, starts_at, place, by=by)


def refusals_to_relist_anew(*, meeting: Meeting, by: Person, starts_at: datetime | None = None) -> list[str]:
    """Why no meeting is made for what it left undone."""
    reasons = refusals_to_relist(meeting=meeting, by=by)
    if not left_undone(meeting):
        reasons.append(ErrorDetail("There are no outstanding items to carry forward.", code="no_outstanding_items"))
    if starts_at is not None:
        # Who may not convene the body has been told so already.
        reasons += [
            each for each in refusals_to_schedule(body=meeting.body, starts_at=starts_at, by=by) if each not in reasons
        ]
    return reasons


def left_undone(meeting: Meeting, onto: Meeting | None = None) -> list[AgendaItem]:
    """What a meeting that was called off or broke off has not decided and that can be taken again: not
    what its body no longer has before it, nor what `onto` has on its agenda already, such as apologies."""
    there = set(onto.agenda.values_list("title", flat=True)) if onto else set()
    return [
        item
        for item in _not_taken(meeting)
        if not item.is_of_a_mistake
        and (item.submission.state == SubmissionState.PROPOSED if item.submission else item.title not in there)
    ]


def _call_off(meeting: Meeting, state: MeetingState, *, reason: str, by: Person) -> Meeting:
    meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
    raise_if_errors(refusals_to_call_off(meeting=meeting, state=state, by=by, reason=reason))
    meeting.state = state
    chain.save_with_entry(meeting, action=f"meeting.{state.value}", by=by, why=reason)
    emails.is_called_off(meeting)
    _set_free(meeting, reason=reason, by=by)
    return meeting


def _set_free(meeting: Meeting, *, reason: str, by: Person) -> None:
    """What was on the agenda and is not decided waits for another meeting."""
    for submission in Submission.objects.filter(agenda_items__in=_not_taken(meeting), state__in=ON_AN_AGENDA):
        release_submission(submission=submission, reason=reason, by=by)


def _not_taken(meeting: Meeting) -> QuerySet[AgendaItem]:
    """What was neither decided nor, as its time says, taken. A meeting that did not take place took nothing."""
    not_taken = meeting.agenda.filter(decisions__isnull=True)
    if meeting.state not in CALLED_OFF:
        not_taken = not_taken.filter(taken_at__isnull=True)
    return not_taken.select_related("submission", "work_item__decision").order_by("number")


def _go_on(meeting: Meeting, starts_at: datetime, place: str, *, by: Person) -> Meeting:
    onto = schedule_meeting(body=meeting.body, starts_at=starts_at, place=place or meeting.place, by=by)
    relist(meeting=meeting, onto=onto, by=by)
    return onto


def _move(item: AgendaItem, onto: Meeting, *, by: Person) -> AgendaItem:
    """The same item on another agenda. The private part, and what is planned or promised, goes with it."""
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
    redaction_actions.carry(came_from=item, onto=moved, by=by)
    papers.carry_papers(item=item, onto=moved, by=by)
    if work_item := getattr(item, "work_item", None):
        work_item.agenda_item, work_item.meeting = moved, onto
        chain.save_with_entry(work_item, action="work.listed", by=by)
    return moved


def _may_become(meeting: Meeting, state: MeetingState) -> list[str]:
    if state in MEETING_TRANSITIONS[MeetingState(meeting.state)]:
        return []
    return [
        ErrorDetail(
            f"This cannot be done because the meeting’s status is “{meeting.get_state_display()}”.",
            code="invalid_meeting_transition",
        )
    ]


def _meets_then(body: Body, starts_at: datetime) -> list[str]:
    day = timezone.localdate(starts_at)
    if not EARLIEST <= day <= timezone.localdate() + FURTHEST:
        return [
            ErrorDetail(
                f"Check the year: {format_date(day)} is too far in the past or future for a meeting of the {body}.",
                code="date_out_of_range",
            )
        ]
    if dates.is_skipped(starts_at):
        return [
            ErrorDetail(
                f"The clocks go forward on {format_date(day)}, so there is no {starts_at:%H:%M}. Choose a time "
                "before 01:00, or 02:00 or later.",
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


def _not_on(meeting: Meeting, starts_at: datetime | None) -> list[str]:
    """Why the meeting is not put off to, or does not go on, then."""
    if starts_at is None:
        return []
    if starts_at > max(meeting.starts_at, timezone.now()):
        return _meets_then(meeting.body, starts_at)
    return [
        ErrorDetail("The new date must be in the future and after the date of this meeting.", code="new_date_too_early")
    ]

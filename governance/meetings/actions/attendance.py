"""Record apologies, attendance, item times and declarations of interest, which determine each item's quorum."""

from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import time, timedelta
from itertools import pairwise
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain, embargo
from governance.core.permissions import validate_clerk
from governance.exceptions import raise_if_errors, validate_reason
from governance.models import (
    AgendaItem,
    Apology,
    Attendance,
    Confirmation,
    Interest,
    Meeting,
    Membership,
    Minutes,
    Person,
    Post,
)
from governance.rules import agenda, terms_of_reference
from governance.rules import attendance as attendance_rules
from governance.rules.attendance import AttendancePeriod
from governance.states import TO_COME, MeetingState
from signpost.dates import format_time
from signpost.errors import ErrorDetail

DID_NOT_MEET = frozenset({MeetingState.CANCELLED, MeetingState.POSTPONED, MeetingState.REPORTED})


def record_attendance(
    *,
    meeting: Meeting,
    membership: Membership,
    state: Attendance.State,
    by: Person,
    mode: Attendance.Mode = Attendance.Mode.IN_ROOM,
    arrived_at: time | None = None,
    left_at: time | None = None,
    came_back: Sequence[AttendancePeriod] = (),
    in_place_of: Membership | None = None,
) -> Attendance:
    """Create or replace a member's attendance record.

    `came_back` lists further periods after the member left. `in_place_of` is the member a substitute attended for.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().select_related("body").get(pk=meeting.pk)
        periods = (AttendancePeriod(arrived_at, left_at), *came_back)
        errors = validate_attendance(meeting=meeting, by=by) + validate_member_on_date(meeting, membership)
        errors += _validate_substitute(meeting, membership, state, in_place_of)
        errors += _validate_not_in_future(meeting, *(at for period in periods for at in (period.arrived, period.left)))
        raise_if_errors(errors + _validate_time_order(periods, attendance_rules.begins_at(meeting)))
        confirmed = _confirmed_attendees(meeting)
        attendance = (
            Attendance.objects.select_for_update().filter(meeting=meeting, membership=membership).first()
        ) or Attendance(meeting=meeting, membership=membership)
        attendance.state = state
        attendance.mode = mode
        attendance.arrived_at = arrived_at
        attendance.left_at = left_at
        attendance.came_back = [_serialize_stretch(stretch) for stretch in came_back]
        attendance.in_place_of = in_place_of
        saved = chain.save_with_entry(attendance, action=embargo.get_attendance_action(attendance.meeting), by=by)
        raise_if_errors(_validate_confirmed_unchanged(meeting, confirmed))
        return saved


def record_all(*, meeting: Meeting, said: Callable[[], Iterable[dict[str, Any]]], by: Person) -> list[Attendance]:
    """Record attendance for several members atomically.

    `said` returns the arguments for each member. It is called under the write lock, so it can check for concurrent
    edits.
    """
    with chain.write_transaction():
        return [record_attendance(meeting=meeting, by=by, **kwargs) for kwargs in said()]


def validate_attendance(*, meeting: Meeting, by: Person) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.minutes.exclude(state=Minutes.State.DRAFT).exists():
        message = "Attendance cannot be changed because the minutes have been confirmed. Correct the minutes instead."
        errors.append(ErrorDetail(message, code="minutes_confirmed"))
    if meeting.state in DID_NOT_MEET:
        errors.append(
            ErrorDetail(
                f"Attendance cannot be recorded because the meeting’s status is “{meeting.get_state_display()}”.",
                code="meeting_called_off",
            )
        )
    elif meeting.starts_at > timezone.now():
        errors.append(
            ErrorDetail("Attendance cannot be recorded until the meeting has started.", code="meeting_not_started")
        )
    return errors


def record_item_time(*, agenda_item: AgendaItem, taken_at: time, by: Person) -> AgendaItem:
    """Record when the item was taken, which determines who was present for it."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_item_editable(agenda_item=item, by=by) + _validate_item_time(item, taken_at))
        item.taken_at = taken_at
        return chain.save_with_entry(item, action="item.taken", by=by)


def _validate_item_time(agenda_item: AgendaItem, taken_at: time) -> list[str]:
    errors: list[str] = []
    if agenda_item.meeting.starts_at > timezone.now():
        errors.append(
            ErrorDetail(
                "The time of an item cannot be recorded until the meeting has started.", code="meeting_not_started"
            )
        )
    begins = attendance_rules.begins_at(agenda_item.meeting)
    if attendance_rules.since_start(taken_at, begins) < timedelta():
        errors.append(
            ErrorDetail(
                f"The meeting started at {format_time(begins)}, so the item cannot have been taken at {format_time(taken_at)}. "
                "Check the time. If a meeting starts at noon or later, a time before 6am is treated as the next "
                "day.",
                code="taken_before_start",
            )
        )
    return errors + _validate_not_in_future(agenda_item.meeting, taken_at)


def declare_interest(
    *,
    agenda_item: AgendaItem,
    membership: Membership,
    by: Person,
    nature: str = "",
    left_room: bool = True,
    kind: Interest.Kind = Interest.Kind.NOT_STATED,
    dispensation: str = "",
    dispensation_by: Person | None = None,
) -> Interest:
    """Create or replace a member's declaration of interest, with any dispensation."""
    with chain.write_transaction():
        agenda_item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        errors = validate_item_editable(agenda_item=agenda_item, by=by)
        raise_if_errors(errors + _validate_interest(agenda_item.meeting, membership, dispensation, dispensation_by))
        interest = (
            Interest.objects.select_for_update().filter(agenda_item=agenda_item, membership=membership).first()
        ) or Interest(agenda_item=agenda_item, membership=membership)
        interest.nature = nature
        interest.left_room = left_room
        interest.kind = kind
        interest.taken_back_on = None
        interest.dispensation = dispensation
        interest.dispensation_by = dispensation_by
        return chain.save_with_entry(interest, action="interest.declared", by=by)


def get_dispensation_grantors(meeting: Meeting) -> QuerySet[Person]:
    """Return everyone who had been the monitoring officer by the day of the meeting."""
    day = attendance_rules.day_of(meeting)
    return permissions.holders_until(post=Post.MONITORING_OFFICER, body=meeting.body, until=day)


def _validate_interest(
    meeting: Meeting, membership: Membership, dispensation: str, dispensation_by: Person | None
) -> list[str]:
    """Validate a declaration of interest.

    The monitoring officer grants dispensations (Localism Act 2011, section 33, as councils delegate it).
    """
    errors: list[str] = []
    if membership.body_id != meeting.body_id:
        errors.append(ErrorDetail(f"{membership.person} is not a member of the {meeting.body}.", code="not_a_member"))
    else:
        errors += validate_member_on_date(meeting, membership)
    if dispensation.strip() and dispensation_by is None:
        errors.append(ErrorDetail("Select who granted the dispensation.", code="dispensation_grantor_required"))
    if dispensation_by and not dispensation.strip():
        errors.append(
            ErrorDetail("Enter what the dispensation covers and when it expires.", code="dispensation_details_required")
        )
    if dispensation_by and not get_dispensation_grantors(meeting).contains(dispensation_by):
        errors.append(
            ErrorDetail(
                f"Dispensations are granted by the monitoring officer. {dispensation_by} had not been appointed to "
                "that post by the date of the meeting.",
                code="grantor_not_monitoring_officer",
            )
        )
    return errors


def withdraw_interest(*, interest: Interest, reason: str, by: Person) -> Interest:
    """Withdraw a declaration that was recorded in error. It is hidden from the public but stays in the audit trail.

    This fails if it would change who counts as present for a confirmed decision.
    """
    with chain.write_transaction():
        interest = Interest.objects.select_for_update().get(pk=interest.pk)
        raise_if_errors(validate_interest_withdrawal(interest=interest, by=by) + validate_reason(reason))
        meeting = interest.agenda_item.meeting
        confirmed = _confirmed_attendees(meeting)
        interest.taken_back_on = timezone.localdate()
        saved = chain.save_with_entry(interest, action="interest.taken_back", by=by, why=reason)
        raise_if_errors(_validate_confirmed_unchanged(meeting, confirmed))
        return saved


def validate_interest_withdrawal(*, interest: Interest, by: Person) -> list[str]:
    errors = validate_clerk(body=interest.agenda_item.meeting.body, by=by)
    if interest.taken_back_on:
        errors.append(
            ErrorDetail(
                "This declaration has already been withdrawn. If the member did declare the interest, record it again.",
                code="interest_already_withdrawn",
            )
        )
    return errors


def validate_item_editable(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Check that `by` can record what happened at an item. It is locked once its decision is confirmed."""
    meeting = agenda_item.meeting
    errors = validate_clerk(body=meeting.body, by=by) + agenda.validate_on_agenda(agenda_item)
    if meeting.state in DID_NOT_MEET:
        errors.append(
            ErrorDetail(
                "Nothing can be recorded for this item because the meeting’s status is "
                f"“{meeting.get_state_display()}”.",
                code="meeting_called_off",
            )
        )
    if Confirmation.objects.filter(decision__agenda_item=agenda_item).exists():
        errors.append(
            ErrorDetail(
                "This item’s record cannot be changed because the chair has confirmed the decision.",
                code="decision_confirmed",
            )
        )
    return errors


def _confirmed_attendees(meeting: Meeting) -> dict[AgendaItem, set[int]]:
    """Map each item with a confirmed decision to the IDs of the people who count as present."""
    items = meeting.agenda.filter(decisions__confirmation__isnull=False).distinct()
    return {item: _attendee_ids(item) for item in items}


def _attendee_ids(item: AgendaItem) -> set[int]:
    return {membership.person_id for membership in attendance_rules.entitled_members(item)}


def _validate_confirmed_unchanged(meeting: Meeting, confirmed: dict[AgendaItem, set[int]]) -> list[str]:
    """Reject a change to who counts as present for a confirmed decision.

    If an item has no recorded time, a member who counted for it may have left since, so that is allowed.
    """
    if not confirmed:
        return []
    attendees = {entry.person for entry in attendance_rules.of_meeting(meeting)}
    errors: list[str] = []
    for item, then in confirmed.items():
        now = _attendee_ids(item)
        gone = then - now if item.taken_at else then - attendees
        if gone or now - then:
            errors.append(
                ErrorDetail(
                    f"This would change who was present for item {item.number}. The chair has confirmed that decision, "
                    "so its attendance cannot be changed.",
                    code="attendance_affects_confirmed_decision",
                )
            )
    return errors


def validate_member_on_date(meeting: Meeting, membership: Membership) -> list[str]:
    if attendance_rules.members(meeting).filter(pk=membership.pk).exists():
        return []
    return [
        ErrorDetail(
            f"{membership.person} did not hold this seat on the {meeting.body} on the date of the meeting.",
            code="not_a_member_on_date",
        )
    ]


def _validate_substitute(
    meeting: Meeting, membership: Membership, state: Attendance.State, in_place_of: Membership | None
) -> list[str]:
    """Check that a substitute names the member they replace, and that no member has two."""
    if in_place_of and not membership.substitute:
        message = f"{membership.person} is a member in their own right and cannot attend as a substitute."
        return [ErrorDetail(message, code="not_a_substitute")]
    if not membership.substitute or state != Attendance.State.PRESENT:
        return []
    terms = terms_of_reference.in_force(meeting.body, attendance_rules.day_of(meeting))
    if terms is None or not terms.substitutes:
        return [
            ErrorDetail(
                f"The terms of reference of the {meeting.body} do not allow substitutes.",
                code="substitutes_not_allowed",
            )
        ]
    if in_place_of is None:
        return [
            ErrorDetail(
                f"{membership.person} is a substitute. Select the member they attended for.",
                code="substituted_member_required",
            )
        ]
    if not attendance_rules.voting_seats(meeting).filter(pk=in_place_of.pk).exists():
        return [
            ErrorDetail(
                f"{in_place_of.person} was not a voting member on the date of the meeting, so cannot have a "
                "substitute.",
                code="substituted_member_not_voting",
            )
        ]
    others = meeting.attendance.filter(in_place_of=in_place_of, state=Attendance.State.PRESENT)
    if others.exclude(membership=membership).exists():
        return [
            ErrorDetail(
                f"Another substitute has already been recorded for {in_place_of.person}.", code="already_substituted"
            )
        ]
    return []


def _validate_not_in_future(meeting: Meeting, *times: time | None) -> list[str]:
    if meeting.starts_at > timezone.now():
        return []  # The caller already reports this.
    future_time = next((at for at in times if at is not None and attendance_rules.is_in_future(at, meeting)), None)
    if future_time is None:
        return []
    return [
        ErrorDetail(
            f"{format_time(future_time).capitalize()} is in the future (it is now {format_time(timezone.localtime())}). Check the time.",
            code="time_in_future",
        )
    ]


def _validate_time_order(stretches: Sequence[AttendancePeriod], begins: time) -> list[str]:
    """Check that the times are in order from the start of the meeting, which may run past midnight."""
    times = [
        [None if at is None else attendance_rules.since_start(at, begins) for at in (stretch.arrived, stretch.left)]
        for stretch in stretches
    ]
    if any(left is not None and left <= timedelta() for _, left in times):
        return [
            ErrorDetail(
                f"The leaving time must be after the meeting started at {format_time(begins)}.",
                code="left_before_start",
            )
        ]
    if any(arrived is not None and left is not None and left <= arrived for arrived, left in times):
        return [ErrorDetail("The leaving time must be after the arrival time.", code="left_before_arrival")]
    for (_, left), (arrived, _) in pairwise(times):
        if left is None or arrived is None:
            return [
                ErrorDetail(
                    "For a member who left and returned, enter both the time they left and the time they returned.",
                    code="return_times_incomplete",
                )
            ]
        if arrived < left:
            return [ErrorDetail("The return time must be after the leaving time.", code="returned_before_leaving")]
    return []


def _serialize_stretch(stretch: AttendancePeriod) -> dict[str, Any]:
    return {
        "arrived": f"{stretch.arrived:%H:%M}" if stretch.arrived else None,
        "left": f"{stretch.left:%H:%M}" if stretch.left else None,
        "mode": Attendance.Mode.ONLINE if stretch.online else Attendance.Mode.IN_ROOM,
    }


def record_apologies(*, meeting: Meeting, members: Collection[Membership], by: Person) -> Meeting:
    """Record apologies from `members`, and withdraw anyone else's."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_apologies(meeting=meeting, members=members, by=by))
        withdraw_apologies(meeting=meeting, except_from=members, by=by)
        existing = {apology.membership_id: apology for apology in meeting.apologies.all()}
        for member in members:
            apology = existing.get(member.pk) or Apology(meeting=meeting, membership=member)
            if apology.pk is None or apology.is_withdrawn:
                apology.is_withdrawn = False
                chain.save_with_entry(apology, action="apology.recorded", by=by)
        return meeting


def validate_apologies(*, meeting: Meeting, by: Person, members: Collection[Membership] = ()) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in TO_COME or meeting.starts_at <= timezone.now():
        message = "This is not an upcoming meeting. Once a meeting starts, record apologies under Attendance."
        errors.append(ErrorDetail(message, code="meeting_not_upcoming"))
    return errors + [error for member in members for error in validate_member_on_date(meeting, member)]


def withdraw_apologies(*, meeting: Meeting, by: Person, except_from: Collection[Membership] = ()) -> None:
    """Withdraw a meeting's apologies. Call inside an action's transaction."""
    for apology in meeting.apologies.filter(is_withdrawn=False).exclude(membership__in=except_from):
        apology.is_withdrawn = True
        chain.save_with_entry(apology, action="apology.withdrawn", by=by)

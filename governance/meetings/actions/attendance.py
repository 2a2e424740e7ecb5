"""Who came to a meeting and from when to when, when each item was taken, and who declared an interest in
it: what the quorum of an item is computed from. Only the body's clerk writes this, once the meeting has
begun, and it stands once something that rests on it is confirmed."""

from collections.abc import Callable, Iterable, Sequence
from datetime import time, timedelta
from itertools import pairwise
from typing import Any

from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.models import AgendaItem, Attendance, Confirmation, Interest, Meeting, Membership, Minutes, Person, Post
from governance.rules import agenda, terms_of_reference
from governance.rules import attendance as attendance_rules
from governance.rules.attendance import AttendancePeriod
from governance.states import MeetingState
from signpost.errors import ErrorDetail

# A meeting at which nobody was: there is no attendance to record.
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
    """Whether a member came, how, and from when to when (`came_back`: the later stretches of who left in
    between); for a substitute, in whose place. Said again, it replaces what was said."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(
            refusals(
                meeting=meeting,
                membership=membership,
                state=state,
                by=by,
                stretches=(AttendancePeriod(arrived_at, left_at), *came_back),
                in_place_of=in_place_of,
            )
        )
        confirmed = _confirmed(meeting)
        attendance = (
            Attendance.objects.select_for_update().filter(meeting=meeting, membership=membership).first()
        ) or Attendance(meeting=meeting, membership=membership)
        attendance.state, attendance.mode = state, mode
        attendance.arrived_at, attendance.left_at = arrived_at, left_at
        attendance.came_back = [_kept(each) for each in came_back]
        attendance.in_place_of = in_place_of
        kept = chain.save_with_entry(attendance, action="attendance.recorded", by=by)
        raise_if_errors(_count_otherwise(meeting, confirmed))
        return kept


def record_all(*, meeting: Meeting, said: Callable[[], Iterable[dict[str, Any]]], by: Person) -> list[Attendance]:
    """Records several members, or none of them. What is `said` of each is asked for while nobody else writes, so that it
    can be compared with what is recorded. Raises ActionError."""
    with chain.write_transaction():
        return [record_attendance(meeting=meeting, by=by, **each) for each in said()]


def refusals(
    *,
    meeting: Meeting,
    by: Person,
    membership: Membership | None = None,
    state: Attendance.State | None = None,
    stretches: Sequence[AttendancePeriod] = (),
    in_place_of: Membership | None = None,
) -> list[str]:
    """Why the attendance may not be recorded so; without a membership, why nobody's may."""
    reasons = _lacks(meeting, by) + _stands(meeting)
    if meeting.state in DID_NOT_MEET:
        reasons.append(
            ErrorDetail(
                f"Attendance cannot be recorded because the meeting’s status is “{meeting.get_state_display()}”.",
                code="meeting_called_off",
            )
        )
    elif meeting.starts_at > timezone.now():
        reasons.append(
            ErrorDetail("Attendance cannot be recorded until the meeting has started.", code="meeting_not_started")
        )
    if membership:
        reasons += _not_of_the_day(meeting, membership)
        reasons += _refusals_of_place(meeting, membership, state, in_place_of)
    reasons += _to_come(meeting, *(at for each in stretches for at in (each.arrived, each.left)))
    return reasons + _out_of_order(stretches, attendance_rules.begins_at(meeting))


def take_item(*, agenda_item: AgendaItem, taken_at: time, by: Person) -> AgendaItem:
    """When the item was taken; with the times of attendance it says who was there for it."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(refusals_to_take(agenda_item=item, taken_at=taken_at, by=by))
        item.taken_at = taken_at
        return chain.save_with_entry(item, action="item.taken", by=by)


def refusals_to_take(*, agenda_item: AgendaItem, by: Person, taken_at: time | None = None) -> list[str]:
    """Why the item was not taken then: a meeting takes nothing before it begins."""
    reasons = refusals_to_write_up(agenda_item=agenda_item, by=by)
    if agenda_item.meeting.starts_at > timezone.now():
        reasons.append(
            ErrorDetail(
                "The time of an item cannot be recorded until the meeting has started.", code="meeting_not_started"
            )
        )
    begins = attendance_rules.begins_at(agenda_item.meeting)
    if taken_at is not None and attendance_rules.since_start(taken_at, begins) < timedelta():
        reasons.append(
            ErrorDetail(
                f"The meeting started at {begins:%H:%M}, so the item cannot have been taken at {taken_at:%H:%M}. "
                "Check the time. If a meeting starts at noon or later, a time before 06:00 is treated as the next "
                "day.",
                code="taken_before_start",
            )
        )
    return reasons + _to_come(agenda_item.meeting, taken_at)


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
    """A member's interest in an item, whether they left for it, and the dispensation if they had one; said
    again, it replaces what was said."""
    with chain.write_transaction():
        agenda_item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(
            refusals_of_interest(
                agenda_item=agenda_item,
                membership=membership,
                by=by,
                dispensation=dispensation,
                dispensation_by=dispensation_by,
            )
        )
        interest = (
            Interest.objects.select_for_update().filter(agenda_item=agenda_item, membership=membership).first()
        ) or Interest(agenda_item=agenda_item, membership=membership)
        interest.nature, interest.left_room, interest.kind = nature, left_room, kind
        interest.taken_back_on = None
        interest.dispensation, interest.dispensation_by = dispensation, dispensation_by
        return chain.save_with_entry(interest, action="interest.declared", by=by)


def refusals_of_interest(
    *,
    agenda_item: AgendaItem,
    membership: Membership,
    by: Person,
    dispensation: str = "",
    dispensation_by: Person | None = None,
) -> list[str]:
    """Why the interest may not be recorded. Dispensations are the monitoring officer's (section 33 of the
    Localism Act 2011, as councils delegate it)."""
    reasons = refusals_to_write_up(agenda_item=agenda_item, by=by)
    meeting = agenda_item.meeting
    if membership.body_id != meeting.body_id:
        reasons.append(ErrorDetail(f"{membership.person} is not a member of the {meeting.body}.", code="not_a_member"))
    else:
        reasons += _not_of_the_day(meeting, membership)
    if dispensation.strip() and dispensation_by is None:
        reasons.append(ErrorDetail("Select who granted the dispensation.", code="dispensation_grantor_required"))
    if dispensation_by and not dispensation.strip():
        reasons.append(
            ErrorDetail("Enter what the dispensation covers and when it expires.", code="dispensation_details_required")
        )
    if dispensation_by and not permissions.has_held(
        dispensation_by, post=Post.MONITORING_OFFICER, body=meeting.body, until=attendance_rules.day_of(meeting)
    ):
        reasons.append(
            ErrorDetail(
                f"Dispensations are granted by the monitoring officer. {dispensation_by} had not been appointed to "
                "that post by the date of the meeting.",
                code="grantor_not_monitoring_officer",
            )
        )
    return reasons


def take_back_interest(*, interest: Interest, reason: str, by: Person) -> Interest:
    """The member declared no such interest: it was entered by mistake. It counts for nothing from now on and nobody
    outside reads of it; what was entered and why it was taken back stay in the record. Once a decision on the item is
    confirmed, only where the same members count for it then."""
    with chain.write_transaction():
        interest = Interest.objects.select_for_update(of=("self",)).get(pk=interest.pk)
        raise_if_errors(refusals_to_take_back(interest=interest, reason=reason, by=by))
        meeting = interest.agenda_item.meeting
        confirmed = _confirmed(meeting)
        interest.taken_back_on = timezone.localdate()
        kept = chain.save_with_entry(interest, action="interest.taken_back", by=by, why=reason)
        raise_if_errors(_count_otherwise(meeting, confirmed))
        return kept


def refusals_to_take_back(*, interest: Interest, by: Person, reason: str | None = None) -> list[str]:
    """Why the interest stays as it was entered."""
    found = _lacks(interest.agenda_item.meeting, by)
    if interest.taken_back_on:
        found.append(
            ErrorDetail(
                "This declaration has already been withdrawn. If the member did declare the interest, record it again.",
                code="interest_already_withdrawn",
            )
        )
    if reason is not None and not reason.strip():
        found.append(
            ErrorDetail(
                "Enter a reason for withdrawing the declaration, such as “recorded for the wrong member”.",
                code="reason_required",
            )
        )
    return found


def refusals_to_write_up(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Why `by` may not write down what happened at an item. It stands once the chair has confirmed it."""
    meeting = agenda_item.meeting
    reasons = _lacks(meeting, by) + agenda.validate_on_agenda(agenda_item)
    if meeting.state in DID_NOT_MEET:
        reasons.append(
            ErrorDetail(
                "Nothing can be recorded for this item because the meeting’s status is "
                f"“{meeting.get_state_display()}”.",
                code="meeting_called_off",
            )
        )
    if Confirmation.objects.filter(decision__agenda_item=agenda_item).exists():
        reasons.append(
            ErrorDetail(
                "This item’s record cannot be changed because the chair has confirmed the decision.",
                code="decision_confirmed",
            )
        )
    return reasons


def _lacks(meeting: Meeting, by: Person) -> list[str]:
    return permissions.lacks(by, post=Post.CLERK, body=meeting.body, on=timezone.localdate())


def _stands(meeting: Meeting) -> list[str]:
    if meeting.minutes.exclude(state=Minutes.State.DRAFT).exists():
        return [
            ErrorDetail(
                "Attendance cannot be changed because the minutes have been confirmed. Correct the minutes instead.",
                code="minutes_confirmed",
            )
        ]
    return []


def _confirmed(meeting: Meeting) -> dict[AgendaItem, set[int]]:
    """Each item whose decision is confirmed, with the persons who count for it."""
    items = meeting.agenda.filter(decisions__confirmation__isnull=False).distinct()
    return {item: _counting(item) for item in items}


def _counting(item: AgendaItem) -> set[int]:
    return {each.person_id for each in attendance_rules.entitled_members(item)}


def _count_otherwise(meeting: Meeting, confirmed: dict[AgendaItem, set[int]]) -> list[str]:
    """For which confirmed decisions somebody else would count now. While the meeting goes on members come and leave;
    where no time is written down for an item, whoever counted for it may have left since."""
    came = {each.person for each in attendance_rules.of_meeting(meeting)}
    found: list[str] = []
    for item, then in confirmed.items():
        now = _counting(item)
        gone = then - now if item.taken_at else then - came
        if gone or now - then:
            found.append(
                ErrorDetail(
                    f"This would change who was present for item {item.number}. The chair has confirmed that decision, "
                    "so its attendance cannot be changed.",
                    code="attendance_affects_confirmed_decision",
                )
            )
    return found


def _not_of_the_day(meeting: Meeting, membership: Membership) -> list[str]:
    if attendance_rules.members(meeting).filter(pk=membership.pk).exists():
        return []
    return [
        ErrorDetail(
            f"{membership.person} did not hold this seat on the {meeting.body} on the date of the meeting.",
            code="not_a_member_on_date",
        )
    ]


def _refusals_of_place(
    meeting: Meeting, membership: Membership, state: Attendance.State | None, in_place_of: Membership | None
) -> list[str]:
    """Who is a substitute says for whom, and each member has one at most."""
    if not membership.substitute:
        return (
            [
                ErrorDetail(
                    f"{membership.person} is a member in their own right and cannot attend as a substitute.",
                    code="not_a_substitute",
                )
            ]
            if in_place_of
            else []
        )
    if state != Attendance.State.PRESENT:
        return []
    allowed = terms_of_reference.in_force(meeting.body, attendance_rules.day_of(meeting))
    if allowed is None or not allowed.substitutes:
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


def _to_come(meeting: Meeting, *times: time | None) -> list[str]:
    """What is written down of a meeting has happened."""
    if meeting.starts_at > timezone.now():
        return []  # which is said already
    ahead = next((at for at in times if at is not None and attendance_rules.is_in_future(at, meeting)), None)
    if ahead is None:
        return []
    return [
        ErrorDetail(
            f"{ahead:%H:%M} is in the future (it is now {timezone.localtime():%H:%M}). Check the time.",
            code="time_in_future",
        )
    ]


def _out_of_order(stretches: Sequence[AttendancePeriod], begins: time) -> list[str]:
    """Times follow each other from the beginning of the meeting on, past midnight too."""
    times = [
        [None if at is None else attendance_rules.since_start(at, begins) for at in (each.arrived, each.left)]
        for each in stretches
    ]
    if any(left is not None and left <= timedelta() for _, left in times):
        return [
            ErrorDetail(
                f"The leaving time must be after the meeting started at {begins:%H:%M}.", code="left_before_start"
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


def _kept(stretch: AttendancePeriod) -> dict[str, Any]:
    return {
        "arrived": f"{stretch.arrived:%H:%M}" if stretch.arrived else None,
        "left": f"{stretch.left:%H:%M}" if stretch.left else None,
        "mode": Attendance.Mode.ONLINE if stretch.online else Attendance.Mode.IN_ROOM,
    }

"""Work out who was present for an item and who may count and vote, from attendance, interests and substitutes."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from enum import Enum

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.models import (
    AgendaItem,
    Appointment,
    Attendance,
    Basis,
    Decision,
    Interest,
    Meeting,
    Membership,
    Post,
    Terms,
)
from governance.rules import terms_of_reference

# A meeting that starts after noon may run past midnight, until NIGHT_ENDS at the latest.
NOON = time(12)
NIGHT_ENDS = time(6)
_NIGHT = timedelta(days=1)


def since_start(at: time, begins: time) -> timedelta:
    """Return the wall-clock time from the meeting's start to `at`, allowing for midnight. Negative if `at` is
    earlier.
    """
    is_past_midnight = begins >= NOON and at < NIGHT_ENDS
    passed = datetime.combine(date.min, at) - datetime.combine(date.min, begins)
    return passed + _NIGHT if is_past_midnight else passed


@dataclass(frozen=True, slots=True)
class AttendancePeriod:
    """A period of attendance. None means from the start or to the end. Early arrival counts as from the start."""

    arrived: time | None = None
    left: time | None = None
    online: bool = False

    def covers(self, taken_at: time | None, *, begins: time = time()) -> bool:
        """Return whether the period includes `taken_at`, in a meeting that starts at `begins`.

        If the time was not recorded, only a period that spans the whole meeting counts.
        """
        if taken_at is None:
            at_the_start = self.arrived is None or since_start(self.arrived, begins) <= timedelta()
            return at_the_start and self.left is None
        then = since_start(taken_at, begins)
        came = self.arrived is None or since_start(self.arrived, begins) <= then
        return came and (self.left is None or then < since_start(self.left, begins))


@dataclass(frozen=True, slots=True)
class Presence:
    """A voting member or substitute who attended.

    For a substitute, `stands_for` is the person ID of the member they replace and `seat` is that member's seat.
    """

    person: int
    seat: str
    stretches: tuple[AttendancePeriod, ...] = (AttendancePeriod(),)
    stands_for: int | None = None
    left_for_item: bool = False
    # Stayed in the room with a disclosable pecuniary interest and no dispensation.
    is_barred: bool = False
    # The meeting's start time, used to order times after midnight.
    begins: time = time()

    def at(self, taken_at: time | None) -> AttendancePeriod | None:
        return next((period for period in self.stretches if period.covers(taken_at, begins=self.begins)), None)


class Eligibility(Enum):
    """Whether an attendee counts and votes on an item, or the reason they do not."""

    COUNTS = "counts"
    NOT_THERE = "not_there"
    LEFT_FOR_IT = "left_for_it"
    BARRED = "barred"
    ONLINE = "online"
    MEMBER_IS_THERE = "member_is_there"


def assess_eligibility(
    presences: Sequence[Presence], *, taken_at: time | None, in_the_room_only: bool
) -> list[tuple[Presence, Eligibility]]:
    """Pair each attendee with their eligibility. An interest applies to the person, whichever seat it was declared
    in.
    """

    def is_present(presence: Presence) -> bool:
        """If only the room counts, an online member is absent and may be substituted."""
        stretch = presence.at(taken_at)
        return stretch is not None and not (in_the_room_only and stretch.online)

    present_people = {presence.person for presence in presences if presence.stands_for is None and is_present(presence)}
    withdrawn = {presence.person for presence in presences if presence.left_for_item}
    barred = {presence.person for presence in presences if presence.is_barred}

    def eligibility_of(presence: Presence) -> Eligibility:
        stretch = presence.at(taken_at)
        if stretch is None:
            return Eligibility.NOT_THERE
        if presence.person in withdrawn:
            return Eligibility.LEFT_FOR_IT
        if presence.person in barred:
            return Eligibility.BARRED
        if not is_present(presence):
            return Eligibility.ONLINE
        return Eligibility.MEMBER_IS_THERE if presence.stands_for in present_people else Eligibility.COUNTS

    return [(presence, eligibility_of(presence)) for presence in presences]


def members(meeting: Meeting) -> QuerySet[Membership]:
    """Return the body's members and substitutes on the day of the meeting."""
    return Membership.objects.on(day_of(meeting)).filter(body=meeting.body_id).select_related("person")


def members_with_apologies(meeting: Meeting) -> QuerySet[Membership]:
    """Return the members who sent apologies in advance."""
    return members(meeting).filter(apologies__meeting=meeting, apologies__is_withdrawn=False).order_by("person__name")


def voting_seats(meeting: Meeting) -> QuerySet[Membership]:
    """Return the voting seats. A substitute has no seat of their own."""
    return members(meeting).filter(voting=True, substitute=False)


def get_seat_holders(meeting: Meeting) -> dict[int, int]:
    """Map the membership ID of each voting seat to its holder's person ID."""
    return dict(voting_seats(meeting).order_by().values_list("pk", "person"))


def get_recorded_memberships(meeting: Meeting) -> set[int]:
    """Return the IDs of the memberships whose presence or absence has been recorded."""
    return set(Attendance.objects.filter(meeting=meeting.pk).order_by().values_list("membership", flat=True))


def day_of(meeting: Meeting) -> date:
    return timezone.localdate(meeting.starts_at)


def begins_at(meeting: Meeting) -> time:
    return timezone.localtime(meeting.starts_at).time()


def taken_on(item: AgendaItem) -> datetime | None:
    """Return the naive local date and time at which the item was taken, or None if it was not recorded."""
    if item.taken_at is None:
        return None
    begins = timezone.localtime(item.meeting.starts_at).replace(tzinfo=None)
    return begins + since_start(item.taken_at, begins.time())


def is_in_future(at: time, meeting: Meeting) -> bool:
    """Return whether a wall-clock time during the meeting is still in the future."""
    begins = timezone.localtime(meeting.starts_at).replace(tzinfo=None)
    return begins + since_start(at, begins.time()) > timezone.localtime().replace(tzinfo=None)


def is_after(moment: datetime, decision: Decision) -> bool:
    """Return whether `moment` is after the decision: after its item's time if recorded, otherwise after its date."""
    if decision.decided_on is None:
        return False
    item = decision.agenda_item
    if item is None or item.taken_at is None:
        return timezone.localdate(moment) > decision.decided_on
    return is_after_item(moment, item)


def is_after_item(moment: datetime, item: AgendaItem) -> bool:
    """Return whether `moment` is after the item: after its time if recorded, otherwise after the meeting date."""
    local = timezone.localtime(moment).replace(tzinfo=None)
    taken = taken_on(item)
    return local.date() > day_of(item.meeting) if taken is None else local > taken


def of_meeting(meeting: Meeting) -> list[Presence]:
    """Return the voting members and substitutes who attended, ignoring interests."""
    return list(_presences(meeting))


def for_item(item: AgendaItem) -> list[Presence]:
    """Return the voting members and substitutes who attended, with their interests in this item."""
    return list(_presences(item.meeting, item))


def entitled_members(item: AgendaItem) -> list[Membership]:
    """Return the members entitled to move, second and vote on an item, once each and sorted by name."""
    counted = {
        attendee.person
        for attendee, standing in assess_eligibility(
            for_item(item), taken_at=item.taken_at, in_the_room_only=_is_in_person_only(_terms(item))
        )
        if standing is Eligibility.COUNTS
    }
    if not counted:
        return []
    by_person = {attendee.person_id: attendee for attendee in members(item.meeting) if attendee.person_id in counted}
    return sorted(by_person.values(), key=lambda attendee: attendee.person.name)


@dataclass(frozen=True, slots=True)
class RollEntry:
    """A member or substitute, whether they count for an item, and an explanation."""

    membership: Membership
    counts: bool
    sentence: str


def roll(item: AgendaItem) -> list[RollEntry]:
    """Return everyone on the body that day, with whether they count for the item and why."""
    terms = _terms(item)
    attendance = {row.membership_id: row for row in _voting_attendance(item.meeting, terms)}
    states = dict(item.meeting.attendance.values_list("membership", "state"))
    eligibility = {
        pk: standing
        for (pk, _), (_, standing) in zip(
            attendance.items(),
            assess_eligibility(for_item(item), taken_at=item.taken_at, in_the_room_only=_is_in_person_only(terms)),
            strict=True,
        )
    }
    return [
        _roll_entry(row, eligibility.get(row.pk), states.get(row.pk), item) for row in _by_name(members(item.meeting))
    ]


_EXPLANATIONS = {
    Eligibility.COUNTS: "Counts towards the quorum and may vote.",
    Eligibility.LEFT_FOR_IT: "Declared an interest and left for this item.",
    Eligibility.BARRED: "Has a disclosable pecuniary interest and no dispensation, so takes no part.",
    Eligibility.ONLINE: "Attended online. Only members in the room count for this board.",
    Eligibility.MEMBER_IS_THERE: "Does not count, because the member they substitute for was present.",
}


def _roll_entry(membership: Membership, standing: Eligibility | None, state: str | None, item: AgendaItem) -> RollEntry:
    if standing is Eligibility.NOT_THERE:
        sentence = (
            "Was not present for this item."
            if item.taken_at
            else "Arrived late or left early. Enter the time this item was taken."
        )
        return RollEntry(membership, False, sentence)
    if standing:
        return RollEntry(membership, standing is Eligibility.COUNTS, _EXPLANATIONS[standing])
    if state == Attendance.State.PRESENT:
        return RollEntry(membership, False, "Present, but not a voting member.")
    return RollEntry(membership, False, f"{Attendance.State(state).label}." if state else "Not recorded.")


def _by_name(memberships: Iterable[Membership]) -> list[Membership]:
    return sorted(memberships, key=lambda membership: membership.person.name)


def _is_in_person_only(terms: Terms | None) -> bool:
    return terms_of_reference.powers_of(terms).in_the_room_only


def _terms(item: AgendaItem) -> Terms | None:
    return terms_of_reference.in_force(item.meeting.body, day_of(item.meeting))


def _voting_attendance(meeting: Meeting, terms: Terms | None) -> list[Attendance]:
    """Return the attendance rows of those present who could vote under the terms in force, in a stable order."""
    present = Attendance.objects.filter(meeting=meeting.pk, state=Attendance.State.PRESENT)
    rows = present.filter(membership__in=members(meeting)).select_related("membership", "in_place_of")
    # Sorted here, because Django is slow to compile an ordered query with this many columns.
    in_order = sorted(rows.order_by(), key=lambda row: row.pk)
    return [row for row in in_order if _has_a_vote(row, substitutes=terms is not None and terms.substitutes)]


def _has_a_vote(attendance: Attendance, *, substitutes: bool) -> bool:
    if attendance.membership.substitute:
        return substitutes and attendance.in_place_of is not None and attendance.in_place_of.voting
    return attendance.membership.voting


def _presences(meeting: Meeting, item: AgendaItem | None = None) -> Iterator[Presence]:
    terms = terms_of_reference.in_force(meeting.body, day_of(meeting))
    present = _voting_attendance(meeting, terms)
    if not present:
        return
    declared = list(item.interests.current().select_related("membership")) if item else []
    strict = terms_of_reference.powers_of(terms).code_of_conduct
    withdrawn = {row.membership.person_id for row in declared if row.left_room}
    barred = {row.membership.person_id for row in declared if strict and _is_disqualifying(row)}
    for row in present:
        person = row.membership.person_id
        yield Presence(
            person=person,
            seat=row.in_place_of.seat if row.in_place_of else row.membership.seat,
            stretches=attendance_periods(row),
            stands_for=row.in_place_of.person_id if row.in_place_of else None,
            left_for_item=person in withdrawn,
            is_barred=person in barred,
            begins=begins_at(meeting),
        )


def _is_disqualifying(interest: Interest) -> bool:
    return interest.kind == Interest.Kind.PECUNIARY and not interest.dispensation


def describe_interests(decision: Decision) -> tuple[str, ...]:
    """Return a public sentence for each interest declared in the decision's item."""
    return describe_item_interests(decision.agenda_item) if decision.agenda_item else ()


def describe_item_interests(item: AgendaItem) -> tuple[str, ...]:
    standing = item.interests.current().select_related("membership__person").order_by("pk")
    return tuple(map(describe_interest, standing))


def describe_interest(interest: Interest) -> str:
    """Describe an interest for the public.

    Its nature and any dispensation are given only for members who are named in public, as the code of conduct
    requires.
    """
    by_name = interest.membership.public_form == Membership.PublicForm.NAME
    who = display_name(interest.membership) if by_name else "One member"
    sentence = f"{who} declared an interest" + (f" ({interest.nature})" if by_name and interest.nature else "")
    left = " and left the room for this item." if interest.left_room else " and stayed."
    if not interest.dispensation:
        return f"{sentence}{left}"
    return f"{sentence}{left} " + (f"Dispensation: {interest.dispensation}." if by_name else "They had a dispensation.")


def decision_maker_name(decision: Decision) -> str:
    """Return the public name of the individual who made a decision between meetings, or "" if there is none.

    Use their name or title if their seat shows it, and otherwise the post or seat they held that day.
    """
    if decision.decided_by_id is None or decision.current.is_void:
        return ""
    person_filter = {"person": decision.decided_by_id}
    day = decision.decided_on or timezone.localdate(decision.recorded_at)
    seats = Membership.objects.on(day).filter(body=decision.body_id, **person_filter)
    seat = seats.select_related("person").order_by("pk").first()
    if seat and seat.public_name != seat.anonymous_name:
        return display_name(seat)
    appointments = Appointment.objects.on(day).filter(Q(body=decision.body_id) | Q(body=None), **person_filter)
    is_chair = Q(post__in=(Post.CHAIR, Post.VICE_CHAIR))
    relevant = appointments.filter(is_chair if decision.basis == Basis.CHAIRS_ACTION else ~is_chair)
    if post := relevant.order_by("pk").first():
        return f"The {post.get_post_display().lower()}"
    return display_name(seat) if seat else "An officer"


def display_name(membership: Membership) -> str:
    """Return a member's public name with an initial capital."""
    name = membership.public_name
    return f"{name[0].upper()}{name[1:]}"


def attendance_periods(attendance: Attendance) -> tuple[AttendancePeriod, ...]:
    """Return an attendee's periods of attendance."""
    first = AttendancePeriod(attendance.arrived_at, attendance.left_at, attendance.mode == Attendance.Mode.ONLINE)
    return (first, *(_parse_period(period) for period in attendance.came_back))


def _parse_period(stretch: dict[str, str | None]) -> AttendancePeriod:
    arrived = stretch["arrived"]
    left = stretch.get("left")
    return AttendancePeriod(
        time.fromisoformat(arrived) if arrived else None,
        time.fromisoformat(left) if left else None,
        stretch.get("mode") == Attendance.Mode.ONLINE,
    )

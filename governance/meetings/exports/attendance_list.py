"""The members on an agenda, and the attendance section of the minutes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date

from django.template.defaultfilters import pluralize

from governance.meetings.details import removed_attendance
from governance.models import Appointment, Attendance, Interest, Meeting, Membership, Post
from governance.rules import attendance as attendance_rules
from governance.rules import exempt_information, quorum
from signpost.caching.lookups import cache_until_changed
from signpost.database.erasure import ERASED
from signpost.dates import format_time
from signpost.exports.outline import Bullets, Heading, Paragraph, Part, Table

# In order of precedence.
ROLES = {Post.CHAIR: "Chair", Post.VICE_CHAIR: "Vice-Chair"}


def list_members(meeting: Meeting) -> Iterator[Part]:
    """Yield the members on the day of the meeting, with the chair first, as each is shown to the public."""
    roles = _roles(meeting)
    rank = {person: position for position, person in enumerate(roles)}
    seats = attendance_rules.members(meeting).order_by("seat", "pk")
    groups: dict[str, list[Membership]] = {"Members": [], "Non-voting members": [], "Substitutes": []}
    for seat in sorted(seats, key=lambda seat: rank.get(seat.person_id, len(rank))):
        if seat.substitute:
            groups["Substitutes"].append(seat)
        elif seat.voting:
            groups["Members"].append(seat)
        else:
            groups["Non-voting members"].append(seat)
    for label, members in groups.items():
        if members:
            yield Paragraph(_join_names(members, roles), label)


def describe_apologies(meeting: Meeting, rows: Iterable[Attendance]) -> str:
    """Return a sentence that names the members who sent apologies, or "" if none did."""
    members = [attendance.membership for attendance in rows if attendance.state == Attendance.State.APOLOGIES]
    if not members:
        return ""
    return f"Apologies for absence were received from {_join_names(members, _roles(meeting))}."


def _join_names(members: Iterable[Membership], roles: dict[int, str]) -> str:
    """Return, for example, “Asha Patel (Chair); 3 councillors; an NHS representative”."""
    names = []
    unnamed: Counter[tuple[str, str]] = Counter()
    for member in members:
        if member.person_id in roles:
            names.append(f"{member.public_name} ({roles[member.person_id]})")
        elif member.public_name == member.anonymous_name:
            unnamed[member.anonymous_name, member.get_seat_display()] += 1
        else:
            names.append(member.public_name)
    for (singular, seat), count in unnamed.items():
        names.append(singular if count == 1 else f"{count} {seat}s")
    return "; ".join(names)


def build_attendance(meeting: Meeting, marks: Mapping[int, str] | None = None) -> Iterator[Part]:
    """Yield the members present, with the chair first, then the apologies and absences.

    `marks` maps a membership's ID to a note for after its name. Plain text minutes were signed without any.
    """
    marks = marks or {}
    roles = _roles(meeting)
    rank = {person: position for position, person in enumerate(roles)}
    rows = meeting.attendance.select_related("membership__person", "in_place_of__person")
    recorded = sorted(
        rows.order_by("membership__seat", "pk"),
        key=lambda attendance: rank.get(attendance.membership.person_id, len(rank)),
    )
    present = [attendance for attendance in recorded if attendance.state == Attendance.State.PRESENT]
    yield Heading("Attendance")
    if present:
        withdrawals = _withdrawals(meeting)
        table = (
            (_attendee(attendance, roles, marks), _presence(attendance, withdrawals.get(attendance.membership_id, [])))
            for attendance in present
        )
        yield Table("Present", ("Member", "Attendance"), tuple(table))
    if removed := removed_attendance(meeting):
        yield Paragraph(removed)
    elif not present:
        yield Paragraph("Attendance was not recorded.")
    for state, label in ((Attendance.State.APOLOGIES, "Apologies"), (Attendance.State.ABSENT, "Absent")):
        if names := [
            _member(attendance.membership, roles, marks) for attendance in recorded if attendance.state == state
        ]:
            yield Paragraph("; ".join(names), label)


def summarise_attendance(meeting: Meeting) -> tuple[list[Part], bool | None]:
    """Return the attendance as a list followed by the quorum, and whether that says that the meeting was quorate."""
    parts: list[Part] = []
    has_members = False
    marks = _mark_uncounted(meeting)
    for part in build_attendance(meeting, marks):
        if isinstance(part, Table):
            has_members = True
            parts += [Paragraph("", part.caption), Bullets(tuple(_format_row(*row) for row in part.rows))]
        elif isinstance(part, Paragraph):
            parts.append(part)
    if not has_members or removed_attendance(meeting):
        return parts, None
    counted = quorum.of_meeting(meeting)
    count, *explanation = counted.sentences
    if marks:
        voters = f"{counted.members} voting member{pluralize(counted.members)}"
        count = f"{counted.present} of {voters} {pluralize(counted.present, 'was,were')} present at the meeting."
    return [*parts, Paragraph(" ".join([count, *explanation]), "Quorum")], counted.met


def _mark_uncounted(meeting: Meeting) -> dict[int, str]:
    """Return why each listed member is missing from the quorum's figures, keyed by membership ID."""
    voters = {presence.person for presence in attendance_rules.of_meeting(meeting)}
    marks = {}
    for attendance in meeting.attendance.select_related("membership"):
        member = attendance.membership
        if attendance.state == Attendance.State.PRESENT:
            if member.person_id not in voters:
                marks[member.pk] = "non-voting"
        elif member.substitute:
            marks[member.pk] = "substitute"
        elif not member.voting:
            marks[member.pk] = "non-voting"
    return marks


def _format_row(member: str, presence: str) -> str:
    """Attendance in person goes without saying, unless the member was also online."""
    presence = presence.lower()
    if "online" not in presence:
        presence = presence.removeprefix("in person").lstrip(",; ")
    return f"{member} ({presence})" if presence else member


def _roles(meeting: Meeting) -> dict[int, str]:
    """Return the chairs and vice-chairs on the day of the meeting, chairs first, keyed by person ID."""
    return _load_roles(meeting.body_id, attendance_rules.day_of(meeting))


@cache_until_changed
def _load_roles(body_id: int, day: date) -> dict[int, str]:
    appointments = Appointment.objects.on(day).filter(body=body_id, post__in=ROLES)
    roles: dict[int, str] = {}
    for person, post in appointments.order_by("post", "pk").values_list("person", "post"):
        roles.setdefault(person, ROLES[post])
    return roles


def _is_named(membership: Membership) -> bool:
    return membership.public_form == Membership.PublicForm.NAME and membership.public_name != membership.anonymous_name


def _member(membership: Membership, roles: dict[int, str], marks: Mapping[int, str]) -> str:
    """Return, for example, “Asha Patel (Chair), Director of Education, Anytown Council”."""
    role = ", ".join(filter(None, (roles.get(membership.person_id), marks.get(membership.pk))))
    name = attendance_rules.display_name(membership) + (f" ({role})" if role else "")
    details = (membership.post_title, membership.person.organisation) if _is_named(membership) else ()
    return ", ".join([name, *(detail for detail in details if detail and ERASED not in detail)])


def _attendee(attendance: Attendance, roles: dict[int, str], marks: Mapping[int, str]) -> str:
    member = _member(attendance.membership, roles, marks)
    return f"{member} (substitute for {attendance.in_place_of.public_name})" if attendance.in_place_of else member


def _withdrawals(meeting: Meeting) -> dict[int, list[int]]:
    """Return the public items for which each named member left the room, keyed by membership ID.

    The minute of an item does not say which unnamed member declared an interest, so this list must not either.
    """
    interests = Interest.objects.current().filter(agenda_item__in=meeting.agenda, left_room=True)
    numbers: dict[int, list[int]] = {}
    for interest in interests.select_related("membership__person", "agenda_item").order_by("agenda_item__number"):
        if _is_named(interest.membership) and not exempt_information.is_private(interest.agenda_item):
            numbers.setdefault(interest.membership_id, []).append(interest.agenda_item.number)
    return numbers


def _presence(attendance: Attendance, left_for_items: list[int]) -> str:
    """Return, for example, “In person, until 2pm; online, from 2:30pm”.

    It never says "throughout", because a member may have left for an interest that is not attributed to them.
    """
    periods = [
        ("online" if period.online else "in person")
        + (f", from {format_time(period.arrived)}" if period.arrived else "")
        + (f", until {format_time(period.left)}" if period.left else "")
        for period in attendance_rules.attendance_periods(attendance)
    ]
    withdrawals = [f"left the room for item {number}" for number in dict.fromkeys(left_for_items)]
    return "; ".join(periods + withdrawals).capitalize()

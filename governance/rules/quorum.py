"""Calculate whether a meeting was quorate for an item, from who was present when it was taken.

The result is never entered by hand. It depends on the terms in force and the type of body: a council committee
counts only those in the room (schedule 12 of the Local Government Act 1972).
"""

from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date, time
from typing import Any

from django.template.defaultfilters import pluralize
from django.utils import timezone

from governance.models import AgendaItem, Body, Decision, Meeting, Membership, Seat, Terms
from governance.rules import attendance, terms_of_reference
from governance.rules.attendance import AttendancePeriod, Eligibility, Presence
from signpost.caching.expiry import has_passed
from signpost.errors import ErrorDetail


@dataclass(frozen=True, slots=True)
class Quorum:
    """The result of a quorum check, as figures and as sentences for display.

    `met` is None if there is no quorum rule, attendance is in signed minutes held elsewhere, or the meeting is in
    the future. `clause` cites the terms of reference.
    """

    present: int
    members: int
    required: int | None
    met: bool | None
    sentences: tuple[str, ...]
    clause: str = ""

    def as_json(self) -> dict[str, Any]:
        return asdict(self) | {"sentences": list(self.sentences)}


def validate_rule(rule: dict[str, Any]) -> list[str]:
    """Validate the structure of a quorum rule.

    For example: `{"at_least": 7, "among_them": [{"seat": "nhs", "at_least": 1}]}`.
    """
    errors: list[str] = (
        []
        if _is_count(rule.get("at_least"))
        else [ErrorDetail("Enter the minimum number of members for a quorum.", code="quorum_minimum_required")]
    )
    among = rule.get("among_them", [])
    if not isinstance(among, list) or not all(
        isinstance(part, dict) and part.get("seat") in Seat.values and _is_count(part.get("at_least")) for part in among
    ):
        return [
            *errors,
            ErrorDetail(
                "Each part of a quorum rule needs a type of seat and a minimum number.", code="quorum_seat_incomplete"
            ),
        ]
    return errors


def validate_rule_achievable(rule: dict[str, Any], *, body: Body, on: date) -> list[str]:
    """Return errors if the body has too few seats on this date to meet a well-formed rule.

    A body with no seats passes, because they may be added later.
    """
    seats = list(
        Membership.objects.on(on).filter(body=body, voting=True, substitute=False).values_list("person", "seat")
    )
    if not seats:
        return []
    people = len({person for person, _ in seats})
    messages = []
    if rule["at_least"] > people:
        messages.append(f"The {body} has {_members(people)} with a vote, so {rule['at_least']} can never be present.")
    for part in rule.get("among_them", []):
        available = sum(seat == part["seat"] for _, seat in seats)
        if part["at_least"] > available:
            label = Seat(part["seat"]).label
            messages.append(
                f"The {body} has {available} with the seat “{label}”, so {part['at_least']} can never be present."
            )
    return [
        ErrorDetail(f"{message} Add the members first, or lower the quorum.", code="quorum_unreachable")
        for message in messages
    ]


def for_item(item: AgendaItem) -> Quorum:
    """Return the quorum for an agenda item, from attendance, interests and the terms in force."""
    return _under_terms(item.meeting, attendance.for_item(item), taken_at=item.taken_at)


def of_meeting(meeting: Meeting, presences: Sequence[Presence] | None = None, *, not_said: int | None = None) -> Quorum:
    """Return the quorum for the meeting as a whole, ignoring arrival and departure times.

    To preview unsaved attendance, pass the voting `presences` and, as `not_said`, the number of members not yet
    marked.
    """
    attendees = attendance.of_meeting(meeting) if presences is None else presences
    throughout = [
        replace(presence, stretches=(AttendancePeriod(online=_is_online(presence)),)) for presence in attendees
    ]
    return _under_terms(
        meeting,
        throughout,
        taken_at=None,
        when="at the meeting",
        not_said=not_said,
        is_preview=presences is not None,
    )


def _is_online(presence: Presence) -> bool:
    """Return whether they attended only online."""
    return all(stretch.online for stretch in presence.stretches)


def _under_terms(
    meeting: Meeting,
    presences: Sequence[Presence],
    *,
    taken_at: time | None,
    when: str = "for this item",
    not_said: int | None = None,
    is_preview: bool = False,
) -> Quorum:
    in_force = terms_of_reference.in_force(meeting.body, attendance.day_of(meeting))
    seats = attendance.get_seat_holders(meeting)
    recorded = attendance.get_recorded_memberships(meeting)
    nothing_recorded = not presences and not recorded and not is_preview
    if not_said is None:
        not_said = len({person for seat, person in seats.items() if seat not in recorded})
    return calculate_quorum(
        setting=Terms.Quorum(in_force.quorum) if in_force else Terms.Quorum.NOT_RECORDED,
        rule=in_force.quorum_rule if in_force else {},
        members=len(set(seats.values())),
        presences=presences,
        taken_at=taken_at,
        in_the_room_only=terms_of_reference.powers_of(in_force).in_the_room_only,
        attendance_elsewhere=nothing_recorded and meeting.body.has_minutes_elsewhere,
        is_to_come=nothing_recorded and not has_passed(meeting.starts_at, timezone.now()),
        not_said=not_said,
        when=when,
        clause=in_force.clause if in_force else "",
    )


def calculate_quorum(
    *,
    setting: Terms.Quorum,
    rule: dict[str, Any],
    members: int,
    presences: Sequence[Presence],
    taken_at: time | None,
    in_the_room_only: bool,
    attendance_elsewhere: bool = False,
    is_to_come: bool = False,
    not_said: int = 0,
    when: str = "for this item",
    clause: str = "",
) -> Quorum:
    """Calculate a quorum from plain values. `presences` holds only voting members and substitutes."""
    assessed = attendance.assess_eligibility(presences, taken_at=taken_at, in_the_room_only=in_the_room_only)
    counted = [presence for presence, standing in assessed if standing is Eligibility.COUNTS]
    present = len({presence.person for presence in counted})
    is_silent = attendance_elsewhere or is_to_come
    sentences = [] if is_silent else [f"{present} of {_members(members)} {_was(present)} present {when}."]
    if not_said and not is_silent:
        sentences.append(f"Attendance has not been recorded for {_members(not_said)}.")
    if taken_at is None and any(standing is Eligibility.NOT_THERE for _, standing in assessed):
        sentences.append("The time of this item is not recorded, so only members who stayed throughout count.")
    sentences.extend(_explain_exclusions(assessed, counted))
    if setting is not Terms.Quorum.RULE:
        sentences.append(
            "The terms of reference set no quorum." if setting is Terms.Quorum.NONE else "The quorum is not recorded."
        )
        return Quorum(present, members, None, None, tuple(sentences), clause)
    sentences.append(describe_rule(rule))
    if attendance_elsewhere:
        sentences.append("Attendance is recorded in the signed minutes, which are held elsewhere.")
    if is_silent:
        return Quorum(present, members, rule["at_least"], None, tuple(sentences), clause)
    missing = _describe_shortfall(rule, counted, present)
    sentences.extend(missing or ["The meeting was quorate."])
    return Quorum(present, members, rule["at_least"], not missing, tuple(sentences), clause)


_LEFT = "declared an interest and left the room for this item."


def _explain_exclusions(assessed: Sequence[tuple[Presence, Eligibility]], counted: Sequence[Presence]) -> list[str]:
    """Explain which attendees do not count and how many were substitutes. This is public, so it names nobody."""

    def people(standing: Eligibility) -> int:
        return len({presence.person for presence, eligibility in assessed if eligibility is standing})

    sentences = []
    if online := people(Eligibility.ONLINE):
        sentences.append(
            f"{_members(online).capitalize()} attended online. Only members in the room count for this board."
        )
    if left := people(Eligibility.LEFT_FOR_IT):
        sentences.append(f"{_members(left).capitalize()} {_LEFT}")
    if barred := people(Eligibility.BARRED):
        sentences.append(
            f"{_members(barred).capitalize()} stayed with a disclosable pecuniary interest and no dispensation, "
            f"and {pluralize(barred, 'does,do')} not count."
        )
    if surplus := people(Eligibility.MEMBER_IS_THERE):
        does = "One substitute does" if surplus == 1 else f"{surplus} substitutes do"
        sentences.append(f"{does} not count, because the member they substitute for was present.")
    if substitutes := len({presence.person for presence in counted if presence.stands_for is not None}):
        sat = "One of them attended" if substitutes == 1 else f"{substitutes} of them attended"
        sentences.append(f"{sat} as a substitute.")
    return sentences


def _describe_shortfall(rule: dict[str, Any], counted: Sequence[Presence], present: int) -> list[str]:
    """Describe any shortfall, in total and by seat."""
    short = rule["at_least"] - present
    missing = [f"The meeting was {_members(short)} short of a quorum."] if short > 0 else []
    for part in rule.get("among_them", []):
        seat_count = sum(presence.seat == part["seat"] for presence in counted)
        label = Seat(part["seat"]).label
        if seat_count == 0:
            missing.append(f"No {label} was present.")
        elif seat_count < part["at_least"]:
            missing.append(f"Only {seat_count} {label} {_was(seat_count)} present, and {part['at_least']} were needed.")
    return missing


def describe_rule(rule: dict[str, Any]) -> str:
    parts = [f"{part['at_least']} {Seat(part['seat']).label}" for part in rule.get("among_them", [])]
    if not parts:
        return f"The quorum is {rule['at_least']}."
    listed = parts[0] if len(parts) == 1 else f"{', '.join(parts[:-1])} and {parts[-1]}"
    return f"The quorum is {rule['at_least']}, including at least {listed}."


def _is_count(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and value >= 1


def _members(count: int) -> str:
    return "one member" if count == 1 else f"{count} members"


def _was(count: int) -> str:
    return pluralize(count, "was,were")


WHO_DECIDED = "Who decided"


def describe_decision_quorum(decision: Decision) -> list[tuple[str, str]]:
    """Return (heading, text) pairs that tell the public who made a decision and with what quorum.

    The text is empty if nothing was recorded. A correction also shows the original quorum. Members who left because
    of an interest are omitted, because the item's interests are shown alongside.
    """
    own = " ".join(sentence for sentence in _recorded(decision) if not sentence.endswith(_LEFT))
    if decision.kind != Decision.Kind.CORRECTION:
        return [(WHO_DECIDED, own)]
    first = Decision.records.for_the_public().get(pk=decision.original.pk)
    if first.quorum == decision.quorum:
        # The figures are the same, or the correction was stored with only the original figures.
        return [(WHO_DECIDED, own)]
    return [("Quorum for the correction", own), ("Quorum for the original decision", " ".join(_recorded(first)))]


def _recorded(decision: Decision) -> list[str]:
    who = attendance.decision_maker_name(decision)
    sentences = decision.quorum.get("sentences", [])
    return [f"{who} decided this.", *sentences] if who else sentences

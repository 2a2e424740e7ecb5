"""The quorum for an item, from who was present when it was taken."""

from datetime import time, timedelta

import pytest
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from governance.bodies.actions import memberships
from governance.meetings.actions import attendance
from governance.models import Attendance, Body, LegalKind, Seat, Terms
from governance.rules import quorum
from governance.rules.attendance import AttendancePeriod, Presence
from governance.rules.quorum import calculate_quorum
from tests.factories.governance import BY, LONG_AGO, attend, board, item, member, save_without_ledger

RULE = {
    "at_least": 3,
    "among_them": [{"seat": Seat.COUNCILLOR, "at_least": 1}, {"seat": Seat.NHS, "at_least": 1}],
}
SEATS = (Seat.COUNCILLOR, Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER)
HALF_PAST_TWO = time(14, 30)


def presences(*seats, **options):
    return [Presence(person=number, seat=seat, **options) for number, seat in enumerate(seats)]


def quorum_for(
    present, *, rule=RULE, taken_at=HALF_PAST_TWO, in_the_room_only=False, setting=Terms.Quorum.RULE, **options
):
    return calculate_quorum(
        setting=setting,
        rule=rule,
        members=4,
        presences=present,
        taken_at=taken_at,
        in_the_room_only=in_the_room_only,
        **options,
    )


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("seats", "met", "expected"),
    [
        (SEATS, True, "The meeting was quorate."),
        ((Seat.COUNCILLOR, Seat.NHS, Seat.SCHOOL), True, "The meeting was quorate."),
        ((Seat.COUNCILLOR, Seat.NHS), False, "The meeting was one member short of a quorum."),
        ((Seat.COUNCILLOR, Seat.SCHOOL, Seat.PARENT_CARER), False, "No NHS representative was present."),
        ((Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER), False, "No councillor was present."),
        ((), False, "The meeting was 3 members short of a quorum."),
    ],
)
def test_a_quorum_counts_members_and_seats(seats, met, expected):
    result = quorum_for(presences(*seats))

    assert result.met is met
    assert expected in result.sentences
    assert (result.present, result.members, result.required) == (len(seats), 4, 3)


@pytest.mark.everyday
def test_rule_is_described():
    assert "The quorum is 3, including at least 1 councillor and 1 NHS representative." in quorum_for([]).sentences


@pytest.mark.everyday
def test_seat_shortfall_is_described():
    rule = {"at_least": 2, "among_them": [{"seat": Seat.COUNCILLOR, "at_least": 2}]}

    result = quorum_for(presences(Seat.COUNCILLOR, Seat.NHS), rule=rule)

    assert result.met is False
    assert "Only 1 councillor was present, and 2 were needed." in result.sentences


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("arrived", "left", "taken_at", "counts"),
    [
        (None, None, HALF_PAST_TWO, True),
        (HALF_PAST_TWO, None, HALF_PAST_TWO, True),
        (time(14, 31), None, HALF_PAST_TWO, False),
        (None, HALF_PAST_TWO, HALF_PAST_TWO, False),
        (None, time(14, 31), HALF_PAST_TWO, True),
        (time(14), time(15), HALF_PAST_TWO, True),
        (None, None, None, True),
        (time(14), None, None, False),
        (None, time(15), None, False),
    ],
)
def test_only_members_present_for_item_count(arrived, left, taken_at, counts):
    result = quorum_for(
        presences(Seat.NHS, stretches=(AttendancePeriod(arrived, left),)), rule={"at_least": 1}, taken_at=taken_at
    )

    assert result.met is counts


@pytest.mark.everyday
def test_a_member_who_left_for_an_interest_does_not_count():
    result = quorum_for([*presences(Seat.COUNCILLOR, Seat.NHS), Presence(7, Seat.SCHOOL, left_for_item=True)])

    assert result.met is False
    assert "One member declared an interest and left the room for this item." in result.sentences


@pytest.mark.everyday
@pytest.mark.parametrize(("in_the_room_only", "met"), [(True, False), (False, True)])
def test_members_online_count_at_a_partnership_and_not_at_a_council_committee(in_the_room_only, met):
    result = quorum_for(
        [*presences(Seat.COUNCILLOR, Seat.NHS), Presence(7, Seat.SCHOOL, (AttendancePeriod(online=True),))],
        in_the_room_only=in_the_room_only,
    )

    assert result.met is met
    sentence = "One member attended online. Only members in the room count for this board."
    assert (sentence in result.sentences) is in_the_room_only


@pytest.mark.everyday
@pytest.mark.parametrize("in_the_room_only", [True, False])
def test_online_member_and_substitute_count_once(in_the_room_only):
    ill, deputy = Presence(1, Seat.NHS, (AttendancePeriod(online=True),)), Presence(2, Seat.NHS, stands_for=1)
    rule = {"at_least": 1, "among_them": [{"seat": Seat.NHS, "at_least": 1}]}

    result = quorum_for([ill, deputy], rule=rule, in_the_room_only=in_the_room_only)

    assert (result.present, result.met) == (1, True)
    assert any("as a substitute" in sentence for sentence in result.sentences) is in_the_room_only


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        (Terms.Quorum.NONE, "The terms of reference set no quorum."),
        (Terms.Quorum.NOT_RECORDED, "The quorum is not recorded."),
    ],
)
def test_no_rule_gives_unknown_result(setting, expected):
    result = quorum_for(presences(*SEATS), setting=setting, rule={})

    assert result.met is None
    assert result.required is None
    assert expected in result.sentences


@pytest.mark.everyday
def test_a_person_in_two_seats_counts_once_and_fills_both():
    twice = [Presence(1, Seat.COUNCILLOR), Presence(1, Seat.NHS), Presence(2, Seat.SCHOOL)]

    result = quorum_for(twice, rule=RULE | {"at_least": 2})

    assert (result.present, result.met) == (2, True)


stretches = st.builds(
    AttendancePeriod, arrived=st.none() | st.times(), left=st.none() | st.times(), online=st.booleans()
)
people = st.builds(
    Presence,
    person=st.integers(0, 6),
    seat=st.sampled_from(Seat.values),
    stretches=st.lists(stretches, min_size=1, max_size=3).map(tuple),
)


@pytest.mark.everyday
@given(st.lists(people, max_size=8), people, st.none() | st.times(), st.booleans())
def test_one_more_member_without_an_interest_never_breaks_a_quorum(present, another, taken_at, in_the_room_only):
    before = quorum_for(present, taken_at=taken_at, in_the_room_only=in_the_room_only)
    after = quorum_for([*present, another], taken_at=taken_at, in_the_room_only=in_the_room_only)

    assert after.present >= before.present
    assert after.met or not before.met


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("rule", "is_well_formed"),
    [
        ({"at_least": 1}, True),
        (RULE, True),
        ({}, False),
        ({"at_least": 0}, False),
        ({"at_least": True}, False),
        ({"at_least": "3"}, False),
        ({"at_least": 3, "among_them": [{"seat": "king", "at_least": 1}]}, False),
        ({"at_least": 3, "among_them": [{"seat": Seat.NHS}]}, False),
        ({"at_least": 3, "among_them": {"seat": Seat.NHS}}, False),
    ],
)
def test_rule_validation(rule, is_well_formed):
    assert (quorum.validate_rule(rule) == []) is is_well_formed


@pytest.mark.django_db
def test_quorum_uses_attendance_interests_and_terms():
    send = board(rule=RULE, seats=SEATS)
    agenda_item = item(send)
    attend(agenda_item, send.clerk, *send.members[:3])

    assert quorum.for_item(agenda_item).met is True

    attendance.declare_interest(agenda_item=agenda_item, membership=send.members[0], by=send.clerk)

    assert quorum.for_item(agenda_item).sentences == (
        "2 of 4 members were present for this item.",
        "Attendance has not been recorded for one member.",
        "One member declared an interest and left the room for this item.",
        "The quorum is 3, including at least 1 councillor and 1 NHS representative.",
        "The meeting was one member short of a quorum.",
        "No councillor was present.",
    )


@pytest.mark.django_db
def test_apologies_observers_and_former_members_do_not_count():
    send = board(rule={"at_least": 1}, seats=[Seat.NHS])
    observer = member(send.body, Seat.OTHER, "Observer", voting=False)
    former = member(send.body, Seat.NHS, "Former member")
    agenda_item = item(send)
    attend(agenda_item, send.clerk, observer, former)
    attendance.record_attendance(
        meeting=agenda_item.meeting, membership=send.members[0], state=Attendance.State.APOLOGIES, by=send.clerk
    )
    former.valid_to = timezone.localdate() - timedelta(days=1)
    save_without_ledger(former)  # validation would reject an end date before their last attendance

    result = quorum.for_item(agenda_item)

    assert (result.present, result.members, result.met) == (0, 1, False)


@pytest.mark.django_db
@pytest.mark.parametrize(("kind", "met"), [(LegalKind.COUNCIL_COMMITTEE, False), (LegalKind.PARTNERSHIP, True)])
def test_the_legal_kind_decides_whether_online_counts(kind, met):
    wellbeing = board("Health and Wellbeing Board", kind=kind, rule={"at_least": 1}, seats=[Seat.NHS])
    agenda_item = item(wellbeing)
    attend(agenda_item, wellbeing.clerk, *wellbeing.members, mode=Attendance.Mode.ONLINE)

    assert quorum.for_item(agenda_item).met is met


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("official_record", "met"), [(Body.OfficialRecord.HERE, False), (Body.OfficialRecord.ELSEWHERE, None)]
)
def test_missing_attendance_is_unknown_if_minutes_are_elsewhere(official_record, met):
    wellbeing = board(rule={"at_least": 1}, seats=[Seat.NHS], official_record=official_record)

    assert quorum.for_item(item(wellbeing)).met is met


@pytest.mark.django_db
def test_interest_applies_to_all_of_a_persons_seats():
    send = board(rule={"at_least": 1, "among_them": [{"seat": Seat.NHS, "at_least": 1}]}, seats=[Seat.COUNCILLOR])
    councillor = send.members[0]
    nurse = memberships.seat_member(person=councillor.person, body=send.body, seat=Seat.NHS, valid_from=LONG_AGO, by=BY)
    agenda_item = item(send)
    attend(agenda_item, send.clerk, councillor, nurse)
    assert quorum.for_item(agenda_item).met

    attendance.declare_interest(agenda_item=agenda_item, membership=councillor, by=send.clerk)

    result = quorum.for_item(agenda_item)
    assert (result.present, result.met) == (0, False)

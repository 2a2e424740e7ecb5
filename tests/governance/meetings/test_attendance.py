"""Test attendance for an item: arrivals and departures, substitutes, interests and dispensations."""

from datetime import date, datetime, time, timedelta

import pytest
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from governance.bodies.actions import appointments, memberships
from governance.bodies.actions import terms as terms_actions
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, attendance, schedule, status
from governance.meetings.admin.attendance_forms import attendance_forms
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import AgendaItem, Attendance, Interest, LedgerEntry, LegalKind, Membership, Post, Seat, Terms
from governance.rules import attendance as attendance_rules
from governance.rules import quorum
from governance.rules.attendance import AttendancePeriod
from tests.errors import raises_code
from tests.factories.governance import BY, LONG_AGO, attend, board, clock, item, member, person

RULE = {"at_least": 2, "among_them": [{"seat": Seat.NHS, "at_least": 1}]}
SEATS = (Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER)
TAKEN_AT = time(14, 30)


@pytest.fixture(scope="module")
def module_data(module_db):
    """A partnership of three, whose members may send substitutes."""
    send = board(rule=RULE, seats=SEATS)
    _replace_terms(send.body, substitutes=True)
    return {"send_board": send}


@pytest.fixture
def agenda_item(send_board):
    """An item from yesterday's meeting, so that all its times are in the past."""
    return item(send_board, days_ago=1)


def _replace_terms(body, kind=LegalKind.PARTNERSHIP, rule=RULE, **terms):
    """Replace the terms of reference from 300 days ago."""
    before = body.terms.get()
    since = timezone.localdate() - timedelta(days=300)
    appointments.end(dated=before, on=since - timedelta(days=1), by=BY)
    return terms_actions.agree_terms(
        body=body,
        legal_kind=kind,
        quorum_setting=Terms.Quorum.RULE,
        quorum_rule=rule,
        valid_from=since,
        by=BY,
        **terms,
    )


def substitute(body, seat=Seat.NHS, name="Stand-in"):
    return memberships.seat_member(
        person=person(name), public_form="seat", body=body, seat=seat, substitute=True, valid_from=LONG_AGO, by=BY
    )


def record_substitute(agenda_item, clerk, membership, place, **kwargs):
    attendance.record_attendance(
        meeting=agenda_item.meeting,
        membership=membership,
        state=Attendance.State.PRESENT,
        in_place_of=place,
        by=clerk,
        **kwargs,
    )


def test_attendance_is_recorded_once_the_meeting_has_begun(send_board):
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(hours=1), by=send_board.clerk
    )

    with raises_code(ActionError, "meeting_not_started"):
        attendance.record_attendance(
            meeting=meeting, membership=send_board.members[0], state=Attendance.State.PRESENT, by=send_board.clerk
        )

    assert not Attendance.objects.exists()


def test_cancelled_meeting_cannot_have_attendance(send_board):
    meeting = item(send_board, held=False).meeting
    status.cancel_meeting(meeting=meeting, reason="Snow.", by=send_board.clerk)

    with raises_code(ActionError, "meeting_called_off"):
        attendance.record_attendance(
            meeting=meeting, membership=send_board.members[0], state=Attendance.State.PRESENT, by=send_board.clerk
        )


@pytest.mark.parametrize(
    ("taken_at", "counts"), [(time(14, 10), True), (TAKEN_AT, False), (time(14, 55), True), (time(15, 5), False)]
)
def test_returning_member_counts_only_while_present(send_board, agenda_item, taken_at, counts):
    nurse, head, _ = send_board.members
    attend(agenda_item, send_board.clerk, head)
    attendance.record_attendance(
        meeting=agenda_item.meeting,
        membership=nurse,
        state=Attendance.State.PRESENT,
        left_at=time(14, 20),
        came_back=[AttendancePeriod(time(14, 50), time(15))],
        by=send_board.clerk,
    )

    attendance.record_item_time(agenda_item=agenda_item, taken_at=taken_at, by=send_board.clerk)
    agenda_item.refresh_from_db()

    result = quorum.for_item(agenda_item)
    assert (result.met, nurse in attendance_rules.entitled_members(agenda_item)) == (counts, counts)
    assert ("No NHS representative was present." in result.sentences) is not counts


def test_only_the_item_for_which_a_member_was_gone_is_inquorate(send_board):
    strategy = item(send_board, days_ago=1)
    plan = agenda.list_item(
        meeting=strategy.meeting, title="The plan", urgent_reason="Schools wait for it.", by=send_board.clerk
    )
    attend(strategy, send_board.clerk, *send_board.members, left_at=None)
    attendance.declare_interest(agenda_item=strategy, membership=send_board.members[0], by=send_board.clerk)

    assert quorum.for_item(strategy).met is False
    assert "No NHS representative was present." in quorum.for_item(strategy).sentences
    assert quorum.for_item(plan).met is True


def test_withdrawn_interest_has_no_effect(send_board, agenda_item):
    attend(agenda_item, send_board.clerk, *send_board.members)
    entered = attendance.declare_interest(
        agenda_item=agenda_item, membership=send_board.members[0], by=send_board.clerk
    )
    with raises_code(ActionError, "reason_required"):
        attendance.withdraw_interest(interest=entered, reason=" ", by=send_board.clerk)
    with raises_code(ActionError, "not_clerk"):
        attendance.withdraw_interest(interest=entered, reason="Wrong member.", by=send_board.chair)

    attendance.withdraw_interest(interest=entered, reason="Entered for the wrong member.", by=send_board.clerk)

    assert send_board.members[0] in attendance_rules.entitled_members(agenda_item)
    assert not agenda_item.interests.current().exists()
    entry = LedgerEntry.objects.latest("seq")
    assert entry.action == "interest.taken_back"
    with raises_code(ActionError, "interest_already_withdrawn"):
        attendance.withdraw_interest(interest=entered, reason="Again.", by=send_board.clerk)

    attendance.declare_interest(agenda_item=agenda_item, membership=send_board.members[0], by=send_board.clerk)
    assert send_board.members[0] not in attendance_rules.entitled_members(agenda_item)


@pytest.mark.parametrize(
    ("stretches", "code"),
    [
        ([AttendancePeriod(time(14, 10))], "return_times_incomplete"),
        ([AttendancePeriod(time(14, 10), time(14))], "left_before_arrival"),
    ],
)
def test_stretches_are_in_order(send_board, agenda_item, stretches, code):
    with raises_code(ActionError, code):
        attendance.record_attendance(
            meeting=agenda_item.meeting,
            membership=send_board.members[0],
            state=Attendance.State.PRESENT,
            came_back=stretches,
            by=send_board.clerk,
        )


def test_return_must_follow_departure(send_board, agenda_item):
    with raises_code(ActionError, "returned_before_leaving"):
        attendance.record_attendance(
            meeting=agenda_item.meeting,
            membership=send_board.members[0],
            state=Attendance.State.PRESENT,
            left_at=time(15),
            came_back=[AttendancePeriod(time(14, 30))],
            by=send_board.clerk,
        )


def test_substitute_counts_in_absent_members_seat(send_board, agenda_item):
    nurse, head, _ = send_board.members
    deputy = substitute(send_board.body, seat=Seat.OTHER)
    attend(agenda_item, send_board.clerk, head)

    record_substitute(agenda_item, send_board.clerk, deputy, nurse)

    result = quorum.for_item(agenda_item)
    assert (result.present, result.members, result.met) == (2, 3, True)
    assert "One of them attended as a substitute." in result.sentences
    assert attendance_rules.entitled_members(agenda_item) == [head, deputy]


def test_substitute_does_not_count_if_member_is_present(send_board, agenda_item):
    nurse, head, _ = send_board.members
    deputy = substitute(send_board.body)
    attend(agenda_item, send_board.clerk, nurse, head)

    record_substitute(agenda_item, send_board.clerk, deputy, nurse)

    result = quorum.for_item(agenda_item)
    assert result.present == 2
    assert "One substitute does not count, because the member they substitute for was present." in result.sentences
    assert deputy not in attendance_rules.entitled_members(agenda_item)


def test_a_substitute_takes_over_from_a_member_who_leaves(send_board, agenda_item):
    nurse, head, _ = send_board.members
    deputy = substitute(send_board.body)
    attend(agenda_item, send_board.clerk, head)
    attend(agenda_item, send_board.clerk, nurse, left_at=time(14, 20))
    record_substitute(agenda_item, send_board.clerk, deputy, nurse, arrived_at=time(14, 20))

    attendance.record_item_time(agenda_item=agenda_item, taken_at=TAKEN_AT, by=send_board.clerk)
    agenda_item.refresh_from_db()

    assert attendance_rules.entitled_members(agenda_item) == [head, deputy]


def test_substitute_must_name_member(send_board, agenda_item):
    with raises_code(ActionError, "substituted_member_required"):
        record_substitute(agenda_item, send_board.clerk, substitute(send_board.body), None)


def test_each_member_has_one_substitute_at_most(send_board, agenda_item):
    nurse = send_board.members[0]
    record_substitute(agenda_item, send_board.clerk, substitute(send_board.body), nurse)

    with raises_code(ActionError, "already_substituted"):
        record_substitute(agenda_item, send_board.clerk, substitute(send_board.body, name="Another"), nurse)


def test_member_cannot_be_substitute(send_board, agenda_item):
    nurse, head, _ = send_board.members

    with raises_code(ActionError, "not_a_substitute"):
        record_substitute(agenda_item, send_board.clerk, head, nurse)


@pytest.mark.django_db
def test_terms_must_allow_substitutes():
    forum = board("Forum", rule=RULE, seats=SEATS)
    deputy = substitute(forum.body)

    with raises_code(ActionError, "substitutes_not_allowed"):
        record_substitute(item(forum), forum.clerk, deputy, forum.members[0])


def committee():
    return board(
        "Health Board", kind=LegalKind.COUNCIL_COMMITTEE, rule={"at_least": 2}, seats=(Seat.COUNCILLOR, Seat.NHS)
    )


def declare(agenda_item, clerk, membership, **kwargs):
    return attendance.declare_interest(
        agenda_item=agenda_item,
        membership=membership,
        kind=Interest.Kind.PECUNIARY,
        left_room=False,
        by=clerk,
        **kwargs,
    )


@pytest.mark.django_db
def test_a_pecuniary_interest_without_a_dispensation_bars_a_councillor_who_stays():
    council = committee()
    agenda_item = item(council)
    attend(agenda_item, council.clerk, *council.members)

    declare(agenda_item, council.clerk, council.members[0])

    result = quorum.for_item(agenda_item)
    assert result.met is False
    assert (
        "One member stayed with a disclosable pecuniary interest and no dispensation, and does not count."
        in result.sentences
    )
    assert attendance_rules.entitled_members(agenda_item) == [council.members[1]]


@pytest.mark.django_db
def test_a_dispensation_of_the_monitoring_officer_lets_them_take_part():
    council = committee()
    agenda_item = item(council)
    attend(agenda_item, council.clerk, *council.members)
    officer = person("The monitoring officer")
    granted = {"dispensation": "To vote on the strategy, until May 2027.", "dispensation_by": officer}
    with raises_code(ActionError, "grantor_not_monitoring_officer"):
        declare(agenda_item, council.clerk, council.members[0], **granted)

    appointments.appoint(person=officer, body=None, post=Post.MONITORING_OFFICER, valid_from=LONG_AGO, by=BY)
    declare(agenda_item, council.clerk, council.members[0], **granted)

    assert quorum.for_item(agenda_item).met is True


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("kwargs", "code"),
    [
        ({"dispensation": "To vote."}, "dispensation_grantor_required"),
        ({"dispensation_by": True}, "dispensation_details_required"),
    ],
)
def test_dispensation_needs_grantor_and_details(kwargs, code):
    council = committee()
    if "dispensation_by" in kwargs:
        kwargs = {"dispensation_by": person("The monitoring officer")}

    with raises_code(ActionError, code):
        declare(item(council), council.clerk, council.members[0], **kwargs)


def test_interest_requires_membership_on_meeting_date(send_board, agenda_item):
    later = member(send_board.body, Seat.VOLUNTARY, "Not yet", valid_from=timezone.localdate() + timedelta(days=1))

    with raises_code(ActionError, "not_a_member_on_date"):
        attendance.declare_interest(agenda_item=agenda_item, membership=later, by=send_board.clerk)


def test_roll_describes_each_members_status(send_board, agenda_item):
    nurse, head, parent = send_board.members
    observer = member(send_board.body, Seat.OTHER, "Watching", voting=False)
    attend(agenda_item, send_board.clerk, nurse, head, observer)
    attendance.record_attendance(
        meeting=agenda_item.meeting, membership=parent, state=Attendance.State.APOLOGIES, by=send_board.clerk
    )
    attendance.declare_interest(agenda_item=agenda_item, membership=head, by=send_board.clerk)
    silent = substitute(send_board.body)

    descriptions = {line.membership: line.sentence for line in attendance_rules.roll(agenda_item)}

    assert descriptions == {
        nurse: "Counts towards the quorum and may vote.",
        head: "Declared an interest and left for this item.",
        parent: "Apologies.",
        observer: "Present, but not a voting member.",
        silent: "Not recorded.",
    }


def test_unrecorded_attendance_is_not_absence(send_board, agenda_item):
    attend(agenda_item, send_board.clerk, send_board.members[0])

    assert "Attendance has not been recorded for 2 members." in quorum.of_meeting(agenda_item.meeting).sentences


def test_before_a_meeting_its_quorum_is_only_the_rule(send_board):
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=1), by=send_board.clerk
    )
    listed = agenda.list_item(meeting=meeting, title="The strategy", by=send_board.clerk)

    for result in (quorum.of_meeting(meeting), quorum.for_item(listed)):
        assert result.met is None
        assert result.sentences == ("The quorum is 2, including at least 1 NHS representative.",)


def test_attendance_is_locked_once_minutes_are_confirmed(send_board, agenda_item):
    meeting = agenda_item.meeting
    minutes = minutes_actions.write_minutes(meeting=meeting, text="All came.", by=send_board.clerk)
    next_one = item(send_board).meeting
    minutes_actions.confirm_minutes(minutes=minutes, at_meeting=next_one, by=send_board.clerk)

    with raises_code(ActionError, "minutes_confirmed"):
        attend(agenda_item, send_board.clerk, send_board.members[0])


def test_person_with_two_seats_counts_once(send_board, agenda_item):
    nurse = send_board.members[0]
    twice = memberships.seat_member(
        person=nurse.person, body=send_board.body, seat=Seat.COUNCILLOR, valid_from=LONG_AGO, by=BY
    )
    attend(agenda_item, send_board.clerk, nurse, twice)

    assert len(attendance_rules.entitled_members(agenda_item)) == 1


def test_nobody_declares_an_interest_at_a_meeting_that_was_cancelled(send_board):
    listed = item(send_board, held=False)
    status.cancel_meeting(meeting=listed.meeting, reason="Snow.", by=send_board.clerk)

    with raises_code(ActionError, "meeting_called_off"):
        attendance.declare_interest(agenda_item=listed, membership=send_board.members[0], by=send_board.clerk)
    with raises_code(ActionError, "meeting_called_off"):
        attendance.record_item_time(agenda_item=listed, taken_at=TAKEN_AT, by=send_board.clerk)


@pytest.mark.parametrize(
    ("form", "says"),
    [
        (Membership.PublicForm.SEAT, "One member declared an interest and stayed. They had a dispensation."),
        (Membership.PublicForm.NAME, "Dispensation: For Sam of Elm Street."),
    ],
)
def test_dispensation_text_is_public_only_for_named_members(send_board, agenda_item, form, says):
    seat = memberships.seat_member(
        person=person("Sam"), body=send_board.body, seat=Seat.OTHER, public_form=form, valid_from=LONG_AGO, by=BY
    )
    interest = Interest(
        agenda_item=agenda_item, membership=seat, left_room=False, dispensation="For Sam of Elm Street", nature="A shop"
    )

    assert says in attendance_rules.describe_interest(interest)
    assert ("Elm Street" in attendance_rules.describe_interest(interest)) == (form == Membership.PublicForm.NAME)


def evening_item(send, *, begins=time(19)):
    """Return an item from a meeting two evenings ago, so that times after midnight are always in the past."""
    evening = timezone.localtime() - timedelta(days=2)
    meeting = schedule.schedule_meeting(
        body=send.body,
        starts_at=evening.replace(hour=begins.hour, minute=begins.minute, second=0, microsecond=0),
        in_the_past=True,
        by=send.clerk,
    )
    listed = agenda.list_item(meeting=meeting, title="The budget", by=send.clerk)
    status.hold_meeting(meeting=meeting, by=send.clerk)
    return AgendaItem.objects.get(pk=listed.pk)


@pytest.mark.parametrize(
    ("begins", "taken_at"), [(time(14), time(13, 45)), (time(19), time(6)), (time(9), time(0, 30)), (time(9), time(8))]
)
def test_an_item_is_not_taken_before_its_meeting_began(send_board, begins, taken_at):
    item = evening_item(send_board, begins=begins)

    with raises_code(ActionError, "taken_before_start"):
        attendance.record_item_time(agenda_item=item, taken_at=taken_at, by=send_board.clerk)

    attendance.record_item_time(agenda_item=item, taken_at=begins, by=send_board.clerk)


def test_a_meeting_goes_on_past_midnight(send_board):
    """A member who left at 00:20 counts at 23:50 and 00:10 but not at 00:30. One who returned at 00:25 does."""
    item = evening_item(send_board)
    nurse, school, parent = send_board.members
    attend(item, send_board.clerk, school, left_at=time(0, 20))
    attend(item, send_board.clerk, parent, arrived_at=time(18, 50))
    attendance.record_attendance(
        meeting=item.meeting,
        membership=nurse,
        state=Attendance.State.PRESENT,
        left_at=time(23, 40),
        came_back=[AttendancePeriod(time(0, 25), time(1))],
        by=send_board.clerk,
    )

    def counted(taken_at):
        attendance.record_item_time(agenda_item=item, taken_at=taken_at, by=send_board.clerk)
        item.refresh_from_db()
        return {each.pk for each in attendance_rules.entitled_members(item)}

    assert counted(time(19, 5)) == {nurse.pk, school.pk, parent.pk}
    assert counted(time(23, 50)) == counted(time(0, 10)) == {school.pk, parent.pk}
    assert counted(time(0, 30)) == {nurse.pk, parent.pk}


@pytest.mark.parametrize(("arrived", "left", "is_right"), [("23:10", "00:20", True), ("00:20", "23:10", False)])
def test_the_form_reads_times_past_midnight_in_the_same_order(send_board, arrived, left, is_right):
    member = send_board.members[0]
    data = {"state": "present", "mode": "in_room", "arrived_at": arrived, "left_at": left}
    rows = attendance_forms(
        evening_item(send_board).meeting, {f"member-{member.pk}-{name}": data[name] for name in data}
    )

    assert next(row for row in rows if row.membership == member).is_valid() is is_right


@pytest.mark.parametrize(
    ("kwargs", "code"),
    [
        ({"left_at": time(18)}, "left_before_start"),
        ({"arrived_at": time(0, 30), "left_at": time(23)}, "left_before_arrival"),
        ({"left_at": time(0, 30), "came_back": [AttendancePeriod(time(23))]}, "returned_before_leaving"),
    ],
)
def test_times_past_midnight_are_in_order(send_board, kwargs, code):
    item = evening_item(send_board)

    with raises_code(ActionError, code):
        attendance.record_attendance(
            meeting=item.meeting,
            membership=send_board.members[0],
            state=Attendance.State.PRESENT,
            by=send_board.clerk,
            **kwargs,
        )


@pytest.mark.everyday
@given(begins=st.times(), passed=st.timedeltas(timedelta(), timedelta(hours=24)))
def test_since_start_matches_elapsed_time(begins, passed):
    """This holds until midnight, or until 06:00 for a meeting that starts at noon or later."""
    at = datetime.combine(date(2026, 6, 1), begins) + passed
    ends = datetime.combine(date(2026, 6, 2), time(6) if begins >= time(12) else time())

    if at < ends:
        assert attendance_rules.since_start(at.time(), begins) == passed


def test_snapshot_before_midnight_precedes_item_after_midnight(send_board):
    item = evening_item(send_board)
    attendance.record_item_time(agenda_item=item, taken_at=time(0, 30), by=send_board.clerk)
    item.refresh_from_db()
    midnight = item.meeting.starts_at + timedelta(hours=5)

    assert not attendance_rules.is_after_item(midnight + timedelta(minutes=29), item)
    assert attendance_rules.is_after_item(midnight + timedelta(minutes=31), item)


def test_future_times_are_rejected(send_board):
    afternoon = timezone.localtime().replace(hour=16, minute=29, second=30)
    with clock(afternoon - timedelta(days=1)):
        meeting = schedule.schedule_meeting(
            body=send_board.body, starts_at=afternoon.replace(hour=14, minute=0, second=0), by=send_board.clerk
        )
        listed = agenda.list_item(meeting=meeting, title="The strategy", by=send_board.clerk)
    with clock(afternoon):
        status.hold_meeting(meeting=meeting, by=send_board.clerk)
        agenda_item = AgendaItem.objects.get(pk=listed.pk)
        for times in ({"arrived_at": time(23)}, {"left_at": time(23)}):
            with raises_code(ActionError, "time_in_future"):
                attend(agenda_item, send_board.clerk, send_board.members[0], **times)
        with raises_code(ActionError, "time_in_future"):
            attendance.record_item_time(agenda_item=agenda_item, taken_at=time(23, 58), by=send_board.clerk)
        attendance.record_item_time(agenda_item=agenda_item, taken_at=time(16, 29), by=send_board.clerk)


@pytest.mark.parametrize(("arrived", "counts"), [(time(18, 50), True), (time(19), True), (time(19, 1), False)])
def test_member_arriving_at_start_counts_as_present(send_board, arrived, counts):
    """This includes an item with no recorded time."""
    item = evening_item(send_board)

    attend(item, send_board.clerk, send_board.members[0], arrived_at=arrived)

    assert [each.pk for each in attendance_rules.entitled_members(item)] == [send_board.members[0].pk] * counts

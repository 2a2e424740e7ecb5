"""Scheduling meetings and editing their agendas."""

from datetime import UTC, datetime, time, timedelta

import pytest
from django.utils import timezone

from governance.approvals import public as route_steps
from governance.approvals.actions import submit
from governance.core.ledger import chain
from governance.decisions.actions import confirm, duty_overrides
from governance.decisions.actions import record as record_actions
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.meetings import papers as meeting_papers
from governance.meetings import public
from governance.meetings.actions import (
    action_items,
    attendance,
    papers,
    private_session,
    schedule,
    status,
    unfinished_business,
    work_programme,
)
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions.external import record_past_meeting
from governance.meetings.admin.agenda.actions import AgendaItemForm
from governance.models import (
    Access,
    AgendaItem,
    Attendance,
    Interest,
    LedgerEntry,
    Meeting,
    Route,
    Seat,
    Submission,
)
from governance.rules import dates
from governance.rules.notice_periods import LONDON
from governance.states import EditionState, MeetingState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import attend, clock, item, member, record


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def schedule_in(send, **later):
    from_now = timedelta(**later)
    in_the_past = from_now < timedelta()
    starts_at = making.recent_start_time() if in_the_past else timezone.now() + from_now
    return schedule.schedule_meeting(body=send.body, starts_at=starts_at, in_the_past=in_the_past, by=send.clerk)


@pytest.mark.parametrize("post", ["lead", "chair"])
def test_only_clerk_schedules(send_board, post):
    with raises_code(ActionError, "not_clerk"):
        schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now(), by=getattr(send_board, post))

    assert not Meeting.objects.exists()
    assert schedule_in(send_board, days=1).state == MeetingState.SCHEDULED


def test_a_meeting_is_held_once_it_has_begun(send_board):
    with raises_code(ActionError, "meeting_not_started"):
        status.hold_meeting(meeting=schedule_in(send_board, hours=1), by=send_board.clerk)

    assert (
        status.hold_meeting(meeting=schedule_in(send_board, hours=-1), by=send_board.clerk).state == MeetingState.HELD
    )


@pytest.mark.parametrize("act", [status.cancel_meeting, status.mark_inquorate])
def test_a_meeting_is_called_off_with_a_reason_and_before_it_was_held(send_board, act):
    meeting = schedule_in(send_board, hours=-1)
    with raises_code(ActionError, "reason_required"):
        act(meeting=meeting, reason=" ", by=send_board.clerk)

    status.hold_meeting(meeting=meeting, by=send_board.clerk)

    with raises_code(ActionError, "invalid_meeting_transition"):
        act(meeting=meeting, reason="Snow.", by=send_board.clerk)


def test_items_are_numbered_in_order_and_take_the_editions_title(send_board, submission):
    meeting = schedule_in(send_board, days=1)

    agenda_actions.list_item(meeting=meeting, title="Apologies", by=send_board.clerk)
    strategy = agenda_actions.list_item(meeting=meeting, submission=submission, by=send_board.clerk)

    submission.refresh_from_db()
    assert (strategy.number, strategy.title) == (2, "Strategy 2026")
    assert submission.state == SubmissionState.SCHEDULED


def test_an_edition_is_on_one_agenda_of_the_body_it_waits_for(send_board, wellbeing, submission):
    with raises_code(ActionError, "submitted_to_other_body"):
        agenda_actions.list_item(meeting=schedule_in(wellbeing, days=1), submission=submission, by=wellbeing.clerk)

    agenda_actions.list_item(meeting=schedule_in(send_board, days=1), submission=submission, by=send_board.clerk)

    with raises_code(ActionError, "submission_not_waiting"):
        agenda_actions.list_item(meeting=schedule_in(send_board, days=2), submission=submission, by=send_board.clerk)


def test_deferred_submission_is_listed_only_after_confirmation(send_board, submission):
    put_off, next_one = (
        record(send_board, item(send_board, submission), Outcome.DEFERRED),
        schedule_in(send_board, days=1),
    )
    with raises_code(ActionError, "decision_unconfirmed"):
        agenda_actions.list_item(meeting=next_one, submission=submission, by=send_board.clerk)

    making.settle(send_board, put_off)

    assert agenda_actions.list_item(meeting=next_one, submission=submission, by=send_board.clerk)


def test_nothing_is_added_to_the_agenda_of_a_meeting_that_was_held(send_board):
    held = item(send_board).meeting
    held = papers.publish_papers(meeting=held, by=send_board.clerk)

    with raises_code(ActionError, "urgent_reason_required_after_meeting"):
        agenda_actions.list_item(meeting=held, title="One more thing", by=send_board.clerk)


def test_item_added_to_backdated_meeting_needs_no_urgency(send_board):
    held = item(send_board, days_ago=30).meeting

    forgotten = agenda_actions.list_item(meeting=held, title="The budget", by=send_board.clerk)

    assert (forgotten.number, forgotten.urgent_reason) == (2, "")


def test_recording_attendance_again_replaces_it(send_board):
    seat = member(send_board.body, Seat.NHS, "A member")
    agenda_item = item(send_board)
    attend(agenda_item, send_board.clerk, seat)

    attendance.record_attendance(
        meeting=agenda_item.meeting, membership=seat, state=Attendance.State.APOLOGIES, by=send_board.clerk
    )

    assert Attendance.objects.get().state == Attendance.State.APOLOGIES
    assert Attendance.history.count() == 2


def test_attendance_validates_membership_and_times(send_board, wellbeing):
    agenda_item = item(send_board, days_ago=1)
    stranger = member(wellbeing.body, Seat.NHS, "Somebody else")
    future = member(send_board.body, Seat.NHS, "Not yet", valid_from=timezone.localdate() + timedelta(days=1))
    seat = member(send_board.body, Seat.NHS, "A member")

    for other in (stranger, future):
        with raises_code(ActionError, "not_a_member_on_date"):
            attend(agenda_item, send_board.clerk, other)
    with raises_code(ActionError, "left_before_arrival"):
        attend(agenda_item, send_board.clerk, seat, arrived_at=time(15), left_at=time(14))
    attend(agenda_item, send_board.clerk, seat, arrived_at=time(14), left_at=time(15))


def test_interests_are_of_members_of_the_body(send_board, wellbeing):
    agenda_item = item(send_board)
    with raises_code(ActionError, "not_a_member"):
        attendance.declare_interest(
            agenda_item=agenda_item, membership=member(wellbeing.body, Seat.NHS, "Somebody else"), by=send_board.clerk
        )

    seat = member(send_board.body, Seat.NHS, "A member")
    attendance.declare_interest(agenda_item=agenda_item, membership=seat, by=send_board.clerk)
    attendance.declare_interest(agenda_item=agenda_item, membership=seat, left_room=False, by=send_board.clerk)

    assert not Interest.objects.get().left_room


def test_item_time_is_locked_after_confirmation(send_board):
    agenda_item = item(send_board, days_ago=1)
    decision = record(send_board, agenda_item)
    attendance.record_item_time(agenda_item=agenda_item, taken_at=time(14, 30), by=send_board.clerk)

    confirm.confirm_decision(decision=decision, by=send_board.chair)

    with raises_code(ActionError, "decision_confirmed"):
        attendance.record_item_time(agenda_item=agenda_item, taken_at=time(15), by=send_board.clerk)


def test_past_meeting_must_be_flagged_as_past(send_board):
    long_ago = timezone.now() - timedelta(days=2)
    with raises_code(ActionError, "date_in_past"):
        schedule.schedule_meeting(body=send_board.body, starts_at=long_ago, by=send_board.clerk)

    entered = schedule.schedule_meeting(body=send_board.body, starts_at=long_ago, in_the_past=True, by=send_board.clerk)

    assert status.hold_meeting(meeting=entered, by=send_board.clerk).state == MeetingState.HELD
    with raises_code(ActionError, "held_date_in_future"):
        schedule.schedule_meeting(
            body=send_board.body, starts_at=timezone.now() + timedelta(days=2), in_the_past=True, by=send_board.clerk
        )


def test_duplicate_meeting_is_rejected_unless_called_off(send_board):
    meeting = schedule_in(send_board, days=1)
    again = {"body": send_board.body, "starts_at": meeting.starts_at, "by": send_board.clerk}
    with raises_code(ActionError, "duplicate_meeting"):
        schedule.schedule_meeting(**again)

    status.cancel_meeting(meeting=meeting, reason="The wrong room.", by=send_board.clerk)

    assert schedule.schedule_meeting(**again)


def test_item_numbers_are_unique(send_board):
    meeting = schedule_in(send_board, days=1)
    agenda_actions.list_item(meeting=meeting, title="Apologies", number=3, by=send_board.clerk)

    with raises_code(ActionError, "item_number_taken"):
        agenda_actions.list_item(meeting=meeting, title="Minutes", number=3, by=send_board.clerk)

    assert agenda_actions.list_item(meeting=meeting, title="Minutes", by=send_board.clerk).number == 4


def test_historic_meeting_takes_no_decisions(send_board, submission):
    with chain.write_transaction():
        reported = record_past_meeting(
            body=send_board.body, day=timezone.localdate() - timedelta(days=99), by=send_board.clerk
        )
    spoken_of = agenda_actions.list_item(
        meeting=reported,
        title="Priorities",
        recommendation="To note.",
        edition=submission.passage.edition,
        by=send_board.clerk,
    )

    with raises_code(ActionError, "historic_meeting"):
        agenda_actions.list_item(meeting=reported, submission=submission, by=send_board.clerk)
    with pytest.raises(ActionError):
        record(send_board, spoken_of)
    with pytest.raises(ActionError):
        status.hold_meeting(meeting=reported, by=send_board.clerk)
    assert route_steps.get_route_steps(submission.passage.edition)[0].detail == "Historical record"


def called_off(send, submission, by_what=status.cancel_meeting):
    """Return a called-off meeting with the submission and an ordinary item on its agenda."""
    meeting = item(send, submission, held=False).meeting
    agenda_actions.list_item(meeting=meeting, title="Apologies", by=send.clerk)
    return by_what(meeting=meeting, reason="Snow.", by=send.clerk)


@pytest.mark.parametrize("act", [status.cancel_meeting, status.mark_inquorate])
def test_outstanding_items_are_carried_forward(send_board, submission, act):
    meeting, onto = called_off(send_board, submission, act), schedule_in(send_board, days=7)
    agenda_actions.list_item(meeting=onto, title="Apologies", by=send_board.clerk)

    moved = unfinished_business.carry_forward(meeting=meeting, onto=onto, by=send_board.clerk)

    meeting.refresh_from_db()
    submission.refresh_from_db()
    assert [(each.title, each.number, each.submission) for each in moved] == [("The strategy", 2, submission)]
    assert (meeting.continued_as, submission.state) == (onto, SubmissionState.SCHEDULED)
    with raises_code(ActionError, "items_already_moved"):
        unfinished_business.carry_forward(meeting=meeting, onto=onto, by=send_board.clerk)


def test_carry_forward_needs_unpublished_meeting_of_same_body(send_board, wellbeing, submission):
    meeting = called_off(send_board, submission)

    with raises_code(ActionError, "meeting_of_other_body"):
        unfinished_business.carry_forward(meeting=meeting, onto=schedule_in(wellbeing, days=7), by=send_board.clerk)
    with raises_code(ActionError, "target_meeting_not_scheduled"):
        unfinished_business.carry_forward(meeting=meeting, onto=item(send_board).meeting, by=send_board.clerk)
    with raises_code(ActionError, "items_not_movable"):
        unfinished_business.carry_forward(
            meeting=schedule_in(send_board, days=1), onto=schedule_in(send_board, days=7), by=send_board.clerk
        )


def test_carry_forward_to_new_meeting_is_atomic(send_board, submission):
    meeting, soon = called_off(send_board, submission), timezone.now() + timedelta(days=40)
    schedule.schedule_meeting(body=send_board.body, starts_at=soon, by=send_board.clerk)
    assert unfinished_business.validate_carry_forward_to_new_meeting(
        meeting=meeting, starts_at=soon, by=send_board.lead
    )
    with raises_code(ActionError, "duplicate_meeting"):
        unfinished_business.carry_forward_to_new_meeting(meeting=meeting, starts_at=soon, by=send_board.clerk)
    assert Meeting.objects.count() == 2

    new_meeting = unfinished_business.carry_forward_to_new_meeting(
        meeting=meeting, starts_at=soon + timedelta(hours=1), by=send_board.clerk
    )

    submission.refresh_from_db()
    assert [each.title for each in new_meeting.agenda.order_by("number")] == ["Apologies", "The strategy"]
    assert (submission.state, new_meeting.place) == (SubmissionState.SCHEDULED, meeting.place)
    with raises_code(ActionError, "items_already_moved"):
        unfinished_business.carry_forward_to_new_meeting(
            meeting=meeting, starts_at=soon + timedelta(hours=2), by=send_board.clerk
        )


def test_carry_forward_needs_outstanding_items(send_board):
    meeting = status.cancel_meeting(meeting=schedule_in(send_board, days=7), reason="Snow.", by=send_board.clerk)

    assert "no_outstanding_items" in error_codes(
        unfinished_business.validate_carry_forward_to_new_meeting(meeting=meeting, by=send_board.clerk)
    )


def test_nothing_is_decided_at_a_meeting_that_was_called_off(send_board, submission):
    agenda_item = called_off(send_board, submission).agenda.get(submission=submission)

    with raises_code(ActionError, "meeting_called_off"):
        record(send_board, agenda_item)


def test_a_postponed_meeting_takes_its_agenda_along(send_board, submission):
    meeting = item(send_board, submission, held=False).meeting
    later = timezone.now() + timedelta(days=7)

    put_off = status.postpone_meeting(
        meeting=meeting, starts_at=later, reason="The hall is closed.", by=send_board.clerk
    )

    meeting.refresh_from_db()
    assert (meeting.state, meeting.continued_as) == (MeetingState.POSTPONED, put_off)
    assert put_off.agenda.get().submission == submission
    with raises_code(ActionError, "new_date_too_early"):
        status.postpone_meeting(meeting=put_off, starts_at=timezone.now(), reason="Again.", by=send_board.clerk)


def test_item_time_is_ignored_when_meeting_is_called_off(send_board, submission):
    to_come = agenda_actions.list_item(meeting=schedule_in(send_board, days=7), title="The plan", by=send_board.clerk)
    with raises_code(ActionError, "meeting_not_started"):
        attendance.record_item_time(agenda_item=to_come, taken_at=time(18, 10), by=send_board.clerk)
    began = item(send_board, submission, held=False)
    begins = timezone.localtime(began.meeting.starts_at).time()
    attendance.record_item_time(agenda_item=began, taken_at=begins, by=send_board.clerk)

    status.mark_inquorate(meeting=began.meeting, reason="Three came.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED


def adjourn_then_record_time(send, submission):
    """Adjourn a meeting, then record that its item was taken. Return the item and the new meeting."""
    strategy = item(send, submission)
    onto = status.adjourn_meeting(
        meeting=strategy.meeting, starts_at=timezone.now() + timedelta(days=7), reason="It is late.", by=send.clerk
    )
    begins = timezone.localtime(strategy.meeting.starts_at).time()
    return attendance.record_item_time(agenda_item=strategy, taken_at=begins, by=send.clerk), onto


def test_item_decided_before_adjournment_must_be_removed_from_new_agenda(send_board, submission):
    taken, onto = adjourn_then_record_time(send_board, submission)
    record(send_board, taken)
    with raises_code(ActionError, "item_decided_before_adjournment"):
        papers.publish_papers(meeting=onto, by=send_board.clerk)

    agenda_actions.remove_item(agenda_item=onto.agenda.get(), reason="It was decided.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.DECIDED


def test_item_deferred_before_adjournment_is_decided_at_new_meeting(send_board, submission):
    taken, onto = adjourn_then_record_time(send_board, submission)
    put_off = record(send_board, taken, Outcome.DEFERRED, wording="Put off to the next meeting.")
    papers.publish_papers(meeting=onto, short_notice_reason="It goes on.", by=send_board.clerk)
    making.settle(send_board, put_off)

    with clock(onto.starts_at + timedelta(hours=1)):
        status.hold_meeting(meeting=onto, by=send_board.clerk)
        assert record(send_board, onto.agenda.get()).outcome == Outcome.APPROVED


def test_deferral_confirmed_after_new_meeting_still_allows_decision(send_board, submission):
    taken, onto = adjourn_then_record_time(send_board, submission)
    put_off = record(send_board, taken, Outcome.DEFERRED, wording="Put off to the next meeting.")

    with clock(onto.starts_at + timedelta(hours=1)):
        status.hold_meeting(meeting=onto, by=send_board.clerk)
        making.settle(send_board, put_off)
        assert record(send_board, onto.agenda.get()).outcome == Outcome.APPROVED


def test_adjournment_carries_forward_untaken_items(send_board, submission):
    meeting = item(send_board, held=False, days_ago=1).meeting
    agenda_actions.list_item(meeting=meeting, submission=submission, title="The plan", by=send_board.clerk)
    with raises_code(ActionError, "meeting_not_held"):
        status.adjourn_meeting(
            meeting=meeting, starts_at=timezone.now() + timedelta(days=1), reason="It is late.", by=send_board.clerk
        )
    status.hold_meeting(meeting=meeting, by=send_board.clerk)
    taken, not_taken = meeting.agenda.order_by("number")
    attendance.record_item_time(agenda_item=taken, taken_at=time(14, 30), by=send_board.clerk)

    goes_on = status.adjourn_meeting(
        meeting=meeting, starts_at=timezone.now() + timedelta(days=1), reason="It is late.", by=send_board.clerk
    )

    assert [each.title for each in goes_on.agenda.all()] == ["The plan"]
    assert record(send_board, AgendaItem.objects.get(pk=taken.pk)).body == send_board.body
    with raises_code(ActionError, "item_time_required"):
        record(send_board, AgendaItem.objects.get(pk=not_taken.pk))


def test_cannot_mark_inquorate_before_start(send_board):
    with raises_code(ActionError, "meeting_not_started"):
        status.mark_inquorate(meeting=schedule_in(send_board, days=1), reason="Holidays.", by=send_board.clerk)


@pytest.mark.parametrize("year", [1, 206, 2206, 9999])
def test_implausible_year_is_rejected(send_board, year):
    day = datetime(year, 6, 15, 14, tzinfo=UTC)

    with raises_code(ActionError, "date_out_of_range"):
        schedule.schedule_meeting(body=send_board.body, starts_at=day, in_the_past=year < 2000, by=send_board.clerk)


def test_skipped_dst_hour_is_rejected_and_repeated_hour_uses_first(send_board):
    skipped = datetime(2027, 3, 28, 1, 30, tzinfo=LONDON)
    twice = datetime(2027, 10, 31, 1, 30, tzinfo=LONDON)

    with clock(datetime(2026, 12, 1, 9, tzinfo=UTC)):
        with raises_code(ActionError, "time_does_not_exist"):
            schedule.schedule_meeting(body=send_board.body, starts_at=skipped, by=send_board.clerk)
        meeting = schedule.schedule_meeting(body=send_board.body, starts_at=twice, by=send_board.clerk)

    meeting.refresh_from_db()
    assert meeting.starts_at == datetime(2027, 10, 31, 0, 30, tzinfo=UTC)
    assert "1:30am occurs twice" in dates.ambiguous_time_warning(twice)
    assert not dates.ambiguous_time_warning(skipped)


def test_partnership_cannot_list_exempt_items(send_board):
    meeting = schedule_in(send_board, days=20)
    with raises_code(ActionError, "wrong_ground"):
        agenda_actions.list_item(meeting=meeting, title="A child", access=Access.EXEMPT, by=send_board.clerk)
    offered = dict(AgendaItemForm(waiting=Submission.objects.none(), meeting=meeting).fields["access"].choices)
    assert list(offered) == [Access.OPEN, Access.NOT_FOR_PUBLICATION]

    agenda_actions.list_item(meeting=meeting, title="A child", access=Access.NOT_FOR_PUBLICATION, by=send_board.clerk)
    with raises_code(ActionError, "public_title_required"):
        status.hold_meeting(meeting=meeting, by=send_board.clerk)


def test_item_is_editable_until_agenda_is_published(send_board):
    meeting = schedule_in(send_board, days=20)
    listed = agenda_actions.list_item(meeting=meeting, title="Short brakes", by=send_board.clerk)

    right = agenda_actions.amend_item(
        agenda_item=listed, title="Short breaks", recommendation="To agree the budget.", by=send_board.clerk
    )

    assert (right.title, right.recommendation) == ("Short breaks", "To agree the budget.")
    assert listed.history.filter(title="Short brakes").exists()
    with raises_code(ActionError, "title_required"):
        agenda_actions.amend_item(agenda_item=right, title=" ", by=send_board.clerk)
    with raises_code(ActionError, "not_clerk"):
        agenda_actions.amend_item(agenda_item=right, title="Mine", by=send_board.chair)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    with raises_code(ActionError, "agenda_published"):
        agenda_actions.amend_item(agenda_item=right, title="Another", by=send_board.clerk)


def test_backdated_item_is_editable_until_decided(send_board):
    """The agenda was never published here, so nobody relied on it."""
    slip = item(send_board)
    mistake = agenda_actions.list_item(meeting=slip.meeting, title="Of another board", by=send_board.clerk)

    right = agenda_actions.amend_item(agenda_item=slip, title="Short breaks", by=send_board.clerk)
    agenda_actions.remove_item(agenda_item=mistake, reason="Another board took it.", by=send_board.clerk)

    assert [each.title for each in slip.meeting.agenda.all()] == ["Short breaks"]
    record(send_board, right)
    with raises_code(ActionError, "item_decided"):
        agenda_actions.amend_item(agenda_item=right, title="Breaks", by=send_board.clerk)
    with raises_code(ActionError, "item_decided"):
        agenda_actions.remove_item(agenda_item=right, reason="A slip.", by=send_board.clerk)


def test_undo_hold_allows_calling_off(send_board, submission):
    meeting = item(send_board, submission).meeting

    status.undo_hold(meeting=meeting, reason="The wrong button.", by=send_board.clerk)
    status.mark_inquorate(meeting=meeting, reason="Two of seven came.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED


def test_cannot_undo_hold_once_business_is_recorded(send_board):
    agenda_item = item(send_board)
    record(send_board, agenda_item)

    with raises_code(ActionError, "meeting_has_records"):
        status.undo_hold(meeting=agenda_item.meeting, reason="A slip.", by=send_board.clerk)


def test_decided_item_keeps_its_number(send_board):
    meeting = item(send_board).meeting
    mistake, decided, last = (
        agenda_actions.list_item(meeting=meeting, title=title, by=send_board.clerk) for title in "abc"
    )
    record(send_board, decided)

    with raises_code(ActionError, "decided_item_renumbered"):
        agenda_actions.amend_item(agenda_item=last, title="c", number=1, by=send_board.clerk)
    agenda_actions.remove_item(agenda_item=mistake, reason="Another board took it.", by=send_board.clerk)

    assert [(each.number, each.title) for each in meeting.agenda.order_by("number")][1:] == [(3, "b"), (4, "c")]


@pytest.mark.parametrize(("place", "order"), [(1, "cabd"), (4, "abdc"), (3, "abcd")])
def test_moving_item_renumbers_others(send_board, place, order):
    meeting = schedule_in(send_board, days=20)
    moved = [agenda_actions.list_item(meeting=meeting, title=title, by=send_board.clerk) for title in "abcd"][2]
    with raises_code(ActionError, "item_number_out_of_range"):
        agenda_actions.amend_item(agenda_item=moved, title="c", number=5, by=send_board.clerk)

    agenda_actions.amend_item(agenda_item=moved, title="c", number=place, by=send_board.clerk)

    assert [(each.number, each.title) for each in meeting.agenda.order_by("number")] == list(enumerate(order, 1))


@pytest.mark.parametrize(("moved", "place", "order"), [("c", 1, "cab"), ("a", 9, "bca")])
def test_an_item_moves_over_a_gap_in_the_numbers(send_board, moved, place, order):
    meeting = schedule_in(send_board, days=20)
    listed = {
        title: agenda_actions.list_item(meeting=meeting, title=title, number=number, by=send_board.clerk)
        for title, number in (("a", 1), ("b", 4), ("c", 9))
    }

    agenda_actions.amend_item(agenda_item=listed[moved], title=moved, number=place, by=send_board.clerk)

    assert "".join(each.title for each in meeting.agenda.order_by("number")) == order


def test_removing_item_renumbers_later_items(send_board):
    meeting = schedule_in(send_board, days=20)
    titles = ("Apologies", "A mistake", "The plan", "The budget")
    mistake = [agenda_actions.list_item(meeting=meeting, title=each, by=send_board.clerk) for each in titles][1]
    papers.attach_paper(agenda_item=mistake, title="To follow", by=send_board.clerk)
    with raises_code(ActionError, "reason_required"):
        agenda_actions.remove_item(agenda_item=mistake, reason=" ", by=send_board.clerk)
    with raises_code(ActionError, "not_clerk"):
        agenda_actions.remove_item(agenda_item=mistake, reason="Mine.", by=send_board.chair)

    off = agenda_actions.remove_item(agenda_item=mistake, reason="It is for the school forum.", by=send_board.clerk)

    agenda = meeting.agenda.order_by("number")
    assert [(each.number, each.title) for each in agenda] == [(1, "Apologies"), (2, "The plan"), (3, "The budget")]
    assert not meeting_papers.current_papers(meeting).exists()
    entry = LedgerEntry.objects.get(action="item.taken_off")
    assert (entry.subject, "school forum" in entry.payload.canonical) == (f"agendaitem:{mistake.pk}", True)
    assert off in meeting.items.all()
    again = agenda_actions.list_item(meeting=meeting, title="Any other business", by=send_board.clerk)
    assert again.number == 4


def test_removed_item_rejects_all_actions(send_board):
    meeting = schedule_in(send_board, days=20)
    off = agenda_actions.list_item(meeting=meeting, title="A mistake", by=send_board.clerk)
    agenda_actions.list_item(meeting=meeting, title="The plan", by=send_board.clerk)
    off = agenda_actions.remove_item(agenda_item=off, reason="Wrong board.", by=send_board.clerk)

    for validate in (
        agenda_actions.validate_item_removal,
        agenda_actions.validate_item_amendment,
        papers.validate_paper,
        attendance.validate_item_editable,
        private_session.validate_private_item,
        private_session.validate_summary,
        record_actions.validate_decision,
        duty_overrides.validate_proposal,
        duty_overrides.validate_approval,
        work_programme.validate_arising_work,
    ):
        assert "item_removed" in error_codes(validate(agenda_item=off, by=send_board.clerk)), validate
    assert "item_removed" in error_codes(
        action_items.validate_action(by=send_board.clerk, body=send_board.body, agenda_item=off)
    )
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    meeting.refresh_from_db()
    assert [each.title for each in public.build_page(meeting).items] == ["The plan"]


def test_removed_submission_can_be_relisted_or_returned_to_draft(send_board, edition, submission):
    meeting = schedule_in(send_board, days=20)
    listed = agenda_actions.list_item(meeting=meeting, submission=submission, by=send_board.clerk)
    edition.refresh_from_db()
    with raises_code(ActionError, "on_draft_agenda"):
        submit.return_to_draft(edition=edition, reason="The wrong text.", by=send_board.lead)

    agenda_actions.remove_item(agenda_item=listed, reason="It comes in May.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED
    later = agenda_actions.list_item(
        meeting=schedule_in(send_board, days=50), submission=submission, by=send_board.clerk
    )
    agenda_actions.list_item(meeting=meeting, title="The plan", by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    submission.refresh_from_db()
    assert submission.state == SubmissionState.SCHEDULED  # Only another meeting's papers were published.
    agenda_actions.remove_item(agenda_item=later, reason="The wrong text.", by=send_board.clerk)
    with raises_code(ActionError, "reason_required"):
        submit.return_to_draft(edition=edition, reason="", by=send_board.lead)
    back = submit.return_to_draft(edition=edition, reason="The wrong text.", by=send_board.lead)
    assert back.state == EditionState.DRAFTING
    assert not approval_status.is_locked_for_approval(back.page)
    resubmission = making.submit(back, Route.objects.get(), send_board)
    assert (resubmission.state, resubmission.passage.number) == (SubmissionState.PROPOSED, 2)


def test_item_cannot_be_removed_after_publication(send_board, submission):
    meeting = schedule_in(send_board, days=20)
    listed = agenda_actions.list_item(meeting=meeting, submission=submission, by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)

    with raises_code(ActionError, "agenda_published"):
        agenda_actions.remove_item(
            agenda_item=AgendaItem.objects.get(pk=listed.pk), reason="It comes in May.", by=send_board.clerk
        )


def test_removed_item_returns_to_work_programme(send_board):
    planned = work_programme.plan_item(body=send_board.body, title="Short breaks", by=send_board.clerk)
    listed = work_programme.add_to_agenda(
        work_item=planned, meeting=schedule_in(send_board, days=20), by=send_board.clerk
    )

    agenda_actions.remove_item(agenda_item=listed, reason="Not ready.", by=send_board.clerk)

    assert (
        work_programme.add_to_agenda(
            work_item=planned, meeting=schedule_in(send_board, days=50), by=send_board.clerk
        ).number
        == 1
    )


def test_item_form_names_the_purpose_that_an_item_gets(send_board):
    meeting = schedule_in(send_board, days=20)
    offered = dict(AgendaItemForm(waiting=Submission.objects.none(), meeting=meeting).fields["purpose"].choices)

    item = agenda_actions.list_item(meeting=meeting, title="Transport", by=send_board.clerk)

    assert offered[""] == f"{item.get_purpose_display()}, unless it is a standing item"

"""Only the clerk convenes, and what happened stands once the chair has confirmed it."""

from datetime import UTC, datetime, time, timedelta

import pytest
from django.utils import timezone

from governance.admin.forms import AgendaItemForm
from governance.approvals.actions import submit
from governance.decisions.actions import confirm, duty_overrides
from governance.decisions.actions import record as record_actions
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.lib import dates
from governance.meetings import papers as meeting_papers
from governance.meetings.actions import action_items, attendance, papers, private_session, schedule, work_programme
from governance.meetings.actions import agenda as agenda_actions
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
from governance.public import selectors as public_selectors
from governance.public.presenters import meeting as meeting_presenters
from governance.rules.notice_periods import LONDON
from governance.states import EditionState, MeetingState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import attend, clock, item, member, record


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def meeting_of(send, **later):
    from_now = timedelta(**later)
    in_the_past = from_now < timedelta()
    starts_at = making.recent_start_time() if in_the_past else timezone.now() + from_now
    return schedule.schedule_meeting(body=send.body, starts_at=starts_at, in_the_past=in_the_past, by=send.clerk)


@pytest.mark.parametrize("post", ["lead", "chair"])
def test_only_the_clerk_convenes(send_board, post):
    with raises_code(ActionError, "not_clerk"):
        schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now(), by=getattr(send_board, post))

    assert not Meeting.objects.exists()
    assert meeting_of(send_board, days=1).state == MeetingState.SCHEDULED


def test_a_meeting_is_held_once_it_has_begun(send_board):
    with raises_code(ActionError, "meeting_not_started"):
        schedule.hold_meeting(meeting=meeting_of(send_board, hours=1), by=send_board.clerk)

    assert schedule.hold_meeting(meeting=meeting_of(send_board, hours=-1), by=send_board.clerk).state == MeetingState.HELD


@pytest.mark.parametrize("act", [schedule.cancel_meeting, schedule.mark_inquorate])
def test_a_meeting_is_called_off_with_a_reason_and_before_it_was_held(send_board, act):
    meeting = meeting_of(send_board, hours=-1)
    with raises_code(ActionError, "reason_required"):
        act(meeting=meeting, reason=" ", by=send_board.clerk)

    schedule.hold_meeting(meeting=meeting, by=send_board.clerk)

    with raises_code(ActionError, "invalid_meeting_transition"):
        act(meeting=meeting, reason="Snow.", by=send_board.clerk)


def test_items_are_numbered_in_order_and_take_the_editions_title(send_board, submission):
    meeting = meeting_of(send_board, days=1)

    agenda_actions.list_item(meeting=meeting, title="Apologies", by=send_board.clerk)
    strategy = agenda_actions.list_item(meeting=meeting, submission=submission, by=send_board.clerk)

    submission.refresh_from_db()
    assert (strategy.number, strategy.title) == (2, "Strategy 2026")
    assert submission.state == SubmissionState.SCHEDULED


def test_an_edition_is_on_one_agenda_of_the_body_it_waits_for(send_board, wellbeing, submission):
    with raises_code(ActionError, "submitted_to_other_body"):
        agenda_actions.list_item(meeting=meeting_of(wellbeing, days=1), submission=submission, by=wellbeing.clerk)

    agenda_actions.list_item(meeting=meeting_of(send_board, days=1), submission=submission, by=send_board.clerk)

    with raises_code(ActionError, "submission_not_waiting"):
        agenda_actions.list_item(meeting=meeting_of(send_board, days=2), submission=submission, by=send_board.clerk)


def test_what_was_put_off_is_listed_once_that_is_confirmed(send_board, submission):
    put_off, next_one = record(send_board, item(send_board, submission), Outcome.DEFERRED), meeting_of(send_board, days=1)
    with raises_code(ActionError, "decision_unconfirmed"):
        agenda_actions.list_item(meeting=next_one, submission=submission, by=send_board.clerk)

    making.settle(send_board, put_off)

    assert agenda_actions.list_item(meeting=next_one, submission=submission, by=send_board.clerk)


def test_nothing_is_added_to_the_agenda_of_a_meeting_that_was_held(send_board):
    held = item(send_board).meeting
    held = papers.publish_papers(meeting=held, by=send_board.clerk)

    with raises_code(ActionError, "urgent_reason_required_after_meeting"):
        agenda_actions.list_item(meeting=held, title="One more thing", by=send_board.clerk)


def test_the_agenda_of_a_meeting_entered_afterwards_is_written_down_as_it_was(send_board):
    held = item(send_board, days_ago=30).meeting

    forgotten = agenda_actions.list_item(meeting=held, title="The budget", by=send_board.clerk)

    assert (forgotten.number, forgotten.urgent_reason) == (2, "")


def test_attendance_said_again_replaces_what_was_said(send_board):
    seat = member(send_board.body, Seat.NHS, "A member")
    agenda_item = item(send_board)
    attend(agenda_item, send_board.clerk, seat)

    attendance.record_attendance(
        meeting=agenda_item.meeting, membership=seat, state=Attendance.State.APOLOGIES, by=send_board.clerk
    )

    assert Attendance.objects.get().state == Attendance.State.APOLOGIES
    assert Attendance.history.count() == 2


def test_attendance_is_of_members_of_the_day_and_in_order(send_board, wellbeing):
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


def test_what_led_to_a_confirmed_decision_stands(send_board):
    agenda_item = item(send_board, days_ago=1)
    decision = record(send_board, agenda_item)
    attendance.record_item_time(agenda_item=agenda_item, taken_at=time(14, 30), by=send_board.clerk)

    confirm.confirm_decision(decision=decision, by=send_board.chair)

    with raises_code(ActionError, "decision_confirmed"):
        attendance.record_item_time(agenda_item=agenda_item, taken_at=time(15), by=send_board.clerk)


def test_a_meeting_of_an_earlier_day_is_entered_only_by_who_says_so(send_board):
    long_ago = timezone.now() - timedelta(days=2)
    with raises_code(ActionError, "date_in_past"):
        schedule.schedule_meeting(body=send_board.body, starts_at=long_ago, by=send_board.clerk)

    entered = schedule.schedule_meeting(body=send_board.body, starts_at=long_ago, in_the_past=True, by=send_board.clerk)

    assert schedule.hold_meeting(meeting=entered, by=send_board.clerk).state == MeetingState.HELD
    with raises_code(ActionError, "held_date_in_future"):
        schedule.schedule_meeting(
            body=send_board.body, starts_at=timezone.now() + timedelta(days=2), in_the_past=True, by=send_board.clerk
        )


def test_a_body_meets_once_at_a_time_unless_the_other_was_called_off(send_board):
    meeting = meeting_of(send_board, days=1)
    again = {"body": send_board.body, "starts_at": meeting.starts_at, "by": send_board.clerk}
    with raises_code(ActionError, "duplicate_meeting"):
        schedule.schedule_meeting(**again)

    schedule.cancel_meeting(meeting=meeting, reason="The wrong room.", by=send_board.clerk)

    assert schedule.schedule_meeting(**again)


def test_an_agenda_number_is_given_once(send_board):
    meeting = meeting_of(send_board, days=1)
    agenda_actions.list_item(meeting=meeting, title="Apologies", number=3, by=send_board.clerk)

    with raises_code(ActionError, "item_number_taken"):
        agenda_actions.list_item(meeting=meeting, title="Minutes", number=3, by=send_board.clerk)

    assert agenda_actions.list_item(meeting=meeting, title="Minutes", by=send_board.clerk).number == 4


def test_a_meeting_known_from_a_paper_is_past_and_decides_nothing(send_board, submission):
    known = {"body": send_board.body, "source": "Briefing note of 13 March 2025", "by": send_board.clerk}
    with raises_code(ActionError, "source_required"):
        schedule.record_historic_meeting(**known | {"source": " "}, starts_at=timezone.now() - timedelta(days=99))
    with raises_code(ActionError, "historic_date_in_future"):
        schedule.record_historic_meeting(**known, starts_at=timezone.now() + timedelta(days=1))

    reported = schedule.record_historic_meeting(**known, starts_at=timezone.now() - timedelta(days=99))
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
        schedule.hold_meeting(meeting=reported, by=send_board.clerk)
    assert public_selectors.get_route_steps(submission.passage.edition)[0].detail == "Known from a paper"


def called_off(send, submission, by_what=schedule.cancel_meeting):
    """A meeting with an ordinary item and the submission on its agenda, which did not take place."""
    meeting = item(send, submission, held=False).meeting
    agenda_actions.list_item(meeting=meeting, title="Apologies", by=send.clerk)
    return by_what(meeting=meeting, reason="Snow.", by=send.clerk)


@pytest.mark.parametrize("act", [schedule.cancel_meeting, schedule.mark_inquorate])
def test_what_a_called_off_meeting_left_undone_goes_onto_another_agenda_in_one_call(send_board, submission, act):
    meeting, onto = called_off(send_board, submission, act), meeting_of(send_board, days=7)
    agenda_actions.list_item(meeting=onto, title="Apologies", by=send_board.clerk)

    moved = schedule.carry_forward(meeting=meeting, onto=onto, by=send_board.clerk)

    meeting.refresh_from_db()
    submission.refresh_from_db()
    assert [(each.title, each.number, each.submission) for each in moved] == [("The strategy", 2, submission)]
    assert (meeting.continued_as, submission.state) == (onto, SubmissionState.SCHEDULED)
    with raises_code(ActionError, "items_already_moved"):
        schedule.carry_forward(meeting=meeting, onto=onto, by=send_board.clerk)


def test_items_are_relisted_for_the_same_body_before_the_papers_are_out(send_board, wellbeing, submission):
    meeting = called_off(send_board, submission)

    with raises_code(ActionError, "meeting_of_other_body"):
        schedule.carry_forward(meeting=meeting, onto=meeting_of(wellbeing, days=7), by=send_board.clerk)
    with raises_code(ActionError, "target_meeting_not_scheduled"):
        schedule.carry_forward(meeting=meeting, onto=item(send_board).meeting, by=send_board.clerk)
    with raises_code(ActionError, "items_not_movable"):
        schedule.carry_forward(meeting=meeting_of(send_board, days=1), onto=meeting_of(send_board, days=7), by=send_board.clerk)


def test_a_meeting_is_made_for_what_another_left_undone_or_nothing_changes(send_board, submission):
    meeting, soon = called_off(send_board, submission), timezone.now() + timedelta(days=40)
    schedule.schedule_meeting(body=send_board.body, starts_at=soon, by=send_board.clerk)
    assert schedule.validate_carry_forward_to_new_meeting(meeting=meeting, starts_at=soon, by=send_board.lead)
    with raises_code(ActionError, "duplicate_meeting"):
        schedule.carry_forward_to_new_meeting(meeting=meeting, starts_at=soon, by=send_board.clerk)
    assert Meeting.objects.count() == 2

    anew = schedule.carry_forward_to_new_meeting(meeting=meeting, starts_at=soon + timedelta(hours=1), by=send_board.clerk)

    submission.refresh_from_db()
    assert [each.title for each in anew.agenda.order_by("number")] == ["The strategy", "Apologies"]
    assert (submission.state, anew.place) == (SubmissionState.SCHEDULED, meeting.place)
    with raises_code(ActionError, "items_already_moved"):
        schedule.carry_forward_to_new_meeting(meeting=meeting, starts_at=soon + timedelta(hours=2), by=send_board.clerk)


def test_a_meeting_with_nothing_left_undone_is_not_made_anew(send_board):
    meeting = schedule.cancel_meeting(meeting=meeting_of(send_board, days=7), reason="Snow.", by=send_board.clerk)

    assert "no_outstanding_items" in error_codes(schedule.validate_carry_forward_to_new_meeting(meeting=meeting, by=send_board.clerk))


def test_nothing_is_decided_at_a_meeting_that_was_called_off(send_board, submission):
    agenda_item = called_off(send_board, submission).agenda.get(number=1)

    with raises_code(ActionError, "meeting_called_off"):
        record(send_board, agenda_item)


def test_a_postponed_meeting_takes_its_agenda_along(send_board, submission):
    meeting = item(send_board, submission, held=False).meeting
    later = timezone.now() + timedelta(days=7)

    put_off = schedule.postpone_meeting(meeting=meeting, starts_at=later, reason="The hall is closed.", by=send_board.clerk)

    meeting.refresh_from_db()
    assert (meeting.state, meeting.continued_as) == (MeetingState.POSTPONED, put_off)
    assert put_off.agenda.get().submission == submission
    with raises_code(ActionError, "new_date_too_early"):
        schedule.postpone_meeting(meeting=put_off, starts_at=timezone.now(), reason="Again.", by=send_board.clerk)


def test_the_day_of_a_meeting_is_put_right_until_its_papers_are_out_and_its_place_after_that(send_board):
    meeting = meeting_of(send_board, days=30)
    sooner = meeting.starts_at - timedelta(days=2)

    meeting = schedule.amend_meeting(meeting=meeting, starts_at=sooner, place="Room 2", by=send_board.clerk)
    agenda_actions.list_item(meeting=meeting, title="The plan", by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)

    with raises_code(ActionError, "agenda_published"):
        schedule.amend_meeting(meeting=meeting, starts_at=sooner + timedelta(hours=1), place="Room 2", by=send_board.clerk)
    schedule.amend_meeting(meeting=meeting, starts_at=sooner, place="Council House", by=send_board.clerk)

    meeting.refresh_from_db()
    assert (meeting.starts_at, meeting.place) == (sooner, "Council House")


def test_a_time_beside_an_item_keeps_it_on_no_agenda_of_a_meeting_that_did_not_take_place(send_board, submission):
    to_come = agenda_actions.list_item(meeting=meeting_of(send_board, days=7), title="The plan", by=send_board.clerk)
    with raises_code(ActionError, "meeting_not_started"):
        attendance.record_item_time(agenda_item=to_come, taken_at=time(18, 10), by=send_board.clerk)
    began = item(send_board, submission, held=False)
    begins = timezone.localtime(began.meeting.starts_at).time()
    attendance.record_item_time(agenda_item=began, taken_at=begins, by=send_board.clerk)

    schedule.mark_inquorate(meeting=began.meeting, reason="Three came.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED


def broken_off(send, submission):
    """An item of a meeting that went on a week later, as it was written up since; and the later meeting."""
    strategy = item(send, submission)
    onto = schedule.adjourn_meeting(
        meeting=strategy.meeting, starts_at=timezone.now() + timedelta(days=7), reason="It is late.", by=send.clerk
    )
    begins = timezone.localtime(strategy.meeting.starts_at).time()
    return attendance.record_item_time(agenda_item=strategy, taken_at=begins, by=send.clerk), onto


@pytest.mark.slow
def test_what_an_adjourned_meeting_had_decided_comes_off_the_agenda_on_which_it_goes_on(send_board, submission):
    """It is written up after it broke off."""
    taken, onto = broken_off(send_board, submission)
    record(send_board, taken)
    with raises_code(ActionError, "item_decided_before_adjournment"):
        papers.publish_papers(meeting=onto, by=send_board.clerk)

    agenda_actions.remove_item(agenda_item=onto.agenda.get(), reason="It was decided.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.DECIDED


@pytest.mark.slow
def test_what_an_adjourned_meeting_had_put_off_is_decided_at_the_one_on_whose_agenda_it_is(send_board, submission):
    taken, onto = broken_off(send_board, submission)
    put_off = record(send_board, taken, Outcome.DEFERRED, wording="Put off to the next meeting.")
    papers.publish_papers(meeting=onto, short_notice_reason="It goes on.", by=send_board.clerk)
    making.settle(send_board, put_off)

    with clock(onto.starts_at + timedelta(hours=1)):
        schedule.hold_meeting(meeting=onto, by=send_board.clerk)
        assert record(send_board, onto.agenda.get()).outcome == Outcome.APPROVED


@pytest.mark.slow
def test_what_it_had_put_off_is_recorded_where_it_went_on_also_if_that_was_confirmed_later(send_board, submission):
    taken, onto = broken_off(send_board, submission)
    put_off = record(send_board, taken, Outcome.DEFERRED, wording="Put off to the next meeting.")

    with clock(onto.starts_at + timedelta(hours=1)):
        schedule.hold_meeting(meeting=onto, by=send_board.clerk)
        making.settle(send_board, put_off)
        assert record(send_board, onto.agenda.get()).outcome == Outcome.APPROVED


def test_an_adjourned_meeting_goes_on_with_what_it_has_not_taken(send_board, submission):
    meeting = item(send_board, held=False, days_ago=1).meeting
    agenda_actions.list_item(meeting=meeting, submission=submission, title="The plan", by=send_board.clerk)
    with raises_code(ActionError, "meeting_not_held"):
        schedule.adjourn_meeting(
            meeting=meeting, starts_at=timezone.now() + timedelta(days=1), reason="It is late.", by=send_board.clerk
        )
    schedule.hold_meeting(meeting=meeting, by=send_board.clerk)
    taken, not_taken = meeting.agenda.order_by("number")
    attendance.record_item_time(agenda_item=taken, taken_at=time(14, 30), by=send_board.clerk)

    goes_on = schedule.adjourn_meeting(
        meeting=meeting, starts_at=timezone.now() + timedelta(days=1), reason="It is late.", by=send_board.clerk
    )

    assert [each.title for each in goes_on.agenda.all()] == ["The plan"]
    assert record(send_board, AgendaItem.objects.get(pk=taken.pk)).body == send_board.body
    with raises_code(ActionError, "item_time_required"):
        record(send_board, AgendaItem.objects.get(pk=not_taken.pk))


def test_nobody_knows_before_a_meeting_that_too_few_come(send_board):
    with raises_code(ActionError, "meeting_not_started"):
        schedule.mark_inquorate(meeting=meeting_of(send_board, days=1), reason="Holidays.", by=send_board.clerk)


@pytest.mark.parametrize("year", [1, 206, 2206, 9999])
def test_a_slip_in_the_year_of_a_meeting_is_refused(send_board, year):
    day = datetime(year, 6, 15, 14, tzinfo=UTC)

    with raises_code(ActionError, "date_out_of_range"):
        schedule.schedule_meeting(body=send_board.body, starts_at=day, in_the_past=year < 2000, by=send_board.clerk)


def test_an_hour_that_the_clock_leaves_out_is_refused_and_one_that_comes_twice_is_the_first(send_board):
    skipped = datetime(2027, 3, 28, 1, 30, tzinfo=LONDON)
    twice = datetime(2027, 10, 31, 1, 30, tzinfo=LONDON)

    with clock(datetime(2026, 12, 1, 9, tzinfo=UTC)):
        with raises_code(ActionError, "time_does_not_exist"):
            schedule.schedule_meeting(body=send_board.body, starts_at=skipped, by=send_board.clerk)
        meeting = schedule.schedule_meeting(body=send_board.body, starts_at=twice, by=send_board.clerk)

    meeting.refresh_from_db()
    assert meeting.starts_at == datetime(2027, 10, 31, 0, 30, tzinfo=UTC)
    assert "01:30 comes twice" in dates.ambiguous_time_warning(twice)
    assert not dates.ambiguous_time_warning(skipped)


def test_a_body_that_has_no_exempt_items_lists_and_holds_none(send_board):
    meeting = meeting_of(send_board, days=20)
    with raises_code(ActionError, "wrong_ground"):
        agenda_actions.list_item(meeting=meeting, title="A child", access=Access.EXEMPT, by=send_board.clerk)
    offered = dict(AgendaItemForm(waiting=Submission.objects.none(), meeting=meeting).fields["access"].choices)
    assert list(offered) == [Access.OPEN, Access.NOT_FOR_PUBLICATION]

    agenda_actions.list_item(meeting=meeting, title="A child", access=Access.NOT_FOR_PUBLICATION, by=send_board.clerk)
    with raises_code(ActionError, "public_title_required"):
        schedule.hold_meeting(meeting=meeting, by=send_board.clerk)


def test_an_item_is_put_right_until_the_agenda_is_out(send_board):
    meeting = meeting_of(send_board, days=20)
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


def test_the_agenda_of_a_meeting_entered_afterwards_is_put_right_until_it_is_decided(send_board):
    """It never came out here, so nobody went by it."""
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


def test_a_meeting_that_was_said_to_be_held_by_mistake_is_called_off(send_board, submission):
    meeting = item(send_board, submission).meeting

    schedule.undo_hold(meeting=meeting, reason="The wrong button.", by=send_board.clerk)
    schedule.mark_inquorate(meeting=meeting, reason="Two of seven came.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED


def test_a_meeting_of_which_something_is_recorded_was_held(send_board):
    agenda_item = item(send_board)
    record(send_board, agenda_item)

    with raises_code(ActionError, "meeting_has_records"):
        schedule.undo_hold(meeting=agenda_item.meeting, reason="A slip.", by=send_board.clerk)


def test_what_was_decided_on_keeps_the_number_under_which_it_is_known(send_board):
    meeting = item(send_board).meeting
    mistake, decided, last = (agenda_actions.list_item(meeting=meeting, title=title, by=send_board.clerk) for title in "abc")
    record(send_board, decided)

    with raises_code(ActionError, "decided_item_renumbered"):
        agenda_actions.amend_item(agenda_item=last, title="c", number=1, by=send_board.clerk)
    agenda_actions.remove_item(agenda_item=mistake, reason="Another board took it.", by=send_board.clerk)

    assert [(each.number, each.title) for each in meeting.agenda.order_by("number")][1:] == [(3, "b"), (4, "c")]


@pytest.mark.parametrize(("place", "order"), [(1, "cabd"), (4, "abdc"), (3, "abcd")])
def test_an_item_is_moved_on_the_agenda_and_the_others_make_room(send_board, place, order):
    meeting = meeting_of(send_board, days=20)
    moved = [agenda_actions.list_item(meeting=meeting, title=title, by=send_board.clerk) for title in "abcd"][2]
    with raises_code(ActionError, "item_number_out_of_range"):
        agenda_actions.amend_item(agenda_item=moved, title="c", number=5, by=send_board.clerk)

    agenda_actions.amend_item(agenda_item=moved, title="c", number=place, by=send_board.clerk)

    assert [(each.number, each.title) for each in meeting.agenda.order_by("number")] == list(enumerate(order, 1))


@pytest.mark.parametrize(("moved", "place", "order"), [("c", 1, "cab"), ("a", 9, "bca")])
def test_an_item_moves_over_a_gap_in_the_numbers(send_board, moved, place, order):
    meeting = meeting_of(send_board, days=20)
    listed = {
        title: agenda_actions.list_item(meeting=meeting, title=title, number=number, by=send_board.clerk)
        for title, number in (("a", 1), ("b", 4), ("c", 9))
    }

    agenda_actions.amend_item(agenda_item=listed[moved], title=moved, number=place, by=send_board.clerk)

    assert "".join(each.title for each in meeting.agenda.order_by("number")) == order


def test_an_item_put_on_by_mistake_is_taken_off_with_a_reason_and_those_after_it_move_up(send_board):
    meeting = meeting_of(send_board, days=20)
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


def test_nothing_more_is_done_to_an_item_that_was_taken_off(send_board):
    meeting = meeting_of(send_board, days=20)
    off = agenda_actions.list_item(meeting=meeting, title="A mistake", by=send_board.clerk)
    agenda_actions.list_item(meeting=meeting, title="The plan", by=send_board.clerk)
    off = agenda_actions.remove_item(agenda_item=off, reason="Wrong board.", by=send_board.clerk)

    for refusals in (
        agenda_actions.validate_item_removal,
        agenda_actions.validate_item_amendment,
        papers.validate_paper,
        attendance.validate_item_editable,
        private_session.validate_private_item,
        private_session.validate_summary,
        record_actions.validate_decision,
        duty_overrides.validate_proposal,
        duty_overrides.validate_approval,
        work_programme.validate_referral,
    ):
        assert "item_removed" in error_codes(refusals(agenda_item=off, by=send_board.clerk)), refusals
    assert "item_removed" in error_codes(action_items.validate_action(by=send_board.clerk, body=send_board.body, agenda_item=off))
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    meeting.refresh_from_db()
    assert [each.title for each in meeting_presenters.build_page(meeting).items] == ["The plan"]


def test_an_edition_taken_off_waits_for_another_agenda_or_goes_back_to_its_draft(send_board, edition, submission):
    meeting = meeting_of(send_board, days=20)
    listed = agenda_actions.list_item(meeting=meeting, submission=submission, by=send_board.clerk)
    edition.refresh_from_db()
    with raises_code(ActionError, "on_draft_agenda"):
        submit.return_to_draft(edition=edition, reason="The wrong text.", by=send_board.lead)

    agenda_actions.remove_item(agenda_item=listed, reason="It comes in May.", by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED
    later = agenda_actions.list_item(meeting=meeting_of(send_board, days=50), submission=submission, by=send_board.clerk)
    agenda_actions.list_item(meeting=meeting, title="The plan", by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    submission.refresh_from_db()
    assert submission.state == SubmissionState.SCHEDULED  # the papers of another meeting are out, not its own
    agenda_actions.remove_item(agenda_item=later, reason="The wrong text.", by=send_board.clerk)
    with raises_code(ActionError, "reason_required"):
        submit.return_to_draft(edition=edition, reason="", by=send_board.lead)
    back = submit.return_to_draft(edition=edition, reason="The wrong text.", by=send_board.lead)
    assert back.state == EditionState.DRAFTING
    assert not approval_status.is_locked_for_approval(back.page)
    anew = making.submit(back, Route.objects.get(), send_board)
    assert (anew.state, anew.passage.number) == (SubmissionState.PROPOSED, 2)


def test_once_the_agenda_is_out_an_item_is_withdrawn_as_an_outcome(send_board, submission):
    meeting = meeting_of(send_board, days=20)
    listed = agenda_actions.list_item(meeting=meeting, submission=submission, by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)

    with raises_code(ActionError, "agenda_published"):
        agenda_actions.remove_item(
            agenda_item=AgendaItem.objects.get(pk=listed.pk), reason="It comes in May.", by=send_board.clerk
        )


def test_what_came_from_the_work_programme_stands_there_again(send_board):
    planned = work_programme.plan_item(body=send_board.body, title="Short breaks", by=send_board.clerk)
    listed = work_programme.add_to_agenda(work_item=planned, meeting=meeting_of(send_board, days=20), by=send_board.clerk)

    agenda_actions.remove_item(agenda_item=listed, reason="Not ready.", by=send_board.clerk)

    assert work_programme.add_to_agenda(work_item=planned, meeting=meeting_of(send_board, days=50), by=send_board.clerk).number == 1

"""A body's work programme and what its meetings asked others to do: what the next agenda is drafted from."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.exceptions import ActionError
from governance.files import actions as file_actions
from governance.meetings import work_programme
from governance.meetings.actions import action_items, agenda, papers, schedule
from governance.meetings.actions import work_programme as work_programme_actions
from governance.models import Decision, MeetingAction, WorkItem
from governance.states import Outcome
from tests.errors import raises_code
from tests.factories.governance import item, person, record, settle


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def next_one(send_board):
    return schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(days=14), by=send_board.clerk)


def in_days(days):
    return timezone.localdate() + timedelta(days=days)


def plan(send, title="Short breaks", **told):
    return work_programme_actions.plan_item(body=send.body, title=title, by=send.clerk, **told)


def assign(send, **told):
    usual = {"text": "Send the figures.", "owner_title": "Head of SEND", "body": send.body, "by": send.clerk}
    return action_items.assign_action(**usual | told)


def test_the_next_agenda_is_drafted_from_what_is_planned_for_it(send_board, next_one):
    schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(days=40), by=send_board.clerk)
    soon = plan(send_board, wanted_by=in_days(20))
    plan(send_board, "Wanted later", wanted_by=in_days(60))
    for_it = plan(send_board, "For this one", meeting=next_one)

    found = list(work_programme.planned_for(next_one))
    work_programme_actions.draft_agenda(meeting=next_one, work_items=found, by=send_board.clerk)

    assert set(found) == {soon, for_it}
    assert {each.title for each in next_one.agenda.all()} == {soon.title, for_it.title}


def test_usual_is_what_a_body_took_twice_or_all_where_it_met_once(send_board, next_one):
    def taken(*titles, days_ago):
        meeting = item(send_board, days_ago=days_ago).meeting
        for title in titles:
            agenda.list_item(meeting=meeting, title=title, by=send_board.clerk)
        return [each.title for each in work_programme.previous_items(next_one).usual]

    assert taken("Apologies", "A burst pipe", days_ago=60) == ["The strategy", "Apologies", "A burst pipe"]
    assert taken("Apologies", "A loud bell", days_ago=30) == ["The strategy", "Apologies"]


def test_what_is_deferred_waits_in_the_work_programme_for_the_next_agenda(send_board, next_one):
    meeting = item(send_board).meeting
    put_off = agenda.list_item(meeting=meeting, title="Fees", recommendation="That they stay.", by=send_board.clerk)
    costs = file_actions.store_file(name="costs.txt", data=b"They are covered.", by=send_board.clerk)
    papers.attach_paper(agenda_item=put_off, file=costs, by=send_board.clerk)
    settle(send_board, record(send_board, put_off, Outcome.DEFERRED, wording="To the next meeting."))

    found = list(work_programme.planned_for(next_one))
    work_programme_actions.draft_agenda(meeting=next_one, work_items=found, by=send_board.clerk)

    again = next_one.agenda.get()
    assert (again.title, again.recommendation) == (put_off.title, put_off.recommendation)
    assert again.papers.get().file == costs


def test_what_is_deferred_and_on_the_next_agenda_already_is_not_planned_again(send_board, next_one):
    """The clerk does not wait with the agenda until the chair has confirmed."""
    put_off = record(send_board, item(send_board), Outcome.DEFERRED, wording="To the next meeting.")
    agenda.list_item(meeting=next_one, title=put_off.agenda_item.title, by=send_board.clerk)

    settle(send_board, put_off)

    assert not work_programme.planned(send_board.body).exists()


def test_what_the_minutes_should_have_called_deferred_waits_in_the_work_programme(send_board):
    first = settle(send_board, record(send_board, item(send_board)))
    assert not work_programme.planned(send_board.body).exists()

    slip = {"kind": Decision.Kind.CORRECTION, "concerns": first, "reasons": "A slip."}
    settle(send_board, record(send_board, item(send_board), Outcome.DEFERRED, **slip))

    assert work_programme.planned(send_board.body).get().arose_from == first.agenda_item


def test_what_is_planned_is_listed_once(send_board, next_one):
    planned = plan(send_board)

    listed = work_programme_actions.add_to_agenda(work_item=planned, meeting=next_one, by=send_board.clerk)

    planned.refresh_from_db()
    assert (planned.state, planned.agenda_item, planned.meeting) == (WorkItem.State.LISTED, listed, next_one)
    with raises_code(ActionError, "work_item_on_agenda"):
        work_programme_actions.add_to_agenda(work_item=planned, meeting=next_one, by=send_board.clerk)
    with raises_code(ActionError, "work_item_on_agenda"):
        work_programme_actions.drop_planned(work_item=planned, reason="No time.", by=send_board.clerk)


def test_what_is_planned_goes_with_its_item_to_another_meeting(send_board, next_one):
    planned = plan(send_board)
    work_programme_actions.add_to_agenda(work_item=planned, meeting=next_one, by=send_board.clerk)

    later = schedule.postpone_meeting(
        meeting=next_one, starts_at=next_one.starts_at + timedelta(days=7), reason="Snow.", by=send_board.clerk
    )

    planned.refresh_from_db()
    assert (planned.meeting, planned.agenda_item) == (later, later.agenda.get())


def test_what_is_dropped_says_why(send_board):
    planned = plan(send_board)
    with raises_code(ActionError, "reason_required"):
        work_programme_actions.drop_planned(work_item=planned, reason=" ", by=send_board.clerk)

    assert (
        work_programme_actions.drop_planned(work_item=planned, reason="Done.", by=send_board.clerk).state
        == WorkItem.State.DROPPED
    )
    assert not work_programme.planned(send_board.body).exists()


def test_an_item_is_referred_to_another_body_once(send_board, wellbeing):
    agenda_item = item(send_board)

    referred = work_programme_actions.refer_item(
        agenda_item=agenda_item, to=wellbeing.body, note="Please decide.", by=send_board.clerk
    )

    assert (referred.body, referred.arose_from, referred.title) == (wellbeing.body, agenda_item, "The strategy")
    assert list(work_programme.planned(wellbeing.body)) == [referred]
    with raises_code(ActionError, "already_referred"):
        work_programme_actions.refer_item(agenda_item=agenda_item, to=wellbeing.body, by=send_board.clerk)
    with raises_code(ActionError, "referred_to_same_body"):
        work_programme_actions.refer_item(agenda_item=agenda_item, to=send_board.body, by=send_board.clerk)


@pytest.mark.parametrize(
    ("told", "said"),
    [
        ({"title": " "}, "title_required"),
        ({"wanted_by": timezone.localdate() - timedelta(days=1)}, "date_in_past"),
    ],
)
def test_what_is_planned_is_still_to_come(send_board, told, said):
    with raises_code(ActionError, said):
        plan(send_board, **told)


def test_it_is_planned_for_a_meeting_to_come_of_the_same_body(send_board, wellbeing, next_one):
    with raises_code(ActionError, "meeting_not_upcoming"):
        plan(send_board, meeting=item(send_board).meeting)
    with raises_code(ActionError, "meeting_of_other_body"):
        work_programme_actions.plan_item(body=wellbeing.body, title="Sleep", meeting=next_one, by=wellbeing.clerk)
    with raises_code(ActionError, "not_clerk"):
        work_programme_actions.plan_item(body=send_board.body, title="Sleep", by=wellbeing.clerk)


def test_an_action_is_closed_at_a_later_meeting_by_the_body(send_board, wellbeing):
    action = assign(send_board, agenda_item=item(send_board, days_ago=14), body=None)
    later = item(send_board).meeting

    with raises_code(ActionError, "meeting_of_other_body"):
        action_items.close_action(
            action=action, state=MeetingAction.State.DONE, at_meeting=item(wellbeing).meeting, by=send_board.clerk
        )
    closed = action_items.close_action(action=action, state=MeetingAction.State.DONE, at_meeting=later, by=send_board.clerk)

    assert (closed.body, closed.state, closed.closed_at_meeting) == (send_board.body, MeetingAction.State.DONE, later)
    assert not work_programme.open_actions(send_board.body).exists()
    with raises_code(ActionError, "action_closed"):
        action_items.report_progress(action=closed, progress="More.", by=send_board.clerk)


def test_its_owner_says_how_far_an_action_is_and_does_not_close_it(send_board):
    owner = person("The owner")
    action = assign(send_board, owner=owner, owner_title="")

    assert action_items.report_progress(action=action, progress="Half done.", by=owner).progress == "Half done."

    with raises_code(ActionError, "not_clerk"):
        action_items.close_action(
            action=action, state=MeetingAction.State.DONE, at_meeting=item(send_board).meeting, by=owner
        )
    with raises_code(ActionError, "not_clerk"):
        action_items.report_progress(action=action, progress="All done.", by=person("Somebody else"))


def test_an_action_is_dropped_with_a_reason(send_board):
    told = {"action": assign(send_board), "state": MeetingAction.State.DROPPED, "at_meeting": item(send_board).meeting}
    with raises_code(ActionError, "reason_required"):
        action_items.close_action(by=send_board.clerk, **told)

    dropped = action_items.close_action(by=send_board.clerk, progress="The law changed.", **told)

    assert (dropped.state, dropped.progress) == (MeetingAction.State.DROPPED, "The law changed.")


@pytest.mark.parametrize(("told", "said"), [({"text": " "}, "text_required"), ({"owner_title": " "}, "owner_required")])
def test_an_action_says_what_and_who(send_board, told, said):
    with raises_code(ActionError, said):
        assign(send_board, **told)


def test_nothing_is_asked_for_before_the_meeting(send_board):
    with raises_code(ActionError, "meeting_not_held"):
        assign(send_board, agenda_item=item(send_board, held=False))


def test_an_overdue_action_is_chased_once_a_day(send_board):
    action = assign(send_board, due_on=in_days(-1))
    assign(send_board, due_on=in_days(1))
    assert list(work_programme.overdue(send_board.body)) == [action]

    action_items.record_reminder(action=action, by=send_board.clerk)

    with raises_code(ActionError, "already_reminded"):
        action_items.record_reminder(action=action, by=send_board.clerk)


@pytest.mark.parametrize(("enter", "another"), [(plan, {"title": "Sleep"}), (assign, {"text": "Send the letters."})])
def test_what_is_sent_twice_is_entered_once(send_board, enter, another):
    enter(send_board)

    with raises_code(ActionError, "duplicate"):
        enter(send_board)
    assert enter(send_board, **another)


def test_an_action_is_not_closed_before_it_was_asked_for(send_board):
    action = assign(send_board, agenda_item=item(send_board), body=None)
    before = item(send_board, days_ago=14).meeting

    with raises_code(ActionError, "meeting_before_action"):
        action_items.close_action(action=action, state=MeetingAction.State.DONE, at_meeting=before, by=send_board.clerk)

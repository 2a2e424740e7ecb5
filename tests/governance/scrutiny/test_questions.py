from datetime import date, timedelta

import pytest
from django.utils import timezone

from governance.exceptions import ActionError
from governance.meetings import work_programme
from governance.meetings.actions import private_session
from governance.models import Access, LegalKind
from governance.scrutiny import selectors
from governance.scrutiny.actions import questions
from tests.errors import raises_code
from tests.factories import governance as making


@pytest.fixture(scope="module")
def module_data(module_db):
    committee = making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    return {"committee": committee, "item": making.item(committee, days_ago=10), "cabinet": making.cabinet()}


@pytest.fixture
def item(initial_data):
    return initial_data["item"]


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def ask(item, by, **changes):
    details = {"text": "How long is the wait?", "put_to": "Head of SEND", "due_on": days_ago(1)} | changes
    return questions.record_question(agenda_item=item, by=by, **details)


def statuses(item):
    return [each.status for each in selectors.list_meeting_items(item.meeting)]


def test_a_question_answered_at_the_meeting_leaves_nothing_to_do(committee, item):
    ask(item, committee.clerk, due_on=None, response="Twelve weeks.")
    assert statuses(item) == ["Answered"]
    assert not work_programme.open_actions(committee.body)


@pytest.mark.parametrize(("due_on", "code"), [(None, "deadline_required"), (date(2020, 1, 1), "deadline_too_early")])
def test_an_unanswered_question_needs_a_deadline_after_the_meeting(committee, item, due_on, code):
    with raises_code(ActionError, code):
        ask(item, committee.clerk, due_on=due_on)


def test_only_a_scrutiny_boards_officers_record_questions(initial_data, committee, item):
    cabinet = initial_data["cabinet"]
    with raises_code(ActionError, "not_board_officer"):
        ask(item, cabinet.clerk)
    with raises_code(ActionError, "not_scrutiny"):
        ask(making.item(cabinet), cabinet.clerk)


def test_a_question_on_an_exempt_item_is_not_public(client, committee, item):
    ask(item, committee.clerk)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="Fees",
        closed_reason="It would weaken the council’s position.",
        by=committee.clerk,
    )
    for url in ("/scrutiny/", f"/meetings/{item.meeting_id}/"):
        assert "How long" not in client.get(url).text


def test_the_meeting_page_shows_each_items_resolution(client, send_board, item):
    decided = making.item(send_board)
    making.record(send_board, decided, wording="That the wait be cut.")
    assert "That the wait be cut." in client.get(f"/meetings/{decided.meeting_id}/").text

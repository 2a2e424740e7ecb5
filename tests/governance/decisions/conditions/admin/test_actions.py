"""The action that signs off a condition."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.decisions import shortfalls
from governance.decisions.conditions import agenda_items
from governance.decisions.conditions.actions.list_on_agenda import list_condition
from governance.meetings.actions import agenda, schedule, unfinished_business
from governance.models import Access, Condition, Decision
from governance.states import ConditionState, MeetingState, Outcome
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_detail_url, get_item_url
from tests.factories import governance as making
from tests.form_values import get_shown_values
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url, submit_action, today
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_a_decisions_page_says_that_a_condition_is_overdue(send_board, edition, submission, board_clerk, monkeypatch):
    decision = making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[making.condition()])
    url = reverse("governance_admin:decision", args=[decision.pk])
    assert 'Open</span> <strong class="governance-late">Late' not in board_clerk.get(url).text

    later = decision.conditions.get().due_on + timedelta(days=1)
    monkeypatch.setattr(timezone, "localdate", lambda *args: later)

    assert 'Open</span> <strong class="governance-late">Late' in board_clerk.get(url).text


def test_a_condition_is_discharged(send_board, wellbeing, edition, submission, board_clerk):
    decision = making.decide(
        send_board,
        edition,
        Outcome.APPROVED_WITH_CONDITIONS,
        conditions=[making.condition(discharging=Condition.Discharging.CHAIR)],
    )
    owed = decision.conditions.get()
    page = officers.text(board_clerk.get(reverse("governance_admin:decision", args=[decision.pk])))
    assert action_url("condition", owed, "discharge") in page
    asked = officers.text(board_clerk.get(action_url("condition", owed, "discharge")))
    assert f">{send_board.chair}</option>" in asked
    assert f">{send_board.lead}</option>" not in asked

    submit_action(
        board_clerk,
        "condition",
        owed,
        "discharge",
        is_met=Outcome.APPROVED,
        wording="Met.",
        evidence="A letter.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
    )
    recorded = Decision.records.get(kind=Decision.Kind.DISCHARGE)
    assert "A letter." in officers.text(board_clerk.get(action_url("decision", recorded, "correct-record")))
    submit_action(
        board_clerk,
        "decision",
        recorded,
        "correct-record",
        is_met=Outcome.APPROVED,
        wording="Met, by the letter of 3 March.",
        evidence="The letter of 3 March.",
        correction_reason="The date was missing.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
    )
    making.settle(send_board, Decision.records.get(replaces=recorded))

    owed.refresh_from_db()
    assert (owed.state, owed.evidence) == (ConditionState.MET, "The letter of 3 March.")


@pytest.fixture
def condition(send_board, wellbeing, edition, submission):
    asked = [making.condition(suspensive=True)]
    return making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=asked).conditions.get()


@pytest.fixture
def next_meeting(send_board, condition):
    return schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now(), by=send_board.clerk)


def make_private(item):
    item.access = Access.NOT_FOR_PUBLICATION
    item.public_title = "A contract"
    item.closed_reason = "It names a supplier."
    making.save_without_ledger(item)


@pytest.mark.parametrize("is_private", [False, True])
def test_the_board_signs_off_a_condition_at_its_own_item(send_board, condition, next_meeting, board_clerk, is_private):
    if is_private:
        make_private(condition.decision.agenda_item)
    meeting_url = get_detail_url(next_meeting)
    assert action_url("condition", condition, "list") in officers.text(
        board_clerk.get(get_step_url(next_meeting, Step.AGENDA))
    )
    submit_action(board_clerk, "condition", condition, "list", meeting=next_meeting.pk)
    item = next_meeting.agenda.get(condition=condition)
    assert (condition.decision.title not in item.title) is is_private
    assert (item.access != Access.OPEN) is is_private
    assert_rejected("condition_listed", list_condition, condition=condition, meeting=next_meeting, by=send_board.clerk)
    making.attend(item, send_board.clerk, *send_board.members)

    url = f"{action_url('condition', condition, 'discharge')}?item={item.pk}"
    page = officers.text(board_clerk.get(get_item_url(item)))
    assert url in page
    assert 'id="item-form"' not in page
    answers = {"is_met": "approved", "wording": "Met.", "public_wording": "Met.", "shortfall_reason": "Sent by post."}
    data = get_shown_values(board_clerk.get(url).context["form"]) | answers
    assert board_clerk.post(url, data).status_code == 422
    next_meeting.refresh_from_db()
    assert next_meeting.state == MeetingState.SCHEDULED

    assert board_clerk.post(url, data | {"evidence": "A letter."}).url == meeting_url
    next_meeting.refresh_from_db()
    assert next_meeting.state == MeetingState.HELD
    assert item.decisions.get().discharged_condition == condition


def test_a_condition_that_needs_a_meeting_cannot_be_recorded_before_one(send_board, condition, board_clerk):
    starts_at = timezone.now() + timedelta(weeks=4)
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=starts_at, by=send_board.clerk)
    agenda.list_item(meeting=meeting, title="Costs", by=send_board.clerk)

    page = officers.text(board_clerk.get(get_detail_url(condition)))

    assert action_url("condition", condition, "list") in page
    assert action_url("condition", condition, "discharge") not in page


def test_a_standing_item_cannot_be_chosen(send_board, condition, next_meeting, board_clerk):
    agenda.list_item(meeting=next_meeting, title="Minutes of the last meeting", by=send_board.clerk)
    hand_made = agenda.list_item(meeting=next_meeting, title="Costs", by=send_board.clerk)

    form = board_clerk.get(action_url("condition", condition, "discharge")).context["form"]

    assert list(form.fields["agenda_item"].queryset) == [hand_made]


def test_a_carried_item_keeps_its_condition(send_board, condition, next_meeting):
    list_condition(condition=condition, meeting=next_meeting, by=send_board.clerk)
    next_meeting.state = MeetingState.CANCELLED
    making.save_without_ledger(next_meeting)
    later = timezone.now() + timedelta(days=30)

    onto = unfinished_business.schedule_continuation(next_meeting, later, by=send_board.clerk)

    assert agenda_items.find_item(condition).meeting == onto


def test_only_a_public_reason_for_the_same_shortfalls_is_suggested(send_board, submission):
    first = making.item(send_board, submission)
    found = making.record(send_board, first, shortfall_reason="Sent by post.").shortfalls
    second = agenda.list_item(meeting=first.meeting, title="Costs", by=send_board.clerk)

    assert shortfalls.suggest_reason(second, found) == "Sent by post."
    assert shortfalls.suggest_reason(second, ["Paper 2 was late."]) == ""
    make_private(first)
    assert shortfalls.suggest_reason(second, found) == ""

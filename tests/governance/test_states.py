"""The state transition tables are consistent, and the documentation matches them."""

import inspect
import re
from importlib import import_module
from itertools import pairwise

import pytest

from governance import states
from governance.approvals.actions import submit
from governance.approvals.prior_approvals.actions import withdraw_document
from governance.decisions.actions import confirm
from governance.exceptions import ActionError
from governance.management.state_diagrams import TRANSITIONS, render_table
from governance.meetings.actions import status
from governance.models import Edition, Submission
from governance.rules import approval_routes
from tests import databases
from tests.databases import ROOT
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import prior_approvals, state_diagrams

TABLES = [
    (states.EditionState, states.EDITION_TRANSITIONS, state_diagrams.EDITION_OWNERS),
    (states.SubmissionState, states.SUBMISSION_TRANSITIONS, state_diagrams.SUBMISSION_OWNERS),
    (states.MeetingState, states.MEETING_TRANSITIONS, state_diagrams.MEETING_OWNERS),
    (states.ItemState, states.ITEM_TRANSITIONS, state_diagrams.ITEM_OWNERS),
    (states.ConditionState, states.CONDITION_TRANSITIONS, state_diagrams.CONDITION_OWNERS),
    (states.CallInState, states.CALL_IN_TRANSITIONS, state_diagrams.CALL_IN_OWNERS),
]


@pytest.mark.everyday
@pytest.mark.parametrize(("kind", "transitions", "owners"), TABLES)
def test_every_state_is_in_its_table_and_has_an_owner(kind, transitions, owners):
    assert set(transitions) == set(kind)
    assert set(owners) == set(kind)
    assert all(owners.values())


@pytest.mark.everyday
@pytest.mark.parametrize(("kind", "transitions", "owners"), TABLES)
def test_every_state_can_be_reached(kind, transitions, owners):
    reached = set()
    ahead = list(states.MEETING_BEGINNINGS) if kind is states.MeetingState else [next(iter(transitions))]
    while ahead:
        state = ahead.pop()
        reached.add(state)
        ahead.extend(transitions[state] - reached)

    assert reached == set(kind)


@pytest.mark.everyday
@pytest.mark.parametrize(("heading", "drawing"), state_diagrams.render_diagrams().items())
def test_documentation_diagrams_match_tables(heading, drawing):
    text = (ROOT / "docs" / "reference" / "states.md").read_text()

    assert f"## {heading}\n\n```mermaid\n{drawing}\n```\n" in text


@pytest.mark.everyday
def test_the_table_lists_every_transition():
    table = render_table()

    assert [event.happens for event in TRANSITIONS if f"| {event.happens} |" not in table] == []


def import_function(name):
    module, _, called = name.rpartition(".")
    return getattr(import_module(f"governance.{module}"), called)


@pytest.mark.everyday
@pytest.mark.parametrize("transition", TRANSITIONS, ids=lambda each: each.writes)
def test_every_transition_names_an_action_and_validator(transition):
    assert "by" in inspect.signature(import_function(transition.writes)).parameters
    assert transition.owner
    assert transition.evidence
    if transition.asks:
        assert inspect.signature(import_function(transition.asks)).return_annotation == list[str]


def transitions_in(rows):
    """Return the (from, to) state changes found in history rows."""
    states_of = {}
    for number, state in rows.order_by("history_id").values_list("id", "state"):
        states_of.setdefault(number, []).append(state)
    return {pair for each in states_of.values() for pair in pairwise(each) if pair[0] != pair[1]}


def read_edition_arrows():
    diagram = state_diagrams.render_diagrams()["An edition"]
    return {(source, target): label for source, target, label in re.findall(r"(\w+) --> (\w+): (.+)", diagram)}


@pytest.mark.parametrize("outcome", [states.Outcome.WITHDRAWN, states.Outcome.REJECTED])
def test_the_diagram_does_not_let_the_lead_officer_reopen_an_ended_edition(send_board, outcome):
    edition = making.draft(send_board)
    submission = making.submit(edition, making.route(send_board), send_board)
    decision = making.record(send_board, making.item(send_board, submission), outcome)
    confirm.confirm_decision(decision=decision, by=send_board.chair)
    edition.refresh_from_db()

    with raises_code(ActionError, "edition_not_awaiting_approval"):
        submit.return_to_draft(edition=edition, reason="Try again.", by=send_board.lead)

    arrows = read_edition_arrows()
    assert "lead officer" in arrows["in_governance", "drafting"]
    assert "lead officer" not in arrows[edition.state, "drafting"]
    assert "lead officer" not in arrows[edition.state, "in_governance"]
    assert f"{edition.state} --> [*]" in state_diagrams.render_diagrams()["An edition"]


@pytest.mark.everyday
def test_the_diagram_shows_withdrawing_a_document_added_as_already_in_force(send_board):
    approval = prior_approvals.publish(send_board)
    with raises_code(ActionError, "edition_not_withdrawable"):
        submit.withdraw_edition(edition=approval.edition, reason="Wrong file.", by=send_board.lead)

    withdraw_document(approval=approval, reason="Wrong file.", by=send_board.lead)

    assert transitions_in(Edition.history) == {("in_force", "withdrawn")}
    assert ("in_force", "withdrawn") in read_edition_arrows()


def test_states_only_change_as_the_tables_allow(send_board, wellbeing):
    approval_route = making.route(send_board, wellbeing, accepts=[states.Outcome.APPROVED, states.Outcome.ENDORSED])
    edition = making.draft(send_board)
    submission = making.submit(edition, approval_route, send_board)
    called_off = making.item(send_board, submission, held=False)
    status.cancel_meeting(meeting=called_off.meeting, reason="Snow.", by=send_board.clerk)
    held = making.item(send_board, submission)

    for outcome in possible_at(held):
        with databases.rolled_back():
            confirm.confirm_decision(decision=making.record(send_board, held, outcome), by=send_board.chair)

            for model, table in ((Edition, states.EDITION_TRANSITIONS), (Submission, states.SUBMISSION_TRANSITIONS)):
                allowed = {(state.value, each.value) for state, following in table.items() for each in following}
                assert transitions_in(model.history) <= allowed, outcome


def possible_at(item):
    stage = approval_routes.stage(item.submission.passage, item.submission.stage)
    return approval_routes.allowed_outcomes(stage, quorum_met=None)

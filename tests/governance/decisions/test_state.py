"""The derived table of each decision's current version, status and date."""

import io

import pytest
from django.core.management import call_command
from django.core.management.sql import emit_post_migrate_signal
from django.db import DatabaseError, transaction
from django.utils import timezone

from governance.audit import integrity
from governance.core.ledger import chain
from governance.decisions.actions.correct import correct_decision
from governance.models import Basis, Decision, DecisionState
from governance.models.decisions.decision import Status
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.core.ledger.support import execute_without_triggers

pytestmark = pytest.mark.django_db

TABLE = "governance_decisionstate"


@pytest.fixture(scope="module")
def module_data(one_board):
    board = one_board["send_board"]
    return one_board | {"decision": making.settle(board, making.record(board, making.item(board, days_ago=5)))}


def read_state(decision):
    return DecisionState.objects.get(decision=decision)


def correct(board, decision, **changes):
    return correct_decision(decision=decision, reason="A slip.", by=board.clerk, **changes)


def test_a_correction_becomes_the_current_version_once_confirmed(send_board, decision):
    first = correct(send_board, decision, wording="That it be agreed.")
    assert list(Decision.objects.all()) == [decision]

    making.settle(send_board, first)
    second = making.settle(send_board, correct(send_board, first, wording="That it be agreed in full."))

    assert list(Decision.objects.all()) == [second]
    assert [read_state(row).status for row in (decision, first)] == [Status.CORRECTED] * 2
    assert {state.version for state in DecisionState.objects.all()} == {second}


def test_a_replaced_draft_is_only_a_record(send_board, decision):
    draft = making.record(send_board, making.item(send_board))
    replacement = correct(send_board, draft, wording="That it be agreed.")

    assert set(Decision.objects.all()) == {decision, replacement}
    assert set(Decision.records.all()) == set(send_board.body.decisions.all()) == {decision, draft, replacement}


def test_a_decision_entered_by_mistake_is_only_a_record(send_board, decision):
    mistake = making.decide_between_meetings(
        body=send_board.body,
        basis=Basis.CHAIRS_ACTION,
        decided_by=send_board.chair,
        clause="Part 3",
        title="Contract",
        outcome=Outcome.APPROVED,
        wording="Agreed.",
        decided_on=timezone.localdate(),
        by=send_board.clerk,
    )
    making.settle(send_board, mistake)
    voiding = making.settle(send_board, correct(send_board, mistake, outcome=Outcome.ENTERED_BY_MISTAKE))

    assert list(Decision.objects.all()) == [decision]
    assert read_state(mistake).is_void
    assert read_state(voiding).is_void


def test_a_rescission_makes_a_waiting_correction_moot(send_board, decision):
    waiting = correct(send_board, decision, wording="That it be agreed.")
    details = {"kind": Decision.Kind.RESCISSION, "concerns": decision, "reasons": "The figures were wrong."}
    making.settle(send_board, making.record(send_board, making.item(send_board), **details))

    assert (read_state(decision).status, read_state(waiting).status) == (Status.RESCINDED, Status.MOOT)


def test_reading_a_date_needs_no_subquery(decision, django_assert_num_queries):
    with django_assert_num_queries(1) as queries:
        assert Decision.objects.get().decided_on == decision.first_decided_on

    assert queries[0]["sql"].count("SELECT") == 1


def test_the_database_refuses_a_change_from_outside_an_action(decision):
    with pytest.raises(DatabaseError), transaction.atomic():
        DecisionState.objects.update(status=Status.RESCINDED)


@pytest.mark.parametrize(
    "damage",
    [
        f"UPDATE {TABLE} SET status = 'rescinded'",
        f"UPDATE {TABLE} SET decided_on = '2001-01-01'",
        f"DELETE FROM {TABLE}",
    ],
)
def test_verify_finds_a_wrong_state_and_rebuild_repairs_it(decision, damage):
    head = chain.head()
    execute_without_triggers(TABLE, damage)

    (problem,) = integrity.verify().problems
    assert f"decision:{decision.pk} " in problem
    assert "signpost ledger rebuild" in problem

    call_command("ledger", "rebuild", stdout=io.StringIO())

    assert integrity.verify().is_whole
    assert chain.head() == head


def test_migrating_fills_an_empty_table(decision):
    before = list(DecisionState.objects.values())
    execute_without_triggers(TABLE, f"DELETE FROM {TABLE}")

    emit_post_migrate_signal(verbosity=0, interactive=False, db="default")

    assert list(DecisionState.objects.values()) == before

"""Approval route stages: allowed outcomes, advancing and effective dates."""

from datetime import date

import pytest

from governance.audit import integrity, timeline
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.models import RouteStage
from governance.rules import approval_routes
from governance.rules.approval_routes import Stage
from governance.states import RESOLVABLE, Outcome
from tests.errors import raises_code
from tests.factories import governance as making


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


def stage(*accepts, number=1, effective_after_days=0):
    return Stage(number, 1, "SEND Board", "decide", accepts, 5, effective_after_days)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("accepts", "outcome", "quorum_met", "goes_on"),
    [
        ([Outcome.APPROVED], Outcome.APPROVED, True, True),
        ([Outcome.APPROVED], Outcome.APPROVED, None, True),
        ([Outcome.APPROVED], Outcome.APPROVED, False, False),
        ([Outcome.APPROVED], Outcome.ENDORSED, True, False),
        ([Outcome.NOTED], Outcome.NOTED, True, True),
        ([Outcome.NOTED], Outcome.NOTED, False, False),
        ([], Outcome.APPROVED, True, False),
    ],
)
def test_only_accepted_quorate_outcome_advances(accepts, outcome, quorum_met, goes_on):
    assert approval_routes.can_advance(stage(*accepts), outcome=outcome, quorum_met=quorum_met) is goes_on


@pytest.mark.everyday
@pytest.mark.parametrize("quorum_met", [True, None])
def test_allowed_outcomes_at_stage(quorum_met):
    assert set(approval_routes.allowed_outcomes(stage(Outcome.APPROVED), quorum_met=quorum_met)) == {
        Outcome.APPROVED,
        Outcome.APPROVED_WITH_CONDITIONS,
        Outcome.AGREED_IN_PRINCIPLE,
        Outcome.ENDORSED,
        Outcome.NOTED,
        Outcome.DEFERRED,
        Outcome.REFERRED_BACK,
        Outcome.REJECTED,
        Outcome.WITHDRAWN,
    }


@pytest.mark.everyday
def test_without_a_quorum_only_noting_and_deferring_are_left():
    assert approval_routes.allowed_outcomes(stage(Outcome.APPROVED), quorum_met=False) == [
        Outcome.NOTED,
        Outcome.DEFERRED,
    ]


@pytest.mark.everyday
def test_an_item_without_an_edition_takes_any_outcome():
    assert approval_routes.allowed_outcomes(None, quorum_met=True) == list(RESOLVABLE)


@pytest.mark.everyday
def test_last_stage_sets_effective_date():
    stages = [stage(number=2, effective_after_days=5), stage(number=1, effective_after_days=90)]

    assert approval_routes.effective_date(stages, decided_on=date(2026, 12, 29)) == date(2027, 1, 3)


def test_round_lists_stages_in_order(send_board, wellbeing, submission):
    passage = submission.passage

    assert [each.body_name for each in approval_routes.stages(passage)] == ["SEND Board", "Health and Wellbeing Board"]
    assert approval_routes.stage(passage, 2).body_name == "Health and Wellbeing Board"
    with pytest.raises(LookupError):
        approval_routes.stage(passage, 3)


def test_snapshot_renumbers_stages(send_board, wellbeing):
    along = making.route(send_board)
    registers.save_record(
        row=RouteStage(route=along, number=7, body=wellbeing.body, accepts=[Outcome.APPROVED]), by=making.BY
    )

    assert [each["number"] for each in approval_routes.snapshot(along)] == [1, 2]


def add_stage(route, board, number, purpose=RouteStage.Purpose.DECIDE):
    row = RouteStage(route=route, number=number, body=board.body, purpose=purpose, accepts=[Outcome.APPROVED])
    return registers.save_record(row=row, by=making.BY)


def test_removed_stage_still_applies_to_round_in_progress(send_board, wellbeing, route, submission):
    stage = route.stages.get(body=wellbeing.body)
    submission.passage.refresh_from_db()
    before = submission.passage.stages
    with raises_code(ActionError, "reason_required"):
        registers.remove_stage(stage=stage, reason=" ", by=send_board.clerk)

    registers.remove_stage(stage=stage, reason="It only hears of it.", by=send_board.clerk)

    assert [each["body"] for each in approval_routes.snapshot(route)] == [send_board.body.pk]
    submission.passage.refresh_from_db()
    assert submission.passage.stages == before
    making.decide(send_board, submission.passage.edition)
    assert making.pending_submission(submission.passage.edition).body == wellbeing.body
    event = timeline.of_record(stage)[-1]
    assert event.why == "It only hears of it."
    assert "removed a stage from an approval route" in event.sentence
    assert integrity.verify().is_whole


def test_removed_stage_is_read_only_and_frees_its_number(send_board, wellbeing, route):
    stage = route.stages.get(body=wellbeing.body)
    off = registers.remove_stage(stage=stage, reason="Not asked.", by=send_board.clerk)

    with raises_code(ActionError, "stage_already_removed"):
        registers.remove_stage(stage=off, reason="Again.", by=send_board.clerk)
    with raises_code(ActionError, "stage_already_removed"):
        registers.save_record(row=off, by=send_board.clerk)
    add_stage(route, wellbeing, stage.number)

    assert [each.body for each in route.stages.current()] == [send_board.body, wellbeing.body]


def test_other_clerk_cannot_remove_stage(send_board, wellbeing):
    stage = making.route(send_board).stages.get()

    with raises_code(ActionError, "not_clerk"):
        registers.remove_stage(stage=stage, reason="Not asked.", by=wellbeing.clerk)


def test_looping_route_is_rejected(send_board, wellbeing, route):
    third = making.board("Schools Forum")
    add_stage(route, third, 3)

    with raises_code(ActionError, "route_loops"):
        add_stage(route, send_board, 4)
    with raises_code(ActionError, "stage_repeated"):
        add_stage(route, third, 4, RouteStage.Purpose.NOTE)
    assert approval_routes.validate_route(route) == []


def test_body_may_repeat_with_another_purpose(send_board, wellbeing):
    along = making.route(send_board, wellbeing)
    first = along.stages.get(body=send_board.body)
    first.purpose = RouteStage.Purpose.ENDORSE
    registers.save_record(row=first, by=making.BY)

    add_stage(along, send_board, 3)

    assert [each["purpose"] for each in approval_routes.snapshot(along)] == ["endorse", "decide", "decide"]
    assert approval_routes.validate_route(along) == []

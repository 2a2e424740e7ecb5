"""What a body may resolve at a stage, what lets the edition go on, and when it takes effect."""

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
def test_only_an_accepted_outcome_of_a_quorate_body_lets_it_go_on(accepts, outcome, quorum_met, goes_on):
    assert approval_routes.can_advance(stage(*accepts), outcome=outcome, quorum_met=quorum_met) is goes_on


@pytest.mark.parametrize("quorum_met", [True, None])
def test_a_stage_offers_what_it_accepts_and_what_is_always_possible(quorum_met):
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


def test_without_a_quorum_only_noting_and_deferring_are_left():
    assert approval_routes.allowed_outcomes(stage(Outcome.APPROVED), quorum_met=False) == [Outcome.NOTED, Outcome.DEFERRED]


def test_an_item_without_an_edition_takes_any_outcome():
    assert approval_routes.allowed_outcomes(None, quorum_met=True) == list(RESOLVABLE)


def test_the_last_stage_says_when_it_takes_effect():
    stages = [stage(number=2, effective_after_days=5), stage(number=1, effective_after_days=90)]

    assert approval_routes.effective_date(stages, decided_on=date(2026, 12, 29)) == date(2027, 1, 3)


def test_a_passage_knows_its_stages_in_order(send_board, wellbeing, submission):
    passage = submission.passage

    assert [each.body_name for each in approval_routes.stages(passage)] == ["SEND Board", "Health and Wellbeing Board"]
    assert approval_routes.next_stage(passage, 1) == approval_routes.stage(passage, 2)
    assert approval_routes.next_stage(passage, 2) is None
    with pytest.raises(LookupError):
        approval_routes.stage(passage, 3)


def test_stages_are_numbered_without_a_gap_whatever_the_route_says(send_board, wellbeing):
    along = making.route(send_board)
    registers.save_record(
        row=RouteStage(route=along, number=7, body=wellbeing.body, accepts=[Outcome.APPROVED]), by=making.BY
    )

    assert [each["number"] for each in approval_routes.snapshot(along)] == [1, 2]


def put_on(route, board, number, purpose=RouteStage.Purpose.DECIDE):
    row = RouteStage(route=route, number=number, body=board.body, purpose=purpose, accepts=[Outcome.APPROVED])
    return registers.save_record(row=row, by=making.BY)


def test_a_stage_taken_off_is_asked_no_more_and_what_is_under_way_keeps_its_route(send_board, wellbeing, route, submission):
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
    assert making.waiting(submission.passage.edition).body == wellbeing.body
    told = timeline.of_record(stage)[-1]
    assert told.why == "It only hears of it."
    assert "removed a stage from an approval route" in told.sentence
    assert integrity.verify().is_whole


def test_a_stage_taken_off_leaves_its_number_and_is_changed_no_more(send_board, wellbeing, route):
    stage = route.stages.get(body=wellbeing.body)
    off = registers.remove_stage(stage=stage, reason="Not asked.", by=send_board.clerk)

    with raises_code(ActionError, "stage_already_removed"):
        registers.remove_stage(stage=off, reason="Again.", by=send_board.clerk)
    with raises_code(ActionError, "stage_already_removed"):
        registers.save_record(row=off, by=send_board.clerk)
    put_on(route, wellbeing, stage.number)

    assert [each.body for each in route.stages.standing()] == [send_board.body, wellbeing.body]


def test_only_a_clerk_of_a_body_on_it_takes_a_stage_off(send_board, wellbeing):
    stage = making.route(send_board).stages.get()

    with raises_code(ActionError, "not_clerk"):
        registers.remove_stage(stage=stage, reason="Not asked.", by=wellbeing.clerk)


def test_a_route_that_comes_back_to_where_it_was_is_refused(send_board, wellbeing, route):
    third = making.board("Schools Forum")
    put_on(route, third, 3)

    with raises_code(ActionError, "route_loops"):
        put_on(route, send_board, 4)
    with raises_code(ActionError, "stage_repeated"):
        put_on(route, third, 4, RouteStage.Purpose.NOTE)
    assert approval_routes.validate_route(route) == []


def test_a_body_may_come_again_for_something_else(send_board, wellbeing):
    along = making.route(send_board, wellbeing)
    first = along.stages.get(body=send_board.body)
    first.purpose = RouteStage.Purpose.ENDORSE
    registers.save_record(row=first, by=making.BY)

    put_on(along, send_board, 3)

    assert [each["purpose"] for each in approval_routes.snapshot(along)] == ["endorse", "decide", "decide"]
    assert approval_routes.validate_route(along) == []

"""The action that signs off a condition."""

import pytest
from django.urls import reverse

from governance.models import Condition, Decision
from governance.states import ConditionState, Outcome
from tests.factories import governance as making
from tests.governance.admin.support.action_forms import action_url, signed_in, submit_action, today
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def clerk(send_board):
    return signed_in(send_board.clerk, "Governance officer")


def test_a_condition_is_discharged(send_board, wellbeing, edition, submission, clerk):
    decision = making.decide(
        send_board,
        edition,
        Outcome.APPROVED_WITH_CONDITIONS,
        conditions=[making.condition(discharging=Condition.Discharging.CHAIR)],
    )
    owed = decision.conditions.get()
    page = officers.text(clerk.get(reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])))
    assert action_url("condition", owed, "discharge") in page
    asked = officers.text(clerk.get(action_url("condition", owed, "discharge")))
    assert f">{send_board.chair}</option>" in asked
    assert f">{send_board.lead}</option>" not in asked

    submit_action(
        clerk,
        "condition",
        owed,
        "discharge",
        is_met=Outcome.APPROVED,
        wording="Met.",
        evidence="A letter.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
    )
    recorded = Decision.objects.get(kind=Decision.Kind.DISCHARGE)
    assert "A letter." in officers.text(clerk.get(action_url("condition", owed, "re-record")))
    submit_action(
        clerk,
        "condition",
        owed,
        "re-record",
        is_met=Outcome.APPROVED,
        wording="Met, by the letter of 3 March.",
        evidence="The letter of 3 March.",
        correction_reason="The date was missing.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
    )
    making.settle(send_board, Decision.objects.get(replaces=recorded))

    owed.refresh_from_db()
    assert (owed.state, owed.evidence) == (ConditionState.MET, "The letter of 3 March.")

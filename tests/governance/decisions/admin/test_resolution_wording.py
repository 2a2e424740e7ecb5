"""A prefilled resolution follows the outcome, and is refused under an outcome that it contradicts."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.decisions.actions import delegated
from governance.decisions.admin.correction import CorrectDecisionForm
from governance.decisions.admin.decision_forms import DecisionForm
from governance.models import AgendaItem, Basis, Decision
from governance.rules.types import Mandate, Resolution
from governance.states import RESOLVABLE, Outcome
from tests.factories import governance as making
from tests.governance.support import officers

RECOMMENDATION = "That the strategy be approved."
CODE = "wording_contradicts_outcome"


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    data = submitted_edition_data
    return data | {"item": making.item(data["send_board"], data["submission"])}


def bind(item, outcome, wording, *, recommendation=RECOMMENDATION):
    item.recommendation = recommendation
    data = {"outcome": outcome, "wording": wording, "shortfall_reason": "Sent by email."}
    return DecisionForm(data, item=item, outcomes=RESOLVABLE)


def test_every_outcome_accepts_its_own_suggestion_and_refuses_the_others(item):
    suggested = bind(item, "", "").suggestions.by_outcome
    assert len(set(suggested.values())) == len(RESOLVABLE)
    assert not suggested[Outcome.REJECTED].startswith(RECOMMENDATION)

    accepted = {(was, now) for was in RESOLVABLE for now in RESOLVABLE if bind(item, now, suggested[was]).is_valid()}

    assert accepted == {(each, each) for each in RESOLVABLE} | {(Outcome.APPROVED, Outcome.APPROVED_WITH_CONDITIONS)}


@pytest.mark.parametrize(
    ("recommendation", "outcome", "is_valid"),
    [
        ("That the Board endorse the strategy and recommend it to Cabinet.", Outcome.ENDORSED, True),
        ("That the Board endorse the strategy and recommend it to Cabinet.", Outcome.APPROVED, False),
        ("That the Board:\r\n1. note the consultation\r\n2. approve the strategy", Outcome.NOTED, False),
        ("That the Board:\r\n1. note the consultation\r\n2. approve the strategy", Outcome.APPROVED, True),
        ("That the strategy go to Cabinet.", Outcome.APPROVED, True),
        ("That the strategy go to Cabinet.", Outcome.DEFERRED, False),
    ],
)
def test_the_recommendation_is_kept_only_for_the_outcome_that_it_asks_for(item, recommendation, outcome, is_valid):
    assert bind(item, outcome, recommendation, recommendation=recommendation).is_valid() is is_valid


def test_a_report_can_be_noted_as_recommended(send_board):
    noted = "That the report be noted."

    assert bind(making.item(send_board), Outcome.NOTED, noted, recommendation=noted).is_valid()


def test_without_javascript_the_refused_page_offers_the_right_wording(send_board, item):
    clerk, prefix = officers.signed_in(send_board.clerk, role="Governance officer"), f"item-{item.pk}"
    wording = bind(AgendaItem.objects.get(pk=item.pk), "", "", recommendation="").suggestions.by_outcome["approved"]

    def post(outcome):
        values = {"outcome": outcome, "wording": wording, "reasons": "No costs.", "shortfall_reason": "Sent by email."}
        data = {f"{prefix}-{name}": value for name, value in values.items()}
        return clerk.post(reverse("governance_admin:item", args=[item.pk]), data | {"record": "yes"})

    for outcome, ending in (("deferred", "be deferred."), ("referred_back", "be referred back for more work.")):
        refused = post(outcome)
        wording = f"That “{item.submission.passage.edition.title}” {ending}"
        assert f"{wording}</textarea>" in refused.text
        assert not Decision.records.exists()
    post("referred_back")

    assert Decision.records.get().wording == wording


@pytest.mark.parametrize(
    ("wording", "is_refused"), [("That the grant be paid.", True), ("That it be deferred until March.", False)]
)
def test_re_recording_checks_the_earlier_wording_against_the_new_outcome(send_board, item, wording, is_refused):
    at_meeting = making.record(send_board, item, wording=wording)
    between = delegated.decide_outside_a_meeting(
        body=send_board.body,
        mandate=Mandate(basis=Basis.CHAIRS_ACTION, decided_by=send_board.chair, clause="Part 3"),
        resolution=Resolution(outcome=Outcome.APPROVED, wording=wording, decided_on=timezone.localdate()),
        title="A grant",
        by=send_board.clerk,
    )

    for decision in (at_meeting, between):
        form = CorrectDecisionForm({"outcome": Outcome.DEFERRED, "wording": wording}, about=decision)
        assert form.has_error("wording", CODE) is is_refused


def test_a_public_summary_is_rewritten_with_the_outcome(send_board):
    earlier = Decision(body=send_board.body, outcome=Outcome.APPROVED, public_wording="The recommendation was agreed.")
    earlier.recorded_at, earlier.pk = timezone.now(), 0

    form = CorrectDecisionForm({"outcome": Outcome.REJECTED, "public_wording": earlier.public_wording}, about=earlier)

    assert form.has_error("public_wording", CODE)

"""The forms that ask why a decision was taken without papers, notice or implications."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance import verify
from governance.decisions import shortfalls
from governance.decisions.admin.forms import BetweenMeetingsForm
from governance.decisions.conditions.admin.forms import DischargeForm
from governance.documents.actions import implications
from governance.meetings.exports.decision_notice import notice
from governance.meetings.minutes.exports.minutes import minutes
from governance.models import Basis, Decision, Terms
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.decisions.support import NO_PAPERS_SHORTFALL, URGENCY_REASON, decision_form
from tests.governance.support import officers

pytestmark = pytest.mark.django_db
REQUIRED = ("shortfall_reason", "shortfall_reason_required")


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_the_clerk_gives_a_reason_which_the_chair_and_the_public_see(send_board, item, client):
    clerk = officers.signed_in(send_board.clerk, role="Governance officer")
    chair = officers.signed_in(send_board.chair, role="Chair")
    meeting_url = reverse("governance_admin:meeting", args=[item.meeting_id]) + f"?item={item.pk}"
    item_url = reverse("governance_admin:item", args=[item.pk])
    data = {f"item-{item.pk}-outcome": "approved", f"item-{item.pk}-wording": "Approved.", "record": "yes"}
    assert NO_PAPERS_SHORTFALL in officers.words(clerk.get(meeting_url))

    clerk.post(item_url, data)
    assert decision_form(item, data).has_error(*REQUIRED)
    assert not Decision.records.exists()

    clerk.post(item_url, data | {f"item-{item.pk}-shortfall_reason": URGENCY_REASON})
    decision = Decision.records.get()
    statement = f"{NO_PAPERS_SHORTFALL} Reason given: {URGENCY_REASON}"
    assert f"{NO_PAPERS_SHORTFALL} Reason for the shortfall {URGENCY_REASON}" in officers.words(chair.get(meeting_url))
    assert statement in officers.words(
        chair.get(reverse("governance_admin:act", args=["decision", decision.pk, "confirm"]))
    )

    making.settle(send_board, decision)
    assert statement in officers.words(client.get(decision.get_absolute_url()))
    assert statement in str(notice(item.meeting))
    assert statement in str(minutes(item.meeting))
    record = client.get(reverse("governance:decision-json", args=[decision.pk])).json()
    assert (record["shortfalls"], record["shortfall_reason"]) == ([NO_PAPERS_SHORTFALL], URGENCY_REASON)
    assert not verify.compare_with_entry(record, record["entry"])
    assert verify.compare_with_entry(record | {"shortfall_reason": "None."}, record["entry"])


def test_the_signed_sheet_form_shows_the_shortfall():
    board = making.board("Sheet Board", confirming=Terms.Confirming.SHEET)
    decision = making.record(board, making.item(board), shortfall_reason=URGENCY_REASON)
    officer = officers.signed_in(board.lead, role="Lead officer")

    response = officer.get(reverse("governance_admin:act", args=["decision", decision.pk, "confirm-from-sheet"]))

    assert f"{NO_PAPERS_SHORTFALL} Reason given: {URGENCY_REASON}" in officers.words(response)


def test_a_decision_between_meetings_needs_a_reason_for_a_missing_implication(send_board, submission):
    assert "shortfall_reason" not in BetweenMeetingsForm(about=send_board.body).fields
    implications.add_implication_type(body=send_board.body, name="Equality", by=send_board.clerk)

    assert BetweenMeetingsForm({"submission": submission.pk}, about=send_board.body).has_error(*REQUIRED)
    assert not BetweenMeetingsForm({"title": "Another matter"}, about=send_board.body).has_error(*REQUIRED)
    decision = making.decide_between_meetings(
        body=send_board.body,
        basis=Basis.CHAIRS_ACTION,
        decided_by=send_board.chair,
        clause="Part 3",
        submission=submission,
        outcome=Outcome.APPROVED,
        wording="Approved.",
        decided_on=timezone.localdate(),
        shortfall_reason=URGENCY_REASON,
        by=send_board.clerk,
    )
    assert shortfalls.describe(decision) == [
        "Required implications were not recorded before the decision: Equality.",
        f"Reason given: {URGENCY_REASON}",
    ]


def test_discharging_a_condition_at_a_meeting_without_papers_needs_a_reason(send_board, edition, submission):
    condition = making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS).conditions.get()
    data = {"agenda_item": making.item(send_board).pk, "is_met": "approved", "wording": "Met.", "evidence": "A letter."}
    data["decided_on"] = timezone.localdate()
    assert DischargeForm(data, about=condition).has_error(*REQUIRED)

    url = reverse("governance_admin:act", args=["condition", condition.pk, "discharge"])
    officers.signed_in(send_board.clerk, role="Governance officer").post(
        url, data | {"shortfall_reason": URGENCY_REASON}
    )

    assert Decision.records.get(kind=Decision.Kind.DISCHARGE).shortfall_reason == URGENCY_REASON

"""The forms that void a decision."""

import pytest
from django.urls import reverse

from governance.models import Decision
from governance.ui.record_urls import get_item_url
from tests.factories.governance import item, settle
from tests.governance.decisions.support import VOID_REASON, record_chairs_action
from tests.governance.support import officers


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_void_in_admin(send_board):
    decision = record_chairs_action(send_board)
    clerk = officers.signed_in(send_board.clerk, role="Governance officer")
    url = reverse("governance_admin:act", args=["decision", decision.pk, "void"])
    inspect_url = reverse("governance_admin:decision", args=[decision.pk])
    assert url in officers.text(clerk.get(inspect_url))

    assert "This field is required" in officers.text(clerk.post(url, {"reason": " "}))
    clerk.post(url, {"reason": VOID_REASON})

    assert Decision.records.get(replaces=decision).reasons == VOID_REASON
    after = officers.text(clerk.get(inspect_url))
    assert url not in after
    assert ">entered in error</a>. The later entry replaces it." in after


@pytest.mark.slow
def test_void_outcome_is_offered_only_after_delegated_decision(send_board):
    clerk = officers.signed_in(send_board.clerk, role="Governance officer")
    listed = item(send_board)
    url = get_item_url(listed)
    assert "entered_by_mistake" not in officers.text(clerk.get(url))

    settle(send_board, record_chairs_action(send_board))

    assert "entered_by_mistake" in officers.text(clerk.get(url))

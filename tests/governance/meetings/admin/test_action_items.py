"""Adding actions, referrals and future work from an agenda item."""

import pytest

from governance.models import MeetingAction, WorkItem
from tests.governance.support.meeting_actions import item, post_action

__all__ = ["item"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_actions_referrals_and_work_come_from_an_item(cast, clerk, item):
    post_action(clerk, item, "action", text="Ask the schools.", owner_title="Head of SEND")
    post_action(clerk, item, "refer", to=cast.wellbeing.pk, note="For a view")
    post_action(clerk, item, "programme", title="Progress on the strategy", purpose="note")

    assert MeetingAction.objects.get().owner_title == "Head of SEND"
    assert set(WorkItem.objects.values_list("body__name", "title")) == {
        ("Health and Wellbeing Board", "Strategy 2026"),
        ("SEND Board", "Progress on the strategy"),
    }
    post_action(
        clerk, MeetingAction.objects.get(), "close", state="done", at_meeting=item.meeting_id, progress="Asked."
    )
    assert MeetingAction.objects.get().state == "done"

"""The form for writing minutes."""

import pytest
from django.urls import reverse

from governance.models import Minutes
from tests.governance.support import officers
from tests.governance.support.meeting_actions import item, post_action, record

__all__ = ["item"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_concurrent_edit_of_minutes_is_detected(item, clerk):
    url = reverse("governance_admin:act", args=["meeting", item.meeting_id, "minutes"])
    opened = clerk.get(url).context["form"]["seen"].value()
    post_action(clerk, item.meeting, "minutes", text="What the other clerk wrote.", seen=opened)

    rejected = post_action(clerk, item.meeting, "minutes", text="What was typed here.", seen=opened)

    assert "The saved value is now “What the other clerk wrote.”" in officers.text(rejected)
    assert "What was typed here.</textarea>" in officers.text(rejected)
    assert Minutes.objects.get().text == "What the other clerk wrote."
    post_action(clerk, item.meeting, "minutes", text="Both.", seen=rejected.context["form"]["seen"].value())
    assert Minutes.objects.get().text == "Both."


def test_minutes_form_is_prefilled_from_decisions(clerk, item):
    record(clerk, item)
    form = officers.text(clerk.get(reverse("governance_admin:act", args=["meeting", item.meeting_id, "minutes"])))
    assert "<p>Resolved: that it be approved.</p>" in form
    assert "Only officers can see the draft minutes" in form

    post_action(clerk, item.meeting, "minutes", text="The Board met and approved it.")
    post_action(clerk, Minutes.objects.get(), "publish")

    minutes = Minutes.objects.get()
    assert (minutes.text, minutes.is_unpublished) == ("The Board met and approved it.", False)

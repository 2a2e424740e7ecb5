"""The chair's confirmation of a recorded decision."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.models import Decision
from governance.ui.record_urls import get_item_url
from tests.factories.governance import BY
from tests.governance.support import officers
from tests.governance.support.meeting_page import decision_data, item, meeting

__all__ = ["item", "meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_the_clerk_is_told_of_a_chair_whose_account_has_no_role(clerk, item):
    recorded = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item), follow=True)

    assert "does not have access to the governance screens" in officers.text(recorded)


def test_the_clerk_records_and_the_chair_confirms(cast, clerk, item):
    chair = officers.signed_in(cast.chair)
    assert "That it be approved." in officers.text(clerk.get(get_item_url(item)))

    recorded = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item), follow=True)
    decision = Decision.records.get()
    assert "The chair can confirm it now" in officers.text(recorded)
    assert f"{decision.outcome}, {decision.quorum['present']}" == "approved, 3"

    assert "Review and confirm decision" in officers.text(chair.get(get_item_url(item)))
    chair.post(reverse("governance_admin:decision-confirm", args=[decision.pk]), {"confirm": decision.pk})
    assert Decision.records.confirmed_or_imported().get() == decision


def test_the_clerk_is_told_that_nobody_can_confirm_where_there_is_no_chair(cast, clerk, item):
    appointments.end(
        dated=cast.chair.appointments.get(body=cast.board), on=timezone.localdate() - timedelta(days=1), by=BY
    )

    recorded = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item), follow=True)

    shown = officers.text(recorded)
    assert Decision.records.exists()
    assert "The chair can confirm it now" not in shown
    assert shown.count("does not currently have a chair") == 2


def test_the_clerk_is_told_that_the_chair_confirms(cast, clerk, item):
    clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item))

    shown = officers.text(clerk.get(get_item_url(item)))
    pk = Decision.records.get().pk
    rejected = clerk.post(reverse("governance_admin:decision-confirm", args=[pk]), {"confirm": pk}, follow=True)

    assert "must be confirmed by someone other than the person who recorded it" in shown
    assert "Only the chair" in officers.text(rejected)
    assert not Decision.records.confirmed_or_imported().exists()

"""The actions that rule on a change and remove a route's stage."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.models import Passage
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url, submit_action
from tests.governance.support.officers import signed_in

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_a_minor_change_is_resubmitted_and_agreed(send_board, wellbeing, edition, submission, board_lead):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition, Outcome.REFERRED_BACK)
    making.write(edition, "Every child is heard, always.", author=send_board.lead)

    submit_action(board_lead, "edition", edition, "resubmit", reason="A slip.")
    passage = Passage.objects.get(change=Passage.Change.MINOR)
    board_clerk = signed_in(wellbeing.clerk, "Governance officer")
    before_the_clerk = officers.text(board_clerk.get(action_url("passage", passage, "minor")))
    submit_action(board_clerk, "passage", passage, "minor")

    passage.refresh_from_db()
    assert "Changes since the last decision of the Health and Wellbeing Board: 1 paragraph changed." in before_the_clerk
    assert "<del>heard.</del> <ins>heard, always.</ins>" in before_the_clerk
    assert passage.change_agreed_by == wellbeing.clerk


def test_a_minor_change_is_found_material(send_board, wellbeing, edition, submission, board_lead):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition, Outcome.REFERRED_BACK)
    submit_action(board_lead, "edition", edition, "resubmit", reason="A slip.")

    minor = Passage.objects.get(change=Passage.Change.MINOR)
    submit_action(
        signed_in(wellbeing.clerk, "Governance officer"), "passage", minor, "material", reason="It is a new duty."
    )

    assert Passage.objects.filter(change=Passage.Change.MATERIAL).exists()


def test_remove_stage_from_route(send_board, wellbeing, route, board_clerk):
    stage = route.stages.get(body=wellbeing.body)
    on_the_route = officers.text(board_clerk.get(reverse("governance_admin:route", args=[route.pk])))
    assert action_url("route-stage", stage, "remove") in on_the_route

    submit_action(board_clerk, "route-stage", stage, "remove", reason="It only hears of it.")

    stage.refresh_from_db()
    assert stage.taken_off_on == timezone.localdate()
    shown = officers.text(board_clerk.get(reverse("governance_admin:route", args=[route.pk])))
    assert "Removed stages" in shown
    assert action_url("route-stage", stage, "remove") not in shown

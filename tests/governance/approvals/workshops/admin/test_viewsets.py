"""The screens for workshops and the default strategy route."""

import pytest
from django.urls import reverse

from governance.bodies.actions import registers
from governance.documents import routes
from governance.rules import approval_routes
from tests.governance.approvals.support import HELD_ON, WORKSHOP_DETAILS
from tests.governance.support import officers


@pytest.fixture(scope="module")
def module_data(default_route_data):
    return default_route_data


@pytest.fixture
def draft(initial_data):
    return initial_data["draft"]


@pytest.fixture
def default(initial_data):
    return initial_data["default"]


def test_the_lead_officer_completes_it_in_the_admin(lead, draft, default):
    edition_url = reverse("governance_admin:edition", args=[draft.pk])
    plan, url, cancel = (reverse(f"workshops_admin:{name}", args=[draft.pk]) for name in ("plan", "complete", "cancel"))
    assert url in lead.get(edition_url).text
    assert plan in lead.get(reverse("governance_admin:edition-people", args=[draft.pk])).text
    assert lead.post(plan, {"held_on": HELD_ON, "venue": "Town hall"}).status_code == 302
    assert "Town hall" in lead.get(url).text

    response = lead.post(url, WORKSHOP_DETAILS | {"held_on": "2999-01-01"})
    assert list(response.context["form"].errors) == ["held_on"]
    assert "Early help" in response.text

    lead.post(url, WORKSHOP_DETAILS)
    assert "Parent carer forum" in lead.get(reverse("governance_admin:edition-people", args=[draft.pk])).text
    page = lead.get(reverse("governance_admin:edition-submit", args=[draft.pk])).text
    assert f'<option value="{default.pk}" selected>' in page

    assert lead.post(cancel, {"reason": "Wrong draft."}).status_code == 302
    assert routes.workshop_for(draft) is None


def test_a_clerk_sets_up_the_default_route_in_the_admin(cast, default):
    registers.remove_stage(stage=approval_routes.workshop_stage(default), reason="Start again.", by=cast.clerk)
    default.name = "Old route"
    registers.save_record(row=default, by=cast.clerk)
    clerk, url = officers.signed_in(cast.clerk), reverse("workshops_admin:default-route")
    assert url in clerk.get(reverse("workshops_admin:index")).text

    page = clerk.post(url, {"partnership_board": cast.board.pk, "health_board": cast.wellbeing.pk}, follow=True)

    assert "proceeds when the workshop is completed" in page.text
    assert cast.board.implication_types.count() == 1

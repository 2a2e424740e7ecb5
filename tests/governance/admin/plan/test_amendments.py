"""The screens that amend an approved plan."""

import pytest
from django.urls import reverse

from governance.models import Decision, PlanAmendment
from tests.governance.plan.test_changes import module_data

__all__ = ["module_data"]  # imported fixtures


@pytest.fixture
def plan(initial_data):
    return initial_data["plan"]


def test_the_lead_amends_the_plan_from_its_pages(lead, plan):
    url, decision = reverse("plan_amendments_admin:add", args=[plan.priority.pk]), Decision.objects.first()
    assert url in lead.get(reverse("plan_admin:year", args=[plan.year.pk])).text

    page = lead.post(
        url, {"title": "Buses", "due_on": "Ongoing", "reason": "Asked", "decision": decision.pk}, follow=True
    )
    for verb in ("reschedule", "withdraw", "reinstate"):
        url = reverse(f"plan_amendments_admin:{verb}", args=[page.context["action"].pk])
        assert url in page.text
        page = lead.post(url, {"reason": "Funding", "due_on": f"Dec {plan.year.start_year}"}, follow=True)

    assert f"Rescheduled from Ongoing to December {plan.year.start_year}" in page.text
    assert [each.decision for each in PlanAmendment.objects.all()] == [decision, None, None, None]


def test_the_lead_corrects_an_action_from_its_page(lead, plan):
    url = reverse("plan_amendments_admin:correct", args=[plan.action.pk])
    assert url in lead.get(reverse("plan_admin:action", args=[plan.action.pk])).text
    unchanged = lead.get(url).context["form"].initial | {"reason": "Typo"}
    changed = unchanged | {"title": "Offer internships"}
    confirmed = {"is_meaning_unchanged": "on"}

    assert "You have not changed anything" in lead.post(url, unchanged | confirmed).text
    assert lead.post(url, changed).context["form"].has_error("is_meaning_unchanged", "required")
    page = lead.post(url, changed | confirmed, follow=True)

    assert page.context["action"].title == "Offer internships"
    assert "Corrected on" in page.text

"""The screens that amend an approved plan."""

from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from governance.models import Decision, PlanAmendment
from governance.plan.admin.navigation import detail_url


@pytest.fixture(scope="module")
def module_data(approved_plan_data):
    return approved_plan_data


def test_the_lead_amends_the_plan_from_its_pages(lead, plan):
    url, decision = reverse("plan_admin:add-action", args=[plan.priority.pk]), Decision.records.first()
    assert url in lead.get(reverse("plan_admin:year", args=[plan.year.pk])).text

    page = lead.post(
        url, {"title": "Buses", "due_on": "Ongoing", "reason": "Asked", "decision": decision.pk}, follow=True
    )
    for verb in ("reschedule", "withdraw", "reinstate"):
        url = reverse(f"plan_admin:{verb}", args=[page.context["action"].pk])
        assert url in page.text
        page = lead.post(url, {"reason": "Funding", "due_on": f"Dec {plan.year.start_year}"}, follow=True)

    assert f"Rescheduled from Ongoing to December {plan.year.start_year}" in page.text
    assert [each.decision for each in PlanAmendment.objects.all()] == [decision, None, None, None]


def test_the_lead_corrects_an_action_from_its_page(lead, plan):
    url = reverse("plan_admin:correct-item", args=["action", plan.action.pk])
    assert url in lead.get(reverse("plan_admin:action", args=[plan.action.pk])).text
    unchanged = lead.get(url).context["form"].initial | {"reason": "Typo"}
    changed = unchanged | {"title": "Offer internships"}
    confirmed = {"is_meaning_unchanged": "on"}

    assert "You have not changed anything" in lead.post(url, unchanged | confirmed).text
    assert lead.post(url, changed).context["form"].has_error("is_meaning_unchanged", "required")
    page = lead.post(url, changed | confirmed, follow=True)

    assert page.context["action"].title == "Offer internships"
    assert "Corrected on" in page.text


@pytest.mark.parametrize("noun", ["priority", "milestone"])
def test_the_lead_corrects_a_priority_or_milestone(noun, lead, plan):
    item = getattr(plan, noun)
    url = reverse("plan_admin:correct-item", args=[noun, item.pk])
    assert url in lead.get(detail_url(item)).text
    changes = {"title": "Ready for work", "reason": "Typo", "is_meaning_unchanged": "on"}

    page = lead.post(url, lead.get(url).context["form"].initial | changes, follow=True)

    assert "Ready for work" in page.text
    assert "Corrected on" in page.text
    workbook = load_workbook(BytesIO(lead.get(reverse("plan_admin:workbook", args=[plan.year.pk])).getvalue()))
    assert "Ready for work" in str(list(workbook["Changes"].values))


def test_a_measure_cannot_be_corrected(lead):
    assert lead.get(reverse("plan_admin:correct-item", args=["measure", 1])).status_code == 404

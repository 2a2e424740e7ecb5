"""The screens that start and edit a draft plan."""

import pytest
from django.urls import reverse

from governance.bodies.actions import registers
from governance.models import Person, PlanAction
from governance.plan import selectors
from governance.plan.admin import forms
from governance.plan.admin.navigation import detail_url
from tests.form_values import get_shown_values
from tests.governance.support import approval_rounds, officers


@pytest.fixture(scope="module")
def module_data(draft_plan_data):
    return draft_plan_data


def test_the_lead_adds_edits_and_removes_an_action(lead, plan):
    add = reverse("plan_admin:add-item", args=["action", plan.priority.pk])
    assert add in officers.text(lead.get(detail_url(plan.priority)))

    refused = lead.post(add, {"title": "Travel training", "due_on": "2001-01-01"})
    assert refused.context["form"].has_error("due_on", "outside_year")
    assert "Travel training" in officers.text(refused)

    added = lead.post(add, {"title": "Travel training", "due_on": plan.year.ends_on}, follow=True)
    assert "Action 1.2: Travel training" in officers.text(added)
    assert "added a plan action" in officers.text(added)

    action = PlanAction.objects.get(number=2)
    lead.post(
        reverse("plan_admin:edit-item", args=["action", action.pk]), {"title": "Buses", "due_on": plan.year.ends_on}
    )
    assert selectors.actions().get(pk=action.pk).title == "Buses"

    lead.post(reverse("plan_admin:remove-item", args=["action", action.pk]))
    assert list(selectors.actions()) == [plan.action]


def test_the_lead_starts_a_year_and_fills_it_in(lead, plan, rate_indicator):
    form = lead.get(reverse("plan_admin:add")).context["form"]
    year = lead.post(reverse("plan_admin:add"), get_shown_values(form), follow=True).context["year"]
    assert year.start_year == plan.year.start_year + 1

    lead.post(reverse("plan_admin:edit-year", args=[year.pk]), {"summary": "Next steps", "update_interval_days": 30})
    lead.post(reverse("plan_admin:add-item", args=["ambition", year.pk]), {"text": "Inclusive city"})
    lead.post(reverse("plan_admin:add-item", args=["priority", year.pk]), {"number": 1, "title": "Transport"})
    add_measure = reverse("plan_admin:add-item", args=["measure", year.priorities.get().pk])
    refused = lead.post(
        add_measure, {"indicator": rate_indicator.pk, "direction": "higher", "baseline": 50, "target": 140}
    )
    added = lead.post(
        add_measure, {"indicator": rate_indicator.pk, "direction": "higher", "baseline": 50, "target": 70}, follow=True
    )

    assert refused.context["form"].has_error("target", "out_of_range")
    assert "Baseline 50%, target 70%" in officers.text(added)
    page = officers.text(lead.get(reverse("plan_admin:year", args=[year.pk])))
    assert all(text in page for text in ("Next steps", "every 30 days", "Inclusive city", "Priority 1: Transport"))


def test_a_new_year_offers_only_the_plans_document(plan, travel_plan):
    form = forms.StartYearForm(about=None)

    assert list(form.fields["document"].queryset) == [plan.year.edition.document]
    assert forms.StartYearForm(get_shown_values(form), about=None).is_valid()


def test_an_owner_with_no_email_address_is_marked_and_saved_with_a_warning(lead, plan):
    person = registers.save_record(row=Person(name="Nia Noaccount"), by=approval_rounds.BY)
    for form in (forms.OwnerForm(about=plan.action), forms.ActionForm(about=plan.action)):
        assert {"Nia Noaccount (no email address)", "Olu Owner"} <= {label for _, label in form.fields["owner"].choices}

    url = reverse("plan_admin:edit-item", args=["action", plan.action.pk])
    fields = {"title": "Internships", "due_on": plan.year.ends_on}
    assert "no email address" not in lead.post(url, fields | {"owner": plan.owner.pk}, follow=True).text
    assert "Nia Noaccount has no email address" in lead.post(url, fields | {"owner": person.pk}, follow=True).text
    assert selectors.actions().get().owner == person

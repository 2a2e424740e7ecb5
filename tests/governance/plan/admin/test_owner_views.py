"""The screens that update an action of an approved plan."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.plan.rounds.actions import review
from localoffer.models import Service
from tests.governance.support import officers


@pytest.fixture(scope="module")
def module_data(two_action_plan_data):
    return two_action_plan_data


@pytest.fixture
def second(initial_data):
    return initial_data["second"]


def test_an_owner_updates_their_own_action_from_the_dashboard(cast, plan, second):
    review.set_review(year=plan.year, review_updates=False, by=cast.lead)
    owner = officers.signed_in(plan.owner, role="Action owner")
    url = reverse("plan_admin:update", args=[plan.action.pk])
    dashboard = officers.text(owner.get("/admin/"))
    assert url in dashboard
    assert reverse("plan_admin:my-actions") in dashboard

    data = {"status": "red", "text": "No employers.", "completed_milestones": plan.milestone.pk}
    refused = owner.post(url, data | {"dated": "2999-01-01"})
    saved = owner.post(url, data | {"dated": timezone.localdate()}, follow=True)

    assert refused.context["form"].has_error("dated", "out_of_range")
    assert "No employers." in officers.text(refused)
    assert "Red: off track" in officers.text(saved)
    assert plan.action.milestones.get().completed_on
    for denied in (reverse("plan_admin:update", args=[second.pk]), reverse("plan_admin:year", args=[plan.year.pk])):
        assert owner.get(denied).url == "/admin/"


def test_an_officer_links_a_listing_by_its_url(client, lead, plan):
    listing = Service.objects.create(name="A year in work")
    url = reverse("plan_admin:listings", args=[plan.action.pk])

    refused = lead.post(url, {"listing_ids": "https://example.org/nothing/"})
    lead.post(url, {"listing_ids": f"https://example.org{listing.get_absolute_url()}"})

    assert refused.context["form"].has_error("listing_ids", "not_found")
    assert listing.get_absolute_url() in officers.text(client.get(plan.priority.get_absolute_url()))
    listing.suspended_on = timezone.localdate()
    listing.save()
    assert listing.name not in officers.text(client.get(plan.priority.get_absolute_url()))

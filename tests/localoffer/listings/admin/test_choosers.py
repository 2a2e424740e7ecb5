"""Searching for and creating records in the directory's choosers."""

import pytest
from bs4 import BeautifulSoup
from django.test import Client
from wagtail.models import ModelLogEntry

from localoffer.listings.admin.choosers import NewOrganizationForm, NewVenueForm
from localoffer.models import Location, Organization, Service
from tests.accounts import signed_in

pytestmark = pytest.mark.django_db

CHOOSERS = {"choose_listing": Service, "choose_place": Location, "choose_organisation": Organization}
NEW = {"new-name": "Oak House", "new-kind": "service", "new-location_type": "physical"}


@pytest.fixture
def refuge() -> Location:
    return Location.objects.create(name="Haven", address_1="9 Elm Road", postal_code="CV6 1AA", mask_exact_address=True)


def search(client: Client, chooser: str, query: str) -> list[str]:
    page = BeautifulSoup(client.get(f"/admin/{chooser}/results/", {"q": query}).content, "html.parser")
    return [row.get_text("|", strip=True) for row in page.select("tbody tr")]


@pytest.mark.parametrize("query", ["hall mill", "St. Mary's, Mill Lane", "marys cv6", "cv61aa", "CV6 1AA"])
def test_venues_are_found_by_name_street_and_postcode(editor, query):
    Location.objects.create(name="St Mary’s Hall", address_1="Mill Lane", postal_code="CV6 1AA")
    Location.objects.create(name="St Mary’s Hall", address_1="High Street", postal_code="CV1 5RR")

    assert search(editor, "choose_place", query) == ["St Mary’s Hall|Mill Lane, CV6 1AA"]


def test_listings_and_organisations_identify_each_other(editor):
    for name in ("Oak Trust", "Elm Trust"):
        club = Service.objects.create(name="Youth club", organization=Organization.objects.create(name=name))

    assert search(editor, "choose_listing", "elm youth") == [f"Youth club|Elm Trust|{club.public_status}"]
    assert search(editor, "choose_organisation", "trust oak") == ["Oak Trust|Youth club"]


def test_results_hide_a_confidential_address(editor, refuge):
    assert search(editor, "choose_place", "elm road") == ["Haven|CV6 (confidential address)"]


def test_other_roles_cannot_read_venues(editor, refuge):
    member = signed_in("Board member")

    for path in ("", "results/", f"chosen/{refuge.pk}/", f"chosen-multiple/?id={refuge.pk}"):
        assert member.get(f"/admin/choose_place/{path}").status_code == 302


@pytest.mark.parametrize(("chooser", "model"), CHOOSERS.items())
def test_creating_needs_permission_is_recorded_and_publishes_nothing(editor, chooser, model):
    signed_in("Auditor").post(f"/admin/{chooser}/create/", NEW)
    assert not model.objects.exists()

    response = editor.post(f"/admin/{chooser}/create/", NEW)

    record = model.objects.get()
    entry = ModelLogEntry.objects.for_instance(record).get(action="wagtail.create")
    assert response.json()["result"]["id"] == str(record.pk)
    assert record.history.get().history_user_id == entry.user.pk
    assert not Service.objects.published().exists()


def test_duplicates_are_refused(refuge):
    Organization.objects.create(name="OAK HOUSE")
    venue = NEW | {"new-address_1": "9 elm road", "new-postal_code": "cv61aa"}

    assert NewOrganizationForm(NEW).has_error("name", "duplicate")
    assert NewVenueForm(venue | {"new-name": "haven"}).has_error("__all__", "duplicate")
    assert NewVenueForm(venue).has_error("mask_exact_address", "confidential_address")
    assert NewVenueForm(venue | {"new-mask_exact_address": "on"}).is_valid()

"""Loaded listings are ready to mask, and a cached one is never out of date."""

from datetime import datetime, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from localoffer.imports.actions.run import import_services
from localoffer.listings.loading import load_with_parts, load_with_secrets
from localoffer.listings.presenters.listing import present_listing
from localoffer.listings.sessions import find_slots
from localoffer.models import AccessFact, Confirmation, Contact, CostOption, Location, Organization, Service
from localoffer.privacy.masking import ADDRESS_MASK, CONTACT_MASK, get_text_masker
from localoffer.schedules.school_calendar import school_calendar
from localoffer.whats_on.selectors import get_week_highlights
from signpost.settable_clock import LONDON
from tests.localoffer.support.council import TODAY, access_term, at, key
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")

NOW = datetime(2026, 11, 24, 12, tzinfo=LONDON)
REVEALING = "Past 1 Quiet Road, 2 Former Lane and 3 Office Street. Write to sam@example.org or jo@example.org."
MASKED = f"Past {ADDRESS_MASK}, {ADDRESS_MASK} and {ADDRESS_MASK}. Write to {CONTACT_MASK} or {CONTACT_MASK}."


def create_club(name: str) -> Service:
    place = at("CV6 1AA", 52.428, -1.508, f"{name} hall")
    place["schedules"] = [{"id": key(f"{name} times"), "freq": "WEEKLY", "byday": "SA", "opens_at": "06:00"}]
    import_services([a_service(name, service_at_locations=[place], send={"kind": "activity"})], source=name)
    return Service.objects.get(name=name)


def create_secret(street: str, **fields) -> Location:
    return Location.objects.create(address_1=street, mask_exact_address=True, **fields)


@pytest.fixture
def club() -> Service:
    """A listing whose text reveals the confidential data of its organisation's other listing."""
    club, refuge = create_club("Club"), create_club("Refuge")
    organization = Organization.objects.create(name="Safe Trust")
    Location.objects.filter(services__service=refuge).update(address_1="1 Quiet Road", mask_exact_address=True)
    refuge.left_places.add(create_secret("2 Former Lane"))
    create_secret("3 Office Street", organization=organization)
    Contact.objects.create(service=refuge, email="sam@example.org", is_personal=True)
    Contact.objects.create(service_at_location=refuge.places.get(), email="jo@example.org", is_personal=True)
    place = club.places.get()
    CostOption.objects.create(service_at_location=place, amount="4.50")
    fact = AccessFact.objects.create(
        location=place.location, point=access_term("step_free"), answer="yes", checked_on=TODAY
    )
    Confirmation.objects.create(access_fact=fact, by="provider", role="Manager", on=TODAY)
    for days in (1, 3):
        Confirmation.objects.create(place=place, by="council", on=TODAY - timedelta(days))
    Service.objects.filter(pk__in=[club.pk, refuge.pk]).update(organization=organization, description=REVEALING)
    return club


def test_a_page_needs_no_further_queries_on_the_listing(club):
    [loaded] = load_with_parts(Service.objects.filter(pk=club.pk))
    expected = present_listing(Service.objects.with_parts().get(pk=club.pk), now=NOW, calendar=school_calendar())
    calendar = school_calendar()

    with CaptureQueriesContext(connection) as queries:
        page = present_listing(loaded, now=NOW, calendar=calendar)

    assert page == expected
    assert page.description == (MASKED,)
    assert list_directory_queries(queries) == []


@pytest.mark.parametrize("load", [load_with_parts, load_with_secrets])
def test_confidential_data_of_other_listings_is_masked_without_further_queries(club, load, django_assert_num_queries):
    [loaded] = load(Service.objects.filter(pk=club.pk))

    with django_assert_num_queries(0):
        assert get_text_masker(loaded)(REVEALING) == MASKED


def list_directory_queries(queries: CaptureQueriesContext) -> list[str]:
    return [query["sql"] for query in queries if 'FROM "localoffer_' in query["sql"]]


@pytest.mark.parametrize("url", ["/local-offer/whats-on/", "{listing}"])
def test_a_page_does_not_read_an_unchanged_directory_again(client, club, url):
    url = url.format(listing=club.get_absolute_url())
    for _ in range(2):  # the first request may create the site settings
        client.get(url)

    with CaptureQueriesContext(connection) as queries:
        assert client.get(url).status_code == 200

    assert list_directory_queries(queries) == []


def test_a_cached_listing_masks_what_another_listing_has_just_made_private(client, club):
    Service.objects.filter(pk=club.pk).update(description="Write to kim@example.org.")
    assert "kim@example.org" in client.get(club.get_absolute_url()).text

    Contact.objects.create(service=Service.objects.get(name="Refuge"), email="kim@example.org", is_personal=True)

    assert "kim@example.org" not in client.get(club.get_absolute_url()).text


def test_suspension_takes_a_listing_out_of_the_cached_week(club):
    calendar = school_calendar()
    assert "Club" in [session.title for session in get_week_highlights(NOW, calendar, limit=100)]

    Service.objects.filter(pk=club.pk).update(suspended_on=TODAY)

    slots = find_slots(NOW.date(), NOW.date() + timedelta(6), now=NOW, calendar=calendar)
    assert club.pk not in {slot.service_id for slot in slots}

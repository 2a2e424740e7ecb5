"""Pages stay small, and do a bounded amount of work, however large the directory is."""

import re
from uuid import uuid4

import pytest
from bs4 import BeautifulSoup
from django.core.management import call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from benchmarks.support.large_directory import grow_directory
from cms import sitemaps
from cms.models import User
from localoffer import text_checks
from localoffer.coverage import selectors as coverage
from localoffer.listings import link_lists
from localoffer.models import (
    ChangedListing,
    Contact,
    CoverageRow,
    Location,
    Organization,
    Service,
    ServiceAtLocation,
    WebLink,
)
from localoffer.reports import short_breaks
from localoffer.webhooks.events import MAX_LISTINGS_PER_REQUEST

PHONE = "07700 900123"


def create_clubs(count, **fields):
    return [Service.objects.create(name=f"Club {number:02}", **fields) for number in range(count)]


def create_refuge(**fields):
    service = Service.objects.create(name="A house at 1 Quiet Road", **fields)
    location = Location.objects.create(name="House", address_1="1 Quiet Road", mask_exact_address=True)
    ServiceAtLocation.objects.create(service=service, location=location)
    return service


def listing_links(response):
    return re.findall(r'href="/local-offer/services/[^"]+">([^<]+)', response.text)


@pytest.mark.usefixtures("new_council")
def test_coverage_names_the_first_listings_and_links_to_pages_of_the_rest(client, monkeypatch):
    monkeypatch.setattr(coverage, "LISTINGS_SHOWN", 2)
    monkeypatch.setattr(link_lists, "PAGE_SIZE", 3)
    create_clubs(3, statutory=["LO44"])
    create_refuge(statutory=["LO44", "LO44", "unknown"])
    Service.objects.create(name="Another code", statutory=["LO444"])
    url = f"/local-offer/coverage/{CoverageRow.objects.get(code='LO44').pk}/"

    page = client.get("/local-offer/coverage/")

    assert listing_links(page) == ["A house at (address kept secret)", "Club 00"]
    assert f'href="{url}">See all 4 listings' in page.text
    assert listing_links(client.get(url)) == ["A house at (address kept secret)", "Club 00", "Club 01"]
    assert listing_links(client.get(url, {"page": 2})) == ["Club 02"]
    assert client.get(url, {"page": "x"}).status_code == 200


@pytest.mark.usefixtures("new_council")
def test_the_statement_names_the_first_short_breaks_and_the_paper_names_all(client, monkeypatch):
    monkeypatch.setattr(short_breaks, "BREAKS_SHOWN", 1)
    create_clubs(1, short_break=True, short_break_kinds=["overnight"])
    create_refuge(short_break=True, short_break_kinds=["overnight"])
    url, names = "/local-offer/short-breaks-statement/", ["A house at (address kept secret)", "Club 00"]

    page = client.get(url)

    assert listing_links(page) == names[:1]
    assert f'href="{url}overnight/">See all 2 short breaks' in page.text
    assert listing_links(client.get(f"{url}overnight/")) == names
    assert (
        short_breaks.Bullets(tuple(names)) in short_breaks.build_statement_paper(short_breaks.get_short_breaks()).parts
    )
    assert client.get(f"{url}unknown/").status_code == 404


@pytest.mark.usefixtures("new_council")
def test_a_large_sitemap_is_an_index_that_leads_to_every_listing(client, monkeypatch):
    monkeypatch.setattr(sitemaps.ListingSitemap, "limit", 2)
    clubs = create_clubs(3)

    index = client.get("/sitemap.xml").text
    sections = [client.get(url) for url in re.findall(r"<loc>https?://[^/]+([^<]+)", index)]

    assert "<sitemapindex" in index
    assert {section.status_code for section in sections} == {200}
    for club in clubs:
        assert sum(f"{club.get_absolute_url()}</loc>" in section.text for section in sections) == 1


@pytest.mark.usefixtures("directory")
def test_the_change_feed_leaves_a_backlog_to_the_worker_but_hides_what_was_withdrawn(client):
    withdrawn = Service.objects.create(name="Withdrawn")
    call_command("send_webhooks", verbosity=0)
    create_clubs(MAX_LISTINGS_PER_REQUEST + 1)
    withdrawn.status = "inactive"
    withdrawn.save()

    feed = client.get("/local-offer/changes.atom").text

    assert feed.count("<entry>") == MAX_LISTINGS_PER_REQUEST
    assert "Withdrawn" not in feed
    assert ChangedListing.objects.values("service_id").distinct().order_by().count() == 2


@pytest.mark.usefixtures("directory")
@pytest.mark.parametrize("has_worker", [False, True])
def test_text_checks_follow_changes_to_a_listing_and_to_its_organisations_others(has_worker):
    def count():
        if has_worker:
            call_command("send_webhooks", verbosity=0)
        return text_checks.count_failures()

    trust = Organization.objects.create(name="Trust")
    club, other = create_clubs(2, organization=trust)
    other.description = f"Call {PHONE}"
    other.save()
    assert count() == {"secrets": 0, "danger": 0, "links": 0, "access": 0}

    contact = Contact.objects.create(service=club, name="Sam", phone=PHONE, is_personal=True)
    club.description = "Help after domestic abuse. Booking essential."
    club.save()
    assert count() == {"secrets": 1, "danger": 1, "links": 0, "access": 1}

    contact.agreed_on, contact.agreed_with = "2026-10-01", "Edie"
    contact.save()
    club.is_about_danger = True
    club.booking = "book_first"
    club.save()
    assert count() == {"secrets": 0, "danger": 0, "links": 0, "access": 0}


@pytest.mark.usefixtures("directory")
def test_broken_links_are_counted_again_when_a_link_breaks_or_a_listing_changes():
    club, _ = create_clubs(2, url="https://club.example.org/")
    assert text_checks.count_failures()["links"] == 0

    WebLink.objects.create(address=club.url, failures=2)
    assert text_checks.count_failures()["links"] == 2

    club.url = ""
    club.save()
    assert text_checks.count_failures()["links"] == 1


@pytest.mark.usefixtures("directory")
def test_the_api_masks_a_venues_private_contact_in_every_listing_on_the_page(client):
    trust = Organization.objects.create(name="Trust")
    first = min(create_clubs(2, organization=trust, description=f"Call {PHONE}"), key=lambda club: club.pk)
    venue = ServiceAtLocation.objects.create(service=first, location=Location.objects.create(name="Hall"))
    Contact.objects.create(service_at_location=venue, name="Sam", phone=PHONE, is_personal=True)

    listed = client.get("/api/oruk/v3/services").json()["contents"]

    assert [service["description"] for service in listed] == ["Call (kept private)"] * 2


@pytest.mark.release
@pytest.mark.usefixtures("demonstration")
def test_query_counts_after_a_listing_is_edited(client, django_assert_max_num_queries):
    grow_directory(Service.objects.count() + 1)
    client.force_login(User.objects.get(email="editor@example.org"))
    budgets = {
        "/admin/": 30,
        "/api/oruk/v3/services": 40,
        "/local-offer/coverage/": 20,
        "/local-offer/short-breaks-statement/": 19,
    }
    for url, budget in budgets.items():
        client.get(url)
        Service.objects.earliest("name").save()
        with django_assert_max_num_queries(budget):
            assert client.get(url).status_code == 200


@pytest.mark.usefixtures("directory")
@pytest.mark.parametrize("query", ["", "?access=step_free", "?cost=free"])
def test_places_to_go_makes_no_more_queries_for_more_places(client, query):
    def count_queries(number_of_places):
        names = [uuid4().hex for _ in range(number_of_places)]
        Service.objects.bulk_create(Service(name=name, slug=name, is_place_to_go=True) for name in names)
        with CaptureQueriesContext(connection) as queries:
            response = client.get(reverse("localoffer:places-to-go") + query)
        assert len(BeautifulSoup(response.text, "lxml").select(".card")) == 20
        return len(queries)

    count_queries(20)  # fills the caches that do not depend on listings
    few = count_queries(1)

    assert count_queries(200) == few


@pytest.mark.usefixtures("new_council")
def test_admin_list_loads_organisations_with_their_listings(admin_client):
    create_clubs(3, organization=Organization.objects.create(name="Trust"))

    with CaptureQueriesContext(connection) as queries:
        assert "Trust" in admin_client.get(reverse("service:index")).text

    assert [query for query in queries if 'FROM "localoffer_organization"' in query["sql"]] == []

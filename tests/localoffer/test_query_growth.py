"""A page's queries do not grow with a directory whose venues have postcodes but no coordinates."""

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from localoffer.imports.actions.run import import_services
from localoffer.models import Location, Service
from search.documents import Point
from search.models import Postcode
from tests.localoffer.support.council import club

pytestmark = pytest.mark.usefixtures("new_council")

PUBLIC_PAGES = (
    "/local-offer/places-to-go/",
    "/local-offer/places-to-go/map.json",
    "/local-offer/search/?q=club+near+cv6",
    "/local-offer/whats-on/?near=CV6",
    "/local-offer/whats-on/map.json",
    "/local-offer/whats-on/calendar.ics",
)
EDITOR_PAGES = ("/admin/check-times/", "/admin/check-times/access/")


def add_clubs(numbers):
    """Add a club at a known postcode and a place to go at an unknown one, for each number."""
    listings = []
    for number in numbers:
        Postcode.objects.create(code=f"CV6{number}BB", latitude=52.42, longitude=-1.5)
        listings.append(club(f"Club {number}", "SA", postcode=f"CV6 {number}BB"))
        listings.append(club(f"Park {number}", "SU", postcode=f"CV6 {number}DD"))
    for listing in listings:
        location = listing["service_at_locations"][0]["location"]
        del location["latitude"], location["longitude"]
    import_services(listings, source=f"Spreadsheet {numbers[0]}")
    Service.objects.filter(name__startswith="Park").update(is_place_to_go=True)


def count_queries(client, url):
    """Count with nothing cached about the directory, which would hide a query for each row."""
    client.get(url, follow=True)
    connection.version_tracker.renew_uncommitted()
    with CaptureQueriesContext(connection) as queries:
        assert client.get(url, follow=True).status_code == 200
    return len(queries)


def test_more_listings_need_no_more_queries(editor):
    clients = dict.fromkeys(PUBLIC_PAGES, Client()) | dict.fromkeys(EDITOR_PAGES, editor)
    add_clubs([1])
    before = {url: count_queries(client, url) for url, client in clients.items()}

    add_clubs([2, 3, 4])

    assert {url: count_queries(client, url) for url, client in clients.items()} == before
    markers = editor.get("/local-offer/whats-on/map.json").json()["markers"]
    assert {f"Club {number} hall" for number in (1, 2, 3, 4)} <= {marker["name"] for marker in markers}


def test_a_venue_follows_its_postcode_when_that_is_loaded_or_moves():
    venue = Location.objects.create(name="Hall", postal_code="CV6 9BB")
    district_centre = venue.get_distance_point()

    Postcode.objects.create(code="CV69BB", latitude=52.1, longitude=-1.1)
    assert venue.get_distance_point() == Point(52.1, -1.1) != district_centre

    Postcode.objects.filter(code="CV69BB").update(latitude=52.2)
    assert venue.get_distance_point() == Point(52.2, -1.1)

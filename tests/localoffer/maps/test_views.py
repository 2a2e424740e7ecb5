"""The map's data, the headers of pages with a map, and searching from the visitor's location."""

import pytest

import search.indexing.actions
from localoffer.imports.actions.run import import_services
from localoffer.models import Location, Service
from search.documents import Point
from search.geography import find_place
from tests.localoffer.support.council import SEARCH, at, key, page, titles
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")

SEARCH_MAP, WHATS_ON_MAP = "/local-offer/search/map.json", "/local-offer/whats-on/map.json"


def places(client, url, **parameters):
    return {marker["name"] for marker in client.get(url, parameters).json()["markers"]}


def add(*services):
    assert import_services(list(services), source="maps").refused == 0
    search.indexing.actions.rebuild()


def listing_map(name):
    return Service.objects.get(name=name).get_absolute_url() + "map.json"


def test_search_map_has_results_from_every_page(client):
    add(*(a_service(f"Chess {n}", service_at_locations=[at("CV6 1AA", 52.4 + n / 1000, -1.5, f"Hall {n}")]) for n in range(23)))  # fmt: skip

    assert places(client, SEARCH_MAP, q="chess", page=2) == {f"Hall {n}" for n in range(23)}


def test_maps_leave_out_venues_that_do_not_fit(client):
    def venue(name, latitude, day):
        schedule = {"id": key(day), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"}
        return at("CV6 1AA", latitude, -1.508, name) | {"schedules": [schedule]}

    venues = [venue("Near hall", 52.429, "TH"), venue("Far hall", 52.38, "SU")]
    add(a_service("Chess", service_at_locations=venues, send={"kind": "activity"}))

    assert places(client, SEARCH_MAP, q="chess", near="CV6 1AA", miles=1) == {"Near hall"}
    assert places(client, WHATS_ON_MAP, when="weekend") == {"Far hall", "Quill Pool"}
    assert places(client, listing_map("Chess")) == {"Near hall", "Far hall"}


def test_venues_that_share_a_postcode_keep_their_own_names(client):
    museum, pool = at("CV6 1AA", 52.41, -1.5, "Clock Museum"), at("CV6 1AA", 52.41, -1.5, "Crane Pool")
    add(
        a_service("Chess among the clocks", service_at_locations=[museum]),
        a_service("Chess after dark", service_at_locations=[museum]),
        a_service("Chess in the water", service_at_locations=[pool]),
    )

    markers = client.get(SEARCH_MAP, {"q": "chess"}).json()["markers"]

    assert {marker["name"]: [listing["title"] for listing in marker["listings"]] for marker in markers} == {
        "Clock Museum": ["Chess after dark", "Chess among the clocks"],
        "Crane Pool": ["Chess in the water"],
    }


@pytest.mark.everyday
def test_confidential_venue_is_on_no_map(client):
    urls = (SEARCH_MAP, WHATS_ON_MAP, listing_map("Saturday swimming"))
    assert all("52.428" in client.get(url).text for url in urls)

    Location.objects.filter(name="Quill Pool").update(mask_exact_address=True)

    assert not any("Saturday swimming" in client.get(url).text for url in urls)


def test_venue_without_coordinates_is_placed_by_its_postcode(client):
    Location.objects.filter(name="Quill Pool").update(latitude=None, longitude=None)

    [marker] = client.get(listing_map("Saturday swimming")).json()["markers"]

    assert (marker["latitude"], marker["longitude"]) == (52.428, -1.508)


def test_only_pages_with_a_map_allow_the_tile_server(client, settings):
    settings.MAP_TILE_URL = "https://{s}.tiles.example.org/{z}/{x}/{y}.png?key=1"

    results, other = client.get(SEARCH), client.get("/local-offer/my-list/")

    assert "https://*.tiles.example.org" in results["Content-Security-Policy"].replace(";", " ").split()
    assert "geolocation=(self)" in results["Permissions-Policy"]
    assert "example.org" not in other["Content-Security-Policy"]
    assert "geolocation=()" in other["Permissions-Policy"]


def test_near_accepts_coordinates(client):
    found = titles(page(client, q="swimming", near="52.43,-1.51", sort="near"))

    assert found.index("Saturday swimming") < found.index("Swimming teachers")
    assert find_place("52.43219, -1.50876").point == Point(52.43, -1.51)
    assert find_place("95.00,-1.51") is None

"""Towns follow the public venues, and cards name them."""

from datetime import date

import pytest

from localoffer.imports.actions.run import import_services
from localoffer.models import Location, Service
from search.areas.towns import Venue, build_towns
from search.documents import Point
from search.geography import find_place, places_in
from search.models import KnownPlace, Postcode
from search.parser import ParserContext, parse_query
from tests.localoffer.support.feeds import a_service, at_a_place


@pytest.fixture
def club(directory):
    Postcode.objects.update_or_create(code="CV91AA", defaults={"latitude": 52.58, "longitude": -1.55})
    venues = at_a_place(addresses=[{"city": "ATHERSTONE", "postal_code": "cv9 1aa"}])
    schedules = [{"freq": "WEEKLY", "byday": "MO,SA", "opens_at": "10:00"}]
    import_services([a_service(service_at_locations=venues, schedules=schedules)], source="feed")
    Service.objects.update(kind="activity")


@pytest.mark.parametrize(
    ("model", "change"),
    [
        (Location, {"mask_exact_address": True}),
        (Location, {"postal_code": "N1 1AA"}),
        (Service, {"suspended_on": date(2026, 1, 1)}),
    ],
)
def test_a_town_needs_a_public_local_venue(club, model, change):
    assert find_place("nr atherstone, Warks").point == Point(52.58, -1.55)

    model.objects.update(**change)

    assert find_place("Atherstone") is None


def test_a_town_with_no_venues_is_placed_by_those_near_it(club):
    Location.objects.update(city="Nr Atherstone")

    assert find_place("Atherstone").point == Point(52.58, -1.55)


def test_venues_near_a_town_do_not_move_it():
    inside = Venue(("Minehead",), Point(51.2, -3.48))
    outside = Venue((), Point(51.18, -3.44), nearby_towns=("Minehead",))

    assert build_towns([inside, outside, outside])["minehead"].near.point == inside.point


def test_a_loaded_name_or_a_postcode_comes_before_a_town(club):
    assert places_in(["atherstone", "cv91aa"])[0].near.label == "CV9 1AA"
    assert find_place("Atherstone CV9 1AA").label == "CV9 1AA"

    KnownPlace.objects.create(key="atherstone", name="Atherstone", kind="district", latitude=52, longitude=-1)

    assert find_place("Atherstone CV9").point == places_in(["atherstone"])[0].near.point == Point(52, -1)


def test_a_town_and_its_county_are_not_search_words(club):
    parsed = parse_query("judo in atherstone warks", ParserContext(today=date(2026, 1, 1), places=places_in))

    assert (parsed.words, parsed.hints, parsed.near.label) == ("judo", "", "Atherstone")


def test_a_venue_without_a_postcode_is_measured_from_its_town(club):
    assert Location(city="Atherstone").get_distance_point() == Point(52.58, -1.55)
    assert Location(city="Nr Atherstone").get_distance_point() is None


def test_whats_on_names_the_town_without_changing_calendar_ids(club, client):
    def read_ids():
        calendar = client.get("/local-offer/whats-on/calendar.ics")
        return [line for line in calendar.text.splitlines() if line.startswith("UID")]

    page = client.get("/local-offer/whats-on/", {"near": "Atherstone", "miles": "1"})
    ids = read_ids()
    Location.objects.update(city="")

    assert "Hall, Atherstone" in page.text
    assert ids
    assert read_ids() == ids


@pytest.mark.parametrize(
    ("fields", "shown"),
    [
        ({"city": "Nr. Atherstone"}, "near Atherstone CV9"),
        ({"city": "Mancetter nr Atherstone"}, "Mancetter CV9"),
        ({"name": "Scout Hut, Atherstone"}, "Scout Hut, Atherstone, CV9"),
        ({"city": "COVENTRY"}, "CV9"),
        ({"address_1": "1 Mill Lane, Mancetter", "mask_exact_address": True}, "CV9"),
    ],
)
def test_venue_label(fields, shown):
    assert Location(postal_code="CV9 1AA", **fields).name_and_label == shown

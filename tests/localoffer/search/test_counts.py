"""Result counts, filters that must hold together, and the order of a search with no words."""

from dataclasses import replace

import pytest

from search import geography
from tests.localoffer.search.support import (
    A_MILE_AND_A_HALF,
    FIVE_MILES,
    HOME_LATITUDE,
    a_minibus,
    add_listings,
    search_json,
    venue,
)
from tests.localoffer.support.council import needs, page, text, titles
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")


def full_matches(client, **parameters):
    data = search_json(client, **parameters)
    found = [hit["title"] for hit in data["results"] if "lacks" not in hit]
    assert data["total"] == len(found)
    return found


def test_passing_mentions_are_not_counted_as_results(client):
    add_listings(a_service("Chess club"), a_service("Rooks", description="Chess for beginners."), a_minibus())

    soup = page(client, q="chess")

    assert soup.h1.get_text().startswith("chess: 2 results, page")
    assert sorted(titles(soup)) == ["Chess club", "Rooks"]
    assert "Minibus" in titles(page(client, soup.find("a", string="Show every page that mentions “chess”")["href"]))
    assert search_json(client, q="chess")["total"] == 3


@pytest.mark.parametrize("parameters", [{"q": "chess", "miles": "1"}, {"q": "chess within 1 mile"}])
def test_empty_radius_offers_the_nearest_radius_with_a_match(client, parameters):
    add_listings(
        a_service("Chess club", service_at_locations=[venue("Hall", A_MILE_AND_A_HALF)]),
        a_service("Chess school", service_at_locations=[venue("School", FIVE_MILES)]),
        a_minibus(),
    )

    offer = page(client, near="CV6 1AA", **parameters).select_one("#wider-radius")

    assert text(offer) == "Nothing within 1 mile. 1 within 2 miles"
    wider = page(client, offer.a["href"])
    assert titles(wider)[0] == "Chess club"
    assert not wider.select("#wider-radius")


def test_listing_that_only_matches_the_day_is_not_shown(client):
    add_listings(a_service("Chess club", service_at_locations=[venue("Hall", HOME_LATITUDE, ("SA", "10:00"))]))

    assert titles(page(client, q="chess on saturday")) == ["Chess club"]


@pytest.mark.parametrize(
    "parameters",
    [
        {"q": "chess", "day": "saturday", "time": "morning"},
        {"q": "chess on saturday", "time": "morning"},
        {"q": "chess in the morning", "day": "saturday"},
    ],
)
def test_day_and_time_hold_for_the_same_session(client, parameters):
    add_listings(
        a_service("Chess early", service_at_locations=[venue("Hall", HOME_LATITUDE, ("SA", "10:00"))]),
        a_service("Chess late", service_at_locations=[venue("Hut", HOME_LATITUDE, ("SA", "14:00"), ("MO", "10:00"))]),
    )

    assert full_matches(client, **parameters) == ["Chess early"]
    times = search_json(client, q="chess", day="saturday")["facets"]["time"]
    assert {item["value"]: item["count"] for item in times} == {"morning": 1, "afternoon": 1}


def test_day_and_distance_hold_for_the_same_venue(client):
    venues = [venue("Near hall", HOME_LATITUDE, ("MO", "10:00")), venue("Far hall", FIVE_MILES, ("SA", "10:00"))]
    add_listings(a_service("Chess club", service_at_locations=venues))

    assert full_matches(client, q="chess", near="CV6 1AA", miles="1", day="monday") == ["Chess club"]
    assert full_matches(client, q="chess", near="CV6 1AA", miles="1", day="saturday") == []
    assert full_matches(client, q="chess saturday within 1 mile", near="CV6 1AA") == []
    [hit] = search_json(client, q="chess", near="CV6 1AA", miles="10", day="saturday")["results"]
    assert hit["distance_miles"] == 5


@pytest.mark.parametrize(
    ("parameters", "expected"),
    [
        ({"q": "chess", "age": "18 months"}, {"Chess babies", "Chess tots"}),
        ({"q": "chess 18 months"}, {"Chess babies", "Chess tots"}),
        ({"q": "chess", "age": "1"}, {"Chess babies", "Chess tots"}),
        ({"q": "chess", "age": "13 months"}, {"Chess babies"}),
        ({"q": "chess", "age": "2"}, {"Chess tots"}),
        ({"q": "chess", "age": "6 months and 3"}, {"Chess babies", "Chess tots"}),
    ],
)
def test_ages_in_months(client, parameters, expected):
    add_listings(
        a_service("Chess babies", minimum_age=0, maximum_age=1), a_service("Chess tots", minimum_age=1.5, maximum_age=4)
    )

    assert set(full_matches(client, **parameters)) == expected


@pytest.mark.parametrize("parameters", [{"near": "b13 8aa"}, {"near": "B13"}, {"q": "swimming near B13 8AA"}])
def test_postcode_outside_the_area_says_so(client, monkeypatch, parameters):
    coventry = replace(geography.area(), name="Coventry", districts=("CV6",))
    monkeypatch.setattr(geography, "area", lambda: coventry)

    assert search_json(client, **parameters)["problems"][0].startswith("B13 is outside Coventry.")
    assert "problems" not in search_json(client, near="CV6 1AA")


def test_radius_after_the_words_after_school_is_kept(client):
    understood = search_json(client, q="after school within 3 miles", near="CV6 1AA")["understood"]

    assert ("miles", "3") in [(part["filter"], part["value"]) for part in understood]


def test_specialists_come_first_and_adult_services_last_without_an_age(client):
    add_listings(
        a_service("Adult autism team", minimum_age=18, attributes=needs("Autism")),
        a_service("All welcome", attributes=needs("Autism", "ADHD")),
        a_service("Waiting for an autism assessment", attributes=needs("Autism")),
    )

    shown, for_an_adult = titles(page(client, need="autism")), titles(page(client, need="autism", age="19"))

    assert (shown[0], shown[-1]) == ("Waiting for an autism assessment", "Adult autism team")
    assert for_an_adult.index("Adult autism team") < for_an_adult.index("All welcome")


def test_an_age_alone_puts_the_listings_for_that_age_first(client):
    add_listings(a_service("Toddler group", maximum_age=4))

    assert full_matches(client, age="0-4")[0] == full_matches(client, q="3 year old")[0] == "Toddler group"

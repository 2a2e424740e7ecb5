"""The Filters button, and when the search page offers sorting and the map."""

import pytest

import search.indexing.actions
from localoffer.imports.actions.run import import_services
from search.query import PAGE_SIZE
from tests.localoffer.support.council import SEARCH, key, page, text
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")


def get_sorts(soup):
    return [text(item) for item in soup.select("#sorts li")]


def test_one_button_counts_the_filters(client):
    soup = page(client, q="swimming", near="cv6", age="7", need="autism")

    [button] = soup.select("#results-summary a:not(.chip)")

    assert button.get_text() == "Filters (3 selected)"


def test_filters_are_named_above_a_list_without_a_query(client):
    assert "Autism" in text(page(client, need="autism").select_one("#results-summary"))


def test_new_search_keeps_the_place_and_age(client):
    fields = page(client, q="swimming", near="cv6", age="7").select("form[role=search] [type=hidden]")

    assert {field["name"]: field["value"] for field in fields} == {"near": "cv6", "age": "7", "about": "swimming"}


def test_removing_the_place_stops_sorting_by_distance(client):
    [chip] = page(client, q="swimming", near="cv6", sort="near").select("#results-summary .chip")

    assert chip["href"] == f"{SEARCH}?q=swimming"


def test_short_list_without_dates_or_distances_has_no_sorting(client):
    assert get_sorts(page(client, q="sleep", near="cv6")) == []


def test_order_in_use_can_always_be_undone(client):
    assert get_sorts(page(client, q="sleep", sort="az")) == ["best match", "A to Z"]


def test_long_list_of_clubs_can_be_sorted_by_date_or_name(client):
    clubs = []
    for number in range(PAGE_SIZE + 1):
        schedule = {"id": key(f"chess {number}"), "freq": "WEEKLY", "byday": "SA", "opens_at": "10:00"}
        clubs.append(a_service(f"Chess {number}", schedules=[schedule], send={"kind": "activity"}))
    import_services(clubs, source="chess")
    search.indexing.actions.rebuild()

    assert get_sorts(page(client, q="chess")) == ["best match", "soonest", "A to Z"]


@pytest.mark.parametrize(("query", "has_map"), [("swimming", True), ("sleep", False)])
def test_map_is_offered_only_with_venues_to_compare(client, query, has_map):
    assert bool(page(client, q=query).select("[data-map]")) == has_map

"""The age, day, time and cost of a search are true of one session, as they are in What's on."""

from datetime import time, timedelta

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from localoffer.listings.session_filters import SessionFilters
from localoffer.listings.sessions import find_slots
from localoffer.models import Schedule, Service
from localoffer.schedules.school_calendar import school_calendar
from search.documents import DAY_PARTS
from search.pipeline.run import execute_search
from search.query import Preference, SearchRequest
from signpost import settable_clock
from tests.localoffer.support.council import TODAY, page, text
from tests.properties import examples

pytestmark = pytest.mark.usefixtures("council")

JUNIORS = {"byday": "SA", "opens_at": time(10), "minimum_age": 5, "maximum_age": 8, "price": 0}
TEENS = {"byday": "TU", "opens_at": time(18), "minimum_age": 13, "price": 12, "notes": "Parking on site, free."}
SESSIONS = st.fixed_dictionaries(
    {
        "byday": st.sampled_from(["SA", "TU", "TU,SA"]),
        "opens_at": st.sampled_from([time(10), time(18)]),
        "minimum_age": st.sampled_from([None, 3, 8]),
        "maximum_age": st.sampled_from([None, 8, 19]),
        "price": st.sampled_from([None, 0, 3, 12]),
    }
)
FILTERS = st.fixed_dictionaries(
    {},
    optional={
        "day": st.sampled_from([("saturday",), ("tuesday",)]),
        "time": st.sampled_from([("morning",), ("evening",)]),
        "cost": st.sampled_from([("free",), ("under_5",)]),
    },
)


def add_club(*sessions, **fields):
    values = {"name": "Judo", "kind": "activity", "status": "active", "minimum_age": 5, "maximum_age": 17}
    club = Service.objects.create(**values | fields)
    for session in sessions:
        Schedule.objects.create(service=club, freq="WEEKLY", **session)
    return club


def is_in_whats_on(club, age, filters):
    narrowed = SessionFilters(ages=() if age is None else (age,), filters=filters)
    slots = find_slots(
        TODAY,
        TODAY + timedelta(14),
        now=settable_clock.now(),
        calendar=school_calendar(),
        with_places=False,
        narrowed=narrowed,
    )
    if "day" in filters:
        slots = [slot for slot in slots if slot.day_code in filters["day"]]
    if "time" in filters:
        opens, closes = DAY_PARTS[filters["time"][0]]
        slots = [slot for slot in slots if opens <= slot.starts.time() < closes]
    return any(slot.service_id == club.pk for slot in slots)


@settings(max_examples=examples(200), suppress_health_check=[HealthCheck.function_scoped_fixture], deadline=None)
@given(sessions=st.lists(SESSIONS, min_size=1, max_size=3), fees=st.sampled_from(["", "Free"]), filters=FILTERS)
def test_search_and_whats_on_agree(sessions, fees, filters):
    Service.objects.filter(name="Judo").delete()
    club = add_club(*sessions, fees=fees)
    for age in (None, 4, 8.5, 15, 19):
        typed = [Preference(facet, codes) for facet, codes in filters.items() if facet != "time"]
        if "time" in filters:
            typed.append(Preference("time", filters["time"], on_days=filters.get("day", ())))
        if age:
            typed.append(Preference("age", ages=(age, age)))
        expected = is_in_whats_on(club, age, filters)

        assert execute_search(SearchRequest("judo", age=age, filters=filters)).result.total == expected
        assert execute_search(SearchRequest("judo", preferences=tuple(typed))).result.total == expected


def test_a_count_is_the_total_that_selecting_it_gives():
    add_club(JUNIORS, TEENS)

    result = execute_search(SearchRequest("judo", age=15, filters={"day": ("saturday",)})).result

    assert result.total == 0
    assert [(count.value, count.count) for count in result.facets["day"]] == [("tuesday", 1)]


def test_typed_filters_hold_for_one_session(client):
    add_club(JUNIORS, TEENS)
    expected = {
        "judo saturday 15 year old": 0,
        "judo this weekend 15 year old": 0,
        "judo this weekend 6 year old": 1,
        "judo 15 year old not tuesdays": 0,
        "judo 10 year old": 0,
        "judo for my 6 year old and 15 year old": 1,
        "free judo": 1,
        "free judo on tuesdays": 0,
    }

    totals = {query: client.get("/local-offer/search.json", {"q": query}).json()["total"] for query in expected}

    assert totals == expected


def test_the_card_and_counts_are_for_the_matching_session(client):
    add_club(JUNIORS, TEENS)

    card = text(page(client, q="judo", age="15").select_one(".card"))
    facets = execute_search(SearchRequest("judo", age=15)).result.facets

    assert "£12" in card
    assert "Saturday" not in card
    assert [count.value for count in facets["day"]] == ["tuesday"]
    assert "cost" not in facets


def test_a_service_is_found_beyond_the_ages_of_its_workshop():
    add_club(JUNIORS, kind="service")

    assert execute_search(SearchRequest("judo", age=15)).result.total == 1
    assert execute_search(SearchRequest("judo", age=15, filters={"day": ("saturday",)})).result.total == 0

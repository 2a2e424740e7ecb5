"""A search for things to do lists leisure, and leads with it."""

import pytest

from search.backends import engine
from search.pipeline.browsing.leisure import lead_with_activity
from search.query import Cutoff, Hit, Intent, Preference, SearchRequest, SearchResult
from tests.search.support.queries import find_ids, run_search


@pytest.fixture
def listings(db, source):
    source.put("disco", "Disco", kind="event", codes={"topic": {"things-to-do"}})
    source.put("untagged", "Picnic", kind="event")
    source.put("workshop", "Budgeting for parents", kind="event", codes={"topic": {"money-and-benefits"}})
    source.put("loans", "Loans", kind="service", codes={"topic": {"equipment"}}, told={"kind": {"activity"}})
    engine().put("memory", source.values())


def test_things_to_do_leave_out_listings_on_other_topics(listings):
    assert set(find_ids("things to do")) == {"disco", "untagged"}
    assert run_search("things to do", kind="event").result.total == 2


@pytest.mark.parametrize("query", ["things to do for parents", "budgeting activities", "events"])
def test_a_workshop_is_found_when_it_may_be_wanted(listings, query):
    assert "workshop" in find_ids(query)


def test_a_day_out_finds_no_guide_on_another_topic(listings, source):
    source.put("exclusion", "A day out of nursery", codes={"topic": {"early-years-and-childcare"}})
    engine().put("memory", source.values())

    assert "exclusion" not in find_ids("day out")


def test_an_outing_finds_no_workshop_by_a_stray_word(listings):
    assert "workshop" not in find_ids("things to do on saturday im budgeting")


@pytest.mark.parametrize(("words", "first"), [("", "saturday"), ("swimming", "monday")])
def test_with_no_subject_a_full_match_overtakes_another_day(words, first):
    day = Preference("day", ("saturday",))
    monday = Hit("monday", "activity", "Swim", "/", "", "city", lacks=(day,), only_fills=True)
    saturday = Hit("saturday", "service", "Club", "/", "", "city")
    request = SearchRequest(
        words=words,
        intent=Intent.ATTEND,
        preferences=(Preference("kind", ("activity",)), day),
        cutoff=Cutoff(None, frozenset(), is_guess=False),
    )

    assert lead_with_activity(SearchResult(1, 1, 1, (monday, saturday)), request).hits[0].id == first


def test_nothing_is_left_out_on_a_site_without_the_leisure_topic(listings, source):
    source.put("disco", "Disco", kind="event", codes={"topic": {"fun"}})
    engine().put("memory", source.values())

    assert "disco" in find_ids("things to do")


@pytest.mark.parametrize(("only_fills", "first"), [(False, "park"), (True, "guide")])
def test_only_an_activity_that_matches_overtakes_a_guide(only_fills, first):
    guide = Hit("guide", "guide", "Toileting", "/", "", "city")
    park = Hit("park", "activity", "Park", "/", "", "city", only_fills=only_fills)
    request = SearchRequest(
        intent=Intent.ATTEND,
        preferences=(Preference("kind", ("activity", "event")),),
        cutoff=Cutoff(None, frozenset(), is_guess=False),
    )

    assert lead_with_activity(SearchResult(1, 1, 1, (guide, park)), request).hits[0].id == first

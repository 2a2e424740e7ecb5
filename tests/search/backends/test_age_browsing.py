"""The order of a search that has only an age, on every backend."""

import pytest

from search.documents import SearchDocument
from search.pipeline.browsing import Subject, get_focus_codes, rank_for_browsing
from search.query import Preference, SearchRequest

UNDER_FIVE = Preference("age", ages=(0, 4))
EARLY_YEARS = [Subject(["early-years-and-childcare"], [])]


def listing(title, youngest, oldest, kind="activity", topics=()):
    focus = get_focus_codes({"topic": topics}, title=title, summary="", kind=kind, ages=(youngest, oldest))
    return SearchDocument(title, kind, "/", title, codes={"focus": focus}, minimum_age=youngest, maximum_age=oldest)


@pytest.fixture
def browse(index):
    listings = [
        listing("After-school club", 4, 11, topics=EARLY_YEARS),
        listing("All ages", None, None),
        listing("Dentist", 0, 18, "service"),
        listing("Soft play", 0, 10),
        listing("Speech therapy", 0, 18, "service", EARLY_YEARS),
        listing("Visits at home", 0, 4, "service"),
        listing("Youth club", 13, 19),
    ]
    index.put("test", listings)
    return lambda request: [hit.title for hit in index.search(rank_for_browsing(request)).hits]


@pytest.mark.parametrize(
    "search",
    [
        SearchRequest(age=1.5),
        SearchRequest(demands=(UNDER_FIVE,)),
        SearchRequest(question="under 5s", meant="under 5s", preferences=(UNDER_FIVE,)),
    ],
    ids=["age", "range", "typed"],
)
def test_the_most_specific_listings_come_first(browse, search):
    assert browse(search)[:5] == ["Visits at home", "Speech therapy", "Soft play", "Dentist", "All ages"]


def test_a_listing_has_to_suit_one_of_several_children(browse):
    found = browse(SearchRequest(age=2, other_ages=(15,)))

    assert {"Visits at home", "Youth club"} <= set(found)
    assert "After-school club" not in found


def test_a_listing_that_only_touches_the_range_comes_last(browse):
    assert browse(SearchRequest(demands=(UNDER_FIVE,)))[-1] == "After-school club"

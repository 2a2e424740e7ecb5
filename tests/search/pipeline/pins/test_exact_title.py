"""Exact title matches are promoted."""

import pytest

from search.pipeline.pins import find_exact_titles
from search.query import Hit, SearchRequest, SearchResult

pytestmark = pytest.mark.usefixtures("db", "own_index")


def pinned(question, *titles, total=2, sort="best", closed=False):
    hits = tuple(
        Hit(title, "service", title, "/", "", "place", closed=closed and at > 0) for at, title in enumerate(titles)
    )
    named = find_exact_titles(SearchResult(total, 1, 1, hits), SearchRequest(question=question, sort=sort))
    return [hit.title for hit in named]


def test_only_the_exact_title_is_pinned():
    titles = ("Working while caring", "More time for you", "Time for You!")

    assert pinned("time for you", *titles, total=50) == ["Time for You!"]


@pytest.mark.parametrize(("total", "titles"), [(2, ["Saturday Sunbeams"]), (50, [])])
def test_partial_title_is_pinned_only_among_few_results(total, titles):
    assert pinned("sunbeams", "Fun day", "Saturday Sunbeams", total=total) == titles


def test_word_in_several_titles_pins_nothing():
    assert not pinned("swim", "Splash", "Quiet swim", "Family swim")


@pytest.mark.parametrize("how", [{"sort": "az"}, {"sort": "near"}, {"closed": True}])
def test_explicit_sorts_and_closed_listings_are_unaffected(how):
    assert not pinned("sunbeams", "Fun day", "Sunbeams", **how)


def test_phrase_in_several_titles_pins_them_all():
    assert pinned("bus pass", "Travel training", "Bus pass desk", "Get a bus pass") == [
        "Bus pass desk",
        "Get a bus pass",
    ]


def test_a_name_is_still_pinned_inside_a_sentence():
    hits = tuple(Hit(title, "service", title, "/", "", "place") for title in ("School travel", "Bus pass desk"))
    request = SearchRequest("bus pass", question="bus pass for my disabled son")

    named = find_exact_titles(SearchResult(2, 1, 1, hits), request)

    assert [hit.title for hit in named] == ["Bus pass desk"]

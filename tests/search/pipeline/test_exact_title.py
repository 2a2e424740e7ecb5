"""Exact title matches are promoted."""

import pytest

from search.pipeline.exact_title import promote_title_matches
from search.query import Hit, SearchRequest, SearchResult


def shown(question, *titles, total=2, sort="best", closed=False):
    hits = tuple(
        Hit(title, "service", title, "/", "", "place", closed=closed and at > 0) for at, title in enumerate(titles)
    )
    result = promote_title_matches(SearchResult(total, 1, 1, hits), SearchRequest(question=question, sort=sort))
    return [hit.title for hit in result.hits]


def test_exact_title_comes_first():
    titles = ("Working while caring", "More time for you", "Time for You!")

    assert shown("time for you", *titles, total=50) == ["Time for You!", "Working while caring", "More time for you"]


@pytest.mark.parametrize(("total", "first"), [(2, "Saturday Sunbeams"), (50, "Fun day")])
def test_partial_title_is_promoted_only_among_few_results(total, first):
    assert shown("sunbeams", "Fun day", "Saturday Sunbeams", total=total)[0] == first


def test_word_in_several_titles_promotes_nothing():
    assert shown("swim", "Splash", "Quiet swim", "Family swim")[0] == "Splash"


@pytest.mark.parametrize("how", [{"sort": "az"}, {"sort": "near"}, {"closed": True}])
def test_explicit_sorts_and_closed_listings_are_unaffected(how):
    assert shown("sunbeams", "Fun day", "Sunbeams", **how)[0] == "Fun day"


def test_phrase_in_several_titles_promotes_them_all():
    assert shown("bus pass", "Travel training", "Bus pass desk", "Get a bus pass")[-1] == "Travel training"

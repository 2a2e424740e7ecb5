"""Who types what a thing is called finds that thing first."""

import pytest

from search.pipeline.exact_title import promote_title_matches
from search.query import Hit, SearchRequest, SearchResult


def shown(question, *titles, total=2, sort="best", closed=False):
    hits = tuple(
        Hit(title, "service", title, "/", "", "place", closed=closed and at > 0) for at, title in enumerate(titles)
    )
    result = promote_title_matches(SearchResult(total, 1, 1, hits), SearchRequest(question=question, sort=sort))
    return [hit.title for hit in result.hits]


def test_what_has_the_question_for_its_title_stands_first():
    titles = ("Working while caring", "More time for you", "Time for You!")

    assert shown("time for you", *titles, total=50) == ["Time for You!", "Working while caring", "More time for you"]


@pytest.mark.parametrize(("total", "first"), [(2, "Saturday Sunbeams"), (50, "Fun day")])
def test_a_part_of_a_title_is_its_name_only_where_little_else_has_the_words(total, first):
    assert shown("sunbeams", "Fun day", "Saturday Sunbeams", total=total)[0] == first


def test_what_several_titles_say_is_the_name_of_none():
    assert shown("swim", "Splash", "Quiet swim", "Family swim")[0] == "Splash"


@pytest.mark.parametrize("how", [{"sort": "az"}, {"sort": "near"}, {"closed": True}])
def test_a_name_changes_no_order_that_was_asked_for_and_lifts_nothing_closed(how):
    assert shown("sunbeams", "Fun day", "Sunbeams", **how)[0] == "Fun day"

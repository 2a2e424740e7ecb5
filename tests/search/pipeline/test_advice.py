"""A request for advice leads with its guide. The hard queries are model-written and model-labelled."""

import csv
from pathlib import Path

import pytest

from search import registry
from search.backends import engine
from tests.search.support.queries import find_ids, run_search

HARD_QUERIES = Path(__file__).parents[1] / "data" / "hard_queries.csv"
STARTER_GUIDES = Path(__file__).parents[3] / "cms" / "starter" / "data" / "guides"
PROBLEM = "nursery wont give him his hours"


@pytest.fixture
def nurseries(db, source):
    source.put("guide", "Help at nursery", summary="Funded nursery hours and support in early years childcare.")
    source.put("team", "Nursery hours", kind="service", summary="Funded nursery hours.")
    source.put("nursery", "Acorn Nursery", kind="childcare", summary="A nursery with long hours.")
    engine().put("memory", source.values())


def test_advice_comes_before_places(nurseries):
    assert set(find_ids(PROBLEM)[:2]) == {"guide", "team"}


def test_a_selected_filter_applies_to_the_guide(nurseries):
    assert find_ids(PROBLEM, kind="service") == ["team"]


def test_a_better_guide_replaces_the_one_on_loneliness(db, source):
    source.put("lonely", "Loneliness")
    source.put("siblings", "Brothers and sisters", summary="Support for a sibling or young carer who feels left out.")
    engine().put("memory", source.values())

    assert find_ids("his sister feels left out")[0] == "siblings"
    assert find_ids("he is lonely")[0] == "lonely"


def test_a_club_that_is_asked_for_comes_before_the_guide_on_loneliness(db, source):
    source.put("lonely", "Loneliness")
    source.put("club", "Youth club", kind="activity", summary="For teenagers with no friends.")
    engine().put("memory", source.values())

    assert find_ids("she has no friends is there a youth club")[0] == "club"


@pytest.mark.parametrize("kind", ["strategy", "topic"])
def test_a_story_finds_no_strategy_or_topic_page(db, source, kind):
    source.put("page", "We are still waiting and nobody listens", kind=kind)
    engine().put("memory", source.values())

    assert find_ids("nobody listens") == ["page"]
    assert find_ids("we are still waiting and nobody listens") == []


@pytest.mark.evaluation
def test_hard_queries_find_their_answer_in_the_demo(demonstration, own_index):
    engine().replace_all(registry.all_documents())
    missed = []
    for row in csv.DictReader(HARD_QUERIES.read_text(encoding="utf-8").splitlines()):
        response = run_search(row["query"])
        # A query whose answer changes with the date has no title.
        if not any(row["title"] in hit.title for hit in response.result.hits[:3]):
            missed.append(row["query"])
        if row["group"] == "help":
            assert not any(each.is_about_attending for each in response.request.preferences), row["query"]
    assert missed == []

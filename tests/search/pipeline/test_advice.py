"""A request for advice leads with its guide. The hard queries are model-written and model-labelled."""

import csv
from pathlib import Path

import pytest

from localoffer.guides.importer import import_guides
from search import registry
from search.backends import engine
from search.bootstrap import set_up_synonyms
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


@pytest.fixture
def starter_guides(db, own_index):
    set_up_synonyms()
    import_guides(STARTER_GUIDES)
    engine().replace_all(registry.all_documents())


@pytest.mark.parametrize(
    ("query", "title"),
    [
        ("the school is threatening to exclude him and im terrified", "Suspension, exclusion"),
        ("scared about what will happen to him when i die", "Planning for when you cannot care"),
        ("she wont go to school and they are threatening to fine me", "School attendance fines"),
    ],
)
def test_an_upset_parent_gets_their_guide(starter_guides, query, title):
    response = run_search(query)

    assert not response.is_clear_emergency
    assert any(hit.title.startswith(title) for hit in response.result.hits[:3])


@pytest.mark.parametrize(
    ("query", "guide"),
    [
        ("toddler has swallowed a button battery", "sleep-and-eating"),
        ("he wont wake up", "sleep-and-eating"),
        ("we found a suicide note about her funeral", "bereavement"),
        ("my husband hits me when he has a meltdown", "behaviour-and-sensory-needs"),
    ],
)
def test_a_guide_that_could_be_dangerous_in_that_emergency_is_withheld(starter_guides, monkeypatch, query, guide):
    assert guide not in find_ids(query)

    monkeypatch.setattr("search.crisis.assessment.UNSAFE_GUIDE_NAMES", {})

    assert guide in find_ids(query)


@pytest.mark.parametrize(
    ("query", "guide"),
    [
        ("he hurts his sister when he has meltdowns", "behaviour-and-sensory-needs"),
        ("I am falling apart, no sleep for 3 years", "sleep-and-eating"),
        ("teacher drag my son by hair and kick him, he have marks", "restraint-and-seclusion"),
    ],
)
def test_an_alarm_keeps_every_other_guide(starter_guides, query, guide):
    response = run_search(query)

    assert response.urgent
    assert guide in [hit.id for hit in response.result.hits[:5]]


def test_the_reform_guide_is_found_by_the_name_of_each_reform(starter_guides):
    for name in ("inclusion strategy", "Experts at Hand", "Best Start Family Hubs"):
        assert find_ids(name)[0] == "send-reform", name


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

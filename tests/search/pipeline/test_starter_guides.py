"""Search finds the right starter guide, even beside the urgent panel."""

from pathlib import Path

import pytest
from django.test import override_settings

from localoffer.guides.importer import import_guides
from search import registry
from search.backends import engine
from search.bootstrap import set_up_synonyms
from tests.search.support.queries import find_ids, run_search

HARD_QUERIES = Path(__file__).parents[1] / "data" / "hard_queries.csv"
STARTER_GUIDES = Path(__file__).parents[3] / "cms" / "starter" / "data" / "guides"
PROBLEM = "nursery wont give him his hours"


@pytest.fixture(scope="module")
def guides_folder(module_db, tmp_path_factory):
    """Import and index the guides once, and return the index's folder."""
    folder = tmp_path_factory.mktemp("guides")
    with override_settings(DATA_DIR=folder):
        set_up_synonyms()
        import_guides(STARTER_GUIDES)
        engine().replace_all(registry.all_documents())
    return folder


@pytest.fixture
def starter_guides(guides_folder, db, settings):
    settings.DATA_DIR = guides_folder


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

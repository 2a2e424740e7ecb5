"""Autocomplete suggestions."""

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from search import registry
from search.indexing import outbox
from search.models import SynonymGroup, SynonymVersion
from search.pipeline.autocomplete import MAX_SUGGESTIONS, suggestions
from search.registry import Term
from search.synonyms.actions import publish
from tests.properties import examples


@pytest.fixture(autouse=True)
def directory(db, source):
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    registry.register_vocabulary("need", lambda: [Term("downs", "Down's syndrome", aliases=("trisomy 21",))])
    source.put("swim", "Quiet swimming", body="A pool with a hoist. Swimming for all.")
    source.put("lessons", "Swimming lessons for beginners")
    source.put("closed", "Swimming gala", closed=True)
    source.put("plan", "How to ask for an EHC plan")
    source.put("note", "Reading", other_names="swimmign")
    outbox.enqueue("memory", list(source))
    outbox.drain()
    return source


def texts(typed):
    return [item.text for item in suggestions(typed)]


def test_words_and_open_titles_match_by_prefix():
    assert texts("swi") == ["swimming", "Quiet swimming", "Swimming lessons for beginners"]


def test_shorter_terms_come_first():
    registry.register_vocabulary("topic", lambda: [Term("lessons", "Swimming lessons"), Term("swim", "Swimming")])

    assert texts("swi")[:2] == ["Swimming", "Swimming lessons"]


def test_all_words_must_match_with_last_as_prefix():
    assert texts("ehc pl") == ["How to ask for an EHC plan"]
    assert texts("lessons swi") == ["Swimming lessons for beginners"]


def test_inflected_word_matches():
    assert texts("EHC plans") == ["How to ask for an EHC plan"]


@pytest.mark.parametrize("typed", ["swiming", "swimmming", "swimin", "swiminn"])
def test_typo_is_corrected_when_nothing_matches(typed):
    assert texts(typed)[:2] == ["swimming", "Quiet swimming"]


def test_last_word_is_completed_when_no_name_matches():
    assert texts("Free sw") == ["Free swimming"]
    assert texts("hoist-sw") == ["hoist-swimming"]
    assert texts("quite begginers swi") == ["quite beginners swimming"]


def test_trailing_stop_word_is_dropped():
    assert texts("lessons with the") == texts("lessons")


def test_word_outside_search_vocabulary_is_not_a_completion(directory):
    directory.put("farm", "Farm", body="Feed the geese.")
    outbox.enqueue("memory", "farm")
    outbox.drain()

    assert texts("swimming ge") == []


@pytest.mark.parametrize("typed", ["down", "Down’s syn", "syndrome", "TRISOMY"])
def test_a_need_is_offered_by_any_of_its_names(typed):
    assert texts(typed)[0] == "Down's syndrome"


def test_a_term_of_the_synonyms_is_offered():
    SynonymGroup.objects.create(term="EHC plan", same="EHCP")
    publish(by=None)

    assert texts("ehc")[0] == "EHC plan"


def test_a_listing_leads_to_its_page():
    assert [item.url for item in suggestions("lessons")] == ["", "/lessons/"]


@pytest.mark.parametrize("typed", ["", "s", " ", "?", "zzzz"])
def test_too_little_or_unknown_gives_none(typed):
    assert texts(typed) == []


def test_recorded_misspelling_is_not_suggested():
    assert "swimmign" not in texts("swimm")


@settings(max_examples=examples(60), suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.text(max_size=60))
def test_no_text_raises(typed):
    assert len(suggestions(typed)) <= MAX_SUGGESTIONS


@pytest.mark.urls("cms.urls")
def test_json_response_is_not_cached(client):
    result = client.get("/local-offer/search/suggestions.json", {"q": "swi"})

    assert result.headers["Cache-Control"] == "no-store"
    assert result.json()["suggestions"][1] == {"text": "Quiet swimming", "kind": "guide", "url": "/swim/"}

"""Topic inference from example phrases."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.documents import SearchDocument
from search.lib import analysis
from search.query import SearchRequest
from search.semantic import example_phrases


def top_topic_words(text: str, how_many: int = 8) -> set[str]:
    themes = sorted(example_phrases.themes(text, len(text.split())), key=lambda theme: -theme.weight)
    return {theme.ways[0].tokens[0] for theme in themes[:how_many]}


def build_request(text: str, left: str) -> SearchRequest:
    return SearchRequest(words=left, themes=example_phrases.themes(text, len(left.split())))


@pytest.fixture
def directory(index):
    titles = {"tics": "Tourette's families", "sleep": "Insomnia clinic", "loan": "Holding on: a loan scheme"}
    index.put("test", [SearchDocument(id=key, kind="service", url=f"/{key}/", title=t) for key, t in titles.items()])
    return index


@pytest.mark.parametrize(
    ("said", "about"),
    [
        ("she keeps jerking her neck and squeaking", "tic"),
        ("wide awake and running about at 3am again", "sleep"),
        ("he pinches and headbutts his little sister", "behaviour"),
    ],
)
def test_phrase_maps_to_topic(said, about):
    assert analysis.stem(about) in top_topic_words(said)


def test_topic_finds_listing_without_the_words(directory):
    hits = directory.search(
        build_request("he keeps jerking his head and squeaking", "keeps jerking head squeaking")
    ).hits

    assert hits[0].id == "tics"


def test_topic_weight_grows_with_unparsed_words():
    said = "wakes at night"

    assert not example_phrases.themes(said, 1)
    assert example_phrases.themes(said, 2)[0].weight < example_phrases.themes(said, 3)[0].weight


def test_topics_do_not_affect_the_total(directory):
    question = build_request("holding on when he cant sleep at all", "holding on")

    assert directory.search(question).total == 1


@given(st.text(max_size=300))
def test_no_text_raises(text):
    assert all(theme.weight > 0 for theme in example_phrases.themes(text, len(text.split())))

"""What families say, led back to what it is about, whatever words a listing has for it."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.documents import SearchDocument
from search.lib import analysis
from search.query import SearchRequest
from search.semantic import example_phrases


def surest(text: str, how_many: int = 8) -> set[str]:
    themes = sorted(example_phrases.themes(text, len(text.split())), key=lambda theme: -theme.weight)
    return {theme.ways[0].tokens[0] for theme in themes[:how_many]}


def asked(text: str, left: str) -> SearchRequest:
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
def test_a_saying_is_about_what_services_call_it(said, about):
    assert analysis.stem(about) in surest(said)


def test_a_listing_is_found_that_has_none_of_the_words(directory):
    hits = directory.search(asked("he keeps jerking his head and squeaking", "keeps jerking head squeaking")).hits

    assert hits[0].id == "tics"


def test_the_more_is_explained_otherwise_the_less_a_saying_counts():
    said = "wakes at night"

    assert not example_phrases.themes(said, 1)
    assert example_phrases.themes(said, 2)[0].weight < example_phrases.themes(said, 3)[0].weight


def test_results_and_counts_do_not_hang_on_what_is_only_about_it(directory):
    question = asked("holding on when he cant sleep at all", "holding on")

    assert directory.search(question).total == 1


@given(st.text(max_size=300))
def test_no_text_raises(text):
    assert all(theme.weight > 0 for theme in example_phrases.themes(text, len(text.split())))

"""What a text is about: near what says the same in other words, whatever stands in it."""

from dataclasses import replace
from urllib.parse import urlencode

import numpy as np
import pytest
from django.http import QueryDict
from hypothesis import given
from hypothesis import strategies as st

from search.backends.elasticsearch.mapping import decode_embeddings, encode_embedding
from search.documents import SearchDocument
from search.pipeline.parameters import read_parameters
from search.query import Preference, SearchRequest
from search.semantic import embeddings


def document(document_id: str, title: str, **more) -> SearchDocument:
    return SearchDocument(id=document_id, kind="service", url=f"/{document_id}/", title=title, **more)


def nearness(question: str, title: str) -> float:
    asked = embeddings.embed_query(question)
    assert asked is not None
    return embeddings.cosine_similarity(asked, embeddings.as_rows([embeddings.embed_document(document("it", title))]))[0]


@given(st.text(max_size=400))
def test_every_text_has_a_direction_of_one_unit_or_none(text):
    direction = embeddings.embed_query(text)

    assert direction is None or np.linalg.norm(direction) == pytest.approx(1, abs=1e-3)


@given(
    st.lists(
        st.sampled_from(["help", "for", "my", "son", "who", "cannot", "sleep", "at", "night"]), min_size=1, max_size=6
    )
)
def test_in_a_short_question_the_order_of_words_says_nothing(said):
    assert np.allclose(embeddings.embed_query(" ".join(said)), embeddings.embed_query(" ".join(reversed(said))), atol=1e-4)


@given(st.text(max_size=80), st.text(max_size=80), st.floats(0, 50), st.floats(0, 1))
def test_what_a_text_is_about_never_takes_worth_away(question, title, score, left):
    kept = embeddings.as_rows([embeddings.embed_document(document("it", title))])
    if (asked := embeddings.embed_query(question)) is not None:
        assert embeddings.hybrid_score(np.array([score]), np.array([left]), embeddings.cosine_similarity(asked, kept))[0] >= score


@given(st.binary(min_size=embeddings.width(), max_size=embeddings.width()))
def test_both_engines_keep_the_same_direction(kept):
    assert np.array_equal(decode_embeddings([encode_embedding(kept)]), embeddings.as_rows([kept]))


@pytest.mark.parametrize(
    ("question", "nearer", "farther"),
    [
        ("worried he is always sad", "Anxiety and low mood", "Football for wheelchair users"),
        ("somewhere to kick a ball about", "Saturday soccer", "Speech and language therapy"),
        ("help with money", "Benefits and grants", "Riding for the disabled"),
        ("she wont eat anything but crisps", "Fussy eaters", "Bus passes"),
    ],
)
def test_what_says_the_same_in_other_words_is_nearer(question, nearer, farther):
    assert nearness(question, nearer) > nearness(question, farther)


NOTHING_KNOWN = "zzzz qqqq"


def test_words_that_nobody_knows_mean_nothing():
    assert embeddings.embed_query(NOTHING_KNOWN) is None
    assert embeddings.embed_document(document("it", NOTHING_KNOWN)) == bytes(embeddings.width())


def shown(index, request: SearchRequest) -> list[str]:
    return [hit.id for hit in index.search(request).hits]


def test_of_what_has_the_words_that_stands_first_which_is_about_the_question(index):
    index.put(
        "test",
        [
            document("boats", "Club for boats", summary="Sailing on the lake"),
            document("sums", "Club for numbers", summary="Maths homework after school"),
        ],
    )
    asked = SearchRequest("club", meant="a club where she gets help with mathematics")

    assert shown(index, asked) == ["sums", "boats"]
    assert shown(index, replace(asked, meant="")) == ["boats", "sums"]


def test_what_fits_all_that_was_asked_but_is_about_something_else_goes_below_what_is_about_it(index):
    index.put(
        "test",
        [
            document("boats", "Club for boats", summary="Sailing on the lake", codes={"day": frozenset({"saturday"})}),
            document("sums", "Club for numbers", summary="Maths homework after school"),
        ],
    )
    saturday = Preference("day", ("saturday",))
    asked = SearchRequest("club", preferences=(saturday,), meant="a club where she gets help with mathematics")

    assert shown(index, asked) == ["sums", "boats"]
    assert shown(index, replace(asked, meant="")) == ["boats", "sums"]
    assert index.search(asked).total == 1


def test_where_words_find_too_little_the_page_goes_on_with_what_means_the_same(index):
    index.put(
        "test",
        [
            document("soccer", "Saturday soccer", summary="A football team for boys"),
            document("boats", "Sailing on the lake"),
            document("gone", "Soccer team that has ended", closed=True),
        ],
    )

    found = index.search(SearchRequest("footie", meant="a football team"))

    assert [hit.id for hit in found.hits] == ["soccer", "gone"]
    assert (found.total, found.pages, found.hits[0].matched_all_words) == (0, 1, False)


def test_meaning_changes_no_total_count_or_filter(index):
    index.put(
        "test",
        [
            document("soccer", "Saturday soccer", codes={"need": frozenset({"autism"})}),
            document("football", "Football team", codes={"need": frozenset({"dyslexia"})}),
            document("pool", "Swimming for all"),
        ],
    )
    for request in (
        SearchRequest("football"),
        SearchRequest("football team"),
        SearchRequest("football", filters={"need": ("autism",)}),
        SearchRequest("football", sort="az"),
    ):
        plain, meant = index.search(request), index.search(replace(request, meant="football team"))

        assert (meant.total, meant.facets) == (plain.total, plain.facets)
        assert "football" not in {hit.id for hit in meant.hits} or not request.filters


@pytest.mark.django_db
def test_a_question_taken_literally_is_taken_by_its_words_alone():
    def asked(**parameters: str) -> SearchRequest:
        return read_parameters(QueryDict(urlencode(parameters))).request

    assert asked(q="football team").meant == "football team"
    assert asked(q="football team", literal="1").meant == ""

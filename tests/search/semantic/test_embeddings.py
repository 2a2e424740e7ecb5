"""Embeddings and semantic ranking."""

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

pytestmark = pytest.mark.everyday


def document(document_id: str, title: str, **more) -> SearchDocument:
    return SearchDocument(id=document_id, kind="service", url=f"/{document_id}/", title=title, **more)


def similarity(question: str, title: str) -> float:
    asked = embeddings.embed_query(question)
    assert asked is not None
    return embeddings.cosine_similarity(asked, embeddings.as_rows([embeddings.embed_document(document("it", title))]))[
        0
    ]


@given(st.text(max_size=400))
def test_embedding_is_unit_length_or_none(text):
    direction = embeddings.embed_query(text)

    assert direction is None or np.linalg.norm(direction) == pytest.approx(1, abs=1e-3)


@given(
    st.lists(
        st.sampled_from(["help", "for", "my", "son", "who", "cannot", "sleep", "at", "night"]), min_size=1, max_size=6
    )
)
def test_short_query_embedding_ignores_word_order(said):
    assert np.allclose(
        embeddings.embed_query(" ".join(said)), embeddings.embed_query(" ".join(reversed(said))), atol=1e-4
    )


@given(st.text(max_size=80), st.text(max_size=80), st.floats(0, 50), st.floats(0, 1))
def test_similarity_never_lowers_a_score(question, title, score, left):
    result = embeddings.as_rows([embeddings.embed_document(document("it", title))])
    if (asked := embeddings.embed_query(question)) is not None:
        assert (
            embeddings.hybrid_score(np.array([score]), np.array([left]), embeddings.cosine_similarity(asked, result))[0]
            >= score
        )


@given(st.binary(min_size=embeddings.width(), max_size=embeddings.width()))
def test_cluster_encoding_round_trips(kept):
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
def test_paraphrase_is_more_similar(question, nearer, farther):
    assert similarity(question, nearer) > similarity(question, farther)


NOTHING_KNOWN = "zzzz qqqq"


def test_unknown_words_have_no_embedding():
    assert embeddings.embed_query(NOTHING_KNOWN) is None
    assert embeddings.embed_document(document("it", NOTHING_KNOWN)) == bytes(embeddings.width())


def shown(index, request: SearchRequest) -> list[str]:
    return [hit.id for hit in index.search(request).hits]


def test_similarity_reranks_lexical_matches(index):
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


def test_off_topic_full_match_is_demoted(index):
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


def test_semantic_matches_backfill_few_results(index):
    index.put(
        "test",
        [
            document("soccer", "Saturday soccer", summary="A football team for boys"),
            document("boats", "Sailing on the lake"),
            document("gone", "Soccer team that has ended", closed=True),
        ],
    )

    result = index.search(SearchRequest("footie", meant="a football team"))

    assert [hit.id for hit in result.hits] == ["soccer", "gone"]
    assert (result.total, result.pages, result.hits[0].matched_all_words) == (0, 1, False)


def test_similarity_does_not_affect_totals_facets_or_filters(index):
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
def test_literal_query_is_not_embedded():
    def asked(**parameters: str) -> SearchRequest:
        return read_parameters(QueryDict(urlencode(parameters))).request

    assert asked(q="football team").meant == "football team"
    assert asked(q="football team", literal="1").meant == ""


@pytest.mark.parametrize("kind", ["guide", "service"])
def test_each_other_name_is_a_subject(kind):
    fields = {"id": "it", "url": "/", "kind": kind, "title": "Sleep problems at night"}
    names = ("bedtime\nmelatonin\ntics", "bedtime melatonin tics")
    rows = embeddings.as_rows([embeddings.embed_document(SearchDocument(other_names=each, **fields)) for each in names])

    apart, together = embeddings.cosine_similarity(embeddings.embed_query("tourettes"), rows)

    assert apart > together

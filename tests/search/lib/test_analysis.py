import threading

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.lib import analysis

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        ("Swimming", "swim"),
        ("CAFÉ", "cafe"),
        ("Down’s", "downs"),
        ("down's syndrome", "Downs Syndrome"),
        ("step-free", "step free"),
        ("autistic KIDS", "Autistic kid"),
        ("ﬁsh", "fish"),
        ("naïve", "nai\u0308ve"),
        ("speech & language", "speech and language"),
        ("children", "child"),
        ("autistic", "autism"),
        ("physiotherapists", "physiotherapy"),
        ("diagnosed", "diagnosis"),
        ("complaints", "complaining"),
        ("it broke", "it broken"),
        ("she rode", "she rides"),
    ],
)
def test_query_and_document_give_the_same_tokens(typed, stored):
    assert analysis.tokens(typed) == analysis.tokens(stored)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("allowance", "allowed"),
        ("university", "universal"),
        ("mobility", "mobile"),
        ("carer", "care"),
        ("trains", "training"),
        ("friendly", "friends"),
        ("parking", "parks"),
        ("several", "severe"),
        ("animation", "animals"),
    ],
)
def test_unrelated_words_have_different_stems(one, other):
    assert analysis.tokens(one) != analysis.tokens(other)


def test_stop_words_are_dropped():
    assert analysis.query_terms("Where can I find help with sleep?") == ["sleep"]


def test_query_of_only_stop_words_keeps_them():
    assert analysis.query_terms("who am I") == ["who", "am", "i"]


def test_query_terms_are_deduplicated():
    assert analysis.query_terms("sleep Sleep sleeping") == ["sleep"]


def test_query_is_truncated_to_fifty_words():
    assert len(analysis.query_terms(" ".join(f"word{number}" for number in range(10_000)))) == 50


@given(st.text())
def test_no_text_raises(text):
    for token in analysis.tokens(text):
        assert token.isalnum()
        assert len(token) <= analysis.MAX_TOKEN_LENGTH
    assert set(analysis.query_terms(text)) <= set(analysis.tokens(text))


@given(st.text(max_size=30))
def test_tokenising_in_parts_gives_the_same_tokens(text):
    assert analysis.tokens(f"{text} and {text}") == [*analysis.tokens(text), "and", *analysis.tokens(text)]


def test_stemmer_is_thread_safe():
    analysis.stem.cache_clear()
    ones = [f"swimming{letter}ing" for letter in "abcdefghij"] * 20
    expected = {one: analysis.stem(one) for one in ones}
    analysis.stem.cache_clear()
    wrong = []

    def stem_all():
        wrong.extend(one for one in ones if analysis.stem.__wrapped__(one) != expected[one])

    threads = [threading.Thread(target=stem_all) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert not wrong

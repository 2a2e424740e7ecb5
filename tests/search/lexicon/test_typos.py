"""Likely typos cost less than unlikely ones."""

import string

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.lexicon import typos

pytestmark = pytest.mark.everyday

WORDS = st.text(string.ascii_lowercase, max_size=12)


@pytest.mark.parametrize(
    ("likely", "unlikely", "meant"),
    [("hrlp", "hxlp", "help"), ("swiming", "simming", "swimming"), ("fizio", "whysio", "physio")],
)
def test_adjacent_key_doubling_and_phonetic_typos_are_cheap(likely, unlikely, meant):
    assert typos.cost(likely, meant) < typos.cost(unlikely, meant)


@given(WORDS, WORDS)
def test_only_the_word_itself_costs_nothing(typed, meant):
    assert typos.cost(meant, meant) == 0
    assert (typos.cost(typed, meant) > 0) == (typed != meant)

"""Inferring facet codes from a listing's text."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.parser.listing_text import infer_codes
from search.registry import Term

pytestmark = pytest.mark.everyday

TERMS = {
    "need": (
        Term("autism", "Autism"),
        Term("downs", "Down's syndrome", aliases=("downs",)),
        Term("anxiety", "Anxiety"),
    ),
    "access": (Term("hoist", "Hoist"), Term("lift", "Lift")),
}


@pytest.mark.parametrize(
    ("text", "codes"),
    [
        ("For autistic girls. We have a ceiling track hoist.", {"need": {"autism"}, "access": {"hoist"}}),
        ("We do not have a hoist, sorry. Autistic children welcome.", {"need": {"autism"}}),
        ("For children turned down elsewhere.", {}),
        ("Every Tuesday and Thursday.", {"day": {"tuesday", "thursday"}}),
        ("Open all week, not Mondays.", {}),
        ("£4 a session.", {"cost": {"under_5", "under_10"}}),
        ("All our courses are free.", {"cost": {"free", "under_5", "under_10"}}),
        ("£12 a day, under 3s free.", {}),
        ("This is not free. Feel free to call. Free parking.", {}),
        ("Book online.", {}),
    ],
)
def test_codes_are_inferred_unless_negated(text, codes):
    assert infer_codes(text, TERMS) == codes


@given(st.text(max_size=200))
def test_any_text_gives_only_known_needs_and_no_empty_facet(text):
    codes = infer_codes(text, TERMS)

    assert codes.get("need", set()) <= {term.code for term in TERMS["need"]}
    assert all(codes.values())


def test_a_listing_runs_in_the_holidays_unless_it_closes_then():
    assert infer_codes("Playscheme in the school holidays.", {}) == {"season": {"school_holidays"}}
    assert infer_codes("We are closed in the school holidays.", {}) == {}

"""Cost recognition."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.parser import parse_query
from search.parser.recognisers.cost import find_costs
from search.parser.tokens import TokenStream

pytestmark = pytest.mark.everyday


def read(text):
    return [item.code for item in find_costs(TokenStream(text)) if item.code]


@pytest.mark.parametrize(
    ("typed", "codes"),
    [
        ("free swimming", ["free"]),
        ("swimming for free", ["free"]),
        ("no cost", ["free"]),
        ("under a fiver", ["under_5"]),
        ("a tenner", ["under_10"]),
        ("under £10", ["under_10"]),
        ("less than 5 pounds", ["under_5"]),
        ("£4.50 or less", ["under_5"]),
        ("up to ten quid", ["under_10"]),
        ("cheap", ["under_10"]),
        ("not too expensive", ["under_10"]),
        ("wont cost the earth", ["under_10"]),
        ("wont cost anything", ["free"]),
        ("dont want to spend more than a tenner", ["under_10"]),
        ("money is tight", ["under_10"]),
        ("havent got much money", ["under_10"]),
        ("parents dont pay", ["carer_free"]),
        ("parents don't pay", ["carer_free"]),
        ("carers go free", ["carer_free"]),
        ("free for carers", ["carer_free"]),
        ("under £50", []),
    ],
)
def test_costs_are_recognised(typed, codes):
    assert read(typed) == codes


@pytest.mark.parametrize(
    "typed", ["gluten free cooking", "free school meals", "step free", "30 hours free childcare", "free nursery", ""]
)
def test_other_uses_of_free_are_not_costs(knowledge, typed):
    assert "cost" not in {part.filter for part in parse_query(typed, knowledge).parts}


@given(st.integers(1, 60))
def test_amount_maps_to_price_band(pounds):
    expected = ["under_5"] if pounds <= 5 else ["under_10"] if pounds <= 10 else []

    assert read(f"under £{pounds}") == expected
    assert read(f"less than {pounds} pounds") == expected


@given(st.text())
def test_no_text_breaks_it(text):
    assert set(read(text)) <= {"free", "under_5", "under_10", "carer_free"}

"""A Yes or No about cost."""

import pytest

from localoffer.listings.cards import format_cost
from localoffer.listings.facets import get_cost_codes
from signpost import settable_clock
from tests.localoffer.imports.support import get_listing, import_csv
from tests.localoffer.support.prices import price_of

pytestmark = pytest.mark.usefixtures("db")


@pytest.mark.parametrize("columns", [{}, {"Name": "name", "Is Free": "fees", "Fees Text": "fees"}])
@pytest.mark.parametrize(("yes", "no"), [("Yes", "No"), ("TRUE", "FALSE"), ("1", "0")])
def test_a_free_column_is_read_with_the_price_beside_it(columns, yes, no):
    import_csv(f"Name,Is Free,Fees Text\nTeasel,{yes},\nSorrel,{no},£4 a session\nVetch,{no},N/A\n", columns)

    prices = [price_of(listing) for listing in map(get_listing, ("Teasel", "Sorrel", "Vetch"))]
    assert prices == ["Free", "£4 a session", "Charges apply"]


@pytest.mark.parametrize(
    ("heading", "cell", "expected"),
    [
        ("Cost", "No", "Free"),
        ("Cost", "Yes - £3", "£3"),
        ("Cost", "1", "£1"),
        ("Cost (0 if free)", "1", "£1"),
        ("Is there a charge?", "1", "Charges apply"),
        ("Free of charge?", "No", "Charges apply"),
        ("Funded", "No", ""),
        ("Free or paid", "Yes", ""),
    ],
)
def test_the_heading_says_what_an_answer_means(heading, cell, expected):
    import_csv(f"Name,{heading}\nTeasel,{cell}\n", {"Name": "name", heading: "fees"})

    assert price_of(get_listing("Teasel")) == expected


@pytest.mark.parametrize(("cells", "expected"), [("Yes,£4", "£4"), ("No,0", ""), ("Sometimes,", "")])
def test_a_row_in_doubt_is_not_shown_as_free(cells, expected):
    import_csv(f"Name,Free,Cost\nTeasel,{cells}\n")

    assert price_of(get_listing("Teasel")) == expected


def test_one_free_session_does_not_make_a_listing_free():
    import_csv("Name,When,Free\nTeasel,Monday 4-5pm,Yes\nTeasel,Friday 4-5pm,No\n")

    teasel = get_listing("Teasel")
    assert format_cost(teasel, settable_clock.today()) == "Free or Charges apply"
    assert "free" not in get_cost_codes(teasel, settable_clock.today())

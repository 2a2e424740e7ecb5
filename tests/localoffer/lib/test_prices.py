import pytest

from localoffer.lib.values.prices import parse_price

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("text", "pounds"),
    [("3.5", 3.5), ("3,50", 3.5), ("£1,200", 1200), ("50p", 0.5), ("Free", 0), ("£3 a term", None), ("3-5", None)],
)
def test_prices(text, pounds):
    assert parse_price(text) == pounds

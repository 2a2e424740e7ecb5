"""Text on search result cards."""

import pytest

from localoffer.listings.cards import format_wait


@pytest.mark.parametrize(
    ("is_open", "weeks", "expected"),
    [
        (None, None, ""),
        (True, None, "Spaces available"),
        (False, None, "Currently full"),
        (None, 1, "Waiting list: about 1 week"),
        (True, 14, "Waiting list: about 3 months"),
        (True, 52, "Waiting list: about 1 year"),
        (False, 130, "Full, with a wait of about 2 and a half years"),
    ],
)
def test_a_long_wait_is_in_months_or_years(is_open, weeks, expected):
    assert format_wait(is_open, weeks, None) == expected

"""Text on search result cards."""

import pytest

from localoffer.listings.presenters.text import opening_sentences
from localoffer.listings.presenters.waits import WaitText
from localoffer.models.services.availability import Availability

pytestmark = pytest.mark.everyday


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
    assert WaitText(Availability(is_open, weeks)).summary == expected


@pytest.mark.parametrize(
    ("opening", "rest"),
    [
        ("A club with " + "games, " * 60 + "and tea.", " Book first."),
        ("Come along! We teach disabled children to swim in groups of three.", " Book first."),
        ("Do you help to look after your mum, dad, brother, sister or nan? We are a youth club.", " Book first."),
        ("A weekly club for disabled children and their families, held at St. Mary's\nHall.", " Book first."),
        ("A weekly club for disabled children and their brothers and sisters", "\r\n\r\nBook first"),
        ("", ""),
    ],
)
def test_a_card_opens_with_whole_sentences(opening, rest):
    assert opening_sentences(opening + rest) == opening.replace("\n", " ")

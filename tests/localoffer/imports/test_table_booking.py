"""A spreadsheet's column about booking."""

import pytest

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.services import BOOKING_VARIES
from localoffer.imports.values.answers import parse_booking
from localoffer.listings.provenance import get_unpublished_cells
from localoffer.models import Booking, Service

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("heading", "cell", "expected"),
    [
        ("Booking", "Yes", Booking.BOOK_FIRST),
        ("Booking required?", "N", Booking.TURN_UP),
        ("Booking", "Drop-in", Booking.TURN_UP),
        ("Entry", "BOOK FIRST.", Booking.BOOK_FIRST),
        ("Drop in?", "Yes", None),
        ("Booking", "No, except groups", None),
        ("Booking", "Drop in?", None),
        ("Booking", "N/A", None),
    ],
)
def test_only_a_plain_answer_is_read(heading, cell, expected):
    assert parse_booking(heading, cell) == expected


def test_other_text_under_booking_says_how_to_apply(load):
    load("Name,Booking\nArt,Just turn up\nPonies,Ring on Monday\n")

    assert list(Service.objects.values_list("booking", "application_process")) == [
        (Booking.TURN_UP, ""),
        ("", "Ring on Monday"),
    ]


def test_an_unclear_answer_is_kept_but_not_published(load):
    load("Name,Booking required\nArt,Yes\nPonies,Groups only\n")

    art, ponies = Service.objects.all()
    assert art.booking == Booking.BOOK_FIRST
    assert (ponies.booking, ponies.application_process) == ("", "")
    assert get_unpublished_cells(ponies.extra) == {"Booking required": "Groups only"}


def test_sessions_that_disagree_give_no_answer(load):
    load("Name,Day,Booking\nArt,Monday,No\nArt,Saturday,Yes\n")

    assert Service.objects.values_list("booking", "application_process").get() == ("", BOOKING_VARIES)


def test_a_saved_mapping_to_how_to_apply_still_fills_booking():
    entry = Entry.from_cells(2, {"Booking": "Yes"}, {"Booking": "application"}, {})

    assert entry.fields == {"booking": "Book first"}

"""Notes that a table has in the wrong column."""

import pytest

from localoffer.imports.formats.table.cells import read_contacts
from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.status import select_by_status
from localoffer.models import Status


@pytest.mark.parametrize(
    ("fields", "note", "expected"),
    [
        ({"name": "Drama Stars (CLOSED)"}, "", Status.INACTIVE),
        ({"name": "Drama Stars CLOSED DO NOT PUBLISH"}, "", Status.INACTIVE),
        ({"name": "Closed - Drama Stars"}, "", Status.INACTIVE),
        ({"name": "Drama Stars CLOSED"}, "", Status.INACTIVE),
        ({}, "Closed, please do not publish", Status.INACTIVE),
        ({"name": "BEHIND CLOSED DOORS"}, "", Status.ACTIVE),
        ({"name": "Closed-caption cinema (closed on Mondays)"}, "", Status.ACTIVE),
        ({"description": "No longer running"}, "", Status.INACTIVE),
        ({"status": "Open"}, "DO NOT PUBLISH - waiting for DBS", Status.INACTIVE),
        ({"name": "Dads (closed group)"}, "Do not publish the mobile", Status.ACTIVE),
        ({"description": "No longer running on Mondays"}, "", Status.ACTIVE),
    ],
)
def test_a_note_withholds_a_row(fields, note, expected):
    entry = Entry(2, fields)
    entry.rest["Notes"] = note

    assert select_by_status([entry])[0] == expected


@pytest.mark.parametrize(
    ("typed", "is_text"),
    [("Text only 07700 900777", True), ("07700 900777 (text only)", True), ("Call or text 07700 900777", False)],
)
def test_a_text_number_is_not_for_calls(typed, is_text):
    [contact] = read_contacts([Entry(2, {"phone": typed})], url=None)["contacts"]

    assert (contact["phones"] == [{"number": "07700 900777", "type": "text"}]) == is_text

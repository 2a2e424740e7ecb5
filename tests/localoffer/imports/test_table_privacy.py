"""Personal details, refuges and parents' ages that a table implies but has no column for."""

import pytest

from localoffer.imports.formats.table.cells import read_ages, read_contacts
from localoffer.imports.formats.table.confidential import mark_confidential
from localoffer.imports.formats.table.entry import Entry
from localoffer.lib.contacts import is_named_after
from tests.localoffer.imports.support import get_listing, import_csv


def test_emails_made_from_a_name():
    for mailbox in ("sian.oneill", "SONeill2", "sian", "siano", "so", "o'neills", "oneillsian"):
        assert is_named_after(f"{mailbox}@example.org", "Mrs Siân O’Neill")
    for mailbox in ("info", "benefits", "marketing", "send", "chess"):
        assert not is_named_after(f"{mailbox}@example.org", "Ben Mark (SEND lead), Chess Club")


@pytest.mark.parametrize("mobile", ["07700 900001", "+44 (0)7700 900001", "7700900001"])
def test_a_mobile_is_personal_in_every_session(mobile):
    fields = {"phone": f"01743 250013; {mobile}", "email": "info@example.org"}
    values = read_contacts([Entry(2, fields), Entry(3, fields | {"contact": "Jane Pugh"})], url=None)
    assert (values["phones"], values["email"]) == ([{"number": "01743 250013"}], "info@example.org")
    assert len(read_contacts([Entry(2, fields | {"contact": "Sports team"})], url=None)["phones"]) == 2


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Address confidential", True),
        ("The location is kept secret and given on booking", True),
        ("Please do not publish the address", True),
        ("A refuge for women and children", True),
        ("Childminder at my home", True),
        ("Confidential advice for refugees", False),
        ("We can refer you to a women's refuge", False),
        ("Your address is kept confidential", False),
        ("The address is not confidential", False),
        ("Venue: Secret Garden", False),
    ],
)
def test_text_makes_an_address_confidential(text, expected):
    entry = Entry(2, {"description": text, "address": "9 Elm Lane"})
    mark_confidential([entry])
    assert entry.is_confidential == expected


@pytest.mark.parametrize(
    ("fields", "minimum"),
    [
        ({"terms": "Parent support"}, None),
        ({"description": "Coffee for parent carers", "ages": "18+"}, None),
        ({"name": "Parents of young adults"}, 18),
        ({"description": "A disco. Parents welcome"}, 18),
    ],
)
def test_a_parents_age_is_not_the_childs(fields, minimum):
    assert read_ages(Entry(2, {"ages": "Adults"} | fields)).limits.minimum == minimum


@pytest.mark.django_db
def test_importing_again_hides_what_was_published(client, monkeypatch):
    table = (
        "Name,Description,Venue,Address,Postcode,Contact name,Tel,Email,Accessibility\n"
        "A,Safe house for women,Safe house,9 Elm Lane,CV6 1AA,Jane Pugh,07700 900001,jpugh@example.org,No lift\n"
        "B,,Safe house,9 Elm Lane,CV6 1AA,,,,Upstairs\n"
    )
    with monkeypatch.context() as earlier:
        earlier.setattr("localoffer.imports.formats.table.cells.is_personal_name", lambda name: False)
        earlier.setattr("localoffer.imports.formats.table.workbook.mark_confidential", lambda entries: None)
        import_csv(table)
    assert get_listing("A").email

    assert "kept confidential" in import_csv(table).trouble

    page = client.get(get_listing("A").get_absolute_url()).text
    assert "Safe house for women" in page
    assert "Accessibility: No lift" in page
    assert "See “About the venue” above." in page
    for text in ("Elm Lane", "900001", "jpugh"):
        assert text not in page

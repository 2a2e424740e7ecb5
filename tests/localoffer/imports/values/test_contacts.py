import pytest

from localoffer.imports.formats.oruk.records import Phone
from localoffer.imports.formats.warnings import ImportWarnings
from localoffer.imports.values.contacts import Contacts, correct_phones, parse_contacts

pytestmark = pytest.mark.everyday

A, B, MOBILE, EMAIL = "01632 960114", "01632 960115", "07700 900123", "toys@example.org"


@pytest.mark.parametrize(
    "text",
    [
        *(A, "01632960114", "(024) 7496 0123", "024-7496-0123", MOBILE, "+44 (0)1632 960114", "0044 1632 960114"),
        *(f"{A} ext. 77", f"{A} (option 2)", f"{A} 9am to 5pm", f"{A} 9.30-4.30", "111", "999", "116 123", "85258"),
        *("0800 1111", "0800 1111 24/7", f"18001 {A}", "+353 20 910 0123", "016977 2345", "111 option 2"),
    ],
)
def test_valid_numbers_are_unchanged(text):
    assert correct_phones(text) == (text, [])


@pytest.mark.parametrize(
    ("text", "number"),
    [
        ("1632960115", B),
        ("1632960115.0", B),
        ("441632960115", B),
        ("7700900123", MOBILE),
        ("2474960123", "024 7496 0123"),
        ("1134960123", "0113 496 0123"),
        ("8001111", "0800 1111"),
    ],
)
def test_dropped_prefix_is_restored(text, number):
    assert correct_phones(text) == (number, [])


@pytest.mark.parametrize(
    "text",
    ["960115", "1.63296E+09", "01632 96011", "01632 9601155", "07700 90012", "00000000000", "123", "2026-11-05", "n/a"],
)
def test_undiallable_numbers_are_rejected(text):
    number, _ = correct_phones(text)

    assert number is None


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"{A}/960115", Contacts([A, B])),
        (f"{A} or 960115", Contacts([A, B])),
        (f"{A}/5", Contacts([A, B])),
        (f"{A} {MOBILE}", Contacts([A, MOBILE])),
        (f"{A} or 999", Contacts([A, "999"])),
        (f"{MOBILE} / 960115", Contacts([MOBILE], rejected=["960115"])),
        (f"Tel: {A}\nMobile: {MOBILE}\nE-mail: {EMAIL}", Contacts([A, MOBILE], [EMAIL])),
        (f"{A} (office), {MOBILE} (text only)", Contacts([f"{A} (office)", f"{MOBILE} (text only)"])),
        (f"Office {A} Fax {B}", Contacts([f"Office {A}", f"Fax {B}"])),
        (f"{A}, option 2", Contacts([f"{A}, option 2"])),
        (f"{A} x12", Contacts([f"{A} x12"])),
        ("Text SHOUT to 85258", Contacts(["Text SHOUT to 85258"])),
        (f"{EMAIL}; loans@example.org", Contacts(emails=[EMAIL, "loans@example.org"])),
        (f"Jo Bloggs <{EMAIL}>", Contacts(emails=[EMAIL], name="Jo Bloggs")),
        (f"Call Jo Bloggs on {A} or email {EMAIL}.", Contacts([A], [EMAIL], name="Jo Bloggs")),
        (f"{MOBILE} (Jo)", Contacts([MOBILE], name="Jo")),
        (f"{A}, www.example.org/960115", Contacts([A], urls=["https://www.example.org/960115"])),
        ("Jo Bloggs, Happy Club", Contacts(name="Jo Bloggs, Happy Club")),
        ("toys@example", Contacts(rejected=["toys@example"])),
        ("1.63296E+09", Contacts(rejected=["1.63296E+09"])),
        ("see our website", Contacts(rejected=["see our website"])),
        (f"{A} (9am - 5pm, Mon to Fri)", Contacts([f"{A} (9am - 5pm, Mon to Fri)"])),
        (f"\u202a{A}\u202c", Contacts([A])),
        (f"{A}/112", Contacts([A], rejected=["112"])),
        ("Room 101, 111 High Street", Contacts(name="Room 101, 111 High Street")),
        ("N/A", Contacts()),
    ],
)
def test_contact_cells(text, expected):
    assert parse_contacts(text) == expected


@pytest.mark.parametrize(
    ("text", "number", "warning_count"),
    [("1632960115", B, 0), (f"{A}/960115", f"{A}/{B}", 0), ("960115", None, 1), (f"{MOBILE} / 960115", MOBILE, 1)],
)
def test_feeds_leave_out_undiallable_numbers_with_a_warning(text, number, warning_count):
    with ImportWarnings() as warnings:
        assert Phone.read({"number": text}).number == (number or "")
    assert len(warnings.take("row 1")) == warning_count

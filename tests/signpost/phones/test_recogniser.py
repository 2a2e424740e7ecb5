"""Extracting phone numbers from free text."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.templating.filters import text_number
from localoffer.imports.values.contacts import correct_phones
from localoffer.lib.personal_data import find_personal_data
from localoffer.listings.presenters.contacts import present_contacts
from localoffer.models import Contact, Phone
from localoffer.privacy.masking import contact_secrets
from signpost.inputs.phone import validate_phone
from signpost.phones.recogniser import has_full_number, normalize_numbers, to_dial_string

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("written", "rings"),
    [
        ("024 7600 0000", "02476000000"),
        ("(01632) 960123", "01632960123"),
        ("+44 (0)24 7600 0000", "+442476000000"),
        ("024 7600 0000 (option 2)", "02476000000"),
        ("07700 900123 (9 to 5)", "07700900123"),
        ("0800 123456 (24 hours)", "0800123456"),
        ("0800 123456 9am to 5pm", "0800123456"),
        ("0800 123456 - 9:30 to 5", "0800123456"),
        ("0800 123456 7 days a week", "0800123456"),
        ("0800 123 4567 9am to 5pm", "08001234567"),
        ("01632 960111 / 01632 960222", "01632960111"),
        ("01632 960111 ext. 77", "01632960111,77"),
        ("Room 101: 01632 960111 x77", "01632960111,77"),
        ("+353 1 234 5678", "+35312345678"),
        ("0800 1111", "08001111"),
        ("116 123", "116123"),
        ("999", "999"),
        ("Text SHOUT to 85258", "85258"),
        ("18001 01632 960111", "1800101632960111"),
        ("Room 101 0113 496 0123", "01134960123"),
        ("17.00-08.00 0113 496 0123", "01134960123"),
        ("01632 960", ""),
        ("960111", ""),  # no area code
        ("see our website", ""),
    ],
)
def test_first_full_number_is_dialled(written, rings):
    assert to_dial_string(written) == rings


@pytest.mark.parametrize(
    "written",
    ["01632 960111 ext. 77", "+44 (0)1632 960 111", "1632960111", "01632\u00a0960111 (9 to 5)", "01632-960111"],
)
def test_formats_normalise_to_the_same_number(written):
    assert normalize_numbers(written) == {"1632960111"}


@pytest.mark.parametrize("between", [" / ", " or ", ", ", " ext. 77, ", " (9 to 5) "])
def test_every_number_is_extracted(between):
    assert normalize_numbers(f"01632 960111{between}+44 7700 900555") == {"1632960111", "7700900555"}


def test_numbers_without_area_code_stay_distinct():
    assert normalize_numbers("960111") != normalize_numbers("960222")


@given(st.text(st.sampled_from("0123456789+()-,. extn/")))
def test_dial_string_has_only_valid_characters(written):
    assert re.fullmatch(r"(\+?[0-9]{3,}(,[0-9]+)?)?", to_dial_string(written))


@pytest.mark.parametrize(
    "written",
    [
        "(01632) 960123",
        "01632.960.123",
        "01632 – 960123",
        "01632\u2011960123",
        "+44 (0)1632 960123",
        "00441632960123",
        "18001 01632 960123",
    ],
)
def test_forms_imports_moderation_and_masking_agree(written):
    [secret] = contact_secrets(Contact(phone="01632 960123"))

    validate_phone(written)
    assert correct_phones(written) == (written, [])
    assert normalize_numbers(written) == {"1632960123"}
    assert find_personal_data(f"Ring {written} 9am to 5pm") == ["a phone number"]
    assert secret.pattern.search(f"Ring {written} 9am to 5pm")


@pytest.mark.parametrize(
    "text",
    [
        "07700 90012",
        "7700 900123",
        "tel07700900123x",
        "0 7 7 0 0 9 0 0 1 2 3 please",
        "+353 20 910 0123",
        "۰۷۷۰۰ ۹۰۰۱۲۳",
    ],
)
def test_screening_finds_mistyped_and_foreign_numbers(text):
    assert has_full_number(text)


@given(st.from_regex(r"([0-9a (.]{0,6}[a (.])?(\+44|0)([ ()-]?[0-9]){9,10}([a (.][0-9a (.]{0,6})?", fullmatch=True))
def test_surrounding_text_cannot_hide_a_number(text):
    assert has_full_number(text)


@pytest.mark.parametrize(
    "text", ["999 or 116 123", "0800 1111", "09.00-12.00 / 13.00-15.00", "2024/25 2025/26", "/2021/05/20210512.pdf"]
)
def test_screening_allows_helplines_times_and_years(text):
    assert not has_full_number(text)


def test_a_text_link_has_the_whole_mobile_number():
    assert text_number("Text 07700 900123") == "07700900123"


def test_a_relay_number_is_not_a_duplicate_of_the_voice_number():
    phones = [Phone(number="0113 496 0123"), Phone(number="18001 0113 496 0123")]

    assert len(present_contacts([], phones)) == 2

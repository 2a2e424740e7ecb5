"""Extracting phone numbers from free text."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from localoffer.lib.phone_numbers import normalize_numbers, to_dial_string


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

"""Describing schedules for public pages."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from localoffer.models import Schedule
from localoffer.schedules.descriptions import describe_pattern, describe_season, join_with_and, one_off_day

pytestmark = pytest.mark.everyday

SATURDAY = date(2026, 11, 28)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"freq": "WEEKLY", "byday": "SU"}, "Every Sunday"),
        ({"freq": "WEEKLY", "byday": "WE,MO"}, "Every Monday and Wednesday"),
        ({"freq": "WEEKLY", "byday": "MO,TU,WE,TH,FR"}, "Monday to Friday"),
        ({"freq": "WEEKLY", "byday": "TU,WE,TH,FR,SA,SU"}, "Tuesday to Sunday"),
        ({"freq": "WEEKLY", "byday": "MO,WE,TH,FR,SA,SU"}, "Wednesday to Monday"),
        ({"freq": "WEEKLY", "byday": "MO,TU,WE,FR"}, "Monday to Wednesday and Friday"),
        ({"freq": "WEEKLY", "byday": "MO,SU"}, "Every Monday and Sunday"),
        ({"freq": "WEEKLY", "byday": "MO,TU,WE,TH,FR,SA,SU"}, "Every day"),
        ({"freq": "WEEKLY", "byday": "TH", "interval": 2, "dtstart": SATURDAY}, "Every other Thursday"),
        ({"freq": "WEEKLY", "byday": "TH", "interval": 3}, "Every 3 weeks on Thursday"),
        ({"freq": "WEEKLY", "dtstart": SATURDAY}, "Every Saturday"),
        ({"freq": "MONTHLY", "byday": "1SA"}, "First Saturday of the month"),
        ({"freq": "MONTHLY", "byday": "1SA,3SA"}, "First and third Saturday of the month"),
        ({"freq": "MONTHLY", "byday": "-1FR", "interval": 2}, "Last Friday every 2 months"),
        ({"freq": "MONTHLY", "bymonthday": "1,15"}, "Day 1 and day 15 of the month"),
        ({"freq": "MONTHLY", "bymonthday": "-1"}, "The last day of the month"),
        ({"byday": "MO,FR"}, "Monday and Friday"),
        ({"valid_from": SATURDAY, "valid_to": SATURDAY}, ""),
        ({}, ""),
        ({"freq": "WEEKLY", "byday": "soon"}, ""),
    ],
)
def test_pattern_descriptions(values, expected):
    assert describe_pattern(Schedule(**values)) == expected


def test_a_one_off_has_a_day():
    assert one_off_day(Schedule(valid_from=SATURDAY, valid_to=SATURDAY)) == SATURDAY
    assert one_off_day(Schedule(valid_from=SATURDAY)) is None


def test_seasons():
    assert describe_season(Schedule(season="term_time")) == "in term time"
    assert describe_season(Schedule()) == ""


def test_join_with_and():
    assert [join_with_and([]), join_with_and(["a"]), join_with_and(["a", "b"]), join_with_and(["a", "b", "c"])] == [
        "",
        "a",
        "a and b",
        "a, b and c",
    ]


@given(
    st.sampled_from(["", "WEEKLY", "MONTHLY", "DAILY"]), st.text(max_size=20), st.text(max_size=20), st.integers(0, 99)
)
def test_arbitrary_values_give_a_sentence_or_nothing(freq, byday, bymonthday, interval):
    text = describe_pattern(Schedule(freq=freq, byday=byday, bymonthday=bymonthday, interval=interval))

    assert text == "" or text[0].isupper()

from datetime import UTC, date, datetime, time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.templating import filters

pytestmark = pytest.mark.everyday


def test_long_date():
    assert filters.long_date(date(2026, 10, 4)) == "4 October 2026"


def test_datetimes_use_local_time():
    late_in_summer = datetime(2026, 7, 31, 23, 30, tzinfo=UTC)

    assert filters.long_date(late_in_summer) == "1 August 2026"
    assert filters.when(late_in_summer) == "Saturday 1 August, 12:30am"


@pytest.mark.parametrize(
    ("moment", "expected"),
    [
        (time(10), "10am"),
        (time(14, 30), "2:30pm"),
        (time(9, 5), "9:05am"),
        (time(12), "midday"),
        (time(0), "midnight"),
        (time(0, 15), "12:15am"),
    ],
)
def test_clock(moment, expected):
    assert filters.clock(moment) == expected


@pytest.mark.parametrize(
    ("days", "expected"),
    [
        (0, "today"),
        (1, "yesterday"),
        (5, "5 days ago"),
        (13, "13 days ago"),
        (21, "3 weeks ago"),
        (59, "8 weeks ago"),
        (60, "2 months ago"),
        (400, "13 months ago"),
        (800, "2 years ago"),
    ],
)
def test_ago_chooses_the_unit(days, expected):
    today = date(2026, 11, 24)

    assert filters.ago(date.fromordinal(today.toordinal() - days), today) == expected


def test_ago_formats_a_future_date():
    assert filters.ago(date(2026, 12, 1), date(2026, 11, 24)) == "on 1 December 2026"


@pytest.mark.parametrize(
    ("value", "expected"),
    [(0.04, "less than 0.1 miles"), (0.84, "0.8 miles"), (1.0, "1 mile"), (9.97, "10 miles"), (12.3, "12 miles")],
)
def test_miles_are_rounded(value, expected):
    assert filters.miles(value) == expected


def test_text_number():
    assert filters.text_number("Text SHOUT to 85258 if you would rather write.") == "85258"
    assert filters.text_number("Call 0800 123456.") == ""
    assert filters.text_number(None) == ""


def test_none_gives_an_empty_string():
    nothing = [filters.long_date(None), filters.clock(None), filters.miles(None)]

    assert nothing == [""] * 3


@given(st.dates(min_value=date(1990, 1, 1)), st.dates(min_value=date(1990, 1, 1)))
def test_ago_is_never_empty(day, today):
    assert filters.ago(day, today)

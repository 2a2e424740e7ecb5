"""Calendar dates and their intersections. Today is Tuesday 24 November 2026."""

from dataclasses import replace
from datetime import date, time, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.documents import DAYS
from search.parser import parse_query
from search.query import Preference, days_of

pytestmark = pytest.mark.everyday

ANY_DAY = st.dates(min_value=date(2000, 1, 1), max_value=date(2100, 1, 1))


def chips(typed, knowledge):
    return [part.name for part in parse_query(typed, knowledge).parts]


def parsed_dates(typed, knowledge):
    """Return the dates that a query asks for."""
    [preference] = [
        item for item in parse_query(typed, knowledge).preferences if item.filter == "day" and not item.refused
    ]
    return days_of(preference.dates)


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("15-19 feb", ["15 to 19 February"]),
        ("15th - 19th of february", ["15 to 19 February"]),
        ("feb 15-19", ["15 to 19 February"]),
        ("between 15 and 19 feb", ["15 to 19 February"]),
        ("15/2-19/2", ["15 to 19 February"]),
        ("from 28 dec till 3 jan", ["28 December to 3 January"]),
        ("20-30 nov", ["20 to 30 November"]),
        ("15 and 16 feb", ["Monday 15 February", "Tuesday 16 February"]),
        ("w/c 15 feb", ["15 to 21 February"]),
        ("on the 9th", ["Wednesday 9 December"]),
        ("this saturday or sunday", ["Saturday 28 November", "Sunday 29 November"]),
        ("first saturday in february", ["Saturday 6 February"]),
        ("first weekend in march", ["Saturday 6 March", "Sunday 7 March"]),
        ("last week of january", ["Last week of january (25 to 31 January)"]),
        ("end of january", ["End of january (21 to 31 January)"]),
        ("first week of the summer holidays", ["School holidays (22 to 28 July 2027)"]),
        ("between christmas and new year", ["Between christmas and new year (27 to 31 December)"]),
        ("saturday next week", ["Saturday 5 December"]),
        ("next week on a saturday", ["Saturday 5 December"]),
        ("saturdays in january", ["Saturdays (2 to 30 January)"]),
        ("mon wed fri in january", ["Monday, Wednesday or Friday (1 to 29 January)"]),
        ("saturdays in the easter holidays", ["Saturday 27 March or 3 April or 10 April", "School holidays (26 March to 11 April)"]),
        ("saturdays or half term", ["Saturday", "School holidays (13 to 21 February)"]),
        ("weekend not sunday", ["Saturday", "Not on Sundays"]),
        ("cant do mon tue wed", ["Not on Mondays, Tuesdays or Wednesdays"]),
        ("oct half term", ["School holidays (23 to 31 October 2027)"]),
        ("half term in october", ["School holidays (23 to 31 October 2027)"]),
        ("open now", ["Open now"]),
        ("saturdays are out", ["Not on Saturdays"]),
        ("but saturday is bad", ["Not on Saturdays"]),
        ("busy on mondays", ["Not on Mondays"]),
        ("hes at his dads on sundays", ["Not on Sundays"]),
        ("i work saturdays", []),
        ("mon-fri", ["Monday to Friday"]),
    ],
)  # fmt: skip
def test_dates_are_consumed_and_labelled(knowledge, typed, shown):
    assert chips(f"swimming {typed}", knowledge) == shown
    assert parse_query(f"swimming {typed}", knowledge).words == "swimming"


def test_negated_day_is_removed_from_a_week(knowledge):
    assert parsed_dates("next week not monday", knowledge) == [date(2026, 12, day) for day in range(1, 7)]


def test_removed_filter_narrows_nothing(knowledge):
    any_season = replace(knowledge, without={"season:school_holidays"})
    any_day = replace(knowledge, without={"day:not-sunday"})

    assert chips("saturdays in the easter holidays", any_season) == ["Saturday", "Things to do"]
    assert chips("weekend not sunday", any_day) == ["Saturday", "Sunday", "Things to do"]


def test_now_ends_with_the_day(knowledge):
    now = parse_query("open now", replace(knowledge, time_of_day=time(23, 55))).preferences[0]

    assert now.hours == ((time(23, 55), time.max),)


@pytest.mark.parametrize(
    ("typed", "how_often"),
    [
        ("every second tuesday", ("fortnightly", "monthly")),
        ("every other tuesday", ("fortnightly",)),
        ("first tuesday of the month", ("monthly",)),
    ],
)
def test_frequency_is_a_weak_preference(knowledge, typed, how_often):
    parsed = parse_query(typed, knowledge)

    assert Preference("rhythm", how_often, weak=True) in parsed.preferences
    assert "second" not in parsed.hints


def test_range_is_capped_at_a_year(knowledge):
    assert len(parsed_dates("1 jan 2000 to 1 jan 2099", knowledge)) == 365


def test_age_next_to_date_is_an_age(knowledge):
    assert chips("boy 7 swimming 9 jan", knowledge) == ["Age 7", "Saturday 9 January"]


@given(today=ANY_DAY)
def test_this_weekend_has_no_day_that_has_passed(knowledge, today):
    assert min(parsed_dates("this weekend", replace(knowledge, today=today))) >= today


@given(today=ANY_DAY)
def test_the_weekend_after_next_is_a_week_after_the_next(knowledge, today):
    then = replace(knowledge, today=today)

    assert parsed_dates("weekend after next", then)[0] == parsed_dates("next weekend", then)[0] + timedelta(7)


@given(today=ANY_DAY, day=st.sampled_from(DAYS))
def test_the_next_such_day_is_never_today(knowledge, today, day):
    assert min(parsed_dates(f"next {day}", replace(knowledge, today=today))) > today


@given(today=ANY_DAY, day=st.sampled_from(DAYS))
def test_a_day_of_next_week_is_one_date_in_it(knowledge, today, day):
    then = replace(knowledge, today=today)
    [meant] = parsed_dates(f"{day} next week", then)

    assert meant in parsed_dates("next week", then)
    assert DAYS[meant.weekday()] == day


@given(today=ANY_DAY, ahead=st.integers(0, 300), length=st.integers(0, 60))
def test_range_is_inclusive(knowledge, today, ahead, length):
    days = [today + timedelta(ahead + step) for step in range(length + 1)]

    assert parsed_dates(f"{days[0]:%d %b} - {days[-1]:%d %b}", replace(knowledge, today=today)) == days


WORDS_OF_TIME = (
    "first last week weeks weekend weekdays of in the to and or between not on next this after end early may feb january sat "
    "sunday mon 0 1 9th 29 31 2027 2099 15/2 - w/c easter half term holidays month tomorrow tonight two a"
)


@given(today=ANY_DAY, said=st.lists(st.sampled_from(WORDS_OF_TIME.split()), max_size=7))
def test_arbitrary_time_words_give_valid_ranges(knowledge, today, said):
    for part in parse_query(" ".join(said), replace(knowledge, today=today)).parts:
        assert part.name
        assert all(first <= last for first, last in part.preference.dates)


def test_a_date_that_has_just_gone_is_next_years_and_says_so(knowledge):
    assert chips("swimming 20 november", knowledge) == ["Saturday 20 November 2027"]
    assert chips("swimming 16-20 november", knowledge) == ["16 to 20 November 2027"]


@pytest.mark.parametrize(("typed", "has_passed"), [("20 november 2026", True), ("31 february 2026", False)])
def test_a_date_that_has_passed_is_told_from_one_that_does_not_exist(typed, has_passed, knowledge):
    [note] = parse_query(typed, knowledge).notes

    assert ("It has passed" in note.text) == has_passed

"""Days, times, dates and holidays. Today is Tuesday 24 November 2026."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.parser import parse_query
from search.parser.dates.days import DAYS, find_days
from search.parser.dates.school_holidays import named_day
from search.parser.tokens import TokenStream
from tests.search.parser.conftest import BREAKS, TODAY

pytestmark = pytest.mark.everyday


def read(text, today=TODAY):
    return [
        (("not ", "")[not item.refused] + item.filter, item.codes)
        for item in find_days(TokenStream(text), today=today, breaks=BREAKS)
    ]


def dates(text, today=TODAY):
    return [item.dates for item in find_days(TokenStream(text), today=today, breaks=BREAKS)]


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("saturday", [("day", ("saturday",))]),
        ("on saturdays", [("day", ("saturday",))]),
        ("every second tuesday", [("day", ("tuesday",))]),
        ("first monday of the month", [("day", ("monday",))]),
        ("mondays or wednesdays", [("day", ("monday", "wednesday"))]),
        ("monday to friday", [("day", DAYS[:5])]),
        ("weekends", [("day", ("saturday", "sunday"))]),
        ("weekdays", [("day", DAYS[:5])]),
        ("not sundays", [("not day", ("sunday",))]),
        ("not on a sunday", [("not day", ("sunday",))]),
        ("cant do mondays or tuesdays", [("not day", ("monday", "tuesday"))]),
        ("but not weekends", [("not day", ("saturday", "sunday"))]),
        ("evenings", [("time", ("evening",))]),
        ("in the evening", [("time", ("evening",))]),
        ("after school", [("time", ("afternoon", "evening"))]),
        ("anything on tonight", [("day", ("tuesday",)), ("time", ("evening",))]),
        ("friday night", [("day", ("friday",)), ("time", ("evening",))]),
        ("saturday mornings", [("day", ("saturday",)), ("time", ("morning",))]),
        ("not saturday mornings", [("not day", ("saturday",))]),
        ("not sundays after school", [("not day", ("sunday",)), ("time", ("afternoon", "evening"))]),
        ("sat morning", [("day", ("saturday",)), ("time", ("morning",))]),
        ("not mornings", [("not time", ("morning",))]),
        ("after 6pm", [("time", ("evening",))]),
        ("term time only", [("season", ("term_time",))]),
        ("in the holidays", [("season", ("school_holidays",))]),
        ("holiday club", [("season", ("school_holidays",))]),
        ("half term", [("season", ("school_holidays",))]),
        ("easter football", [("season", ("school_holidays",))]),
        ("christmas holidays", [("season", ("school_holidays",))]),
        ("mon, wed and fri", [("day", ("monday", "wednesday", "friday"))]),
        ("mon-wed-fri", [("day", ("monday", "wednesday", "friday"))]),
        ("mon-wed", [("day", DAYS[:3])]),
        ("monday till friday", [("day", DAYS[:5])]),
        ("friday to monday", [("day", (*DAYS[4:], "monday"))]),
        ("cant do mon tue wed", [("not day", DAYS[:3])]),
        ("was told theres a club on saturday", [("day", ("saturday",))]),
        ("went to one on saturdays", [("day", ("saturday",))]),
    ],
)
def test_days_and_times_are_recognised(typed, found):
    assert read(typed) == found


@pytest.mark.parametrize(
    "typed",
    ["crying every morning", "a short break", "he sat there", "sun cream", "family holidays abroad", "march on", "", "may i ask",
     "had his first seizure saturday", "got the letter on tuesday", "he hit me last friday",
     "my husband died in the summer", "hes banned till monday", "finished college in july", "a weekend off", "not been in since easter",
     "somebody to come in before half term", "starting school in september", "a school with a september place"],
)  # fmt: skip
def test_narrative_and_other_words_are_not_times(typed):
    assert read(typed) == []


@pytest.mark.parametrize(
    ("typed", "spans"),
    [
        ("this saturday", [((date(2026, 11, 28), date(2026, 11, 28)),)]),
        ("next saturday", [((date(2026, 11, 28),) * 2, (date(2026, 12, 5),) * 2)]),
        ("this weekend", [((date(2026, 11, 28), date(2026, 11, 29)),)]),
        ("tomorrow", [((date(2026, 11, 25), date(2026, 11, 25)),)]),
        ("next week", [((date(2026, 11, 30), date(2026, 12, 6)),)]),
        ("28th november", [((date(2026, 11, 28), date(2026, 11, 28)),)]),
        ("on 3 february", [((date(2027, 2, 3), date(2027, 2, 3)),)]),
        ("christmas holidays", [((date(2026, 12, 19), date(2027, 1, 3)),)]),
        ("february half term", [((date(2027, 2, 13), date(2027, 2, 21)),)]),
        ("half term", [((date(2027, 2, 13), date(2027, 2, 21)),)]),
        ("easter", [((date(2027, 3, 26), date(2027, 4, 11)),)]),
        ("summer holidays", [((date(2027, 7, 22), date(2027, 9, 1)),)]),
        ("late may bank holiday", [((date(2027, 5, 31), date(2027, 5, 31)),)]),
        ("may bank holiday", [((date(2027, 5, 3), date(2027, 5, 3)),)]),
        ("boxing day", [((date(2026, 12, 26), date(2026, 12, 26)),)]),
    ],
)
def test_relative_and_named_dates_resolve(typed, spans):
    assert dates(typed) == spans


@pytest.mark.parametrize(
    ("today", "holiday"),
    [
        pytest.param(date(2023, 5, 2), date(2023, 5, 8), id="one-off for the coronation"),
        pytest.param(date(2022, 5, 3), date(2022, 6, 2), id="moved for the jubilee"),
        pytest.param(date(2027, 12, 1), date(2027, 12, 27), id="substitute for Christmas Day"),
    ],
)
def test_the_next_bank_holiday_may_be_a_one_off_moved_or_substitute_day(today, holiday):
    assert dates("next bank holiday", today) == [((holiday, holiday),)]


def test_plain_weekday_has_no_dates():
    assert dates("saturdays") == [()]


@pytest.mark.parametrize(
    ("name", "year", "day"),
    [("good friday", 2027, date(2027, 3, 26)), ("easter monday", 2028, date(2028, 4, 17)), ("mothers day", 2027, date(2027, 3, 7)), ("fathers day", 2027, date(2027, 6, 20))],
)  # fmt: skip
def test_english_holidays_fall_on_their_days(name, year, day):
    assert named_day(name, date(year, 1, 1)) == day


@given(st.text(), st.dates(min_value=date(2000, 1, 1), max_value=date(2100, 1, 1)))
def test_arbitrary_text_and_date_give_valid_ranges(text, today):
    for parsed in find_days(TokenStream(text), today=today, breaks=BREAKS):
        assert parsed.codes
        assert all(first <= last for first, last in parsed.dates)


@given(
    st.sampled_from(
        ["this saturday", "next sunday", "this weekend", "next weekend", "tomorrow", "next week", "next month"]
    ),
    st.dates(min_value=date(2000, 1, 1), max_value=date(2100, 1, 1)),
)
def test_upcoming_dates_are_never_past(typed, today):
    [spans] = dates(typed, today)

    assert all(last >= today and (last - today).days <= 62 for _, last in spans)


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("club on 14/02/2027", date(2027, 2, 14)),
        ("club 14/2/27", date(2027, 2, 14)),
        ("club 2-1-2027", date(2027, 1, 2)),
        ("club 2.1.2027", date(2027, 1, 2)),
        ("club 9/1", date(2027, 1, 9)),
        ("sat 2/1", date(2027, 1, 2)),
        ("club on the 3/12", date(2026, 12, 3)),
        ("club 14/02", date(2027, 2, 14)),
        ("club 28/12", date(2026, 12, 28)),
    ],
)
def test_numeric_dates_are_day_first_and_not_ages(knowledge, typed, day):
    assert dates(typed) == [((day, day),)]
    assert {part.filter for part in parse_query(typed, knowledge).parts} <= {"day", "kind"}


@pytest.mark.parametrize(
    "typed",
    [
        "open 24/7",
        "5/6 year olds",
        "boys 7/8",
        "birthday 7/8 year olds",
        "club 8-10-12",
        "club 31/02/2027",
        "1/2 term",
        "kids 11/8",
        "needs 2/1 support",
        "she is 7 may be autistic",
        "on the 2nd floor",
    ],
)
def test_other_numbers_are_not_dates(typed):
    assert not any(dates(typed))


@pytest.mark.parametrize(
    "typed",
    ["swimming 3.30 monday", "swimming monday 3:15", "swimming monday from 10.30-11.30", "swimming monday after 10.30"],
)
def test_clock_time_is_neither_age_nor_search_term(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert [part.key for part in parsed.parts] == ["day:monday"]
    assert parsed.words == "swimming"


@pytest.mark.parametrize(
    ("typed", "part"),
    [("3.30pm", "afternoon"), ("5:45 pm", "evening"), ("10.15am", "morning"), ("4.10 pm", "afternoon")],
)
def test_am_or_pm_gives_part_of_day(typed, part):
    assert read(typed) == [("time", (part,))]


@pytest.mark.parametrize("part", ["morning", "afternoon", "evening"])
def test_this_part_of_the_day_is_todays(part):
    assert read(f"swimming this {part}") == [("day", ("tuesday",)), ("time", (part,))]
    assert dates(f"swimming this {part}")[0] == ((TODAY, TODAY),)


@pytest.mark.parametrize(
    "typed",
    [
        "he had a seizure this morning",
        "a letter this morning says he has no place",
        "i lost it this morning i cant go on",
    ],
)
def test_narrative_this_morning_is_not_a_filter(typed):
    assert read(typed) == []


def test_this_morning_can_be_followed_by_an_audience():
    assert read("soft play this morning for toddlers") == [("day", ("tuesday",)), ("time", ("morning",))]


def test_a_named_bank_holiday_follows_a_move():
    jubilee = date(2022, 6, 2)
    assert dates("spring bank holiday", date(2022, 5, 10)) == [((jubilee, jubilee),)]

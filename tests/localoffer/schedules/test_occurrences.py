"""Expanding schedules into sessions, checked against dateutil and across clock changes, terms and holidays."""

from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta

import pytest
from dateutil.rrule import DAILY, FR, MO, MONTHLY, SA, SU, TH, TU, WE, WEEKLY, rrule
from hypothesis import given
from hypothesis import strategies as st

from localoffer.schedules.occurrences import DAYS, SchoolCalendar, occurrences, occurrences_of, weekdays
from signpost.settable_clock import LONDON

pytestmark = pytest.mark.everyday

RRULE_DAYS = (MO, TU, WE, TH, FR, SA, SU)
NO_CALENDAR = SchoolCalendar()
CALENDAR = SchoolCalendar(
    terms=(
        (date(2026, 9, 2), date(2026, 10, 23)),
        (date(2026, 11, 2), date(2026, 12, 18)),
        (date(2027, 1, 4), date(2027, 2, 12)),
    ),
    bank_holidays=frozenset({date(2026, 12, 25)}),
)


@dataclass
class Times:
    valid_from: date | None = None
    valid_to: date | None = None
    dtstart: date | None = None
    freq: str = "WEEKLY"
    interval: int = 1
    byday: str = ""
    bymonthday: str = ""
    opens_at: time | None = time(10)
    closes_at: time | None = time(12)
    season: str = "all_year"
    except_dates: list[str] = field(default_factory=list)


def days_of(schedule: Times, on: date, days: int = 90, calendar: SchoolCalendar = NO_CALENDAR) -> list[date]:
    return [session.starts.date() for session in occurrences_of(schedule, on=on, calendar=calendar, days=days)]


def midnight(day: date) -> datetime:
    """Return `day` as the naive datetime that dateutil expects."""
    return datetime.combine(day, time())


some_day = st.dates(date(2020, 1, 1), date(2035, 12, 31))
some_days = st.sets(st.integers(0, 6), min_size=1, max_size=7)


@given(start=some_day, on=some_day, wanted=some_days, interval=st.integers(1, 5))
def test_weekly_matches_dateutil(start: date, on: date, wanted: set[int], interval: int) -> None:
    schedule = Times(dtstart=start, byday=",".join(DAYS[day] for day in wanted), interval=interval)

    expected = rrule(
        WEEKLY, interval=interval, byweekday=[RRULE_DAYS[day] for day in wanted], wkst=MO,
        dtstart=midnight(start), until=midnight(on) + timedelta(days=90),
    )  # fmt: skip

    assert days_of(schedule, on) == [moment.date() for moment in expected if moment.date() >= on]


@given(start=some_day, months=st.integers(0, 24), interval=st.integers(1, 4),
       nths=st.sets(st.tuples(st.sampled_from([1, 2, 3, 4, 5, -1, -2]), st.integers(0, 6)), min_size=1, max_size=3))  # fmt: skip
def test_monthly_by_weekday_matches_dateutil(
    start: date, months: int, interval: int, nths: set[tuple[int, int]]
) -> None:
    on = start + timedelta(days=months * 30)
    schedule = Times(
        freq="MONTHLY", dtstart=start, interval=interval, byday=",".join(f"{nth}{DAYS[day]}" for nth, day in nths)
    )

    expected = rrule(
        MONTHLY, interval=interval, byweekday=[RRULE_DAYS[day](nth) for nth, day in nths],
        dtstart=midnight(start), until=midnight(on) + timedelta(days=90),
    )  # fmt: skip

    assert days_of(schedule, on) == [moment.date() for moment in expected if moment.date() >= on]


@given(
    start=some_day,
    numbers=st.sets(st.integers(-31, 31).filter(bool), min_size=1, max_size=4),
    interval=st.integers(1, 4),
)
def test_monthly_by_day_matches_dateutil(start: date, numbers: set[int], interval: int) -> None:
    schedule = Times(freq="MONTHLY", dtstart=start, interval=interval, bymonthday=",".join(map(str, numbers)))

    expected = rrule(
        MONTHLY, interval=interval, bymonthday=sorted(numbers),
        dtstart=midnight(start), until=midnight(start) + timedelta(days=90),
    )  # fmt: skip

    assert days_of(schedule, start) == [moment.date() for moment in expected]


@given(first=some_day, length=st.integers(0, 40))
def test_date_range_without_frequency_is_daily(first: date, length: int) -> None:
    last = first + timedelta(days=length)

    dates = days_of(Times(freq="", valid_from=first, valid_to=last), first)

    assert dates == [moment.date() for moment in rrule(DAILY, dtstart=midnight(first), count=length + 1)]


@given(on=some_day, byday=st.text(max_size=20), bymonthday=st.text(max_size=20), freq=st.sampled_from(["WEEKLY", "MONTHLY", "", "DAILY"]),
       interval=st.integers(0, 10**6), start=st.none() | st.dates(), end=st.none() | st.dates(), days=st.integers(0, 400))  # fmt: skip
def test_dates_are_sorted_and_within_the_horizon(
    on: date, byday: str, bymonthday: str, freq: str, interval: int, start: date | None, end: date | None, days: int
) -> None:
    schedule = Times(valid_from=start, valid_to=end, freq=freq, interval=interval, byday=byday, bymonthday=bymonthday)

    dates = days_of(schedule, on, days)

    assert dates == sorted(set(dates))
    assert all(on <= day <= on + timedelta(days=days) for day in dates)


@pytest.mark.parametrize(
    ("day", "utc_hour"),
    [(date(2026, 10, 24), 9), (date(2026, 10, 31), 10), (date(2027, 3, 27), 10), (date(2027, 4, 3), 9)],
)
def test_local_time_is_stable_across_clock_changes(day: date, utc_hour: int) -> None:
    [session] = occurrences_of(Times(byday="SA"), on=day, calendar=NO_CALENDAR, days=0)

    assert session.starts == datetime(day.year, day.month, day.day, 10, tzinfo=LONDON)
    assert session.starts.astimezone(UTC).hour == utc_hour
    assert session.ends is not None
    assert session.ends - session.starts == timedelta(hours=2)


def test_overnight_session_ends_next_day() -> None:
    [night] = occurrences_of(
        Times(byday="FR", opens_at=time(18), closes_at=time(9)), on=date(2026, 11, 27), calendar=NO_CALENDAR, days=0
    )

    assert night.ends == datetime(2026, 11, 28, 9, tzinfo=LONDON)


def test_term_time_excludes_half_term_and_bank_holidays() -> None:
    dates = days_of(Times(byday="FR", season="term_time"), date(2026, 10, 16), 80, CALENDAR)

    assert date(2026, 10, 23) in dates
    assert not {date(2026, 10, 30), date(2026, 12, 25), date(2027, 1, 1)} & set(dates)


def test_a_holiday_club_is_on_in_half_term_only() -> None:
    assert days_of(Times(byday="WE", season="school_holidays"), date(2026, 10, 1), 45, CALENDAR) == [date(2026, 10, 28)]


@pytest.mark.parametrize("season", ["term_time", "school_holidays"])
def test_seasonal_sessions_have_no_dates_outside_the_known_terms(season: str) -> None:
    schedule = Times(byday="SA", season=season)
    with_gap = SchoolCalendar((*CALENDAR.terms, (date(2027, 9, 2), date(2027, 10, 22))))

    for calendar in (CALENDAR, with_gap, NO_CALENDAR):
        assert days_of(schedule, date(2026, 6, 1), 60, calendar) == []
        assert days_of(schedule, date(2027, 2, 13), 60, calendar) == []


def test_all_year_sessions_and_single_dates_need_no_term_dates() -> None:
    day = date(2029, 1, 6)

    for schedule in (Times(byday="SA"), Times(valid_from=day, valid_to=day, season="school_holidays")):
        assert days_of(schedule, date(2029, 1, 1), 6, CALENDAR) == [day]


def test_cancelled_dates_are_excluded() -> None:
    assert days_of(Times(byday="SA", except_dates=["2026-11-28"]), date(2026, 11, 24), 14) == [date(2026, 12, 5)]


def test_one_off_ignores_recurrence_fields() -> None:
    day = date(2026, 12, 5)

    assert days_of(Times(valid_from=day, valid_to=day, byday="MO"), date(2026, 11, 24)) == [day]


def test_no_sessions_without_start_time() -> None:
    assert days_of(Times(byday="SA", opens_at=None), date(2026, 11, 24)) == []


def test_every_second_week_is_counted_from_the_first_day() -> None:
    schedule = Times(byday="SU", interval=2, dtstart=date(2026, 11, 8))

    assert days_of(schedule, date(2026, 11, 24), 30) == [date(2026, 12, 6), date(2026, 12, 20)]


@pytest.mark.parametrize("schedule", [Times(byday="SU", interval=2), Times(freq="MONTHLY", byday="1SU", interval=2)])
def test_interval_without_start_date_has_no_sessions(schedule: Times) -> None:
    assert days_of(schedule, date(2026, 11, 24)) == []


def test_sessions_are_merged_in_order_without_duplicates() -> None:
    both = [Times(byday="SA"), Times(byday="FR"), Times(byday="SA")]

    sessions = occurrences(both, on=date(2026, 11, 24), calendar=NO_CALENDAR, days=7)

    assert [session.starts.date() for session in sessions] == [date(2026, 11, 27), date(2026, 11, 28)]


def test_weekdays_are_parsed() -> None:
    assert weekdays("mo, 2SA,-1su;nonsense") == {0, 5, 6}

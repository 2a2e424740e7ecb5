"""A table's day columns, words that are not times, and sessions in notes."""

import pytest

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.schedules import read_schedules
from localoffer.imports.formats.unsure import SOURCE_WORDS, is_offer
from localoffer.models import Schedule
from tests.localoffer.imports.support import import_csv

DAYS = "Name,Monday hours,Tuesday hours,Wed\nLibrary,12:00-18:00,Closed,09:30-12:30\n"


def list_sessions():
    return sorted(f"{each.byday} {each.opens_at:%H:%M}-{each.closes_at:%H:%M}" for each in Schedule.objects.all())


@pytest.mark.django_db
@pytest.mark.parametrize(
    "columns", [{}, {"Name": "name", "Monday hours": "times", "Tuesday hours": "times", "Wed": "times"}]
)
def test_each_day_keeps_its_hours(columns):
    import_csv(DAYS, columns)

    assert list_sessions() == ["MO 12:00-18:00", "WE 09:30-12:30"]


@pytest.mark.django_db
def test_ticked_days_take_the_rows_hours():
    import_csv("Name,Mon,Tue,Wed,Time\nClub,Yes,No,Y,4-6pm\n")

    assert list_sessions() == ["MO,WE 16:00-18:00"]


@pytest.mark.parametrize("words", ["Always open", "Office hours", "Weekdays, by appointment", "Daily, dawn to dusk"])
def test_words_with_no_set_times_are_kept_without_a_question(words):
    assert read_schedules(Entry(2, {"times": words})) == [{"description": words, SOURCE_WORDS: words}]


@pytest.mark.parametrize(("name", "is_sure"), [("Drama week", True), ("Lakes Residential", False)])
def test_a_short_range_is_daily_unless_it_is_a_stay(name, is_sure):
    (schedule,) = read_schedules(Entry(2, {"name": name, "times": "15-19 Feb 2027, 10am-4pm"}))

    assert ("time_check" not in schedule) == is_sure


@pytest.mark.parametrize(
    ("times", "note", "offered"),
    [
        ("Daily 10-5", "SEND night last Friday of the month 6-8", ["-1FR 18:00 SEND night"]),
        ("Daily 10-5", "Closed Mondays, autism-friendly hour Sat 9-10am", ["SA 09:00 Autism-friendly hour"]),
        ("Always open", "Sundays 9-10am is our quiet hour", ["SU 09:00 Quiet hour"]),
        ("Daily 10-5", "No quiet hour on Sundays", []),
        ("Daily 10-5", "Ask about relaxed sessions", []),
        ("Sat 10-12", "SEND session first Saturday only", []),
    ],
)
def test_a_note_offers_only_a_separate_session(times, note, offered):
    schedules = read_schedules(Entry(2, {"times": times}, {"Notes (column)": note}))

    guesses = [guess for offer in filter(is_offer, schedules) for guess in offer["time_check"]["guesses"]]
    assert [f"{guess['byday']} {guess['opens_at']} {guess['description']}" for guess in guesses] == offered

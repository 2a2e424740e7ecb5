"""The date columns of a table of services."""

from datetime import date

import pytest

from localoffer.listings.cards import format_times
from localoffer.listings.presenters.schedules import present_times
from localoffer.models import Service
from localoffer.schedules.occurrences import SchoolCalendar, occurrences
from localoffer.schedules.timetable import get_timetable
from localoffer.when.reader import read_when
from localoffer.when.types import Doubt

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def today(settings):
    settings.TODAY = date(2026, 11, 2)


def get_guess(name):
    (guess,) = Service.objects.get(name=name).schedules.get().time_check["guesses"]
    return guess


@pytest.mark.parametrize(
    ("headings", "cells"),
    [("Start,Finish", "15/02/2027,22/02/2027"), ("Start date,End date", "2/15/2027 12:00:00 AM,2/22/2027 12:00:00 AM")],
)
def test_a_period_as_exports_give_it(load, headings, cells):
    load(f"Name,Time,Day,{headings}\nCamp,10am-3pm,Monday,{cells}\n")

    schedule = Service.objects.get().schedules.get()
    assert f"{schedule.byday} {schedule.valid_from} {schedule.valid_to}" == "MO 2027-02-15 2027-02-22"


def test_a_date_that_is_left_out_is_cancelled(load):
    load("Name,When\nClub,Tuesdays 4-5pm (not 16 Feb)\n")

    assert Service.objects.get().schedules.get().except_dates == ["2027-02-16"]


def test_a_dated_row_is_not_weekly(load):
    warnings = load(
        "Name,Day,Date,Time\n"
        "Panto,Saturday,12/12/2026,2-4pm\n"
        "Panto,Saturday,19/12/2026,2-4pm\n"
        "Party,Saturday,12 December,2-4pm\n"
        "Picnic,Saturday,12 June,2-4pm\n"
        "Swim,Saturday,Ongoing,2-4pm\n"
    )

    panto, party, picnic, swim = Service.objects.order_by("name")
    assert {str(each.valid_to) for each in panto.schedules.all()} == {"2026-12-12", "2026-12-19"}
    assert party.schedules.get().valid_to == date(2026, 12, 12)
    assert picnic.schedules.get().valid_to == date(2027, 6, 12)
    assert not warnings
    assert swim.schedules.get().byday == "SA"


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("Mon-Wed,15/02/2027,17/02/2027", ("MO,TU,WE", "2027-02-15", "2027-02-17")),
        ("Mon-Wed,15-Feb-27,17/02/2027 00:00", ("MO,TU,WE", "2027-02-15", "2027-02-17")),
        (",15/02/2027,15 Feb 2027", ("", "2027-02-15", "2027-02-15")),
        ("Mondays,15/02/2027,15/02/2027", ("", "2027-02-15", "2027-02-15")),
        ("Monday,15 Feb,22 Feb", ("MO", "2027-02-15", "2027-02-22")),
        ("Monday,15/02/2027,Ongoing", ("MO", "2027-02-15", "None")),
        (",Monday 15th February 2027,", ("", "2027-02-15", "2027-02-15")),
        ("Monday,15/02/2027,31/12/9999", ("MO", "2027-02-15", "None")),
        (",03/10/2026,", ("", "2026-10-03", "2026-10-03")),
        ("Every Monday,15/02/2027,", ("MO", "2027-02-15", "None")),
        ("Monday,01/04/2019,", ("MO", "2019-04-01", "None")),
        ("Monday,,22/03/2027", ("MO", "None", "2027-03-22")),
    ],
)
def test_start_and_end_dates_limit_a_session(load, cells, expected):
    warnings = load(f"Name,Time,Day,Start date,End date\nCamp,10am-3pm,{cells}\n")

    schedule = Service.objects.get().schedules.get()
    assert (schedule.byday, str(schedule.valid_from), str(schedule.valid_to)) == expected
    assert not warnings


def test_one_month_first_date_decides_the_others(load):
    (warning,) = load("Name,Event date\nDisco,3/4/2027\nPicnic,6/18/2027\n")

    assert str(Service.objects.get(name="Disco").schedules.get().valid_to) == "2027-03-04"
    assert "month first" in warning


def test_an_unmapped_date_is_reported_for_a_repeating_session(load):
    warnings = load("Date,Club,Day\n12/12/2026,Panto,Saturday\n12/12/2026,Helpline,\n")

    (warning,) = (line for line in warnings if "Dates:" in line)
    assert "12/12/2026" in warning
    assert not Service.objects.filter(schedules__byday="SA").exists()


def test_cancelled_in_place_of_a_date_is_not_published(load):
    load("Name,Day,Date\nChoir,Wednesday,Cancelled\nSwim,Friday,\n")

    assert [each.name for each in Service.objects.published()] == ["Swim"]


def test_a_date_on_another_weekday_is_reported(load):
    warnings = load("Name,Day,Date\nPanto,Saturday,2027-01-08\n")

    assert Doubt.DISAGREE in warnings[0]


@pytest.mark.parametrize(
    ("headings", "cells", "advice"),
    [
        ("Day,Start date,End date", "Tuesday,16/02/2027,", Doubt.NO_END),
        ("Day,Start date,End date", ",15/02/2027,17/02/2027", Doubt.NO_DAYS),
        ("Day,Start date,End date", "Monday,15/02/2027,19/02/2026", Doubt.BAD_DATE),
        ("Day,Start date,End date", "Monday,16 Feb,23 Feb", Doubt.NO_YEAR),
        ("Day,Review due,From", "Monday,01/06/2027,15/02/2027", "15/02/2027"),
        ("Day,Date,Start date,End date", "Monday,15/02/2027,04/01/2027,22/03/2027", Doubt.NO_END),
        ("Day,Date,Start date", "Monday,15/02/2027,04/01/2027", Doubt.NO_END),
        ("Day,Notes", "Monday,Not running on 29 March", "Check times"),
        ("Day,Notes", "Monday,Not 29 March", "Check times"),
        ("Day,Notes", "Mon-Fri,Closed bank holiday Monday", "Check times"),
        ("Day,Notes", "Monday,CANCELLED", "so it is not published"),
    ],
)
def test_a_warning_names_the_cause(load, headings, cells, advice):
    warnings = load(f"Name,Time,{headings}\nCamp,10am-3pm,{cells}\n")

    assert advice in warnings[0]


@pytest.mark.parametrize(
    "table",
    [
        "Event,Start date,End date\nTalk,02/02/2027 10:30,02/02/2027 12:30\n",
        "Name,Day,Frequency,Start date,Time\nTalk,Tuesday,One-off,02/02/2027,10.30-12.30\n",
        "Name,Date,Start time,End time\nTalk,02/02/2027,10.3,12.3\n",
    ],
)
def test_times_as_spreadsheets_store_them(load, table):
    load(table)

    schedule = Service.objects.get().schedules.get()
    assert f"{schedule.valid_to} {schedule.opens_at} {schedule.closes_at}" == "2027-02-02 10:30:00 12:30:00"


def test_only_a_short_run_is_an_event(load):
    load("Name,Days,Start date,End date\nCamp,Mon-Fri,15/02/2027,19/02/2027\nAdvice,Mon-Fri,01/04/2024,31/03/2028\n")

    assert dict(Service.objects.values_list("name", "kind")) == {"Camp": "event", "Advice": "service"}


def test_a_holiday_subheading_is_not_a_listing(load):
    load("Name,Day\nFEBRUARY HALF TERM,\nEaster Camp,\n")

    assert Service.objects.get().name == "Easter Camp"


def test_a_date_is_kept_beside_its_programmes_start_and_end(load):
    load(
        "Name,Time,Day,Date,Start date,End date\n"
        "Swim,2-3pm,Wednesday,31/03/2027,29/03/2027,09/04/2027\n"
        "Drama,1-3pm,,3 and 24 August,03/08/2027,24/08/2027\n"
    )

    drama, swim = Service.objects.order_by("name")
    assert swim.schedules.values_list("valid_from", "valid_to").get() == (date(2027, 3, 31),) * 2
    assert {str(each.valid_to) for each in drama.schedules.all()} == {"2027-08-03", "2027-08-24"}


def test_a_range_without_days_has_sessions_only_if_it_is_daily(load):
    load(
        "Name,Time,Start date,End date,Frequency\n"
        "Camp,10am-3pm,15/02/2027,17/02/2027,\n"
        "Festival,10am-3pm,20/02/2027,21/02/2027,Daily\n"
        "Whole week,10am-3pm,15/02/2027,21/02/2027,\n"
        "Twice,10am-3pm,15/02/2027,19/02/2027,Twice a week\n"
    )

    days = {}
    for service in Service.objects.all():
        sessions = occurrences(service.schedules.all(), on=date(2027, 2, 1), calendar=SchoolCalendar())
        days[service.name] = [session.starts.day for session in sessions]
    assert days == {"Camp": [], "Festival": [20, 21], "Whole week": [], "Twice": []}
    assert get_guess("Camp")["byday"] == "MO,TU,WE"


def test_a_range_without_days_is_only_guessed_to_be_daily(load):
    load(
        "Name,Time,Start date,End date,Notes\n"
        "Forest,10-2,15/02/2027,19/02/2027,Not Wednesday\n"
        "Farm,10-3,15/02/2027,19/02/2027,Mon and Fri only\n"
        "Lakes Residential,10am-4pm,15/02/2027,19/02/2027,\n"
        "Moors,4pm Mon - 2pm Fri,15/02/2027,19/02/2027,\n"
        "Drama,10-3,15/02/2027,19/02/2027,Bring a friend and some money\n"
    )

    assert not Service.objects.filter(schedules__opens_at__isnull=False).exists()
    assert get_guess("Drama")["byday"] == "MO,TU,WE,TH,FR"
    assert Service.objects.filter(schedules__valid_to="2027-02-19").count() == 5


def test_a_longer_range_without_days_shows_its_dates_and_ends(load):
    (warning,) = load("Name,Time,Start date,End date\nScheme,10am-3pm,26/07/2027,20/08/2027\n")

    assert Service.objects.get().schedules.get().description == "26 July 2027 to 20 August 2027, 10am-3pm"
    assert Doubt.NO_DAYS in warning
    assert not Service.objects.not_over(date(2027, 8, 21)).exists()
    assert get_guess("Scheme")["valid_from"] == "2027-07-26"


def test_a_sessions_ages_are_not_shown_as_its_days(load):
    load("Name,Time,Ages\nClub,10am-3pm,5-11\nClub,4pm-6pm,12-16\n")

    assert format_times(Service.objects.get().schedules.all(), date(2026, 11, 2)) == "10am to 3pm; 4pm to 6pm"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("16 Feb", [("2027-02-16", "2027-02-16")]),
        ("Weds 4th Aug", [("2027-08-04", "2027-08-04")]),
        ("15-19 Feb", [("2027-02-15", "2027-02-19")]),
        ("Mon-Fri, 26 July to 6 Aug 2028", [("2028-07-26", "2028-08-06")]),
        ("Tues 16th & Thurs 18th Feb", [("2027-02-16", "2027-02-16"), ("2027-02-18", "2027-02-18")]),
        ("4 Aug", []),
        ("Tues 17 Feb", []),
        ("30-2 March", []),
        ("15-19 Feb (not Weds)", [("2027-02-15", "2027-02-19")]),
        ("Tues 16th", []),
        ("10-12", [(None, None)]),
    ],
)
def test_short_dates_are_read_only_when_sure(text, expected):
    reading = read_when(text, other_dates={date(2027, 2, 15)})

    periods = [(session.get("valid_from"), session.get("valid_to")) for session in reading.sessions]
    assert (periods if reading.is_sure else []) == expected


def test_a_list_of_dates_gives_a_session_on_each(load):
    load("Name,Day,Dates,Time\nLego,,16 & 18 Feb 2027,2-4pm\nArt,Mondays,1 and 8 Feb 2027,2-4pm\n")

    art, lego = Service.objects.order_by("name")
    assert {each.valid_to.day for each in lego.schedules.all()} == {16, 18}
    assert {each.valid_to.day for each in art.schedules.all()} == {1, 8}


def test_unclear_hours_beside_a_date_ask_for_am_or_pm(load):
    (warning,) = load("Name,Date,Time\nGaming,17/02/2027,6-8\n")

    assert warning.endswith(Doubt.AM_OR_PM)


@pytest.mark.parametrize("words", ["15-26 February 2027, 10am-3pm", "Saturdays 10am-1pm, Easter to October"])
def test_a_card_shows_an_unsure_period_once(load, words):
    load(f'Name,When\nClub,"{words}"\n')

    assert format_times(Service.objects.get().schedules.all(), date(2026, 11, 2)) == words


def test_an_unsure_session_does_not_repeat_its_season(load):
    load("Name,Description,When\nClub,We meet fortnightly.,Tuesdays 4-5pm term time\n")

    (shown,) = present_times(get_timetable(Service.objects.get()), date(2026, 11, 2))

    assert " ".join((shown.season, *shown.words)).count("in term time") == 1

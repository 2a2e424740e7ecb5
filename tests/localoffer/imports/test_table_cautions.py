"""Comparison of a row's sessions with its other cells."""

from datetime import date
from pathlib import Path

import pytest

from localoffer.imports.formats.table.schedules import CHECK_PLACES
from localoffer.models import Schedule, Service
from localoffer.oruk.serializers import serialize_schedule
from tests.localoffer.support.guesses import summarise
from tests.localoffer.support.prices import price_of

pytestmark = pytest.mark.django_db
CASES = (Path(__file__).parent / "cases/other_columns.txt").read_text().splitlines()[1:]


@pytest.fixture(autouse=True)
def today(settings):
    settings.TODAY = date(2026, 11, 2)


def read_notes():
    return dict(Schedule.objects.exclude(byday="").values_list("service__name", "description"))


def list_unsure():
    return set(Schedule.objects.filter(is_unsure=True).values_list("service__name", flat=True))


@pytest.mark.parametrize("case", CASES)
def test_a_cell_is_read_with_its_heading(load, case):
    expected, heading, cell = case.split("|")
    load(f'Name,Day,Time,{heading}\nClub,Tuesday,2-4pm,"{cell}"\n')

    assert summarise(Schedule.objects.values().get()) == expected


def test_an_unmapped_column_is_only_for_editors(load, client):
    load("Name,Day,Time,Staff remarks\nArt,Tuesday,2-4pm,Suspended while Jo is in hospital\n")

    schedule = Schedule.objects.get()
    public = client.get(schedule.service.get_absolute_url()).text + str(serialize_schedule(schedule))
    assert schedule.time_check["reason"] == "The “Staff remarks” column says “Suspended”."
    assert "Tuesday, 2pm to 4pm" in public
    assert "Suspended" not in public


def test_a_cell_affects_only_its_own_row(load):
    load("Name,Day,Time,Notes\nSwim,Monday,2-4pm,Monthly\nSwim,Friday,2-4pm,\n")

    assert set(map(summarise, Schedule.objects.values())) == {"? no days", "FR"}


@pytest.mark.parametrize("when", ["Tuesdays 2-4pm all year", "Usually Tuesdays 2-4pm"])
def test_a_cell_changes_only_the_guess_if_the_times_are_explicit_or_unsure(load, when):
    load(f"Name,When,Notes\nArt,{when},Term time only\n")

    assert summarise(Schedule.objects.values().get()) == "? TU term_time"


def test_a_break_is_unsure_without_the_private_note(load):
    warnings = load(
        "Name,Day,Time,Description,Notes\n"
        "Art,Tuesday,2-4pm,,No painting 10 Aug as Jo is in hospital\n"
        "Boccia,Tuesday,2-4pm,Fun for all. No session on 16 February.,\n"
        "Choir,Tuesday,2-4pm,,Now fortnightly\n"
        "Drama,Tuesday,2-4pm,,Closed bank holidays\n"
    )

    assert list_unsure() == {"Art", "Boccia", "Choir", "Drama"}
    assert "10 Aug”" in warnings[0]
    assert "hospital" not in "".join(warnings)


def test_other_notes_give_no_caution(load):
    load(
        "Name,Day,Time,Frequency,Description,Notes,DBS\n"
        "Art,Tuesday,2-4pm,,,Checked 10 Aug,Full\n"
        "Boccia,Tuesday,2-4pm,,We refund you if it is cancelled.,Full-time coach,\n"
        "Choir,Tuesday,2-4pm,Term time,,Term time only,\n"
    )

    assert read_notes() == dict.fromkeys(("Art", "Boccia", "Choir"), "")


def test_assumed_days_are_unsure(load):
    load(
        "Name,Time,Start date,End date,Frequency\n"
        "Camp,10am-3pm,15/02/2027,17/02/2027,\n"
        "Festival,10am-3pm,15/02/2027,17/02/2027,Daily\n"
    )

    assert list_unsure() == {"Camp"}


def test_only_the_full_sessions_give_a_caution(load):
    load(
        "Name,Day,Time,Status,Notes\n"
        "Swim,Monday,2-4pm,Open,FULL - ring Jo\n"
        "Swim,Tuesday,2-4pm,Waiting list,\n"
        "Swim,Friday,2-4pm,Open,\n"
    )

    notes = dict(Schedule.objects.values_list("byday", "description"))
    assert notes == {"MO": CHECK_PLACES, "TU": CHECK_PLACES, "FR": ""}


def test_a_note_can_give_the_season(load):
    load("Name,Day,Time,Comments\nChoir,Tuesday,2-4pm,Term time only.\n")

    assert Schedule.objects.values_list("season", "description").get() == ("term_time", "")


def test_weekdays_in_place_of_dates_are_unsure(load):
    load('Name,Dates,Time\nPlay,"Mon, Wed",2-4pm\nSwim,Mondays,2-4pm\n')

    assert list_unsure() == {"Play"}


def test_a_cancellation_with_a_reason_withholds_only_a_one_off(load):
    load(
        "Name,Dates,Time,Notes\n"
        "Pottery,17/02/2027,2-4pm,CANCELLED - tutor ill\n"
        "Picnic,17/02/2027,2-4pm,Cancelled if wet\n"
        "Swim,Mondays,2-4pm,Cancelled - pool shut this week\n"
    )

    unsure = dict(Service.objects.published().values_list("name", "schedules__is_unsure"))
    assert unsure == {"Picnic": True, "Swim": True}


def test_a_booking_column_and_its_shorthand(load):
    load("Name,Day,Booking,Cost\nArt,Monday,No,FOC\nPonies,Monday,FULL - waiting list only,\n")

    art = Service.objects.get(name="Art")
    assert (art.booking, price_of(art)) == ("turn_up", "Free")
    assert read_notes() == {"Art": "", "Ponies": CHECK_PLACES}

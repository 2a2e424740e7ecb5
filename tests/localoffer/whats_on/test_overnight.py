"""A session that ends the next morning or lasts all day, wherever a family meets it."""

from datetime import date, datetime, time, timedelta

import pytest
import vobject

from localoffer.cards.hours import describe_opening
from localoffer.imports.actions.run import import_services
from localoffer.listings.sessions import find_slots
from localoffer.models import Schedule, Service
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.session_keys import SessionKey
from localoffer.shortlist.cookie import MyList
from signpost.settable_clock import LONDON
from tests.localoffer.support.council import club, page, session_rows, text

pytestmark = pytest.mark.usefixtures("directory")

WHATS_ON = "/local-offer/whats-on/"
FRIDAY = date(2026, 11, 27)
SATURDAY = FRIDAY + timedelta(days=1)
HOURS = "7pm to 9am the next morning"


@pytest.fixture
def sleepover(directory, settings):
    settings.TODAY = FRIDAY
    import_services([club("Sleepover", "FR", "19:00", "09:00")], source="clubs")
    return Service.objects.get()


def on(day, hour):
    return datetime.combine(day, time(hour), LONDON)


def list_starts(day, now):
    return [slot.starts for slot in find_slots(day, day, now=now, calendar=school_calendar())]


def get_event(client):
    return vobject.readOne(client.get(f"{WHATS_ON}calendar.ics").text).vevent


def test_pages_and_calendars_say_that_it_ends_the_next_morning(client, sleepover):
    listing = text(page(client, sleepover.get_absolute_url()))

    assert f"Every Friday, {HOURS}" in listing
    assert f"Friday 27 November, {HOURS}" in listing
    assert session_rows(page(client, WHATS_ON))[0].startswith(f"{HOURS} Sleepover")
    assert get_event(client).dtend.value == on(SATURDAY, 9)


def test_all_day(client, sleepover):
    Schedule.objects.update(opens_at="00:00", closes_at="23:59")

    assert session_rows(page(client, WHATS_ON))[0].startswith("All day Sleepover")
    assert get_event(client).dtstart.value == FRIDAY


def test_last_nights_session_is_on_until_it_ends(sleepover):
    assert list_starts(SATURDAY, now=on(SATURDAY, 8)) == [on(FRIDAY, 19)]
    assert list_starts(SATURDAY, now=on(SATURDAY, 9)) == []


def test_someone_planning_saturday_is_not_offered_friday_night(sleepover):
    assert list_starts(SATURDAY, now=on(FRIDAY, 12)) == []


def test_an_event_is_not_over_on_the_morning_that_it_ends(client, sleepover, settings):
    Service.objects.update(kind="event")
    Schedule.objects.update(freq="", byday="", valid_from=FRIDAY, valid_to=FRIDAY)
    settings.TODAY = SATURDAY

    listing = text(page(client, sleepover.get_absolute_url()))

    assert f"Friday 27 November, {HOURS}" in listing
    assert not Service.objects.over(SATURDAY)
    assert Service.objects.over(SATURDAY + timedelta(days=1))


def test_a_place_is_open_until_the_morning(sleepover):
    schedules = list(Schedule.objects.all())

    assert describe_opening(schedules, on(FRIDAY, 12), school_calendar()) == f"Open today, {HOURS}"
    assert describe_opening(schedules, on(SATURDAY, 1), school_calendar()) == "Open now, until 9am"


def test_my_list_keeps_it_on_the_day_that_it_ends(sleepover):
    saved = MyList((), (SessionKey(sleepover.pk, on(FRIDAY, 19), time(9), "0000"),))

    assert saved.from_day(SATURDAY) == saved
    assert not saved.from_day(SATURDAY + timedelta(days=1))


def test_the_api_does_not_count_the_next_morning_as_an_early_end(client, sleepover):
    def count(**parameters):
        return client.get("/api/oruk/v3/services", parameters).json()["total_items"]

    assert (count(start_time="18:00"), count(end_time="17:00")) == (1, 0)

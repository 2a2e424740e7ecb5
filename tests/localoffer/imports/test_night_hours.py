"""Hours that pass midnight or last all day: in tables, in feeds and as earlier releases stored them."""

from datetime import time
from pathlib import Path

import pytest

from cms.repairs.night_hours import queue_misread_hours
from localoffer.imports.actions.run import import_services
from localoffer.imports.formats.unsure import unsure_session
from localoffer.listings.cards import format_times
from localoffer.listings.facets import get_schedules
from localoffer.models import CheckedBy, Confirmation, Schedule, Service, Way
from search.models import LoadedTable
from signpost.settable_clock import today
from tests.accounts import signed_in
from tests.localoffer.imports.support import import_csv
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("directory")

FRIDAYS = {"freq": "WEEKLY", "byday": "FR"}
MISREAD = FRIDAYS | {"opens_at": "18:00", "closes_at": "20:00"}
NIGHT = (time(18), time(8))


def load(schedule, **values):
    return import_services([a_service("Night line", schedules=[schedule], **values)], source="feed")


def get_hours():
    return Schedule.objects.values_list("opens_at", "closes_at").get()


def accept_guess():
    editor = signed_in("Editor")
    url = editor.get("/admin/check-times/start/").url
    editor.post(url, form_of(editor, url))


def upgrade():
    LoadedTable.objects.filter(name="night hours").delete()
    queue_misread_hours()


def store_misread(description="Ring between 18:00-08:00."):
    load(MISREAD)
    Service.objects.update(description=description)


def test_a_table_of_night_hours():
    import_csv((Path(__file__).parent / "cases" / "night-hours.csv").read_text())

    assert {each.name: format_times(get_schedules(each), today()) for each in Service.objects.all()} == {
        "Lantern Night Line": "Every day, 6pm to 8am the next morning",
        "Out of Hours Family Team": "Monday to Thursday, 5pm to 9am the next morning",
        "Firefly Sleepover": "Every Friday, 7pm to 9am the next morning",
        "Moth Late Cafe": "Every Thursday, 6pm to 2am the next morning",
        "Dormouse Drama": "Every Tuesday, 5pm to 7pm",
        "Heron Meadow Park": "Every day, all day",
    }


def test_a_feeds_overnight_stay_is_published():
    load(FRIDAYS | {"opens_at": "16:00", "closes_at": "09:00"})

    assert get_hours() == (time(16), time(9))


def test_a_feeds_unlikely_hours_are_asked_about():
    load(FRIDAYS | {"opens_at": "09:00", "closes_at": "05:00"})
    assert get_hours() == (None, None)

    accept_guess()

    assert get_hours() == (time(9), time(17))


def test_an_evening_session_disagrees_with_a_description_of_the_night():
    load(MISREAD, description="Open 6pm to 8am.")

    assert Schedule.objects.get().is_unsure


@pytest.mark.parametrize(
    "stored", [{"description": "Ring between 18:00-08:00."}, {"extra": {"Notes (column)": "Ask Jo. 18:00-08:00"}}]
)
def test_upgrade_asks_about_a_misread_session(stored):
    load(MISREAD)
    Service.objects.update(**stored)

    upgrade()
    assert get_hours() == (None, None)
    assert format_times(Schedule.objects.all(), today()) == "Every Friday, 18:00-08:00"
    accept_guess()

    assert get_hours() == NIGHT
    assert Schedule.objects.values_list("byday", "description").get() == ("FR", "")


def test_importing_again_answers_the_upgrades_question():
    store_misread()
    upgrade()

    load(MISREAD | {"closes_at": "08:00"})

    assert get_hours() == NIGHT
    assert not Schedule.objects.get().is_unsure


def test_upgrade_corrects_a_waiting_guess():
    load(unsure_session("Fridays 00:00-23:59", [FRIDAYS | {"opens_at": "12:00", "closes_at": "23:59"}], "Am or pm?"))

    upgrade()
    accept_guess()

    assert get_hours() == (time(0), time(23, 59))


def edit_session():
    session = Schedule.objects.get()
    session.price = 3
    session._change_reason = "By the provider"
    session.save()


def confirm_listing():
    Confirmation.objects.create(service=Service.objects.get(), by=CheckedBy.COUNCIL, way=Way.PHONE, on=today())


def describe_both_times():
    Service.objects.update(description="The group is 18:00-20:00, and the line is open 18:00-08:00.")


def forget_import():
    Schedule.history.update(history_change_reason=None)


@pytest.mark.parametrize("change", [edit_session, confirm_listing, describe_both_times, forget_import])
def test_upgrade_leaves_a_session_that_may_be_right(change):
    store_misread()
    change()

    upgrade()

    assert get_hours() == (time(18), time(20))


def test_upgrade_runs_once():
    upgrade()
    store_misread()

    queue_misread_hours()

    assert get_hours() == (time(18), time(20))

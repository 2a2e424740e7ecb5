"""A place to go is one type, and behaves the same whichever kind it is stored as."""

import csv
import io
from datetime import date, time, timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse

from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.formats.csv_table import rows
from localoffer.listings.access.evidence import gather_evidence
from localoffer.listings.edits.actions import create_edit_plan, set_field
from localoffer.listings.exports import export_rows
from localoffer.listings.imports.spreadsheet import apply_rows, read_spreadsheet
from localoffer.listings.sessions import find_slots
from localoffer.models import Kind, Location, Schedule, Service
from localoffer.schedules.opening_hours import select_sessions
from localoffer.schedules.school_calendar import school_calendar
from signpost import settable_clock
from tests.localoffer.support.council import page, text
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.usefixtures("directory")
EVERY_DAY = "MO,TU,WE,TH,FR,SA,SU"


def weekly(days, opens, closes=None, description="", **values):
    closes_at = time(closes) if closes else None
    values = {"freq": "WEEKLY", "description": description} | values
    return Schedule(byday=days, opens_at=time(opens), closes_at=closes_at, **values)


def add_place(*timetable, kind=Kind.SERVICE):
    place = Service.objects.create(name="Tumbles", description="Fun.", kind=kind, is_place_to_go=True)
    for schedule in timetable:
        schedule.service = place
        schedule.save()
    return place


def import_sheet(lines):
    sheet = io.BytesIO(f"Name,Type,Opening times,Postcode\n{lines}".encode())
    import_services(rows(sheet, source="sheet", columns={}), source="sheet", accept_suggestions=True)


def get_start_hours():
    today = settable_clock.today()
    last = today + timedelta(days=14)
    slots = find_slots(today, last, now=settable_clock.now(), calendar=school_calendar(), with_places=False)
    return {slot.starts.hour for slot in slots}


def get_stored(listing):
    listing = Service.objects.get(pk=listing.pk)
    return listing.kind, listing.is_place_to_go, [link.term.code for link in listing.terms.all()]


@pytest.mark.parametrize("kind", [Kind.SERVICE, Kind.ACTIVITY])
def test_only_the_named_session_is_in_whats_on_the_calendar_and_the_dates(client, kind):
    hours = weekly(EVERY_DAY, 7, description="7am-dusk")
    place = add_place(hours, weekly("FR", 18, 20, "SEND night"), kind=kind)

    assert get_start_hours() == {18}
    listed = text(page(client, place.get_absolute_url()).select_one(".listing__dates"))
    assert "Next session: Friday" in listed
    assert "7am" not in listed
    calendar = client.get(reverse("localoffer:service-calendar", args=[place.slug])).text
    assert "SEND night" in calendar
    assert "dusk" not in calendar


@pytest.mark.parametrize(
    ("schedule", "is_session"),
    [
        (weekly("SA", 10, 12), False),
        (weekly("SA,SU", 7, description="Until dusk"), False),
        (weekly("SA", 10, 12, "Ring the bell"), False),
        (weekly("MO,TU,WE,TH,FR", 11, 16, season="school_holidays"), False),
        (weekly(EVERY_DAY, 9, 10, "Quiet hour"), True),
        (weekly("1SU", 9, 11, freq="MONTHLY"), True),
        (weekly("", 10, 16, freq="", valid_from=date(2030, 1, 5), valid_to=date(2030, 1, 5)), True),
        (weekly("SU", 10, 16, purpose="session"), True),
        (weekly("SA", 10, 12, "Ground floor only", purpose="opening_hours"), False),
    ],
)
def test_a_time_beside_the_opening_hours(schedule, is_session):
    timetable = [weekly("MO,TU,WE", 9, 17, "Ring the bell"), schedule]
    assert select_sessions(timetable) == ([schedule] if is_session else [])


def test_the_form_has_one_type_and_the_editor_can_correct_a_time(editor):
    listing = add_place(weekly("SU", 10, 16))
    Service.objects.update(is_place_to_go=None, email="hello@example.org")
    url = reverse("service:edit", args=[listing.pk])

    editor.post(url, form_of(editor, url) | {"kind": "place"})
    assert get_stored(listing) == ("service", True, ["things-to-do"])
    assert get_start_hours() == set()

    editor.post(url, form_of(editor, url) | {"schedules-0-purpose": "session"})
    assert get_stored(listing) == ("service", True, ["things-to-do"])
    assert get_start_hours() == {10}

    editor.post(url, form_of(editor, url) | {"kind": "service"})
    assert get_stored(listing)[:2] == ("service", False)


@pytest.mark.everyday
def test_a_bulk_change_is_filtered_and_undone(editor, admin_user):
    listing = Service.objects.create(name="Tumbles", kind=Kind.CHILDCARE)
    plan = set_field(service_ids=[listing.pk], name="kind", value="place", by=admin_user)

    assert get_stored(listing) == ("activity", True, ["things-to-do"])
    assert "Tumbles" in editor.get(reverse("service:index"), {"kind": "place"}).text
    assert "Tumbles" not in editor.get(reverse("service:index"), {"kind": "activity"}).text
    undo(plan=plan, by=admin_user)
    assert get_stored(listing) == ("childcare", None, [])


@pytest.mark.everyday
def test_the_spreadsheet_takes_the_type(admin_user):
    listing = Service.objects.create(name="Tumbles")
    row = dict(zip(*export_rows(Service.objects.all()), strict=True))
    row["Kind"] = "place to go"
    file = io.StringIO()
    csv.writer(file).writerows([row.keys(), row.values()])
    plan = create_edit_plan(place="sheet.csv", by=admin_user)
    read_spreadsheet(plan, io.BytesIO(file.getvalue().encode()))
    change = plan.rows.get()
    change.differences[0]["taken"] = True
    apply_rows(plan, [change], by=admin_user)

    assert get_stored(listing) == ("service", True, ["things-to-do"])
    assert dict(zip(*export_rows(Service.objects.all()), strict=True))["Kind"] == "Place to go"


@pytest.mark.everyday
def test_check_times_stores_that_a_parks_times_are_opening_hours(editor):
    import_sheet("Abbey Park,Activity,Daily 7am-dusk,CV6 1AA")
    url = reverse("check_times:question", args=[Schedule.objects.get().pk])
    editor.post(url, form_of(editor, url))

    assert Schedule.objects.values_list("opens_at", "purpose").get() == (time(7), "opening_hours")
    assert get_start_hours() == set()


@pytest.mark.everyday
def test_an_imported_place_has_a_topic_and_may_be_suggested_as_indoors():
    indoors = ["Transport Museum", "Central Library", "Colliery Pool"]
    others = ["Abbey Park", "Sunny Lido", "Open Air Museum", "Outdoor Pool", "Zebedee Club"]
    import_sheet("".join(f"{name},Place to go,,CV{number} 1AA\n" for number, name in enumerate(indoors + others, 1)))

    assert Service.objects.of_type("place").about("topic", ["things-to-do"]).count() == 8
    evidence = gather_evidence(Location.objects.all())
    suggested = [key for key, venue in evidence.items() if venue.suggest_answer("indoors") == "yes"]
    assert {listing.name for listing in Service.objects.filter(places__location__in=suggested)} == set(indoors)


def test_the_migration_gives_a_topic_and_marks_accepted_sessions():
    place = add_place(weekly("MO", 9, 17), weekly("SU", 10, 16, time_check={"is_extra": True}))
    Service.objects.create(name="Clinic")

    migration = import_module("localoffer.migrations.0071_place_sessions_and_topics")
    migration.complete_places(apps, SimpleNamespace(connection=connection))

    assert get_stored(place) == ("service", True, ["things-to-do"])
    assert Service.objects.about("topic", ["things-to-do"]).count() == 1
    assert place.terms.get().history.count() == 1
    for schedules in (Schedule.objects, Schedule.history):
        assert dict(schedules.values_list("byday", "purpose")) == {"MO": "", "SU": "session"}

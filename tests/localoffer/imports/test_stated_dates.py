"""Weekly schedules that a listing's own text contradicts."""

from datetime import date
from pathlib import Path
from typing import Any
from unittest.mock import ANY, patch
from uuid import uuid4

import pytest
from django.test import Client

from cms.models import User
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.formats.recurrence import NO_DATES
from localoffer.imports.formats.stated_dates import apply_stated_dates
from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.schedules import read_schedules
from localoffer.imports.formats.unsure import SOURCE_WORDS
from localoffer.imports.types import Listing
from localoffer.models import Flag, ImportPlan, PlanRow, Schedule, Service
from localoffer.oruk.serializers import serialize_schedule
from localoffer.reviews.actions.flag import flag_date_conflicts, resolve_flags
from tests.localoffer.support.feeds import run
from tests.localoffer.support.guesses import summarise

CASES = (Path(__file__).parent / "cases/stated_dates.txt").read_text().splitlines()[1:]
HOURS = {"opens_at": "10:00", "closes_at": "11:00"}
RULE = HOURS | {"freq": "WEEKLY", "byday": "TU", "description": "Every Tuesday"}
CLUB = {"id": "1", "name": "Club", "description": "We meet monthly", "status": "active"}
FORMATS = {
    "oruk": CLUB | {"schedules": [RULE]},
    "venue": CLUB | {"service_at_locations": [{"location": {"name": "Hall"}, "schedules": [RULE]}]},
    "oruk 1": CLUB | {"regular_schedules": [RULE]},
    "outpost": CLUB | {"send_needs": [], "regular_schedules": [HOURS | {"weekday": "Tuesday"}]},
}


@pytest.fixture(autouse=True)
def today(settings):
    settings.TODAY = date(2026, 11, 2)


def correct(name: str, description: str, byday: str = "TU") -> str:
    weekly = NO_DATES | {"oruk_id": uuid4(), "freq": "WEEKLY", "byday": byday}
    weekly |= {"valid_to": None, "season": "all_year", "description": ""}
    listing = Listing(uuid4(), "1", {"name": name, "description": description}, parts={"schedules": [weekly]})
    apply_stated_dates(listing)
    (schedule,) = listing.parts["schedules"]
    return summarise(schedule)


def import_as_weekly(row: dict[str, Any]) -> Service:
    with patch("localoffer.imports.reader.apply_stated_dates"):
        import_services([row], source="feed")
    return Service.objects.get()


@pytest.mark.parametrize("case", CASES)
def test_wording(case: str) -> None:
    expected, name, description = case.split("|")

    assert correct(name, description) == expected


@pytest.mark.parametrize(
    ("description", "byday", "expected"),
    [
        ("Weekly, and on the first Saturday of the month", "TU,SA", "? TU; 1SA"),
        ("1st Monday and 3rd Friday", "MO,FR", "1MO,3FR"),
        ("Fortnightly on Mondays and Fridays at the hall", "MO,FR", "? MO,FR every 2"),
        ("Mondays and Fridays in term time", "MO,FR", "MO,FR term_time"),
        ("Advice, 6-week courses and a monthly group", "MO,TU,WE,TH,FR", "MO,TU,WE,TH,FR"),
        ("Nursery, breakfast club and holiday club", "MO,TU,WE,TH,FR", "? MO,TU,WE,TH,FR school_holidays"),
        ("Advice about holiday clubs", "MO,TU,WE,TH,FR", "MO,TU,WE,TH,FR"),
        (
            "Sports. Monday 2 August to Friday 6 August",
            "MO,TU,WE,TH,FR",
            "? MO,TU,WE,TH,FR from 2027-08-02 to 2027-08-06",
        ),
    ],
)
def test_several_days(description: str, byday: str, expected: str) -> None:
    assert correct("Centre", description, byday) == expected


@pytest.mark.usefixtures("directory")
class TestImports:
    @pytest.mark.parametrize("name", FORMATS)
    def test_page_and_api_do_not_say_weekly(self, name: str, client: Client) -> None:
        import_services([FORMATS[name]], source="feed")

        page = client.get(Service.objects.get().get_absolute_url()).text
        published = str(serialize_schedule(Schedule.objects.get()))
        for text in (page, published):
            assert "Tuesday, 10am to 11am. Check the dates before you go" in text
            assert "every tuesday" not in text.lower()
            assert "WEEKLY" not in text
        assert import_services([FORMATS[name]], source="feed").unchanged == 1
        assert flag_date_conflicts() == 0

    def test_signpost_export_is_not_reopened_by_a_long_description(self) -> None:
        club = FORMATS["oruk"] | {"description": "Everyone is welcome. " * 20 + "Members vote each month."}
        import_services([club, club | {"id": "2", "name": "Exported", "send": {"kind": "activity"}}], source="feed")

        assert dict(Schedule.objects.values_list("service__name", "is_unsure")) == {"Club": True, "Exported": False}

    def test_table(self, tmp_path: Path) -> None:
        path = tmp_path / "table.csv"
        path.write_text("Name,Description,Opening times\nClub,2nd & 4th Tuesday,Tuesday 10am-11am\n")
        run("import_services", path)

        assert Schedule.objects.get().byday == "2TU,4TU"

    def test_dated_row_with_no_type_is_an_event_that_ends(self, tmp_path: Path) -> None:
        path = tmp_path / "table.csv"
        path.write_text("Name,Type,When\nParty,,12/12/2026 2-4pm\nDads,Support group,12/12/2026 2-4pm\n")
        run("import_services", path)

        assert Service.objects.not_over(date(2026, 12, 13)).get().name == "Dads"

    def test_closed_club_keeps_a_schedule_that_has_ended(self) -> None:
        ended = RULE | {"valid_to": "2020-01-01"}
        import_services([CLUB | {"description": "The club has closed", "schedules": [ended]}], source="feed")

        assert Schedule.objects.get().byday == "TU"

    def test_club_night_is_not_in_the_morning(self, tmp_path: Path) -> None:
        path = tmp_path / "table.csv"
        path.write_text("Name,Description,Days,Times\nOwls,Club night,Saturday,9-1\n")
        run("import_services", path)

        assert Schedule.objects.get().opens_at is None

    def test_changed_schedule_has_the_public_wording(self) -> None:
        club = CLUB | {"description": "Games", "schedules": [RULE | {"description": ""}]}
        import_services([club], source="feed")
        import_services([club | {"description": "Last Tue in the month"}], source="feed")

        changes = {each["old"]: each["new"] for each in PlanRow.objects.latest("pk").differences}
        assert changes["Every Tuesday, 10am to 11am"] == "Last Tuesday of the month, 10am to 11am"

    @pytest.mark.parametrize("name", ["outpost", "venue"])
    def test_dismissed_flag_stays_dismissed(self, name: str, admin_user: User) -> None:
        service = import_as_weekly(FORMATS[name])
        run("maintain_listings")
        assert Service.objects.get().flagged_on
        assert flag_date_conflicts() == 0

        resolve_flags(service=service, by=admin_user)
        import_services([FORMATS[name]], source="feed")

        assert flag_date_conflicts() == 0
        assert Schedule.objects.get().freq == "WEEKLY"
        Service.objects.update(description="Now fortnightly")
        assert flag_date_conflicts() == 1

    def test_correcting_import_withdraws_the_flag(self) -> None:
        import_as_weekly(FORMATS["outpost"])
        assert flag_date_conflicts() == 1

        import_services([FORMATS["outpost"]], source="feed")

        assert not Flag.objects.exists()
        assert Service.objects.get().flagged_on is None

    def test_flag_does_not_prevent_undo(self, admin_user: User) -> None:
        import_as_weekly(FORMATS["outpost"])
        assert flag_date_conflicts() == 1

        undo(plan=ImportPlan.objects.get(), by=admin_user)

        assert not Service.objects.exists()

    def test_sessions_set_by_an_editor_are_not_flagged(self, admin_user: User) -> None:
        schedule = import_as_weekly(FORMATS["outpost"]).schedules.get()
        schedule.byday = "WE"
        schedule._history_user = admin_user
        schedule.save()

        assert flag_date_conflicts() == 0


def test_long_description_must_be_about_the_sessions() -> None:
    introduction = "Everyone is welcome. " * 20

    assert correct("Choir", f"{introduction}We learn a song in sign language each month") == "TU"
    assert correct("Choir", f"{introduction}We meet in the village hall each month") == "? no days"


@pytest.mark.parametrize(
    "fields",
    [
        {"times": "12/12/2026 2-4pm"},
        {"times": "Sat 12th December 2026, from 2pm to 4pm", "frequency": "One-off"},
        {"times": "2-4pm on 12.12.26", "day": "Saturday"},
        {"day": "2026-12-12", "opens": "14:00", "closes": "16:00"},
    ],
)
def test_date_in_a_table_is_a_one_off(fields: dict[str, str]) -> None:
    dates = dict.fromkeys(("dtstart", "valid_from", "valid_to"), "2026-12-12")

    assert read_schedules(Entry(2, fields)) == [dates | {"opens_at": "14:00", "closes_at": "16:00", SOURCE_WORDS: ANY}]


@pytest.mark.parametrize(
    "fields",
    [
        {"times": "From 12/12/2026 2-4pm"},
        {"times": "Saturdays 12/12/2026 2-4pm"},
        {"times": "Monday 12/12/2026 2-4pm"},
        {"times": "12/12/2026 to 19/12/2026"},
        {"times": "31/02/2026 2-4pm"},
        {"times": "12 December 10-12"},
        {"times": "10-11.30"},
        {"times": "12/12/2026 2-4pm", "frequency": "Weekly"},
    ],
)
def test_unclear_date_in_a_table_is_not_a_one_off(fields: dict[str, str]) -> None:
    assert not any("valid_to" in each and "time_check" not in each for each in read_schedules(Entry(2, fields)))


@pytest.mark.parametrize(
    ("day", "written", "expected"),
    [
        ("Sat.", "16/01/2027", (None, "2027-01-16", "2027-01-16")),
        ("Every Wednesday", "2027-01-06", ("WE", "2027-01-06", None)),
        ("Mondays", "11/01/2027", ("MO", "2027-01-11", None)),
        ("Monday, school holidays", "15/02/2027", (None, None, None)),
        ("Monday", "From 11/01/2027", ("MO", "2027-01-11", None)),
        ("Monday", "Until 22 March 2027", ("MO", None, "2027-03-22")),
        ("Mon-Wed", "15/02/2027 - 17/02/2027", ("MO,TU,WE", "2027-02-15", "2027-02-17")),
        ("Mon-Wed", "15/02/2027 - 17/02/2026", (None, None, None)),
        ("", "15/02/2027 - 17/03/2027", (None, "2027-02-15", "2027-03-17")),
    ],
)
def test_date_column_limits_the_days(day, written, expected):
    (schedule,) = read_schedules(Entry(2, {"day": day, "date": written, "times": "2-4pm"}))

    assert tuple(map(schedule.get, ("byday", "valid_from", "valid_to"))) == expected

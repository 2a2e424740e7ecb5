"""What Outpost hides stays hidden, and its schedules give the right dates. The inputs are model-written."""

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from localoffer.imports.actions import plan as plans
from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.run import import_services
from localoffer.imports.sources import rows
from localoffer.models import Choice, Location, PlanState, Rhythm, Service, Source, Status
from localoffer.schedules.occurrences import SchoolCalendar, occurrences
from tests.localoffer.support.feeds import DATA, run

pytestmark = pytest.mark.usefixtures("directory")

CASES = DATA / "outpost/cases"
TODAY = date(2027, 1, 15)


@pytest.fixture(autouse=True)
def _today(settings: Any) -> None:
    settings.TODAY = TODAY


def a_row(**values: Any) -> dict[str, Any]:
    return {"id": 7, "name": "Youth club", "organisation": {"id": 3, "name": "The club"}} | values


def import_row(**values: Any) -> list[str]:
    """Import one service and return the warnings."""
    output: list[str] = []
    assert not import_services([a_row(**values)], source="bucks", warn=output.append).refused
    return [line for line in output if line.startswith("warning")]


def public_names() -> list[str]:
    return [service.name for service in Service.objects.published()]


def next_dates() -> list[str]:
    sessions = occurrences(Service.objects.get().schedules.all(), on=TODAY, calendar=SchoolCalendar(), days=140)
    return [f"{session.starts:%m-%d}" for session in sessions]


def test_unapproved_and_expired_rows_are_not_public() -> None:
    run("import_services", CASES / "outpost-not-public.csv")

    assert (Service.objects.count(), public_names()) == (2, [])


def test_retyped_headings_are_recognised() -> None:
    run("import_services", CASES / "outpost-headings.csv")

    assert public_names() == ["Home Tutor"]
    assert Location.objects.get().mask_exact_address


def test_temporarily_closed_status() -> None:
    run("import_services", CASES / "outpost-closed.json")

    assert Service.objects.get().status == Status.TEMPORARILY_CLOSED


def test_every_way_of_hiding_a_service() -> None:
    statuses = ("pending", "archived", "invisible", "scheduled", "expired", "Marked_for_deletion")
    hidden = [
        *({"status": status} for status in statuses),
        {"approved": "No"},
        {"visible": 0, "temporarily_closed": True},
        {"status": "active", "visible_to": "14/01/2027"},
        {"discarded_at": "2026-01-01T09:00:00Z"},
        {"marked_for_deletion": True},
    ]
    shown = {"name": "Shown", "approved": "Y", "visible_from": "15-Jan-27", "visible_to": "2027-01-15", "deleted": "f"}
    output: list[str] = []

    import_services(
        [a_row(id=key, **row) for key, row in enumerate([*hidden, shown])], source="bucks", warn=output.append
    )

    assert (public_names(), output) == (["Shown"], [])


@pytest.mark.parametrize(
    ("field", "value"),
    [("status", "paused"), ("approved", "maybe"), ("visible_to", "soon"), ("visible_from", "2027-01-16")],
)
def test_unclear_or_future_visibility_is_not_public_and_warns(field: str, value: str) -> None:
    (warning,) = import_row(**{field: value})

    assert warning.startswith(f"warning 7: {field}:")
    assert public_names() == []


def test_csv_with_unclear_masking_month_first_dates_and_unused_columns(tmp_path: Path) -> None:
    path = tmp_path / "outpost.csv"
    path.write_text(
        "ImportID,Name,Visible From,Visible To,Location Postcode,Mask Exact Address,Contact Name,Contact Visible,Notes\n"
        "1,Current,12/25/2026,,CV6 1AA,please,Office,ask,Internal\n"
        "2,Ended,,1/12/2027,,,,,\n"
    )

    output: list[str] = []

    import_services(rows(str(path), source="bucks"), source="bucks", warn=output.append)

    assert public_names() == ["Current"]
    assert Location.objects.get().mask_exact_address
    assert not Service.objects.published().get().contacts.exists()
    assert "ignored: Notes" in output


def test_listing_expires_without_an_import_and_returns_when_extended(settings: Any) -> None:
    import_row(visible_to="2027-01-15")
    run("maintain_listings")
    assert public_names() == ["Youth club"]

    settings.TODAY = date(2027, 1, 16)
    run("maintain_listings")
    assert public_names() == []

    import_row(visible_to="2027-06-30")
    assert public_names() == ["Youth club"]


def test_confirmed_listing_and_its_contact_are_hidden_once() -> None:
    contact = {"name": "Office", "phone": "01632 960000"}
    import_row(contacts=[contact])
    Service.objects.update(checked_on=TODAY)

    import_row(approved=False, contacts=[contact | {"visible": False}])
    assert public_names() == []
    assert not Service.objects.get().contacts.exists()

    Service.objects.update(status=Status.ACTIVE)  # an editor overrules the source
    import_row(approved=False, description="New")
    assert public_names() == ["Youth club"]


def test_preview_changes_nothing_but_skipping_the_row_still_hides() -> None:
    import_row()
    plan = plans.populate_plan(plans.create_plan(source=Source.objects.get()), [a_row(visible=False)])
    assert public_names() == ["Youth club"]

    plan.rows.update(choice=Choice.LEAVE)
    apply(plan=plan, by=None)

    assert public_names() == []


def test_scheduled_import_hides_before_review(monkeypatch: pytest.MonkeyPatch, settings: Any) -> None:
    home = {"id": 1, "address_1": "1 Quiet Road", "postal_code": "CV6 1AA"}
    tutor = a_row(id=8, name="Tutor", locations=[home])
    import_services([a_row(), tutor], source="bucks")
    Service.objects.update(checked_on=TODAY)
    Source.objects.update(feed="https://example.org/services", rhythm=Rhythm.DAILY, last_read_on=None)
    changes = {"locations": [home | {"mask_exact_address": True}], "visible_to": "2027-01-15"}
    monkeypatch.setattr(plans, "rows", lambda *args, **kwargs: [a_row(status="archived"), tutor | changes])

    (plan,) = plans.plan_scheduled_imports(today=TODAY)

    assert (plan.state, public_names()) == (PlanState.WAITING, ["Tutor"])
    assert Service.objects.published().get().places.get().location.mask_exact_address
    settings.TODAY = date(2027, 1, 16)
    run("maintain_listings")
    assert public_names() == []


def test_six_weekly_schedule() -> None:
    run("import_services", CASES / "outpost-rhythm.json")

    assert next_dates() == ["03-03", "04-14", "05-26"]


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"dtstart": "2027-04-06T23:00:00.000Z"}, ["04-07"]),
        ({"dtstart": "2027-03-03", "freq": "week", "byday": "WE,FR", "count": "3"}, ["03-03", "03-05", "03-10"]),
        ({"dtstart": "2027-03-31", "freq": "WEEKLY", "until": "2027-04-06T23:00:00Z"}, ["03-31", "04-07"]),
        ({"dtstart": "2027-01-27", "freq": "month", "interval": 2, "byday": "-1WE"}, ["01-27", "03-31", "05-26"]),
        ({"dtstart": "2027-03-03", "freq": "month", "bymonthday": 3, "count": 2}, ["03-03", "04-03"]),
        ({"until": "2027-01-21"}, ["01-20"]),
    ],
)
def test_schedule_dates(rule: dict[str, Any], expected: list[str]) -> None:
    warnings = import_row(regular_schedules=[{"weekday": "Wednesday", "opens_at": "10:00"} | rule])

    assert (next_dates(), warnings) == (expected, [])


@pytest.mark.parametrize("rule", [{"freq": "year"}, {"interval": 2}, {"freq": "month"}, {"until": "Easter"}])
def test_unclear_schedule_gives_no_dates_and_warns(rule: dict[str, Any]) -> None:
    warnings = import_row(regular_schedules=[{"weekday": "Wednesday", "opens_at": "10:00"} | rule])

    assert (next_dates(), len(warnings)) == ([], 1)

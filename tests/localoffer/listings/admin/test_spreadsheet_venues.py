"""Completing venues, access, times and prices in the listings spreadsheet."""

import csv
from datetime import date, time
from decimal import Decimal
from io import BytesIO, StringIO

import pytest
from django.contrib.auth import get_user_model
from django.urls import reverse

from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.formats import csv_table
from localoffer.listings.edits.actions import create_edit_plan
from localoffer.listings.exports import export_rows
from localoffer.listings.imports import spreadsheet
from localoffer.models import (
    AccessFact,
    CostOption,
    ImportPlan,
    Location,
    Outcome,
    PlanState,
    RowKind,
    Schedule,
    Service,
)
from signpost.inputs.limits import MAX_LONG_TEXT
from tests.localoffer.support.prices import price_of

TABLE = """ID,Name,Venue,Address,Postcode,Times,Cost,Hoist,Confidential address
1,Otters,Moat Pool,1 Moat Lane,CV6 1AA,Saturday 10-11am,£3,No,
2,Seals,Moat Pool,1 Moat Lane,CV6 1AA,Monday 4-5pm,,No,
3,Chess,,,,,,,
4,Drama,,,,,,,
5,Touring,North Hall,2 North Road,CV2 1AA,Tuesday 4-5pm,,,
5,Touring,South Hall,3 South Road,CV3 1AA,Friday 4-5pm,,,
6,Haven,Rose House,4 Quiet Road,CV4 1AA,,,,Yes
"""
HALL = {"Venue": "Elm Hall", "Street address": "5 Elm Road", "Postcode": "cv51aa"}
POOL = {"Venue": "Moat Pool", "Street address": "1 Moat Ln", "Postcode": "CV6 1AA"}
HOIST = "Access: Hoist"


@pytest.fixture(scope="module", autouse=True)
def listings(module_db):
    import_services(csv_table.rows(BytesIO(TABLE.encode()), source="table", columns={}), source="table")


def download():
    headings, *rows = export_rows(Service.objects.all())
    return {row[0]: dict(zip(headings, row, strict=True)) for row in rows}


def listing(name):
    return Service.objects.get(name=name)


def as_csv(edits):
    rows = [row | edits.get(name, {}) for name, row in download().items()]
    text = StringIO()
    writer = csv.DictWriter(text, list(rows[0]))
    writer.writeheader()
    writer.writerows(rows)
    return BytesIO(text.getvalue().encode())


def preview(**edits):
    plan = create_edit_plan(place="listings.csv", by=get_user_model().objects.first())
    spreadsheet.read_spreadsheet(plan, as_csv(edits))
    return plan


def apply(editor, **edits):
    file = as_csv(edits)
    file.name = "listings.csv"
    editor.post(reverse("imports:edited"), {"file": file})
    plan = ImportPlan.objects.latest("pk")
    editor.post(reverse("imports:apply", args=[plan.pk]), follow=True)
    plan.refresh_from_db()
    assert plan.state == PlanState.APPLIED
    assert not plan.rows.exclude(reason="").values_list("reason")
    return plan


def test_the_download_shows_each_fact_and_imports_as_no_change(editor):
    rows = download()

    otters = [rows["Otters"][name] for name in ("Venue", "Postcode", HOIST, "Access: Lift", "Cost details")]
    assert otters == ["Moat Pool", "CV6 1AA", "No", "", "£3"]
    assert "Saturday" in rows["Otters"]["Times"]
    assert rows["Touring"]["Venue"] == "(several venues)"
    assert not any(word in str(rows["Haven"]) for word in ("Rose House", "Quiet Road", "CV4 1AA"))
    assert preview().unchanged == len(rows)


def test_an_overlong_cell_is_refused_only_if_it_was_edited(editor):
    Service.objects.filter(name="Drama").update(description="d" * (MAX_LONG_TEXT + 1))

    plan = preview(Chess={"Description": "c" * (MAX_LONG_TEXT + 1)}, Drama=HALL)

    assert (plan.refused, plan.changed) == (1, 1)
    assert "Description: Use 50,000 characters" in plan.rows.get(kind=RowKind.REFUSED).reason


def test_listings_are_completed_at_one_new_venue_and_undone(editor):
    before = download()
    venues = Location.objects.count()
    chess = HALL | {HOIST: "partly", "Times": "Tue 4-5.30pm term time", "Cost details": "4.5"}

    plan = apply(editor, Chess=chess, Drama=HALL | {HOIST: "Partly", "Access: Lift": "Yes"})

    venue = listing("Chess").places.get().location
    assert listing("Drama").places.get().location == venue
    assert venue.postal_code == "CV5 1AA"
    assert set(venue.accessibility.values_list("point__code", "answer")) == {("hoist", "partly"), ("lift", "yes")}
    session = listing("Chess").schedules.get()
    assert (session.byday, session.opens_at, session.closes_at) == ("TU", time(16), time(17, 30))
    assert (session.season, price_of(listing("Chess"))) == ("term_time", "£4.50")

    undo(plan=plan, by=plan.made_by)
    assert download() == before
    assert Location.objects.count() == venues


def test_a_known_venue_is_reused(editor):
    apply(editor, Chess=POOL)

    assert listing("Chess").places.get().location == listing("Otters").places.get().location


def test_one_row_changes_a_shared_venue_for_all_its_listings(editor):
    plan = apply(editor, Otters={HOIST: "Yes", "Town": "Coventry"})

    seals = download()["Seals"]
    assert (seals[HOIST], seals["Town"]) == ("Yes", "Coventry")
    assert listing("Seals").pk in spreadsheet.find_affected_listings(plan.rows.values_list("journal", flat=True))

    undo(plan=plan, by=plan.made_by)
    assert AccessFact.objects.get(point__code="hoist").answer == "no"


def test_replacing_part_of_a_shared_address_needs_approval(editor):
    row = preview(Otters={"Venue": "Castle Pool"}).rows.get()

    assert row.differences[0]["guard"] == spreadsheet.SHARED_VENUE_GUARD


@pytest.mark.parametrize(
    "edits",
    [
        {"Otters": {HOIST: "Yes"}, "Seals": {HOIST: "Partly"}},
        {"Chess": HALL | {HOIST: "Yes"}, "Drama": HALL | {HOIST: "No"}},
    ],
)
def test_rows_that_disagree_about_a_venue_are_both_refused(editor, edits):
    plan = preview(**edits)

    assert (plan.changed, plan.refused) == (0, 2)
    assert [HOIST in row.reason for row in plan.rows.filter(kind=RowKind.REFUSED)] == [True, True]


@pytest.mark.parametrize(
    ("name", "cells", "reason"),
    [
        ("Chess", {"Times": "Some Tuesdays after school"}, "is not clear"),
        ("Chess", {"Times": "Fortnightly on Tuesdays 4-5pm"}, "is not clear"),
        ("Chess", {HOIST: "Yes"}, "Enter the venue"),
        ("Chess", HALL | {HOIST: "Maybe"}, "Use Yes, Partly or No"),
        ("Chess", HALL | {"Postcode": "CV5"}, "not a full postcode"),
        ("Chess", POOL | {HOIST: "Yes"}, "already listed"),
        ("Chess", {"Street address": "4 Quiet Rd", "Postcode": "CV4 1AA"}, "confidential"),
        ("Chess", HALL | {"Description": "Lessons at my home."}, "confidential"),
        ("Haven", {"Venue": "Rose House"}, "confidential"),
        ("Otters", HALL, "To move a listing"),
        ("Touring", {HOIST: "Yes"}, "several venues"),
        ("Touring", {"Times": "Monday 4-5pm"}, "several venues"),
    ],
)
def test_unclear_or_unsafe_rows_are_refused(editor, name, cells, reason):
    row = preview(**{name: cells}).rows.get()

    assert row.kind == RowKind.REFUSED
    assert reason in row.reason


def test_the_preview_warns_if_new_times_contradict_the_description(editor):
    Service.objects.filter(name="Chess").update(description="We meet on the first Wednesday of the month.")

    assert "first Wednesday of the month" in preview(Chess={"Times": "Wednesdays 4-5pm"}).trouble


def test_a_session_with_details_survives_an_added_line_and_cannot_be_replaced(editor):
    Schedule.objects.filter(byday="SA").update(except_dates=[date(2026, 1, 3).isoformat()], notes="Bring a towel")
    line = download()["Otters"]["Times"]

    assert preview(Otters={"Times": "Saturday 11am-12pm"}).refused == 1
    apply(editor, Otters={"Times": f"{line}\nSunday 2-3pm"})

    assert list(listing("Otters").schedules.values_list("byday", "notes")) == [("SA", "Bring a towel"), ("SU", "")]


def test_a_downloaded_line_can_be_corrected_and_undone(editor):
    before = download()

    plan = apply(editor, Seals={"Times": before["Seals"]["Times"].replace("Monday", "Friday")})

    assert list(listing("Seals").schedules.values_list("byday", "opens_at")) == [("FR", time(16))]
    undo(plan=plan, by=plan.made_by)
    assert plan.rows.get().outcome == Outcome.UNDONE
    assert download() == before


def test_a_price_is_changed_where_it_is_stored(editor):
    price = CostOption.objects.create(service=listing("Chess"), amount=2)
    CostOption.objects.create(service=listing("Drama"), amount=2, option="Members")

    assert preview(Drama={"Cost details": "Guests: £5"}).refused == 1
    assert preview(Drama={"Cost details": "£5\nMembers: £2"}).refused == 1
    assert preview(Chess={"Cost details": "Ask about bursaries"}).refused == 1
    drama = {"Cost details": "Ask about bursaries\nMembers: £2"}
    apply(editor, Chess={"Cost details": "£2.50"}, Otters={"Cost details": "£30 a term"}, Drama=drama)

    price.refresh_from_db()
    assert (price.amount, listing("Chess").fees) == (Decimal("2.50"), "")
    assert price_of(listing("Otters")) == "£30 a term"
    assert listing("Drama").fees == "Ask about bursaries"


@pytest.mark.parametrize("cell", ["Each child: £7 an hour, with lunch", "Each child: 7 an hour, with lunch", "£7", "7"])
def test_a_changed_price_keeps_its_label_and_unit(editor, cell):
    words = {"option": "Each child", "amount_description": "an hour, with lunch"}
    price = CostOption.objects.create(service=listing("Drama"), amount=Decimal("6.50"), **words)
    before = download()

    plan = apply(editor, Drama={"Cost details": cell})

    price.refresh_from_db()
    assert price.amount == 7
    assert download()["Drama"]["Cost details"] == "Each child: £7 an hour, with lunch"
    undo(plan=plan, by=plan.made_by)
    assert download() == before


def test_prices_in_a_list_are_changed_but_not_removed(editor):
    for option, amount in (("Members", 2), ("Guests", 4), ("Carers", 1)):
        CostOption.objects.create(service=listing("Drama"), amount=amount, option=option)

    for cell in ("£5", "Members: £2\nGuests: £4", "Members: 2 hours for £7\nGuests: £4\nCarers: £1"):
        assert preview(Drama={"Cost details": cell}).refused == 1
    apply(editor, Drama={"Cost details": "Ask about bursaries\nCarers: Free\nMembers: £2\nGuests: £4.50 a week"})

    prices = listing("Drama").cost_options.values_list("option", "amount", "amount_description")
    assert set(prices) == {("Members", 2, ""), ("Guests", Decimal("4.50"), "a week"), ("Carers", 0, "")}
    assert listing("Drama").fees == "Ask about bursaries"


def test_a_new_wait_replaces_the_one_in_the_note_and_can_be_undone(editor):
    Service.objects.filter(name="Chess").update(wait_time="6 weeks")
    assert preview(Chess={"Wait in weeks": "60", "Waiting time": "8 weeks"}).refused == 1

    plan = apply(editor, Chess={"Wait in weeks": "60"})
    assert (listing("Chess").waiting_weeks, listing("Chess").wait_time) == (60, "")

    editor.post(reverse("imports:undo", args=[plan.pk]), follow=True)
    assert (listing("Chess").waiting_weeks, listing("Chess").wait_time) == (None, "6 weeks")

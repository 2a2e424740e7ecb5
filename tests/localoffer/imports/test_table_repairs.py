"""Placeholders, ages that became dates, and a listing whose first row is cancelled."""

import pytest

from localoffer.imports.formats.table.cells import repair_cells
from localoffer.imports.formats.table.entry import Entry
from localoffer.models import Service

pytestmark = pytest.mark.django_db


def test_placeholders_are_not_published(load):
    load("Name,When,Cost,Description,Organisation\nSwim,N/A,-,n.a.,Unknown\n")

    assert Service.objects.values_list("schedules", "description", "organization").get() == (None, "", None)


@pytest.mark.parametrize(
    ("cell", "ages"),
    [
        ("2026-11-05", "5 to 11"),
        ("05/11/2026 00:00", "5 to 11"),
        ("2016-11-01", "11 to 16"),
        ("May-25", "5 to 25"),
        ("2026-04-01", "1 to 4"),
        ("2025-05-01", None),
        ("2026-03-17", None),
        ("2026-13-45", None),
        ("5-11", "5-11"),
    ],
)
def test_ages_that_became_a_date_are_restored_or_left_out(cell, ages):
    entry = Entry(2, {"ages": cell})
    repair_cells(entry)

    assert entry.fields.get("ages") == ages


@pytest.mark.parametrize("heading", ["Status", "Notes"])
def test_cancelling_the_first_date_keeps_the_others_and_the_details(load, heading):
    load(
        f"Name,Description,Venue,Postcode,Date,Time,{heading}\n"
        "Disco,Low lights,Mill Hall,CV6 1AA,11/09/2038,6pm-8pm,Cancelled\nDisco,,,CV6 1AA,09/10/2038,6pm-8pm,\n"
    )

    disco = Service.objects.published().get()
    assert str(disco.schedules.get().valid_from) == "2038-10-09"
    assert (disco.description, disco.places.get().location.name) == ("Low lights", "Mill Hall")


def test_a_draft_first_row_withholds_the_others_with_a_warning(load):
    [warning] = load("Name,When,Status\nSwim,Mon 4-5pm,Draft\nSwim,Tue 4-5pm,\n")

    assert warning.startswith("row 3: Status")
    assert not Service.objects.published().exists()

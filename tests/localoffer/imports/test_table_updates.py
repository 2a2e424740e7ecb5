"""Importing a table again after a club has moved or changed its time."""

import pytest

from localoffer.models import Schedule, Service, SourceRecord
from tests.localoffer.support.feeds import run

pytestmark = pytest.mark.django_db


def table(*postcodes, organisation="Play Trust", when="Tuesdays 4pm-5pm"):
    rows = (f"Boccia,{organisation},{postcode},{when}\n" for postcode in postcodes)
    return "Name,Organisation,Postcode,When\n" + "".join(rows)


def test_moved_club_keeps_its_listing(load):
    load(table("CV6 1AA"))
    listing = Service.objects.get()

    for postcodes in (["CV1 5RR"], ["CV1 5RR"], ["CV2 2BB", "CV1 5RR"]):
        load(table(*postcodes))
        assert listing.places.get().location.postal_code == "CV1 5RR"
        assert Service.objects.count() == len(postcodes)


@pytest.mark.parametrize("later", [table("CV1 5RR", "CV2 2BB"), table("CV1 5RR", organisation="Scouts")])
def test_namesake_is_not_taken_for_a_move(load, later):
    load(table("CV6 1AA"))
    load(later)

    assert SourceRecord.objects.gone().count() == 1


def test_closing_line_counts_held_changes_and_times_to_check(load, tmp_path, admin_user):
    load(table("CV6 1AA"))
    session = Schedule.objects.get()
    session.except_dates = ["2027-09-14"]
    session._history_user = admin_user
    session.save()
    path = tmp_path / "clubs.csv"
    path.write_text(table("CV6 1AA", when="Tuesdays 6pm-7pm") + "Chess,,,Alternate Fridays 4pm-5pm\n")

    output, _ = run("import_services", path)

    assert any("Boccia" in line and "held back" in line for line in output)
    assert any("Check times" in line for line in output)
    assert output[-2].endswith("1 with changes held back")

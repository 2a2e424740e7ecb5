"""Venues and clubs that a table writes in several ways."""

from uuid import NAMESPACE_URL, uuid5

import pytest

from localoffer.models import Choice, Location, SourceRecord
from tests.localoffer.imports.support import get_listing, import_csv

pytestmark = pytest.mark.django_db
HEADING = "Name,Venue,Address,Town,Postcode\n"
ROWS = [
    "A,Hall,1 High St,LUDLOW,sy82pg\n",
    'B,Hall,1 High Street,"Ludlow, Shropshire",SY8 2PG\n',
    "C,Hall,1 High St,Ludlow,SY8 2PG\n",
]


def test_spellings_share_a_venue_whose_id_outlasts_its_rows():
    import_csv(HEADING + "".join(ROWS))

    venue = Location.objects.get()
    assert venue.city == "Ludlow"
    assert venue.pk == uuid5(NAMESPACE_URL, "table/location/hall 1 high st ludlow sy8 2pg")
    assert get_listing("A").source_id == str(uuid5(NAMESPACE_URL, "table/A/sy82pg"))
    assert import_csv(HEADING + "".join(reversed(ROWS))).changed == 0
    import_csv(HEADING + ROWS[0])
    assert Location.objects.get() == venue


def test_different_venues_stay_separate():
    import_csv(HEADING + "A,Hall,,Clun,\nB,Hall,,Wem,\nC,,1-3 High St,,SY8 2PG\nD,,13 High St,,SY8 2PG\n")

    assert Location.objects.count() == 4


@pytest.mark.parametrize("name", ["Ludlow Boccia", "Multi Sports"])
def test_a_club_at_other_times_is_offered_as_a_duplicate_but_kept(name):
    plan = import_csv(f"Name,Description,Venue,Times\n{name},Fun,Hall,Sat 1-2pm\n{name} Club,Fun,Hall,Sat 3-4pm\n")

    assert plan.rows.probable_duplicates().get().choice == Choice.TAKE


def test_changed_categories_are_called_categories():
    import_csv("Name,Category\nA,Autism\n")

    row = import_csv("Name,Category\nA,Things to do\n").rows.get()

    assert [each["label"] for each in row.differences] == ["Categories"]


@pytest.mark.parametrize("is_other_source", [False, True])
@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("Sat 1-2pm,01632 960111", "Saturday 13:00-14:00,01632960111", [Choice.TAKE]),
        ("Sat 1-2pm,pool@example.org", "Sat 1-2pm,Pool@example.org", [Choice.TAKE]),
        ("Sat 1-2pm,01632 960111", "Sat 3-4pm,01632 960111", []),
        ("Sat 1-2pm,01632 960111", "Sat 1-2pm,01632 960222", []),
        ("Mon-Fri 9am-5pm,01632 960111", "Mon-Fri 9am-5pm,01632 960111", []),
    ],
)
def test_one_session_under_two_names_is_offered_as_a_duplicate(first, second, expected, is_other_source):
    heading = "Name,Postcode,Times,Contact\n"
    table = f"{heading}Otters,SY8 2PG,{first}\n"
    if is_other_source:
        import_csv(table)
        SourceRecord.objects.update(source="other")
        table = heading

    plan = import_csv(f"{table}SEND swimming,SY8 2PG,{second}\n")

    assert [row.choice for row in plan.rows.probable_duplicates()] == expected


@pytest.mark.parametrize("second_id", [1, 2])
def test_the_old_address_of_a_skipped_duplicate_leads_to_the_listing(client, second_id):
    import_csv(f"ID,Name,Postcode,Old URL\n1,Otters,SY8 2PG,/a.html\n{second_id},Otters,SY8 2PG,/b.html\n")

    assert client.get("/b.html").url == get_listing("Otters").get_absolute_url()


def test_a_duplicate_that_is_added_later_takes_back_its_old_address(client):
    table = "ID,Name,Postcode,Old URL\n1,Otters,SY8 2PG,/a.html\n2,{},SY8 2PG,/b.html\n"
    import_csv(table.format("Otters"))
    import_csv(table.format("Seals"))

    assert client.get("/b.html").url == get_listing("Seals").get_absolute_url()


@pytest.mark.parametrize(
    ("name", "phone", "choice"),
    [
        ("Autism Help", "01632 960111", Choice.LEAVE),
        ("Autism Help", "01632 960222", Choice.TAKE),
        ("Autism Help Group", "01632 960111", Choice.TAKE),
    ],
)
def test_without_times_a_reworded_row_is_skipped_only_for_the_same_name_and_contact(name, phone, choice):
    first = "ID,Name,Postcode,Phone,Description\n1,Autism Help,SY8 2PG,01632 960111,Advice\n"

    plan = import_csv(f"{first}2,{name},SY8 2PG,{phone},Free advice\n")

    assert plan.rows.probable_duplicates().get().choice == choice

"""Sessions that an earlier release stored with their ages and price in a note."""

from unittest.mock import patch

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.repairs.session_details import convert_session_notes
from localoffer.imports.actions.run import import_services
from localoffer.models import ImportPlan, PlanRow, Schedule, Service, Source, SourceRecord
from localoffer.oruk.serializers import serialize_schedule
from localoffer.schedules.details import NO_DETAILS, SessionDetails, get_details
from localoffer.schedules.session_notes import embed_details, extract_details
from search.models import LoadedTable
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("directory")

NOTE = "Juniors\nAges 5 to 8\nCost: £3"
LINES = ["", "Quiet", "Online session", "Ages 5 to 8", "Ages 8-12.", "Ages: KS2", "Cost: £3", "Cost: 3.00\r", "Free"]
TEXTS = st.lists(st.sampled_from(LINES), max_size=4).map("\n".join)


def upgrade():
    LoadedTable.objects.filter(name="session details").delete()
    convert_session_notes()


def add_session(description):
    return Schedule.objects.create(service=Service.objects.create(name="Judo"), description=description)


@pytest.mark.parametrize(
    ("note", "left", "details"),
    [
        (NOTE, "Juniors", SessionDetails(5, 8, price=3)),
        ("Ages: Year 7 to 11\nCost: £30 a term", "", SessionDetails(11, 16, "Year 7 to 11", None, "£30 a term")),
        ("Ages 8-12.\nFree", "Ages 8-12.\nFree", SessionDetails(8, 12, price=0)),
        ("On Zoom", "On Zoom", SessionDetails(is_online=True)),
        ("Parking on site, free.", "Parking on site, free.", NO_DETAILS),
    ],
)
def test_notes_and_their_history_become_fields_and_the_api_is_unchanged(note, left, details):
    session = add_session(note)
    published = serialize_schedule(session)

    upgrade()

    session.refresh_from_db()
    for row in (session, session.history.get()):
        assert (row.description, get_details(row)) == (left, details)
    assert serialize_schedule(session) == published


@given(description=TEXTS, notes=TEXTS, attending_type=st.sampled_from(["", "Online", "Drop in"]))
def test_no_text_is_lost(**texts):
    assert embed_details(extract_details(texts)) == texts


def test_a_later_note_is_left_alone():
    upgrade()
    add_session(NOTE)

    convert_session_notes()

    assert Schedule.objects.get().description == NOTE


def test_an_unchanged_source_leaves_an_edited_session_alone():
    rows = [a_service("Judo", schedules=[{"freq": "WEEKLY", "byday": "SA", "description": NOTE}])]
    with patch("localoffer.imports.formats.oruk.parts.extract_details", dict):
        import_services(rows, source="clubs")
    digests = SourceRecord.objects.get().said
    upgrade()
    Schedule.objects.update(price=4)

    import_services([rows[0] | {"name": "Judo club"}], source="clubs")

    assert Schedule.objects.get().price == 4
    assert SourceRecord.objects.get().said["parts.schedules"] == digests["parts.schedules"]


def test_an_undo_log_gets_the_details_of_the_note_that_it_restores():
    session = add_session("Ages 13 to 17")
    journal = [["changed", "schedule", session.pk, {"description": NOTE}]]
    plan = ImportPlan.objects.create(source=Source.objects.create(name="clubs"))
    row = PlanRow.objects.create(plan=plan, journal=journal)

    upgrade()

    row.refresh_from_db()
    old = row.journal[0][-1]
    assert (old["description"], old["maximum_age"], float(old["price"])) == ("Juniors", 8, 3)

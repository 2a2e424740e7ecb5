"""Importing meetings from Modern.gov."""

import contextlib

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from governance.audit import integrity
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.imports import moderngov
from governance.imports.actions.meetings import import_meeting
from governance.models import Attendance, Body, Decision, Meeting, Person, Seat
from governance.states import MeetingState, Outcome
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.factories.governance import BY, member

GET_MEETING = b"""<?xml version="1.0" encoding="utf-8"?>
<getmeeting><meeting>
  <meetingid>345</meetingid><committeeid>12</committeeid>
  <meetingdate>18/06/2024</meetingdate><meetingtime>2.00 pm</meetingtime>
  <meetingstatus>Confirmed</meetingstatus><meetinglocation>Diamond Room 2</meetinglocation>
  <attendees>
    <attendee memberid="7" name="Councillor Ann Lee" attendance="Present" />
    <attendee memberid="8" name="Councillor B Nobody" attendance="Apologies" />
  </attendees>
  <agendaitems>
    <agendaitem><agendaitemid>1001</agendaitemid><agendaitemtitle>Self-evaluation &amp; next steps</agendaitemtitle>
      <agendaitemnumber>1.</agendaitemnumber><minutesitemnumber>14.</minutesitemnumber>
      <minutesnonemptyhtmlbody><div class="mgWordPara"><p>RESOLVED: that the report&nbsp;be noted.<br><p></div></minutesnonemptyhtmlbody>
    </agendaitem>
    <agendaitem><agendaitemid>1002</agendaitemid><agendaitemtitle>Budget</agendaitemtitle>
      <agendaitemnumber>2.</agendaitemnumber>
      <decisionnonemptyhtmlbody><p>That the budget be approved subject to the Secretary of State.</p></decisionnonemptyhtmlbody>
    </agendaitem>
    <agendaitem><agendaitemid>1003</agendaitemid><agendaitemtitle>Any other business</agendaitemtitle></agendaitem>
  </agendaitems>
</meeting></getmeeting>
"""


@pytest.fixture
def elsewhere(db):
    return registers.save_record(
        row=Body(
            name="Health and Wellbeing Board",
            slug="hwb",
            official_record=Body.OfficialRecord.ELSEWHERE,
            official_record_url="https://moderngov.example.org/ieListMeetings.aspx?CId=12",
            modern_gov_id=12,
        ),
        by=BY,
    )


def run_import(body, text=GET_MEETING, **how):
    return import_meeting(published=moderngov.read(text), body=body, by=BY, **how)


def test_import_creates_meeting_items_and_decisions(elsewhere):
    messages: list[str] = []

    result = run_import(elsewhere, say=messages.append)

    meeting = Meeting.objects.get()
    noted = Decision.objects.get()
    assert (result.items, result.decisions) == (3, 1)
    assert (meeting.state, meeting.place) == (MeetingState.REPORTED, "Diamond Room 2")
    assert f"{timezone.localtime(meeting.starts_at):%d %B %Y %H:%M}" == "18 June 2024 14:00"
    assert meeting.official_record_url == "https://moderngov.example.org/ieListDocuments.aspx?CId=12&MId=345"
    assert [item.title for item in meeting.agenda.all()] == [
        "Self-evaluation & next steps",
        "Budget",
        "Any other business",
    ]
    assert (noted.outcome, noted.minute_number, noted.wording) == (
        Outcome.NOTED,
        "14",
        "RESOLVED: that the report be noted.",
    )
    assert (noted.basis, noted.source) == ("imported", meeting.official_record_url)
    assert not integrity.verify().problems


def test_unclear_rows_are_reported(elsewhere):
    messages: list[str] = []

    run_import(elsewhere, say=messages.append)

    assert any(line.startswith("Item 2, Budget: the outcome is not clear") for line in messages)
    assert any(line.startswith("Councillor B Nobody: not a member on that date") for line in messages)


def test_attendees_are_matched_to_current_members(elsewhere):
    member(elsewhere, Seat.COUNCILLOR, "Ann Lee")

    run_import(elsewhere)

    assert Attendance.objects.get().state == Attendance.State.PRESENT


def test_dry_run_counts_but_saves_nothing(elsewhere):
    assert run_import(elsewhere, dry_run=True).decisions == 1
    assert not Meeting.objects.exists()
    assert not Decision.objects.exists()


def test_second_import_is_rejected(elsewhere):
    run_import(elsewhere)

    with raises_code(ActionError, "already_imported"):
        run_import(elsewhere)

    assert Meeting.objects.count() == 1


def test_a_body_whose_record_is_here_imports_no_meetings(send_board):
    with raises_code(ActionError, "record_kept_here"):
        run_import(send_board.body)


def test_another_committees_meeting_is_refused(elsewhere):
    with raises_code(ActionError, "wrong_committee"):
        run_import(elsewhere, GET_MEETING.replace(b"<committeeid>12<", b"<committeeid>99<"))


def test_only_the_clerk_or_a_command_imports(elsewhere):
    with raises_code(ActionError, "not_clerk"):
        import_meeting(
            published=moderngov.read(GET_MEETING),
            body=elsewhere,
            by=registers.save_record(row=Person(name="Passer-by"), by=BY),
        )


@pytest.mark.parametrize(
    ("resolution", "outcome"),
    [
        ("RESOLVED that the strategy be approved.", Outcome.APPROVED),
        ("The Board endorsed the plan", Outcome.ENDORSED),
        ("That the report be noted", Outcome.NOTED),
        ("That the item be deferred to September", Outcome.DEFERRED),
        ("that the proposal be rejected", Outcome.REJECTED),
        ("approved, subject to finance sign-off", None),
        ("approved in principle", None),
        ("RESOLVED: That the plan be not approved.", None),
        ("The Board declined to adopt it.", None),
        ("The motion to approve the budget fell.", None),
        ("that the report be noted and the plan approved", None),
        ("The Chair thanked everyone.", None),
        ("The officer will notify members.", None),
    ],
)
def test_outcome_is_parsed_only_when_unambiguous(resolution, outcome):
    assert moderngov.outcome_of(resolution) == outcome


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (b"not xml", "invalid_xml"),
        (b"<html><body>404</body></html>", "no_meeting"),
        (GET_MEETING.replace(b"18/06/2024", b"31/02/2024"), "invalid_date"),
        (GET_MEETING.replace(b"2.00 pm", b"27.00"), "invalid_time"),
    ],
)
def test_invalid_xml_is_rejected(text, code):
    with raises_code(UnreadableInputError, code):
        moderngov.read(text)


@pytest.mark.parametrize(
    ("text", "because"),
    [
        (b'<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', "not Modern.gov’s XML: it contains a DTD"),
        (b"<a>\n<b></a>", "not Modern.gov’s XML: line 2 of it cannot be read"),
        (b"\xff\xfe", "not Modern.gov’s XML: it is not encoded as UTF-8"),
    ],
)
def test_xml_error_gives_the_details(text, because):
    with pytest.raises(UnreadableInputError, match=because):
        moderngov.read(text)


@given(st.binary(max_size=200))
def test_arbitrary_bytes_do_not_crash_parser(noise):
    for text in (noise, GET_MEETING[:700] + noise, GET_MEETING.replace(b"2.00 pm", noise)):
        with contextlib.suppress(UnreadableInputError):
            moderngov.read(text)


def test_command_prints_summary(elsewhere, tmp_path, capsys):
    file = tmp_path / "meeting.xml"
    file.write_bytes(GET_MEETING)

    call_command("import_meeting", str(file), body="health and wellbeing board")

    assert capsys.readouterr().out.splitlines()[-1] == (
        "Took in the meeting of 18 June 2024: 3 items, 1 decision, 0 attendances."
    )


@pytest.mark.parametrize(("body", "status"), [("No Such Board", 2), ("Health and Wellbeing Board", 2)])
def test_the_command_ends_with_a_status_when_there_is_nothing_to_read(elsewhere, tmp_path, body, status):
    with pytest.raises(CommandError) as rejected:
        call_command("import_meeting", str(tmp_path / "none.xml"), body=body)

    assert rejected.value.returncode == status


@pytest.mark.parametrize("year", ["0001", "9999"])
def test_implausible_year_is_rejected(year):
    with raises_code(UnreadableInputError, "implausible_year"):
        moderngov.read(GET_MEETING.replace(b"18/06/2024", f"18/06/{year}".encode()))


def test_overlong_meeting_id_is_rejected():
    number = str(moderngov.read(GET_MEETING).id).encode()

    with raises_code(UnreadableInputError, "no_meeting"):
        moderngov.read(GET_MEETING.replace(number, b"9" * 30))


@pytest.mark.parametrize("part", [b"<agendaitem/>", b'<attendee name="Ann Lee"/>'])
def test_oversized_meeting_is_rejected(elsewhere, part):
    with raises_code(ActionError, "too_large"):
        run_import(
            elsewhere,
            b"<meeting><meetingid>1</meetingid><meetingdate>18/06/2024</meetingdate>" + 501 * part + b"</meeting>",
        )

    assert not Meeting.objects.exists()


@pytest.mark.parametrize("reference", [b"&#0;", b"&#xD800;", b"&#57343;"])
def test_invalid_character_reference_is_replaced(elsewhere, reference):
    run_import(elsewhere, GET_MEETING.replace(b"the report&nbsp;be", b"the report " + reference + b"be"))

    assert "the report" in Decision.objects.get().wording
    assert "\N{REPLACEMENT CHARACTER}" in Decision.objects.get().wording

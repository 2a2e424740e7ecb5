"""Importing meetings from Modern.gov."""

import contextlib
from html import escape
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from governance.audit import integrity
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.meetings.imports import moderngov
from governance.meetings.imports.actions import import_meeting
from governance.models import Attendance, Body, Decision, LedgerPayload, Meeting, Person, Seat
from governance.states import MeetingState, Outcome
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.factories.governance import BY, member
from tests.governance.meetings.imports.support import MEETING_XML

# Model-written responses.
FILES = Path(__file__).parent / "moderngov"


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


def run_import(body, text=MEETING_XML, **how):
    return import_meeting(published=moderngov.read(text), body=body, by=BY, **how)


def test_import_creates_meeting_items_and_decisions(elsewhere):
    messages: list[str] = []

    result = run_import(elsewhere, say=messages.append)

    meeting = Meeting.objects.get()
    noted = Decision.records.get()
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
    assert not Decision.records.exists()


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
        run_import(elsewhere, MEETING_XML.replace(b"<committeeid>12<", b"<committeeid>99<"))


def test_only_the_clerk_or_a_command_imports(elsewhere):
    with raises_code(ActionError, "not_clerk"):
        import_meeting(
            published=moderngov.read(MEETING_XML),
            body=elsewhere,
            by=registers.save_record(row=Person(name="Passer-by"), by=BY),
        )


def with_items(*items):
    rows = "".join(
        f"<agendaitem><agendaitemid>{key}</agendaitemid>{item}</agendaitem>" for key, item in enumerate(items, start=1)
    )
    return f"<meeting><meetingid>1</meetingid><meetingdate>18/06/2024</meetingdate>{rows}</meeting>".encode()


def minute(html):
    return f"<minutesnonemptyhtmlbody>{html}</minutesnonemptyhtmlbody>"


def public_page(client, meeting):
    response = client.get(reverse("governance:meeting", kwargs={"pk": meeting.pk}))
    assert response.status_code == 200
    return response.text


def test_outcome_comes_only_from_the_resolution(elsewhere):
    messages = []

    run_import(elsewhere, (FILES / "meeting-outcome.xml").read_bytes(), say=messages.append)

    assert list(Decision.records.values_list("title", "outcome", "wording")) == [
        ("Attendance plan", Outcome.APPROVED, "RESOLVED that the plan be agreed.")
    ]
    assert [line[:6] for line in messages if "not clear" in line] == ["Item 3"]
    assert [line[:6] for line in messages if "no resolution" in line] == ["Item 2", "Item 4"]


def test_escaped_html_is_published_as_text(elsewhere):
    run_import(elsewhere, (FILES / "meeting-escaped.xml").read_bytes())

    assert Decision.records.get().wording == "RESOLVED that the grants be approved."


@pytest.mark.everyday
@pytest.mark.parametrize("encode", [escape, str, "<![CDATA[{}]]>".format])
def test_html_is_unescaped_once_and_only_blocks_break_lines(encode):
    html = "<p><b>RESOLVED</b>:</p><p>That R&amp;D for\n&lt;b&gt; be ap<span>proved</span>.</p>"

    item = moderngov.read(with_items(minute(encode(html)))).items[0]

    assert item.resolution == "RESOLVED:\nThat R&D for <b> be approved."


def test_cancelled_meeting_is_imported_as_cancelled(elsewhere, client):
    meeting = run_import(elsewhere, (FILES / "meeting-status.xml").read_bytes()).meeting

    assert meeting.state == MeetingState.CANCELLED
    assert "Cancelled" in public_page(client, meeting)
    assert not integrity.verify().problems


@pytest.mark.parametrize(
    ("old", "new", "state"),
    [(b"Confirmed", b"POSTPONED", MeetingState.POSTPONED), (b"/2024", b"/2099", MeetingState.SCHEDULED)],
)
def test_meeting_that_was_not_held_has_no_decisions(elsewhere, client, old, new, state):
    result = run_import(elsewhere, MEETING_XML.replace(old, new))

    assert (result.meeting.state, result.decisions) == (state, 0)
    assert state.label in public_page(client, result.meeting)


def test_provisional_meeting_is_refused(elsewhere):
    with raises_code(ActionError, "provisional"):
        run_import(elsewhere, (FILES / "meeting-status.xml").read_bytes().replace(b"CANCELLED", b"Provisional"))


def elements(**values):
    return "".join(f"<{name}>{value}</{name}>" for name, value in values.items())


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("displayed", "number", "part", "expected"),
    [
        ("HWB.025", "25", "\n ", "HWB.025"),
        ("HWB.025", "25", "a) ", "HWB.025a"),
        ("HWB.025a", "25", "a", "HWB.025a"),
        ("21.", "21", "1", "21.1"),
        ("21.1", "21", "1", "21.1"),
        ("b)", "25", "b)", "25b"),
        ("4.", "0", "", ""),
    ],
)
def test_minute_number_is_read_as_printed(displayed, number, part, expected):
    item = elements(fulldisplaynumberformat=displayed, minutesitemnumber=number, minutesitemsubnumber=part)

    assert moderngov.read(with_items(item)).items[0].minute_number == expected


@pytest.mark.everyday
@pytest.mark.parametrize("no_number", [{"fulldisplaynumberformat": " "}, {"agendaitemnumber": 0}])
def test_unnumbered_notices_are_left_out(no_number):
    notice = elements(agendaitemtitle="Filming", **no_number)
    numbered = elements(agendaitemtitle="Grants", agendaitemnumber=1, fulldisplaynumberformat="1.")
    minuted = elements(agendaitemtitle="Urgent", **no_number) + minute("RESOLVED that it be noted.")

    published = moderngov.read(with_items(notice, numbered, minuted))

    assert [item.title for item in published.items] == ["Grants", "Urgent"]
    assert "Filming" in published.warnings[-1]
    assert len(moderngov.read(with_items(notice, minuted)).items) == 2


@pytest.mark.everyday
def test_item_markers_are_removed():
    html = "<p>RESOLVED that it be noted.</p><p>&lt;/<b>AI5</b>&gt; &lt;AI6&gt;</p>"

    assert moderngov.read(with_items(minute(escape(html)))).items[0].resolution == "RESOLVED that it be noted."


@pytest.mark.parametrize(("title", "is_queried"), [("Cabinet", True), ("Health &amp; Wellbeing Board", False)])
def test_another_committees_papers_get_a_warning(elsewhere, title, is_queried):
    messages = []

    run_import(elsewhere, with_items(elements(linkeddoc=elements(committeetitle=title))), say=messages.append)

    assert messages[0].startswith("Check the committee") == is_queried


def test_published_item_numbers_are_shown(elsewhere, client):
    title = "<agendaitemtitle>Grants</agendaitemtitle>"
    text = with_items(
        f"<agendaitemnumber>4a.</agendaitemnumber>{title}{minute('RESOLVED that they be approved.')}",
        f"<agendaitemnumber>4</agendaitemnumber><agendaitemsubnumber>1</agendaitemsubnumber>{title}",
    )

    page = public_page(client, run_import(elsewhere, text).meeting)

    assert ">4a. Grants<" in page
    assert ">4.1. Grants<" in page
    assert "item 4a" in client.get(Decision.records.get(title="Grants").get_absolute_url()).text


def test_restricted_item_is_not_stored(elsewhere, client):
    messages = []
    text = with_items(
        "<agendaitemnumber>9</agendaitemnumber><agendaitemtitle>Oakfield</agendaitemtitle>"
        f"<isrestricted>True</isrestricted>{minute('RESOLVED that Oakfield be approved.')}",
        "<agendaitemtitle>Grants</agendaitemtitle><linkeddocuments><linkeddoc><isrestricted>True</isrestricted>"
        "</linkeddoc></linkeddocuments><isrestricted>False</isrestricted>",
    )

    meeting = run_import(elsewhere, text, say=messages.append).meeting

    page = public_page(client, meeting)
    assert "9. An item taken in private" in page
    assert "Grants" in page
    assert "Oakfield" not in f"{page}{list(meeting.items.values())}{list(LedgerPayload.objects.values())}"
    assert not Decision.records.exists()
    assert any(line.startswith("Item 9 is restricted") for line in messages)
    assert "Linked documents are not imported. The file lists 1." in messages


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("text", "code"),
    [
        (b"not xml", "invalid_xml"),
        ((FILES / "meeting-list.xml").read_bytes(), "meeting_list"),
        (b"<meetings>" + with_items() + b"</meetings>", "meeting_list"),
        (MEETING_XML.replace(b"Confirmed", b"Abandoned"), "unknown_status"),
        (b"<html><body>404</body></html>", "no_meeting"),
        (MEETING_XML.replace(b"18/06/2024", b"31/02/2024"), "invalid_date"),
        (MEETING_XML.replace(b"2.00 pm", b"27.00"), "invalid_time"),
    ],
)
def test_invalid_xml_is_rejected(text, code):
    with raises_code(UnreadableInputError, code):
        moderngov.read(text)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("text", "because"),
    [
        (b'<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', "not Modern.gov’s XML: it contains a DTD"),
        (b"<a>\n<b></a>", "not Modern.gov’s XML: line 2 of it cannot be read"),
        (b"%PDF\0", "is not text"),
    ],
)
def test_xml_error_gives_the_details(text, because):
    with pytest.raises(UnreadableInputError, match=because):
        moderngov.read(text)


@pytest.mark.everyday
@given(st.binary(max_size=200))
def test_arbitrary_bytes_are_read_as_a_meeting_or_refused(noise):
    for text in (noise, MEETING_XML[:700] + noise, MEETING_XML.replace(b"2.00 pm", noise)):
        with contextlib.suppress(UnreadableInputError):
            assert isinstance(moderngov.read(text), moderngov.PublishedMeeting)


@pytest.mark.everyday
def test_command_prints_summary(elsewhere, tmp_path, capsys):
    file = tmp_path / "meeting.xml"
    file.write_bytes(MEETING_XML)

    call_command("import_meeting", str(file), body="health and wellbeing board")

    assert capsys.readouterr().out.splitlines()[-1] == (
        "Imported the meeting of 18 June 2024: 3 items, 1 decision, 0 attendances."
    )


@pytest.mark.parametrize(("body", "status"), [("No Such Board", 2), ("Health and Wellbeing Board", 2)])
def test_the_command_ends_with_a_status_when_there_is_nothing_to_read(elsewhere, tmp_path, body, status):
    with pytest.raises(CommandError) as rejected:
        call_command("import_meeting", str(tmp_path / "none.xml"), body=body)

    assert rejected.value.returncode == status


@pytest.mark.everyday
@pytest.mark.parametrize("year", ["0001", "9999"])
def test_implausible_year_is_rejected(year):
    with raises_code(UnreadableInputError, "implausible_year"):
        moderngov.read(MEETING_XML.replace(b"18/06/2024", f"18/06/{year}".encode()))


def test_overlong_resolution_is_rejected(elsewhere):
    with raises_code(ActionError, "too_long"):
        run_import(elsewhere, MEETING_XML.replace(b"the Secretary of State", b"the law " * 7_000))


@pytest.mark.everyday
def test_overlong_meeting_id_is_rejected():
    number = str(moderngov.read(MEETING_XML).id).encode()

    with raises_code(UnreadableInputError, "no_meeting"):
        moderngov.read(MEETING_XML.replace(number, b"9" * 30))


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
    run_import(elsewhere, MEETING_XML.replace(b"the report&amp;nbsp;be", b"the report " + reference + b"be"))

    assert "the report" in Decision.records.get().wording
    assert "\N{REPLACEMENT CHARACTER}" in Decision.records.get().wording

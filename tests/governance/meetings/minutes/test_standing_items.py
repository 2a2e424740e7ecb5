"""The minutes give the apologies and declarations of interest from the record."""

from dataclasses import replace

import pytest

from governance.core.ledger import chain
from governance.meetings.actions import agenda, attendance, status
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions.minutes import confirm_minutes, write_minutes
from governance.meetings.minutes.actions.notes import build_html, correct_notes, write_notes
from governance.meetings.minutes.exports import minutes as printed
from governance.meetings.minutes.imports import read_minutes
from governance.models import Access, Attendance, Seat
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Heading, Paragraph, as_text
from tests.factories import governance as making
from tests.governance.support.action_forms import action_url
from tests.governance.support.checkpoints import format_checkpoint_line
from tests.governance.support.officers import signed_in

pytestmark = pytest.mark.django_db

NO_APOLOGIES = "There were no apologies for absence."
NO_INTERESTS = "There were no declarations of interest."


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def by(send_board):
    return send_board.clerk


@pytest.fixture
def member(send_board):
    return making.member(send_board.body, Seat.NHS, "Vi Voter")


@pytest.fixture
def meeting(send_board, by, member):
    item = making.item(send_board, held=False, days_ago=7)
    for title in ("Apologies", "Declarations of interest"):
        agenda.list_item(meeting=item.meeting, title=title, by=by)
    making.attend(item, by, member)
    return status.hold_meeting(meeting=item.meeting, by=by)


def read(meeting):
    return as_text(printed.minutes(meeting))


def approve(minutes, board):
    later = making.item(board).meeting
    return confirm_minutes(minutes=minutes, at_meeting=later, by=board.clerk)


def correct(minutes, by):
    notes = {minutes_text.CLOSING: "<p>Closed at 4pm.</p>"}
    return correct_notes(
        minutes=minutes, notes=notes, correction="Time.", at_meeting=minutes.confirmed_at_meeting, by=by
    )


def test_each_item_says_that_there_were_none(meeting):
    assert f"Apologies\n{NO_APOLOGIES}\n\n# 2. Declarations of interest\n{NO_INTERESTS}" in read(meeting)


def test_each_item_is_filled_from_the_record(send_board, meeting, member, by):
    away = making.member(send_board.body, Seat.COUNCILLOR, "Al Away")
    attendance.record_attendance(meeting=meeting, membership=away, state=Attendance.State.APOLOGIES, by=by)
    attendance.declare_interest(agenda_item=meeting.agenda.get(number=3), membership=member, by=by)

    text = read(meeting)

    assert "1. Apologies\nApologies for absence were received from a councillor." in text
    assert "2. Declarations of interest\nInterest in item 3: One member declared" in text
    assert "There were no" not in text


def test_without_their_items_they_follow_the_attendance_once_it_is_recorded(send_board, member, by):
    item = making.item(send_board)
    assert "There were no" not in read(item.meeting)

    making.attend(item, by, member)

    assert f"{NO_APOLOGIES}\n{NO_INTERESTS}" in read(item.meeting).partition("# 1.")[0]


def test_the_clerks_note_is_not_contradicted(meeting, by):
    name = minutes_text.get_note_name(meeting.agenda.get(number=1))

    write_notes(meeting=meeting, notes={name: "<p>The Director sent apologies.</p>"}, by=by)

    assert NO_APOLOGIES not in read(meeting)


@pytest.mark.everyday
def test_an_interest_goes_when_its_item_becomes_private(send_board, meeting, member, by):
    item = meeting.agenda.get(number=3)
    attendance.declare_interest(agenda_item=item, membership=member, by=by)
    minutes = approve(write_notes(meeting=meeting, notes={}, by=by), send_board)
    item.access = Access.NOT_FOR_PUBLICATION
    item.public_title = "A case"
    with chain.write_transaction():
        chain.save_with_entry(item, action="item.closed", by=by)

    text = correct(minutes, by).text

    assert "declared" in minutes.text
    assert "declared" not in text
    assert "no declarations of interest in the public items" in text


def test_minutes_approved_without_them_gain_none_when_corrected(send_board, meeting, by):
    sections = build_html(meeting, {})
    for name in minutes_text.STANDING_SECTIONS:
        del sections[name]
    minutes = approve(write_minutes(meeting=meeting, text=minutes_text.join_sections(sections), by=by), send_board)

    text = correct(minutes, by).text
    assert NO_APOLOGIES not in text
    assert NO_INTERESTS not in text


def as_printed(parts):
    return parts


def without_standing_lines(parts):
    return tuple(part for part in parts if part not in (Paragraph(NO_APOLOGIES), Paragraph(NO_INTERESTS)))


def as_release_5(parts):
    checkpoint = Paragraph(format_checkpoint_line(), "Audit trail checkpoint")
    return (*without_standing_lines(parts)[:-1], Heading("Verification"), checkpoint)


@pytest.mark.parametrize("edit", [as_printed, as_release_5, without_standing_lines])
def test_a_word_copy_can_be_imported(meeting, by, edit):
    write_notes(meeting=meeting, notes={}, by=by)
    outline = printed.minutes(meeting)
    letterhead = Letterhead("York Council")
    data = to_docx.render(replace(outline, parts=edit(outline.parts)), letterhead)

    assert read_minutes(data, list(meeting.agenda), build_html(meeting, {})).notes == {}


def test_the_clerk_is_told_of_an_empty_item_before_publishing(meeting, by):
    minutes = write_notes(meeting=meeting, notes={}, by=by)

    page = signed_in(by, "Governance officer").get(action_url("minutes", minutes, "publish")).text

    assert page.count("Nothing is minuted") == 1
    assert "Nothing is minuted under item 3," in page

"""The agenda, pack, minutes, notice and action sheet as HTML, PDF and Word."""

import os
from base64 import b64encode
from datetime import timedelta
from io import BytesIO
from unittest.mock import Mock

import pytest
from django.utils import timezone
from django.utils.formats import date_format
from docx import Document as WordFile
from PIL import Image
from pypdf import PdfReader

from governance.core.ledger import chain
from governance.meetings.actions import action_items, papers, schedule, unfinished_business
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import status as status_actions
from governance.meetings.exports import registry as export_registry
from governance.meetings.exports.formatting import format_condition as in_words
from governance.models import Condition, LegalKind, MeetingAction, Seat
from governance.scrutiny.actions import recommendations
from governance.states import Outcome
from signpost.exports import formats, to_docx
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import InvalidTemplateError, Letterhead
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, PinnedText, Table
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.localoffer.support.local_server import serving

pytestmark = pytest.mark.django_db

COUNCIL = Letterhead("Coventry SEND", "Demonstration. Nothing here is real.")
EVERY_PART = Outline(
    "Minutes",
    "SEND Board, 11 June 2026",
    (
        Heading("1. The strategy"),
        Paragraph("That it be approved.", "Resolved"),
        Bullets(("Paper 1: The strategy",)),
        Table("Members present", ("Member", "How"), (("A councillor", "In the room"),)),
        PinnedText("<h2>What we will do</h2><p>Every child is <b>heard</b>.</p><ul><li>At home</li></ul>"),
    ),
    "Draft, not yet confirmed",
)


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def decided(send_board, item):
    making.attend(item, send_board.clerk, *send_board.members)
    return making.record(send_board, item)


@pytest.fixture
def pdf():
    """The PDF format. Skips the test if Pango is missing, except in CI, where it must be installed."""
    if not FORMATS["pdf"].is_available():
        stop = pytest.fail if os.environ.get("CI") else pytest.skip
        stop("Pango is not installed.")
    return FORMATS["pdf"]


def docx_text(docx):
    return "\n".join(paragraph.text for paragraph in WordFile(BytesIO(docx)).element.xpath("//w:p"))


def outline_text(outline):
    return "\n".join(str(part) for part in outline.parts)


def test_a_word_file_has_real_headings_and_a_table_with_a_heading_row():
    file = WordFile(BytesIO(to_docx.render(EVERY_PART, COUNCIL)))

    headings = {
        paragraph.style.name: paragraph.text for paragraph in file.paragraphs if "Heading" in paragraph.style.name
    }
    assert headings["Heading 1"] == "1. The strategy"
    assert [each.text for each in file.paragraphs if each.style.name == "Title"] == ["Minutes"]
    assert "What we will do" in headings.values()
    assert file.core_properties.language == "en-GB"
    assert file.tables[0].rows[0]._tr.trPr.xpath("w:tblHeader")
    assert "Every child is heard." in docx_text(to_docx.render(EVERY_PART, COUNCIL))


def test_word_export_handles_control_characters():
    """Text pasted from Word or a PDF can contain control characters."""
    pasted = "School\x0bmeals\x02"
    parts = Paragraph(pasted, pasted), Table(pasted, (pasted,), ((pasted,),)), PinnedText(f"<p>{pasted}</p>")

    assert "School meals" in docx_text(to_docx.render(Outline("Minutes", pasted, parts), COUNCIL))


def test_demo_documents_show_the_demo_notice():
    assert "Demonstration. Nothing here is real." in docx_text(to_docx.render(EVERY_PART, COUNCIL))


def test_invalid_word_template_is_rejected(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    (tmp_path / "template.docx").write_bytes(b"not a Word file")

    with pytest.raises(InvalidTemplateError, match="not a Word file"):
        to_docx.render(EVERY_PART, COUNCIL)


def test_council_word_template_is_used(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    own = WordFile()
    own.add_paragraph("Coventry’s own front page")
    own.save(str(tmp_path / "template.docx"))

    assert "Coventry’s own front page" in docx_text(to_docx.render(EVERY_PART, COUNCIL))


def test_missing_template_styles_are_added(settings, tmp_path):
    """Word saves only the styles that were used."""
    settings.DATA_DIR = tmp_path
    own = WordFile()
    for name in ("Heading 2", "Subtitle", "List Bullet", "Table Grid", "Caption", "Intense Quote"):
        own.styles[name].delete()
    own.save(str(tmp_path / "template.docx"))

    file = WordFile(BytesIO(to_docx.render(EVERY_PART, COUNCIL)))

    assert "Paper 1: The strategy" in [each.text for each in file.paragraphs if each.style.name == "List Bullet"]


def test_snapshot_line_breaks_are_preserved_in_word():
    text = PinnedText("<ol><li><b>Notice early</b><br>Ask\nsoon.<ul><li>At home</li></ul></li></ol>")

    result = docx_text(to_docx.render(Outline("Pack", "", (text,)), COUNCIL))

    assert result.endswith("Notice early\nAsk soon.\nAt home")


def test_each_numbered_list_restarts_in_word():
    text = PinnedText("<ol><li>Notice</li><li>Ask<ul><li>At home</li></ul></li></ol><ol start='5'><li>Review</li></ol>")

    file = WordFile(BytesIO(to_docx.render(Outline("Pack", "", (text,)), COUNCIL)))

    lines = [each for each in file.paragraphs if each.style.name.startswith("List")]
    assert [(each.text, each.style.name) for each in lines] == [
        ("Notice", "List Number"),
        ("Ask", "List Number"),
        ("At home", "List Bullet 2"),
        ("Review", "List Number"),
    ]
    numbering = file.part.numbering_part.element
    begins = [numbering.num_having_numId(lines[at]._p.pPr.numPr.numId.val).xpath(".//@w:val")[-1] for at in (0, 1, 3)]
    assert begins == ["1", "1", "5"]


def test_pdf_is_tagged_with_language_and_title(pdf):
    file = PdfReader(BytesIO(pdf.render(EVERY_PART, COUNCIL)))

    root = file.root_object
    assert root["/MarkInfo"]["/Marked"]
    assert "/StructTreeRoot" in root
    assert root["/Lang"] == "en-GB"
    assert file.metadata.title == "Minutes: SEND Board, 11 June 2026"
    text = file.pages[0].extract_text()
    assert "Every child is heard." in text
    assert "Demonstration. Nothing here is real." in text


def test_pdf_shows_embedded_images_and_fetches_nothing(pdf, tmp_path):
    embedded, on_disk = tmp_path / "embedded.png", tmp_path / "on-disk.png"
    Image.new("RGB", (20, 10)).save(embedded)
    Image.new("RGB", (30, 10)).save(on_disk)
    data_url = f"data:image/png;base64,{b64encode(embedded.read_bytes()).decode()}"

    with serving() as server:
        html = "".join(f'<img src="{url}" alt="Chart">' for url in (data_url, on_disk.as_uri(), server.address))
        content = pdf.render(Outline("Minutes", "SEND Board", (PinnedText(html),)), COUNCIL)

    assert [each.image.size for each in PdfReader(BytesIO(content)).pages[0].images] == [(20, 10)]
    assert server.asked == []


def test_minutes_include_the_resolution_and_quorum(send_board, item):
    making.attend(item, send_board.clerk, making.member(send_board.body, Seat.COUNCILLOR, "Ann Lee"))
    decided = making.record(send_board, item)

    outline = export_registry.KINDS["minutes"].outline(decided.agenda_item.meeting)

    assert outline.standing == "Draft, not yet confirmed"
    assert decided.wording in outline_text(outline)
    sentences = " ".join(decided.quorum["sentences"]).replace("for this item", "at the meeting")
    assert Paragraph(sentences, "Quorum") in outline.parts


def test_plain_text_minutes_preserve_headings_and_lists(send_board, decided):
    meeting = decided.agenda_item.meeting
    drafted = export_registry.KINDS["minutes"].outline(meeting)
    making.plain_draft_minutes(send_board, meeting, "- All thanked the clerk.")

    written = export_registry.KINDS["minutes"].outline(meeting)

    assert [each for each in written.parts if isinstance(each, Heading)] == [
        each for each in drafted.parts if isinstance(each, Heading)
    ]
    assert Bullets(("All thanked the clerk.",)) in written.parts


def test_members_appear_in_their_public_form(send_board, decided):
    outline = outline_text(export_registry.KINDS["minutes"].outline(decided.agenda_item.meeting))

    assert not [member.person.name for member in send_board.members if member.person.name in outline]


def test_agenda_lists_papers_and_matters_arising(send_board, submission):
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=21), by=send_board.clerk
    )
    agenda_actions.list_item(
        meeting=meeting, submission=submission, recommendation="To approve it.", by=send_board.clerk
    )
    chain.save_with_entry(MeetingAction(body=send_board.body, text="Ask the schools"), action="action.added", by=BY)

    agenda = outline_text(export_registry.KINDS["agenda"].outline(meeting))

    assert "Paper 1" in agenda
    assert "To approve it." in agenda
    assert "Ask the schools" in agenda
    assert "Every child is heard." not in agenda
    assert "Every child is heard." in outline_text(export_registry.KINDS["pack"].outline(meeting))


def test_past_agenda_lists_actions_that_were_open_at_the_time(send_board, decided):
    meeting = decided.agenda_item.meeting
    before = making.item(send_board, days_ago=30)
    closed = MeetingAction.State.DONE
    for action in (
        MeetingAction(body=send_board.body, agenda_item=before, text="Ask the schools"),
        MeetingAction(body=send_board.body, agenda_item=before, text="Count", state=closed, closed_at_meeting=meeting),
        MeetingAction(
            body=send_board.body, agenda_item=before, text="Call", state=closed, closed_at_meeting=before.meeting
        ),
        MeetingAction(body=send_board.body, agenda_item=decided.agenda_item, text="Write to parents"),
    ):
        chain.save_with_entry(action, action="action.added", by=BY)

    table = next(each for each in export_registry.KINDS["agenda"].outline(meeting).parts if isinstance(each, Table))

    assert {row[0] for row in table.rows} == {"Ask the schools", "Count"}


def test_pack_shows_changes_since_the_last_decision(client, send_board, route, edition, submission):
    making.decide(send_board, edition, Outcome.REFERRED_BACK)
    making.write(edition, "Every child is heard, and every parent.", author=send_board.lead)
    again = making.submit(edition, route, send_board)
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=21), by=send_board.clerk
    )
    agenda_actions.list_item(meeting=meeting, submission=again, by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)

    table = next(each for each in export_registry.KINDS["pack"].outline(meeting).parts if isinstance(each, Table))
    paper = client.get(f"/meetings/{meeting.pk}/papers/1/").content.decode()

    assert table.rows == (("Paragraph changed.", "Every child is heard.", "Every child is heard, and every parent."),)
    assert "<del>heard.</del>" in paper
    assert "<ins>heard, and every parent.</ins>" in paper


def test_notice_has_decisions_and_action_sheet_has_actions(send_board, decided):
    chain.save_with_entry(
        MeetingAction(body=send_board.body, text="Ask the schools", owner_title="Head of SEND"),
        action="action.added",
        by=BY,
    )
    meeting = decided.agenda_item.meeting

    assert decided.wording in outline_text(export_registry.KINDS["notice"].outline(meeting))
    assert "Head of SEND" in outline_text(export_registry.KINDS["actions"].outline(meeting))


def test_action_sheet_excludes_actions_from_later_meetings(send_board):
    earlier, later = (making.item(send_board, days_ago=days) for days in (30, 2))
    actions = [
        action_items.assign_action(
            body=send_board.body, agenda_item=each, text=text, owner_title="Head of SEND", by=send_board.clerk
        )
        for each, text in ((earlier, "Ask the schools"), (later, "Write to parents"))
    ]
    action_items.close_action(
        action=actions[0], at_meeting=later.meeting, state=MeetingAction.State.DONE, by=send_board.clerk
    )
    last = making.item(send_board)

    sheets = [outline_text(export_registry.KINDS["actions"].outline(each.meeting)) for each in (earlier, later, last)]

    assert [("Ask the schools" in each, "Write to parents" in each) for each in sheets] == [
        (True, False),
        (True, True),
        (False, True),
    ]


def test_scrutiny_response_stays_on_the_action_sheet_after_closing(db):
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet()
    agenda_item, today = making.item(scrutiny, days_ago=30), timezone.localdate()
    values = {"to": executive.body, "text": "Publish waiting times.", "received_on": today, "by": scrutiny.clerk}
    recommendation = recommendations.recommend(agenda_item=agenda_item, **values)
    recommendations.answer(
        action=recommendation, answer="They are published from May.", answered_on=today, by=executive.clerk
    )

    action_items.report_progress(action=recommendation, progress="The first are out.", by=scrutiny.clerk)
    closing = {"state": MeetingAction.State.DONE, "progress": "Noted.", "by": scrutiny.clerk}
    action_items.close_action(action=recommendation, at_meeting=making.item(scrutiny).meeting, **closing)

    sheet = outline_text(export_registry.KINDS["actions"].outline(agenda_item.meeting))
    assert f"Closed. Noted. Response of {date_format(today, 'j F Y')}: They are published from May." in sheet


def test_minutes_tell_a_recommendation_from_an_action(db):
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet().body
    item = making.item(scrutiny, days_ago=30)
    recommendations.recommend(
        agenda_item=item, to=executive, text="Cut the wait.", received_on=timezone.localdate(), by=scrutiny.clerk
    )

    printed = outline_text(export_registry.KINDS["minutes"].outline(item.meeting))

    assert f"Recommendation to the {executive.name} (response due by" in printed


def test_condition_is_formatted_as_a_sentence():
    conditions = (
        Condition(text=text, owner_title="Head of Finance") for text in ("Finance agrees", "Finance agrees. ")
    )

    assert [in_words(each) for each in conditions] == ["Finance agrees. Owner: Head of Finance."] * 2
    assert in_words(Condition(text="Finance agrees.")) == "Finance agrees."


def test_the_notice_names_the_conditions_of_an_approval(send_board, item):
    making.record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS)

    notice = outline_text(export_registry.KINDS["notice"].outline(item.meeting))

    assert "That the finance officer agrees to the costs. Owner: Director of Education. Due by " in notice


def test_the_agenda_of_a_cancelled_meeting_says_so_and_when_its_items_are_taken(send_board, submission):
    meeting = making.item(send_board, submission, held=False).meeting
    status_actions.cancel_meeting(meeting=meeting, reason="Snow.", by=send_board.clerk)
    unfinished_business.carry_forward_to_new_meeting(
        meeting=meeting, starts_at=timezone.now() + timedelta(days=21), by=send_board.clerk
    )

    status = export_registry.KINDS["pack"].outline(meeting).standing

    assert status.startswith(
        "Cancelled: no business will be conducted at this meeting. Its business will be considered on "
    )


@pytest.mark.parametrize("form", ["pdf", "docx"])
def test_public_documents_can_be_downloaded(client, decided, pdf, form):
    meeting = decided.agenda_item.meeting

    response = client.get(f"/meetings/{meeting.pk}/notice.{form}")

    assert response.status_code == 200
    assert response["Content-Type"] == FORMATS[form].media_type
    assert response["Content-Disposition"].startswith('attachment; filename="decision-notice')
    assert client.get(f"/meetings/{meeting.pk}/notice.odt").status_code == 404
    assert client.get(f"/meetings/{meeting.pk}/nonsense.{form}").status_code == 404


def test_page_offers_each_available_format(client, decided, pdf):
    text = client.get(f"/meetings/{decided.agenda_item.meeting.pk}/notice/").content.decode()

    assert "Download as Word" in text
    assert "Download as PDF" in text


def test_a_missing_system_library_hides_only_the_download_that_needs_it(client, decided, monkeypatch):
    monkeypatch.setattr(formats, "can_import", lambda module: module != FORMATS["pdf"].module)
    url = f"/meetings/{decided.agenda_item.meeting.pk}/notice"
    text = client.get(f"{url}/").content.decode()

    assert "Download as Word" in text
    assert "Download as PDF" not in text
    assert client.get(f"{url}.pdf").status_code == 404


@pytest.mark.parametrize("error", [ImportError("No module named 'docx'"), FileNotFoundError(2, "No such file")])
def test_any_other_failure_to_load_a_format_is_raised(error, monkeypatch):
    monkeypatch.setattr(formats, "import_module", Mock(side_effect=error))
    formats.can_import.cache_clear()

    with pytest.raises(type(error)):
        FORMATS["docx"].is_available()


def test_private_decision_wording_is_not_printed(send_board, decided):
    item = decided.agenda_item
    item.access = "not_for_publication"
    chain.save_with_entry(item, action="item.closed", by=BY)

    for kind in ("minutes", "notice"):
        assert decided.wording not in outline_text(export_registry.KINDS[kind].outline(item.meeting))

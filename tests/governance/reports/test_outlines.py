"""The content of the briefing note and the highlight report."""

from datetime import date
from io import BytesIO

import pytest
from docx import Document as WordFile
from PIL import Image as Picture
from pypdf import PdfReader

from governance.approvals.actions import historic
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.models import BoardReport, Document, Withholding
from governance.reports import attention, briefing_note, formats, highlight
from governance.states import Outcome
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Heading, Image, Outline, as_text
from tests.errors import raises_code
from tests.factories.governance import BY
from tests.governance.reports.conftest import past_edition, save

MARCH = date(2025, 3, 13)


def test_the_note_numbers_its_sections_and_paragraphs(send_board):
    parts = briefing_note.build(save(send_board, national_context="Reform.", strategy_review="Begun."), MARCH).parts

    assert [part.text for part in parts if isinstance(part, Heading)][:6] == [
        "1 Purpose of the note",
        "2 Recommendations",
        "3 National context",
        "4 Local context",
        "5 Review of the strategy",
        "6 Health inequalities impact",
    ]
    numbered = {part.number: part.text for part in parts if getattr(part, "number", "")}
    assert (numbered["1.2"], numbered["6.1"]) == ("Second purpose.", "No impact.")


def test_a_note_needs_a_health_inequalities_impact(send_board):
    with raises_code(ActionError, "health_inequalities_required"):
        save(send_board, health_inequalities=" ")


def test_the_note_leaves_out_what_happened_after_its_date(send_board):
    evaluation = past_edition(send_board, Document.Kind.SEF, "SEF 2024", review_months=12)
    historic.record_imported_decision(
        edition=evaluation,
        body=send_board.body,
        outcome=Outcome.APPROVED,
        date_stated="February 2025",
        source="A paper",
        by=BY,
    )
    note = save(send_board)

    january, march = (as_text(briefing_note.build(note, day)) for day in (date(2025, 1, 31), MARCH))

    assert "SEF 2024. It is reviewed every year." in january
    assert "Courses booked." in january
    assert "The trainer left." not in january
    assert "It was approved by the SEND Board in February 2025." in march
    assert "The trainer left." in march
    assert "action plan" in march
    assert "action plan" not in as_text(briefing_note.build(note, date(2023, 1, 1)))


@pytest.mark.everyday
def test_the_note_redacts_withheld_text(send_board, monitoring):
    edition = past_edition(send_board, Document.Kind.JSNA, "Needs of Sam Jones")
    withhold(subject=edition, part="title", ground=Withholding.Ground.PERSONAL, by=monitoring)

    assert "Sam Jones" not in as_text(briefing_note.build(save(send_board), MARCH))


def test_the_highlight_report_shows_changes_since_the_last_one_and_overdue_actions(send_board):
    first = save(send_board, BoardReport.Kind.HIGHLIGHT, as_at=date(2025, 1, 31))
    second = save(send_board, BoardReport.Kind.HIGHLIGHT)

    text = as_text(highlight.build(second, MARCH))

    assert "Changes since 31 January 2025" in text
    assert "1.1 Train staff: Green: on track, Red: off track" in text
    assert "1.1 Train staff: Late: due 28 February 2025, Red: off track, 5 March 2025: The trainer left." in text
    assert "No actions are late." in as_text(highlight.build(first, first.as_at))


@pytest.mark.everyday
def test_the_highlight_report_says_in_one_line_that_nothing_needs_attention(send_board):
    report = save(send_board, BoardReport.Kind.HIGHLIGHT, as_at=date(2025, 1, 31))

    first_section = as_text(highlight.build(report, report.as_at)).split("# ")[1]

    assert first_section.strip() == f"What needs attention\n{attention.NOTHING}"


@pytest.fixture
def chart():
    png = BytesIO()
    Picture.new("RGB", (20, 10)).save(png, "png")
    return Outline("Report", "Charts", (Image(png.getvalue(), "Plans rose.", "Source: DfE."),))


@pytest.mark.everyday
def test_a_chart_has_alternative_text_in_word_and_html(chart):
    word = WordFile(BytesIO(formats.render(chart, Letterhead(""), "docx")))

    assert word.inline_shapes[0]._inline.docPr.get("descr") == "Plans rose."
    assert b'alt="Plans rose."' in formats.render(chart, Letterhead(""), "html")


def test_a_chart_is_embedded_in_a_pdf(chart):
    if not FORMATS["pdf"].is_available():
        pytest.skip("Pango is not installed.")
    pdf = PdfReader(BytesIO(formats.render(chart, Letterhead(""), "pdf")))

    assert [each.image.size for each in pdf.pages[0].images] == [(20, 10)]

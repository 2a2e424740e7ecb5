"""Only the text that a reader can see is read from a file."""

from io import BytesIO

import docx
import pytest
from pypdf import PdfWriter
from pypdf.annotations import Rectangle

from signpost.hidden_content.visible_text import read_visible_text
from signpost.inputs import limits
from tests.signpost.hidden_content.support import build_pdf, read_case, show_text

pytestmark = pytest.mark.everyday

SHOWN = show_text("Shown", y=500)
NAME = show_text("Jo Quern")
BOX = "70 695 200 16 re f"


@pytest.mark.parametrize(
    "operators",
    [
        f"{NAME} {BOX}",
        f"{BOX} {NAME}",
        f"{NAME} 1 g {BOX}",
        f"1 g {NAME}",
        f"3 Tr {NAME}",
        f"0.01 0 0 0.01 0 0 cm {NAME}",
        show_text("Jo Quern", y=-50),
        "1 g BT /F1 11 Tf 72 700 Td [(Jo )-3(Quern)] TJ ET",
    ],
    ids=["black box", "black highlight", "white box", "white", "invisible", "tiny", "off the page", "kerned"],
)
def test_hidden_pdf_text_is_left_out(operators):
    assert read_visible_text("pdf", build_pdf(f"q {operators} Q {SHOWN}")) == "Shown"


@pytest.mark.parametrize(
    "operators",
    [f"0 0 0.5 rg {BOX} 1 g {NAME}", f"{NAME} 70 698 200 1 re f", f"{NAME} 69 694 202 18 re {BOX}*"],
    ids=["banner", "underline", "frame"],
)
def test_decorated_pdf_text_is_read(operators):
    assert read_visible_text("PDF", build_pdf(operators)) == "Jo Quern"


def test_text_under_a_drawn_comment_is_left_out():
    writer = PdfWriter(clone_from=BytesIO(build_pdf(f"{NAME} {SHOWN}")))
    writer.add_annotation(0, Rectangle((70, 695, 270, 711), interior_color="000000"))
    file = BytesIO()
    writer.write(file)

    assert read_visible_text("pdf", file.getvalue()) == "Shown"


def test_a_pdf_with_a_hidden_layer_has_no_text():
    assert not read_visible_text("pdf", read_case("layer-off.pdf"))


def test_hidden_word_text_is_left_out():
    document = docx.Document()
    document.add_paragraph("Bus\tpass").add_run("Jo Quern").font.hidden = True
    document.add_table(1, 1).cell(0, 0).text = "Mileage"
    file = BytesIO()
    document.save(file)

    assert read_visible_text("docx", file.getvalue()) == "Bus pass Mileage"


@pytest.mark.parametrize("extension", ["pdf", "docx", "doc"])
def test_an_unreadable_file_has_no_text(extension):
    assert not read_visible_text(extension, b"damaged")


@pytest.mark.parametrize(("limit", "value"), [("MAX_CHECKED_PDF_BYTES", 60), ("MAX_SEARCHED_FILE_CHARACTERS", 6)])
def test_a_long_file_is_read_up_to_the_limit(monkeypatch, limit, value):
    monkeypatch.setattr(limits, limit, value)

    assert read_visible_text("pdf", build_pdf(SHOWN, NAME)) == "Shown"

"""The check warns of text that a PDF hides, but not of ordinary design."""

from io import BytesIO

import pytest
from pypdf import PdfWriter
from pypdf.generic import RectangleObject

from signpost.hidden_content.pdf import find_in_pdf
from signpost.hidden_content.pdf_canvas import Concealment
from signpost.hidden_content.visible_text import read_visible_text
from tests.signpost.hidden_content.support import build_pdf, show_text

pytestmark = pytest.mark.everyday

NAME = show_text("Jo Quern")
BOX = "70 695 200 16 re f"
PICTURE = "q 200 0 0 16 70 695 cm BI /W 1 /H 1 /BPC 8 /CS /G ID x EI Q"


@pytest.mark.parametrize(
    ("operators", "concealment"),
    [
        pytest.param(f"{NAME} 1 g {BOX}", Concealment.COVERED, id="white box"),
        pytest.param(f"{NAME} 1 0 0 rg 0 0 9 9 re {BOX}", Concealment.COVERED, id="two red boxes"),
        pytest.param(f"{NAME} {PICTURE}", Concealment.COVERED, id="picture"),
        pytest.param(f"{PICTURE} 3 Tr {NAME} {BOX}", Concealment.BLACKED_OUT, id="box on a scan"),
        pytest.param(f"{NAME} /Multiply gs {BOX}", Concealment.BLACKED_OUT, id="black highlighter"),
        pytest.param(f"0 0 9 9 re W n {NAME}", Concealment.CROPPED, id="clipped"),
        pytest.param(show_text("Jo Quern", y=-50), Concealment.CROPPED, id="off the page"),
        pytest.param(f"1 g {NAME}", Concealment.SAME_COLOUR, id="white"),
    ],
)
def test_hidden_text_is_named_and_is_not_searched(operators, concealment):
    data = build_pdf(show_text("Shown"), operators)

    assert find_in_pdf(data) == [f"{concealment.value} (page 2)"]
    assert read_visible_text("pdf", data) == "Shown"


@pytest.mark.parametrize("crop", [(0, 0, 595, 400), (0, 0, 85, 842)], ids=["whole line", "end of a line"])
def test_cropped_page_is_named(crop):
    writer = PdfWriter(clone_from=BytesIO(build_pdf(NAME)))
    writer.pages[0].cropbox = RectangleObject(crop)
    file = BytesIO()
    writer.write(file)

    assert find_in_pdf(file.getvalue()) == [f"{Concealment.CROPPED.value} (page 1)"]


@pytest.mark.parametrize(
    "pages",
    [
        pytest.param([f"{PICTURE} 3 Tr {NAME}"], id="scan"),
        pytest.param([f"3 Tr {NAME} {PICTURE}"], id="scan with its text behind"),
        pytest.param([f"{PICTURE} 1 g {NAME}"], id="white on a photo"),
        pytest.param([f"0.9 g {NAME}"], id="watermark"),
        pytest.param([f"0.9 g {NAME} 1 g {BOX}"], id="watermark behind a table"),
        pytest.param([f"1 g 1 Tr {NAME}"], id="outlined letters"),
        pytest.param([f"{NAME} /Multiply gs 1 1 0 rg {BOX}"], id="highlighter"),
        pytest.param([f"{NAME} 1 g {BOX} 0 g {NAME}"], id="drawn again"),
        pytest.param([show_text("Jo Quern", y=-8), NAME], id="page break"),
        pytest.param(["1 g " + show_text("\t")], id="white space"),
    ],
)
def test_ordinary_design_passes(pages):
    assert find_in_pdf(build_pdf(*pages)) == []

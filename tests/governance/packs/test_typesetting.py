"""A draft's PDF has all of a wide table, and its pictures stay out of the log."""

from base64 import b64encode
from io import BytesIO

from pypdf import PdfReader

from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText
from tests.factories.word import png


def render(html):
    return PdfReader(BytesIO(FORMATS["pdf"].render(Outline("Plan", "", (PinnedText(html),)), Letterhead(""))))


def test_wide_table_gets_a_landscape_page():
    page = render(
        f'<h2>Waits</h2><div class="scrolls"><table><tr>{"<td>Physiotherapy</td>" * 9}</tr></table></div>'
    ).pages[-1]

    assert page.mediabox.width > page.mediabox.height
    assert "Waits" in page.extract_text()


def test_picture_with_no_alt_text_is_not_logged(caplog):
    assert render(f'<img alt="" src="data:image/png;base64,{b64encode(png()).decode()}">').pages[0].images
    assert "base64" not in caplog.text

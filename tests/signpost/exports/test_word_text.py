"""HTML written to a Word file keeps its structure, and reads back the same."""

from base64 import b64encode
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from docx import Document
from PIL import Image

from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Bullets, Outline, Paragraph, Table
from signpost.exports.page_text import prepare_text
from signpost.word.reader import read_word

pytestmark = pytest.mark.everyday


def write(*parts):
    return to_docx.render(Outline("Strategy", "", parts, "Draft."), Letterhead("Anytown"))


def open_html(html):
    return Document(BytesIO(write(prepare_text(html))))


def read_back(html):
    soup = BeautifulSoup(read_word(write(prepare_text(html))).html, "html.parser")
    for each in soup.select(".title, .status"):
        each.decompose()
    return soup


@pytest.mark.parametrize(
    "html",
    [
        "<h2>1. Aims</h2><h3>Early help</h3><h4>At home</h4>",
        "<p><b>Bold</b> <i>italic</i> m<sup>2</sup> CO<sub>2</sub> <s>gone</s><br/>1 &lt; 2</p>",
        '<p><a href="https://example.org/?a=1&amp;b=2">Our <b>site</b></a> or <a href="tel:01632960000">call</a></p>',
        "<p>4.2 The board will:</p><p>(a) listen</p><p><b>4.3 In bold</b></p>",
        "<ul><li>One<ul><li>Two<ol><li>Three</li></ol></li></ul></li><li>Four</li></ul>",
        "<ol><li>One<ol><li>Inner</li></ol></li><li>Two<ol><li>Inner</li></ol></li></ol><p>Then</p><ol><li>One</li></ol>",
        '<div class="callout"><p>Note</p><p>Well</p></div><blockquote><p>Listen</p></blockquote>',
    ],
)
def test_text_reads_back_unchanged(html):
    assert str(read_back(html)) == html


def test_tables_keep_merged_cells_and_gain_no_caption_or_headings():
    first, second = read_back(
        '<table><caption>Costs</caption><tr><th colspan="2">Year</th></tr>'
        '<tr><td rowspan="2"><p>A</p><p>B</p></td><td><ul><li>C</li></ul></td></tr><tr><td>D</td></tr></table>'
        "<table><tr><td>E</td><td>F</td></tr><tr><td>G</td></tr></table>"
    ).find_all("table")

    assert (first.caption.text, first.th["colspan"], first.td["rowspan"], first.li.text) == ("Costs", "2", "2", "C")
    assert [each.text for each in first.td.find_all("p")] == ["A", "B"]
    assert (second.text, second.th) == ("EFG", None)


def test_a_picture_keeps_its_alt_text_and_caption():
    Image.new("RGB", (1600, 100)).save(png := BytesIO(), "PNG")
    source = f"data:image/png;base64,{b64encode(png.getvalue()).decode()}"
    html = f'<figure><p><img src="{source}" alt="A kite"></p><figcaption>Summer</figcaption></figure>'

    figure = read_back(html).figure

    assert (figure.img["alt"], figure.figcaption.text) == ("A kite", "Summer")
    assert open_html(html).inline_shapes[0].width.mm == pytest.approx(166, abs=1)


def test_paragraph_numbers_hang_in_the_margin():
    *_, numbered, ordinary = open_html("<p>4.2 The board</p><p>1.5 million pupils</p>").paragraphs

    assert (numbered.text, ordinary.text) == ("4.2\tThe board", "1.5 million pupils")
    assert numbered.style.paragraph_format.first_line_indent < 0


def test_links_work_away_from_the_site(settings):
    html = '<h2>Aims</h2><p><a href="/help/">a</a> <a href="#aims">b</a> <a href="file:///c:/notes">c</a></p>'

    file = open_html(html)

    links = [(each.address, each.fragment) for each in file.paragraphs[-1].hyperlinks]
    assert links == [(f"{settings.SITE_URL}/help/", ""), ("", "aims")]
    assert file.element.xpath("//w:bookmarkStart/@w:name") == ["aims"]


def test_columns_are_as_wide_as_their_text_needs():
    table = Table("Actions", ("No.", "Action", "Due"), (("1", "Write to every school. " * 9, "September"),))

    number, action, due = (each.width.mm for each in Document(BytesIO(write(table))).tables[0].columns)

    assert number < 20 < due < 100 < action


def test_plain_text_is_not_read_as_html():
    text = "<b>A &amp; B</b>"

    file = Document(BytesIO(write(Paragraph(text), Bullets((text,)), Table(text, (text,), ((text,),)))))

    assert file.element.xpath("//w:t/text()").count(text) == 5

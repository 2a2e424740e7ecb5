"""The Word reader keeps what a reader of the document sees, and names what it cannot keep."""

from base64 import b64decode
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from PIL import Image

from signpost.errors import error_codes
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.word.reader import find_unprinted, read_word
from tests.factories.files import located_photo
from tests.factories.word import (
    bold,
    cell,
    definition,
    drawing,
    field_start,
    field_step,
    in_list,
    level,
    p,
    picture,
    run,
    style,
    table,
    word_file,
)

pytestmark = pytest.mark.everyday

END = field_step("end")


def read(*body, **parts):
    document = read_word(word_file(*body, **parts))
    return document.html, error_codes(document.notices)


def test_headings_start_at_the_top_level_whatever_their_style():
    styles = style("Section", '<w:pPr><w:outlineLvl w:val="1"/></w:pPr>')
    assert read(p("A", style="Section"), p("B", style="H4"), styles=styles) == ("<h2>A</h2><h3>B</h3>", [])


def test_templates_own_heading_styles_are_recognised_by_name():
    styles = style("A", name="Report Heading") + style("B", name="Report Sub-heading")
    assert read(p("A", style="A"), p("B", style="B"), styles=styles)[0] == "<h2>A</h2><h3>B</h3>"


def test_numbered_sentence_in_a_heading_style_is_text():
    body = p("The board met twice.", style="H2", properties=in_list())
    assert read(body, numbering=definition(level(0, "%1"))) == ("<p>1 The board met twice.</p>", ["long_heading"])


def test_bullets_nest_from_their_first_level():
    numbering = definition(level(1, "o", "bullet"), level(2, "-", "bullet"))
    body = (p(text, properties=in_list(1, depth)) for text, depth in zip("abc", (1, 2, 1), strict=True))
    assert read(*body, numbering=numbering)[0] == "<ul><li>a<ul><li>b</li></ul></li><li>c</li></ul>"


def test_deletions_hidden_text_and_comments_are_left_out_and_named():
    body = p(
        "Wait ",
        f"<w:del>{run('20')}</w:del><w:ins>{run('12')}</w:ins><w:moveFrom>{run('moved')}</w:moveFrom>",
        run("secret", "<w:vanish/>"),
        '<w:r><w:commentReference w:id="1"/></w:r>',
        properties="<w:rPr><w:del/></w:rPr>",
    )
    styles = style("Guidance", "<w:rPr><w:vanish/></w:rPr>")
    assert read(body, p(" weeks"), p("secret", style="Guidance"), styles=styles, header=p("Draft")) == (
        "<p>Wait 12 weeks</p>",
        ["tracked_changes", "comments", "hidden_text", "headers"],
    )


def test_unprinted_content_includes_hidden_styles_but_not_empty_paragraphs():
    hidden = "<w:rPr><w:vanish/></w:rPr>"
    assert find_unprinted(word_file(p("Note", style="Guide"), styles=style("Guide", hidden))) == ["hidden text"]
    assert find_unprinted(word_file(p(properties=hidden))) == []


def test_contents_table_goes_with_its_title():
    entry = p(field_start("TOC \\o"), "Aims", field_start("PAGEREF a"), "2", END)
    assert read(bold("Contents"), entry, p("Costs 3"), p(END, "Text")) == ("<p>Text</p>", ["contents"])


def test_fields_and_symbols_show_their_values():
    choices = '<w:ffData><w:ddList><w:result w:val="1"/><w:listEntry w:val="Yes"/><w:listEntry w:val="No"/></w:ddList></w:ffData>'
    body = (
        p("See ", f'<w:fldSimple w:instr="REF a">{run("4.2")}</w:fldSimple>'),
        p(field_start("FORMDROPDOWN", choices), END, run("ü", '<w:rFonts w:ascii="Wingdings"/>')),
        p(field_start('HYPERLINK "tel:111" \\o "Call"'), "111", END),
    )
    assert read(*body) == ('<p>See 4.2</p><p>No✓</p><p><a href="tel:111">111</a></p>', [])


@pytest.mark.parametrize("link", ["javascript:alert(1)", "file:///H:/plan.docx", "data:text/html,x"])
def test_text_stays_text_and_only_web_links_are_kept(link):
    body = p(f'<w:hyperlink r:id="link">{run("<b>")}</w:hyperlink>')
    assert read(body, link=link) == ("<p>&lt;b&gt;</p>", ["link"])


def test_footnotes_are_listed_with_their_own_links():
    link = f'<w:hyperlink r:id="link">{run("DfE")}</w:hyperlink>'
    notes = f'<w:footnote w:id="6">{p("Unused")}</w:footnote><w:footnote w:id="7">{p(link)}</w:footnote>'
    assert read(p("Up", '<w:r><w:footnoteReference w:id="7"/></w:r>'), footnotes=notes)[0] == (
        '<p>Up[1]</p><h2>Footnotes</h2><p>[1] <a href="https://example.org/note">DfE</a></p>'
    )


def test_text_box_appears_once():
    box = drawing(f"<w:txbxContent>{p('Boxed')}</w:txbxContent>")
    both = f"<mc:AlternateContent><mc:Choice>{box}</mc:Choice><mc:Fallback>{box}</mc:Fallback></mc:AlternateContent>"
    assert read(p("A", both)) == ('<p>A</p><div class="callout"><p>Boxed</p></div>', ["text_box"])


def test_table_keeps_its_caption_headings_and_merged_cells():
    body = table(
        [cell(bold("Waits"), '<w:gridSpan w:val="2"/>')],
        [cell("Speech", '<w:vMerge w:val="restart"/>'), "1"],
        [cell("", "<w:vMerge/>"), "2"],
    )
    assert read(p("Table 1", style="Caption"), body)[0].replace("<p>", "").replace("</p>", "") == (
        '<table><caption>Table 1</caption><thead><tr><th colspan="2">Waits</th></tr></thead>'
        '<tbody><tr><td rowspan="2">Speech</td><td>1</td></tr><tr><td>2</td></tr></tbody></table>'
    )


def test_heic_picture_becomes_an_upright_jpeg():
    html, _ = read(p(picture("A garden")), image=located_photo("HEIF", orientation=6))
    image = Image.open(BytesIO(b64decode(BeautifulSoup(html, "html.parser").img["src"].partition(",")[2])))
    assert (image.format, image.size, dict(image.getexif())) == ("JPEG", (40, 60), {})


@pytest.mark.parametrize(("size", "is_kept"), [(500, True), (200_000, False)])
def test_picture_keeps_a_colour_profile_of_ordinary_size(size, is_kept):
    html, _ = read(p(picture("A garden")), image=located_photo("JPEG", icc_profile=bytes(size)))
    image = Image.open(BytesIO(b64decode(BeautifulSoup(html, "html.parser").img["src"].partition(",")[2])))
    assert ("icc_profile" in image.info) is is_kept


def test_picture_is_cropped_and_guessed_alt_text_is_dropped():
    body = p(picture("A dog\n\nDescription automatically generated", '<a:srcRect l="25000" b="50000"/>'))
    figure = BeautifulSoup(read(body, p("Figure 1", style="Caption"))[0], "html.parser").figure
    assert Image.open(BytesIO(b64decode(figure.img["src"].partition(",")[2]))).size == (60, 20)
    assert (figure.img["alt"], figure.figcaption.text) == ("", "Figure 1")


@pytest.mark.parametrize(
    ("content", "code"),
    [
        (drawing("<a:chart/>"), "chart"),
        ("<m:oMath/>", "equation"),
        ("<w:r><w:object/></w:r>", "file"),
        (picture(), "picture"),
    ],
    ids=lambda value: value[:8],
)
def test_content_that_cannot_be_shown_is_named_with_its_place(content, code):
    document = read_word(word_file(p("Demand rose"), p(content), image=b"not a picture"))
    assert error_codes(document.notices) == [code]
    assert "Demand rose" in document.notices[0]
    assert 'class="left-out"' in document.html


UNREADABLE = {
    "pdf": b"%PDF-1.7",
    "old_format": b"\xd0\xcf\x11\xe0",
    "encrypted": b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"),
    "not_word": b"{\\rtf1}",
    "damaged": word_file(p("x"))[:300],
    "too_much_text": word_file("<w:p/>" * (limits.MAX_WORD_PARAGRAPHS + 1)),
    "too_many_pictures": word_file(p(picture()) * (limits.MAX_WORD_PICTURES + 1)),
}


@pytest.mark.parametrize("code", UNREADABLE)
def test_unreadable_file_says_why(code):
    with pytest.raises(UnreadableInputError) as raised:
        read_word(UNREADABLE[code])
    assert raised.value.code == code


def test_empty_cells_and_runs_count_towards_the_limits():
    cells, runs = "<w:tc/>" * (limits.MAX_WORD_PARAGRAPHS + 1), "<w:r/>" * (limits.MAX_WORD_PARAGRAPH_RUNS + 1)
    for xml in (f"<w:tbl><w:tr>{cells}</w:tr></w:tbl>", f"<w:p>{runs}</w:p>"):
        with pytest.raises(UnreadableInputError) as raised:
            read_word(word_file(xml))
        assert raised.value.code == "too_much_text"

"""Set the paper size, and add to the header and footer without removing anything of the council's."""

import re
from io import BytesIO

from docx.document import Document as WordFile
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.shared import Emu, Mm
from docx.text.paragraph import Paragraph

from signpost.exports.word.elements import Element, make, remove_all
from signpost.exports.word.styles import Styles
from signpost.word.elements import parse_points

A4 = Mm(210), Mm(297)
MARGIN = Mm(22)
_LOGO_WIDTH = Mm(50)
_LOGO_HEIGHT = Mm(12)
CONTENT = ".//w:t[normalize-space()] | .//w:drawing | .//w:pict | .//w:object | .//w:instrText | .//w:fldSimple"


def set_paper(document: WordFile) -> int:
    """Make every section A4, and return the width of the last one's text in twentieths of a point."""
    _round_lengths(document)
    for section in document.sections:
        is_landscape = (section.page_width or 0) > (section.page_height or 0)
        section.page_width, section.page_height = reversed(A4) if is_landscape else A4
    last: Element = document.sections[-1]
    for side in ("left_margin", "right_margin", "top_margin", "bottom_margin"):
        if getattr(last, side) is None:
            setattr(last, side, MARGIN)
    return int(last.page_width.twips - last.left_margin.twips - last.right_margin.twips)


def _round_lengths(document: WordFile) -> None:
    """Google Docs writes margins such as "1133.8582677165355", which python-docx cannot read."""
    for length in document.element.xpath("//w:pgMar/@* | //w:pgSz/@w:w | //w:pgSz/@w:h"):
        twips = round(parse_points(length) * 20)
        length.getparent().set(length.attrname, str(twips))


def fill_margins(document: WordFile, styles: Styles, *, name: str, marking: str, logo: bytes = b"") -> None:
    """Put `marking` on every page, `logo` and `name` in an empty header, and page numbers if there are none."""
    section = document.sections[-1]
    pairs: list[tuple[Element, Element]] = [(section.header, section.footer)]
    if section.different_first_page_header_footer:
        pairs.append((section.first_page_header, section.first_page_footer))
    if document.settings.odd_and_even_pages_header_footer:
        pairs.append((section.even_page_header, section.even_page_footer))
    has_header = any(header.part.element.xpath(CONTENT) for header, _ in pairs)
    is_numbered = any(map(_has_page_number, pairs[0]))
    for header, footer in pairs:
        if logo and not has_header:
            _add_logo(_add_line(header, styles.get_id("Header")), logo, f"{name} logo")
        if name and not has_header:
            _add_line(header, styles.get_id("Header")).add_run(name)
        if marking:
            _add_line(header, styles.get_id("Header")).add_run(marking).bold = True
        if not (is_numbered or _has_page_number(header) or _has_page_number(footer)):
            line = _add_line(footer, styles.get_id("Footer"))
            line.alignment = WD_ALIGN_PARAGRAPH.RIGHT
            for text, field in (("Page ", "PAGE"), (" of ", "NUMPAGES")):
                line.add_run(text)
                line._p.append(make("fldSimple", line.add_run("1").element, instr=field))


def _add_logo(line: Paragraph, logo: bytes, alt: str) -> None:
    picture = line.add_run().add_picture(BytesIO(logo))
    scale = min(_LOGO_WIDTH / picture.width, _LOGO_HEIGHT / picture.height)
    picture.width = Emu(round(picture.width * scale))
    picture.height = Emu(round(picture.height * scale))
    picture._inline.docPr.set("descr", alt)


def _has_page_number(margin: Element) -> bool:
    fields = margin.part.element.xpath(".//w:instrText/text() | .//w:fldSimple/@w:instr")
    return any(re.match(r"\s*PAGE\b", field, re.IGNORECASE) for field in fields)


def _add_line(margin: Element, style_id: str) -> Paragraph:
    if not margin.part.element.xpath(CONTENT):
        remove_all(margin.part.element, "w:p[not(w:pPr/w:pBdr)]")
    line: Paragraph = margin.add_paragraph()
    line._p.style = style_id
    return line

"""Render an outline as a Word file with real headings and tables, using the council's template if it has one.

Word saves only the styles that a file uses, so any that the template lacks are copied from the default template."""

from base64 import b64decode
from copy import deepcopy
from io import BytesIO
from pathlib import Path
from zipfile import BadZipFile

from bs4 import BeautifulSoup, Tag
from django.conf import settings
from docx import Document
from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Cm, Emu

from signpost.exports.control_characters import strip_control_characters
from signpost.exports.letterhead import InvalidTemplateError, Letterhead
from signpost.exports.outline import Bullets, Heading, Image, Outline, Paragraph, Part, PinnedText, Table, map_text
from signpost.photos.location import remove_location

IMAGE_WIDTH = Cm(8)
MAX_IMAGE_SIZE = Cm(15)
NUMBER_WIDTH = Cm(1.25)


def add_missing_styles(template: WordFile) -> WordFile:
    """Copy the default styles that the template lacks into it. Its own styles are unchanged."""
    plain = Document()
    existing = {style.name for style in template.styles} | {style.style_id for style in template.styles}
    for style in plain.styles:
        if style.name not in existing and style.style_id not in existing:
            copied = deepcopy(style.element)
            for number in copied.iter(qn("w:numId")):
                number.set(qn("w:val"), str(_copy_numbering(template, plain, int(number.get(qn("w:val"))))))
            template.styles.element.append(copied)
    return template


def _copy_numbering(template: WordFile, plain: WordFile, number: int) -> int:
    """Copy a numbering definition from the default document to the template, and return its ID there."""
    source = plain.part.numbering_part.element
    if not any(each.reltype == RELATIONSHIP_TYPE.NUMBERING for each in template.part.rels.values()):
        template.part.relate_to(Document().part.numbering_part, RELATIONSHIP_TYPE.NUMBERING)
        return number
    target = template.part.numbering_part.element
    abstract_id = source.num_having_numId(number).abstractNumId.val
    (definition,) = (
        each for each in source.iter(qn("w:abstractNum")) if each.get(qn("w:abstractNumId")) == str(abstract_id)
    )
    definition, used_ids = (
        deepcopy(definition),
        [int(each.get(qn("w:abstractNumId"))) for each in target.iter(qn("w:abstractNum"))],
    )
    definition.set(qn("w:abstractNumId"), str(max(used_ids, default=-1) + 1))
    target.insert(len(used_ids), definition)
    return int(target.add_num(int(definition.get(qn("w:abstractNumId")))).numId)


# In DATA_DIR: a Word file whose styles, header and footer are the council's.
TEMPLATE = "template.docx"


def render(outline: Outline, letterhead: Letterhead) -> bytes:
    """Return the bytes of a .docx file. Raise InvalidTemplateError if the council's template is unusable."""
    outline, word = map_text(outline, strip_control_characters), _new_document()
    word.core_properties.title = f"{outline.title}: {outline.subtitle}"
    word.core_properties.author = letterhead.name
    word.core_properties.language = "en-GB"
    if letterhead.name:
        word.sections[0].header.paragraphs[0].text = letterhead.name
    if letterhead.mark:
        word.add_paragraph(letterhead.mark, style="Intense Quote")
    word.add_heading(outline.title, level=1)
    word.add_paragraph(outline.subtitle, style="Subtitle")
    if outline.standing:
        word.add_paragraph().add_run(outline.standing).bold = True
    for part in outline.printed_parts:
        _add(word, part)
    file = BytesIO()
    word.save(file)
    return file.getvalue()


def _new_document() -> WordFile:
    template = Path(settings.DATA_DIR) / TEMPLATE
    if not template.exists():
        return Document()
    try:
        return add_missing_styles(Document(BytesIO(remove_location(template.read_bytes()))))
    except (BadZipFile, KeyError, ValueError) as error:
        raise InvalidTemplateError(
            f"{TEMPLATE} is not a Word file. Save it as .docx and put it there again."
        ) from error


def _add(document: WordFile, part: Part) -> None:
    match part:
        case Heading(text, level):
            document.add_heading(text, level=level)
        case Paragraph():
            _add_paragraph(document, part)
        case Bullets(items, is_numbered=True):
            _add_numbered_list(document, items)
        case Bullets(items):
            for each in items:
                document.add_paragraph(each, style="List Bullet")
        case Image():
            _add_image(document, part)
        case Table():
            _add_table(document, part)
        case PinnedText(html):
            _add_html(document, html)


def _add_paragraph(document: WordFile, part: Paragraph) -> None:
    paragraph = document.add_paragraph()
    if part.number:
        paragraph.paragraph_format.left_indent = NUMBER_WIDTH
        paragraph.paragraph_format.first_line_indent = -NUMBER_WIDTH
        paragraph.add_run(f"{part.number}\t")
    if part.label:
        paragraph.add_run(f"{part.label}: ").bold = True
    paragraph.add_run(part.text)


def _add_numbered_list(document: WordFile, items: tuple[str, ...]) -> None:
    numbering = _restart_numbering(document, "List Number", "1")
    for item in items:
        paragraph = document.add_paragraph(item, style="List Number")
        if numbering:
            paragraph._p.get_or_add_pPr().get_or_add_numPr().get_or_add_numId().val = numbering


def _add_image(document: WordFile, image: Image) -> None:
    picture = document.add_picture(BytesIO(image.png), width=IMAGE_WIDTH)
    # python-docx has no API for alternative text.
    picture._inline.docPr.set("descr", image.alt)
    if image.caption:
        document.add_paragraph(image.caption, style="Caption")


def _add_table(document: WordFile, table: Table) -> None:
    document.add_paragraph(table.caption, style="Caption")
    grid = document.add_table(rows=1, cols=len(table.columns), style="Table Grid")
    for cell, column in zip(grid.rows[0].cells, table.columns, strict=True):
        cell.text = ""
        cell.paragraphs[0].add_run(column).bold = True
    # Mark the header row, so that it repeats on each page and screen readers announce it.
    grid.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    for row in table.rows:
        for cell, text in zip(grid.add_row().cells, row, strict=True):
            cell.text = text


# Stands in for <br>, since newlines in HTML source are only whitespace.
_LINE_BREAK = "\v"
_LISTS = {"ul": "List Bullet", "ol": "List Number"}
_STYLES = {"blockquote": "Quote", "figcaption": "Caption"}
# Deeper lists look like the third level.
_MAX_LIST_DEPTH = 3


def _add_html(document: WordFile, html: str) -> None:
    """Add a snapshot's HTML, with its headings one level below the paper's own."""
    numbering_ids: dict[int, int | None] = {}
    for block in _parse_blocks(html):
        text = _own_text(block)
        if block.name == "table":
            _add_html_table(document, block)
        elif block.name == "img":
            _add_embedded_image(document, block)
        elif block.name == "summary":
            document.add_paragraph().add_run(text).bold = True
        elif text and block.name.startswith("h"):
            document.add_heading(text, level=min(int(block.name[1]) + 1, 4))
        elif text and block.name == "li":
            _add_list_item(document, block, text, numbering_ids)
        elif text and not (block.name == "p" and block.find_parent(["li", "blockquote"])):
            document.add_paragraph(text, style=_STYLES.get(block.name))


def _parse_blocks(html: str) -> list[Tag]:
    soup = BeautifulSoup(html, "html.parser")
    for each in soup.find_all("br"):
        each.replace_with(_LINE_BREAK)
    for warning in soup.select(".govuk-warning-text"):
        for paragraph in warning.select("p, li", limit=1):
            paragraph.insert(0, "Warning: ")
    # A step or a quotation becomes one Word paragraph, with a line for each of its own.
    for paragraph in soup.select("li > p, blockquote > p"):
        paragraph.append(_LINE_BREAK)
    blocks = soup.select("h1, h2, h3, h4, p, li, blockquote, table, img, figcaption, summary")
    return [block for block in blocks if not block.find_parent("table")]


def _add_html_table(document: WordFile, table: Tag) -> None:
    rows = [
        [" ".join(cell.get_text(" ").split()) for cell in row.find_all(["th", "td"])] for row in table.find_all("tr")
    ]
    if width := max(map(len, rows), default=0):
        padded = [tuple(row + [""] * (width - len(row))) for row in rows]
        caption = table.find("caption")
        _add_table(document, Table(caption.get_text() if caption else "Table", padded[0], tuple(padded[1:])))


def _add_embedded_image(document: WordFile, image: Tag) -> None:
    """Add an image from a data URL, reduced if necessary to fit the page."""
    picture = document.add_picture(BytesIO(b64decode(str(image["src"]).partition(",")[2])))
    scale = min(1, MAX_IMAGE_SIZE / max(picture.width, picture.height))
    picture.width, picture.height = Emu(int(picture.width * scale)), Emu(int(picture.height * scale))
    picture._inline.docPr.set("descr", str(image.get("alt", "")))


def _add_list_item(document: WordFile, line: Tag, text: str, numbering_ids: dict[int, int | None]) -> None:
    """Add a bulleted or numbered item.

    `numbering_ids` gives each ordered list its own Word numbering, which would otherwise continue from the last
    list.
    """
    parents = line.find_parents(list(_LISTS))
    depth = min(len(parents), _MAX_LIST_DEPTH)
    kind = parents[0].name if parents else "ul"
    style = f"{_LISTS[kind]} {depth}" if depth > 1 else _LISTS[kind]
    paragraph = document.add_paragraph(text, style=style)
    if kind == "ol":
        if id(parents[0]) not in numbering_ids:
            numbering_ids[id(parents[0])] = _restart_numbering(document, style, str(parents[0].get("start")))
        if number := numbering_ids[id(parents[0])]:
            paragraph._p.get_or_add_pPr().get_or_add_numPr().get_or_add_numId().val = number


def _restart_numbering(document: WordFile, style: str, start: str) -> int | None:
    """Return the ID of a new numbering that starts at `start`, or None if the council's style has no numbering."""
    num_ids = document.styles[style].element.xpath("w:pPr/w:numPr/w:numId/@w:val")
    if not num_ids:
        return None
    numbering = document.part.numbering_part.element
    own = numbering.add_num(numbering.num_having_numId(int(num_ids[0])).abstractNumId.val)
    own.add_lvlOverride(ilvl=0).add_startOverride(int(start) if start.isdecimal() else 1)
    return int(own.numId)


def _own_text(block: Tag) -> str:
    """Return a block's text with its line breaks, without nested lists, whose items are added separately."""
    own = "".join(each.get_text() for each in block.children if getattr(each, "name", None) not in ("ul", "ol"))
    return "\n".join(" ".join(line.split()) for line in own.split(_LINE_BREAK)).strip()

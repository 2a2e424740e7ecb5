"""Render an outline as a Word file with real headings and tables, using the council's template if it has one.

Word saves only the styles that a file uses, so any that the template lacks are copied from the default template."""

from base64 import b64decode
from copy import deepcopy
from io import BytesIO
from pathlib import Path

from bs4 import BeautifulSoup, Tag
from django.conf import settings
from docx import Document
from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.exceptions import PackageNotFoundError
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Cm, Emu

from governance.exports.letterhead import Letterhead
from governance.exports.outline import Bullets, Heading, Image, Outline, Paragraph, Part, PinnedText, Table, with_texts
from governance.lib.csv_export import without_unseen

IMAGE_WIDTH = Cm(8)
MAX_IMAGE_SIZE = Cm(15)
NUMBER_WIDTH = Cm(1.25)


def completed(template: WordFile) -> WordFile:
    """The template with every usual style. What it says of a style stands."""
    plain = Document()
    held = {style.name for style in template.styles} | {style.style_id for style in template.styles}
    for style in plain.styles:
        if style.name not in held and style.style_id not in held:
            brought = deepcopy(style.element)
            for number in brought.iter(qn("w:numId")):
                number.set(qn("w:val"), str(_numbering(template, plain, int(number.get(qn("w:val"))))))
            template.styles.element.append(brought)
    return template


def _numbering(template: WordFile, plain: WordFile, number: int) -> int:
    """The number under which the template has the bullets or figures that a style of the plain one counts with."""
    theirs = plain.part.numbering_part.element
    if not any(each.reltype == RELATIONSHIP_TYPE.NUMBERING for each in template.part.rels.values()):
        template.part.relate_to(Document().part.numbering_part, RELATIONSHIP_TYPE.NUMBERING)
        return number
    ours = template.part.numbering_part.element
    kept_as = theirs.num_having_numId(number).abstractNumId.val
    (drawn,) = (each for each in theirs.iter(qn("w:abstractNum")) if each.get(qn("w:abstractNumId")) == str(kept_as))
    drawn, taken = deepcopy(drawn), [int(each.get(qn("w:abstractNumId"))) for each in ours.iter(qn("w:abstractNum"))]
    drawn.set(qn("w:abstractNumId"), str(max(taken, default=-1) + 1))
    ours.insert(len(taken), drawn)
    return int(ours.add_num(int(drawn.get(qn("w:abstractNumId")))).numId)


# In DATA_DIR: a Word file whose styles, header and footer are the council's.
TEMPLATE = "template.docx"


class BadTemplate(ValueError):
    """The council's template is no Word file; says what to do."""


def written(outline: Outline, letterhead: Letterhead) -> bytes:
    """The bytes of a .docx file. Raises BadTemplate."""
    outline, word = with_texts(outline, without_unseen), _begun()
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
    for part in outline.parts:
        _add(word, part)
    file = BytesIO()
    word.save(file)
    return file.getvalue()


def _begun() -> WordFile:
    template = Path(settings.DATA_DIR) / TEMPLATE
    if not template.exists():
        return Document()
    try:
        return completed(Document(str(template)))
    except (PackageNotFoundError, KeyError, ValueError) as error:
        raise BadTemplate(f"{TEMPLATE} is not a Word file. Save it as .docx and put it there again.") from error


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
    numbering = _a_list_of_its_own(document, "List Number", "1")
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
    # A heading row that repeats on each page, and that a screen reader tells as such.
    grid.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    for row in table.rows:
        for cell, text in zip(grid.add_row().cells, row, strict=True):
            cell.text = text


# In HTML a line ends where it says so, never where its source does.
_LINE_BREAK = "\v"
_LISTS = {"ul": "List Bullet", "ol": "List Number"}
_STYLES = {"blockquote": "Quote", "figcaption": "Caption"}
# Deeper lists look like the third level.
_DEEPEST = 3


def _add_html(document: WordFile, html: str) -> None:
    """Add a snapshot's HTML, with its headings one level below the paper's own."""
    counted: dict[int, int | None] = {}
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
            _add_line_of_list(document, block, text, counted)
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


def _add_line_of_list(document: WordFile, line: Tag, text: str, counted: dict[int, int | None]) -> None:
    """A line with its bullet, or its number in the list that it is of. `counted`: how Word calls each numbered list, which
    else would go on counting where the last one ended."""
    around = line.find_parents(list(_LISTS))
    depth = min(len(around), _DEEPEST)
    kind = around[0].name if around else "ul"
    style = f"{_LISTS[kind]} {depth}" if depth > 1 else _LISTS[kind]
    paragraph = document.add_paragraph(text, style=style)
    if kind == "ol":
        if id(around[0]) not in counted:
            counted[id(around[0])] = _a_list_of_its_own(document, style, str(around[0].get("start")))
        if number := counted[id(around[0])]:
            paragraph._p.get_or_add_pPr().get_or_add_numPr().get_or_add_numId().val = number


def _a_list_of_its_own(document: WordFile, style: str, start: str) -> int | None:
    """One that counts as the style does, from its first number; None where the council's own style counts otherwise."""
    counts = document.styles[style].element.xpath("w:pPr/w:numPr/w:numId/@w:val")
    if not counts:
        return None
    numbering = document.part.numbering_part.element
    own = numbering.add_num(numbering.num_having_numId(int(counts[0])).abstractNumId.val)
    own.add_lvlOverride(ilvl=0).add_startOverride(int(start) if start.isdecimal() else 1)
    return int(own.numId)


def _own_text(block: Tag) -> str:
    """The words of a block in its lines, without those of a list inside it, whose lines come by themselves."""
    own = "".join(each.get_text() for each in block.children if getattr(each, "name", None) not in ("ul", "ol"))
    return "\n".join(" ".join(line.split()) for line in own.split(_LINE_BREAK)).strip()

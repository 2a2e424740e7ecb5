"""Convert a Word file to HTML. Mammoth does the conversion, after the XML is rewritten to keep what it would lose."""

import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from xml.etree.ElementTree import ParseError
from zipfile import BadZipFile, ZipFile

import mammoth
from django.utils.html import format_html
from lxml import etree

from signpost.errors import error_codes
from signpost.exports.direction import add_directions
from signpost.hidden_content.embedded import find_embedded_files
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.tables.html_grid import MAX_SPAN
from signpost.word.appearance.concealed import read_page
from signpost.word.appearance.legibility import Page
from signpost.word.appearance.statuses import name_statuses
from signpost.word.drawings import DrawingReader
from signpost.word.elements import Element, find, find_all, get_text, get_value, is_on, make, remove_all, replace
from signpost.word.notes import append_notes
from signpost.word.notices import Notices
from signpost.word.numbering import Numbering
from signpost.word.package import Package
from signpost.word.paragraphs import STYLE_MAP, ParagraphWriter
from signpost.word.pictures import has_cropped_picture
from signpost.word.placeholders import Placeholders
from signpost.word.styles import Styles
from signpost.word.tidy import tidy, trim_spaces
from signpost.word.visible_text import reduce_to_visible

SHADED = "w:tcPr/w:shd[@w:fill != 'auto' and translate(@w:fill, 'f', 'F') != 'FFFFFF']"
_PLAIN_TEXT = ".//w:r[normalize-space(w:t)][not(w:rPr/w:b)]"
# What the ZIP, XML and Word libraries raise for a damaged file.
_PARSE_ERRORS = (
    BadZipFile,
    zlib.error,
    EOFError,
    etree.XMLSyntaxError,
    LookupError,
    ValueError,
    TypeError,
    RuntimeError,
)
_RELATIONSHIPS = "{http://schemas.openxmlformats.org/package/2006/relationships}"
_IDENTIFIER = "{http://purl.org/dc/elements/1.1/}identifier"
# By the code of the notice.
_UNPRINTED = {
    "comments": "comments",
    "tracked_changes": "tracked changes",
    "hidden_text": "hidden text",
    "blacked_out": "blacked-out text",
    "invisible_text": "hidden text in the same colour as its background",
    "covered_text": "a shape covering text",
    "covered_picture": "a shape covering part of a picture",
}
_COLOURED_TEXT = (
    ".//w:r[w:t][not(parent::w:hyperlink)]/w:rPr"
    "[w:highlight[@w:val != 'none'] or w:u[@w:val != 'none'] or w:color[@w:val != 'auto' and @w:val != '000000']]"
)


@dataclass(frozen=True, slots=True)
class WordDocument:
    """A document as sanitised HTML with embedded pictures, and sentences that name what was left out or changed.

    `p.title` is the title, and `p.left-out` marks where something could not be shown. In a file that Signpost wrote,
    `p.summary` and `p.status` are its front matter, and `div[data-block]` holds a block that Word cannot edit.
    `data-part` names a strategy's cover, priorities, key figures, foreword and the foreword's author.
    `identifier` comes from the file's properties.
    """

    html: str
    notices: list[str]
    identifier: str


def read_word(data: bytes) -> WordDocument:
    """Raises UnreadableInputError, with advice for the user, if the file cannot be read."""
    try:
        return _read(Package(data))
    except UnreadableInputError:
        raise
    except LimitError as error:
        raise UnreadableInputError(f"This file {error}. Make it smaller, or split it.", code=error.code) from error
    except _PARSE_ERRORS as error:
        raise UnreadableInputError(
            "This file is damaged or incomplete. Open it in Word and save a new copy.", code="damaged"
        ) from error


def find_unprinted(data: bytes) -> list[str] | None:
    """Name the kinds of content that the file holds but does not show, or return None if it is unreadable."""
    notices = Notices()
    try:
        package = Package(data)
        styles = Styles(package.read_first("styles"))
        margins = package.read_all("header") + package.read_all("footer")
        page = read_page(package, styles, margins)
        for part in (package.body, *package.read_all("footnotes"), *package.read_all("endnotes")):
            reduce_to_visible(part, styles, notices, page)
        _reduce_margins(margins, styles, notices, page)
        is_cropped = has_cropped_picture(package.body)
        embedded = find_embedded_files(package.archive)
    except (LimitError, ParseError, *_PARSE_ERRORS):
        return None
    codes = error_codes(notices.as_list())
    found = [name for code, name in _UNPRINTED.items() if code in codes]
    if is_cropped:
        found.append("the cropped-off part of a picture")
    return found + embedded


def iter_paragraph_texts(data: bytes) -> Iterator[str]:
    """Yield the visible text of each paragraph, without reading the pictures."""
    package = Package(data)
    styles = Styles(package.read_first("styles"))
    page = read_page(package, styles, package.read_all("header") + package.read_all("footer"))
    reduce_to_visible(package.body, styles, Notices(), page)
    for paragraph in find_all(package.body, ".//w:p[not(ancestor::w:p)]"):
        pieces = find_all(paragraph, ".//w:t | .//w:tab | .//w:br | .//w:noBreakHyphen | .//w:p")
        yield "".join(piece.text or " " for piece in pieces)


def _reduce_margins(margins: list[Element], styles: Styles, notices: Notices, page: Page) -> None:
    """Reduce headers and footers. Their artwork is layered by design, and white text is usually on top of it."""
    for part in margins:
        own = Notices()
        has_artwork = bool(find_all(part, ".//wp:anchor | .//w:pict"))
        reduce_to_visible(part, styles, own, page)
        for code in error_codes(own.as_list()):
            if not (has_artwork and code in ("invisible_text", "covered_picture")):
                notices.add(code)


def _read(package: Package) -> WordDocument:
    body = package.body
    styles = Styles(package.read_first("styles"))
    notices = Notices()
    placeholders = Placeholders()
    if len(find_all(body, ".//w:p")) + len(find_all(body, ".//w:tc[not(w:p)]")) > limits.MAX_WORD_PARAGRAPHS:
        raise LimitError(f"has more than {limits.MAX_WORD_PARAGRAPHS:,} paragraphs and cells", code="too_much_text")
    if find_all(body, f".//w:p[count(.//w:r) > {limits.MAX_WORD_PARAGRAPH_RUNS}]"):
        raise LimitError("has a paragraph with too many changes of formatting", code="too_much_text")
    margins = package.read_all("header") + package.read_all("footer")
    page = read_page(package, styles, margins)
    reduce_to_visible(body, styles, notices, page)
    for kind in ("footnote", "endnote"):
        notes = package.read_first(f"{kind}s")
        reduce_to_visible(notes, styles, notices, page)
        append_notes(body, notes, kind, notices)
    _reduce_margins(margins, styles, Notices(), page)
    _name_page_design(body, margins, notices)

    numbering = Numbering(package.read_first("numbering"), styles, notices)
    # Text boxes do not interrupt the main text's numbers, and a section break alone has no number.
    main_text = find_all(body, ".//w:p[not(ancestor::w:txbxContent)][not(w:pPr/w:sectPr) or .//w:t]")
    labels = {
        paragraph: numbering.count(paragraph) for paragraph in (*main_text, *find_all(body, ".//w:txbxContent//w:p"))
    }

    _unwrap_content_controls(body, placeholders)
    name_statuses(body, page.palette, notices)
    DrawingReader(package, placeholders, notices).replace_all(body)
    _unwrap_boxes(body, placeholders)
    ParagraphWriter(body, labels, styles, notices).write_all()
    _prepare_tables(body, styles)

    soup = tidy(placeholders.fill(trim_spaces(_convert(package, notices))), notices)
    identifier = package.read_first("core-properties").findtext(_IDENTIFIER, "")
    return WordDocument(add_directions(str(soup)), notices.as_list(), identifier)


def _name_page_design(body: Element, margins: list[Element], notices: Notices) -> None:
    for part in margins:
        lines = [*map(get_text, find_all(part, ".//w:p")), *find_all(part, ".//v:textpath/@string")]
        if any(lines) or find_all(part, ".//w:drawing | .//w:pict"):
            notices.add("headers", " ".join(line for line in lines if not line.isdecimal()))
    shaded_cells = f".//w:tr[position() > 1][not(w:trPr/w:tblHeader)]/w:tc[{SHADED}]"
    if find_all(body, _COLOURED_TEXT) or find_all(body, shaded_cells):
        notices.add("colour")


def _unwrap_content_controls(body: Element, placeholders: Placeholders) -> None:
    for control in find_all(body, ".//w:sdt"):
        tag = get_value(control, "w:sdtPr/w:tag") or ""
        content = find_all(control, "w:sdtContent/*")
        if tag.startswith("signpost:") and not find_all(control, "ancestor::w:p | ancestor::w:tbl"):
            content = placeholders.wrap(format_html('<div data-block="{}">', tag.rpartition(":")[2]), content)
        replace(control, *content)


def _convert(package: Package, notices: Notices) -> str:
    """Run mammoth on the rewritten text and its links."""
    links = etree.Element(f"{_RELATIONSHIPS}Relationships")
    for key in set(find_all(package.body, ".//w:hyperlink/@r:id")):
        etree.SubElement(links, f"{_RELATIONSHIPS}Relationship", Id=key, Type="", Target=package.links.get(key, ""))
    file = BytesIO()
    with ZipFile(file, "w") as archive:
        archive.writestr("word/document.xml", etree.tostring(package.body.getparent()))
        archive.writestr("word/_rels/document.xml.rels", etree.tostring(links))
    result = mammoth.convert_to_html(file, style_map=STYLE_MAP, include_default_style_map=False)
    for message in result.messages:
        if "was ignored" in message.message:
            notices.add("unknown")
    return str(result.value)


def _unwrap_boxes(body: Element, placeholders: Placeholders) -> None:
    """Replace each table of one cell, which is how people draw a box, with a callout."""
    remove_all(body, ".//w:tbl[not(w:tr/w:tc)]")
    for table in find_all(body, ".//w:tbl[count(w:tr/w:tc) = 1]"):
        content = find_all(table, "w:tr/w:tc/*[not(self::w:tcPr)]")
        replace(table, *placeholders.wrap('<div class="callout">', content))


def _prepare_tables(body: Element, styles: Styles) -> None:
    """Mark heading rows and fill indented ones. Call this after the runs have their inherited formatting."""
    for table in find_all(body, ".//w:tbl"):
        rows = find_all(table, "w:tr")
        headings = _count_heading_rows(table, rows, styles)
        for number, row in enumerate(rows):
            if skipped := int(get_value(row, "w:trPr/w:gridBefore") or 0):
                row.insert(0, make("tc", make("tcPr", make("gridSpan", val=str(skipped)))))
            remove_all(row, "w:trPr")
            if number < headings:
                row.insert(0, make("trPr", make("tblHeader")))
    if find_all(body, f".//w:gridSpan[not(@w:val >= 1 and @w:val <= {MAX_SPAN})]"):
        raise ValueError("A cell spans an impossible number of columns.")
    # Mammoth's time depends on the number of elements.
    remove_all(body, ".//w:tcPr/*[not(self::w:gridSpan or self::w:vMerge)]")


def _count_heading_rows(table: Element, rows: list[Element], styles: Styles) -> int:
    """Few people mark a heading row, so a first row that is bold or shaded counts too."""
    if len(rows) < 2:
        return 0
    first = rows[0]
    is_styled = is_on(find(table, "w:tblPr/w:tblLook/@w:firstRow")) and styles.get_value(
        get_value(table, "w:tblPr/w:tblStyle"), "w:tblStylePr[@w:type='firstRow']"
    )
    stands_out = not find_all(first, _PLAIN_TEXT) or not find_all(first, f"w:tc[not({SHADED})]")
    is_short = not find_all(first, "w:tc[string-length() > 200]")
    if not (is_on(get_value(first, "w:trPr/w:tblHeader")) or (is_short and (is_styled or stands_out))):
        return 0
    # A merged cell cannot reach from the headings into the body.
    continued = "w:tc/w:tcPr/w:vMerge[not(@w:val='restart')]"
    return next((number for number, row in enumerate(rows) if number and not find_all(row, continued)), 0)

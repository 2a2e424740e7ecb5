"""Write a volume's PDF: render each section, list the contents and number the pages."""

import gc
import logging
import unicodedata
from dataclasses import dataclass, field, replace
from io import BytesIO
from itertools import accumulate
from string import ascii_lowercase
from typing import BinaryIO

from django.utils.html import format_html, format_html_join
from pypdf import PageObject, PdfReader, PdfWriter, Transformation
from pypdf.generic import ArrayObject, FloatObject, NameObject

from governance.core.files import storage, validators
from governance.meetings.packs.content import FRONT, Content, Section
from governance.meetings.packs.pdf import annotations
from governance.meetings.packs.pdf.merger import SECTION_LINK, Merger
from governance.meetings.packs.pdf.objects import add_resource, as_list, entries, format_operands, wrap_content
from signpost.exports import to_pdf
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Heading, Outline, Paragraph, Part, PinnedText
from signpost.exports.page_text import prepare_text
from signpost.hidden_content.pdf_objects import get_entry
from signpost.inputs.exceptions import UnreadableInputError
from signpost.photos.location import open_without_location, remove_location
from signpost.resources import package_path
from signpost.word.reader import read_word

# In points on an A4 page. Everything is scaled in proportion on other sizes.
A4_WIDTH = 595
BAND = 28
MARGIN = 57
BASELINE = 15
STYLE = package_path("governance.meetings.packs.pdf", "pack.css")
LONG_PAPER_PAGES = 10
MAX_CHARACTERS_NAMED = 10
NO_LETTERHEAD = Letterhead("")
UNREADABLE = "This file could not be added. Save it as a new PDF and replace the paper."

logger = logging.getLogger(__name__)


@dataclass(slots=True)
class Rendered:
    file: BinaryIO
    pages: int
    # For the clerk: what was left out or changed.
    notices: list[str] = field(default_factory=list)
    # An uploaded PDF may have no margin for the pack's page numbers.
    is_uploaded: bool = False
    has_own_numbers: bool = False


def render_outline(outline: Outline, letterhead: Letterhead = NO_LETTERHEAD) -> Rendered:
    document = to_pdf.typeset(outline, letterhead, STYLE)
    rendered = Rendered(BytesIO(document.write_pdf(pdf_tags=True)), len(document.pages))
    if missing := to_pdf.list_missing_characters(document):
        rendered.notices.append(_describe_missing(missing))
    if rendered.pages > LONG_PAPER_PAGES:  # free its layout, which is large and full of reference cycles
        del document
        gc.collect()
    return rendered


def _render_section(section: Section) -> Rendered:
    if not section.url:
        return _render_parts(section, *section.parts)
    if section.extension not in (".pdf", ".docx"):
        return _render_link(section)
    if not storage.is_intact(section.sha256):
        return _render_link(section, "The stored file is missing or has been altered.")
    return _open_pdf(section) if section.extension == ".pdf" else _convert_word(section)


def _render_link(section: Section, problem: str = "") -> Rendered:
    """Return a page that links to a file which the pack cannot hold."""
    rendered = _render_parts(
        section,
        Paragraph(f"This paper is a {section.extension} file that could not be included in the pack."),
        PinnedText(format_html('<p>Open it at <a href="{0}">{0}</a></p>', section.url)),
    )
    if problem:
        rendered.notices.append(f"{problem} The pack has a page with a link instead.")
    return rendered


def _describe_missing(characters: list[str]) -> str:
    names = []
    for character in characters[:MAX_CHARACTERS_NAMED]:
        name = unicodedata.name(character, "symbol from a special font").lower()
        names.append(f"{character} ({name}, U+{ord(character):04X})")
    if len(characters) > len(names):
        names.append(f"and {len(characters) - len(names)} more")
    return (
        f"These characters could not be printed, and show as empty boxes: {', '.join(names)}. "
        "Retype them, upload the paper as a PDF, or ask your administrator to install a font that has them."
    )


def _render_parts(section: Section, *parts: Part) -> Rendered:
    parts = tuple(prepare_text(part.html) if isinstance(part, PinnedText) else part for part in parts)
    return render_outline(Outline(section.title, section.reference, parts))


def _convert_word(section: Section) -> Rendered:
    try:
        document = read_word(remove_location(storage.path(section.sha256).read_bytes()))
    except UnreadableInputError as error:
        return _render_link(section, str(error))
    note = (
        '<p><small>Converted from Word. For its layout and any charts, <a href="{}">see the original</a>.</small></p>'
    )
    rendered = _render_parts(section, PinnedText(format_html(note, section.url)), PinnedText(document.html))
    rendered.notices += document.notices
    return rendered


def _open_pdf(section: Section) -> Rendered:
    path = storage.path(section.sha256)
    # A draft's attachments, unlike papers, were not checked when they were uploaded.
    if section.is_attachment and (errors := validators.validate_pdf(section.title, path.read_bytes())):
        return _render_link(section, " ".join(errors))
    file = open_without_location(path)
    reader = PdfReader(file)
    rendered = Rendered(file, len(reader.pages), is_uploaded=True, has_own_numbers=_is_typeset_here(reader))
    if "/StructTreeRoot" not in reader.root_object:
        rendered.notices.append(
            "This PDF has no accessibility tags, so screen readers may not read it. It may be a scan."
        )
    if annotations.needs_flattening(reader):
        with file:
            rendered.file, notices = annotations.flatten(reader)
        rendered.notices += notices
    return rendered


class SectionError(Exception):
    """An uploaded PDF could not be merged. The argument is its section's key."""


def write(content: Content, published: dict[str, int], file: BinaryIO) -> tuple[dict[str, int], dict[str, list[str]]]:
    """Write the PDF, and return the pages allotted to each section and the notices for each.

    `published` is the allotment from an earlier build. Its sections start on the same page numbers as they did.
    """
    removed = Section("", "No longer in this pack", "Paper removed", parts=(Paragraph("Ask the clerk for details."),))
    sections = {key: replace(removed, key=key) for key in published if key != FRONT}
    sections |= {section.key: section for section in content.sections}
    rendered = {key: _render(section) for key, section in sections.items()}
    try:
        while True:
            allotted = {FRONT: 1} | {key: rendered[key].pages for key in sections} | published
            rendered[FRONT] = _render_front(content, sections, allotted)
            if FRONT not in published and rendered[FRONT].pages > 1:
                allotted[FRONT] = rendered[FRONT].pages
                rendered[FRONT] = _render_front(content, sections, allotted)
            try:
                _merge(content, sections, rendered, allotted).write(file)
            except SectionError as error:
                key = error.args[0]
                logger.warning("A PDF could not be merged into an agenda pack.", exc_info=True)
                rendered[key].file.close()
                rendered[key] = _render_link(sections[key], UNREADABLE)
            else:
                return allotted, {key: section.notices for key, section in rendered.items()}
    finally:
        for rendering in rendered.values():
            rendering.file.close()


def number_pages(first: int, allotted: int, actual: int) -> list[str]:
    """Return a section's page numbers. Pages beyond those allotted are lettered: 7, 7a, 7b."""
    numbers = [str(first + index) for index in range(min(allotted, actual))]
    extra = (divmod(index, len(ascii_lowercase)) for index in range(actual - allotted))
    return numbers + [numbers[-1] + ascii_lowercase[letter] * (repeats + 1) for repeats, letter in extra]


def _render(section: Section) -> Rendered:
    try:
        return _render_section(section)
    except Exception:  # one bad upload must not leave the board without its other papers
        if not section.url:
            raise
        logger.warning("A file could not be converted for an agenda pack.", exc_info=True)
        return _render_link(section, UNREADABLE)


def _first_pages(allotted: dict[str, int]) -> dict[str, int]:
    return dict(zip(allotted, accumulate(allotted.values(), initial=1), strict=False))


def _render_front(content: Content, sections: dict[str, Section], allotted: dict[str, int]) -> Rendered:
    first_pages = _first_pages(allotted)
    rows = format_html_join(
        "",
        '<tr><td><a href="{}{}">{}: {}</a></td><td>{}</td></tr>',
        ((SECTION_LINK, key, section.label, section.title, first_pages[key]) for key, section in sections.items()),
    )
    table = '<table class="pack-contents"><thead><tr><th scope="col">Paper</th><th scope="col">Page</th></tr></thead>{}</table>'
    parts: list[Part] = [*content.cover.parts]
    if rows:
        parts += [Heading("Contents"), PinnedText(format_html(table, rows))]
    if content.agenda:
        parts.append(Heading("Agenda"))
        parts += (replace(block, level=3) if isinstance(block, Heading) else block for block in content.agenda)
    parts += content.closing
    return render_outline(replace(content.cover, parts=tuple(parts)), content.letterhead)


def _merge(
    content: Content, sections: dict[str, Section], rendered: dict[str, Rendered], allotted: dict[str, int]
) -> Merger:
    cover = content.cover
    merger = Merger(title=cover.full_title, author=content.letterhead.name)
    for key, first in _first_pages(allotted).items():
        source = rendered[key]
        section = sections.get(key)
        numbers = number_pages(first, allotted[key], source.pages)
        footers = [f"{cover.title}: {section.label}" if section else cover.title] * source.pages
        if source.pages < allotted[key]:
            footers[-1] += f". The next page is {first + allotted[key]}."
        try:
            pages = merger.append(
                key, source.file, f"{section.label}: {section.title}" if section else cover.title, numbers
            )
            if source.has_own_numbers:
                _remove_numbers(pages)
            for page, number, footer in zip(pages, numbers, footers, strict=True):
                stamp(
                    merger.writer, page, header=content.marking, footer=footer, number=number, shrink=source.is_uploaded
                )
        except Exception as error:  # pypdf raises many undocumented exceptions for malformed files
            if source.is_uploaded:
                raise SectionError(key) from error
            raise
    return merger


def stamp(writer: PdfWriter, page: PageObject, *, header: str, footer: str, number: str, shrink: bool) -> None:
    """Print the number and marking on a page of any size or rotation, without parsing its content.

    With `shrink`, first reduce the content, so that the stamp covers none of it.
    """
    # The middle two edges bound the overlap of the two boxes, which is what a viewer shows.
    edges = [float(edge) for edge in (*page.mediabox, *page.cropbox)]
    left, right = sorted(edges[0::2])[1:3]
    bottom, top = sorted(edges[1::2])[1:3]
    size = (right - left, top - bottom)
    centre = ((left + right) / 2, (bottom + top) / 2)
    unit = min(size) / A4_WIDTH
    width, height = (length / unit for length in (size[::-1] if page.rotation % 180 else size))
    upright = Transformation().translate(-width / 2, -height / 2).scale(unit).rotate(page.rotation).translate(*centre)
    font = _add_font(page)
    before = [
        f"/Artifact <</Type /Pagination>> BDC q {format_operands(upright.ctm)} cm",
        _text(font, footer, 8, MARGIN, BASELINE),
        _text(font, f"Page {number}", 11, width - MARGIN - 45, BASELINE),
        "0.7 0 0 rg",
        _text(font, header, 11, MARGIN, height - BAND + 5),
        "Q EMC q",
    ]
    if shrink:
        smaller = Transformation().translate(-centre[0], -centre[1]).scale(1 - 2 * BAND / height).translate(*centre)
        # The clipping path keeps anything that the author cropped out of sight.
        before.append(f"{format_operands(smaller.ctm)} cm {format_operands((left, bottom, *size))} re W n")
        _move_annotations(page, smaller)
    wrap_content(writer, page, before=before, after=["Q"])


def _add_font(page: PageObject) -> str:
    font = entries(
        Type=NameObject("/Font"),
        Subtype=NameObject("/Type1"),
        BaseFont=NameObject("/Helvetica-Bold"),
        Encoding=NameObject("/WinAnsiEncoding"),
    )
    return add_resource(page, "/Font", font)


def _move_annotations(page: PageObject, move: Transformation) -> None:
    for annotation in as_list(page, "/Annots"):
        for key in ("/Rect", "/QuadPoints", "/Vertices", "/L", "/CL"):
            if values := as_list(annotation, key):
                annotation[NameObject(key)] = _move_points(values, move)
        if strokes := as_list(annotation, "/InkList"):
            annotation[NameObject("/InkList")] = ArrayObject(_move_points(stroke, move) for stroke in strokes)


def _move_points(values: list[float], move: Transformation) -> ArrayObject:
    moved = ArrayObject()
    for point in zip(values[0::2], values[1::2], strict=False):
        moved.extend(FloatObject(coordinate) for coordinate in move.apply_on(point))
    return moved


def _text(font: str, text: str, size: int, x: float, y: float) -> str:
    return f"BT {font} {size} Tf {format_operands((x, y))} Td <{text.encode('cp1252', 'replace').hex()}> Tj ET"


def _is_typeset_here(reader: PdfReader) -> bool:
    return str(get_entry(reader.metadata, "/Producer")).startswith("WeasyPrint")


def _remove_numbers(pages: list[PageObject]) -> None:
    """Take "Page 1 of 4" off a PDF that Signpost made, such as a briefing note, to leave only the pack's number.

    WeasyPrint draws the bottom right margin after the rest of the page, so the number is the last text.
    """
    for number, page in enumerate(pages, start=1):
        content = page.get_contents()
        if content is None or not page.extract_text().rstrip().endswith(f"Page {number} of {len(pages)}"):
            continue
        operations = content.operations
        last_text = max(index for index, (_, operator) in enumerate(operations) if operator == b"TJ")
        content.operations = operations[:last_text] + operations[last_text + 1 :]
        page.replace_contents(content)
        page.compress_content_streams()

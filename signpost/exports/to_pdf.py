"""Render an outline as an accessible PDF (PDF/UA-1). Importing this module needs Pango; without it no PDF is
offered.
"""

import math
import re
import threading
from collections.abc import Callable
from copy import copy
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

from bs4 import BeautifulSoup, Tag
from bs4.element import AttributeValueList
from django.conf import settings
from django.template.loader import render_to_string
from PIL import ImageFile
from weasyprint import CSS, HTML, Document
from weasyprint.text.fonts import FontConfiguration
from weasyprint.urls import URLFetcher

from signpost.exports.cover import take_cover
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText
from signpost.resources import package_path
from signpost.tables.html_grid import list_rows, place_cells

if TYPE_CHECKING:
    from weasyprint import Document


# In CSS pixels. A table may reach a little way into the page's margin of 76.
_PORTRAIT_WIDTH = 642
_LANDSCAPE_WIDTH = 971
_SMALLEST_MARGIN = 60
# Smaller type takes a table down to about this share of its width.
_COMPACT_SHARE = 0.85
# Longer than any ordinary word, and than most email addresses.
_LONG_WORD = re.compile(r"[^ \t\r\n]{40}")
_ID_PREFIX = "measured-table-"
# Importing WeasyPrint turns this on for the whole process, which would then accept half-uploaded photos.
ImageFile.LOAD_TRUNCATED_IMAGES = False

STYLE = package_path("signpost.exports", "print.css")
PUBLICATION_STYLE = package_path("signpost.exports", "publication.css")
_FETCHER = URLFetcher(allowed_protocols={"data"})
_thread = threading.local()


def render(outline: Outline, letterhead: Letterhead) -> bytes:
    return typeset(outline, letterhead).write_pdf(pdf_variant="pdf/ua-1")


def typeset(outline: Outline, letterhead: Letterhead, *extra_styles: Path) -> Document:
    """Lay out the pages. Only data URLs are allowed, so nothing is fetched."""
    if outline.cover:
        html = _render_publication(outline, letterhead)
        extra_styles = (PUBLICATION_STYLE, *extra_styles)
    else:
        html = render_to_string("exports/standalone.html", {"outline": outline, "letterhead": letterhead})
    # WeasyPrint would log the whole of a picture that has no alt text, even from an exempt draft.
    html = re.sub(r'(<img [^>]*alt=)""', r'\1"Picture with no description"', html)
    styles = [_read_style(path) for path in (STYLE, *extra_styles)]

    def lay_out(text: str) -> Document:
        source = HTML(string=text, url_fetcher=_FETCHER, base_url=settings.SITE_URL)
        return source.render(stylesheets=styles, font_config=_get_fonts())

    return _fit_tables(html, lay_out)


def _render_publication(outline: Outline, letterhead: Letterhead) -> str:
    (text,) = outline.parts
    assert isinstance(text, PinnedText)
    soup = BeautifulSoup(text.html, "html.parser")
    cover = take_cover(soup)
    contents = []
    for number, heading in enumerate(soup.find_all(["h2", "h3"]), 1):
        anchor = heading.attrs.setdefault("id", f"heading-{number}")
        contents.append((heading.name, heading.get_text(), anchor))
    context = {"outline": outline, "letterhead": letterhead, "cover": cover, "contents": contents, "body": str(soup)}
    return render_to_string("exports/publication.html", context)


@cache
def _read_style(path: Path) -> CSS:
    return CSS(string=path.read_text(), url_fetcher=_FETCHER)


def _get_fonts() -> FontConfiguration:
    """Load the installed fonts once for each thread, because Pango cannot share them between threads."""
    if not hasattr(_thread, "fonts"):
        _thread.fonts = FontConfiguration()
    return _thread.fonts


def list_missing_characters(document: Document) -> list[str]:
    """Return the characters that no installed font has. They are known only once the PDF has been written."""
    code_points: set[int] = set()
    for font in document.fonts.values():
        code_points.update(font.missing)
    return [chr(code_point) for code_point in sorted(code_points)]


def _fit_tables(html: str, lay_out: Callable[[str], "Document"]) -> "Document":
    """Lay out the HTML until every table fits, which usually takes one pass.

    WeasyPrint lets a wide table run off the page, which loses its last columns. A table that does not fit gets smaller
    type, a landscape page or both. Failing that, its columns are divided between tables. The classes are in print.css.
    """
    if "<table" not in html:
        return lay_out(html)
    soup = BeautifulSoup(html, "html.parser")
    for cell in soup.find_all(["td", "th"]):
        if _LONG_WORD.search(cell.get_text(" ")):
            _add_class(cell, "long-word")
    while True:
        tables = _identify_tables(soup)
        document = lay_out(str(soup))
        widths = _measure_overflowing(document, tables)
        if not widths:
            return document
        del document  # two layouts at once would double the memory used
        for name, width in widths.items():
            _narrow(tables[name], width)


def _identify_tables(soup: BeautifulSoup) -> dict[str, Tag]:
    """Give an ID to each table that can still be narrowed, because WeasyPrint reports the positions of IDs."""
    tables = {}
    for number, table in enumerate(soup.find_all("table")):
        name = f"{_ID_PREFIX}{number}"
        table["id"] = name
        if not table.find_parent("table") and "squeezed" not in table.get_attribute_list("class"):
            tables[name] = table
    return tables


def _measure_overflowing(document: "Document", tables: dict[str, Tag]) -> dict[str, float]:
    widths = {}
    for page in document.pages:
        for name in tables.keys() & page.anchors.keys():
            left, _, right, _ = page.anchors.pop(name)
            if min(left, page.width - right) < _SMALLEST_MARGIN:
                widths[name] = right - left
    return widths


def _narrow(table: Tag, width: float) -> None:
    """Take the mildest step that is left and may be enough."""
    classes = table.get_attribute_list("class")
    if "compact" not in classes and width * _COMPACT_SHARE <= _PORTRAIT_WIDTH:
        _add_class(table, "compact")
    elif "landscape" not in classes:
        _add_class(table, "landscape")
        if width > _LANDSCAPE_WIDTH:
            _add_class(table, "compact")
    elif "compact" not in classes:
        _add_class(table, "compact")
    else:
        _divide(table, width)


def _divide(table: Tag, width: float) -> None:
    """Replace the table with several that each repeat its first column."""
    column_count = max((cell.columns.stop for cell in place_cells(list_rows(table)).values()), default=0)
    if column_count <= 2:
        _add_class(table, "squeezed")
        return
    width_with_repeats = width * 1.15
    part_count = max(2, math.ceil(width_with_repeats / _LANDSCAPE_WIDTH))
    columns_per_part = math.ceil((column_count - 1) / part_count)
    for first in range(1, column_count, columns_per_part):
        part = _copy_columns(table, {0, *range(first, first + columns_per_part)})
        if first > 1:
            _mark_continued(part)
        table.insert_before(part)
    table.decompose()


def _copy_columns(table: Tag, wanted: set[int]) -> Tag:
    part = copy(table)
    for position, cell in place_cells(list_rows(part)).items():
        if position != (cell.rows.start, cell.columns.start):
            continue
        if shared := wanted.intersection(cell.columns):
            cell.tag["colspan"] = str(len(shared))
        else:
            cell.tag.decompose()
    return part


def _mark_continued(table: Tag) -> None:
    for old in table.find_all("caption", recursive=False):
        old.decompose()
    caption = Tag(name="caption")
    caption.string = "More columns of the table above"
    table.insert(0, caption)


def _add_class(element: Tag, name: str) -> None:
    element["class"] = AttributeValueList([*element.get_attribute_list("class"), name])

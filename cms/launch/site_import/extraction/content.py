"""Extract the title, summary and body of an old page."""

from dataclasses import dataclass
from datetime import date

from bs4 import BeautifulSoup, Tag
from lxml.html import Element, HtmlElement, tostring

from cms.launch.site_import.extraction.areas import divide_page, find_downloads, restore_downloads
from cms.launch.site_import.extraction.boilerplate import remove_boilerplate, remove_breadcrumbs
from cms.launch.site_import.extraction.dates import read_metadata_date, take_label_date
from cms.launch.site_import.extraction.elements import TRUNCATED, contains, get_line, get_sample, get_text
from cms.launch.site_import.extraction.hidden import find_withdrawn, remove_withdrawn
from cms.launch.site_import.extraction.layout import Layout, read_layout
from cms.launch.site_import.extraction.links import make_absolute
from cms.launch.site_import.extraction.repeats import Candidate, drop_repeats, list_candidates
from cms.launch.site_import.extraction.titles import find_summary, guess_title, read_heading

_TABLE_PARTS = ("thead", "tbody", "tfoot", "tr", "td", "th")


@dataclass(frozen=True)
class Content:
    """A page without its theme. The body lacks the title, but keeps a paragraph that the summary repeats."""

    title: str
    summary: str
    body: Tag
    notes: list[str]
    updated_on: date | None = None


def extract_content(
    html: str,
    url: str,
    *,
    area: str = "",
    remove: str = "",
    repeated: frozenset[str] = frozenset(),
    dropped: frozenset[str] = frozenset(),
) -> Content:
    """Return the page's content, with absolute addresses except for links within the page. It is not yet sanitised.

    `area` and `remove` are the editor's CSS selectors, and raise ValidationError if malformed. Boilerplate inside
    the area is still removed, unless `area` matches it too. `repeated` comes from `find_repeated()`.
    `dropped` has the keys of the text to leave out, from `list_repeats()`.
    """
    area = area.strip()
    layout = read_layout(html, url, area=area, remove=remove.strip(), repeated=repeated)
    updated_on = take_label_date(layout.body) or read_metadata_date(layout.root, html)
    title, content, notes = _remove_theme(layout, html)
    if dropped:
        drop_repeats(content, layout, dropped)
    if area and not layout.chosen:
        notes.append("This page does not have the content area that you chose, so its content was found automatically.")
    if TRUNCATED in layout.root.attrib:
        notes.append("The end of this page could not be read. Compare it with the old page.")
    if not title:
        title = guess_title(layout.root, content, url, repeated)
        notes.append("This page has no main heading. Check its title.")
    _remove_second_title(content, title)
    if not get_text(content) and not contains(content, "img", "iframe"):
        notes.append("No content was found. The old page may need JavaScript, or the content area may be wrong.")

    soup = BeautifulSoup(tostring(content, encoding="unicode"), "lxml")
    return Content(title, find_summary(layout.root, content, repeated), soup.body or soup, notes, updated_on)


def read_candidates(
    html: str, url: str, *, area: str = "", remove: str = "", repeated: frozenset[str] = frozenset()
) -> list[Candidate]:
    """Return the blocks that `extract_content()` could drop, for `list_repeats()` to compare."""
    layout = read_layout(html, url, area=area.strip(), remove=remove.strip(), repeated=repeated)
    take_label_date(layout.body)
    _, content, _ = _remove_theme(layout, html)
    return list_candidates(content, layout)


def _remove_theme(layout: Layout, html: str) -> tuple[str, HtmlElement, list[str]]:
    """Return the title, the content and notes on what was left out."""
    withdrawn = find_withdrawn(layout, html)
    remove_breadcrumbs(layout)
    downloads = find_downloads(layout, withdrawn)
    pruned = remove_boilerplate(layout)
    title = ""
    if layout.heading is not None:
        title = read_heading(layout.heading)
        # The empty element still marks where the content starts.
        layout.heading.clear(keep_tail=True)
        layout.heading.tag = "span"
    parts, outside = divide_page(layout)
    content = _join_parts(parts)
    make_absolute(content, layout.base, layout.url)

    notes = remove_withdrawn(content, withdrawn)
    notes += restore_downloads(content, downloads)
    notes += [f"Left out as part of the old site’s layout: “{get_sample(part)}”" for part in pruned if get_text(part)]
    notes += [
        f"Left out because it is outside the content area: “{get_sample(part)}”" for part in outside if get_text(part)
    ]
    return title, content, notes


def _join_parts(parts: list[HtmlElement]) -> HtmlElement:
    content = Element("body")
    for part in parts:
        part.tail = " "
        content.append(part)
        if part.tag == "body":
            part.tag = "div"
            part.attrib.clear()
    # Cells taken from a layout table are no longer in a table.
    for element in list(content.iter(*_TABLE_PARTS)):
        if next(element.iterancestors("table"), None) is None:
            element.tag = "div"
    return content


def _remove_second_title(content: HtmlElement, title: str) -> None:
    """Remove an opening heading that repeats the title, as themes with a banner often do."""
    heading = next(content.iter("h1", "h2"), None)
    if heading is None or contains(heading, "a", "button") or get_line(heading) != title:
        return
    if heading.tag == "h1" or get_line(content).startswith(title):
        heading.drop_tree()

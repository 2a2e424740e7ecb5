"""Choose the content area of a pruned page, and the parts and file links outside it that belong with it."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import unquote, urlsplit

from lxml.html import Element, HtmlElement
from lxml.html import builder as tags

from cms.launch.site_import.extraction.elements import (
    CONTAINERS,
    HEADINGS,
    contains,
    count_files,
    get_lineage,
    get_links,
    get_names,
    get_text,
    has_contact,
    measure_prose,
)
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_same_page, resolve_link
from cms.launch.site_import.extraction.menus import SIDEBAR
from cms.launch.site_import.extraction.repetition import is_repeated, measure_unique
from cms.launch.site_import.sources.addresses import get_origin

_FORMAT = re.compile(r"\b(?:pdf|docx?|xlsx?|pptx?|msword|word document)\b|\d ?[km]b\b", re.IGNORECASE)
# A folder or script that serves files, followed by which one.
_LIBRARY = re.compile(
    r"\b(?:get|view|show)?(?:download|file|doc|document|media|asset|attachment|upload)s?(?:/|(?:\.\w+)?\?)\w",
    re.IGNORECASE,
)
_BOX = re.compile(r"\b(?:download|document|attachment|file|form|leaflet)s\b|\bdownload\b", re.IGNORECASE)
_SITE_FRAME = re.compile(r"\b(?:header|masthead|banner|footer|contentinfo)\b")
_HINTS = ("type", "title", "class", "aria-label", "alt")
_CONTENT = re.compile(r"^article|,(?:ctl |page |entry |region )?(?:main ?)?(?:content|main)(?:,|$)")
_MIN_SENTENCE = 40


def divide_page(layout: Layout) -> tuple[list[HtmlElement], list[HtmlElement]]:
    """Return the elements to keep, in reading order, and those left out that an editor may miss."""
    if layout.main is None and not layout.chosen:
        _remove_masthead(layout)
    areas = set(layout.chosen or [_find_area(layout)])
    kept = []
    side_boxes = []
    doubtful = []
    for part in list(_iter_parts(layout.body, areas)):
        if part in areas:
            kept.append(part)
        elif layout.chosen or not _belongs(part, layout):
            if _may_be_missed(part, layout):
                doubtful.append(part)
        elif part in layout.above_title:
            side_boxes.append(part)
        else:
            kept.append(part)
    return kept + side_boxes, doubtful


def _find_area(layout: Layout) -> HtmlElement:
    """Return <main>, or else the smallest container around the title that holds most of the page's own text."""
    if layout.main is not None:
        return layout.main
    total = measure_unique(layout.body, layout.repeated)
    total_prose = measure_prose(layout.body)
    if layout.heading is not None:
        candidates = list(layout.heading.iterancestors(*CONTAINERS))
    else:
        candidates = list(layout.body.iter(*CONTAINERS))[::-1]
    for candidate in candidates:
        if measure_prose(candidate) * 2 <= total_prose:
            continue
        if layout.heading is not None and _CONTENT.search(get_names(candidate)):
            return candidate
        needed = total if layout.heading is None else total * 0.6
        if measure_unique(candidate, layout.repeated) >= needed > 0:
            return candidate
    return layout.body


def _remove_masthead(layout: Layout) -> None:
    """Remove the short or repeated lines above the title, since a guessed area may be the whole page."""
    if layout.heading is None:
        return
    for wrapper in reversed(get_lineage(layout.heading)):
        for part in list(wrapper.itersiblings(preceding=True)):
            is_slight = len(get_text(part)) < _MIN_SENTENCE or is_repeated(part, layout.repeated)
            is_picture = contains(part, "img") and not contains(part, "a") and not get_text(part)
            if is_slight and not is_picture and not _is_side_box(part) and not count_files(part):
                part.drop_tree()
        if _CONTENT.search(get_names(wrapper)):
            return


def _iter_parts(body: HtmlElement, areas: set[HtmlElement]) -> Iterator[HtmlElement]:
    """Yield the areas and everything beside them, in reading order."""
    wrappers = {ancestor for area in areas for ancestor in area.iterancestors()} - areas
    pending = [body]
    while pending:
        element = pending.pop()
        if element in wrappers:
            _wrap_loose_text(element)
            pending.extend(reversed(element))
        else:
            yield element


def _wrap_loose_text(wrapper: HtmlElement) -> None:
    for child in list(wrapper):
        if child.tail and child.tail.strip():
            span = Element("span")
            span.text = child.tail
            child.tail = None
            child.addnext(span)


def _belongs(part: HtmlElement, layout: Layout) -> bool:
    """Say whether a part outside the content area is content all the same."""
    if _is_side_box(part):
        return True
    if part in layout.above_title:
        return False
    if layout.main is None and (_CONTENT.search(get_names(part)) or measure_unique(part, layout.repeated)):
        return True
    if is_repeated(part, layout.repeated):
        return False
    if layout.main is None or part in layout.protected or count_files(part):
        return True
    if not get_text(part):
        return contains(part, "figure")
    is_introduction = layout.heading is not None and layout.main in part.xpath("following::*")
    # Without other pages to compare, nothing shows that text after <main> is this page's own.
    return is_introduction or bool(layout.repeated)


def _is_side_box(part: HtmlElement) -> bool:
    """Say whether the part is a box of contacts or downloads, as opposed to a strip with the switchboard's number."""
    if not has_contact(part) and not count_files(part):
        return False
    names = ",".join(get_names(element) for element in part.iter())
    if "alert" in get_names(part):
        return False
    return contains(part, *HEADINGS) or "contact" in names or bool(SIDEBAR.search(names))


def _may_be_missed(part: HtmlElement, layout: Layout) -> bool:
    if _is_side_box(part):
        return True
    if not measure_unique(part, layout.repeated):
        # A guessed area may stop short of a paragraph that ends many pages.
        is_guessed = layout.main is None and not layout.chosen
        return is_guessed and part not in layout.above_title and measure_prose(part) >= _MIN_SENTENCE
    return measure_prose(part) >= _MIN_SENTENCE or has_contact(part) or count_files(part) > 0


@dataclass(frozen=True)
class Download:
    """A link to a file. `is_own` is false if the theme, or the editor's choice of area, keeps it off the page."""

    url: str
    text: str
    element: HtmlElement
    is_own: bool


def find_downloads(layout: Layout, withdrawn: set[HtmlElement]) -> list[Download]:
    """List the page's links to files, except the site's header's and footer's. Call it before pruning."""
    downloads = []
    for link in layout.body.iterfind(".//a[@href]"):
        url = resolve_link(link.get("href"), layout.base, layout.url)
        if not url or url.startswith(("#", "mailto:", "tel:", "javascript:")) or is_same_page(url, layout.url):
            continue
        if not _is_file_link(link, url, layout):
            continue
        lineage = get_lineage(link)
        is_shared = bool(get_text(link)) and is_repeated(link, layout.repeated)
        if _is_in_site_frame(lineage, layout):
            if is_shared or not layout.repeated:
                continue
            is_shared = True
        is_outside_choice = bool(layout.chosen) and set(layout.chosen).isdisjoint(lineage)
        is_own = not is_shared and not is_outside_choice and withdrawn.isdisjoint(lineage)
        downloads.append(Download(url, _get_label(link, url), link, is_own))
    return downloads


def restore_downloads(content: HtmlElement, downloads: list[Download]) -> list[str]:
    """List the page's own missing files at its end, and return a note for each of the others."""
    linked = set(get_links(content))
    missing = {download.url: download for download in downloads if download.url not in linked}
    items = []
    notes = []
    for download in missing.values():
        if download.is_own:
            items.append(tags.LI(tags.A(download.text, href=download.url)))
            download.element.drop_tree()
        else:
            notes.append(f"A link to a file was left out: “{download.text}” ({download.url})")
    if items:
        content.extend([tags.H2("Downloads"), tags.UL(*items)])
    return notes


def _is_file_link(link: HtmlElement, url: str, layout: Layout) -> bool:
    if count_files(link) or "download" in link.attrib or _LIBRARY.search(url.removeprefix(get_origin(url))):
        return True
    hints = [element.get(name, "") for element in link.iter() for name in _HINTS]
    # A size or format often follows the link.
    entry = link.getparent()
    if len(get_links(entry)) > 1 or entry in layout.protected:
        entry = link
    if _FORMAT.search(" ".join([get_text(entry), link.tail or "", *hints])):
        return True
    return _is_in_download_box(link, layout)


def _is_in_download_box(link: HtmlElement, layout: Layout) -> bool:
    """Say whether the nearest heading above the link, in the same box, introduces files."""
    for wrapper in get_lineage(link):
        if wrapper in layout.protected:
            return False
        heading = next(wrapper.itersiblings(*HEADINGS, preceding=True), None)
        if heading is not None:
            return heading is not layout.heading and bool(_BOX.search(get_text(heading)))
    return False


def _is_in_site_frame(lineage: list[HtmlElement], layout: Layout) -> bool:
    if layout.main in lineage:
        return False
    return any(_SITE_FRAME.search(get_names(element)) for element in lineage if element not in layout.protected)


def _get_label(link: HtmlElement, url: str) -> str:
    file_name = unquote(urlsplit(url).path.rstrip("/").rpartition("/")[2])
    labels = [get_text(link), *link.xpath("@title | @aria-label | .//img/@alt"), file_name]
    return str(next(filter(None, labels), url))

"""Keep or report each link to a file that is outside a page's content, or inside one of its menus."""

import re
from dataclasses import dataclass
from urllib.parse import unquote, urlsplit

from lxml.html import HtmlElement
from lxml.html import builder as tags

from cms.launch.site_import.extraction.elements import (
    HEADINGS,
    count_files,
    get_lineage,
    get_links,
    get_names,
    get_text,
)
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_same_page, resolve_link
from cms.launch.site_import.extraction.repetition import is_repeated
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

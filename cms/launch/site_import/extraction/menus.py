"""Tell a theme's menus from lists of links that an editor wrote."""

import re

from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import (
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
from cms.launch.site_import.extraction.links import is_below, is_external, is_same_page, resolve_link
from cms.launch.site_import.extraction.repetition import is_repeated

SIDEBAR = re.compile(r"\b(?:aside|side|sidebar|complementary)\b")
_MENU = re.compile(r"(?:nav|navbar|navigation|menu|related|pager|pagination|prev next|siblings|tags)\b")
_LISTS = {"div", "section", "aside", "ul", "ol", "table", "td"}
_CARDS = re.compile(r"\b(?:cards?|tiles?|teasers?)\b")
_MAX_LABEL = 60


def is_menu(element: HtmlElement, names: str, layout: Layout) -> bool:
    is_named = bool(_MENU.search(names)) and element.tag not in ("a", "li")
    if not is_named and element.tag not in _LISTS:
        return False
    links = get_links(element)
    if not links or not _is_only_links(element, len(links), is_named):
        return False

    links = [resolve_link(link, layout.base, layout.url) for link in links]
    # Tabs and contents lists link within the page.
    pages = [link for link in links if not link.startswith(("#", "javascript:"))]
    if not pages:
        return False
    if element in layout.above_title and is_named:
        return True
    if any(is_external(link, layout.url) for link in pages) or count_files(element):
        return is_named and len(pages) > 3 and is_repeated(element, layout.repeated)
    if element in layout.above_title:
        return len(pages) > 1
    if is_named:
        return not _is_landing_list(element, pages, layout)
    return len(pages) > 2 and not _is_beside_text(element, layout) and _is_shared(element, pages, layout)


def is_page_specific(menu: HtmlElement, layout: Layout) -> bool:
    """Say whether an editor may have chosen the menu's links for this page."""
    if menu in layout.above_title and (_MENU.search(get_names(menu)) or layout.main not in get_lineage(menu)):
        return False
    links = [resolve_link(link, layout.base, layout.url) for link in get_links(menu)]
    return not _is_shared(menu, links, layout)


def _is_only_links(element: HtmlElement, link_count: int, is_named: bool) -> bool:
    """Allow for a label, and for the current page's name, which is often not a link."""
    if contains(element, "th", "iframe", "figure"):
        return False
    allowance = _MAX_LABEL + link_count
    prose = measure_prose(element, enough=allowance)
    if prose > allowance or has_contact(element) or count_files(element) * 4 >= link_count:
        return False
    if any(measure_prose(paragraph) > 30 for paragraph in element.iter("p")):
        return False
    share = 0.6 if is_named else 0.35
    return prose <= len(get_text(element)) * share


def _is_landing_list(element: HtmlElement, links: list[str], layout: Layout) -> bool:
    """Say whether the links are what a section's front page is for, although the theme calls them navigation."""
    if _is_shared(element, links, layout):
        return False
    surroundings = [ancestor for ancestor in get_lineage(element) if ancestor not in layout.protected]
    if any(SIDEBAR.search(get_names(ancestor)) for ancestor in surroundings):
        return False
    if any(_CARDS.search(get_names(descendant)) for descendant in element.iter()):
        return True
    return len(links) > 1 and all(is_below(link, layout.url) for link in links)


def _is_shared(element: HtmlElement, links: list[str], layout: Layout) -> bool:
    """Say whether other pages show the same list. One that links to its own page was not written for it."""
    return any(is_same_page(link, layout.url) for link in links) or is_repeated(element, layout.repeated)


def _is_beside_text(element: HtmlElement, layout: Layout) -> bool:
    if element.tag not in ("ul", "ol", "table"):
        # A row that holds a menu and a list of content is judged one column at a time.
        return sum(1 for child in element.iterchildren("div", "section", "article") if len(get_links(child)) > 1) > 1
    return any(sibling.tag == "p" or sibling is layout.heading for sibling in element.getparent())

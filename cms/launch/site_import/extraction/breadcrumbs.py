"""Remove a breadcrumb trail, which is known by its shape whatever the theme calls it."""

import re
from copy import deepcopy
from itertools import takewhile
from urllib.parse import urlsplit

from lxml.html import Element, HtmlElement

from cms.launch.site_import.extraction.elements import (
    CONTAINERS,
    HEADINGS,
    contains,
    count_files,
    get_line,
    get_lineage,
    get_links,
    get_text,
    has_contact,
)
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_below, is_external, resolve_link

_BLOCKS = (*CONTAINERS, "p", "ul", "ol")
_INLINE = ("a", "span", "b", "strong", "em", "i", "font", "small", "br", "img")
_MARKUP = ("aria-label", "itemtype", "typeof")
_LABEL = re.compile(r"(?:you are (?:here|in)|breadcrumbs?)\s*(?::\s*|$|(?=home\b))", re.IGNORECASE)
_SEPARATOR = re.compile(r"\s*[>»›→]+\s*|\s+(?:[/\\]|::)\s+")
_MAX_TRAIL = 300
_MAX_CRUMB = 100


def remove_breadcrumbs(layout: Layout) -> None:
    for element in list(layout.body.iter(*_BLOCKS)):
        if element not in layout.protected and _is_trail(element, layout):
            element.drop_tree()
    if layout.heading is not None:
        for wrapper in get_lineage(layout.heading):
            _remove_loose_trail(wrapper, layout)


def _remove_loose_trail(wrapper: HtmlElement, layout: Layout) -> None:
    """Remove a trail that is just above the title, with no element of its own."""
    inline = list(takewhile(lambda sibling: sibling.tag in _INLINE, wrapper.itersiblings(preceding=True)))
    if not inline:
        return
    previous = inline[-1].getprevious()
    holder, place = (wrapper.getparent(), "text") if previous is None else (previous, "tail")
    trail = Element("p")
    trail.text = getattr(holder, place)
    trail.extend(deepcopy(element) for element in reversed(inline))
    if _is_trail(trail, layout):
        setattr(holder, place, None)
        for element in inline:
            element.getparent().remove(element)


def _is_trail(element: HtmlElement, layout: Layout) -> bool:
    text = get_text(element)
    if not text or len(text) > _MAX_TRAIL:
        return False
    if any("breadcrumb" in element.get(name, "").lower() for name in _MARKUP):
        return True
    # A box that holds a trail may hold other text too, so only the innermost block is judged.
    if any(contains(child, *_BLOCKS, *HEADINGS) for child in element) and not _is_labelled_list(element):
        return False
    links = [resolve_link(link, layout.base, layout.url) for link in get_links(element)]
    if count_files(element) or any(is_external(link, layout.url) or link.startswith("#") for link in links):
        return False
    return _has_trail_shape(element, links, layout) and not has_contact(element)


def _is_labelled_list(element: HtmlElement) -> bool:
    lists = list(element.iter("ul", "ol"))
    return len(lists) == 1 and bool(_LABEL.fullmatch(get_text(element).removesuffix(get_text(lists[0]))))


def _has_trail_shape(element: HtmlElement, links: list[str], layout: Layout) -> bool:
    text = get_text(element)
    label = _LABEL.match(text)
    items = [get_text(item).strip(" >»›→/") for item in element.iter("li")]
    crumbs = items or _SEPARATOR.split(text[label.end() :] if label else text)
    crumbs = [crumb for crumb in crumbs if crumb]
    if len(crumbs) < 2 or max(map(len, crumbs)) > _MAX_CRUMB:
        return False
    if label:
        return True

    leads_up = [_is_above(link, layout.url) for link in links]
    starts_with_link = bool(links) and get_text(element.find(".//a[@href]")) in (crumbs[0], "")
    if crumbs[0].lower() != "home" and not (starts_with_link and leads_up[0]):
        return False
    if layout.heading is not None and crumbs[-1].lower() == get_line(layout.heading).lower():
        return True
    if items:
        return element in layout.above_title and all(leads_up)
    return starts_with_link and len(links) >= len(crumbs) - 1


def _is_above(link: str, url: str) -> bool:
    parts = urlsplit(link)
    return not parts.query and is_below(url, link)

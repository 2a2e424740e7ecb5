"""The CSS selectors that correct the content area. An editor who knows no CSS is offered parts by their text."""

import re
from collections import defaultdict
from dataclasses import dataclass

from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from lxml.html import HtmlElement
from soupsieve import SelectorSyntaxError

from cms.launch.site_import.extraction.elements import (
    CONTAINERS,
    get_lineage,
    get_text,
    measure_prose,
    parse_page,
    repair_html,
)

_MAX_AREAS = 8
_PLAIN_NAME = re.compile(r"[A-Za-z_][\w-]{0,60}", re.ASCII)
# A name such as "post-412" would match on one page only.
_PAGE_NUMBER = re.compile(r"\d{3}|(?:node|post|page|id)-\d")
CHOSEN = "data-import-chosen"
REMOVED = "data-import-removed"


def validate_selector(selector: str) -> None:
    """Raise ValidationError unless the text is blank or a CSS selector."""
    if not selector.strip():
        return
    try:
        BeautifulSoup("", "lxml").select(selector)
    except (SelectorSyntaxError, NotImplementedError, ValueError, RecursionError) as error:
        raise ValidationError("Enter a CSS selector, such as #content or .article.", code="invalid_selector") from error


def mark_selected(html: str, area: str, remove: str) -> str:
    """Return the page with an attribute on each element that a selector matches."""
    if not area and not remove:
        return html
    soup = BeautifulSoup(repair_html(html), "lxml")
    for mark, selector in [(CHOSEN, area), (REMOVED, remove)]:
        validate_selector(selector)
        if selector:
            for element in soup.select(selector):
                element[mark] = ""
    return str(soup)


@dataclass(frozen=True)
class Area:
    selector: str
    sample: str


def suggest_areas(html: str) -> list[Area]:
    """List the parts that could be the content area, likeliest first. The last choice keeps everything."""
    body = parse_page(html).find("body")
    matches = _index_selectors(body)
    by_text: dict[str, tuple[float, Area]] = {}
    for element in body.iter(*CONTAINERS):
        unique = [selector for selector in _get_selectors(element) if len(matches[selector]) == 1]
        prose = measure_prose(element) if unique else 0
        is_footer = any("footer" in (ancestor.tag, ancestor.get("id")) for ancestor in get_lineage(element))
        if prose and not is_footer:
            text = get_text(element)
            score = prose * prose / len(text)
            by_text.setdefault(text, (score, Area(unique[0], _describe_extent(text))))
    ranked = sorted(by_text.values(), key=lambda scored: -scored[0])
    areas = [area for _, area in ranked[:_MAX_AREAS]]
    return [*areas, Area("body, body *", "The whole page, with its menus")]


def _describe_extent(text: str) -> str:
    words = text.split()
    if len(words) <= 24:
        return text
    return f"{' '.join(words[:14])} … {' '.join(words[-10:])} ({len(words):,} words)"


def _index_selectors(body: HtmlElement) -> dict[str, list[HtmlElement]]:
    matches = defaultdict(list)
    for element in body.iter(*CONTAINERS):
        for selector in _get_selectors(element):
            matches[selector].append(element)
    return matches


def _get_selectors(element: HtmlElement) -> list[str]:
    """List selectors that match the element and are likely to work on the site's other pages."""
    selectors = []
    if element.tag in ("main", "article"):
        selectors.append(element.tag)
    for prefix, attribute in [("#", "id"), (".", "class")]:
        for name in dict.fromkeys(element.get(attribute, "").split()):
            if _PLAIN_NAME.fullmatch(name) and not _PAGE_NUMBER.search(name):
                selectors.append(f"{element.tag}{prefix}{name}")
    is_layout_cell = element.tag == "td" and element.find(".//p") is not None
    if is_layout_cell:
        steps = [f":nth-child({node.getparent().index(node) + 1})" for node in (element.getparent(), element)]
        selectors.append(f"tr{steps[0]} > td{steps[1]}:has(p)")
    return selectors

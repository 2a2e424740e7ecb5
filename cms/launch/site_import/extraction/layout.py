"""The landmarks of a page, which are found once and used by every later step."""

from dataclasses import dataclass

from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import find_main, get_lineage, parse_page
from cms.launch.site_import.extraction.links import get_base
from cms.launch.site_import.extraction.selection import CHOSEN, REMOVED, mark_selected
from cms.launch.site_import.extraction.titles import find_heading


@dataclass(frozen=True)
class Layout:
    url: str
    base: str
    repeated: frozenset[str]
    root: HtmlElement
    body: HtmlElement
    main: HtmlElement | None
    heading: HtmlElement | None
    # The elements that match the editor's content area.
    chosen: list[HtmlElement]
    # The landmarks above and their ancestors, which are never boilerplate.
    protected: set[HtmlElement]
    # The elements that end before the heading starts, or before <main> if there is no heading.
    above_title: set[HtmlElement]


def read_layout(html: str, url: str, *, area: str, remove: str, repeated: frozenset[str]) -> Layout:
    root = parse_page(mark_selected(html, area, remove))
    body = root.find("body")
    for element in body.findall(f".//*[@{REMOVED}]"):
        element.drop_tree()
    chosen = body.xpath(f"descendant-or-self::*[@{CHOSEN}]")
    main = find_main(body)
    heading = find_heading(root, next(iter(chosen), main), repeated)

    landmarks = [element for element in (heading, main, *chosen) if element is not None]
    protected = {ancestor for landmark in landmarks for ancestor in get_lineage(landmark)}
    above_title = set(landmarks[0].xpath("preceding::*")) if landmarks else set()

    # ASP.NET puts the whole page in a form.
    for form in body.findall(".//form"):
        is_wrapper = any(child in protected and child not in chosen for child in form) or main in form.iter()
        if is_wrapper or form.find(".//input[@name='__VIEWSTATE']") is not None:
            form.tag = "div"

    return Layout(url, get_base(root, url), repeated, root, body, main, heading, chosen, protected, above_title)

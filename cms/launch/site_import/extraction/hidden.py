"""Tell text that was withdrawn by hiding it from a panel that a visitor can open. When in doubt, it is a panel."""

import re
from collections.abc import Iterator

from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import HEADINGS, contains, get_line, get_lineage, get_names, get_text
from cms.launch.site_import.extraction.layout import Layout

_HIDING_STYLE = re.compile(r"display\s*:\s*none|(?<!-)visibility\s*:\s*hidden", re.IGNORECASE)
_RESPONSIVE_CLASS = re.compile(r"\bd-\w+-|:|visible|show")
_WIDGET_STEM = r"accordi[oa]n|expand|collaps|toggl|reveal|spoiler|dropdown|carousel|slide|(?:read|show) ?(?:more|hide)"
_WIDGET_WORD = r"\b(?:faqs?|tabs?|tab(?:bed|list|links|panel|content)|trigger|question)\b"
_WIDGET = re.compile(rf"{_WIDGET_STEM}|{_WIDGET_WORD}")
_PANEL = re.compile(r"\b(?:panel|pane|answer|more|modal|dialog|popup|tooltip|step|dd)\b")
_LABEL = re.compile(r"\b(?:title|head|header|heading|label)\b")
_CONTROL_TEXT = re.compile(r"\W*(?:(?:read|show|see|view) (?:more|all|less)|more|show|expand)\W*", re.IGNORECASE)
_TARGET_ATTRIBUTES = ("aria-controls", "data-target", "data-bs-target")
_CONTROL_ATTRIBUTES = {"onclick", "aria-expanded", "data-toggle", "data-bs-toggle", *_TARGET_ATTRIBUTES}
_SCRIPT = re.compile(r"<script\b(.*?)(?:</script|\Z)", re.IGNORECASE | re.DOTALL)
_NAME_IN_SCRIPT = re.compile(r"""["'#](\.?[\w-]+)""")
_NAME = re.compile(r"\.?[\w-]+")


def find_withdrawn(layout: Layout, html: str) -> set[HtmlElement]:
    """Return the hidden elements that nothing appears to reveal. Call it before pruning, which may remove controls."""
    hidden = [
        element for element in layout.body.iterdescendants() if _is_hidden(element) and element not in layout.protected
    ]
    if not hidden:
        return set()
    targets = set(_find_targets(layout.body, html))
    ids = set(layout.body.xpath(".//@id"))
    return {element for element in hidden if get_text(element) and not _may_be_revealed(element, targets, ids)}


def remove_withdrawn(content: HtmlElement, withdrawn: set[HtmlElement]) -> list[str]:
    """Return a note that quotes each element removed."""
    notes = []
    for element in list(content.iter()):
        if element in withdrawn and withdrawn.isdisjoint(element.iterancestors()):
            notes.append(f"Left out because it was hidden on the old page: “{get_text(element)}”")
            element.drop_tree()
    return notes


def _is_hidden(element: HtmlElement) -> bool:
    if "hidden" in element.attrib or _HIDING_STYLE.search(element.get("style", "")):
        return True
    classes = element.get("class", "")
    # On a word or a heading, such a class often marks text for screen readers.
    if element.tag not in ("p", "div", "section") or {"hidden", "d-none"}.isdisjoint(classes.split()):
        return False
    return not _RESPONSIVE_CLASS.search(classes)


def _find_targets(body: HtmlElement, html: str) -> Iterator[str]:
    """Yield the IDs, and the classes with their dot, that links, controls and scripts mention."""
    for script in _SCRIPT.findall(html):
        yield from _NAME_IN_SCRIPT.findall(script)
    for element in body.iter():
        for name, value in element.items():
            if name.startswith(("data-", "aria-controls", "on")) or value.startswith("javascript:"):
                yield from _NAME.findall(value)
            elif name == "href" and "#" in value:
                yield value.partition("#")[2]


def _may_be_revealed(element: HtmlElement, targets: set[str], ids: set[str]) -> bool:
    if element.get("hidden") == "until-found" or {"aria-labelledby", "x-show"}.intersection(element.attrib):
        return True
    if element.get("id") in targets or any(f".{name}" in targets for name in element.classes):
        return True
    wrapper = element.getparent()
    if len(wrapper) == 1 and wrapper.get("id") in targets:
        return True
    if _PANEL.search(get_names(element)) or _is_whole_answer(element):
        return True
    if any(_WIDGET.search(get_names(ancestor)) for ancestor in get_lineage(element)[:3]):
        return True
    neighbours = [*_find_neighbours(element, preceding=True), *_find_neighbours(element, preceding=False)]
    return any(_has_spare_control(neighbour, ids) for neighbour in neighbours)


def _is_whole_answer(element: HtmlElement) -> bool:
    """A script can make a plain heading or question open the text below it."""
    label = element.getprevious()
    if label is None or _is_hidden(label) or contains(label, "h1") or (label.tail or "").strip():
        return False
    if label.tag in (*HEADINGS, "summary") or _LABEL.search(get_names(label)):
        following = element.getnext()
        return following is None or following.tag != "p" or _is_hidden(following)
    return get_line(label).endswith("?")


def _find_neighbours(element: HtmlElement, *, preceding: bool) -> Iterator[HtmlElement]:
    """Yield the visible elements on one side, as far as the first that could not be another panel or row."""
    for holder in get_lineage(element)[:3]:
        if holder.tag in ("main", "article"):
            return
        for sibling in holder.itersiblings(preceding=preceding):
            if _is_hidden(sibling):
                continue
            yield sibling
            is_alike = sibling.tag == element.tag and sibling.tag != "p" and holder is element
            if not is_alike and get_text(sibling):
                return


def _has_spare_control(neighbour: HtmlElement, ids: set[str]) -> bool:
    """Return whether it has a control that is not known to open some other panel."""
    for element in neighbour.iter():
        is_taken = any(element.get(name, "").removeprefix("#") in ids for name in _TARGET_ATTRIBUTES)
        if is_taken or (element.tag == "div" and _is_hidden(element)):
            return False
    return any(map(_is_control, neighbour.iter()))


def _is_control(element: HtmlElement) -> bool:
    if element.tag in ("button", "select") or element.get("type") in ("button", "checkbox", "radio"):
        return True
    if _CONTROL_ATTRIBUTES.intersection(element.attrib) or element.get("role") == "button":
        return True
    href = element.get("href", "")
    if href in ("#", "#!") or href.startswith("javascript:"):
        return True
    return bool(_WIDGET.search(get_names(element)) or _CONTROL_TEXT.fullmatch((element.text or "").strip()))

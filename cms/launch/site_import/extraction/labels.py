"""Recognise the headings and captions that only name something else."""

import re

from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import HEADINGS, contains, get_lineage, get_links, get_names, get_text
from cms.launch.site_import.extraction.layout import Layout

MEDIA = ("img", "iframe", "object", "embed", "video", "audio", "lite-youtube")

_THIS_PAGE = r"(?: this)?(?: page| article)?"
_TOOL = rf"(?:(?:share|print|bookmark){_THIS_PAGE}|(?:email|save|translate|listen to) this page|follow us)"
_CHANNEL = r"(?: (?:on|via|by) (?:social media|\w+))?"
_JOIN_OR_END = r"(?:\W+(?:or |and )?|$)"
_TOOL_LABEL = re.compile(rf"(?:{_TOOL}{_CHANNEL}{_JOIN_OR_END})+", re.IGNORECASE)
_SCREEN_READER = re.compile(r"\b(?:visually ?hidden|sr only|screen ?reader|invisible|offscreen)\b")
# A few words, with no number or full stop that would make them a statement.
_NAME = re.compile(r"[^\s\d.!@]+(?: [^\s\d.!@]+){0,5}")


def is_tool_label(text: str) -> bool:
    return len(text) < 100 and bool(_TOOL_LABEL.fullmatch(text))


def is_for_screen_readers(element: HtmlElement) -> bool:
    return bool(_SCREEN_READER.search(get_names(element)))


def get_rank(element: HtmlElement) -> int:
    """Return a heading's level. Anything else ranks below every heading."""
    if element.tag in HEADINGS:
        return int(element.tag[1])
    return len(HEADINGS) + 1


def find_label(gap: HtmlElement, layout: Layout, *, was_menu: bool) -> HtmlElement | None:
    """Return the label of a removed menu or tool. `gap` is the empty element that marks its place."""
    label = _find_previous(gap, layout)
    if label is None or contains(label, "h1", "summary", "button", *MEDIA) or get_links(label):
        return None
    text = get_text(label)
    if not _NAME.fullmatch(text):
        return None
    if is_tool_label(text) or is_for_screen_readers(label):
        return label
    if label.tag not in HEADINGS and not text.endswith(":"):
        return None
    # A tool may share a box with the heading of the text below, so look past the box.
    scope = label.getparent() if was_menu else layout.main
    return None if _has_content_below(label, scope) else label


def _find_previous(gap: HtmlElement, layout: Layout) -> HtmlElement | None:
    """Return the element with the content just before the gap, unless that is loose text or a landmark."""
    for wrapper in get_lineage(gap):
        if wrapper in layout.protected or _has_content(wrapper):
            return None
        for sibling in wrapper.itersiblings(preceding=True):
            if sibling in layout.protected or (sibling.tail or "").strip():
                return None
            if _has_content(sibling):
                return sibling
    return None


def _has_content_below(label: HtmlElement, scope: HtmlElement | None) -> bool:
    """Say whether anything in `scope` comes between the label and the next heading of its rank."""
    for wrapper in get_lineage(label):
        if wrapper is scope:
            return False
        if (wrapper.tail or "").strip():
            return True
        for sibling in wrapper.itersiblings():
            if _has_content(sibling):
                return not _starts_section(sibling, get_rank(label))
            if (sibling.tail or "").strip():
                return True
    return False


def _starts_section(element: HtmlElement, rank: int) -> bool:
    heading = next(element.iter(*HEADINGS[:rank]), None)
    return heading is not None and get_text(element).startswith(get_text(heading))


def _has_content(element: HtmlElement) -> bool:
    return bool(get_text(element)) or contains(element, *MEDIA)

"""Find a page's title and summary."""

import re
from pathlib import PurePosixPath
from urllib.parse import unquote, urlsplit

from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import (
    HEADINGS,
    contains,
    get_line,
    get_lineage,
    get_names,
    measure_prose,
)
from cms.launch.site_import.extraction.repetition import get_description, is_repeated, make_key, split_title

_MAX_TITLE = 255
_MAX_SUMMARY = 250
_LOGO = re.compile(r"\b(?:logo|brand|branding|site ?(?:title|name))(?:,|$)")
_ELSEWHERE = re.compile(r"\b(?:nav|navigation|menu|aside|sidebar|footer|breadcrumbs?|cookies?|dialog|modal|li)\b")
_SITE_HEADER = re.compile(r",(?:banner|masthead|(?:site |global |ctl )?header)(?:,|$)")
_CAPTION = re.compile(r"\b(?:caption|badge|icons?)\b")
_NOT_INTRODUCTION = re.compile(
    r"^a,|\b(?:aside|details|form|figure|li|contact|alert|card|accordion|tabpanel|meta\w*)\b"
)
DATE_LINE = re.compile(r"(?:page )?(?:last )?(?:updated|reviewed|published|posted)\b", re.IGNORECASE)
_SENTENCES = re.compile(r".+[.?!](?=\s[A-Z])")


def find_heading(root: HtmlElement, main: HtmlElement | None, repeated: frozenset[str]) -> HtmlElement | None:
    """Return the element that shows the page's title. The first <h1> is often the site's logo instead."""
    parts = [part.casefold() for part in _get_title_parts(root, repeated)]
    scores = {}
    for element in root.find("body").iter("h1", "h2", "h3", "p", "div", "span", "b", "strong", "font"):
        if element.tag not in HEADINGS and not _is_alone_on_line(element):
            continue
        text = get_line(element).casefold()
        own_parts = split_title(text)
        is_in_title = set(own_parts) <= set(parts)
        if not own_parts or (element.tag != "h1" and not is_in_title):
            continue
        # An unclosed heading holds the rest of the page.
        if len(text) > _MAX_TITLE or _is_logo(element) or is_repeated(element, repeated):
            continue
        score = _score_place(element, main)
        if is_in_title:
            score += 3
        if own_parts[0] in parts[:1]:
            score += 1
        if score >= 2:
            scores[element] = score
    return max(scores, key=scores.__getitem__, default=None)


def _is_alone_on_line(element: HtmlElement) -> bool:
    return len(element) == 0 and not (element.tail or "").strip() and element.getparent().tag not in ("a", *HEADINGS)


def _is_logo(element: HtmlElement) -> bool:
    if element.find("a[@href='/']") is not None:
        return True
    return any(_LOGO.search(get_names(ancestor)) for ancestor in get_lineage(element)[:2])


def _score_place(element: HtmlElement, main: HtmlElement | None) -> int:
    lineage = get_lineage(element)
    score = 0
    if element.tag == "h1":
        score += 3
    elif element.tag not in HEADINGS:
        score -= 2
    if main in lineage:
        score += 2
    elif main is not None and main in element.xpath("preceding::*"):
        score -= 6
    elif any(_SITE_HEADER.search(get_names(ancestor)) for ancestor in lineage):
        score -= 3
    if any(_ELSEWHERE.search(get_names(ancestor)) for ancestor in lineage[:3]):
        score -= 3
    return score


def _get_title_parts(root: HtmlElement, repeated: frozenset[str]) -> list[str]:
    parts = split_title(root.findtext(".//title", ""))
    parts = [part for part in parts if make_key("head", part) not in repeated]
    return [part for part in parts if not part.endswith(" Council")] or parts


def read_heading(heading: HtmlElement) -> str:
    """Return the heading's text, having removed any caption that names its section."""
    whole = get_line(heading)
    for child in list(heading):
        if _CAPTION.search(get_names(child)):
            child.drop_tree()
    return get_line(heading) or whole


def guess_title(root: HtmlElement, content: HtmlElement, url: str, repeated: frozenset[str]) -> str:
    """Name a page that has no main heading, from its <title>, its first subheading or its address."""
    filename = PurePosixPath(unquote(urlsplit(url).path)).stem
    guesses = [
        *_get_title_parts(root, repeated),
        *(get_line(heading) for heading in content.iter(*HEADINGS)),
        re.sub(r"[\W_]+", " ", filename).strip().capitalize(),
    ]
    return next(filter(None, guesses), "Untitled page")[:_MAX_TITLE]


def find_summary(root: HtmlElement, content: HtmlElement, repeated: frozenset[str]) -> str:
    """Return the opening paragraph, or else the page's description, cut at the end of a sentence."""
    summary = get_description(root)
    if make_key("head", summary) in repeated or summary in root.findtext(".//title", ""):
        summary = ""
    paragraph = _find_first_paragraph(content)
    if paragraph is not None:
        is_opening = not paragraph.xpath("preceding::h2 | preceding::h3")
        if is_opening or not summary:
            summary = get_line(paragraph)
    if len(summary) <= _MAX_SUMMARY:
        return summary
    start = summary[: _MAX_SUMMARY - 1]
    if sentences := _SENTENCES.match(start):
        return sentences.group()
    return start.rsplit(" ", 1)[0] + "…"


def _find_first_paragraph(content: HtmlElement) -> HtmlElement | None:
    for element in content.iter("p", "div"):
        if any(contains(child, "p", "div", "li", "table", "form", *HEADINGS) for child in element):
            continue
        text = get_line(element)
        if measure_prose(element) < 20 or text.endswith(":") or DATE_LINE.match(text):
            continue
        if not any(_NOT_INTRODUCTION.search(get_names(ancestor)) for ancestor in get_lineage(element)):
            return element
    return None

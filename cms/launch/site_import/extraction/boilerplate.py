"""Remove a theme's headers, menus, breadcrumbs, banners and widgets.

A class name is only a hint, since "feedback" or "social" may be a page's subject. The element must also look the part.
A breadcrumb trail is known by its shape, whatever the theme calls it.
"""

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
    get_names,
    get_own_text,
    get_text,
    has_contact,
    measure_prose,
)
from cms.launch.site_import.extraction.labels import MEDIA, find_label, is_for_screen_readers, is_tool_label
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_below, is_external, resolve_link
from cms.launch.site_import.extraction.menus import is_menu, is_page_specific
from cms.launch.site_import.extraction.repetition import is_repeated

_BLOCKS = (*CONTAINERS, "p", "ul", "ol")
_INLINE = ("a", "span", "b", "strong", "em", "i", "font", "small", "br", "img")
_MARKUP = ("aria-label", "itemtype", "typeof")
_LABEL = re.compile(r"(?:you are (?:here|in)|breadcrumbs?)\s*(?::\s*|$|(?=home\b))", re.IGNORECASE)
_SEPARATOR = re.compile(r"\s*[>»›→]+\s*|\s+(?:[/\\]|::)\s+")
_MAX_TRAIL = 300
_MAX_CRUMB = 100
_HEADER = re.compile(r"\b(?:header|masthead|banner|top ?bar|navbar|nav|navigation)\b")
_FOOTER = re.compile(r"footer\b|\b(?:foot|contentinfo|colophon)\b")
_SITE_FOOTER = re.compile(r"\b(?:contentinfo|(?:site|global) footer)\b")
_COMPONENT = re.compile(
    r"\b(?:article|card|panel|accordion|entry|blockquote|figure|details|modal|contact|content footer)\b"
)
_COOKIES = re.compile(r"cookie|\b(?:consent|gdpr|ccc|onetrust)\b|\bdialog(?:,|$)")
_FEEDBACK = re.compile(r"\b(?:feedback|rating|rate|helpful|useful|survey|report a problem)\b")
_PROMOTION = re.compile(r"\b(?:promo|advert|newsletter|subscribe|sign ?up|chat|search|(?:site\w*|global) alerts?)\b")
_PAGE_TOOL = (
    r"\b(?:skip ?(?:links?|to|nav)|back to top|addthis|addtoany|sharedaddy|toolbar|page tools|google translate)\b"
)
_SHARING_TOOL = r"\b(?:share|sharing|social)(?:,|$| (?:links?|buttons?|icons?|this|bar|page|tools)\b)"
_TOOLS = re.compile(rf"crumb|{_PAGE_TOOL}|{_SHARING_TOOL}")
_SECTION_LABEL = re.compile(r"\b(?:title context|caption x?l|eyebrow|kicker)\b")
_HISTORY = re.compile(r"\b(?:change history|comments area|comment respond)\b")

_TO_TOP = r"(?:go |back |return )to (?:the )?top|top of page"
_PAGE_ACTION = r"(?:print|share|email|listen to) this(?: page)?"
_SKIP_LINK = r"skip to (?:main )?(?:content|navigation)"
_BREADCRUMB = r"you are here.{0,150}"
_TOOL_TEXT = re.compile(rf"(?:{_TO_TOP}|{_PAGE_ACTION}|{_SKIP_LINK}|share on \w+|{_BREADCRUMB})\W*")
_ASKS_IF_USEFUL = r"(?:was|is|did you find) this (?:\w+ )?(?:useful|helpful)|did you find what you"
_ASKS_FOR_RATING = r"rate this (?:page|information)|how (?:useful|helpful) (?:was|is) this"
_ASKS_HOW_IT_DID = r"how (?:did this page do|(?:would|do) you rate this page|(?:can|could) we improve this page)"
_ASKS_FOR_PROBLEMS = r"(?:is there anything wrong|report a problem) with this page"
_FEEDBACK_TEXT = re.compile(rf"{_ASKS_IF_USEFUL}|{_ASKS_FOR_RATING}|{_ASKS_HOW_IT_DID}|{_ASKS_FOR_PROBLEMS}")
_ABOUT_PAGE = re.compile(r"\b(?:this page|webmaster|yes no)\b")
_COOKIE_TEXT = re.compile(r"\b(?:we|site|website) uses? (?:\w+ ){0,2}cookies")
_COPYRIGHT = re.compile(r"©|all rights reserved|\bcopyright \d")
_MAX_WIDGET = 1000


def remove_boilerplate(layout: Layout) -> list[HtmlElement]:
    """Prune the page, and return the removed elements that an editor may miss."""
    doubtful = []
    boilerplate = []
    menus = set()
    pending = list(reversed(layout.body))
    while pending:
        element = pending.pop()
        names = get_names(element)
        if element is layout.heading:
            continue
        if element in layout.protected:
            pending.extend(reversed(element))
        elif _is_frame(element, names, layout) or _is_widget(element, names, layout):
            boilerplate.append(element)
            if _may_hold_advice(element, names, layout):
                doubtful.append(element)
        elif is_menu(element, names, layout):
            boilerplate.append(element)
            menus.add(element)
            if is_page_specific(element, layout):
                doubtful.append(element)
        # Words inside a sentence are never boilerplate.
        elif element.tag not in ("p", "select", *HEADINGS) or contains(element, *CONTAINERS):
            pending.extend(reversed(element))

    return doubtful + _remove_with_labels(boilerplate, menus, layout)


def _remove_with_labels(boilerplate: list[HtmlElement], menus: set[HtmlElement], layout: Layout) -> list[HtmlElement]:
    """Return the labels that were written for this page."""
    gaps = {}
    for element in boilerplate:
        gaps[element] = Element("span")
        element.addprevious(gaps[element])
        element.drop_tree()
    found = [find_label(gap, layout, was_menu=element in menus) for element, gap in gaps.items()]
    labels = [label for label in dict.fromkeys(found) if label is not None]
    doubtful = [label for label in labels if _may_be_own_heading(label, layout)]
    for element in [*gaps.values(), *labels]:
        element.drop_tree()
    return doubtful


def _may_be_own_heading(label: HtmlElement, layout: Layout) -> bool:
    if label in layout.above_title or is_for_screen_readers(label):
        return False
    return not is_tool_label(get_text(label)) and not is_repeated(label, layout.repeated)


def _may_hold_advice(element: HtmlElement, names: str, layout: Layout) -> bool:
    if _HISTORY.search(names):
        return True
    if not layout.repeated or element in layout.above_title:
        return False
    has_substance = measure_prose(element) > 60 or has_contact(element) or count_files(element) > 0
    return has_substance and not is_repeated(element, layout.repeated)


def _is_frame(element: HtmlElement, names: str, layout: Layout) -> bool:
    """Say whether the element is the site's header or footer, and not that of an article or a card."""
    if _SITE_FOOTER.search(names):
        return True
    is_header = _HEADER.search(names) and element in layout.above_title
    if not layout.protected:
        is_header = _HEADER.search(names) and not element.xpath("preceding::p") and measure_prose(element) < 100
    if not is_header and not _FOOTER.search(names):
        return False
    lineage = get_lineage(element)
    if layout.main in lineage or any(_COMPONENT.search(get_names(ancestor)) for ancestor in lineage[:2]):
        return False
    # A side column may be named after its menu and hold a contact box too.
    is_column = "nav" in names and contains(element, *HEADINGS) and has_contact(element)
    return not is_column


def _is_widget(element: HtmlElement, names: str, layout: Layout) -> bool:
    if element.tag in HEADINGS:
        return _is_feedback_heading(element)
    text = get_text(element).lower()
    if _HISTORY.search(names) or _is_cookie_banner(element, names, text, layout):
        return True
    if len(text) > _MAX_WIDGET:
        return False
    if _COPYRIGHT.search(text) and _is_last_line(element, layout):
        return True
    is_widget = (
        _is_tool(element, names, text)
        or (_SECTION_LABEL.search(names) and element in layout.above_title)
        or _is_feedback_box(element, names, text, layout)
        or (_PROMOTION.search(names) and (element in layout.above_title or is_repeated(element, layout.repeated)))
    )
    return bool(is_widget) and not has_contact(element) and not count_files(element)


def _is_cookie_banner(element: HtmlElement, names: str, text: str, layout: Layout) -> bool:
    if "cookie" not in text:
        return False
    has_button = contains(element, "button", "input")
    is_outside = layout.main is not None and layout.main not in get_lineage(element)
    if _COOKIES.search(names):
        is_banner = re.search(r"\b(?:banner|notice|bar|message|popup)\b", names)
        return has_button or is_outside or element in layout.above_title or bool(is_banner)
    return has_button and len(text) < 300 and bool(_COOKIE_TEXT.search(text[:80]))


def _is_last_line(element: HtmlElement, layout: Layout) -> bool:
    """Say whether the element is an unnamed footer: a short text that ends the page."""
    if layout.main in get_lineage(element) or contains(element, "figure", *HEADINGS):
        return False
    blocks = [block for block in element.iter("p", "td", "li") if measure_prose(block)]
    return len(blocks) <= 1 and measure_prose(element) < 150 and not element.xpath("following::p[1]")


def _is_tool(element: HtmlElement, names: str, text: str) -> bool:
    if "crumb" in names:
        return measure_prose(element) < 200
    if _TOOLS.search(names):
        return measure_prose(element) < 50 and contains(element, "a", "button", "select")
    if _is_page_control(element, text):
        return True
    is_one_line = element.find(".//p") is None
    return is_one_line and bool(_TOOL_TEXT.fullmatch(text)) and contains(element, "a", "button")


def _is_page_control(element: HtmlElement, text: str) -> bool:
    """Say whether the element is just a skip link, or a control that prints the page."""
    control = next(element.iter("a", "button"), None)
    if control is None or get_text(control).lower() != text:
        return False
    if set(element.iter(*MEDIA)) != set(control.iter(*MEDIA)):
        return False
    href = control.get("href", "")
    is_skip_link = "#" in href and text.startswith(("skip ", "jump "))
    if is_skip_link:
        return is_for_screen_readers(element) or "skip" in get_names(element)
    is_in_sentence = element.tag not in ("p", *CONTAINERS) and get_own_text(element.getparent())
    return not is_in_sentence and "print()" in href + control.get("onclick", "")


def _is_feedback_box(element: HtmlElement, names: str, text: str, layout: Layout) -> bool:
    if _is_feedback_form(element, text):
        return True
    if not _FEEDBACK.search(names):
        return bool(_FEEDBACK_TEXT.match(text)) and measure_prose(element) < 200
    if _FEEDBACK_TEXT.search(text[:100]):
        return True
    if "useful" in names or "helpful" in names:
        return "yes no" in text
    is_about_page = _ABOUT_PAGE.search(text) and measure_prose(element) < 100
    has_control = contains(element, "a", "button", "input")
    return bool(is_about_page and has_control) or is_repeated(element, layout.repeated)


def _is_feedback_form(element: HtmlElement, text: str) -> bool:
    """Say whether the element is a form under a question about the page, or a box that holds only those two."""
    if element.tag == "form":
        return bool(_FEEDBACK_TEXT.match(text)) or _is_feedback_heading(element.getprevious())
    form = element.find(".//form")
    if form is None or not _FEEDBACK_TEXT.match(text):
        return False
    return measure_prose(element) - measure_prose(form) < 200


def _is_feedback_heading(element: HtmlElement | None) -> bool:
    if element is None or element.tag not in HEADINGS or not element.xpath("following-sibling::*[1][self::form]"):
        return False
    return bool(_FEEDBACK_TEXT.match(get_text(element).lower()))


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

"""Parse a page and describe its elements.

Most of a page is its theme, so the whole is read with lxml, and only the content becomes a slower Beautiful Soup tree.
"""

import math
import re
from functools import lru_cache

from lxml import etree
from lxml.html import HtmlElement, HTMLParser

from signpost.phones.recogniser import Kind, find_numbers, has_full_number

HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
CONTAINERS = ("div", "section", "article", "main", "aside", "header", "footer", "nav", "td")
TRUNCATED = "data-import-truncated"

# lxml refuses to write control characters, whether they were typed or escaped.
_TYPED_CONTROL = r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]"
_DECIMAL_CONTROL = r"&#0*(?:[1-8]|1[124-9]|2\d|3[01]|6553[45])(?!\d);?"
_HEX_CONTROL = r"&#x0*(?:[1-8bcef]|1[\da-f]|fff[ef])(?![\da-f]);?"
_CONTROL = re.compile(rf"{_TYPED_CONTROL}|{_DECIMAL_CONTROL}|{_HEX_CONTROL}", re.IGNORECASE)
# Browsers read on after these, which a pasted widget can put in the middle of a page.
_END_TAG = re.compile(r"</(?:body|html)\s*>", re.IGNORECASE)
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
# Classes such as "has-sidebar" and "category-feedback" do not say what an element is.
_STATE_WORDS = {"has", "with", "without", "no", "not", "is", "category", "tag", "d"}
_EMAIL = re.compile(r"\w@\w[\w-]*\.\w")
_CONTACT_LINK = re.compile(r"^tel:|^mailto:[^?]|/email-protection")
_FILE_EXTENSION = r"\.(?:pdf|docx?|xlsx?|pptx?|od[tsp]|rtf|csv|zip|ashx)(?:$|[?#&/])"
_DOWNLOAD_PATH = r"/(?:download|file|getfile|attachment)s?[/?.].|/download$"
_FILE_LINK = re.compile(rf"{_FILE_EXTENSION}|{_DOWNLOAD_PATH}", re.IGNORECASE)
_MAIN = etree.XPath(".//*[self::main or @role='main'][not(@hidden)]")
_SAMPLE_LENGTH = 100
_NOT_PROSE = ("button", "select", *HEADINGS[1:])


def repair_html(html: str) -> str:
    return _END_TAG.sub("", _CONTROL.sub(" ", html))


def parse_page(html: str) -> HtmlElement:
    """Return the root, which always has a body, without scripts, styles or comments."""
    parser = HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True, huge_tree=True)
    root = etree.fromstring(repair_html(html).encode(errors="replace"), parser)
    if root is None:
        root = parser.makeelement("html")
    if parser.error_log.filter_from_fatals():
        root.set(TRUNCATED, "")
    etree.strip_elements(root, "script", "style", "template", "svg", with_tail=False)
    if root.find("body") is None:
        etree.SubElement(root, "body")
    # Where <body> is implied, lxml leaves HTML5 elements in the head.
    root.find("body")[:0] = root.xpath("head/*[not(self::title or self::noscript)][normalize-space()]")
    for line_break in root.iter("br"):
        line_break.tail = " " + (line_break.tail or "")
    return root


def find_main(body: HtmlElement) -> HtmlElement | None:
    """Return the fullest element that the theme marks as its main content."""
    marked = [element for element in _MAIN(body) if element.text_content().strip()]
    return max(marked, key=lambda element: len(element.text_content()), default=None)


def get_text(element: HtmlElement) -> str:
    """Return the text with a space at every tag, so that neighbouring blocks do not run together."""
    return " ".join(" ".join(element.itertext()).split())


def get_line(element: HtmlElement) -> str:
    """Return the text of one heading or paragraph, as it is read."""
    return " ".join(element.text_content().split())


def get_sample(element: HtmlElement) -> str:
    text = get_text(element)
    if len(text) <= _SAMPLE_LENGTH:
        return text
    return text[:_SAMPLE_LENGTH].rsplit(" ", 1)[0] + "…"


def get_names(element: HtmlElement) -> str:
    """Return the tag, role, classes and ID as words: <div id="ctl00_LeftNav"> gives "div,ctl left nav"."""
    names = [element.tag, element.get("role", ""), element.get("class", "")]
    if not _has_subject_id(element):
        names.append(element.get("id", ""))
    return _split_names(" ".join(names))


def _has_subject_id(element: HtmlElement) -> bool:
    """Say whether the ID is an anchor named after the text, such as "feedback" on a section about feedback."""
    name = element.get("id")
    if not name:
        return False
    if element.get("role") == "tabpanel" or "tab-pane" in element.get("class", ""):
        return True
    heading = next(element.iter(*HEADINGS), None)
    if heading is None:
        return False
    return _split_names(name) in get_line(heading).lower()


@lru_cache(maxsize=2048)
def _split_names(names: str) -> str:
    phrases = []
    for name in names.split():
        words = [word.lower() for word in _WORD.findall(name)]
        if _STATE_WORDS.isdisjoint(words):
            phrases.append(" ".join(words))
    return ",".join(phrases)


def get_links(element: HtmlElement) -> list[str]:
    return [link.get("href") for link in element.iter("a") if link.get("href")]


def measure_prose(element: HtmlElement, *, enough: float = math.inf) -> int:
    """Count the characters outside links, controls and subheadings, stopping once there are more than `enough`."""
    count = 0
    pending = [element]
    while pending and count <= enough:
        holder = pending.pop()
        if holder.tag not in _NOT_PROSE and holder.get("href") is None:
            count += sum(len(text) for text in get_own_text(holder))
            pending.extend(reversed(holder))
    return count


def get_own_text(element: HtmlElement) -> list[str]:
    """List the runs of text that are directly inside the element."""
    runs = [element.text, *(child.tail for child in element)]
    return [" ".join(text.split()) for text in runs if text and not text.isspace()]


def has_contact(element: HtmlElement) -> bool:
    if any(_CONTACT_LINK.search(link) for link in get_links(element)):
        return True
    text = get_text(element)
    if contains(element, "address") or _EMAIL.search(text) or has_full_number(text):
        return True
    return any(number.kind in (Kind.UK, Kind.SHORT_CODE) for number in find_numbers(text))


def count_files(element: HtmlElement) -> int:
    return sum(1 for link in get_links(element) if _FILE_LINK.search(link))


def contains(element: HtmlElement, *tags: str) -> bool:
    return next(element.iter(*tags), None) is not None


def get_lineage(element: HtmlElement) -> list[HtmlElement]:
    """Return the element and its ancestors inside the body, innermost first."""
    return [node for node in (element, *element.iterancestors()) if node.tag not in ("body", "html")]

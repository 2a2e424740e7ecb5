"""Divide content into the paragraphs, lists and boxes that can be dropped one at a time."""

import re
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass, field
from functools import cached_property
from urllib.parse import parse_qsl, urlsplit

from lxml.html import Element, HtmlElement

from cms.launch.site_import.extraction.elements import (
    CONTAINERS,
    HEADINGS,
    contains,
    count_files,
    get_line,
    get_links,
    get_names,
    measure_prose,
)
from cms.launch.site_import.extraction.labels import MEDIA, get_rank, is_tool_label
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_external
from cms.launch.site_import.extraction.repetition import make_key
from cms.launch.site_import.extraction.titles import DATE_LINE

_GROUPS = ("ul", "ol", "dl", "table", "figure", "form", "blockquote", "address")
_BLOCK_TAGS = (*CONTAINERS, *HEADINGS, *_GROUPS, "p", "li", "dt", "dd", "th", "details", "summary", "hr")
_NOTICE = re.compile(r"\b(?:alert|notice|notification|announcement)\b")
_LABEL = re.compile(r"^(?:summary|dt)\b|\b(?:title|heading|question)(?:,|$)")
_DATE = re.compile(r"\b\d\d?(?:\w\w)?[ /.-]\w+[ /.-]\d{4}\b")
_MAX_LABEL = 80


@dataclass(eq=False)
class Block:
    """The text and `children` that follow `previous` in `holder`. Old pages often have no element around them."""

    layout: Layout
    holder: HtmlElement
    previous: HtmlElement | None = None
    children: list[HtmlElement] = field(default_factory=list)

    @cached_property
    def copy(self) -> HtmlElement:
        copy = Element("div")
        copy.text = self.holder.text if self.previous is None else self.previous.tail
        copy.extend(map(deepcopy, self.children))
        for element in copy.iterdescendants(*_BLOCK_TAGS):
            element.tail = " " + (element.tail or "")
        return copy

    @cached_property
    def text(self) -> str:
        """The text as it is read, or else the names of its icon links."""
        return get_line(self.copy) or " ".join(self.copy.xpath(".//a/@aria-label | .//a/@title | .//a//@alt"))

    @cached_property
    def links(self) -> list[str]:
        """The links that leave the page."""
        return [link for link in get_links(self.copy) if not link.startswith(("#", "javascript:"))]

    @cached_property
    def is_tool(self) -> bool:
        """Whether it is the name of a page tool, alone or followed by a colon and links."""
        name, _, rest = self.text.partition(":")
        if not is_tool_label(name) or count_files(self.copy):
            return False
        return not rest or measure_prose(self.copy) <= len(name) + len(self.links)

    @cached_property
    def key(self) -> str:
        """A hash that is the same on every page. The same words with another link or image are another block."""
        text = self.text
        if DATE_LINE.match(text):
            text = _DATE.sub("", text)
        urls = [*self.links, *self.copy.xpath(".//@src | .//@data-src")]
        # A tool's link names the page that it is on.
        if self.is_tool:
            urls = []
        for url in urls:
            parts = urlsplit(url)
            # So may the query of a link that shares the page.
            if parts.scheme == "mailto" or is_external(url, self.layout.url):
                text += f" {parts.netloc}{parts.path}"
            elif not _is_view_of(url, self.layout.url):
                text += f" {parts.path}?{parts.query}"
        return make_key("above" if self.holder in self.layout.above_title else "below", text)

    @cached_property
    def is_label(self) -> bool:
        """Whether it is a heading, or stands for one, as a bold line or an accordion's button does."""
        if self.links or contains(self.copy, *MEDIA):
            return False
        if self.holder.tag in HEADINGS:
            return True
        if self.is_tool:
            return not contains(self.copy, "a")
        if len(self.text) > _MAX_LABEL or self.text.endswith(".") or self.holder in self.layout.above_title:
            return False
        plain = self.copy.xpath(".//text()[not(ancestor::a | ancestor::button | ancestor::b | ancestor::strong)]")
        return not "".join(plain).strip() or self.text.endswith(":") or bool(_LABEL.search(get_names(self.holder)))

    def remove(self) -> None:
        if self.previous is None:
            self.holder.text = None
        else:
            self.previous.tail = None
        for child in self.children:
            self.holder.remove(child)


def _is_view_of(url: str, page_url: str) -> bool:
    """Return whether a link only adds parameters to the page's own URL, as a link to its print copy does."""
    link = urlsplit(url)
    page = urlsplit(page_url)
    return link.path == page.path and set(parse_qsl(link.query)) > set(parse_qsl(page.query))


def split_blocks(content: HtmlElement, layout: Layout) -> list[Block]:
    """Return the blocks in reading order, without changing the content."""
    blocks = []
    pending: list[Block | HtmlElement] = [content]
    while pending:
        item = pending.pop()
        if isinstance(item, Block):
            blocks.append(item)
        elif _is_one_block(item, layout):
            blocks.append(Block(layout, item, children=list(item)))
        else:
            pending.extend(reversed(list(_divide(item, layout))))
    return [block for block in blocks if block.text or block.links or contains(block.copy, *MEDIA)]


def _is_one_block(element: HtmlElement, layout: Layout) -> bool:
    if element in layout.protected or contains(element, "h1"):
        return False
    if element.tag in _GROUPS:
        return not contains(element, *HEADINGS)
    return element in layout.above_title or bool(_NOTICE.search(get_names(element)))


def _divide(holder: HtmlElement, layout: Layout) -> Iterator[Block | HtmlElement]:
    """Yield each line of loose text, and the elements between the lines."""
    line = Block(layout, holder)
    for child in holder:
        if child is layout.heading or (child.tag != "a" and contains(child, *_BLOCK_TAGS)):
            yield line
            yield child
            line = Block(layout, holder, previous=child)
        else:
            line.children.append(child)
    yield line


def find_sections(blocks: list[Block]) -> dict[Block, list[Block]]:
    """Return the blocks below each label, as far as the next label of its rank or the end of their box."""
    sections: dict[Block, list[Block]] = {}
    boxes: dict[Block, HtmlElement] = {}
    open_labels: list[Block] = []
    for block in blocks:
        wrappers = [block.holder, *block.holder.iterancestors()]
        for label in list(open_labels):
            if label not in boxes:
                around_label = {label.holder, *label.holder.iterancestors()}
                boxes[label] = next(wrapper for wrapper in wrappers if wrapper in around_label)
            is_next_label = block.is_label and get_rank(block.holder) <= get_rank(label.holder)
            if is_next_label or boxes[label] not in wrappers:
                open_labels.remove(label)
            else:
                sections[label].append(block)
        if block.is_label:
            sections[block] = []
            open_labels.append(block)
    return sections

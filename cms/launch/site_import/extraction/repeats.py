"""Divide content into blocks, list those that several pages share, suggest which to drop, and drop the chosen ones."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from copy import deepcopy
from dataclasses import dataclass, field
from functools import cached_property
from urllib.parse import parse_qsl, urlsplit

from django.utils.text import Truncator
from lxml.html import Element, HtmlElement

from cms.launch.site_import.extraction.elements import (
    CONTAINERS,
    HEADINGS,
    contains,
    count_files,
    get_line,
    get_links,
    get_names,
    has_contact,
    measure_prose,
)
from cms.launch.site_import.extraction.labels import MEDIA, get_rank, is_tool_label
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_external
from cms.launch.site_import.extraction.menus import SIDEBAR
from cms.launch.site_import.extraction.repetition import make_key
from cms.launch.site_import.extraction.titles import DATE_LINE

_GROUPS = ("ul", "ol", "dl", "table", "figure", "form", "blockquote", "address")
_BLOCK_TAGS = (*CONTAINERS, *HEADINGS, *_GROUPS, "p", "li", "dt", "dd", "th", "details", "summary", "hr")
_NOTICE = re.compile(r"\b(?:alert|notice|notification|announcement)\b")
_LABEL = re.compile(r"^(?:summary|dt)\b|\b(?:title|heading|question)(?:,|$)")
_DATE = re.compile(r"\b\d\d?(?:\w\w)?[ /.-]\w+[ /.-]\d{4}\b")
_MAX_LABEL = 80
_TOOL = "It looks like one of the old site’s page tools."
_BANNER = "It is above the title on most pages, like a site-wide alert."
_MENU = "It looks like one of the old site’s menus."
_URGENT_HELP = re.compile(r"\b(?:danger|emergency|crisis|urgent|safeguarding|abuse|harm|risk|worried|helpline)\b", re.I)
_TEXT_LINE = re.compile(r"\b\d{5}\b")
# A site's list of files has a URL like that of a file.
_FILE_INDEXES = ("downloads", "documents")
_MENU_LABEL = re.compile(r"(?:related|popular|quick links|in this section|see also)\b", re.I)
_MIN_PAGES = 3
_MAX_QUESTIONS = 100
_MAX_SHOWN = 600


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


def _split_blocks(content: HtmlElement, layout: Layout) -> list[Block]:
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


def _find_sections(blocks: list[Block]) -> dict[Block, list[Block]]:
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


@dataclass(frozen=True)
class Candidate:
    """A block on one page. `label` is the heading that would go with it."""

    key: str
    text: str
    label: str
    reason_to_drop: str


@dataclass(frozen=True)
class Repeat(Candidate):
    """A block that several pages share. With no `reason_to_drop`, the suggestion is to keep it."""

    page_count: int

    def __str__(self) -> str:
        return ": ".join(filter(None, [self.label.rstrip(":"), self.text]))


def list_candidates(content: HtmlElement, layout: Layout) -> list[Candidate]:
    """List the page's blocks, except for the labels that have content below them."""
    blocks = _split_blocks(content, layout)
    sections = _find_sections(blocks)
    labels = {}
    for heading, section in sections.items():
        if len(section) == 1 and _is_only_label(heading, section):
            labels[section[0]] = heading.text
    candidates = []
    for block in blocks:
        label = labels.get(block, "")
        if (block.text or label) and _can_drop(block, sections):
            candidates.append(Candidate(block.key, block.text, label, _find_reason_to_drop(block, label)))
    return candidates


def list_repeats(pages: Iterable[list[Candidate]], answered: Collection[str] = ()) -> list[Repeat]:
    """Return the commonest blocks, and any whose key is in `answered`, so that the answer can be changed."""
    versions = defaultdict(set)
    page_counts: Counter[str] = Counter()
    total = 0
    for candidates in pages:
        total += 1
        page_counts.update({candidate.key: 1 for candidate in candidates})
        for candidate in candidates:
            versions[candidate.key].add(candidate)

    repeats: list[Repeat] = []
    for key, count in page_counts.most_common():
        is_repeated = count >= _MIN_PAGES or count == total > 1
        if key in answered or (is_repeated and len(repeats) < _MAX_QUESTIONS):
            repeats.append(_merge(versions[key], count, total))
    return repeats


def drop_repeats(content: HtmlElement, layout: Layout, keys: frozenset[str]) -> None:
    """Remove these blocks, and each label that has nothing else below it."""
    blocks = _split_blocks(content, layout)
    sections = _find_sections(blocks)
    dropped = {block for block in blocks if block.key in keys and _can_drop(block, sections)}
    for label, section in reversed(sections.items()):
        if section and dropped.issuperset(section) and _is_only_label(label, section):
            dropped.add(label)
    for block in dropped:
        block.remove()


def _is_only_label(label: Block, section: list[Block]) -> bool:
    """A page's last line may look like a label, and merely happen to come before the repeated text."""
    if label.is_tool:
        return True
    if has_contact(label.copy) or section[0].is_tool:
        return False
    is_bold_line = label.holder.tag not in HEADINGS and contains(label.copy, "b", "strong")
    return not is_bold_line or label.text.endswith(":") or bool(_MENU_LABEL.match(label.text))


def _can_drop(block: Block, sections: dict[Block, list[Block]]) -> bool:
    # "Print" alone may be a subject, such as a format that a leaflet comes in.
    names_this_page = block.is_tool and "this" in block.text.lower()
    return names_this_page or not sections.get(block)


def _merge(versions: set[Candidate], count: int, total: int) -> Repeat:
    """Suggest dropping a block only if that looks right on every page."""
    example = min(versions, key=lambda version: version.text)
    label = _get_agreed({version.label for version in versions})
    reason = _get_agreed({version.reason_to_drop for version in versions})
    if reason != _TOOL and count * 2 <= total:
        reason = ""
    return Repeat(example.key, Truncator(example.text).chars(_MAX_SHOWN), label, reason, count)


def _get_agreed(values: set[str]) -> str:
    return values.pop() if len(values) == 1 else ""


def _find_reason_to_drop(block: Block, label: str) -> str:
    reason = _match_theme_part(block, label)
    if reason and _may_be_needed(block):
        return ""
    return reason


def _may_be_needed(block: Block) -> bool:
    """Say whether it has contact details, urgent help or a document."""
    if has_contact(block.copy) or _TEXT_LINE.search(block.text) or _URGENT_HELP.search(block.text):
        return True
    return any(count_files(link) and get_line(link).lower() not in _FILE_INDEXES for link in block.copy.iter("a"))


def _match_theme_part(block: Block, label: str) -> str:
    if block.is_tool:
        return _TOOL
    if _is_banner(block):
        return _BANNER
    if measure_prose(block.copy) > len(block.links):
        return ""
    if is_tool_label(label) and contains(block.copy, "a"):
        return _TOOL
    if _MENU_LABEL.match(label) and not any(is_external(link, block.layout.url) for link in block.links):
        return _MENU
    return ""


def _is_banner(block: Block) -> bool:
    """A side column may also come before the title, as may the name and introduction of a guide in several parts."""
    if block.holder not in block.layout.above_title or SIDEBAR.search(get_names(block.holder)):
        return False
    return not block.holder.xpath("ancestor-or-self::h1 | preceding::h1")

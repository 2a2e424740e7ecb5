"""A page as a flat list of items, and the rules for what lists, boxes and accordions can hold.

Loose text is collected into lines, in the form that Wagtail's rich text editor saves.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from html import escape
from itertools import groupby, takewhile

from bs4 import Tag

MARKS = {
    "b": "b",
    "strong": "b",
    "dt": "b",
    "i": "i",
    "em": "i",
    "s": "s",
    "del": "s",
    "strike": "s",
    "sub": "sub",
    "sup": "sup",
}
_CSS_MARKS = {"b": re.compile(r"(?<!-)font-weight:\s*(?:bold|[6-9]00)", re.I), "s": re.compile("line-through", re.I)}
_INVISIBLE = re.compile("[\x00-\x08\x0e-\x1b\u00ad\u200b\ufeff]")
_REOPENED_TAG = re.compile(r"</(\w+)><\1>")
_BREAK = "<br/>"
MAX_CALLOUT_LENGTH = 1_000
# Below every real heading, so that a label with no level of its own belongs to the heading before it.
LABEL_RANK = 7
_TEXT = {"p", "ul", "ol"}
_BOXES = {"div", "blockquote"}


@dataclass(frozen=True, slots=True)
class Item:
    """An element of the new page.

    A heading is named "h", and its `rank` only orders it among the others. A "details" has its label in `html`.
    """

    name: str
    html: str = ""
    rank: int = 0
    children: tuple["Item", ...] = ()
    attributes: str = ""
    # A list's entries as paragraphs that start with their numbers.
    written_out: tuple["Item", ...] = ()

    @property
    def text(self) -> str:
        return re.sub("<[^>]*>", "", self.html)

    def render(self) -> str:
        html = f"<summary>{self.html}</summary>" if self.name == "details" else self.html
        children = "".join(child.render() for child in self.children)
        return f"<{self.name}{self.attributes}>{html}{children}</{self.name}>"


def remove_bold(html: str) -> str:
    return re.sub("</?b>", "", html)


def make_heading(items: list[Item], rank: int) -> list[Item]:
    """Make the first line a heading. More can follow it, for example when the old heading was never closed."""
    for position, item in enumerate(items):
        if item.name in ("p", "h"):
            heading = Item("h", remove_bold(item.html).replace("<br/>", " "), rank)
            return [heading, *items[:position], *items[position + 1 :]]
    return items


def make_box(items: list[Item], style: str) -> list[Item]:
    """Return a callout below its heading, or the items as they are if a callout cannot hold them."""
    headings = [item for item in items[:1] if item.name == "h"]
    text = _remove_boxes(items[len(headings) :])
    if not text or not _is_text(text) or sum(len(item.text) for item in text) > MAX_CALLOUT_LENGTH:
        return items
    return [*headings, Item("div", children=tuple(text), attributes=f' title="{style}"')]


def make_quote(items: list[Item]) -> list[Item]:
    return [Item("blockquote", children=tuple(items))] if items and _is_text(items) else items


def make_section(label: list[Item], items: list[Item]) -> list[Item]:
    rank = next((item.rank for item in label if item.name == "h"), LABEL_RANK)
    label = make_heading(label, rank)
    if not label or label[0].name != "h":
        return label + items
    title = label[0]
    if items and items[0].name == "h" and items[0].html == title.html:  # a tab's panel often repeats its label
        rank = items[0].rank
        items = items[1:]
    return [Item("details", title.html, rank, (*label[1:], *items))]


def make_list(name: str, entries: list[list[Item]], numbers: list[str]) -> list[Item]:
    """Return a list, or else its entries one after another, with any `numbers` written out."""
    lines = [_make_list_line(entry) for entry in entries]
    counts_from_one = all(number == str(position) for position, number in enumerate(numbers, 1))
    for number, entry in zip(numbers, entries, strict=False):
        if entry[0].name in ("p", "h", "details") and not re.match(rf"(?:Step )?{number}\b", entry[0].text):
            entry[0] = replace(entry[0], html=f"{number}. {entry[0].html}")
    written_out = [item for entry in entries for item in entry]
    if lines and all(lines) and counts_from_one:
        return [Item(name, "".join(lines), written_out=tuple(_remove_boxes(written_out)))]
    return written_out


def separate_lists(items: list[Item]) -> list[Item]:
    """Write out the numbers of a list that follows another, because the editor would number the two as one."""
    result: list[Item] = []
    for item in items:
        if result and item.name == result[-1].name == "ol":
            result += item.written_out
        else:
            result.append(item)
    return result


def _make_list_line(entry: list[Item]) -> str:
    """Return an `<li>`, or nothing unless the entry is text followed by any sublists, as the editor requires."""
    entry = _remove_boxes(entry)
    text = list(takewhile(lambda item: item.name == "p", entry))
    sublists = entry[len(text) :]
    if not text or any(item.name not in ("ul", "ol") for item in sublists):
        return ""
    return Item("li", "<br/>".join(item.html for item in text), children=tuple(sublists)).render()


def simplify_for_cell(items: list[Item]) -> list[Item]:
    result = []
    for item in items:
        if item.name in ("h", "details"):
            result.append(Item("p", f"<b>{item.html}</b>"))
        elif item.name == "video":
            result.append(Item("p", item.html))
        elif item.name not in _BOXES:
            result.append(item)
        result += simplify_for_cell(list(item.children))
    return separate_lists(result)


def render_page(items: list[Item]) -> str:
    """Return HTML whose headings start at `<h2>`, without the gaps in the old page's levels."""
    pieces = []
    open_ranks: list[int] = []
    for item in separate_lists(_open_complex_sections(items)):
        if item.name == "h":
            open_ranks = [rank for rank in open_ranks if rank < item.rank]
            level = min(2 + len(open_ranks), 4)
            if "<a " in item.html:  # a heading block is plain text
                level = max(level, 3)
            open_ranks.append(item.rank)
            item = replace(item, name=f"h{level}")
        pieces.append(item.render())
    # The editor cannot keep two lists apart when nothing is between them.
    return "".join(pieces).replace("</ul><ul>", "")


def _open_complex_sections(items: list[Item]) -> list[Item]:
    """Turn all of an accordion's labels into headings if any section holds more than an accordion block can."""
    result = []
    for name, group in groupby(items, key=lambda item: item.name):
        run = list(group)
        if name != "details" or all(map(_fits_accordion, run)):
            result += [replace(item, children=tuple(_remove_boxes(item.children))) for item in run]
            continue
        for section in run:
            result.append(Item("h", section.html, section.rank))
            for child in _open_complex_sections(list(section.children)):
                result.append(replace(child, rank=child.rank + LABEL_RANK))
    return result


def _fits_accordion(section: Item) -> bool:
    return bool(section.children) and "<a " not in section.html and _is_text(_remove_boxes(section.children))


def _remove_boxes(items: Iterable[Item]) -> list[Item]:
    result: list[Item] = []
    for item in items:
        result += item.children if item.name in _BOXES else [item]
    return separate_lists(result)


def _is_text(items: list[Item]) -> bool:
    return all(item.name in _TEXT for item in items)


@dataclass(frozen=True, slots=True)
class Style:
    marks: frozenset[str] = frozenset()
    url: str = ""

    def apply(self, tag: Tag) -> "Style":
        """Return the style of the text inside an element."""
        marks = set(self.marks)
        if tag.name in MARKS:
            marks.add(MARKS[tag.name])
        if css := tag.get("style"):
            marks.update(mark for mark, pattern in _CSS_MARKS.items() if pattern.search(str(css)))
        url = tag.get("href") if tag.name == "a" else None
        return Style(frozenset(marks), str(url or self.url))


class Paragraph:
    """Text that is being collected. White space is written only between words."""

    def __init__(self) -> None:
        self._runs: list[tuple[Style, str]] = []
        self._gap = ""

    @property
    def ends_with_break(self) -> bool:
        return self._gap == _BREAK

    def add_break(self) -> None:
        self._gap = _BREAK

    def add_space(self) -> None:
        self._gap = self._gap or " "

    def add_text(self, text: str, style: Style) -> None:
        text = _INVISIBLE.sub("", text)
        if text[:1].isspace():
            self.add_space()
        if words := text.split():
            if self._runs:
                self._write_gap(self._runs[-1][0], style)
            self._runs.append((style, escape(" ".join(words), quote=False)))
            self._gap = " " if text[-1].isspace() else ""

    def _write_gap(self, before: Style, after: Style) -> None:
        if before.url and after.url and before.url != after.url:
            self.add_space()
        if not self._gap:
            return
        if before.url != after.url:
            self._runs.append((Style(), self._gap))
            return
        # The gap is inside only the tags that stay open across it.
        pairs = zip(sorted(before.marks), sorted(after.marks), strict=False)
        marks = frozenset(mark for mark, _ in takewhile(lambda pair: pair[0] == pair[1], pairs))
        gap = " " if after.url else self._gap  # the editor drops a line break inside a link
        self._runs.append((Style(marks, after.url), gap))

    def render(self) -> str:
        pieces = []
        for url, runs in groupby(self._runs, key=lambda run: run[0].url):
            html = _render_marks(list(runs))
            pieces.append(f'<a href="{escape(url)}">{html}</a>' if url else html)
        return "".join(pieces)


def _render_marks(runs: list[tuple[Style, str]]) -> str:
    pieces = []
    for style, html in runs:
        for mark in sorted(style.marks, reverse=True):
            html = f"<{mark}>{html}</{mark}>"
        pieces.append(html)
    html = "".join(pieces)
    while _REOPENED_TAG.search(html):
        html = _REOPENED_TAG.sub("", html)
    return html

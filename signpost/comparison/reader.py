"""Read HTML into blocks and tables. Text in any element is read, so a new kind of block needs no code here."""

import hashlib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import groupby

from bs4 import BeautifulSoup
from bs4.element import NavigableString, PageElement, Tag

from signpost.comparison.blocks import Block, Mark, Row, Table
from signpost.comparison.changes import Unit
from signpost.tables.html_grid import list_rows, place_cells

_FORMATS = {
    "a": "link",
    "b": "bold",
    "strong": "bold",
    "i": "italics",
    "em": "italics",
    "s": "strikethrough",
    "sup": "superscript",
    "sub": "subscript",
    "code": "code style",
}
INLINE_TAGS = {*_FORMATS, "abbr", "bdi", "br", "img", "picture", "source", "span", "time"}
# A snapshot links to an attachment by its hash.
_ATTACHMENT = "#file-"
_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_UNITS = {**dict.fromkeys((*_HEADINGS, "summary"), Unit.HEADING), "caption": Unit.CAPTION, "figcaption": Unit.CAPTION}
# By class or tag.
_LAYOUTS = {
    **{tag: f"heading level {tag[1]}" for tag in _HEADINGS},
    ".callout": "information box",
    ".govuk-warning-text": "warning box",
    ".numbered-steps": "numbered steps",
    "blockquote": "quotation",
    "details": "accordion",
    "ol": "numbered list",
    "ul": "bulleted list",
}
_EMPTY_CELL = Block("", Unit.CELL)


@dataclass(frozen=True, slots=True)
class _Context:
    """The facts that a block inherits from the elements around it."""

    unit: Unit | None = None
    layouts: tuple[Mark, ...] = ()
    # The title of the accordion section or live block.
    title: str = ""


def read_html(html: str) -> list[Block | Table]:
    return list(_Reader().read_children(BeautifulSoup(html, "html.parser"), _Context()))


class _Reader:
    def __init__(self) -> None:
        self.headings: dict[str, str] = {}
        self.starts = 0

    def read_children(self, parent: Tag, context: _Context) -> Iterator[Block | Table]:
        for is_inline, nodes in groupby(parent.children, key=_is_inline):
            if is_inline:
                yield from self._place(_read_inline(nodes), context)
                continue
            for tag in nodes:
                assert isinstance(tag, Tag)
                yield from self._read_tag(tag, context)

    def _read_tag(self, tag: Tag, context: _Context) -> Iterator[Block | Table]:
        if tag.name in _HEADINGS and (heading := _get_text(tag)):
            self.headings = {name: text for name, text in self.headings.items() if name < tag.name}
            self.headings[tag.name] = heading
        if tag.name in _UNITS:
            context = replace(context, unit=_UNITS[tag.name])
        if not context.title and (title := _get_title(tag)):
            context = replace(context, title=title)
        if layout := _get_layout(tag):
            context = replace(context, layouts=(*context.layouts, Mark(layout)))
        if layout or tag.name == "li":
            self.starts += 1

        if tag.name == "hr":
            yield from self._place(Block("(horizontal line)"), context)
        elif tag.name == "table" and not tag.find_parent("table"):
            yield from self._read_table(tag, context)
        else:
            yield from self.read_children(tag, context)

    def _place(self, block: Block, context: _Context) -> Iterator[Block]:
        if block.text:
            yield replace(
                block,
                unit=context.unit or block.unit,
                marks=context.layouts + block.marks,
                section=self._get_section(context),
                starts=self.starts,
            )
            self.starts = 0

    def _get_section(self, context: _Context) -> str:
        return " > ".join(filter(None, (*self.headings.values(), context.title)))

    def _read_table(self, table: Tag, context: _Context) -> Iterator[Block | Table]:
        if table.caption:
            yield from self._read_tag(table.caption, context)
        rows = list_rows(table)
        if grid := _read_grid(rows):
            yield Table(grid, _count_heading_rows(rows), _get_text(table.caption), self._get_section(context))


def _is_inline(node: PageElement) -> bool:
    return not isinstance(node, Tag) or node.name in INLINE_TAGS


def _get_text(tag: Tag | None) -> str:
    return " ".join(tag.get_text().split()) if tag else ""


def _get_title(tag: Tag) -> str:
    if tag.name == "details":
        return _get_text(tag.summary)
    if "live-block" in tag.get_attribute_list("class"):
        return _get_text(tag.select_one(".live-block__title"))
    return ""


def _get_layout(tag: Tag) -> str:
    classes = [f".{name}" for name in tag.get_attribute_list("class")]
    for selector in (*classes, tag.name):
        if selector in _LAYOUTS:
            return _LAYOUTS[selector]
    return ""


def _count_heading_rows(rows: list[Tag]) -> int:
    for number, row in enumerate(rows):
        if row.td and not row.find_parent("thead"):
            return number
    return len(rows)


def _read_grid(rows: list[Tag]) -> tuple[Row, ...]:
    cells: dict[tuple[int, int], Block] = {}
    for (y, x), placed in place_cells(rows).items():
        first = (placed.rows.start, placed.columns.start)
        if (y, x) == first:
            cells[y, x] = _read_cell(placed.tag)
        else:
            merge = Mark("merge with the cell above" if y > placed.rows.start else "merge with the cell to the left")
            cells[y, x] = replace(cells[first], marks=(*cells[first].marks, merge))
    if not cells:
        return ()
    columns = range(max(x for _, x in cells) + 1)
    return tuple(Row(tuple(cells.get((y, x), _EMPTY_CELL) for x in columns)) for y in range(len(rows)))


def _read_cell(tag: Tag) -> Block:
    """Join a cell's paragraphs into one block."""
    text = ""
    marks = []
    files: list[str] = []
    for block in _Reader().read_children(tag, _Context()):
        assert isinstance(block, Block)  # a nested table is read as paragraphs
        offset = _count_characters(text)
        if offset:
            marks.append(Mark("line break", offset))
        if block.starts > 1:  # a list as well as its first item
            marks.append(Mark("start of a list", offset))
        marks.extend(replace(mark, start=mark.start + offset) for mark in block.marks)
        files.extend(block.files)
        text = f"{text} {block.text}".strip()
    if text and tag.name == "th":
        marks.append(Mark("heading style"))
    return Block(text, Unit.CELL, tuple(marks), tuple(files))


@dataclass(frozen=True, slots=True)
class _Run:
    text: str
    formats: frozenset[str]
    start: int


def _read_inline(nodes: Iterable[PageElement]) -> Block:
    reader = _InlineReader()
    reader.read(nodes, frozenset())
    return reader.to_block()


def _count_characters(text: str) -> int:
    """Leave out spaces, which the rich text editor moves across tags when it saves."""
    return len("".join(text.split()))


class _InlineReader:
    def __init__(self) -> None:
        self.pieces: list[str] = []
        self.runs: list[_Run] = []
        self.breaks: list[int] = []
        self.files: list[str] = []
        self.length = 0
        self.unit = Unit.PARAGRAPH

    def read(self, nodes: Iterable[PageElement], formats: frozenset[str]) -> None:
        for node in nodes:
            if type(node) is NavigableString:  # its subclasses are comments, scripts and styles
                self._add_text(str(node), formats)
            elif isinstance(node, Tag) and node.get("aria-hidden") != "true":
                self._read_tag(node, formats)

    def to_block(self) -> Block:
        marks = [Mark("line break", start) for start in self.breaks if 0 < start < self.length]
        for name in sorted({name for run in self.runs for name in run.formats}):
            marks.extend(self._find_marks(name))
        text = " ".join("".join(self.pieces).split())
        return Block(text, self.unit, tuple(marks), tuple(self.files))

    def _read_tag(self, tag: Tag, formats: frozenset[str]) -> None:
        if tag.name in _FORMATS:
            formats |= {_FORMATS[tag.name]}
        self.read(tag.children, formats)

        url = str(tag.get("href", ""))
        if tag.name == "br":
            self.breaks.append(self.length)
            self._add_text(" ", formats)
        elif tag.name == "s":
            self.pieces.append(" (struck out)")
        elif tag.name == "img":
            self._add_text(f" Image: {tag.get('alt', '')}", formats)
            self._add_file(Unit.PICTURE, hashlib.sha256(str(tag.get("src")).encode()).hexdigest())
        elif tag.has_attr("data-image"):
            self._add_file(Unit.PICTURE, str(tag["data-image"]))
        elif url.startswith(_ATTACHMENT):
            self._add_file(Unit.ATTACHMENT, url.removeprefix(_ATTACHMENT))
        elif url and url != tag.get_text().strip():
            self.pieces.append(f" (link to {url})")

    def _add_text(self, text: str, formats: frozenset[str]) -> None:
        if self.runs and text.isspace():
            formats = self.runs[-1].formats
        self.pieces.append(text)
        self.runs.append(_Run(text, formats, self.length))
        self.length += _count_characters(text)

    def _add_file(self, unit: Unit, sha256: str) -> None:
        self.unit = unit
        self.files.append(sha256)
        self.pieces.append(f" (file {sha256[:8]})")

    def _find_marks(self, name: str) -> Iterator[Mark]:
        for is_marked, group in groupby(self.runs, key=lambda run: name in run.formats):
            runs = list(group)
            words = "".join(run.text for run in runs).split()
            if is_marked and words:
                yield Mark(name, runs[0].start, " ".join(words))

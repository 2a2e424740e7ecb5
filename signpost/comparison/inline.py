"""Read the inside of a paragraph: its words, formatting, links, pictures and attachments."""

import hashlib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby

from bs4.element import NavigableString, PageElement, Tag

from signpost.comparison.blocks import Block, Mark
from signpost.comparison.changes import Unit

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


@dataclass(frozen=True, slots=True)
class _Run:
    text: str
    formats: frozenset[str]
    start: int


def read_inline(nodes: Iterable[PageElement]) -> Block:
    reader = _InlineReader()
    reader.read(nodes, frozenset())
    return reader.to_block()


def count_characters(text: str) -> int:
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
        self.length += count_characters(text)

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

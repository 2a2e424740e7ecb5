"""A format-independent document model, rendered as HTML, PDF or Word."""

from base64 import b64encode
from collections.abc import Callable, Iterator
from dataclasses import dataclass, fields, replace
from itertools import groupby
from typing import Any, ClassVar, TypeAlias

from signpost.exports.rich_text import ColouredText, LinkedText, MarkedText

# In a Word file, an HTML element with this attribute becomes a content control, tagged with its value.
CONTROL_ATTRIBUTE = "data-word-tag"
# The tag of content that is not part of a page's own text.
GENERATED = "signpost:generated"


@dataclass(frozen=True, slots=True)
class Heading:
    """A heading below the title: level 2 or 3."""

    kind: ClassVar[str] = "heading"
    text: str
    level: int = 2


@dataclass(frozen=True, slots=True)
class Paragraph:
    kind: ClassVar[str] = "paragraph"
    text: str
    # A bold prefix, such as "Resolved".
    label: str = ""
    # A paragraph number, such as "4.2", which hangs in the margin.
    number: str = ""


@dataclass(frozen=True, slots=True)
class Bullets:
    kind: ClassVar[str] = "bullets"
    lines: tuple[str, ...]
    is_numbered: bool = False


@dataclass(frozen=True, slots=True)
class Image:
    """A PNG image, such as a chart. `alt` says in words what it shows, and `caption` is printed below it."""

    kind: ClassVar[str] = "image"
    png: bytes
    alt: str
    caption: str

    @property
    def data_url(self) -> str:
        return f"data:image/png;base64,{b64encode(self.png).decode()}"


@dataclass(frozen=True, slots=True)
class Table:
    """A table with its column headings; `caption` says what it shows."""

    kind: ClassVar[str] = "table"
    caption: str
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]


@dataclass(frozen=True, slots=True)
class PinnedText:
    """The full text of a snapshot. `html` was sanitised when the snapshot was made."""

    kind: ClassVar[str] = "pinned_text"
    html: str


@dataclass(frozen=True, slots=True)
class CommentExtract:
    """Part of a published comment. `words` holds (label, text) pairs such as “You said” and “We will”."""

    kind: ClassVar[str] = "said"
    comment: int
    title: str
    words: tuple[tuple[str, str], ...]


# Published annual reports store each part's `kind` and field names, so do not rename them.
Part: TypeAlias = Heading | Paragraph | Bullets | Image | Table | PinnedText | CommentExtract
# The kind and ID of each record that a document draws on.
Sources: TypeAlias = frozenset[tuple[str, int]]


@dataclass(frozen=True, slots=True)
class Cover:
    """The facts on a publication's cover, other than those in its text."""

    period: str
    # Who approved it, and when.
    approval: str


@dataclass(frozen=True, slots=True)
class Outline:
    """A printable document. `standing` is its status, such as “Draft, not yet confirmed”."""

    title: str
    subtitle: str
    parts: tuple[Part, ...]
    standing: str = ""
    # An introduction for the document's web page. It is not printed.
    summary: str = ""
    # A warning for the top of every page, such as “Not for publication”.
    marking: str = ""
    language: str = "en-GB"
    # Stored in a Word file's properties, to recognise the file if it comes back.
    identifier: str = ""
    # What it draws on that could later be made private. They are recorded if it becomes an agenda paper.
    sources: Sources = frozenset()
    # Makes its PDF a publication, with a cover and contents. Its only part is then a `PinnedText`.
    cover: Cover | None = None

    @property
    def full_title(self) -> str:
        return f"{self.title}: {self.subtitle}" if self.subtitle else self.title

    @property
    def printed_parts(self) -> Iterator[Part]:
        """The parts, with each comment extract set out as a heading and paragraphs."""
        for part in self.parts:
            if isinstance(part, CommentExtract):
                yield Heading(part.title, 3)
                for label, text in part.words:
                    yield from paragraphs(text, label=label)
            else:
                yield part

    @property
    def comments(self) -> set[int]:
        """The numbers of the comments that it quotes."""
        return {part.comment for part in self.parts if isinstance(part, CommentExtract)}

    @property
    def file_name(self) -> str:
        """The file name, without an extension."""
        words = "".join(letter if letter.isalnum() else " " for letter in f"{self.title} {self.subtitle}").split()
        return "-".join(words).lower()[:100]


def map_text(node: Any, transform: Callable[[str], str]) -> Any:
    """Return a copy of an outline or part with a function applied to every string in it."""
    match node:
        case LinkedText() | MarkedText() | ColouredText():
            return node.map(transform)
        case str():
            return transform(node)
        case tuple():
            return tuple(map_text(child, transform) for child in node)
        case int() | bytes() | frozenset() | None:
            return node
    return replace(node, **{field.name: map_text(getattr(node, field.name), transform) for field in fields(node)})


def as_text(outline: Outline) -> str:
    """Return the outline as editable plain text, which `parse_text()` can read back."""
    return "\n".join(line for part in outline.printed_parts for line in _lines(part)).strip()


def _lines(part: Part) -> list[str]:
    match part:
        case Heading(text):
            return ["", f"# {text}"]
        case Paragraph(text, label):
            return [f"{label}: {text}" if label else text]
        case Bullets(lines):
            return [f"- {line}" for line in lines]
        case Table():
            rows = ((first, ", ".join(filter(None, rest))) for first, *rest in part.rows)
            return [f"{part.caption}:", *(f"- {': '.join(filter(None, row))}" for row in rows)]
    return []


def parse_text(text: str) -> Iterator[Part]:
    """Parse plain text: "# " starts a heading, "- " starts a list item, and any other non-blank line is a paragraph."""
    lines = filter(None, map(str.strip, text.splitlines()))
    for is_list, group in groupby(lines, key=lambda line: line.startswith("- ")):
        if is_list:
            yield Bullets(tuple(line.removeprefix("- ") for line in group))
        else:
            yield from (Heading(line.lstrip("# ")) if line.startswith("# ") else Paragraph(line) for line in group)


def paragraphs(text: str, *, label: str = "") -> list[Paragraph]:
    """Return a paragraph for each non-blank line, with the label on the first."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    return [Paragraph(line, label if number == 0 else "") for number, line in enumerate(lines)]

"""A format-independent report structure, rendered as HTML, PDF, CSV or document text, and stored as JSON when
frozen.
"""

from collections.abc import Collection, Iterator
from dataclasses import asdict, dataclass, field, replace
from typing import Any, ClassVar, TypeAlias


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


@dataclass(frozen=True, slots=True)
class Bullets:
    kind: ClassVar[str] = "bullets"
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Table:
    """A table whose first column holds the row headings."""

    kind: ClassVar[str] = "table"
    caption: str
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]


@dataclass(frozen=True, slots=True)
class CommentExtract:
    """Part of a published comment. `words` holds (label, text) pairs such as “You said” and “We will”."""

    kind: ClassVar[str] = "said"
    comment: int
    title: str
    words: tuple[tuple[str, str], ...]


Part: TypeAlias = Heading | Paragraph | Bullets | Table | CommentExtract
_KINDS: dict[str, type[Part]] = {each.kind: each for each in (Heading, Paragraph, Bullets, Table, CommentExtract)}


@dataclass(frozen=True, slots=True)
class Report:
    """A complete report."""

    title: str
    subtitle: str
    summary: str
    parts: tuple[Part, ...] = field(default=())

    def without(self, gone: Collection[Part]) -> "Report":
        """Return a copy without the given parts."""
        return replace(self, parts=tuple(part for part in self.parts if part not in gone))

    @property
    def comments(self) -> set[int]:
        """The numbers of the comments that it quotes."""
        return {part.comment for part in self.parts if isinstance(part, CommentExtract)}


def serialize_report(paper: Report) -> dict[str, Any]:
    """Serialise a report to JSON types."""
    parts = [{"kind": part.kind} | asdict(part) for part in paper.parts]
    return {"title": paper.title, "subtitle": paper.subtitle, "summary": paper.summary, "parts": parts}


def deserialize_report(values: dict[str, Any]) -> Report:
    """Deserialise the output of `serialize_report()`. Raises KeyError or TypeError for anything else."""
    parts = tuple(_part(dict(part)) for part in values["parts"])
    return Report(values["title"], values["subtitle"], values["summary"], parts)


def as_rows(paper: Report) -> Iterator[tuple[str, str, str, str]]:
    """Yield (section, row heading, column, value) for each figure or piece of text."""
    section = ""
    for part in paper.parts:
        match part:
            case Heading(text):
                section = text
            case Paragraph(text):
                yield section, "", "", text
            case Bullets(lines):
                yield from ((section, "", "", line) for line in lines)
            case Table():
                for first, *cells in part.rows:
                    for column, cell in zip(part.columns[1:], cells, strict=True):
                        yield section, first, column, cell
            case CommentExtract():
                for label, comment_text in part.words:
                    yield section, f"Comment {part.comment}: {part.title}", label, comment_text


def _part(values: dict[str, Any]) -> Part:
    return _KINDS[values.pop("kind")](**{name: _frozen(value) for name, value in values.items()})


def _frozen(value: Any) -> Any:
    return tuple(map(_frozen, value)) if isinstance(value, list) else value

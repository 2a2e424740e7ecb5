"""What a printed document says, part by part, whatever it becomes: a page, a PDF or a Word file."""

from base64 import b64encode
from collections.abc import Callable, Iterator
from dataclasses import dataclass, fields, replace
from itertools import groupby
from typing import Any, TypeAlias


@dataclass(frozen=True, slots=True)
class Heading:
    """A heading below the title: level 2 or 3."""

    text: str
    level: int = 2


@dataclass(frozen=True, slots=True)
class Paragraph:
    text: str
    # Said before it, in bold: "Resolved".
    label: str = ""
    # A paragraph number, such as "4.2", which hangs in the margin.
    number: str = ""


@dataclass(frozen=True, slots=True)
class Bullets:
    items: tuple[str, ...]
    is_numbered: bool = False


@dataclass(frozen=True, slots=True)
class Image:
    """A PNG image, such as a chart. `alt` says in words what it shows, and `caption` is printed below it."""

    png: bytes
    alt: str
    caption: str

    @property
    def data_url(self) -> str:
        return f"data:image/png;base64,{b64encode(self.png).decode()}"


@dataclass(frozen=True, slots=True)
class Table:
    """A table with its column headings; `caption` says what it shows."""

    caption: str
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]


@dataclass(frozen=True, slots=True)
class PinnedText:
    """A pinned text in full; `html` was cleaned when it was pinned."""

    html: str


Part: TypeAlias = Heading | Paragraph | Bullets | Image | Table | PinnedText


@dataclass(frozen=True, slots=True)
class Outline:
    """A document to be printed. `standing` says what it is worth, such as “Draft, not yet confirmed”."""

    title: str
    subtitle: str
    parts: tuple[Part, ...]
    standing: str = ""

    @property
    def file_name(self) -> str:
        """Without an ending."""
        words = "".join(letter if letter.isalnum() else " " for letter in f"{self.title} {self.subtitle}").split()
        return "-".join(words).lower()[:100]


def with_texts(said: Any, read: Callable[[str], str]) -> Any:
    """An outline, or a part of it, with each text in it as it is to be `read`."""
    match said:
        case str():
            return read(said)
        case tuple():
            return tuple(with_texts(each, read) for each in said)
        case int() | bytes():
            return said
    return replace(said, **{each.name: with_texts(getattr(said, each.name), read) for each in fields(said)})


def as_text(outline: Outline) -> str:
    """The words alone, a part a line, for somebody to write on from; `written` reads them again."""
    return "\n".join(line for part in outline.parts for line in _lines(part)).strip()


def _lines(part: Part) -> list[str]:
    match part:
        case Heading(text):
            return ["", f"# {text}"]
        case Paragraph(text, label):
            return [f"{label}: {text}" if label else text]
        case Bullets(items):
            return [f"- {item}" for item in items]
        case Table():
            rows = ((first, ", ".join(filter(None, rest))) for first, *rest in part.rows)
            return [f"{part.caption}:", *(f"- {': '.join(filter(None, row))}" for row in rows)]
    return []


def written(text: str) -> Iterator[Part]:
    """What people wrote, as parts: a line that begins with # is a heading, lines that begin with - are a list, and every
    other line that says something is a paragraph."""
    lines = filter(None, map(str.strip, text.splitlines()))
    for is_list, together in groupby(lines, key=lambda line: line.startswith("- ")):
        if is_list:
            yield Bullets(tuple(line.removeprefix("- ") for line in together))
        else:
            yield from (Heading(line.lstrip("# ")) if line.startswith("# ") else Paragraph(line) for line in together)


def paragraphs(text: str, *, label: str = "") -> list[Paragraph]:
    """A paragraph for each line that says something; the label before the first."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    return [Paragraph(line, label if number == 0 else "") for number, line in enumerate(lines)]

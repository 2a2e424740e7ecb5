"""The units that a text is read into. Two are equal if a reader could not tell them apart."""

from collections import Counter
from dataclasses import dataclass, field
from functools import cached_property

from signpost.comparison.changes import Unit


@dataclass(frozen=True, slots=True)
class Mark:
    """Formatting, such as bold or a line break. `start` counts the characters before it, other than spaces."""

    name: str
    start: int = 0
    text: str = ""


@dataclass(frozen=True, slots=True)
class Block:
    """A heading, paragraph, list item, picture or table cell. Its text includes its links' URLs."""

    text: str
    unit: Unit = Unit.PARAGRAPH
    marks: tuple[Mark, ...] = ()
    # The hashes of its pictures and attachments.
    files: tuple[str, ...] = ()
    section: str = field(default="", compare=False)
    # The number of lists, items and boxes that start here. It changes when a neighbour is added or removed.
    starts: int = field(default=0, compare=False)

    def __str__(self) -> str:
        return self.text


@dataclass(frozen=True, slots=True)
class Row:
    cells: tuple[Block, ...]

    def __str__(self) -> str:
        return " ".join(cell.text for cell in self.cells if cell.text)


@dataclass(frozen=True)
class Table:
    """A rectangular grid, in which a merged cell is repeated in each position that it covers."""

    rows: tuple[Row, ...]
    heading_rows: int
    caption: str = field(compare=False)
    section: str = field(compare=False)

    def __str__(self) -> str:
        return " ".join(map(str, self.rows))

    @property
    def width(self) -> int:
        return len(self.rows[0].cells)

    @cached_property
    def row_headings(self) -> Counter[str]:
        return Counter(row.cells[0].text for row in self.rows)

    def get_column_heading(self, column: int) -> str:
        texts = [row.cells[column].text for row in self.rows[: self.heading_rows]]
        return ", ".join(dict.fromkeys(filter(None, texts)))

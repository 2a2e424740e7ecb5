"""The result of a comparison."""

from collections import Counter
from dataclasses import dataclass
from enum import Enum
from itertools import groupby
from operator import attrgetter

from django.template.defaultfilters import pluralize
from django.utils.text import capfirst, get_text_list


class Change(Enum):
    SAME = "same"
    ADDED = "added"
    REMOVED = "removed"
    CHANGED = "changed"


class Unit(Enum):
    """The kinds of thing that a comparison counts."""

    TITLE = "title"
    HEADING = "heading"
    PARAGRAPH = "paragraph"
    CAPTION = "caption"
    ROW = "table row"
    CELL = "table cell"
    PICTURE = "picture"
    ATTACHMENT = "attachment"


@dataclass(frozen=True, slots=True)
class Words:
    """A run of words that is unchanged, added or removed."""

    text: str
    change: Change


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A paragraph or other unit of the comparison. A changed one holds both the removed and the added words."""

    change: Change
    words: tuple[Words, ...]
    unit: Unit = Unit.PARAGRAPH
    # The headings above it.
    section: str = ""
    # Its table, row and column.
    place: str = ""
    # A change that the words do not show, such as one of formatting.
    note: str = ""

    @property
    def before(self) -> str:
        """The old text. Empty for an added paragraph."""
        return " ".join(run.text for run in self.words if run.change != Change.ADDED)

    @property
    def after(self) -> str:
        """The new text. Empty for a removed paragraph."""
        return " ".join(run.text for run in self.words if run.change != Change.REMOVED)

    @property
    def text(self) -> str:
        """The new text, or the old text of a removed paragraph."""
        return self.before if self.change == Change.REMOVED else self.after

    @property
    def label(self) -> str:
        """A description of the change, such as "Picture added."."""
        label = f"{capfirst(self.unit.value)} {self.change.value}"
        if self.place:
            label += f": {self.place}"
        return f"{label}. {self.note}".strip()


@dataclass(frozen=True, slots=True)
class Section:
    heading: str
    changed: tuple[Paragraph, ...]


@dataclass(frozen=True, slots=True)
class Comparison:
    """Every unit of two texts in reading order, including the unchanged ones."""

    paragraphs: tuple[Paragraph, ...]

    @property
    def changed(self) -> list[Paragraph]:
        return [paragraph for paragraph in self.paragraphs if paragraph.change != Change.SAME]

    @property
    def sections(self) -> list[Section]:
        """The changes, under the headings of the sections that they are in."""
        groups = groupby(self.changed, key=attrgetter("section"))
        return [Section(heading or "Opening text", tuple(changed)) for heading, changed in groups]

    @property
    def sentence(self) -> str:
        """A summary, such as "1 paragraph and 2 table cells changed."."""
        counts = Counter(paragraph.unit for paragraph in self.changed)
        if not counts:
            return "Nothing changed."
        totals = [f"{counts[unit]:,} {unit.value}{pluralize(counts[unit])}" for unit in Unit if unit in counts]
        return f"{get_text_list([*totals], 'and')} changed."

"""Find a sheet's merged cells, hidden rows and columns, links and conditional formatting.

openpyxl reports these only if it holds the whole sheet in memory. A search of the bytes is much quicker than parsing
the sheet twice.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import product
from typing import IO, Any
from xml.sax.saxutils import unescape

from signpost.inputs import limits
from signpost.inputs.limits import LimitError

CHUNK_BYTES = limits.MB
MAX_TAG_BYTES = 10_000
TAG = re.compile(rb"<(?:\w++:)?(row|col|mergeCell|hyperlink|f|conditionalFormatting|cfRule|sqref)\b([^<]*)")
ATTRIBUTE = re.compile(r"""\b(\w++)\s*=\s*(["'])(.*?)\2""")
# The other types of conditional formatting depend on a value in the cell.
EMPTY_CELL_RULES = ("expression", "containsBlanks", "notContainsText")
# A row or column that was dragged smaller than this shows nothing legible. Height is in points, width in characters.
MIN_VISIBLE_SIZE = {"ht": 4, "width": 0.8}

# A row, counting from 1, and a column, counting from 0.
Position = tuple[int, int]


@dataclass(slots=True)
class Layout:
    """`merged` maps the first cell of each merged range to its last. A CSV file has an empty layout."""

    merged: dict[Position, Position] = field(default_factory=dict)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    links: dict[Position, str] = field(default_factory=dict)
    has_link_formulas: bool = False
    # The rows and columns in which conditional formatting may colour an empty cell.
    colour_rules: set[tuple[range, range]] = field(default_factory=set)
    # These two are filled in as the rows are read.
    crossed_out: set[Position] = field(default_factory=set)
    partly_crossed_out: set[Position] = field(default_factory=set)


def read_layout(sheet: Any) -> Layout:
    """Raises LimitError."""
    from openpyxl.packaging.relationship import get_dependents, get_rels_path  # noqa: PLC0415 (slow to import)

    # openpyxl has no public way to a sheet's XML.
    archive = sheet.parent._archive
    path = sheet._worksheet_path
    related = get_dependents(archive, get_rels_path(path)) if get_rels_path(path) in archive.namelist() else ()
    targets = {relationship.Id: relationship.Target for relationship in related}
    layout = Layout()
    line = 0
    linked = 0
    rules = _RuleReader(layout)
    with archive.open(path) as xml:
        for tag, text in _find_tags(xml):
            values = {name: value for name, _, value in ATTRIBUTE.findall(text.decode(errors="replace"))}
            match tag:
                case b"row":
                    line = int(float(values.get("r", line + 1)))
                    if _is_hidden(values, "ht"):
                        layout.hidden_rows.add(line)
                case b"col" if _is_hidden(values, "width"):
                    layout.hidden_columns.update(
                        range(limits.MAX_CSV_COLUMNS)[int(values["min"]) - 1 : int(values["max"])]
                    )
                case b"mergeCell":
                    rows, columns = _read_range(values["ref"])
                    layout.merged[rows[0], columns[0]] = rows[-1], columns[-1]
                    _check_count(len(layout.merged), limits.MAX_MERGED_CELLS, "merged")
                case b"hyperlink" if target := targets.get(values.get("id")):
                    rows, columns = _read_range(values["ref"])
                    _check_count(linked := linked + len(rows) * len(columns), limits.MAX_LINKED_CELLS, "linked")
                    fragment = f"#{unescape(values['location'])}" if values.get("location") else ""
                    layout.links |= dict.fromkeys(product(rows, columns), target + fragment)
                case b"f" if b"HYPERLINK(" in text.upper():
                    layout.has_link_formulas = True
                case b"conditionalFormatting" | b"cfRule" | b"sqref":
                    rules.read(tag, values, text)
    return layout


@dataclass
class _RuleReader:
    """Collect `colour_rules`. The ranges come before their rules, or after them in Excel 2010's extension."""

    layout: Layout
    ranges: str = ""
    can_colour_empty_cell: bool = False

    def read(self, tag: bytes, values: dict[str, str], text: bytes) -> None:
        if tag == b"conditionalFormatting":
            self.ranges = values.get("sqref", "")
            self.can_colour_empty_cell = False
        elif tag == b"cfRule":
            self.can_colour_empty_cell |= values.get("type") in EMPTY_CELL_RULES
        else:
            self.ranges = text.partition(b">")[2].decode()
        if self.can_colour_empty_cell and self.ranges:
            self.layout.colour_rules.update(map(_read_range, self.ranges.split()))
            self.can_colour_empty_cell = False
            self.ranges = ""


def _find_tags(xml: IO[bytes]) -> Iterator[tuple[bytes, bytes]]:
    """Yield the name of each wanted tag, and what follows it up to the next tag."""
    unfinished = b""
    while chunk := xml.read(CHUNK_BYTES):
        text, start, rest = (unfinished + chunk).rpartition(b"<")
        unfinished = start + rest[:MAX_TAG_BYTES]
        yield from TAG.findall(text)


def _is_hidden(values: dict[str, str], size: str) -> bool:
    if values.get("hidden") in ("1", "true"):
        return True
    return size in values and float(values[size]) < MIN_VISIBLE_SIZE[size]


def _read_range(reference: str) -> tuple[range, range]:
    from openpyxl.utils import range_boundaries  # noqa: PLC0415 (slow to import)

    left, top, right, bottom = (edge or 1 for edge in range_boundaries(reference))
    return range(top, bottom + 1), range(left - 1, right)


def _check_count(count: int, limit: int, kind: str) -> None:
    if count > limit:
        raise LimitError(f"has more than {limit:,} {kind} cells", code=f"too_many_{kind}_cells")

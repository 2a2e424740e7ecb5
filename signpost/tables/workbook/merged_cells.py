"""Apply a workbook's merged cells to the rows that they span, and to headings in two rows."""

from collections.abc import Collection
from itertools import zip_longest

from signpost.tables.cells import UNIT
from signpost.tables.headings import count_expected

from .layout import Layout, Position


class MergedCellFiller:
    """Copy each merged cell, with its link and crossing-out, down to the later rows that it spans. Give it rows in order."""

    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.spanning: dict[int, tuple[Position, str]] = {}  # column -> (first cell, text)

    def fill(self, line: int, cells: list[str]) -> dict[int, str]:
        """Fill only the first column of each merged cell. Return the other columns that they cover, with their text."""
        covered: dict[int, str] = {}
        for column, text in enumerate(cells):
            if (line, column) in self.layout.merged:
                self.spanning[column] = (line, column), text
        for column, (first, text) in self.spanning.items():
            last_line, last_column = self.layout.merged[first]
            if line <= last_line:
                cells[column] = text
                covered |= dict.fromkeys(range(len(cells))[column + 1 : last_column + 1], text)
                if first in self.layout.links:
                    self.layout.links[line, column] = self.layout.links[first]
                if first in self.layout.crossed_out:
                    self.layout.crossed_out.add((line, column))
        # LibreOffice can keep the old text of a covered cell, out of sight.
        for column in covered:
            cells[column] = ""
        return covered


def join_headings(
    rows: dict[int, list[str]], line: int, layout: Layout, expected: Collection[str]
) -> tuple[range, list[str]]:
    """Return the lines of the headings found at `line`, and their text. A heading merged downwards joins two rows.

    Age over From gives "Age From" if that is expected, or else "From".
    """
    top = next((first for (first, _), (last, _) in layout.merged.items() if first <= line <= last == first + 1), 0)
    upper = rows.get(top)
    lower = rows.get(top + 1, [])
    if not upper or all(cell.startswith("(") or UNIT.fullmatch(cell) for cell in lower if cell):
        return range(line, line + 1), rows[line]
    headings = []
    group = ""
    group_end = -1
    for column, (above, below) in enumerate(zip_longest(upper, lower, fillvalue="")):
        if column > group_end:
            group = above
            _, group_end = layout.merged.get((top, column), (top, column))
        is_alone = bool(above) and column == group_end
        own_heading = above if is_alone else ""
        names = (f"{group} {below}".strip(), f"{below} {group}", below, own_heading) if below else ()
        headings.append(next((name for name in names if count_expected([name], expected)), below or above))
    return range(top, top + 2), headings

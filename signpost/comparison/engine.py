"""Find everything that a reader can see or follow that differs between two texts."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from itertools import pairwise

from django.utils.text import Truncator

from signpost.comparison.alignment import Pair, align
from signpost.comparison.blocks import Block, Row, Table
from signpost.comparison.changes import Change, Comparison, Paragraph, Unit
from signpost.comparison.reader import read_html
from signpost.comparison.wording import compare_pair, mark_whole

_MAX_HEADING_WORDS = 12
_Text = Sequence[Block | Table]


def compare_html(before: str, after: str, *, titles: tuple[str, str] | None = None) -> Comparison:
    """Compare two rendered texts and, if given, their old and new titles. The result holds only plain text."""
    paragraphs = []
    if titles:
        old_title, new_title = (Block(title, Unit.TITLE) for title in titles)
        paragraphs.append(compare_pair(old_title, new_title))
    for old, new in _split_at_shared_headings(read_html(before), read_html(after)):
        paragraphs.extend(_compare_section(old, new))
    return Comparison(tuple(paragraphs))


def _split_at_shared_headings(old: _Text, new: _Text) -> Iterator[tuple[_Text, _Text]]:
    """Keep a line that many sections repeat, such as a due date, from being paired with another section's."""
    old_positions = _find_headings(old)
    new_positions = _find_headings(new)
    matcher = SequenceMatcher(a=[old[i] for i in old_positions], b=[new[i] for i in new_positions], autojunk=False)
    cuts = [(0, 0)]
    for match in matcher.get_matching_blocks():
        for offset in range(match.size):
            cuts.append((old_positions[match.a + offset], new_positions[match.b + offset]))
    cuts.append((len(old), len(new)))
    for (old_from, new_from), (old_to, new_to) in pairwise(cuts):
        yield old[old_from:old_to], new[new_from:new_to]


def _find_headings(text: _Text) -> list[int]:
    return [position for position, block in enumerate(text) if isinstance(block, Block) and block.unit == Unit.HEADING]


def _compare_section(old: _Text, new: _Text) -> Iterator[Paragraph]:
    follows_change = False
    for old_position, new_position in align(old, new):
        before = None if old_position is None else old[old_position]
        after = None if new_position is None else new[new_position]
        if isinstance(before, Block) and isinstance(after, Block):
            paragraph = compare_pair(before, after)
            if before == after and before.starts != after.starts and not follows_change:
                note = "It was joined to, or split from, the list or box above."
                paragraph = replace(paragraph, change=Change.CHANGED, note=note)
            yield paragraph
        elif isinstance(before, Table) and isinstance(after, Table):
            yield from _compare_tables(before, after)
        else:
            yield from _mark(before, Change.REMOVED)
            yield from _mark(after, Change.ADDED)
        follows_change = before != after


def _mark(item: Block | Table | None, change: Change) -> Iterator[Paragraph]:
    if isinstance(item, Table):
        yield from _mark_table(item, change)
    elif item is not None:
        yield mark_whole(item, change)


def _compare_tables(old: Table, new: Table) -> Iterator[Paragraph]:
    columns = list(align(_identify_columns(old), _identify_columns(new), in_place=True))
    shared = [(old_x, new_x) for old_x, new_x in columns if old_x is not None and new_x is not None]
    old_rows = [Row(tuple(row.cells[x] for x, _ in shared)) for row in old.rows]
    new_rows = [Row(tuple(row.cells[x] for _, x in shared)) for row in new.rows]
    for old_y, new_y in align(old_rows, new_rows, in_place=True):
        if old_y is not None and new_y is not None:
            yield from _compare_row(old, old_y, new, new_y, columns)
        elif old_y is not None:
            yield _mark_row(old, old_y, Change.REMOVED)
        elif new_y is not None:
            yield _mark_row(new, new_y, Change.ADDED)


def _mark_table(table: Table, change: Change) -> list[Paragraph]:
    return [_mark_row(table, y, change) for y in range(len(table.rows))]


def _compare_row(old: Table, old_y: int, new: Table, new_y: int, columns: list[Pair]) -> Iterator[Paragraph]:
    for old_x, new_x in columns:
        if old_x is not None and new_x is not None:
            cell = compare_pair(old.rows[old_y].cells[old_x], new.rows[new_y].cells[new_x])
            yield _place_cell(cell, new, new_y, new_x)
        elif old_x is not None:
            yield _mark_cell(old, old_y, old_x, Change.REMOVED)
        elif new_x is not None:
            yield _mark_cell(new, new_y, new_x, Change.ADDED)


def _identify_columns(table: Table) -> list[str]:
    """Return each column's heading, or its contents if it has none."""
    return [
        table.get_column_heading(x) or " ".join(row.cells[x].text for row in table.rows) for x in range(table.width)
    ]


def _mark_row(table: Table, y: int, change: Change) -> Paragraph:
    texts = []
    for x, cell in enumerate(table.rows[y].cells):
        text = cell.text or "(empty)"
        if y >= table.heading_rows and (heading := table.get_column_heading(x)):
            text = f"{heading}: {text}"
        texts.append(text)
    row = Block("; ".join(texts), Unit.ROW, section=table.section)
    return replace(mark_whole(row, change), place=_name_row(table, y))


def _mark_cell(table: Table, y: int, x: int, change: Change) -> Paragraph:
    return _place_cell(mark_whole(table.rows[y].cells[x], change), table, y, x)


def _place_cell(cell: Paragraph, table: Table, y: int, x: int) -> Paragraph:
    # Authors often type headings in the first row without marking them as headings.
    heading = table.get_column_heading(x) or table.rows[0].cells[x].text
    column = _quote(heading) or x + 1
    return replace(cell, section=table.section, place=f"{_name_row(table, y)}, column {column}")


def _name_row(table: Table, y: int) -> str:
    heading = table.rows[y].cells[0].text
    number = y - table.heading_rows + 1
    if y < table.heading_rows:
        name = "heading row"
    elif not heading:
        name = f"row {number}"
    elif table.row_headings[heading] > 1:
        name = f"row {number} ({_quote(heading)})"
    else:
        name = f"row {_quote(heading)}"
    return f"{_quote(table.caption)}, {name}" if table.caption else name


def _quote(heading: str) -> str:
    return f"“{Truncator(heading).words(_MAX_HEADING_WORDS)}”" if heading else ""

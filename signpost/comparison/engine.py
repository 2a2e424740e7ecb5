"""Find everything that a reader can see or follow that differs between two texts."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from itertools import pairwise

from signpost.comparison.alignment import align
from signpost.comparison.blocks import Block, Table
from signpost.comparison.changes import Change, Comparison, Paragraph, Unit
from signpost.comparison.reader import read_html
from signpost.comparison.tables import compare_tables, mark_table
from signpost.comparison.wording import compare_pair, mark_whole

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


def between_lines(before: list[str], after: list[str]) -> tuple[Paragraph, ...]:
    """Compare two lists of plain paragraphs."""
    return tuple(_compare_section([Block(line) for line in before], [Block(line) for line in after]))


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
            yield from compare_tables(before, after)
        else:
            yield from _mark(before, Change.REMOVED)
            yield from _mark(after, Change.ADDED)
        follows_change = before != after


def _mark(item: Block | Table | None, change: Change) -> Iterator[Paragraph]:
    if isinstance(item, Table):
        yield from mark_table(item, change)
    elif item is not None:
        yield mark_whole(item, change)

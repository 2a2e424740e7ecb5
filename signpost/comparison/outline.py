"""Set out a comparison for a report in HTML, Word or PDF."""

from collections.abc import Iterator

from signpost.comparison import changes
from signpost.comparison.changes import Change, Section
from signpost.exports.outline import Paragraph, Part, Table
from signpost.exports.rich_text import MarkedText

_COLUMNS = ("Change", "Previous wording", "New wording")
_TAGS = {Change.SAME: "", Change.ADDED: "ins", Change.REMOVED: "del"}


def tabulate_changes(sections: list[Section]) -> Iterator[Part]:
    """Yield a table for each section, with a row for every change."""
    if sections:
        yield Paragraph("Deleted text is red and crossed out. New text is green and underlined.")
    for section in sections:
        rows = tuple(
            (row.label, _mark(row, without=Change.ADDED), _mark(row, without=Change.REMOVED)) for row in section.changed
        )
        yield Table(section.heading, _COLUMNS, rows)


def _mark(paragraph: changes.Paragraph, *, without: Change) -> str:
    return MarkedText((run.text, _TAGS[run.change]) for run in paragraph.words if run.change != without) or "(none)"

"""Find the columns of Yes and No that nobody has explained. Any of them may say whether to publish a row."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property

from localoffer.imports.exceptions import HiddenRow
from localoffer.imports.formats.table.columns import KEEP
from localoffer.imports.formats.table.entry import CLOSED_HEADING, Entry
from localoffer.imports.formats.table.mapping import find_saved_mapping
from localoffer.imports.formats.table.services import TableRow
from localoffer.imports.formats.table.workbook import PRIVATE_HEADING
from localoffer.imports.types import WITHHELD_KEY
from localoffer.models import SourceRecord

_WORDS = {"yes": True, "y": True, "true": True, "no": False, "n": False, "false": False}
_FIGURES = {"1": True, "0": False}
_ANSWERS = _WORDS | _FIGURES


def find_unanswered(mapping: Mapping[str, str], saved: Mapping[str, str]) -> list[str]:
    """Return the headings that have no field, unless an editor chose that."""
    chosen = find_saved_mapping(mapping, saved)
    return [heading for heading, code in mapping.items() if code == KEEP and heading not in chosen]


def is_yes_or_no(cells: Iterable[str]) -> bool:
    """Return whether a column's filled cells are mostly Yes and No, or all 1 and 0."""
    counts = Counter(cell.casefold() for cell in cells)
    is_mostly_words = sum(counts[word] for word in _WORDS) > counts.total() / 2
    return is_mostly_words or (bool(counts) and counts.keys() <= _FIGURES.keys())


class UnansweredColumns:
    """Keep new listings as drafts when a table is imported with no editor to say what its Yes and No mean."""

    def __init__(self, headings: Iterable[str], source: str) -> None:
        self.source = source
        self.cells: dict[str, list[str]] = {heading: [] for heading in headings}

    def add(self, entry: Entry) -> None:
        for heading, cell in entry.unpublished_cells.items():
            if heading in self.cells:
                self.cells[heading].append(cell[:10])  # enough to tell, and a table can be long

    def withhold(
        self, services: Iterable[TableRow | HiddenRow], entries: list[Entry]
    ) -> Iterator[TableRow | HiddenRow]:
        """Yield the services, marked if one of `entries` may say not to publish them. Every row must have been added."""
        for service in services:
            if isinstance(service, TableRow):
                self._mark(service, entries)
            yield service

    def _mark(self, service: TableRow, entries: list[Entry]) -> None:
        objections = [
            (entry, heading, cell)
            for entry in entries
            for heading, cell in entry.unpublished_cells.items()
            if heading in self._headings and _may_forbid(heading, cell)
        ]
        if not objections:
            return
        service[WITHHELD_KEY] = True
        if service["id"] not in self._imported_ids:
            entry, heading, cell = objections[0]
            entry.warn(
                heading,
                f"“{cell}” may mean not to publish this row, so it is a draft. "
                "To say what the column means, upload the file in the admin",
            )

    @cached_property
    def _headings(self) -> list[str]:
        return [heading for heading, cells in self.cells.items() if is_yes_or_no(cells)]

    @cached_property
    def _imported_ids(self) -> set[str]:
        return set(SourceRecord.objects.of(self.source).values_list("source_id", flat=True))


def _may_forbid(heading: str, cell: str) -> bool:
    """No forbids, except under a heading such as “Hidden”, where Yes does."""
    is_reversed = bool(CLOSED_HEADING.match(heading) or PRIVATE_HEADING.search(heading))
    return _ANSWERS.get(cell.casefold()) == is_reversed

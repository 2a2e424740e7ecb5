"""One row of a table, with its cells keyed by the fields that their columns are mapped to."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache
from typing import Self
from uuid import UUID

from localoffer.imports.formats.table.columns import CODES, SKIP
from localoffer.imports.formats.warnings import ask, warn
from localoffer.imports.term_mapping import key
from localoffer.imports.values.access import Statement, parse_access, parse_column
from localoffer.imports.values.answers import parse_booking, parse_charge
from localoffer.imports.values.waits import read_wait_cell
from localoffer.lib.values.prices import states_price
from localoffer.listings.provenance import COLUMN_SUFFIX, NOTES_HEADING, get_unpublished_cells
from localoffer.models.locations import format_postcode
from localoffer.schedules.descriptions import DAY_NAMES
from localoffer.when.claims import split_words
from localoffer.when.tokens import WORDS
from localoffer.when.types import DAY_CODES, Kind

_OTHER_WORDS = {"hours", "hrs", "time", "times", "opening", "open", "session", "sessions", "on"}
_NOT_OPEN = {"closed", "close", "shut", "no", "n", "false", "0", "none", "n/a", "na", "-", "–", "—", "not open"}
_TICKS = {"yes", "y", "true", "1", "✓", "✔", "open"}
AGES = ("ages", "minimum_age", "maximum_age")
PLACE = ("place", "address", "city", "postcode")
# The values of a yes/no column.
YES = ("yes", "y", "true", "1", "x")
NO = ("", "no", "n", "false", "f", "0", "none")
# Under a status heading such as “Closed?”, “No” means open.
CLOSED_HEADING = re.compile(r"(?!.*open).*(?:closed|archived|inactive|deleted|hidden)", re.IGNORECASE)
# A “Closed” column may instead say when an open service shuts.
CLOSED_DAYS = re.compile(
    r"(?:(?:(?:mon|tues|wednes|thurs|fri|satur|sun|holi)day|weekend|half.term|christmas|easter|bank|public|school|and)s?\W*)+",
    re.IGNORECASE,
)
PERSONAL_TITLE = re.compile(r"(?:mr|mrs|ms|miss|mx|dr|rev|prof|cllr)\.?", re.IGNORECASE)
BARE_AGES = re.compile(r"[\d\s.+–-]+|\d+ to \d+")


class Cells(list[str]):
    """A table's row. `row` is its row number in a spreadsheet, and `links` has the addresses behind its cells."""

    row = 0
    is_hidden = False
    links: Mapping[int, str]
    # The headings of cells that had an error or crossed-out text.
    unread: set[str]


@dataclass(slots=True)
class Entry:
    """One row's filled cells. `fields` is keyed by field code, and `rest` holds the unpublished columns."""

    row: int
    fields: dict[str, str] = field(default_factory=dict)
    rest: dict[str, str] = field(default_factory=dict)
    # The organisation, if the name was left blank.
    default_name: str = ""
    # The source ID that an earlier import gave the row, if it is not the one that the fields give.
    earlier_id: str = ""
    venue_id: UUID | None = None
    old_urls: list[str] = field(default_factory=list)
    access: list[Statement] = field(default_factory=list)
    # The statements that hold for everyone at the venue, or None if the table has no accessibility.
    venue_access: list[Statement] | None = None
    # The whole table’s full dates.
    other_dates: Collection[date] = ()
    # The answer in a Yes or No column about cost.
    is_free: bool | None = None

    @classmethod
    def from_cells(
        cls, row: int, cells: Mapping[str, str], mapping: Mapping[str, str], units: Mapping[str, str]
    ) -> Self:
        entry = cls(row)
        for heading, cell in cells.items():
            code = mapping[heading]
            if code == "name" and PERSONAL_TITLE.fullmatch(cell):
                entry.warn(heading, f"“{cell}” is a person’s title. Map another column to Name")
            elif code == "accessibility" or (code == "application" and _is_physical_access(heading, cell)):
                entry.access += parse_column(heading, cell)
            elif code == "day_hours" or (code == "times" and find_day(heading)):
                entry._add("day_hours", _read_day_cell(heading, cell))
            elif code in ("publish", "withhold"):
                entry._read_permission(cell, code)
            elif cell:
                entry._read_filled_cell(heading, cell, code, units.get(heading, ""))
        return entry

    def _read_filled_cell(self, heading: str, cell: str, code: str, unit: str) -> None:
        if code == "booking" or (code == "application" and key(heading) == "booking"):
            self._read_booking(heading, cell)
        elif code in ("fees", "is_free"):
            self._read_cost(heading, cell, code)
        elif code == "wait":
            self._read_wait(heading, cell, unit)
        elif code in CODES:
            self._add(code, self._read_text(heading, cell, code, unit))
        elif code != SKIP:
            self.rest[heading + COLUMN_SUFFIX] = cell

    def _add(self, code: str, text: str) -> None:
        if text:
            self.fields[code] = f"{self.fields[code]}\n{text}" if code in self.fields else text

    def _hold_back(self, heading: str, cell: str, advice: str) -> None:
        self.rest[heading + COLUMN_SUFFIX] = cell
        self.warn(heading, f"“{cell[:40]}” is not published. {advice}")

    def _read_text(self, heading: str, cell: str, code: str, unit: str) -> str:
        if code in AGES and "month" in f"{heading} {unit}".lower() and BARE_AGES.fullmatch(cell):
            return f"{cell} months"
        if code in ("opens", "closes") and cell.endswith(".3"):
            return f"{cell}0"  # A spreadsheet stores a typed “10.30” as 10.3.
        if code == "status" and CLOSED_HEADING.match(heading):
            return self._read_closed(heading, cell)
        return cell

    def _read_permission(self, cell: str, code: str) -> None:
        """An unclear cell is not permission to publish."""
        permissions = YES if code == "publish" else NO
        if cell.casefold() not in permissions:
            self._add("status", "unpublished")

    def _read_booking(self, heading: str, cell: str) -> None:
        """Other text under “Booking” says how to book. Under a question, it would make no sense without the heading."""
        if booking := parse_booking(heading, cell):
            self._add("booking", str(booking.label))
        elif key(heading) == "booking":
            self._add("application", cell)
        else:
            self._hold_back(heading, cell, "Use “Book first” or “Just turn up”")

    def _read_cost(self, heading: str, cell: str, code: str) -> None:
        is_free, text = parse_charge(heading, cell, is_free_column=code == "is_free")
        if is_free is not None:
            self.is_free = is_free
        elif code == "is_free" and not states_price(cell):
            self._hold_back(heading, cell, "Use Yes or No")
            return
        elif not text:
            self._hold_back(heading, cell, "If Yes means free, map this column to Free")
        self._add("fees", text)

    def _read_wait(self, heading: str, cell: str, unit: str) -> None:
        if text := read_wait_cell(f"{heading} {unit}", cell):
            self._add("wait", text)
        else:
            self._hold_back(heading, cell, "Add “weeks” or “months” to the cell or its heading")

    def _read_closed(self, heading: str, cell: str) -> str:
        """Return the status that a cell under a heading such as “Closed?” gives."""
        if "closed" in heading.casefold() and CLOSED_DAYS.fullmatch(cell):
            self.warn(heading, f"“{cell[:40]}” is not Yes or No, so the row is taken to be open")
            return "open"
        if cell.casefold() in NO:
            return "open"
        return "closed" if cell.casefold() in YES else cell

    @property
    def group_key(self) -> object:
        """The same for all the rows of a listing."""
        if "id" in self.fields or "name" not in self.fields:
            return self.fields.get("id", self.row)
        return key(self.fields["name"]), format_postcode(self.fields.get("postcode", ""))

    @property
    def unpublished_cells(self) -> dict[str, str]:
        """`rest`, keyed by the table's own headings."""
        return get_unpublished_cells(self.rest)

    @property
    def notes(self) -> list[str]:
        return [text for heading, text in self.rest.items() if NOTES_HEADING.search(heading)]

    @property
    def is_confidential(self) -> bool:
        """Count anything but a clear “no” as yes: hiding an extra address is safer than publishing a home."""
        return self.fields.get("secret", "").casefold() not in NO

    def values(self, codes: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(key(self.fields.get(code, "")) for code in codes)

    def warn(self, label: str, reason: str) -> None:
        warn(label, reason, row=f"row {self.row}")

    def ask(self, label: str, reason: str) -> None:
        ask(label, reason, row=f"row {self.row}")


def _is_physical_access(heading: str, cell: str) -> bool:
    """A column headed “Access” may be about referrals or about the building."""
    return key(heading) == "access" and any(statement.point for statement in parse_access(cell))


@lru_cache(maxsize=256)
def find_day(heading: str) -> str:
    """Return “Monday” for a heading such as “Mon” or “Opening hours (Monday)”, or else an empty string."""
    words = [word for word in split_words(heading) if word not in _OTHER_WORDS]
    if len(words) != 1 or words[0] not in WORDS:
        return ""
    kind, codes = WORDS[words[0]]
    if kind not in (Kind.DAY, Kind.DAYS) or len(codes) != 1:
        return ""
    return DAY_NAMES[DAY_CODES.index(codes[0])]


def _read_day_cell(heading: str, cell: str) -> str:
    """Return the cell with its day, as “Monday 9-5”. A tick gives only the day, and “Closed” nothing."""
    answer = cell.casefold().rstrip(".")
    if not cell or answer in _NOT_OPEN:
        return ""
    if answer in _TICKS:
        return find_day(heading)
    return f"{find_day(heading)} {cell}".strip()

"""Decide what a workbook's links, hidden columns and hidden rows mean for a listing."""

import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date

from localoffer.imports.exceptions import HiddenRow
from localoffer.imports.formats.table.access import VenueAccess
from localoffer.imports.formats.table.cells import repair_cells
from localoffer.imports.formats.table.columns import CODES, DATES, PLAIN_FIELDS, SKIP, VISIBILITY
from localoffer.imports.formats.table.confidential import mark_confidential
from localoffer.imports.formats.table.entry import PLACE, YES, Cells, Entry
from localoffer.imports.formats.table.old_urls import OldUrlReader
from localoffer.imports.formats.table.services import SESSION, TableRow, build_services, derive_id
from localoffer.imports.formats.table.venues import Address
from localoffer.imports.formats.warnings import warn
from localoffer.imports.values.contacts import PLACEHOLDERS
from localoffer.models import SourceRecord

# These identify a listing or keep it from being published wrongly, so they count even when hidden.
ALWAYS_READ = {"id", "name", "secret", *VISIBILITY, *DATES, "frequency"}
ADDRESS = {"address", "postcode"}
PRIVATE_HEADING = re.compile(r"confidential|private|secret|hide|sensitive|not publish", re.IGNORECASE)


class EntryReader:
    """Build entries that publish only what the author sees."""

    def __init__(self, headings: list[str], mapping: Mapping[str, str], hidden_columns: Collection[int]) -> None:
        self.headings = headings
        self.mapping = dict(mapping)
        self.hidden = [heading for column, heading in enumerate(headings) if column in hidden_columns]
        for heading in self.hidden:
            if mapping[heading] in ALWAYS_READ:
                warn(heading, "this column is hidden, but is still used", row="source")
            elif mapping[heading] in CODES - ADDRESS:
                warn(heading, "this column is hidden, so it is left out", row="source")
                self.mapping[heading] = SKIP
        self.old_urls = OldUrlReader()
        self.venues = VenueAccess()
        self.addresses: set[Address] = set()
        self.has_access = "accessibility" in self.mapping.values()

    def read(self, cells: Cells, units: Mapping[str, str]) -> Entry:
        values = dict(zip(self.headings, cells, strict=True))
        for column, link in cells.links.items():
            heading = self.headings[column]
            code = self.mapping[heading]
            kind = PLAIN_FIELDS[code].type if code in PLAIN_FIELDS else code
            if kind in ("url", "old_url", "email"):
                values[heading] = link
            elif kind == "long_text":
                values[heading] += f" ({link})"
            elif code in CODES:
                warn(heading, f"the link to {link[:100]} was not used", row=f"row {cells.row}")
        entry = Entry.from_cells(cells.row, values, self.mapping, units)
        for heading in filter(values.get, self.hidden):
            is_flag = self.mapping[heading] not in CODES and PRIVATE_HEADING.search(heading)
            if self.mapping[heading] in ADDRESS or (is_flag and values[heading].casefold() in YES):
                warn(heading, "this column is hidden, so the addresses that it covers are confidential", row="source")
                entry.fields["secret"] = "yes"  # noqa: S105 (not a password)
        names = [heading for heading, code in self.mapping.items() if code == "name"]
        if not any(values[heading] or heading in cells.unread for heading in names):
            _name_after_organisation(entry)
        if not cells.is_hidden:
            repair_cells(entry)
            self.old_urls.read(entry)
            self.venues.add(entry)
            self.addresses.add(Address.from_entry(entry))
            self.has_access |= bool(entry.access)
        return entry

    def add_table_context(self, entries: list[Entry], full_dates: Collection[date]) -> None:
        """Add each venue's access, and the dates that can confirm a missing year. Every row must have been read."""
        for entry in entries:
            entry.other_dates = full_dates
            if self.has_access:
                entry.venue_access = self.venues.get(entry)


def _name_after_organisation(entry: Entry) -> None:
    organisation = entry.fields.get("organisation", "")
    if organisation.casefold() in PLACEHOLDERS:
        return
    entry.default_name = organisation
    # With an ID, the row may be another session of a listing that has a name.
    if "id" not in entry.fields:
        entry.fields["name"] = organisation


def build_visible_services(
    entries: list[Entry], source: str, hidden_lines: Collection[int]
) -> Iterator[TableRow | HiddenRow]:
    """Yield the services in one listing's visible rows. A filter must not remove its sessions or reveal its address."""
    hidden = [entry for entry in entries if entry.row in hidden_lines]
    visible = [entry for entry in entries if entry.row not in hidden_lines]
    yield from (HiddenRow(derive_id(entry, source)) for entry in hidden)
    if not visible:
        return
    mark_confidential(entries)
    if any(entry.is_confidential for entry in hidden):
        for entry in visible:
            entry.fields.setdefault("secret", "yes")
    if hidden and _would_lose_sessions(entries, visible, source):
        visible[0].warn(
            "listing", "is not updated, because some of its sessions are hidden or crossed out. Restore or delete them"
        )
        yield HiddenRow(derive_id(visible[0], source))
    else:
        yield from build_services(visible, source)


def _would_lose_sessions(entries: list[Entry], visible: list[Entry], source: str) -> bool:
    shown = {entry.values((*SESSION, *PLACE)) for entry in visible}
    records = SourceRecord.objects.of(source).filter(source_id=derive_id(entries[0], source))
    if any(entry.is_confidential for entry in visible):
        # Making an address confidential cannot wait.
        records = records.exclude(service__places__location__mask_exact_address=False)
    return any(entry.values((*SESSION, *PLACE)) not in shown for entry in entries) and records.exists()

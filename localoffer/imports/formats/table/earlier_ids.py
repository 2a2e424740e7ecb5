"""Recognise listings whose rows would now be given a different ID."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.mapping import guess_loosely
from localoffer.imports.formats.table.services import derive_id
from localoffer.imports.term_mapping import key
from localoffer.lib.tokens import digest
from localoffer.models import Service, SourceRecord
from localoffer.models.locations import format_postcode


class EarlierIds:
    """A row's ID changes with its postcode, or when a column such as “Record ID” is read for the first time."""

    def __init__(self, mapping: Mapping[str, str], source: str) -> None:
        self.source = source
        self.codes = {code for heading, code in mapping.items() if guess_loosely(heading) == code} & {"id", "postcode"}
        self.unclaimed = set(SourceRecord.objects.of(source).values_list("source_id", flat=True))
        self._moved: dict[object, str] = {}

    def find_moves(self, groups: Iterable[list[Entry]]) -> None:
        """Pair the rows that would be new with listings of the same name that would be gone. Call before `restore()`."""
        if not self.unclaimed:
            return
        missing = set(self.unclaimed)
        new = defaultdict(list)
        for first, *_ in groups:
            known = self.unclaimed & {derive_id(first, self.source), self._derive_earlier_id(first)}
            missing -= known
            if not known and "name" in first.fields and "id" not in first.fields:
                new[digest(first.fields["name"])].append(first)
        if not (new and missing):
            return
        old = defaultdict(list)
        for record in SourceRecord.objects.of(self.source).iterator():
            if record.source_id in missing:
                # The name as last imported, which an editor may have changed since.
                old[record.said.get("name")].append(record)
        for name, entries in new.items():
            for entry, record in _pair(entries, old[name]):
                self._moved[entry.group_key] = record.source_id

    def restore(self, entries: list[Entry]) -> None:
        """Give one listing's rows the ID that they were imported with."""
        first = entries[0]
        if not self.unclaimed or derive_id(first, self.source) in self.unclaimed:
            return
        earlier_id = self._moved.get(first.group_key) or self._derive_earlier_id(first)
        if earlier_id in self.unclaimed:
            self.unclaimed.remove(earlier_id)
            for entry in entries:
                entry.earlier_id = earlier_id

    def _derive_earlier_id(self, entry: Entry) -> str:
        fields = {code: text for code, text in entry.fields.items() if code not in self.codes}
        return derive_id(Entry(entry.row, fields), self.source)


def _pair(entries: list[Entry], records: list[SourceRecord]) -> Iterator[tuple[Entry, SourceRecord]]:
    """Pair namesakes that moved in an earlier import by postcode, then the last two if there is no other choice."""
    rows = {format_postcode(entry.fields.get("postcode", "")): entry for entry in entries}
    unpaired = []
    for record in records:
        postcodes = record.service.places.values_list("location__postal_code", flat=True)
        if shared := rows.keys() & map(format_postcode, postcodes):
            yield rows.pop(min(shared)), record
        elif record.gone_on is None:
            unpaired.append(record)
    if len(rows) == len(unpaired) == 1:
        (entry,) = rows.values()
        if not _has_other_organisation(entry, unpaired[0].service):
            yield entry, unpaired[0]


def _has_other_organisation(entry: Entry, listing: Service) -> bool:
    name = entry.fields.get("organisation")
    return bool(name and listing.organization and key(name) != key(listing.organization.name))

"""Parse rows of any supported format into batches of listings, reporting invalid rows."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import count
from typing import Any

from localoffer.imports.exceptions import BrokenRow, HiddenRow, InvalidRowError, SourceWarning
from localoffer.imports.formats import oruk_v1, outpost
from localoffer.imports.formats.oruk import service as oruk_service
from localoffer.imports.formats.oruk.records import SOURCE_ID_KEY
from localoffer.imports.formats.sanitize import sanitize_json
from localoffer.imports.formats.stated_dates import apply_stated_dates
from localoffer.imports.formats.table.services import TableRow
from localoffer.imports.formats.warnings import ImportWarnings
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing
from localoffer.imports.values.text import collapse_whitespace
from localoffer.imports.writer.time_answers import is_answered
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.schools.imports import mapper as school_mapper
from signpost.transactions import batched

BATCH_SIZE = 250
_END = object()

ParsedRow = tuple[dict[str, Any], Listing]


def parse_listing(value: dict[str, Any], *, terms: Terms, source: str) -> Listing:
    """Detect the format of a sanitised row and map it. Raises InvalidRowError."""
    if source == SCHOOLS_SOURCE:
        return school_mapper.listing(value)
    if outpost.is_outpost_service(value):
        listing = outpost.listing(value, terms=terms, source=source)
    else:
        value = oruk_v1.upgrade_service(value) if oruk_v1.is_version_1(value) else value
        listing = oruk_service.listing(value, terms=terms, source=source)
    is_signpost_export = "send" in value and SOURCE_ID_KEY not in value
    apply_stated_dates(listing, is_trusted=is_signpost_export)
    return without_shared_emails(listing)


def _sanitize_row(value: Any) -> dict[str, Any]:
    if isinstance(value, BrokenRow):
        raise InvalidRowError("row", value.reason, code="unreadable")
    if not isinstance(value, dict):
        raise InvalidRowError("row", "is not an object", code="wrong_type")
    tidied: dict[str, Any] = sanitize_json(value)
    return tidied


@dataclass
class ListingReader:
    """A single pass over a source's rows.

    `refuse` is called with the name and error of each invalid row. `warn` is called with a line for each value that
    was not read, and finally with those that name the unpublished fields. Afterwards, `lists()` returns whether the
    source had an ID, even in an invalid or hidden row. An incomplete source may have any ID.
    """

    rows: Iterable[Any]
    source: str
    terms: Terms
    refuse: Callable[[str, InvalidRowError], None]
    warn: Callable[[str], None]

    def __post_init__(self) -> None:
        self.seen: set[str] = set()
        self.unread: set[str] = set()
        self.is_incomplete = False

    def batches(self) -> Iterator[list[ParsedRow]]:
        return batched(self._read(), BATCH_SIZE)

    def lists(self, source_id: str) -> bool:
        return self.is_incomplete or source_id in self.seen or source_id in self.unread

    def _read(self) -> Iterator[ParsedRow]:
        rows = iter(self.rows)
        warnings = ImportWarnings()
        for position in count(1):
            # The block must not contain a `yield`, or it would also collect the caller's warnings.
            with warnings:
                value = next(rows, _END)
                number = value.row if isinstance(value, TableRow) else position
                parsed = None if value is _END else self._parse(value, number)
            if parsed and warnings.questions and is_answered(parsed[1], self.source):
                warnings.drop_questions()
            if warnings.pending:
                label = f"row {number}" if isinstance(value, TableRow) else _row_label(value, number)
                for line in warnings.take("source" if value is _END else label):
                    self.warn(f"warning {line}")
                    if parsed and line.startswith(f"{label}: "):
                        parsed[1].warnings.append(line.removeprefix(f"{label}: "))
            if value is _END:
                break
            if parsed:
                yield parsed
        for line in warnings.describe_unpublished():
            self.warn(collapse_whitespace(line))

    def _parse(self, value: Any, number: int) -> ParsedRow | None:
        """Map one row, or refuse it and return None."""
        if isinstance(value, SourceWarning):
            self.is_incomplete |= value.is_incomplete
            self.warn(f"warning source: {value.message}")
            return None
        if isinstance(value, HiddenRow):
            self.unread.add(value.source_id)
            return None
        if isinstance(value, BrokenRow) and value.line:
            # The row could be any of the source's listings.
            self.is_incomplete = True
            self.refuse(f"line {value.line}", InvalidRowError("row", value.reason, code="unreadable"))
            return None
        if isinstance(value, BrokenRow) and value.source_id:
            self.unread |= {value.source_id, value.source_id.lower()}
        try:
            row = _sanitize_row(value)
            parsed = parse_listing(row, terms=self.terms, source=self.source)
        except InvalidRowError as error:
            self.refuse(f"row {number}" if error.field == "id" else _row_label(value, number), error)
            if isinstance(value, dict):
                # An invalid row must not be marked as removed from the source.
                key = str(value.get("id"))
                self.unread |= {key, key.strip().lower()}
            return None
        if parsed.source_id in self.seen:
            self.refuse(f"row {number}", _duplicate_row_error(value, parsed))
            return None
        self.seen.add(parsed.source_id)
        return row, parsed


def _duplicate_row_error(value: Any, parsed: Listing) -> InvalidRowError:
    """Return the error for a repeated row. A CSV row's ID is generated, so it is not quoted."""
    if isinstance(value, TableRow):
        field = "source ID" if value.has_key else "name and postcode"
        return InvalidRowError(field, "duplicates an earlier row", code="duplicate")
    return InvalidRowError("id", f"{parsed.source_id} appears earlier in this file", code="duplicate")


def _row_label(value: Any, number: int) -> str:
    """Return the row's ID for error messages if it is usable, otherwise its row number."""
    # For a CSV row, use the ID from the file rather than the generated UUID.
    key = value.get(SOURCE_ID_KEY, value.get("id")) if isinstance(value, dict) else None
    if isinstance(value, BrokenRow):
        key = value.source_id
    if isinstance(key, str) and 0 < len(key) <= 64 and key.isprintable() and ":" not in key and key == key.strip():
        return key
    if isinstance(key, int) and not isinstance(key, bool) and abs(key) < 10**12:
        return str(key)
    return f"row {number}"


def without_shared_emails(listing: Listing) -> Listing:
    """Blank a personal contact's email if the listing or organisation shares it. Otherwise it would be masked
    everywhere.
    """
    emails = [listing.values.get("email"), listing.organisation.values.get("email") if listing.organisation else None]
    own = {email.casefold() for email in emails if email}
    for parts in (listing.parts, *(place.parts for place in listing.places or ())):
        for contact in parts.get("contacts", ()):
            if contact.get("is_personal") and contact["email"].casefold() in own:
                contact["email"] = ""
    return listing

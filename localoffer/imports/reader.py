"""Rows as listings, whatever their format: what cannot be read is refused by name, the rest comes in batches."""

from collections.abc import Callable, Iterable, Iterator
from itertools import islice
from typing import Any

from localoffer.imports.exceptions import Broken
from localoffer.imports.formats import oruk, oruk_v1, outpost
from localoffer.imports.formats.csv_table import TableRow
from localoffer.imports.formats.row import Refused, tidy
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing

BATCH = 250

Read = tuple[dict[str, Any], Listing]


def listing(value: dict[str, Any], *, terms: Terms, source: str) -> Listing:
    """One row that is tidy, in any of the formats. Raises Refused."""
    if outpost.recognises(value):
        found = outpost.listing(value, terms=terms, source=source)
    else:
        value = oruk_v1.renamed(value) if oruk_v1.recognises(value) else value
        found = oruk.listing(value, terms=terms, source=source)
    return without_shared_emails(found)


def _tidied(value: Any) -> dict[str, Any]:
    if isinstance(value, Broken):
        raise Refused("row", value.reason)
    if not isinstance(value, dict):
        raise Refused("row", "is not an object")
    tidied: dict[str, Any] = tidy(value)
    return tidied


class Reading:
    """The rows of one source, read once. `refuse` is told of each that cannot be taken in, by the name it goes by.
    Afterwards `lists` says whether the source listed an id, also in a row that was refused."""

    def __init__(
        self, rows: Iterable[Any], *, source: str, terms: Terms, refuse: Callable[[str, Refused], None]
    ) -> None:
        self.rows = rows
        self.source = source
        self.terms = terms
        self.refuse = refuse
        self.seen: set[str] = set()
        self.broken: set[str] = set()

    def batches(self) -> Iterator[list[Read]]:
        read = self._read()
        while batch := list(islice(read, BATCH)):
            yield batch

    def lists(self, source_id: str) -> bool:
        return source_id in self.seen or source_id in self.broken

    def _read(self) -> Iterator[Read]:
        for count, value in enumerate(self.rows, start=1):
            number = value.row if isinstance(value, TableRow) else count
            try:
                row = _tidied(value)
                found = listing(row, terms=self.terms, source=self.source)
            except Refused as refused:
                self.refuse(f"row {number}" if refused.field == "id" else _name(value, number), refused)
                if isinstance(value, dict):
                    # It is broken, not gone.
                    key = str(value.get("id"))
                    self.broken |= {key, key.strip().lower()}
                continue
            if found.source_id in self.seen:
                self.refuse(f"row {number}", _twice(value, found))
                continue
            self.seen.add(found.source_id)
            yield row, found


def _twice(value: Any, found: Listing) -> Refused:
    """Why a row is not taken in that is listed already; the id of a table's row may be one that we made."""
    if isinstance(value, TableRow):
        what = "number or code" if value.has_key else "name and postcode"
        return Refused(what, "duplicates an earlier row")
    return Refused("id", f"{found.source_id} appears earlier in this file")


def _name(value: Any, number: int) -> str:
    """How a refusal names a row: by its id where it has one that tells rows apart."""
    # Of a table's row it is the number that the table gives it: the id is one that we made.
    key = value.get("id at the source", value.get("id")) if isinstance(value, dict) else None
    if isinstance(key, str) and 0 < len(key) <= 64 and key.isprintable() and ":" not in key and key == key.strip():
        return key
    if isinstance(key, int) and not isinstance(key, bool) and abs(key) < 10**12:
        return str(key)
    return f"row {number}"


def without_shared_emails(listing: Listing) -> Listing:
    """`listing`, its people without an e-mail that is also its own or its organisation's: kept private for one of them,
    it could be read by nobody."""
    given = [listing.values.get("email"), listing.organisation.values.get("email") if listing.organisation else None]
    own = {email.casefold() for email in given if email}
    for parts in (listing.parts, *(place.parts for place in listing.places or ())):
        for contact in parts.get("contacts", ()):
            if contact.get("is_personal") and contact["email"].casefold() in own:
                contact["email"] = ""
    return listing

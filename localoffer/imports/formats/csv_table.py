"""Read CSV files: Outpost exports, and any other table once an editor has mapped its columns."""

import codecs
import io
import re
import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import chain, islice
from statistics import median
from typing import IO, Any
from uuid import NAMESPACE_URL, uuid5

from localoffer.imports.formats import outpost_csv
from localoffer.imports.term_mapping import key
from localoffer.lib import parsers
from localoffer.lib.formatting import format_price
from localoffer.lib.parsers import parse_time
from localoffer.models.locations import format_postcode
from signpost.inputs import bounded_readers, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

EXTENSIONS = (".csv", ".tsv", ".txt")
SAMPLES = 3
# Lines sampled to detect the delimiter and the header row.
FIRST_LINES = 20
SAMPLED_LINES = 1_000
QUOTED = re.compile(r'"[^"]*(?:"|\Z)')
LISTS = re.compile(r"\s*[;|]\s*|\s*,\s*|\n+")
ALL_AGES = {"all ages", "any age", "all", "any"}
BARE_PRICE = re.compile(r"\d{1,5}(?:[.,]\d{1,2})?")
# Spreadsheet formula errors.
ERRORS = {"#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!", "#NUM!", "#NULL!"}
# Spreadsheets drop the leading 0 when they treat a phone number as a number.
MISSING_LEADING_ZERO = re.compile(r"[1-35789]\d{9}")
# False values in a yes/no column.
NO = ("", "no", "n", "false", "f", "0", "none")


class UnmappedColumnsError(UnreadableInputError):
    """The table's columns have not been mapped to fields."""


@dataclass(frozen=True, slots=True)
class Field:
    """A field that a column can be mapped to, with the headings that map to it automatically."""

    code: str
    label: str
    headings: tuple[str, ...] = ()


FIELDS = (
    Field("id", "Source ID", ("id", "ref", "reference", "service id", "unique id", "urn", "its number or code at the source")),
    Field("name", "Name", ("name", "title", "service name", "service", "activity", "club", "club name", "group name")),
    Field("alternate_name", "Alternative name", ("alternate name", "also known as", "other name", "second name")),
    Field("description", "Description", ("description", "about", "details", "summary", "what we do", "what happens there")),
    Field("organisation", "Organisation", ("organisation", "organization", "provider", "organisation name", "run by")),
    Field("url", "Website", ("website", "web site", "url", "web", "web address", "link")),
    Field("email", "Email", ("email", "e mail", "email address", "e mail address", "contact email")),
    Field("phone", "Phone", ("phone", "telephone", "tel", "phone number", "telephone number", "contact phone", "contact number")),
    Field("contact", "Contact name", ("contact", "contact name", "who to ask for")),
    Field("place", "Venue name", ("venue", "location", "location name", "place", "venue name", "building", "name of the place")),
    Field("address", "Street address", ("address", "address 1", "street", "street address", "address line 1")),
    Field("city", "Town or city", ("city", "town", "town city")),
    Field("postcode", "Postcode", ("postcode", "post code", "postal code", "location postcode")),
    Field("secret", "Confidential address (yes or no)", ("secret address", "address secret", "address hidden", "hide address", "confidential address", "whether its address is kept secret")),
    Field("latitude", "Latitude", ("latitude", "lat")),
    Field("longitude", "Longitude", ("longitude", "lng", "lon", "long")),
    Field("ages", "Age range, such as “5 to 11”", ("age", "ages", "age range", "age group", "ages such as 5 to 11")),
    Field("minimum_age", "Minimum age", ("min age", "minimum age", "age from", "from age", "youngest age")),
    Field("maximum_age", "Maximum age", ("max age", "maximum age", "age to", "to age", "oldest age")),
    Field("eligibility", "Eligibility", ("eligibility", "who for", "who is it for", "suitable for", "who it is for")),
    Field("application", "How to apply", ("how to apply", "referral route", "how to book", "booking", "access", "how to get it")),
    Field("fees", "Cost", ("cost", "costs", "price", "fee", "fees", "charges", "what it costs")),
    Field("wait", "Waiting time", ("waiting time", "wait", "waiting list")),
    Field("times", "Opening times (text)", ("when", "times", "opening times", "opening hours", "time", "session times", "when in words")),
    Field("day", "Day of the week", ("day", "days", "weekday", "day of week")),
    Field("opens", "Start time", ("start time", "opens", "opens at", "from time", "starts", "starts at")),
    Field("closes", "End time", ("end time", "finish time", "closes", "closes at", "to time", "ends", "finishes", "ends at")),
    Field("terms", "Needs, topics or categories", ("category", "categories", "topics", "topic", "needs", "need", "tags", "taxonomy")),
    Field("languages", "Languages", ("language", "languages")),
)  # fmt: skip
CODES = {field.code for field in FIELDS}
# Open Referral UK names for the plain text fields.
TEXTS = {
    "id": "id at the source",
    "alternate_name": "alternate_name",
    "description": "description",
    "url": "url",
    "email": "email",
    "fees": "fees",
    "eligibility": "eligibility_description",
    "application": "application_process",
    "wait": "wait_time",
}
# Mappings for a column that is stored but not published, and one that is not imported (such as personal data).
KEEP, SKIP = "", "skip"


class Cells(list[str]):
    """A CSV row. `row` is its row number in a spreadsheet."""

    row = 0


class TableRow(dict[str, Any]):
    """A CSV row as a service. `row` is its spreadsheet row number, and `has_key` is whether it has its own ID."""

    row = 0
    has_key = False


def rows(file: IO[bytes], *, source: str, columns: Mapping[str, str]) -> Iterator[Any]:
    """Yield services in Outpost's JSON format for an Outpost export, otherwise in Open Referral UK format."""
    with _open_text(file) as text:
        headings, lines = _read_table(text)
        if outpost_csv.is_export(headings):
            yield from outpost_csv.read_services(lines, headings)
            return
        known = {heading: columns.get(heading, KEEP) for heading in headings} if columns else guess_mapping(headings)
        if "name" not in known.values():
            raise UnmappedColumnsError(
                "the column that contains the listing name has not been chosen. Map the columns in the "
                "admin, under Local Offer, Data sharing, Imports",
                code="unmapped_columns",
            )
        for number, cells in enumerate(lines, start=1):
            service = TableRow(_build_service(dict(zip(headings, cells, strict=False)), known, source, number))
            service.row, service.has_key = cells.row, bool(service["id at the source"])
            yield service


def sample_columns(file: IO[bytes]) -> dict[str, list[str]]:
    """Return each heading with sample values. Raises UnreadableInputError."""
    with _open_text(file) as text:
        headings, lines = _read_table(text)
        samples: dict[str, list[str]] = {heading: [] for heading in headings}
        for cells in islice(lines, SAMPLED_LINES):
            for heading, cell in zip(headings, cells, strict=False):
                if cell and len(samples[heading]) < SAMPLES:
                    samples[heading].append(" ".join(cell.split())[:80])
            if all(len(values) >= SAMPLES for values in samples.values()):
                break
        return samples


def is_outpost_export(headings: Mapping[str, Any]) -> bool:
    return outpost_csv.is_export(headings)


def guess_mapping(headings: list[str]) -> dict[str, str]:
    """Guess each column's field from its heading. Each field is used at most once."""
    by_heading = {key(heading): field.code for field in FIELDS for heading in (*field.headings, field.label)}
    mapping: dict[str, str] = {}
    for heading in headings:
        code = by_heading.get(key(heading), KEEP)
        mapping[heading] = KEEP if code in mapping.values() else code
    return mapping


class _TextReader(io.TextIOWrapper):
    """A text wrapper that leaves the underlying file open."""

    def __exit__(self, *error: Any) -> None:
        self.detach()


def _open_text(file: IO[bytes]) -> _TextReader:
    """Open `file` as UTF-16, UTF-8 or, failing those, Windows-1252 (Excel's default).

    Raises UnreadableInputError for a binary file.
    """
    start = file.tell()
    encoding = "utf-16" if file.read(2) in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig"
    file.seek(start)
    if encoding != "utf-16":
        if b"\0" in file.readline(limits.MAX_CSV_ROW_CHARACTERS):
            raise UnreadableInputError(
                "it is not a CSV file. In your spreadsheet, choose “Save as”, then “CSV UTF-8”", code="not_csv"
            )
        file.seek(start)
        encoding = "utf-8-sig" if _is_utf_8(file) else "cp1252"
    file.seek(start)
    return _TextReader(file, encoding=encoding, errors="replace", newline="")


def _is_utf_8(file: IO[bytes]) -> bool:
    decoder = codecs.getincrementaldecoder("utf-8")()
    try:
        while block := file.read(1 << 20):
            decoder.decode(block)
        decoder.decode(b"", final=True)
    except UnicodeDecodeError:
        return False
    return True


def _read_table(text: io.TextIOWrapper) -> tuple[list[str], Iterator[Cells]]:
    """Return the headings and data rows, skipping any title above the header. Raises UnreadableInputError."""
    # Ignore quoted text, which may span lines and contain delimiters.
    beginning = QUOTED.sub("", "".join(islice(bounded_readers.read_csv_lines(text), FIRST_LINES))).splitlines()
    delimiter = max(",;\t", key=lambda mark: median(_widths(beginning, mark)))
    # Check the whole file first, so that one that exceeds a limit imports no rows at all.
    for _ in _read_rows(text, delimiter):
        pass
    lines = _lines(_read_rows(text, delimiter))
    first = list(islice(lines, FIRST_LINES))
    filled = [sum(map(bool, cells)) for cells in first]
    at = next((at for at, count in enumerate(filled) if count * 2 >= max(filled)), 0)
    return _headings(first[at] if first else None), chain(first[at + 1 :], lines)


def _read_rows(text: io.TextIOWrapper, delimiter: str) -> Iterator[list[str]]:
    """Yield every row from the start of the file. Raises UnreadableInputError."""
    text.seek(0)
    try:
        yield from bounded_readers.read_csv(bounded_readers.read_csv_lines(text), delimiter=delimiter)
    except LimitError as error:
        raise UnreadableInputError(f"it {error}", code=error.code) from None


def _widths(lines: list[str], mark: str) -> list[int]:
    return [line.count(mark) for line in lines if line.strip()] or [0]


def _headings(first: Cells | None) -> list[str]:
    if first is None:
        raise UnreadableInputError("it is empty", code="empty")
    headings: list[str] = []
    for number, cell in enumerate(first, start=1):
        named = " ".join(cell.split())[:100] or f"Column {number}"
        headings.append(named if named not in headings else f"{named} ({number})")
    return headings


def _lines(reader: Iterator[list[str]]) -> Iterator[Cells]:
    """Yield the non-empty rows."""
    for row, cells in enumerate(reader, start=1):
        line = Cells(map(_clean_cell, cells))
        line.row = row
        if any(line):
            yield line


def _clean_cell(cell: str) -> str:
    """Normalise Unicode and non-breaking spaces, and blank out formula errors."""
    cell = cell.strip()
    if cell.isascii():
        return "" if cell in ERRORS else cell
    return unicodedata.normalize("NFC", cell.replace("\N{NO-BREAK SPACE}", " "))


def _build_service(cells: dict[str, str], mapping: Mapping[str, str], source: str, number: int) -> dict[str, Any]:
    """Convert one row to an Open Referral UK service."""
    fields: dict[str, str] = {}
    rest: dict[str, str] = {}
    for heading, cell in cells.items():
        code = mapping.get(heading, KEEP)
        if cell and code in CODES:
            fields[code] = f"{fields[code]}\n{cell}" if code in fields else cell
        elif cell and code != SKIP:
            rest[f"{heading} (column)"] = cell
    # A row with no ID is identified by its name and postcode.
    row_key = fields.get("id") or "/".join(filter(None, (fields.get("name"), fields.get("postcode")))) or number
    if BARE_PRICE.fullmatch(fields.get("fees", "")):
        fields["fees"] = format_price(float(fields["fees"].replace(",", ".")))
    service = (
        {oruk_name: fields.get(field_code) for field_code, oruk_name in TEXTS.items()}
        | _parse_ages(fields)
        | _build_parts(fields, source)
        | rest
    )
    return service | {
        "id": str(uuid5(NAMESPACE_URL, f"{source}/{row_key}")),
        "name": fields.get("name", ""),
        "status": "active",
    }


def _build_parts(fields: Mapping[str, str], source: str) -> dict[str, Any]:
    """Return the service's nested objects."""
    parts: dict[str, Any] = {"schedules": _parse_schedules(fields)}
    if name := fields.get("organisation"):
        parts["organization"] = {"id": str(uuid5(NAMESPACE_URL, f"{source}/organisation/{key(name)}")), "name": name}
    if "contact" in fields:  # the phone column belongs to the listing, not to this person
        parts["contacts"] = [{"name": fields["contact"]}]
        parts["phones"] = _parse_phones(fields.get("phone", ""))
    elif "phone" in fields:
        parts["contacts"] = [{"phones": _parse_phones(fields["phone"])}]
    if any(name in fields for name in ("place", "address", "city", "postcode")):
        parts["service_at_locations"] = [{"location": _build_location(fields, source)}]
    if "terms" in fields:
        parts["attributes"] = [{"taxonomy_term": {"name": name}} for name in LISTS.split(fields["terms"]) if name]
    if "languages" in fields:
        parts["languages"] = [{"name": name} for name in LISTS.split(fields["languages"]) if name]
    return parts


def _parse_phones(text: str) -> list[dict[str, str]]:
    numbers = (number for number in re.split(r"\s*[;/|,\n]\s*|\s+or\s+", text) if number)
    return [{"number": f"0{number}" if MISSING_LEADING_ZERO.fullmatch(number) else number} for number in numbers]


def _parse_ages(fields: Mapping[str, str]) -> dict[str, Any]:
    """Parse the age columns. Text that cannot be parsed is added to the eligibility description."""
    ages: dict[str, Any] = {}
    for name in ("minimum_age", "maximum_age"):
        if name in fields:
            number = re.search(r"\d+(?:\.\d+)?", fields[name])
            ages[name] = float(number[0]) if number else fields[name]
    written = fields.get("ages", "")
    if bounds := parsers.parse_ages(written):
        ages |= {name: age for name, age in zip(("minimum_age", "maximum_age"), bounds, strict=True) if age is not None}
    elif written and written.lower() not in ALL_AGES:
        ages["eligibility_description"] = "\n".join(filter(None, (fields.get("eligibility"), f"Ages: {written}")))
    return ages


def _parse_schedules(fields: Mapping[str, str]) -> list[dict[str, Any]]:
    """Parse the day and time columns. Text that cannot be parsed goes in the schedule's description."""
    cells = {f"{name}_at": fields[name] for name in ("opens", "closes") if name in fields}
    written, description = " to ".join(cells.values()), fields.get("times", "")
    parsed = {name: parse_time(text) for name, text in cells.items()}
    if both := parsers.parse_hours(written or description):
        parsed = dict(zip(("opens_at", "closes_at"), both, strict=True))
        description = description if written else ""
    elif not all(parsed.values()):
        parsed, description = {}, "\n".join(filter(None, (description, written)))
    time = {name: f"{at:%H:%M}" for name, at in parsed.items()}
    if days := parsers.parse_days(fields.get("day", "")):
        time |= dict(zip(("freq", "byday"), days, strict=True))
    elif "day" in fields:
        description = "\n".join(filter(None, (fields["day"], description)))
    return [time | {"description": description}] if time or description else []


def _build_location(fields: Mapping[str, str], source: str) -> dict[str, Any]:
    parts = [fields.get(name, "") for name in ("place", "address", "city", "postcode")]
    address = {
        "address_1": fields.get("address"),
        "city": fields.get("city"),
        "postal_code": format_postcode(fields.get("postcode", "")),
        "address_type": "physical",
    }
    point = {}
    for name in ("latitude", "longitude"):
        try:
            point[name] = float(fields[name])
        except (KeyError, ValueError):
            continue
    return {
        "id": str(uuid5(NAMESPACE_URL, f"{source}/location/{key('/'.join(parts))}")),
        "name": fields.get("place"),
        "location_type": "physical",
        "addresses": [address],
        # Anything but a clear "no" counts as yes: hiding an extra address is safer than publishing a home.
        "mask_exact_address": fields.get("secret", "").strip().casefold() not in NO,
        **point,
    }

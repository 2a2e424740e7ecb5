"""Pass on what the rest of a row says about its sessions."""

import re

from localoffer.imports.formats.base import join_lines
from localoffer.imports.formats.stated_dates import OTHER_CELLS
from localoffer.imports.formats.table.columns import FIELDS, SESSION
from localoffer.imports.formats.table.entry import AGES, Entry
from localoffer.listings.provenance import NOTES_HEADING
from localoffer.when.claims import find_claims
from localoffer.when.fitting import says_weekly
from localoffer.when.headings import read_cell
from localoffer.when.types import Session

# The wording is fixed, because an unpublished cell may be private.
CHECK_PLACES = "May be full. Ask if there is a place"
PLACES_HEADING = re.compile(rf"{NOTES_HEADING.pattern}|places|spaces|availab|booking", re.IGNORECASE)
# It must be a whole clause, unlike “Full day” or “Full-time”.
FULL = re.compile(
    r"\W*(?:now |currently )?(?P<note>full|fully booked|sold out|waiting list(?: only)?) *(?:$|[.!*,;(–]|- )",
    re.IGNORECASE,
)
_READ_ELSEWHERE = (*SESSION, "name", "description", "status")
_NOT_PROSE = ("booking", "url", "phone", "city", "postcode", "latitude", "longitude", "organisation")
_LABELS = {field.code: field.label for field in FIELDS if field.code not in (*_READ_ELSEWHERE, *_NOT_PROSE)}


def add_row_context(entry: Entry, schedules: list[Session]) -> None:
    """Note that the sessions may be full, and attach the cells that `apply_stated_dates()` compares them with."""
    if not schedules:
        return
    caution = check_for_places(entry)
    cells = _read_other_cells(entry)
    if len(schedules) == 1:
        cells |= _find_explicit_defaults(entry)
    for schedule in schedules:
        if caution:
            schedule["description"] = join_lines((schedule.get("description", ""), caution))
        if cells:
            schedule[OTHER_CELLS] = [{"heading": heading, "text": text} for heading, text in cells.items()]


def _find_explicit_defaults(entry: Entry) -> dict[str, str]:
    """Return any “weekly” or “all year” in the time columns, so that other text cannot quietly overrule it."""
    claims = [claim for code in ("day", "times", "frequency") for claim in find_claims(entry.fields.get(code, ""))]
    phrases = [claim.words for claim in claims if claim.value == "all_year" or says_weekly(claim)]
    return {"Frequency": "\n".join(phrases)} if phrases else {}


def _read_other_cells(entry: Entry) -> dict[str, str]:
    cells = entry.unpublished_cells
    for code, cell in entry.fields.items():
        # A spreadsheet turns the ages 5-11 into a date.
        is_bare_age = code in AGES and not any(map(str.isalpha, cell.partition(" ")[2]))
        if code in _LABELS and not is_bare_age:
            cells[_LABELS[code].partition(",")[0]] = cell
    return {heading: text for heading, cell in cells.items() if (text := read_cell(heading, cell))}


def check_for_places(entry: Entry) -> str:
    """Return a caution, and warn the editor, if the row is marked as full."""
    cells = {heading: text for heading, text in entry.unpublished_cells.items() if PLACES_HEADING.search(heading)}
    cells["Booking"] = entry.fields.get("application", cells.get("Booking", ""))
    cells["Status"] = entry.fields.get("status", "")
    for heading, text in cells.items():
        if full := FULL.match(text):
            entry.warn(heading, f"this says “{full['note']}”, so the session's note says that it may be full")
            return CHECK_PLACES
    return ""

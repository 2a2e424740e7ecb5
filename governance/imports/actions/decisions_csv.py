"""Import past decisions from a CSV file, one per row. Invalid rows are reported and skipped. Existing decisions
never change.
"""

import csv
import io
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date, datetime
from itertools import chain, islice
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from django.db import transaction
from django.utils import timezone
from django.utils.formats import date_format

from governance.bodies.actions import registers
from governance.exceptions import ActionError, raise_if_errors
from governance.imports.actions.historic import record_imported_decision
from governance.ledger import chain as ledger_chain
from governance.ledger.actors import Actor
from governance.models import Basis, Body, Decision, Edition, Meeting
from governance.states import RESOLVABLE, Outcome
from signpost.errors import ErrorDetail
from signpost.inputs import bounded_readers, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.transactions import batch_transaction

REQUIRED_HEADINGS = ("body", "outcome", "source")
HEADINGS = (
    *REQUIRED_HEADINGS,
    "document",
    "edition",
    "title",
    "wording",
    "decided_on",
    "date_stated",
    "meeting_on",
    "minute_number",
)

# Extra keys in each row: its line number (the headings are line 1), and any cells that have no heading.
LINE, EXTRA_CELLS = "line of the table", "beyond the headings"

# Rows per transaction.
BATCH_SIZE = 25

SEPARATORS = ",;\t"
DATE_FORMATS = ("%Y-%m-%d", "%d/%m/%Y", "%d.%m.%Y", "%d-%m-%Y", "%d %B %Y", "%d %b %Y", "%d-%b-%Y")

# In characters. A 50-page resolution fits, so a longer cell means an unclosed quotation mark.
MAX_CELL_LENGTH = 100_000

_INVALID_CHARACTER_MESSAGE = (
    "contains an invalid character, such as a null byte. Remove it and save the table as “CSV UTF-8” again."
)


@dataclass(frozen=True, slots=True)
class Row:
    """A parsed row."""

    body: Body
    edition: Edition | None
    title: str
    outcome: Outcome
    wording: str
    decided_on: date | None
    date_stated: str
    meeting_on: date | None
    minute_number: str
    source: str

    @property
    def key(self) -> tuple[Any, ...]:
        """The fields that identify a decision."""
        return self.body.pk, self.title, self.source, self.decided_on, self.minute_number

    def __str__(self) -> str:
        day = date_format(self.decided_on, "j F Y") if self.decided_on else self.date_stated or "date not stated"
        return f"{self.body}, {day}: {self.outcome.label.lower()}, {self.title or 'untitled'}"


@dataclass(slots=True)
class ImportResult:
    """The counts for an import, and the rows that it added."""

    added: int = 0
    unchanged: int = 0
    refused: int = 0
    new: list[Row] = field(default_factory=list, compare=False)

    def __str__(self) -> str:
        return f"{self.added} added, 0 changed, {self.unchanged} unchanged, 0 gone, {self.refused} refused"


def read_file(file: Path) -> Iterator[dict[str, str]]:
    """Yield each row of a CSV file as a dict. Raises UnreadableInputError."""
    try:
        text = bounded_readers.read_file(file, limits.MAX_GOVERNANCE_IMPORT_BYTES).decode("utf-8-sig")
        yield from read(io.StringIO(text, newline=""))
    except LimitError as error:
        raise UnreadableInputError(f"The file {error}. Split it and import each part.", code=error.code) from error
    except UnicodeDecodeError as error:
        raise UnreadableInputError(
            "The file is not in UTF-8. Save it as “CSV UTF-8” and try again.", code="bad_encoding"
        ) from error


def read(lines: Iterable[str]) -> Iterator[dict[str, str]]:
    """Yield each row of CSV text as a dict. Raises UnreadableInputError."""
    number = 0
    try:
        lines = iter(lines)
        first = next(lines, "")
        reader = bounded_readers.read_csv(
            chain([first], lines), strict=True, delimiter=max(SEPARATORS, key=first.count)
        )
        headings = ["_".join(name.lower().replace("_", " ").split()) for name in next(reader, [])]
        number = 1
        if missing := [name for name in REQUIRED_HEADINGS if name not in headings]:
            raise UnreadableInputError(
                f"The first line must name the columns; missing: {', '.join(missing)}. "
                f"The columns are: {', '.join(HEADINGS)}.",
                code="missing_columns",
            )
        if not _is_text("".join(headings)):
            raise UnreadableInputError(f"The first line {_INVALID_CHARACTER_MESSAGE}", code="invalid_character")
        for number, cells in enumerate(reader, start=2):
            if not _is_text("".join(cells)):
                raise UnreadableInputError(f"Line {number} {_INVALID_CHARACTER_MESSAGE}", code="invalid_character")
            if any(len(cell) > MAX_CELL_LENGTH for cell in cells):
                raise UnreadableInputError(
                    f"Line {number} has a cell with more than {MAX_CELL_LENGTH:,} characters.", code="cell_too_long"
                )
            if any(map(str.strip, cells)):
                by_heading = dict(zip(headings, map(str.strip, cells), strict=False))
                values = {name: by_heading.get(name, "") for name in headings if name in HEADINGS}
                yield values | {
                    LINE: str(number),
                    EXTRA_CELLS: ", ".join(filter(None, map(str.strip, cells[len(headings) :]))),
                }
    except LimitError as error:
        raise UnreadableInputError(f"The file {error}.", code=error.code) from error
    except csv.Error as error:
        raise UnreadableInputError(
            f"The file is not a CSV table: in line {number + 1} a quotation mark is missing or unmatched. "
            "Save it from your spreadsheet as “CSV UTF-8” and try again.",
            code="invalid_csv",
        ) from error


def _is_text(value: str) -> bool:
    """Return whether the value can be stored as UTF-8 in the database: no null bytes or surrogates."""
    return "\x00" not in value and not any("\ud800" <= char <= "\udfff" for char in value)


def import_decisions(
    *,
    table: Iterable[dict[str, str]],
    by: Actor,
    dry_run: bool = False,
    say: Callable[[str], None] = lambda line: None,
    progress: Callable[[list[dict[str, str]]], Iterable[dict[str, str]]] = iter,
) -> ImportResult:
    """Import the rows in batches, so that other writers are not blocked.

    The whole table is read before anything is saved. An interrupted import keeps its finished batches, and running
    it again imports the rest. `say` is called with one line for each rejected row, and `progress` wraps the row
    iterator. A `dry_run` saves nothing. Raises UnreadableInputError as `read` does.
    """
    result, seen = ImportResult(), dict[tuple[Any, ...], tuple[int, Row]]()
    numbered = (
        (int(values.get(LINE) or number), values) for number, values in enumerate(progress(list(table)), start=2)
    )
    while batch := list(islice(numbered, BATCH_SIZE)):
        with batch_transaction(), ledger_chain.write_transaction():
            outcomes = [(number, *_import_row(values, number, seen, by=by)) for number, values in batch]
            transaction.set_rollback(dry_run)
        for number, row, status, error in outcomes:
            setattr(result, status, getattr(result, status) + 1)
            if row and status == "added":
                result.new.append(row)
            if error:
                say(f"refused line {number}: {error}")
    return result


def _import_row(
    values: dict[str, str], number: int, seen: dict[tuple[Any, ...], tuple[int, Row]], *, by: Actor
) -> tuple[Row | None, str, str]:
    """Return (parsed row, status, error message). `seen` holds the earlier rows of the table by key."""
    row = None
    try:
        row = parse_row(values)
        if row.key in seen and _is_duplicate(row, *seen[row.key]):
            return row, "unchanged", ""
        status = "added" if _save_row(row, by=by) else "unchanged"
    except ActionError as error:
        return row, "refused", str(error)
    seen[row.key] = number, row
    return row, status, ""


def _is_duplicate(row: Row, number: int, before: Row) -> bool:
    """Return True if the row repeats an earlier one with the same key. Raises ActionError if they conflict."""
    raise_if_errors(
        [
            ErrorDetail(
                f"Line {number} has different details for the same decision. Keep the correct row.",
                code="conflicting_rows",
            )
        ]
        if (row.outcome, row.wording) != (before.outcome, before.wording)
        else []
    )
    return True


def parse_row(values: dict[str, str]) -> Row:
    """Parse and validate a row. Raises ActionError."""
    reasons: list[str] = []
    if extra_cells := values.get(EXTRA_CELLS, ""):
        reasons.append(
            ErrorDetail(
                f"The row has more cells than headings: “{extra_cells}” has no heading. Give the column a heading, "
                "or put a cell that holds a comma in quotation marks.",
                code="extra_cells",
            )
        )
    if values.get("decided_on") and values.get("date_stated"):
        reasons.append(
            ErrorDetail(
                "decided_on and date_stated are both filled in. Use date_stated only if the exact date is unknown.",
                code="both_dates",
            )
        )
    body = registers.find_body(values["body"])
    if body is None:
        reasons.append(
            ErrorDetail(
                f"body: “{values['body']}” was not found. Add the body first, or check its name.",
                code="body_unknown",
            )
        )
    outcome = _parse_outcome(values["outcome"])
    if outcome is None:
        reasons.append(
            ErrorDetail(
                f"outcome: “{values['outcome']}” is not valid. Use one of: {', '.join(choice.label for choice in RESOLVABLE)}.",
                code="outcome_unknown",
            )
        )
    edition = None
    dates: dict[str, date | None] = {"decided_on": None, "meeting_on": None}
    for name in dates:
        try:
            dates[name] = parse_date(values.get(name, ""))
        except ValueError:
            reasons.append(
                ErrorDetail(
                    f"{name}: “{values[name]}” is not a date. Use a 4-digit year, like 2024-06-18 or 18/06/2024.",
                    code="invalid_date",
                )
            )
    if values.get("edition") or values.get("document"):
        edition = _find_edition(values.get("document", ""), values.get("edition", ""))
        if edition is None:
            reasons.append(
                ErrorDetail(
                    f"edition: there is no “{values.get('edition', '')}” of “{values.get('document', '')}”. "
                    "Use the title or slug of each, or leave both empty and give a title.",
                    code="edition_unknown",
                )
            )
    if body is None or outcome is None or reasons:
        raise ActionError(reasons)
    return Row(
        body=body,
        edition=edition,
        title=values.get("title", "") or (edition.title if edition else ""),
        outcome=outcome,
        wording=values.get("wording", ""),
        decided_on=dates["decided_on"],
        date_stated=values.get("date_stated", ""),
        meeting_on=dates["meeting_on"] or _get_meeting_date(values["source"]),
        minute_number=values.get("minute_number", ""),
        source=values["source"],
    )


def _save_row(row: Row, *, by: Actor) -> bool:
    """Save the row and return whether it was new. Raises ActionError if it conflicts with an existing decision."""
    existing = Decision.objects.current().filter(
        basis=Basis.IMPORTED, body=row.body, title=row.title, source=row.source
    )
    for decision in existing.filter(decided_on=row.decided_on, minute_number=row.minute_number):
        if (decision.outcome, decision.wording) == (row.outcome, row.wording):
            return False
        raise_if_errors(
            [
                ErrorDetail(
                    f"This decision was already imported with different details ({decision.get_outcome_display().lower()}, "
                    f"decision {decision.pk}). Correct that record instead.",
                    code="conflicts_with_existing",
                )
            ]
        )
    record_imported_decision(
        body=row.body,
        edition=row.edition,
        title=row.title,
        outcome=row.outcome,
        wording=row.wording,
        decided_on=row.decided_on,
        date_stated=row.date_stated,
        meeting_on=row.meeting_on,
        minute_number=row.minute_number,
        source=row.source,
        by=by,
    )
    return True


def _get_meeting_date(source: str) -> date | None:
    """Return the date of the imported meeting that a Modern.gov URL refers to by its MId, or None."""
    number = dict(parse_qsl(urlsplit(source).query)).get("MId", "") if source.startswith("https://") else ""
    meeting = Meeting.objects.filter(modern_gov_id=number).first() if number.isdecimal() else None
    return timezone.localdate(meeting.starts_at) if meeting else None


def _parse_outcome(text: str) -> Outcome | None:
    folded = text.casefold()
    return next((outcome for outcome in RESOLVABLE if folded in (outcome.value, outcome.label.casefold())), None)


def _find_edition(document: str, edition: str) -> Edition | None:
    editions = Edition.objects.filter(document__title__iexact=document) | Edition.objects.filter(
        document__slug=document
    )
    return (editions.filter(title__iexact=edition) | editions.filter(slug=edition)).first()


def parse_date(text: str) -> date | None:
    """Parse a date in any of `DATE_FORMATS`, or return None for an empty cell. Raises ValueError."""
    if not text:
        return None
    for pattern in DATE_FORMATS:
        with suppress(ValueError):
            return datetime.strptime(text, pattern).date()  # noqa: DTZ007 (a date has no time zone)
    raise ValueError(text)

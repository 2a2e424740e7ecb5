"""Past decisions from a table: one row a decision, as its source says it. A row that cannot be read is
named and left out; what is in the record already stays as it is."""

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
from signpost.inputs import bounded_readers, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.transactions import batch_transaction

# The headings, as the first line names them. Those of `NEEDED` must be there.
NEEDED = ("body", "outcome", "source")
HEADINGS = (
    *NEEDED,
    "document",
    "edition",
    "title",
    "wording",
    "decided_on",
    "date_stated",
    "meeting_on",
    "minute_number",
)

# What is known of a row beside its cells: the line of the spreadsheet in which it stands, the headings in its first; and
# what is in cells that no heading stands above.
LINE, BEYOND = "line of the table", "beyond the headings"

# So many rows are taken in together, or none of them.
AT_ONCE = 25

# What stands between the cells, as spreadsheets save them, and how people write a day.
SEPARATORS = ",;\t"
DAYS = ("%Y-%m-%d", "%d/%m/%Y", "%d.%m.%Y", "%d-%m-%Y", "%d %B %Y", "%d %b %Y", "%d-%b-%Y")

# In letters. A resolution of fifty pages fits; what is longer is a quotation mark that was never closed.
LONGEST_CELL = 100_000

_BROKEN = (
    "holds a character that no text has, such as a zero byte. Take it out and save the table as “CSV UTF-8” again."
)


@dataclass(frozen=True, slots=True)
class Row:
    """A line of the table, understood."""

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
        """What tells one decision from another."""
        return self.body.pk, self.title, self.source, self.decided_on, self.minute_number

    def __str__(self) -> str:
        day = date_format(self.decided_on, "j F Y") if self.decided_on else self.date_stated or "day not stated"
        return f"{self.body}, {day}: {self.outcome.label.lower()}, {self.title or 'without a title'}"


@dataclass(slots=True)
class Imported:
    """What an import did, and the rows that were new, as they were understood."""

    added: int = 0
    unchanged: int = 0
    refused: int = 0
    new: list[Row] = field(default_factory=list, compare=False)

    def __str__(self) -> str:
        return f"{self.added} added, 0 changed, {self.unchanged} unchanged, 0 gone, {self.refused} refused"


def rows(file: Path) -> Iterator[dict[str, str]]:
    """The lines of a CSV file by heading. Raises UnreadableInputError."""
    try:
        text = bounded_readers.read_file(file, limits.MAX_GOVERNANCE_IMPORT_BYTES).decode("utf-8-sig")
        yield from read(io.StringIO(text, newline=""))
    except LimitError as error:
        raise UnreadableInputError(f"The file {error}. Split it and import each part.") from error
    except UnicodeDecodeError as error:
        raise UnreadableInputError("The file is not in UTF-8. Save it as “CSV UTF-8” and try again.") from error


def read(lines: Iterable[str]) -> Iterator[dict[str, str]]:
    """The same from its text, line by line. Raises UnreadableInputError."""
    number = 0
    try:
        lines = iter(lines)
        first = next(lines, "")
        reader = bounded_readers.read_csv(
            chain([first], lines), strict=True, delimiter=max(SEPARATORS, key=first.count)
        )
        headings = ["_".join(name.lower().replace("_", " ").split()) for name in next(reader, [])]
        number = 1
        if missing := [name for name in NEEDED if name not in headings]:
            raise UnreadableInputError(
                f"The first line must name the columns; missing: {', '.join(missing)}. "
                f"The columns are: {', '.join(HEADINGS)}."
            )
        if not _is_text("".join(headings)):
            raise UnreadableInputError(f"The first line {_BROKEN}")
        for number, cells in enumerate(reader, start=2):
            if not _is_text("".join(cells)):
                raise UnreadableInputError(f"Line {number} {_BROKEN}")
            if any(len(cell) > LONGEST_CELL for cell in cells):
                raise UnreadableInputError(
                    f"In line {number} a cell holds far too much: more than {LONGEST_CELL:,} letters."
                )
            if any(map(str.strip, cells)):
                named = dict(zip(headings, map(str.strip, cells), strict=False))
                told = {name: named.get(name, "") for name in headings if name in HEADINGS}
                yield told | {
                    LINE: str(number),
                    BEYOND: ", ".join(filter(None, map(str.strip, cells[len(headings) :]))),
                }
    except LimitError as error:
        raise UnreadableInputError(f"The file {error}.") from error
    except csv.Error as error:
        raise UnreadableInputError(
            f"The file is not a CSV table: in line {number + 1} a quotation mark is missing or stands alone. "
            "Save it from your spreadsheet as “CSV UTF-8” and try again."
        ) from error


def _is_text(value: str) -> bool:
    """Whether a database and a file in UTF-8 can hold it: no zero byte, no half of a character."""
    return "\x00" not in value and not any("\ud800" <= each <= "\udfff" for each in value)


def import_decisions(
    *,
    table: Iterable[dict[str, str]],
    by: Actor,
    dry_run: bool = False,
    say: Callable[[str], None] = lambda line: None,
    progress: Callable[[list[dict[str, str]]], Iterable[dict[str, str]]] = iter,
) -> Imported:
    """Takes in the rows of a table, a few at a time, so that others can write in between; each refusal is given to
    `say` as one line. What is in stays in when an import is broken off: run again, it takes in the rest. The table is
    read to its end before anything is taken in. A `dry_run` finds out the same and leaves nothing behind. `progress` may
    watch the rows go by. Raises UnreadableInputError as `read` does."""
    done, earlier = Imported(), dict[tuple[Any, ...], tuple[int, Row]]()
    numbered = (
        (int(values.get(LINE) or number), values) for number, values in enumerate(progress(list(table)), start=2)
    )
    while batch := list(islice(numbered, AT_ONCE)):
        with batch_transaction(), ledger_chain.writing():
            of_batch = [(number, *_tried(values, number, earlier, by=by)) for number, values in batch]
            transaction.set_rollback(dry_run)
        for number, row, became, refusal in of_batch:
            setattr(done, became, getattr(done, became) + 1)
            if row and became == "added":
                done.new.append(row)
            if refusal:
                say(f"refused line {number}: {refusal}")
    return done


def _tried(
    values: dict[str, str], number: int, earlier: dict[tuple[Any, ...], tuple[int, Row]], *, by: Actor
) -> tuple[Row | None, str, str]:
    """A row as it was understood, what became of it, and why it was refused; `earlier` are those before it in the
    table."""
    row = None
    try:
        row = understood(values)
        if row.key in earlier and _is_repeated(row, *earlier[row.key]):
            return row, "unchanged", ""
        became = "added" if _take_in(row, by=by) else "unchanged"
    except ActionError as refused:
        return row, "refused", str(refused)
    earlier[row.key] = number, row
    return row, became, ""


def _is_repeated(row: Row, number: int, before: Row) -> bool:
    """Whether a row says the same as one before it. Raises ActionError when it says otherwise of the same decision."""
    raise_if_errors(
        [f"Line {number} says otherwise of the same decision. Keep the one that is right."]
        if (row.outcome, row.wording) != (before.outcome, before.wording)
        else []
    )
    return True


def understood(values: dict[str, str]) -> Row:
    """A line of the table as a decision of the record. Raises ActionError with what to put right."""
    reasons: list[str] = []
    if beyond := values.get(BEYOND, ""):
        reasons.append(
            f"It has more cells than the first line has headings: “{beyond}” stands under none. Give the column a heading, "
            "or put a cell that holds a comma in quotation marks."
        )
    if values.get("decided_on") and values.get("date_stated"):
        reasons.append(
            "decided_on and date_stated are both filled in. Keep the day, or what the source says where it gives no day."
        )
    body = registers.find_body(values["body"])
    if body is None:
        reasons.append(f"body: there is no “{values['body']}”. Enter the body first, or use its name as it stands.")
    outcome = _outcome(values["outcome"])
    if outcome is None:
        reasons.append(
            f"outcome: “{values['outcome']}” is none. Use one of: {', '.join(each.label for each in RESOLVABLE)}."
        )
    edition = None
    days: dict[str, date | None] = {"decided_on": None, "meeting_on": None}
    for name in days:
        try:
            days[name] = day_of(values.get(name, ""))
        except ValueError:
            reasons.append(
                f"{name}: “{values[name]}” is no day. Write it like 2024-06-18 or 18/06/2024, the year with four figures."
            )
    if values.get("edition") or values.get("document"):
        edition = _edition(values.get("document", ""), values.get("edition", ""))
        if edition is None:
            reasons.append(
                f"edition: there is no “{values.get('edition', '')}” of “{values.get('document', '')}”. "
                "Use the title or the address of each, or leave both empty and give a title."
            )
    if body is None or outcome is None or reasons:
        raise ActionError(reasons)
    return Row(
        body=body,
        edition=edition,
        title=values.get("title", "") or (edition.title if edition else ""),
        outcome=outcome,
        wording=values.get("wording", ""),
        decided_on=days["decided_on"],
        date_stated=values.get("date_stated", ""),
        meeting_on=days["meeting_on"] or _held_on(values["source"]),
        minute_number=values.get("minute_number", ""),
        source=values["source"],
    )


def _take_in(row: Row, *, by: Actor) -> bool:
    """Whether it was new. The record is never rewritten: one that says otherwise is refused."""
    held = Decision.objects.standing().filter(basis=Basis.IMPORTED, body=row.body, title=row.title, source=row.source)
    for decision in held.filter(decided_on=row.decided_on, minute_number=row.minute_number):
        if (decision.outcome, decision.wording) == (row.outcome, row.wording):
            return False
        raise_if_errors(
            [
                f"It is in the record otherwise already ({decision.get_outcome_display().lower()}, "
                f"decision {decision.pk}). Put it right there."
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


def _held_on(source: str) -> date | None:
    """The day of the meeting that an address in Modern.gov names (its MId), where that meeting is in the record."""
    number = dict(parse_qsl(urlsplit(source).query)).get("MId", "") if source.startswith("https://") else ""
    held = Meeting.objects.filter(modern_gov_id=number).first() if number.isdecimal() else None
    return timezone.localdate(held.starts_at) if held else None


def _outcome(said: str) -> Outcome | None:
    spoken = said.casefold()
    return next((each for each in RESOLVABLE if spoken in (each.value, each.label.casefold())), None)


def _edition(document: str, edition: str) -> Edition | None:
    found = Edition.objects.filter(document__title__iexact=document) | Edition.objects.filter(document__slug=document)
    return (found.filter(title__iexact=edition) | found.filter(slug=edition)).first()


def day_of(said: str) -> date | None:
    """The day, as people write it in a table. Raises ValueError."""
    if not said:
        return None
    for way in DAYS:
        with suppress(ValueError):
            return datetime.strptime(said, way).date()  # noqa: DTZ007 a day, in no zone
    raise ValueError(said)

"""Import past decisions, one for each row from `decisions_table`. Invalid rows are reported and skipped. Existing
decisions never change.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import date
from itertools import islice
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from django.db import transaction
from django.db.models import Value
from django.db.models.functions import Replace
from django.utils import timezone
from django.utils.formats import date_format

from governance.approvals.actions.historic import record_imported_decision
from governance.bodies.actions import registers
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.decisions.imports.decisions_table import DATE_HEADINGS, ERROR, HEADINGS, LINE, MONTH_FIRST, SOURCE_LABEL
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Basis, Body, Decision, Edition, Meeting
from governance.states import RESOLVABLE, Outcome
from signpost.errors import ErrorDetail
from signpost.tables.cells import CONTROL_CHARACTER, is_error_value, normalise_text
from signpost.tables.dates import DateParser
from signpost.tables.headings import normalise_heading
from signpost.transactions import batch_transaction

# Rows per transaction.
BATCH_SIZE = 25

# Some programs write the number 14 as 14.0 or 1.40E+01. Minute 4.10 is not a number.
FORMATTED_NUMBER = re.compile(r"\d{1,9}\.0+|\d\.\d+E\+0?\d", re.IGNORECASE)
NO_BREAK_SPACE = "\u00a0"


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
    source_label: str = ""

    @property
    def key(self) -> tuple[Any, ...]:
        """The fields that identify a decision."""
        return (
            self.body.pk,
            self.title,
            self.source,
            self.decided_on,
            self.minute_number,
        )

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


def import_decisions(
    *,
    table: Iterable[dict[str, str]],
    by: Actor,
    dry_run: bool = False,
    say: Callable[[str], None] = lambda line: None,
    progress: Callable[[list[dict[str, str]]], Iterable[dict[str, str]]] = iter,
) -> ImportResult:
    """Import the rows in batches, so that other writers are not blocked.

    An interrupted import keeps its finished batches, and running it again imports the rest. `say` is called with one
    line for each rejected row, and `progress` wraps the row iterator. A `dry_run` saves nothing.
    """
    result = ImportResult()
    seen = dict[tuple[Any, ...], tuple[int, Row]]()
    numbered = (
        (int(values.get(LINE) or number), values) for number, values in enumerate(progress(list(table)), start=2)
    )
    while batch := list(islice(numbered, BATCH_SIZE)):
        with batch_transaction(), chain.write_transaction():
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
        if row.key in seen:
            _check_same_details(row, *seen[row.key])
            return row, "unchanged", ""
        status = "added" if _save_row(row, by=by) else "unchanged"
    except ActionError as error:
        return row, "refused", str(error)
    seen[row.key] = number, row
    return row, status, ""


def _check_same_details(row: Row, number: int, before: Row) -> None:
    """Raise ActionError if the row conflicts with an earlier one that has the same key."""
    if (row.outcome, row.wording, row.date_stated) != (before.outcome, before.wording, before.date_stated):
        message = f"Line {number} has different details for the same decision. Keep the correct row."
        raise ActionError([ErrorDetail(message, code="conflicting_rows")])


def parse_row(values: dict[str, str]) -> Row:
    """Parse and validate a row. Raises ActionError."""
    raise_if_errors(_validate_cells(values))
    reasons: list[str] = []
    if values.get("decided_on") and values.get("date_stated"):
        reasons.append(
            ErrorDetail(
                "decided_on and date_stated are both filled in. Use date_stated only if the exact date is unknown.",
                code="both_dates",
            )
        )
    body = _find_body(values["body"])
    if body is None:
        reasons.append(
            ErrorDetail(
                f"body: “{values['body']}” was not found. Add the board or committee first, or check its name.",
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
    dates: dict[str, date] = {}
    parse_date = DateParser(month_first=MONTH_FIRST in values)
    for name in filter(values.get, DATE_HEADINGS):
        try:
            dates[name] = parse_date(values[name])
        except ValueError as error:
            advice = " If the day is not known, use a column headed “Date stated”." if name == "decided_on" else ""
            reasons.append(ErrorDetail(f"{name}: {error}{advice}", code="invalid_date"))
    if values.get("edition") or values.get("document"):
        edition = _find_edition(values.get("document", ""), values.get("edition", ""))
        if edition is None:
            reasons.append(
                ErrorDetail(
                    f"edition: there is no “{values.get('edition', '')}” of “{values.get('document', '')}”. "
                    "Use the title or web address of each, or leave both empty and give a title.",
                    code="edition_unknown",
                )
            )
    if body is None or outcome is None or reasons:
        raise ActionError(reasons)
    return Row(
        body=body,
        edition=edition,
        title=normalise_text(values.get("title", "")) or (edition.title if edition else ""),
        outcome=outcome,
        wording=values.get("wording", ""),
        decided_on=dates.get("decided_on"),
        date_stated=values.get("date_stated", ""),
        meeting_on=dates.get("meeting_on") or _get_meeting_date(values["source"]),
        minute_number=_parse_minute_number(values.get("minute_number", "")),
        source=values["source"],
        source_label=values.get(SOURCE_LABEL, ""),
    )


def _validate_cells(values: dict[str, str]) -> list[str]:
    errors = [values[ERROR]] if ERROR in values else []
    for name in filter(values.get, HEADINGS):
        if is_error_value(values[name]):
            errors.append(
                ErrorDetail(f"{name}: “{values[name]}” is a spreadsheet error. Enter the value.", code="error_value")
            )
        elif CONTROL_CHARACTER.search(values[name]):
            errors.append(
                ErrorDetail(f"{name}: The cell contains control characters. Type it again.", code="invalid_character")
            )
    return errors


def _save_row(row: Row, *, by: Actor) -> bool:
    """Save the row and return whether it was new. Raises ActionError if it conflicts with an existing decision."""
    title = normalise_text(row.title)
    # Earlier imports stored the title, source and minute number exactly as they were typed.
    existing = (
        Decision.records.exclude_replaced()
        .filter(basis=Basis.IMPORTED, body=row.body, current__decided_on=row.decided_on)
        .filter(source__in=[row.source, row.source_label or row.source])
        .alias(plain_title=Replace("title", Value(NO_BREAK_SPACE), Value(" ")))
        .filter(plain_title__in=[title, unicodedata.normalize("NFD", title)])
    )
    for decision in existing.filter(minute_number__in=[row.minute_number, f"{row.minute_number}.0"]):
        if (decision.outcome, decision.wording.split()) == (row.outcome, row.wording.split()):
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


def _match_key(name: str) -> str:
    """Ignore case, spacing and punctuation, which change when a name is retyped or pasted."""
    return normalise_heading(re.sub("['‘’`]", "", name).replace("&", " and "))


def _find_body(name: str) -> Body | None:
    if body := registers.find_body(name):
        return body
    key = _match_key(name)
    bodies = list(Body.objects.all())
    matches = [body for body in bodies if _match_key(body.name) == key] or [
        body for body in bodies if key in map(_match_key, body.folded_former_names)
    ]
    return matches[0] if len(matches) == 1 else None


def _parse_minute_number(text: str) -> str:
    text = unicodedata.normalize("NFKC", text)
    return f"{float(text):.15g}" if FORMATTED_NUMBER.fullmatch(text) else text


def _parse_outcome(text: str) -> Outcome | None:
    # "Approved?" is not an outcome, so only a full stop is ignored.
    folded = " ".join(re.split(r"[\s_-]+", text.casefold().removesuffix(".")))
    return next((outcome for outcome in RESOLVABLE if folded == outcome.label.casefold()), None)


def _find_edition(document: str, edition: str) -> Edition | None:
    editions = Edition.objects.filter(document__title__iexact=document) | Edition.objects.filter(
        document__slug=document
    )
    if exact := (editions.filter(title__iexact=edition) | editions.filter(slug=edition)).first():
        return exact
    matches = [
        candidate
        for candidate in Edition.objects.select_related("document")
        if (_match_key(candidate.document.title), _match_key(candidate.title))
        == (_match_key(document), _match_key(edition))
    ]
    return matches[0] if len(matches) == 1 else None

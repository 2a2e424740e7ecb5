"""Read plan actions from a CSV file or Excel workbook and compare them with a year's plan. Nothing is saved here."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import islice
from typing import IO, Any

from django.core.exceptions import ValidationError
from django.db.models import DateField, Field, TextField
from django.utils.text import Truncator, capfirst

from governance.models import Person, PlanAction, PlanYear, Priority
from governance.plan import selectors, validators
from signpost.errors import ErrorDetail
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.cells import CONTROL_CHARACTER, is_error_value
from signpost.tables.dates import MONTH_FIRST_WARNING, DateParser, date_parser
from signpost.tables.headings import normalise_heading
from signpost.tables.reader import Row, Table, open_table

FIELDS = {field.name: field for field in PlanAction._meta.fields}
# The first heading of each column is the one in the template.
HEADINGS = {
    "priority": ("Priority", "Priority number", "Priority no"),
    "title": ("Action", "Title", "Action title"),
    "description": ("Description", "Details", "Action description"),
    "owner": ("Owner", "Action owner", "Lead"),
    "owner_title": ("Responsible post or team", "Responsible post", "Post", "Team", "Owner title"),
    "due_on": ("Due date", "Due", "Due on", "Deadline", "Target date"),
    **{name: (str(capfirst(FIELDS[name].verbose_name)),) for name in PlanAction.DETAIL_FIELDS},
}
REQUIRED = ("priority", "title", "due_on")
FIELD_BY_COLUMN = {
    key: name
    for name, headings in HEADINGS.items()
    for column in map(normalise_heading, headings)
    for key in (column, column.replace("_", ""))
}
PRIORITY_NUMBER = re.compile(r"(?:priority |p)?(\d{1,4})(?:\.0+)?(?:[.:)]?|[.:)]? (?:[-–] )?(?P<title>.+))")


@dataclass(frozen=True, slots=True)
class ImportedAction:
    """A valid row. `values` leaves out empty cells, so they do not clear an existing action's fields."""

    line: int
    priority: Priority
    values: dict[str, Any]
    existing: PlanAction | None

    @property
    def changes(self) -> dict[str, Any]:
        return {name: value for name, value in self.values.items() if getattr(self.existing, name, None) != value}

    @property
    def details(self) -> list[tuple[str, str]]:
        return PlanAction(**self.values).details

    @property
    def outcome(self) -> str:
        if self.existing is None:
            return "new"
        return "changed" if self.changes else "unchanged"

    @property
    def changed_headings(self) -> list[str]:
        return [HEADINGS[name][0] for name in self.changes]


@dataclass(slots=True)
class Preview:
    """The result of reading a file. Any error stops the whole import. Warnings name what was not read."""

    actions: list[ImportedAction] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    @property
    def summary(self) -> str:
        outcomes = [action.outcome for action in self.actions]
        return ", ".join(f"{outcomes.count(outcome)} {outcome}" for outcome in ("new", "changed", "unchanged"))


def read_actions(file: IO[bytes], year: PlanYear) -> Preview:
    """Match rows to existing actions by priority and title. Raises UnreadableInputError if no row can be trusted."""
    with open_table(file, expected=FIELD_BY_COLUMN) as table:
        positions = _find_columns(table)
        rows = list(islice(table, limits.MAX_PLAN_IMPORT_ROWS + 1))
    if len(rows) > limits.MAX_PLAN_IMPORT_ROWS:
        raise UnreadableInputError(
            f"The file has more than {limits.MAX_PLAN_IMPORT_ROWS:,} rows. Split it.", code="too_many_rows"
        )
    if not rows:
        raise UnreadableInputError("The file has headings but no actions.", code="no_rows")
    dates = [(row.line, row.cells[positions["due_on"]]) for row in rows]
    reader = _RowReader(year, positions, date_parser(dates, from_workbook=table.is_workbook))
    reader.preview.warnings += table.describe_ignored(positions.values())
    if reader.parse_date.month_first:
        reader.preview.warnings.append(MONTH_FIRST_WARNING)
    for row in rows:
        reader.read(row)
    return reader.preview


def _find_columns(table: Table) -> dict[str, int]:
    positions: dict[str, int] = {}
    for position, column in enumerate(table.columns):
        if name := FIELD_BY_COLUMN.get(column):
            if name in positions:
                raise UnreadableInputError(
                    f"The columns “{table.headings[positions[name]]}” and “{table.headings[position]}” mean the same "
                    "thing. Remove or rename one.",
                    code="repeated_column",
                )
            positions[name] = position
    if missing := [f"“{HEADINGS[name][0]}”" for name in REQUIRED if name not in positions]:
        raise UnreadableInputError(
            f"These columns are missing: {', '.join(missing)}. Use the template’s headings.", code="missing_columns"
        )
    return positions


def _match_key(text: str) -> str:
    """Ignore case, spacing and punctuation, which change when text is retyped or pasted."""
    return normalise_heading(text) or text


def _quote(text: str) -> str:
    return f"“{Truncator(text).chars(60)}”"


def _index_people(people: Iterable[Person]) -> dict[str, list[Person]]:
    index = defaultdict(list)
    for person in people:
        index[_match_key(person.name)].append(person)
        if person.user:
            index[person.user.email.casefold()].append(person)
    return index


class _RowReader:
    def __init__(self, year: PlanYear, positions: dict[str, int], parse_date: DateParser) -> None:
        self.parse_date = parse_date
        self.year, self.positions, self.preview = year, positions, Preview()
        self.priorities = list(selectors.priorities(year))
        self.people = _index_people(Person.objects.select_related("user"))
        self.existing: dict[tuple[int, str], list[PlanAction]] = defaultdict(list)
        for action in selectors.actions().filter(priority__year=year).select_related("owner"):
            self.existing[action.priority_id, _match_key(action.title)].append(action)
        self.first_lines: dict[tuple[int, str], int] = {}

    def read(self, row: Row) -> None:
        values = {}
        errors: list[str] = []
        for name, position in self.positions.items():
            try:
                if (value := self._parse(name, row.cells[position], row.line)) is not None:
                    values[name] = value
            except ValueError as error:
                errors.append(ErrorDetail(f"Line {row.line}, {HEADINGS[name][0]}: {error}", code="invalid_cell"))
        if errors:
            self.preview.errors += errors
            return
        priority = values.pop("priority")
        key = priority.pk, _match_key(values["title"])
        if (first := self.first_lines.setdefault(key, row.line)) != row.line:
            self.preview.errors.append(
                ErrorDetail(f"Line {row.line} repeats the action on line {first}.", code="duplicate_row")
            )
        elif len(self.existing[key]) > 1:
            self.preview.errors.append(
                ErrorDetail(
                    f"Line {row.line} matches more than one action in the plan. Rename one of them.",
                    code="ambiguous_row",
                )
            )
        else:
            existing = next(iter(self.existing[key]), None)
            self.preview.actions.append(ImportedAction(row.line, priority, values, existing))

    def _parse(self, name: str, cell: str, line: int) -> Any:
        """Return the cell's value, or None to leave the field alone. Raises ValueError."""
        lines = [" ".join(each.split()) for each in unicodedata.normalize("NFC", cell).splitlines()]
        text = "\n".join(lines) if isinstance(FIELDS[name], TextField) else " ".join(filter(None, lines))
        if not text:
            if name in REQUIRED:
                raise ValueError("Enter a value.")
            return None
        if is_error_value(text):
            raise ValueError(f"{_quote(text)} is a spreadsheet error. Enter the value.")
        if CONTROL_CHARACTER.search(text):
            raise ValueError("The cell contains control characters. Type it again.")
        match name:
            case "priority":
                return self._find_priority(text)
            case "owner":
                return self._find_owner(text, line)
            case "due_on":
                due_on = self.parse_date(text)
                if errors := validators.validate_due_date(due_on, self.year):
                    raise ValueError(f"{_quote(text)} is outside the plan’s year. {errors[0]}")
                return due_on
        return self._clean(FIELDS[name], text)

    def _clean(self, column: Field, text: str) -> Any:
        """Return the value for a model field. A choice is given by its label. Raises ValueError."""
        if isinstance(column, DateField):
            return self.parse_date(text)
        if column.choices:
            for value, label in column.flatchoices:
                if _match_key(str(label)) == _match_key(text):
                    return value
            raise ValueError(f"Use one of these: {', '.join(str(label) for _, label in column.flatchoices)}.")
        if column.max_length and len(text) > column.max_length:
            raise ValueError(f"Use {column.max_length} characters or fewer.")
        try:
            return column.clean(text, None)
        except ValidationError as error:
            raise ValueError(" ".join(error.messages)) from error

    def _find_priority(self, text: str) -> Priority:
        numbered = PRIORITY_NUMBER.fullmatch(text.casefold())
        for priority in self.priorities:
            title = _match_key(priority.title)
            if numbered and int(numbered[1]) == priority.number and _match_key(numbered["title"] or title) == title:
                return priority
        titled = [priority for priority in self.priorities if _match_key(priority.title) == _match_key(text)]
        if len(titled) == 1:
            return titled[0]
        numbers = ", ".join(str(priority.number) for priority in self.priorities)
        advice = f"Use one of these numbers: {numbers}." if numbers else "Add the priorities first."
        raise ValueError(f"{_quote(text)} is not a priority in this plan. {advice}")

    def _find_owner(self, text: str, line: int) -> Person | None:
        matches = self.people.get(text.casefold() if "@" in text else _match_key(text), [])
        if len(matches) == 1:
            return matches[0]
        problem = "matches more than one person" if matches else "is not in the list of people"
        self.preview.warnings.append(f"Line {line}: the owner {_quote(text)} {problem}, and is ignored.")
        return None

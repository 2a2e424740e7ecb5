"""Read each row of a tracker, and match it to the action that it updates."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from itertools import combinations

from governance.models import PlanAction, PlanYear
from governance.models.delivery.due_dates import Due, format_due
from governance.plan import selectors
from governance.plan.imports import cells
from governance.plan.imports.cells import match_key, quote, read_timescale, suggest_timescale
from governance.plan.imports.colour_key import read_key
from governance.plan.imports.colours import apply_colours
from governance.plan.imports.columns import (
    FIELDS,
    LABELS,
    find_hidden_columns,
    guess_columns,
    guess_sheets,
    validate_columns,
)
from governance.plan.imports.layout import TrackerRow, find_actions
from governance.plan.imports.leads import LeadReader
from governance.plan.imports.preview import ImportedAction, Preview
from governance.plan.imports.priorities import PriorityMatcher
from signpost.errors import ErrorDetail, error_codes
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.dates import MONTH_FIRST_WARNING, date_parser
from signpost.tables.sheets import Sheet


def read_actions(
    sheets: list[Sheet],
    year: PlanYear,
    *,
    sheet_names: list[str] | None = None,
    columns: Mapping[str, str] | None = None,
    answers: dict[str, str] | None = None,
) -> Preview:
    """The sheets to read and their columns are guessed unless given. `year` may be unsaved. Raises UnreadableInputError."""
    chosen = [sheet for sheet in sheets if sheet.name in sheet_names] if sheet_names else guess_sheets(sheets)
    columns = columns or guess_columns(chosen)
    if errors := validate_columns(chosen, columns):
        raise UnreadableInputError("\n".join(errors), code=error_codes(errors)[0])
    if sum(len(sheet.rows) for sheet in chosen) > limits.MAX_PLAN_IMPORT_ROWS:
        message = f"The file has more than {limits.MAX_PLAN_IMPORT_ROWS:,} rows. Split it."
        raise UnreadableInputError(message, code="too_many_rows")
    preview = Preview(answers or {})
    preview.skipped += [f"The sheet “{sheet.name}”" for sheet in sheets if sheet not in chosen]
    hidden = find_hidden_columns(chosen)
    preview.skipped += [
        f"The {'hidden ' if heading in hidden else ''}column “{heading}”"
        for heading, name in columns.items()
        if not name
    ]
    rows = [
        row for sheet in chosen for row in find_actions(sheet, columns, preview.skipped, is_only_sheet=len(chosen) == 1)
    ]
    if not rows:
        raise UnreadableInputError("The file has no actions.", code="no_rows")
    existing = list(selectors.actions().filter(priority__year=year.pk).select_related("owner", "priority"))
    priorities = PriorityMatcher(year, existing, preview).match(rows)
    preview.actions = [ImportedAction(row, priorities[row.place]) for row in rows if row.place in priorities]
    _complete_references(preview)
    unmatched = _match_actions(preview, existing, _find_hidden_titles(chosen, columns))
    _warn_of_references(preview, unmatched)
    reader = _RowReader(year, rows, preview, from_workbook=bool(chosen[0].name))
    for action in preview.actions:
        reader.read(action)
    apply_colours(preview, read_key(sheets))
    return preview


def _complete_references(preview: Preview) -> None:
    """Numbers that start again in each priority become 1.1, 2.1 and so on."""
    actions = [action for action in preview.actions if action.row.cells.get("own_reference")]
    references = [action.row.cells["own_reference"] for action in actions]
    if all(map(str.isdecimal, references)) and len(set(references)) < len(references):
        for action, reference in zip(actions, references, strict=True):
            action.row.cells["own_reference"] = f"{action.priority.number}.{reference}"


def _warn_of_references(preview: Preview, unmatched: list[PlanAction]) -> None:
    counts = Counter(filter(None, (action.row.cells.get("own_reference") for action in preview.actions)))
    counts.update(action.reference for action in unmatched)
    if repeated := [reference for reference, count in counts.items() if count > 1]:
        preview.warnings.append(f"These references are used more than once: {', '.join(repeated)}.")


def _find_hidden_titles(sheets: list[Sheet], columns: Mapping[str, str]) -> set[str]:
    hidden = (cell for sheet in sheets for row in sheet.rows if row.is_hidden for cell in row.cells.items())
    return {match_key(cells.shorten_title(text)) for heading, text in hidden if columns.get(heading) == "title"}


def _match_actions(preview: Preview, existing: list[PlanAction], hidden_titles: set[str]) -> list[PlanAction]:
    """Match within a priority, by title and then by reference, because inserting a row renumbers those below it.

    Return the existing actions that no row matches, hidden or not.
    """
    by_title = defaultdict(list)
    for existing_action in existing:
        by_title[existing_action.priority.number, match_key(existing_action.title)].append(existing_action)
    rows_by_title = defaultdict(list)
    for action in preview.actions:
        if title := action.row.cells["title"]:
            rows_by_title[action.priority.number, match_key(cells.shorten_title(title))].append(action)
    for key, namesakes in rows_by_title.items():
        preview.errors += _validate_own_references(namesakes) or _match_namesakes(namesakes, by_title[key])
    unmatched = [
        candidate for (_, title), group in by_title.items() if title not in hidden_titles for candidate in group
    ]
    for action in preview.actions:
        if not action.existing and (reference := action.row.cells.get("own_reference")):
            same = [
                candidate
                for candidate in unmatched
                if (candidate.priority_id, candidate.own_reference) == (action.priority.pk, reference)
            ]
            if len(same) == 1:
                action.existing = same[0]
                unmatched.remove(same[0])
    if unmatched:
        names = ", ".join(f"{candidate.reference} {quote(candidate.title)}" for candidate in unmatched)
        preview.warnings.append(f"These actions are not in the file, and stay in the plan: {names}.")
    return unmatched


def _get_reference(action: ImportedAction) -> str:
    return action.row.cells.get("own_reference", "")


def _validate_own_references(namesakes: list[ImportedAction]) -> list[str]:
    """Rows with one title need their own references, or the next import could not tell them apart."""
    for first, action in combinations(namesakes, 2):
        references = {_get_reference(first), _get_reference(action)} - {""}
        if len(references) < 2:
            repeat = f"{action.row.place} repeats the action on {first.row.place.replace('Line ', 'line ')}."
            message = f"{repeat} Give each its own reference, or remove or reword one."
            return [ErrorDetail(message, code="duplicate_row")]
    return []


def _match_namesakes(rows: list[ImportedAction], candidates: list[PlanAction]) -> list[str]:
    """Pair rows with the existing actions of the same title, and take those out of `candidates`."""
    by_reference = {candidate.reference: candidate for candidate in candidates}
    is_renumbered = len(rows) == len(candidates) and set(map(_get_reference, rows)) != set(by_reference)
    candidates.sort(key=lambda candidate: candidate.number)
    for action in rows:
        action.existing = candidates[0] if is_renumbered else by_reference.get(_get_reference(action))
        if action.existing:
            candidates.remove(action.existing)
    left_over = [action for action in rows if not action.existing]
    if left_over and candidates:
        message = f"{left_over[0].row.place} shares its title with other actions. Give it its reference from the plan."
        return [ErrorDetail(message, code="ambiguous_row")]
    return []


class _RowReader:
    def __init__(self, year: PlanYear, rows: list[TrackerRow], preview: Preview, *, from_workbook: bool) -> None:
        self.year = year
        self.preview = preview
        self.leads = LeadReader()
        self.parse_date = date_parser(((row.line, row.cells["due_on"]) for row in rows), from_workbook=from_workbook)
        if self.parse_date.month_first:
            preview.warnings.append(MONTH_FIRST_WARNING)

    def read(self, action: ImportedAction) -> None:
        for name, label in LABELS.items():
            if name in action.row.cells:
                try:
                    self._read_cell(action, name, cells.clean_text(action.row.cells[name]))
                except ValueError as error:
                    message = f"{action.row.place}, {label}: {error}"
                    self.preview.errors.append(ErrorDetail(message, code="invalid_cell"))

    def _read_cell(self, action: ImportedAction, name: str, text: str) -> None:
        """Raises ValueError."""
        match name:
            case "title":
                if not text:
                    raise ValueError("Enter a value.")
                self._set(action, name, title := cells.shorten_title(text))
                if title != text:
                    self._set(action, "description", text)
            case "description":
                self._set(action, name, f"{action.values.get(name, '')}\n\n{text}".strip())
            case "due_on":
                if text or not action.existing or name in action.row.crossed_out:
                    action.values |= self._read_due(action)._asdict()
            case "owner" | "owner_title":
                self._read_lead(action, name, text)
            case "status":
                self._read_status(action, text)
            case "progress":
                action.progress = text
            case _:
                self._set(action, name, text)

    def _set(self, action: ImportedAction, name: str, text: str) -> None:
        if text:
            action.values[name] = cells.clean_value(FIELDS[name], text, self.parse_date)

    def _read_due(self, action: ImportedAction) -> Due:
        row = action.row
        existing = action.existing
        label = f"{row.place}: due date for {quote(row.cells['title'])}"
        if "due_on" in row.crossed_out:
            problem = "The date in the file is crossed out. Enter the new date or period."
            if answer := self.preview.ask(label, problem):
                return read_timescale(answer, self.year)
            raise ValueError(problem)
        try:
            return read_timescale(row.cells["due_on"], self.year, self.parse_date)
        except ValueError as error:
            text = row.cells["due_on"]
            settled = format_due(existing.due_on, existing.due_period) if existing else ""
            if text:
                answer = self._ask_about_timescale(text, str(error), settled)
            else:
                answer = self.preview.ask(label, str(error), settled)
            if answer:
                return read_timescale(answer, self.year)
            raise

    def _ask_about_timescale(self, text: str, problem: str, settled: str) -> str:
        """Ask once for all the rows with this timescale. Actions that already have different dates keep them."""
        label = f"Due date for every action marked {quote(text)}"
        if settled:
            label += f" that is now due {settled}"
        key = f"timescale {cells.match_key(text)} {settled}"
        return self.preview.ask(label, problem, settled or suggest_timescale(text), key=key)

    def _read_lead(self, action: ImportedAction, name: str, text: str) -> None:
        owner, post, is_unsure = self.leads.read(text)
        if owner:
            action.values.setdefault("owner", owner)
        if is_unsure and action.existing and action.existing.owner_title == text:
            post = text
        elif is_unsure and name == "owner" and action.row.cells.get("owner_title"):
            self.preview.skipped.append(f"{action.row.place} has an owner who was not recognised: {quote(text)}")
        elif is_unsure:
            post = self.preview.ask(
                f"Post or team for “{' '.join(text.split())}” (optional)",
                "This may include a person’s name, so the public will see only what is in this box.",
                post,
            )
        self._set(action, "owner_title", post)

    def _read_status(self, action: ImportedAction, text: str) -> None:
        if not text or cells.read_colour(text):
            return  # left for `apply_colours`
        action.status = cells.read_status(text)
        if not action.status:
            self.preview.skipped.append(f"{action.row.place}: only its status, {quote(text)}, which is not clear")

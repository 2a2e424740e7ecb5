"""Read each row of a tracker, and match it to the action that it updates."""

import re
from collections import Counter, defaultdict
from collections.abc import Mapping
from itertools import combinations

from governance.models import Person, PlanAction, PlanYear, Priority
from governance.models.delivery.due_dates import Due, format_due
from governance.plan import selectors, validators
from governance.plan.imports import cells
from governance.plan.imports.cells import clean_text, match_key, quote, read_timescale, suggest_timescale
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
from governance.plan.imports.layout import NUMBER_WORDS, PRIORITY_WORD, SPELT_NUMBER, TrackerRow, find_actions
from governance.plan.imports.preview import ImportedAction, Preview
from signpost.errors import ErrorDetail, error_codes
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.dates import MONTH_FIRST_WARNING, date_parser
from signpost.tables.sheets import Sheet

# A number is part of the title in "0 - 25 pathway" and "20 week timescales".
_REST_OF_RANGE = r" ?(?:[-–]|to) ?\d\d? "
_UNIT = r"[ -](?:week|year|month|day|plus)s?\b"
_NUMBERED = re.compile(
    rf"(?:{PRIORITY_WORD} ?)?0?(?P<number>[1-9]\d{{0,3}})(?:\.0+)?"
    rf"(?!{_REST_OF_RANGE}|{_UNIT}|\.\d)(?:$|[\s.:)–—-]+(?P<title>.*))",
    re.IGNORECASE,
)
_LEADING_NUMBER = re.compile(r"[a-z]{0,3} ?([1-9]\d?)\.\d", re.IGNORECASE)
_LEAD_SEPARATOR = re.compile(r"[,;:/()<>\n]| [-–—] ")
# Text is taken for a post only if it has no other words. A list of names could never be complete.
_POST_WORDS = frozenset(
    """
    a and for in of on s the to with
    acting assistant associate chief corporate deputy designated executive interim joint operational principal senior
    strategic adviser advisor analyst chair commissioner consultant coordinator co ordinator director head headteacher
    lead leader manager nurse officer paediatrician partner practitioner psychologist teacher therapist worker
    authority board cabinet college council department forum group hub member network office panel partnership
    programme project provider service team trust unit workstream governor staff
    ap asc camhs cyp dass dco dcs dmo dsco ehc ehcp ep hr icb la nhs pcf pfa semh sen senco send sendco sendiass slt
    access admission adult adulthood advice advisory all alternative area assessment attendance autism break business
    capital care career carer casework child children clinical commissioning communication community data development
    digital disabilities disability disabled early education educational employment engagement families family finance
    health help housing improvement inclusion information insight integrated intelligence language learning local
    medical mental need neurodevelopmental nursing occupational offer outreach parent participation people performance
    place planning policy post preparation preparing primary production provision psychology public quality assurance
    review safeguarding school secondary sensory short skill social special specialist speech statutory strategy
    sufficiency support therapies therapy training transformation transition transport travel virtual visiting
    wellbeing workforce year young youth
    """.split()  # noqa: SIM905 (easier to read than a list)
)
# An initial and a surname, such as "S Head", can be made of those words.
_INITIAL = re.compile(r"[A-Z]\b")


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


class LeadReader:
    """Separate the people in the Lead column, who are never published, from the posts, which are."""

    def __init__(self) -> None:
        self.people: dict[str, set[Person]] = defaultdict(set)
        for person in Person.objects.select_related("user"):
            for text in filter(None, (person.name, person.email, person.user.email if person.user else "")):
                self.people[_key(text)].add(person)

    def read(self, text: str) -> tuple[Person | None, str, bool]:
        """Return the one known person in the text, its posts, and whether any of it was not recognised."""
        parts = (
            [text]
            if _key(text) in self.people
            else [part.strip() for part in _LEAD_SEPARATOR.split(text) if part.strip()]
        )
        people = {person for part in parts for person in self.people.get(_key(part), ())}
        owner = people.pop() if len(people) == 1 else None
        posts = [part for part in parts if _is_post(part) and _key(part) not in self.people]
        if posts == parts:
            return None, ", ".join(filter(None, text.splitlines())), False
        is_unsure = any(part not in posts and not (owner and _key(part) in self.people) for part in parts)
        # Beside a name, one word could be the surname: "Young, Sam".
        return owner, ", ".join(post for post in posts if " " in post or not post.istitle()), is_unsure


def _key(text: str) -> str:
    return text.casefold() if "@" in text else match_key(text)


def _is_post(text: str) -> bool:
    words = re.findall(r"[^\W\d_]+", text.casefold())
    return (
        bool(words) and not _INITIAL.match(text) and all({word, word.removesuffix("s")} & _POST_WORDS for word in words)
    )


class PriorityMatcher:
    def __init__(self, year: PlanYear, actions: list[PlanAction], preview: Preview) -> None:
        self.year = year
        self.actions = actions
        self.preview = preview
        self.priorities = list(selectors.priorities(year)) if year.pk else []

    def match(self, rows: list[TrackerRow]) -> dict[str, Priority]:
        """Return the priority for each row's `place`, leaving out those that have an error."""
        groups = defaultdict(list)
        for row in rows:
            groups[_split(row.priority) if row.priority else (_number_in_reference(row), "")].append(row)
        named = {match_key(title) for _, title in groups}
        matched: dict[str, Priority] = {}
        # The fullest names go first, so that "2" and "Workforce" both find "2. Workforce".
        for number, title in sorted(groups, key=lambda name: (not name[1], not name[0])):
            group = groups[number, title]
            try:
                priority = self._find_or_add(number, clean_text(title), group, named)
            except ValueError as error:
                self.preview.errors.append(ErrorDetail(f"{group[0].place}, Priority: {error}", code="invalid_cell"))
                continue
            matched |= {row.place: priority for row in group}
            if strays := [row for row in group if _number_in_reference(row) not in {0, priority.number}]:
                references = ", ".join(row.cells["own_reference"] for row in strays)
                self.preview.warnings.append(f"Check that these belong under priority {priority.number}: {references}.")
        return matched

    def _find_or_add(self, number: int, title: str, rows: list[TrackerRow], named: set[str]) -> Priority:
        by_number = {priority.number: priority for priority in self.priorities}
        if not title and number in by_number:
            return by_number[number]
        title = title or self.preview.ask(
            f"Title of priority {number}" if number else "Priority for the actions that have none",
            "The file does not give one.",
        )
        if not any(map(str.isalpha, title)):
            raise ValueError(f"{quote(title)} is not a priority’s number or title." if title else "Enter its title.")
        priority = next(
            (priority for priority in self.priorities if match_key(priority.title) == match_key(title)), None
        )
        if priority and number in {0, priority.number}:
            return priority
        if not priority and (priority := self._find_renamed(number, rows, named)):
            self.preview.warnings.append(f"“{priority}” is renamed “{title}”.")
            priority.title = title
        elif other := priority or by_number.get(number):
            raise ValueError(f"{quote(rows[0].priority)} does not match “{other}”. Correct the file or the plan.")
        else:
            number = number or _number_in_reference(rows[0])
            if not number or number in by_number:
                number = max(by_number, default=0) + 1
            priority = Priority(year=self.year, number=number, title=title)
            self.priorities.append(priority)
        if errors := validators.validate_fields(priority):
            raise ValueError(errors[0])
        self.preview.priorities.append(priority)
        return priority

    def _find_renamed(self, number: int, rows: list[TrackerRow], named: set[str]) -> Priority | None:
        """Return a priority that the file does not name, if it already has most of these actions."""
        titles = {match_key(row.cells["title"]) for row in rows}
        for priority in self.priorities:
            shared = titles & {match_key(action.title) for action in self.actions if action.priority_id == priority.pk}
            if (
                number in {0, priority.number}
                and match_key(priority.title) not in named
                and len(shared) * 2 >= len(titles)
            ):
                return priority
        return None


def _split(text: str) -> tuple[int, str]:
    """Return a priority's number, or 0, and its title."""
    text = SPELT_NUMBER.sub(lambda match: str(NUMBER_WORDS.index(match[1].casefold()) + 1), " ".join(text.split()))
    if numbered := _NUMBERED.fullmatch(text):
        return int(numbered["number"]), numbered["title"] or ""
    return 0, re.sub(rf"^{PRIORITY_WORD}(?: [a-z])? ?[:.–—-] ", "", text, flags=re.IGNORECASE)


def _number_in_reference(row: TrackerRow) -> int:
    match = _LEADING_NUMBER.match(row.cells.get("own_reference", ""))
    return int(match[1]) if match else 0

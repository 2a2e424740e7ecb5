"""Match the priorities that a tracker names to the plan's, and prepare the new ones."""

import re
from collections import defaultdict

from governance.models import PlanAction, PlanYear, Priority
from governance.plan import selectors, validators
from governance.plan.imports.cells import clean_text, match_key, quote
from governance.plan.imports.layout import NUMBER_WORDS, PRIORITY_WORD, SPELT_NUMBER, TrackerRow
from governance.plan.imports.preview import Preview
from signpost.errors import ErrorDetail

# A number is part of the title in "0 - 25 pathway" and "20 week timescales".
_REST_OF_RANGE = r" ?(?:[-–]|to) ?\d\d? "
_UNIT = r"[ -](?:week|year|month|day|plus)s?\b"
NUMBERED = re.compile(
    rf"(?:{PRIORITY_WORD} ?)?0?(?P<number>[1-9]\d{{0,3}})(?:\.0+)?"
    rf"(?!{_REST_OF_RANGE}|{_UNIT}|\.\d)(?:$|[\s.:)–—-]+(?P<title>.*))",
    re.IGNORECASE,
)
LEADING_NUMBER = re.compile(r"[a-z]{0,3} ?([1-9]\d?)\.\d", re.IGNORECASE)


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
    if numbered := NUMBERED.fullmatch(text):
        return int(numbered["number"]), numbered["title"] or ""
    return 0, re.sub(rf"^{PRIORITY_WORD}(?: [a-z])? ?[:.–—-] ", "", text, flags=re.IGNORECASE)


def _number_in_reference(row: TrackerRow) -> int:
    match = LEADING_NUMBER.match(row.cells.get("own_reference", ""))
    return int(match[1]) if match else 0

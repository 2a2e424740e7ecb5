"""The tracker's rows joined to what is late, for the page, its export and a meeting's brief."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet

from governance.models import Body, Edition
from governance.overview.tracker.late import Kind, LateItem, list_late_items
from governance.overview.tracker.presenters import Row, list_rows
from governance.states import EditionState

# A document with more late plan actions than this has them folded.
_MAX_UNFOLDED_ACTIONS = 3


@dataclass(frozen=True, slots=True)
class Entry:
    """A document's row, and everything about it that is late."""

    row: Row
    items: list[LateItem]

    @property
    def days_late(self) -> int:
        return max((item.days for item in self.items), default=0)

    @property
    def step_text(self) -> str:
        """The step's title. "No action is needed" would contradict a late item."""
        if self.items and not self.row.step.waits_for:
            return ""
        return self.row.step.title

    @property
    def actions(self) -> list[LateItem]:
        return [item for item in self.items if item.kind == Kind.ACTION]

    @property
    def is_folded(self) -> bool:
        return len(self.actions) > _MAX_UNFOLDED_ACTIONS

    @property
    def listed(self) -> list[LateItem]:
        """The other items under the row. If only the step is late, the row already describes it."""
        if [item.kind for item in self.items] == [Kind.STEP]:
            return []
        return [item for item in self.items if item.kind != Kind.ACTION]


@dataclass(frozen=True, slots=True)
class Overview:
    entries: list[Entry]
    # The late items that belong to none of those documents.
    others: list[LateItem]

    @property
    def late_items(self) -> list[LateItem]:
        of_documents = [item for entry in self.entries for item in entry.items]
        return sorted([*of_documents, *self.others], key=lambda item: -item.days)

    @property
    def count_text(self) -> str:
        count = len(self.late_items)
        if count == 0:
            return "Nothing is late"
        return "1 thing is late" if count == 1 else f"{count} things are late"

    @property
    def has_exempt(self) -> bool:
        return any(entry.row.is_exempt for entry in self.entries) or any(item.is_exempt for item in self.late_items)


def list_board_editions(board: Body) -> QuerySet[Edition]:
    """Return the editions that the board oversees, or that were submitted to it."""
    return Edition.objects.filter(Q(document__overseen_by=board) | Q(passages__submissions__body=board))


def build_overview(user: Any, today: date, board: Body | None = None) -> Overview:
    rows = list_rows(user, today)
    if board:
        in_force = list_board_editions(board).filter(state=EditionState.IN_FORCE)
        document_ids = set(in_force.values_list("document", flat=True))
        rows = [row for row in rows if board.pk in row.boards or row.document.pk in document_ids]
    by_document: dict[int, list[LateItem]] = {row.document.pk: [] for row in rows}
    others = []
    for item in list_late_items(user, today):
        if item.edition and item.edition.document_id in by_document:
            by_document[item.edition.document_id].append(item)
        elif board is None or board.pk in item.boards:
            others.append(item)

    entries = []
    for row in rows:
        items = by_document[row.document.pk]
        entries.append(Entry(row, [*_find_late_step(row, items), *items]))
    entries.sort(key=lambda entry: -entry.days_late)
    return Overview(entries, others)


def _find_late_step(row: Row, items: list[LateItem]) -> Iterator[LateItem]:
    """Yield the row's step if it is late, unless it took its due date from one of the items and so would count twice."""
    is_listed = any(item.days == row.days_late and item.kind in (Kind.CONDITION, Kind.CONFIRMATION) for item in items)
    if row.days_late and not is_listed:
        who = ", ".join(filter(None, [row.names, row.step.waits_for]))
        yield LateItem(
            kind=Kind.STEP,
            what=row.step.title,
            who=who,
            role=row.step.waits_for,
            days=row.days_late,
            url=row.url,
            edition=row.edition,
            is_exempt=row.is_exempt,
        )

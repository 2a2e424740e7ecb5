"""The table of a plan's actions: its rows, its filters and its Excel sheet.

The rows take a fixed number of queries. They are filtered and sorted once loaded, so neither can reveal redacted text.
"""

from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils import timezone
from django.utils.text import Truncator
from wagtail.admin.ui.tables import Column, Table

from governance.core.redaction.permissions import rights_of
from governance.documents import approval_status
from governance.models import Person, PlanAction, PlanYear, SubmittedUpdate
from governance.models.hiding.reader import as_the_public
from governance.plan import selectors
from governance.plan.exports import plan_workbook
from governance.plan.measures import ByPriority, describe_caveat
from governance.plan.progress import ALREADY_COMPLETED, STANDING_LABELS, ActionProgress, PriorityProgress
from governance.plan.rounds import selectors as rounds
from governance.plan.rounds.items import Item, State
from governance.ui.fields import set_choices
from signpost.exports.to_xlsx import Cell, Row, Worksheet

WITHDRAWN = "withdrawn"
COMPLETED_EARLIER = "completed_earlier"
STATUSES = STANDING_LABELS | {COMPLETED_EARLIER: ALREADY_COMPLETED, WITHDRAWN: "Withdrawn"}
FLAGS = {
    "late": "Late",
    "overdue": "Past current due date",
    "carried": "Carried over",
    "waiting": "Waiting for review",
    "returned": "Returned to owner",
    "update_due": "Update due",
}


@dataclass(frozen=True, slots=True)
class ActionRow:
    """An action, with the key in `FLAGS` that says where its next update is, and any update waiting for review."""

    progress: ActionProgress
    reporting: str = ""
    waiting: SubmittedUpdate | None = None

    @property
    def action(self) -> PlanAction:
        return self.progress.action

    @property
    def status(self) -> str:
        if self.progress.is_withdrawn:
            return WITHDRAWN
        return COMPLETED_EARLIER if self.progress.is_completed_earlier else self.progress.standing

    @property
    def status_label(self) -> str:
        return STATUSES[self.status]

    @property
    def reporting_label(self) -> str:
        return FLAGS.get(self.reporting, "")

    @property
    def owner_name(self) -> str:
        return self.action.owner.name if self.action.owner else ""

    @property
    def status_keys(self) -> set[str]:
        """The keys of `STATUSES` and `FLAGS` that apply."""
        keys = {self.status, self.reporting}
        if self.progress.is_late:
            keys.add("late")
        if self.progress.is_past_current_due:
            keys.add("overdue")
        if self.progress.counts_as_carried:
            keys.add("carried")
        return keys


def load_rows(year: PlanYear, plan: list[PriorityProgress]) -> list[ActionRow]:
    """Return every action in the plan's order. Only the version in force is reported on."""
    actions = [progress for priority in plan for progress in priority.all_actions]
    items = rounds.build_items(year, rounds.get_open_round(year), actions)
    is_in_force = selectors.version_in_force(year) == year
    rows = []
    for progress, item in zip(actions, items, strict=True):
        if not (progress.is_counted and is_in_force):
            row = ActionRow(progress)
        elif item.pending and item.pending.state == State.WAITING:
            row = ActionRow(progress, "waiting", item.pending)
        elif item.pending:
            row = ActionRow(progress, "returned")
        elif _is_update_due(item, progress):
            row = ActionRow(progress, "update_due")
        else:
            row = ActionRow(progress)
        rows.append(row)
    return rows


def _is_update_due(item: Item, progress: ActionProgress) -> bool:
    if item.round:
        return item.is_requested and item.is_outstanding
    is_running = item.year.edition.state in approval_status.BEGUN and progress.as_at <= item.year.ends_on
    return is_running and progress.is_update_due


_NO_OWNER = "none"
_INVALID_CHOICE = {"invalid_choice": "That is not in this plan. Choose from the list."}
_SORT_KEYS: dict[str, Callable[[ActionRow], Any]] = {
    "owner": lambda row: (not row.owner_name, row.owner_name.casefold()),
    "due": lambda row: (row.progress.is_ongoing, row.progress.due_on),
    "status": lambda row: list(STATUSES).index(row.status),
    "updated": lambda row: row.progress.latest_update.dated if row.progress.latest_update else date.min,
}


class FilterForm(forms.Form):
    q = forms.CharField(label="Search actions", required=False, max_length=200)
    priority = forms.ChoiceField(required=False, error_messages=_INVALID_CHOICE)
    owner = forms.ChoiceField(required=False, error_messages=_INVALID_CHOICE)
    status = forms.ChoiceField(choices={"": "All"} | STATUSES | FLAGS, required=False, error_messages=_INVALID_CHOICE)

    def __init__(self, data: QueryDict, *, plan: list[PriorityProgress], rows: list[ActionRow]) -> None:
        super().__init__(data)
        self.rows = rows
        self.priorities = {str(progress.priority.pk): progress for progress in plan}
        titles = [(pk, Truncator(str(progress.priority)).chars(70)) for pk, progress in self.priorities.items()]
        set_choices(self, "priority", [("", "All"), *titles])
        set_choices(self, "owner", [("", "All"), (_NO_OWNER, "No owner"), *self._list_owners()])

    @property
    def chosen_priority(self) -> PriorityProgress | None:
        return self.priorities.get(self.data.get("priority", ""))

    def filter_rows(self, *, any_status: bool = False) -> list[ActionRow]:
        """Return the matching rows. An invalid filter matches none."""
        if not self.is_valid():
            return []
        rows = self.rows
        if priority := self.cleaned_data["priority"]:
            rows = [row for row in rows if str(row.action.priority_id) == priority]
        if owner := self.cleaned_data["owner"]:
            rows = [row for row in rows if str(row.action.owner_id or _NO_OWNER) == owner]
        for word in _normalise(self.cleaned_data["q"]).split():
            rows = [row for row in rows if word in _get_search_text(row)]
        status = self.cleaned_data["status"]
        if status and not any_status:
            rows = [row for row in rows if status in row.status_keys]
        return rows

    def count_statuses(self) -> list[tuple[str, str, int]]:
        """Return the key, label and number of rows of each status that the other filters leave."""
        counts = Counter(key for row in self.filter_rows(any_status=True) for key in row.status_keys)
        return [(key, label, counts[key]) for key, label in (STATUSES | FLAGS).items() if counts[key]]

    def _list_owners(self) -> list[tuple[str, str]]:
        owners = {row.action.owner for row in self.rows if row.action.owner}
        # The chosen person stays in the list after their last action is reassigned.
        with suppress(ValueError):
            owners.update(Person.objects.filter(pk=int(self.data.get("owner", ""))))
        return [(str(owner.pk), owner.name) for owner in sorted(owners, key=lambda owner: owner.name.casefold())]


def sort_rows(rows: list[ActionRow], ordering: str) -> list[ActionRow]:
    """Sort by a key of `_SORT_KEYS`, descending after a minus sign. Anything else keeps the plan's order."""
    key = _SORT_KEYS.get(ordering.removeprefix("-"))
    if key is None:
        return rows
    return sorted(rows, key=key, reverse=ordering.startswith("-"))


def _get_search_text(row: ActionRow) -> str:
    action = row.action
    parts = [action.reference, action.title, action.description, action.owner_title, row.owner_name]
    parts += [text for _, text in action.details]
    if update := row.progress.latest_update:
        parts.append(update.text)
    return _normalise(" ".join(parts))


def _normalise(text: str) -> str:
    return text.casefold().replace("’", "'")


COLUMNS = [
    Column("action"),
    Column("owner", sort_key="owner"),
    Column("due_date", sort_key="due"),
    Column("status", sort_key="status"),
    Column("latest_update", sort_key="updated"),
]


def present_table(
    filters: FilterForm, rows: list[ActionRow], ordering: str, by_priority: ByPriority | None = None
) -> dict[str, Any]:
    is_sorted = ordering.removeprefix("-") in _SORT_KEYS
    return {
        "filters": filters,
        "rows": rows,
        "is_sorted": is_sorted,
        "groups": [(None, "", rows)] if is_sorted else _group_by_priority(filters, rows, by_priority or {}),
        "table": Table(COLUMNS, rows, base_url="", ordering=ordering),
    }


def _group_by_priority(
    filters: FilterForm, rows: list[ActionRow], by_priority: ByPriority
) -> list[tuple[PriorityProgress, str, list[ActionRow]]]:
    """An unfiltered table also shows the priorities that have no actions yet."""
    groups = []
    for group in filters.priorities.values():
        own_rows = [row for row in rows if row.action.priority_id == group.priority.pk]
        if own_rows or not filters.has_changed():
            groups.append((group, describe_caveat(group, by_priority), own_rows))
    return groups


_SHEET_COLUMNS = {
    "Ref": 9,
    "Priority": 24,
    "Action": 36,
    "Responsible post or team": 22,
    "Responsible organisation": 20,
    "Due date": 19,
    "Timescale": 18,
    "Late": 11,
    "Status": 17,
    "Latest update": 50,
    "Updated": 19,
    "Next update": 19,
    "Owner (sends updates)": 22,
}


def export_rows(year: PlanYear, shown: list[ActionRow]) -> tuple[str, bytes]:
    """Return the file's name and content. Files are forwarded, so the rows are reloaded with the public's redactions."""
    # The public redactor leaves people alone, so take a redacted member's notice from the rights of an outsider.
    notices = rights_of(frozenset()).wholly
    with as_the_public():
        year = PlanYear.objects.get(pk=year.pk)
        public = {row.action.pk: row for row in load_rows(year, selectors.priorities_with_latest_progress(year))}
        cells = [_list_cells(public[row.action.pk], notices) for row in shown if row.action.pk in public]
        subtitle = plan_workbook.describe_position(year)
        if len(cells) < len(public):
            subtitle += f" Filtered to {len(cells)} of {len(public)} actions."
        sheet = Worksheet("Actions", _SHEET_COLUMNS, cells, "No actions match.")
        name, content = plan_workbook.build_file(str(year), subtitle, [sheet])
    return name.replace(".xlsx", f"-actions-{timezone.localdate()}.xlsx"), content


def _list_cells(row: ActionRow, notices: dict[str, str]) -> Row:
    action = row.action
    progress = row.progress
    update = progress.latest_update
    return [
        action.reference,
        str(action.priority),
        action.title,
        action.owner_title,
        action.organisation,
        None if progress.is_ongoing else progress.due_on,
        progress.due_text if progress.due.due_period else "",
        "Yes" if progress.is_late else "No",
        Cell(row.status_label, plan_workbook.get_status_fill(row.status)),
        update.text if update else progress.earlier_note,
        update.dated if update else None,
        row.reporting_label,
        notices.get(f"person:{action.owner_id}", row.owner_name),
    ]

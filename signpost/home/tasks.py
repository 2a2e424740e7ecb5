"""A user's tasks, which the admin home page and the weekly email both show."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from enum import Enum
from typing import Any

from django.db.models import Model
from django.http import HttpRequest
from django.utils import timezone
from wagtail import hooks
from wagtail.admin.ui.components import Component

# Features register their tasks with `signpost.features.add_tasks()`.
TASKS_HOOK = "register_tasks"
# In a longer list, housekeeping is collapsed if there is anything more pressing.
SHORT_LIST = 6


class Group(Enum):
    # Only a legal deadline, a safeguarding matter, or late work that holds someone else up.
    URGENT = "Urgent"
    LATE = "Late"
    DUE_SOON = "Due soon"
    HOUSEKEEPING = "Housekeeping"


@dataclass(frozen=True, slots=True)
class TaskRow:
    """One task. Its `title` is emailed, so anything private belongs in `context`."""

    group: Group
    title: str
    context: str
    button: str
    url: str
    when: str = ""
    due_on: date | None = None
    # Set this if the work is late but has no one deadline, such as a count of overdue listings.
    is_overdue: bool = False
    # The context is left out of emails unless this is set.
    can_email_context: bool = False
    # The governance record, which an email names if it is not exempt or redacted.
    subject: Model | None = None
    # The day since which a task with no deadline has been waiting.
    since: date | None = None
    # Tasks with the same title share a line. Set this to name the line if their titles differ.
    kind: str = ""
    # The set-up list has the same step, and replaces this task on the home page and in the weekly email until it is finished.
    is_set_up_step: bool = False

    def is_late(self, today: date) -> bool:
        is_past_deadline = self.due_on is not None and self.due_on < today
        return self.group == Group.LATE or self.is_overdue or is_past_deadline

    def get_group(self, today: date) -> Group:
        """Return the group that it is shown in. Late work that is not urgent is under "Late"."""
        if self.group != Group.URGENT and self.is_late(today):
            return Group.LATE
        return self.group


@dataclass(frozen=True, slots=True)
class TaskLine:
    """A group's tasks of one kind."""

    kind: str
    rows: list[TaskRow]

    @property
    def title(self) -> str:
        if len(self.rows) == 1:
            return self.rows[0].title
        return f"{self.kind} ({len(self.rows)})"


def group_tasks(rows: Iterable[TaskRow], today: date) -> dict[Group, list[TaskLine]]:
    """Return the lines of each group that has any, oldest first. Tasks with no date come last."""
    kinds: dict[Group, dict[str, list[TaskRow]]] = {group: {} for group in Group}
    for row in sorted(rows, key=lambda row: row.due_on or row.since or date.max):
        kinds[row.get_group(today)].setdefault(row.kind or row.title, []).append(row)
    groups = {}
    for group, rows_by_kind in kinds.items():
        if rows_by_kind:
            groups[group] = [TaskLine(kind, same_kind) for kind, same_kind in rows_by_kind.items()]
    return groups


def get_tasks(user: Any) -> list[TaskRow]:
    """Return the user's tasks from every app."""
    return [row for get_rows in hooks.get_hooks(TASKS_HOOK) for row in get_rows(user)]


class TasksPanel(Component):
    name = "tasks"
    order = 30
    template_name = "signpost/tasks_panel.html"

    def __init__(self, rows: list[TaskRow]) -> None:
        self.rows = rows

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        grouped = group_tasks(self.rows, timezone.localdate())
        is_long = sum(len(lines) for lines in grouped.values()) > SHORT_LIST
        groups: list[dict[str, Any]] = []
        for group, lines in grouped.items():
            is_collapsed = group == Group.HOUSEKEEPING and bool(groups) and is_long
            count = sum(len(line.rows) for line in lines)
            groups.append({"label": group.value, "count": count, "lines": lines, "is_collapsed": is_collapsed})
        return {"groups": groups}


def add_panel(request: HttpRequest, panels: list[Component]) -> None:
    panels.append(TasksPanel(get_tasks(request.user)))

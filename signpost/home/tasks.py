"""A user's tasks, which the admin home page and the weekly email both show."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from enum import Enum
from typing import Any

from django.db.models import Model
from django.http import HttpRequest
from wagtail import hooks
from wagtail.admin.ui.components import Component

# Each function registered under this name takes a user, and returns or yields their `TaskRow`s.
TASKS_HOOK = "register_tasks"
# In a longer list, housekeeping is collapsed if there is anything more pressing.
SHORT_LIST = 6


class Group(Enum):
    URGENT = "Urgent"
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

    def is_late(self, today: date) -> bool:
        return self.is_overdue or (self.due_on is not None and self.due_on < today)


def get_tasks(user: Any) -> list[TaskRow]:
    """Return the user's tasks from every app."""
    return [row for get_rows in hooks.get_hooks(TASKS_HOOK) for row in get_rows(user)]


class TasksPanel(Component):
    name = "tasks"
    order = 30
    template_name = "signpost/tasks_panel.html"

    def __init__(self) -> None:
        self.rows: list[TaskRow] = []

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        groups: list[dict[str, Any]] = []
        for group in Group:
            rows = [row for row in self.rows if row.group == group]
            is_collapsed = group == Group.HOUSEKEEPING and bool(groups) and len(self.rows) > SHORT_LIST
            if rows:
                groups.append({"label": group.value, "rows": rows, "is_collapsed": is_collapsed})
        return {"groups": groups}


def add_panel(request: HttpRequest, panels: list[Component]) -> None:
    add_tasks(panels, get_tasks(request.user))


def add_tasks(panels: list[Component], rows: Iterable[TaskRow]) -> None:
    """Add rows to the home page alone. The first call creates the panel."""
    panel = next((each for each in panels if isinstance(each, TasksPanel)), None)
    if panel is None:
        panel = TasksPanel()
        panels.append(panel)
    panel.rows.extend(rows)

"""Build the tasks that a feature adds to the admin home page and the weekly email."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.template.defaultfilters import pluralize

from signpost import settable_clock
from signpost.admin_menu import has_permission
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow

# Takes today's date. Everyone who is shown a feature's tasks sees the same ones.
TaskFinder = Callable[[date], Iterable[TaskRow]]
_is_editor = has_permission("localoffer.change_service")


def build_task(
    group: Group, title: str, context: str, button: str, url: str, *, is_set_up_step: bool = False
) -> TaskRow:
    """Return a task whose `context` is emailed, so it must hold nothing private."""
    return TaskRow(group, title, context, button, url, can_email_context=True, is_set_up_step=is_set_up_step)


def describe_count(count: int, noun: str, description: str) -> str:
    """Return a phrase such as "5 listings overdue for a check"."""
    return f"{count:,} {noun}{pluralize(count)} {description}"


def cache_tasks(find_tasks: TaskFinder) -> TaskFinder:
    """Cache a generator's tasks until the tables that it counts change."""
    return cache_until_changed(lambda today: tuple(find_tasks(today)))


@dataclass(frozen=True)
class SharedTasks:
    """Tasks that are the same for every user who passes `shown_if`, in the form that `features.add_tasks()` takes."""

    find_tasks: TaskFinder
    shown_if: Callable[[Any], bool] = _is_editor

    def __call__(self, user: Any) -> Iterable[TaskRow]:
        return self.find_tasks(settable_clock.today()) if self.shown_if(user) else []

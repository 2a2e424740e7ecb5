"""Adapters for the home page's tasks, and for recognising the governance admin's forms."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.contrib.auth.models import PermissionsMixin
from django.http import HttpRequest
from wagtail.admin.ui.components import Component

from cms.accounts import home_task as accounts_task
from cms.compat.members import OldConstructor
from cms.links import home_task as links_task
from governance.admin.dashboard import base
from localoffer.admin.dashboard import Line, find_lines
from signpost.home.tasks import add_tasks


class Task(base.Task, metaclass=OldConstructor):
    """Also accepts `title` under its earlier name, `sentence`."""

    def __new__(cls, *args: Any, **kwargs: Any) -> Any:
        if "sentence" in kwargs:
            kwargs["title"] = kwargs.pop("sentence")
        return base.Task(*args, **kwargs)


def add_role_tasks(request: HttpRequest, panels: list[Component]) -> None:
    add_tasks(panels, accounts_task.get_tasks(request.user))


def add_links_task(request: HttpRequest, panels: list[Component]) -> None:
    add_tasks(panels, links_task.get_tasks(request.user))


def is_governance_post(request: HttpRequest) -> bool:
    match = request.resolver_match
    if request.method != "POST" or match is None or not match.namespaces:
        return False
    return "governance_admin" in match.namespaces or match.func.__module__.startswith("governance.admin.")


def get_task_lines(user: PermissionsMixin, *, today: date) -> Iterator[Line]:
    """Yield the outstanding tasks that `user` has permission to do."""
    for line in find_lines(user, today):
        yield line[1:]

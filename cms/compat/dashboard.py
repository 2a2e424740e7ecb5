"""Adapters for the governance admin: an officer's task, and recognising its forms."""

from typing import Any

from django.http import HttpRequest

from cms.compat.members import OldConstructor
from governance.admin.dashboard import base


class Task(base.Task, metaclass=OldConstructor):
    """Also accepts `title` under its earlier name, `sentence`."""

    def __new__(cls, *args: Any, **kwargs: Any) -> Any:
        if "sentence" in kwargs:
            kwargs["title"] = kwargs.pop("sentence")
        return base.Task(*args, **kwargs)


def is_governance_post(request: HttpRequest) -> bool:
    match = request.resolver_match
    if request.method != "POST" or match is None or not match.namespaces:
        return False
    return "governance_admin" in match.namespaces or match.func.__module__.startswith("governance.admin.")

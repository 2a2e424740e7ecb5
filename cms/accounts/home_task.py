"""The administrator's task to give a post holder the role that they lack."""

from collections.abc import Iterator
from typing import Any

from django.urls import reverse

from cms.accounts.permissions import can_change_roles
from governance.bodies.access import list_missing_roles
from signpost.home.tasks import Group, TaskRow


def get_tasks(user: Any) -> Iterator[TaskRow]:
    if not user.has_perm("cms.change_user"):
        return
    for problem in list_missing_roles():
        account = problem.person.user
        if account and can_change_roles(user, account):
            title = f"Give {problem.person} the {problem.role} role"
            context = f"They have been appointed, but {account.email} cannot open the screens for the post"
            url = reverse("wagtailusers_users:edit", args=[account.pk])
            yield TaskRow(Group.URGENT, title, context, "Edit roles", url)

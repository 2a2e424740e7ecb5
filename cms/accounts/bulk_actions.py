"""Wagtail's bulk actions on users, with the same limits and audit history as the edit form."""

from typing import Any

from django.contrib.auth.models import Group
from wagtail.users.views import bulk_actions

from cms.accounts.audit import set_active, track_changes
from cms.accounts.monitoring import combine_emails
from cms.accounts.permissions import can_change_roles, can_manage
from cms.models import User


class AssignRoleBulkAction(bulk_actions.AssignRoleBulkAction):
    def check_perm(self, obj: User) -> bool:
        return can_change_roles(self.request.user, obj)

    def get_execution_context(self) -> dict[str, Any]:
        return {**super().get_execution_context(), "user": self.request.user}

    @classmethod
    def execute_action(cls, objects: list[User], *, role: Group, user: User, **kwargs: Any) -> tuple[int, int]:
        with combine_emails():
            for account in objects:
                with track_changes(account, by=user):
                    account.groups.add(role)
        return len(objects), 0


class SetActiveStateBulkAction(bulk_actions.SetActiveStateBulkAction):
    def check_perm(self, obj: User) -> bool:
        return can_manage(self.request.user, obj)

    @classmethod
    def execute_action(cls, objects: list[User], *, mark_as_active: bool, user: User, **kwargs: Any) -> tuple[int, int]:
        with combine_emails():
            for account in objects:
                set_active(account, is_active=mark_as_active, by=user)
        return len(objects), 0


BULK_ACTIONS = (AssignRoleBulkAction, SetActiveStateBulkAction)

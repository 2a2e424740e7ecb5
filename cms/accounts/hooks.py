"""Register the tasks, log actions, bulk actions and menu entries for accounts."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from wagtail import hooks

from cms.accounts import audit, home_tasks
from cms.accounts.admin import BULK_ACTIONS
from signpost import features

hooks.register("register_log_actions", audit.register_log_actions)
# Before routine tasks, because a post holder cannot work without their role.
features.add_tasks(home_tasks.get_tasks, order=-1)

for action in BULK_ACTIONS:
    # The last action registered under a name wins, so these replace Wagtail's.
    hooks.register("register_bulk_action", action, order=1)


@hooks.register("register_account_menu_item")
def two_factor_menu_item(request: HttpRequest) -> dict[str, Any]:
    return {
        "url": reverse("mfa_index"),
        "label": "Two-factor authentication",
        "help_text": (
            "Use an authenticator app as well as your password, and save recovery codes in case you lose your phone."
        ),
    }


@hooks.register("register_account_menu_item")
def change_email(request: HttpRequest) -> dict[str, Any]:
    return {
        "url": reverse("account_email"),
        "label": "Change your email address",
        "help_text": "We will send a confirmation link to the new address.",
    }

"""Decide who can use the set-up list and set up the boards."""

from typing import Any

from cms.accounts.permissions import is_new_site
from cms.models import User
from governance.approvals.prior_approvals.permissions import get_led_bodies
from governance.models import Person, Route
from signpost.errors import ErrorDetail


def validate_board_set_up(user: User) -> list[str]:
    if not user.is_superuser:
        return [ErrorDetail("Only a superuser can set up the boards.", code="not_superuser")]
    if Route.objects.exists() or not is_new_site():
        message = "The boards have already been set up. A clerk can edit them and their approval routes."
        return [ErrorDetail(message, code="already_set_up")]
    return []


def is_lead_officer(user: Any) -> bool:
    return get_led_bodies(Person.objects.filter(user=user).first()).exists()


def can_finish_list(user: Any) -> bool:
    return bool(user.has_perm("localoffer.change_service") or user.has_perm("cms.change_sitesettings"))


def can_read_list(user: Any) -> bool:
    return can_finish_list(user) or is_lead_officer(user)

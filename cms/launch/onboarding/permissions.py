"""Decide who can set up boards and add people to them.

Clerks maintain a body's members and officers. A new site has no clerk, so a superuser can do it too until the
first decision is confirmed.
"""

from typing import Any

from cms.accounts.permissions import SET_UP, is_new_site
from cms.models import User
from governance.approvals.prior_approvals.permissions import get_led_bodies
from governance.bodies.actions import base
from governance.core.ledger.actors import Actor
from governance.exceptions import ActionError
from governance.models import Body, Person, Route
from signpost.errors import ErrorDetail


def validate_board_set_up(user: User) -> list[str]:
    if not user.is_superuser:
        return [ErrorDetail("Only a superuser can set up the boards.", code="not_superuser")]
    if Route.objects.exists() or not is_new_site():
        message = "The boards have already been set up. A clerk can edit them and their approval routes."
        return [ErrorDetail(message, code="already_set_up")]
    return []


def validate_adding_people(user: User, body: Body | None = None) -> list[str]:
    if user.is_superuser and is_new_site():
        return []
    person = Person.objects.filter(user=user).first()
    if person is None:
        return [ErrorDetail("Only a clerk can add members and officers.", code="not_clerk")]
    return base.validate_register_access(by=person, body=body)


def validate_appointing_officers(user: User) -> list[str]:
    """Allow only superusers. An Administrator could otherwise invite a second account of their own to read exempt items."""
    if user.is_superuser:
        return []
    return [ErrorDetail("Only a superuser can make or end these appointments.", code="not_superuser")]


def is_lead_officer(user: Any) -> bool:
    return get_led_bodies(Person.objects.filter(user=user).first()).exists()


def can_finish_list(user: Any) -> bool:
    return bool(user.has_perm("localoffer.change_service") or user.has_perm("cms.change_sitesettings"))


def can_read_list(user: Any) -> bool:
    return can_finish_list(user) or is_lead_officer(user)


def get_actor(user: User, body: Body) -> Actor:
    """Return who the audit trail names for changes to the body's people. Raises ActionError if `user` cannot make them."""
    if errors := validate_adding_people(user, body):
        raise ActionError(errors)
    return SET_UP if user.is_superuser and is_new_site() else Person.objects.get(user=user)

"""Decide who can add people to boards.

Clerks maintain a body's members and officers. A new site has no clerk, so a superuser can do it too until the
first decision is confirmed.
"""

from cms.accounts.permissions import SET_UP, is_new_site
from cms.models import User
from governance.bodies.actions import base
from governance.core.ledger.actors import Actor
from governance.exceptions import ActionError
from governance.models import Body, Person
from signpost.errors import ErrorDetail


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


def get_actor(user: User, body: Body) -> Actor:
    """Return who the audit trail names for changes to the body's people. Raises ActionError if `user` cannot make them."""
    if errors := validate_adding_people(user, body):
        raise ActionError(errors)
    return SET_UP if user.is_superuser and is_new_site() else Person.objects.get(user=user)

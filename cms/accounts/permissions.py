"""Limits on what an Administrator can do to an account."""

from cms.models import User
from governance.core.ledger.actors import System
from governance.models import Decision

# The actor for what a superuser does in a clerk's place on a new site.
SET_UP = System("set-up")


def is_new_site() -> bool:
    return not Decision.records.filter(confirmation__isnull=False).exists()


def can_manage(actor: User, account: User) -> bool:
    """Only a superuser manages a superuser's account."""
    return actor.has_perm("cms.change_user") and (actor.is_superuser or not account.is_superuser)


def can_change_roles(actor: User, account: User) -> bool:
    """Administrators cannot change their own roles."""
    return can_manage(actor, account) and (actor.is_superuser or actor.pk != account.pk)

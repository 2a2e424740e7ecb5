"""Limits on what an Administrator can do to an account."""

from cms.models import User


def can_manage(actor: User, account: User) -> bool:
    """Only a superuser manages a superuser's account."""
    return actor.has_perm("cms.change_user") and (actor.is_superuser or not account.is_superuser)


def can_change_roles(actor: User, account: User) -> bool:
    """Administrators cannot change their own roles."""
    return can_manage(actor, account) and (actor.is_superuser or actor.pk != account.pk)

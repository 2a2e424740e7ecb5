"""Permission checks for the directory."""

from typing import Any

from django.contrib.auth.backends import ModelBackend
from django.contrib.auth.base_user import AbstractBaseUser
from django.db.models import QuerySet


def users_with_permission(codename: str) -> QuerySet[Any]:
    """Return the active users with this `localoffer` permission, directly or through a group."""
    # This is what `User.objects.with_perm()` calls; the project's user manager does not inherit that method.
    return ModelBackend().with_perm(f"localoffer.{codename}")


def has_active_permission(person: AbstractBaseUser | None, codename: str) -> bool:
    """Return whether `person` is still active and has the permission."""
    return person is not None and users_with_permission(codename).filter(pk=person.pk).exists()

"""Who may do something in the directory."""

from typing import Any

from django.contrib.auth.backends import ModelBackend
from django.contrib.auth.base_user import AbstractBaseUser
from django.db.models import QuerySet


def who_may(codename: str) -> QuerySet[Any]:
    """The accounts in use that hold this permission of the directory, by a role or by themselves."""
    # This is what `User.objects.with_perm()` calls; the project's user manager does not inherit that method.
    return ModelBackend().with_perm(f"localoffer.{codename}")


def still_may(person: AbstractBaseUser | None, codename: str) -> bool:
    """Whether `person`, who was named for this work, can do it: not where their account is closed, or its role gone."""
    return person is not None and who_may(codename).filter(pk=person.pk).exists()

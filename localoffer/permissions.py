"""Who may do something in the directory."""

from typing import Any

from django.contrib.auth import get_user_model
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import Permission
from django.db.models import Q, QuerySet


def who_may(codename: str) -> QuerySet[Any]:
    """The accounts in use that hold this permission of the directory, by a role or by themselves."""
    may = Permission.objects.filter(content_type__app_label="localoffer", codename=codename)
    held = Q(groups__permissions__in=may) | Q(user_permissions__in=may) | Q(is_superuser=True)
    return get_user_model()._default_manager.filter(held, is_active=True).distinct()


def still_may(person: AbstractBaseUser | None, codename: str) -> bool:
    """Whether `person`, who was named for this work, can do it: not where their account is closed, or its role gone."""
    return person is not None and who_may(codename).filter(pk=person.pk).exists()

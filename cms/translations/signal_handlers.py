"""Rules for locales and translated pages that hold in the admin, in its API and in code."""

from typing import Any

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import Model
from django.db.models.signals import post_save, pre_save
from wagtail.models import GroupPagePermission, Locale

from cms.models import HomePage, StrategiesPage
from cms.translations.selectors import is_english
from cms.translations.versions.publishing import take_down_private_versions
from governance.documents.pages import GovernedPage
from governance.models import LedgerEntry


def connect() -> None:
    pre_save.connect(_refuse_governed_translation)
    pre_save.connect(_keep_english_locale, sender=Locale)
    post_save.connect(_copy_home_permissions, sender=HomePage)
    post_save.connect(_check_versions_after_commit, sender=LedgerEntry)


def _refuse_governed_translation(instance: Model, raw: bool, **kwargs: Any) -> None:
    is_new = isinstance(instance, GovernedPage | StrategiesPage) and instance.pk is None and not raw
    if is_new and not is_english(instance):
        raise PermissionDenied("A governed document cannot be translated. Add a standard page instead.")


def _keep_english_locale(instance: Locale, **kwargs: Any) -> None:
    english = Locale.objects.filter(pk=instance.pk, language_code=settings.LANGUAGE_CODE)
    if instance.language_code != settings.LANGUAGE_CODE and english.exists():
        raise PermissionDenied("The English locale cannot be changed to another language.")


def _copy_home_permissions(instance: HomePage, created: bool, raw: bool, **kwargs: Any) -> None:
    """Give editors the same access to a language's pages, which are beside the English home page and not below it."""
    if created and instance.alias_of_id and not raw:
        for grant in GroupPagePermission.objects.filter(page=instance.alias_of_id):
            GroupPagePermission.objects.get_or_create(group=grant.group, page=instance, permission=grant.permission)


def _check_versions_after_commit(**kwargs: Any) -> None:
    """Every change that can make a text private writes a ledger entry, sometimes before the change is complete."""
    transaction.on_commit(take_down_private_versions, robust=True)

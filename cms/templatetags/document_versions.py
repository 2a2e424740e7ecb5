"""Filters for the admin screens that offer or edit an Easy Read or translation."""

from typing import Any

from django import template

from cms.translations.versions.permissions import can_add
from cms.translations.versions.public_text import find_public_text
from governance.models import Edition

register = template.Library()


@register.filter
def can_add_version(user: Any, edition: Edition) -> bool:
    return can_add(user, edition.pk)


@register.filter
def has_public_text(edition: Edition) -> bool:
    return find_public_text(edition.pk) is not None

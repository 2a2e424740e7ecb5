"""Let the governance screens offer an Easy Read or translation to those who can add one."""

from typing import Any

from django import template

from cms.translations.versions.permissions import can_add
from governance.models import Edition

register = template.Library()


@register.filter
def can_add_version(user: Any, edition: Edition) -> bool:
    return can_add(user, edition.pk)

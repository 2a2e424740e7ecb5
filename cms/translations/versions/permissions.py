"""Editors and a document's lead officer can add its Easy Reads and translations."""

from typing import Any

from cms.models.document_versions import get_led_edition_ids


def is_editor(user: Any) -> bool:
    return bool(user.has_perm("simple_translation.submit_translation"))


def can_add(user: Any, edition_id: int) -> bool:
    return is_editor(user) or edition_id in get_led_edition_ids(user)

"""Identify the wording of a guide, so that a check belongs to the text that was read."""

import hashlib
from collections.abc import Iterator
from html import unescape
from typing import Any

from django.utils.html import strip_tags

from localoffer.models import GuidePage


def digest_wording(guide: GuidePage) -> str:
    """Hash what a family reads. Markup, spacing and block IDs are left out, because saving a page rewrites them."""
    values = [guide.title, guide.summary]
    for child in guide.body:
        if child.block_type != "editor_note":
            values.append(child.block.get_prep_value(child.value))
    words = "".join(_iter_text(values)).split()
    return hashlib.sha256("".join(words).encode()).hexdigest()


def _iter_text(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        # Sorted, because PostgreSQL does not keep the order of keys.
        yield from _iter_text([value[key] for key in sorted(value) if key != "id"])
    elif isinstance(value, list):
        for item in value:
            yield from _iter_text(item)
    elif value:
        yield unescape(strip_tags(str(value)))

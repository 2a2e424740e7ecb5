"""The block that shows a shared contact."""

from collections.abc import Iterator
from operator import itemgetter
from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe
from wagtail import blocks

from localoffer.models import SharedContact
from localoffer.shared_contacts.presenters import build_box
from localoffer.shared_contacts.selectors import get_names

HELP = "Add or change a contact under Settings > Directory settings > Shared contacts."


def _get_choices() -> list[tuple[str, str]]:
    return sorted(get_names().items(), key=itemgetter(1))


class SharedContactBlock(blocks.ChoiceBlock):
    """Stores a key rather than a row, because a page can show a standard contact that nobody has entered yet."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(choices=_get_choices, search_index=False, help_text=HELP, **kwargs)

    def render_basic(self, value: str, context: Any = None) -> SafeString:
        box = build_box(value)
        if not box:
            return SafeString()
        return mark_safe(render_to_string("blocks/shared_contact.html", box))  # noqa: S308 (autoescaped)

    def extract_references(self, value: str) -> Iterator[tuple[type[SharedContact], str, str, str]]:
        if value:
            yield SharedContact, value, "", ""

    class Meta:
        group = "Live data"
        icon = "mail"
        description = "A team’s contact details, entered once and kept the same on every page."

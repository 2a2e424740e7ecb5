"""The base of a register: a list viewset with no add or edit."""

from functools import cached_property
from typing import Any

from django.utils import timezone

from governance.core.permissions import get_clerked_bodies
from governance.models import Person
from governance.ui.buttons import registry as action_registry
from governance.ui.ledger_views import LedgerViewSet
from governance.ui.record_urls import get_record_url
from signpost.screens.action_view import Crumb


class RegisterViewSet(LedgerViewSet):
    """`export_headings` names the columns of both the list and its exports."""

    # Its heading on the Registers page. A register with none needs its own menu entry.
    section = ""
    add_path = None
    edit_path = None
    list_filter: list[str] = []
    # Sorting by a redacted column would hint at its text.
    is_sortable = False
    index_template_name = "governance/admin/ui/register.html"

    @cached_property
    def list_display(self) -> list[str]:
        return list(self.export_headings)

    @cached_property
    def list_export(self) -> list[str]:
        return list(self.export_headings)

    def is_in_use(self) -> bool:
        """Return false to leave it off the Registers page, because this council has no use for it."""
        return True

    def get_export_filename(self) -> str:
        slug = self.url_prefix.rpartition("/")[2]
        return f"{slug}-{timezone.localdate()}"

    def get_row_url(self, row: Any, by: Person | None) -> str:
        return get_record_url(row)


def get_body_buttons(name: str, by: Person) -> list[Crumb]:
    """Return a button for the clerk's action `name` at each body where `by` can run it."""
    buttons = []
    for body in get_clerked_bodies(by):
        for action in action_registry.get_available("body", body, by, names=[name]):
            buttons.append((f"{action.label}: {body}", action.url))
    return buttons

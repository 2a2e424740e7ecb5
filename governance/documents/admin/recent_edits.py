"""Keep discarded drafts out of "Your most recent edits", which does not ask the page permission policy."""

from typing import Any

from django.http import HttpRequest
from wagtail.admin.ui.components import Component
from wagtail.admin.views.home import RecentEditsPanel

from governance.core.redaction.permissions import discarded_pages


class UndiscardedEditsPanel(RecentEditsPanel):
    def get_context_data(self, parent_context: dict[str, Any]) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context_data(parent_context)
        context["last_edits"] = [(at, page) for at, page in context["last_edits"] if page.pk not in discarded_pages()]
        return context


def replace_recent_edits_panel(request: HttpRequest, panels: list[Component]) -> None:
    for position, panel in enumerate(panels):
        if isinstance(panel, RecentEditsPanel):
            panels[position] = UndiscardedEditsPanel()

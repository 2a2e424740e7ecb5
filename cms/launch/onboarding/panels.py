"""The way to the set-up list from the admin home page."""

from typing import Any

from wagtail.admin.ui.components import Component

from cms.accounts.permissions import is_new_site
from cms.launch.onboarding import completion
from cms.launch.onboarding.council.selectors import get_council_step
from cms.launch.onboarding.permissions import can_finish_list, is_lead_officer
from signpost.home.tasks import TasksPanel


class SetUpPanel(Component):
    name = "set-up"
    order = 10
    template_name = "wagtailadmin/onboarding/panel.html"

    def get_context_data(self, parent_context: Any) -> dict[str, Any]:
        # Missing urgent numbers or a missing safeguarding mailbox must not wait for someone to open the list.
        council = get_council_step(parent_context["request"])
        return {"steps": [council] if council.can_open and not council.is_done else []}


def add_panels(request: Any, panels: list[Component]) -> None:
    """Show the list until it is finished, in place of the tasks that it repeats."""
    if not _is_setting_up(request.user):
        return
    panels.append(SetUpPanel())
    for panel in panels:
        if isinstance(panel, TasksPanel):
            panel.rows = [row for row in panel.rows if not row.is_set_up_step]


def _is_setting_up(user: Any) -> bool:
    """A lead officer cannot finish the list, so it leaves their home page when the first decision is confirmed."""
    if completion.is_finished():
        return False
    return can_finish_list(user) or (is_lead_officer(user) and is_new_site())

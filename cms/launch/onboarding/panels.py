"""Lead to the set-up list from the admin home page and the weekly email, in place of the tasks that it repeats."""

from typing import Any

from django.urls import reverse
from wagtail.admin.ui.components import Component

from cms.accounts.permissions import is_new_site
from cms.launch.onboarding import actions
from cms.launch.onboarding.permissions import can_finish_list, is_lead_officer
from cms.launch.onboarding.steps import get_council_step
from signpost.home.tasks import Group, TaskRow, TasksPanel


class SetUpPanel(Component):
    name = "set-up"
    order = 10
    template_name = "wagtailadmin/onboarding/panel.html"

    def get_context_data(self, parent_context: Any) -> dict[str, Any]:
        # Missing urgent numbers or a missing safeguarding mailbox must not wait for someone to open the list.
        council = get_council_step(parent_context["request"])
        return {"steps": [council] if council.can_open and not council.is_done else []}


def add_panels(request: Any, panels: list[Component]) -> None:
    if not _is_setting_up(request.user):
        return
    panels.append(SetUpPanel())
    for panel in panels:
        if isinstance(panel, TasksPanel):
            panel.rows = [row for row in panel.rows if not row.is_set_up_step]


def replace_emailed_tasks(user: Any, tasks: list[TaskRow]) -> None:
    """An email has no panel, so one task stands for them. It names any that are urgent or late, such as helplines."""
    steps = [task for task in tasks if task.is_set_up_step]
    if not steps or not _is_setting_up(user):
        return
    pressing = [step.title for step in steps if step.group in (Group.URGENT, Group.LATE)]
    group = Group.URGENT if pressing else Group.DUE_SOON
    context = "; ".join(pressing)
    url = reverse("onboarding:launch")
    tasks[:] = [task for task in tasks if not task.is_set_up_step]
    tasks.append(
        TaskRow(group, "Finish setting up your site", context, "Open the set-up list", url, can_email_context=True)
    )


def _is_setting_up(user: Any) -> bool:
    """A lead officer cannot finish the list, so it leaves their home page when the first decision is confirmed."""
    if actions.is_finished():
        return False
    return can_finish_list(user) or (is_lead_officer(user) and is_new_site())

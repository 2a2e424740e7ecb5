"""Site-wide warnings on the admin home page, and changes to Wagtail's own panels."""

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest
from wagtail.admin.ui.components import Component
from wagtail.admin.views.home import (
    LockedPagesPanel,
    RecentEditsPanel,
    UserObjectsInWorkflowModerationPanel,
    WorkflowObjectsToModeratePanel,
)
from wagtail.models import Page
from wagtail.permissions import policy_registry

from cms.models.operations import has_launched
from search.crisis import checks as crisis_checks
from search.models import CrisisContact
from signpost import settable_clock

_AUTHOR_PANELS = (LockedPagesPanel, RecentEditsPanel)
_WORKFLOW_PANELS = (UserObjectsInWorkflowModerationPanel, WorkflowObjectsToModeratePanel)


class CrisisContactsWarning(Component):
    name = "crisis-contacts-warning"
    order = 0
    template_name = "wagtailadmin/home/crisis_contacts_warning.html"

    def __init__(self, problems: Sequence[str]) -> None:
        self.problems = problems

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        return {"problems": self.problems}


class SuperuserAdvice(Component):
    name = "superuser-advice"
    order = 11
    template_name = "wagtailadmin/home/superuser.html"


def add_superuser_advice(request: Any, panels: list[Component]) -> None:
    if request.user.is_superuser:
        panels.append(SuperuserAdvice())


def add_crisis_contacts_warning(request: HttpRequest, panels: list[Component]) -> None:
    """Warn the people who can confirm the crisis contacts when a live site's check is overdue."""
    if not request.user.has_perm("search.change_crisiscontact") or not has_launched():
        return
    if problems := list(crisis_checks.validate_contacts(CrisisContact.objects.all(), on=settable_clock.today())):
        panels.append(CrisisContactsWarning(problems))


def remove_workflow_panels(request: HttpRequest, panels: list[Component]) -> None:
    """Remove Wagtail's lists of pages in a workflow. Those that need the user are among their tasks."""
    panels[:] = [panel for panel in panels if not isinstance(panel, _WORKFLOW_PANELS)]


def remove_author_panels(request: HttpRequest, panels: list[Component]) -> None:
    """Save the queries for Wagtail's lists of a user's own pages, if the user cannot edit any."""
    if not policy_registry.get_by_type(Page).user_has_any_permission(request.user, {"add", "change"}):
        panels[:] = [panel for panel in panels if not isinstance(panel, _AUTHOR_PANELS)]


def remove_site_summary(request: HttpRequest, items: list[Component]) -> None:
    """Remove Wagtail's counts of pages, images and documents. Counting the documents that an officer may see is slow."""
    items.clear()

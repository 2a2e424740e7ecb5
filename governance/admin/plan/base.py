"""Helpers shared by the action plan's admin views."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin import messages

from governance.admin.base import Crumb
from governance.models import PlanAction, PlanYear, Priority
from governance.plan.actions import content
from governance.plan.permissions import has_active_account

NO_ACCOUNT = (
    "{name} has no active account, so they cannot update this action or be reminded. "
    "Ask an administrator to give them one, or choose another owner."
)


def detail_url(row: PlanYear | content.PlanItem) -> str:
    """Return the admin page that shows a row: its own, or else its parent's."""
    match row:
        case PlanYear():
            return reverse("plan_admin:year", args=[row.pk])
        case Priority():
            return reverse("plan_admin:priority", args=[row.pk])
        case PlanAction():
            return reverse("plan_admin:action", args=[row.pk])
    return detail_url(content.parent_of(row))


def crumbs_to(row: PlanYear | Priority | PlanAction | None = None) -> list[Crumb]:
    """Return the breadcrumbs down to and including a row."""
    if row is None:
        return [("Action plan", reverse("plan_admin:index"))]
    if isinstance(row, PlanYear):
        return [*crumbs_to(), (row.label, detail_url(row))]
    label = f"Priority {row.number}" if isinstance(row, Priority) else f"Action {row.reference}"
    return [*crumbs_to(content.parent_of(row)), (label, detail_url(row))]


def warn_about_owner(request: HttpRequest, save: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap `save` so that it shows a warning if the chosen owner has no active account."""

    def save_and_warn(**values: Any) -> Any:
        saved = save(**values)
        if (owner := values.get("owner")) and not has_active_account(owner):
            messages.warning(request, NO_ACCOUNT.format(name=owner.name))
        return saved

    return save_and_warn

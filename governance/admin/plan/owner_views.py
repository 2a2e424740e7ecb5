"""Action owners' screens. They need no other access to governance."""

from functools import partial
from typing import Any, cast

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe
from wagtail.admin.auth import user_passes_test
from wagtail.admin.ui.components import Component

from governance.admin.base import (
    READ_ONLY_MESSAGE,
    Crumb,
    can_view_governance,
    get_blocking_errors,
    get_current_person,
    render_admin,
)
from governance.admin.form_pages import post_data, process_form
from governance.admin.plan import forms
from governance.admin.plan.navigation import crumbs_to, detail_url
from governance.admin.views.my_papers import ACTIONS
from governance.models import Person, PlanAction, ProgressUpdate
from governance.plan import selectors
from governance.plan.actions import progress as progress_actions

TITLE = "My plan actions"


def can_own_actions(user: Any) -> bool:
    return user.has_perm(ACTIONS) or can_view_governance(user)


class MyActionsPanel(Component):
    """List the user's unfinished actions on the dashboard."""

    name = "my-plan-actions"
    order = 51
    template_name = "governance/admin/plan/my_actions_panel.html"

    def __init__(self, actions: list[selectors.ActionProgress]) -> None:
        self.actions = actions

    def get_context_data(self, parent_context: dict | None) -> dict:
        return {"actions": self.actions, "title": TITLE}


def add_my_actions_panel(request: HttpRequest, panels: list[Component]) -> None:
    if can_own_actions(request.user) and (unfinished := [each for each in _owned(request) if not each.is_complete]):
        panels.append(MyActionsPanel(unfinished))


@user_passes_test(can_own_actions)
@require_safe
def my_actions(request: HttpRequest) -> HttpResponse:
    return render_admin(request, "plan/my_actions", TITLE, actions=_owned(request))


@user_passes_test(can_own_actions)
@require_http_methods(["GET", "HEAD", "POST"])
def update(request: HttpRequest, pk: int) -> HttpResponse:
    action = get_object_or_404(selectors.actions(), pk=pk)
    by, progress = _reporter(request, action), selectors.action_progress(action)
    crumbs, next_url = _navigation(action, by)
    return process_form(
        request,
        forms.ProgressUpdateForm(post_data(request), progress=progress),
        partial(progress_actions.add_update, action=action, by=cast(Person, by)),
        title="Update progress",
        crumbs=crumbs,
        button="Publish update",
        success="Progress update published.",
        next_url=next_url,
        blocking_errors=get_blocking_errors(progress_actions.validate_update, by=by, action=action),
        template="plan/update",
        action=action,
        progress=progress,
    )


@user_passes_test(can_own_actions)
@require_http_methods(["GET", "HEAD", "POST"])
def remove_update(request: HttpRequest, pk: int) -> HttpResponse:
    progress_update = get_object_or_404(ProgressUpdate, pk=pk, is_removed=False)
    by = _reporter(request, progress_update.action)
    crumbs, next_url = _navigation(progress_update.action, by)
    return process_form(
        request,
        forms.RemoveUpdateForm(post_data(request), about=progress_update),
        partial(progress_actions.remove_update, update=progress_update, by=cast(Person, by)),
        title="Remove update",
        crumbs=crumbs,
        button="Remove update",
        success="Progress update removed.",
        next_url=next_url,
        blocking_errors=get_blocking_errors(progress_actions.validate_update, by=by, action=progress_update.action),
    )


def _owned(request: HttpRequest) -> list[selectors.ActionProgress]:
    person = get_current_person(request)
    return selectors.actions_owned_by(person) if person else []


def _reporter(request: HttpRequest, action: PlanAction) -> Person | None:
    """Return the signed-in person. Raises PermissionDenied unless they own the action or may read governance.

    The result is never None for a POST, which is the only time that an action function is called.
    """
    by = get_current_person(request)
    if not can_view_governance(request.user) and (by is None or action.owner_id != by.pk):
        raise PermissionDenied
    if by is None and request.method == "POST":
        raise PermissionDenied(READ_ONLY_MESSAGE)
    return by


def _navigation(action: PlanAction, by: Person | None) -> tuple[list[Crumb], str]:
    """Return the breadcrumbs and the page to go back to."""
    if by and action.owner_id == by.pk:
        url = reverse("plan_admin:my-actions")
        return [(TITLE, url)], url
    return crumbs_to(action), detail_url(action)

"""Action owners' screens. They need no other access to governance."""

from functools import partial
from typing import Any, cast

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe
from wagtail.admin.auth import user_passes_test

from governance.admin.base import (
    READ_ONLY_MESSAGE,
    Crumb,
    can_view_governance,
    get_blocking_errors,
    get_current_person,
    render_admin,
)
from governance.admin.form_pages import post_data, process_form
from governance.admin.meetings.papers.my_papers import ACTIONS
from governance.admin.plan import forms
from governance.admin.plan.navigation import crumbs_to
from governance.admin.rounds import navigation as round_navigation
from governance.admin.rounds.forms import SignedInUpdateForm
from governance.models import Person, PlanAction, ProgressUpdate, ReportingRound
from governance.plan import selectors
from governance.plan.actions import progress as progress_actions
from governance.rounds import permissions
from governance.rounds import selectors as rounds
from governance.rounds.actions.review import validate_owner_can_reply
from governance.rounds.actions.updates import validate_submit
from governance.rounds.items import Item, Subject

TITLE = "My plan actions"


def can_own_actions(user: Any) -> bool:
    return user.has_perm(ACTIONS) or can_view_governance(user)


@user_passes_test(can_own_actions)
@require_safe
def my_actions(request: HttpRequest) -> HttpResponse:
    return render_admin(request, "plan/my_actions", TITLE, actions=_owned(request))


@user_passes_test(can_own_actions)
@require_http_methods(["GET", "HEAD", "POST"])
def update(request: HttpRequest, pk: int) -> HttpResponse:
    action = get_object_or_404(selectors.actions(), pk=pk)
    year = action.priority.year
    by = _reporter(request, action)
    item = rounds.get_item(year, action, rounds.get_open_round(year))
    return process_update(request, item, by, _crumbs(action, by))


@user_passes_test(can_own_actions)
@require_http_methods(["GET", "HEAD", "POST"])
def answer(request: HttpRequest, pk: int, item_key: str) -> HttpResponse:
    """Report on an action or an indicator in one particular round."""
    round = get_object_or_404(ReportingRound, pk=pk)
    subject = rounds.find_subject(round.year, item_key)
    if subject is None:
        raise Http404
    by = _reporter(request, subject)
    crumbs = round_navigation.crumbs_to(round) if can_view_governance(request.user) else _own_crumbs()
    return process_update(request, rounds.get_item(round.year, subject, round), by, crumbs)


def process_update(
    request: HttpRequest, item: Item, by: Person | None, crumbs: list[Crumb], initial: dict[str, Any] | None = None
) -> HttpResponse:
    form = SignedInUpdateForm(post_data(request), item=item, initial=initial)
    errors = get_blocking_errors(validate_submit, by=by, item=item)
    needs_review = by is None or permissions.needs_review(item, by)
    return process_form(
        request,
        form,
        partial(form.submit, by=by),
        title="Update progress",
        crumbs=crumbs,
        button="Send for review" if needs_review else "Publish update",
        success="Update sent for review." if needs_review else "Progress update published.",
        blocking_errors=errors,
        template="plan/update",
        item=item,
        can_report=not errors,
        progress=item.progress,
        needs_review=needs_review,
        can_return=not validate_owner_can_reply(item),
        is_lead=not get_blocking_errors(permissions.validate_lead, by=by, year=item.year),
        unpublished=[(sent, item.describe(sent)) for sent in item.updates[::-1] if sent.state != sent.State.PUBLISHED],
    )


@user_passes_test(can_own_actions)
@require_http_methods(["GET", "HEAD", "POST"])
def remove_update(request: HttpRequest, pk: int) -> HttpResponse:
    progress_update = get_object_or_404(ProgressUpdate, pk=pk, is_removed=False)
    by = _reporter(request, progress_update.action)
    return process_form(
        request,
        forms.RemoveUpdateForm(post_data(request), about=progress_update),
        partial(progress_actions.remove_update, update=progress_update, by=cast(Person, by)),
        title="Remove update",
        crumbs=_crumbs(progress_update.action, by),
        button="Remove update",
        success="Progress update removed.",
        blocking_errors=get_blocking_errors(progress_actions.validate_removal, by=by, update=progress_update),
    )


def _owned(request: HttpRequest) -> list[Item]:
    person = get_current_person(request)
    return rounds.list_owned(person) if person else []


def _reporter(request: HttpRequest, subject: Subject) -> Person | None:
    """Return the signed-in person. Raises PermissionDenied unless they own the subject or may read governance.

    The result is never None for a POST, which is the only time that an action function is called.
    """
    by = get_current_person(request)
    is_owner = by is not None and subject.owner_id == by.pk
    if by and not is_owner and request.method == "POST":
        # Someone who was replaced while typing gets the action's error, with their text.
        is_owner = subject.history.filter(owner=by).exists()
    if not (is_owner or can_view_governance(request.user)):
        raise PermissionDenied
    if by is None and request.method == "POST":
        raise PermissionDenied(READ_ONLY_MESSAGE)
    return by


def _crumbs(action: PlanAction, by: Person | None) -> list[Crumb]:
    """Return breadcrumbs that end with the page to go back to."""
    return _own_crumbs() if by and action.owner_id == by.pk else crumbs_to(action)


def _own_crumbs() -> list[Crumb]:
    return [(TITLE, reverse("plan_admin:my-actions"))]

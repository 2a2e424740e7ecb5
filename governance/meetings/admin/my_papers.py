"""The page for members and action owners who have no other access to governance.

It lists their bodies' published papers, their actions and the recommendations that they respond to. Private papers
are not listed: they are in the exempt pack.
"""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial
from http import HTTPStatus
from typing import Any

from django.core.exceptions import PermissionDenied
from django.db.models import Count, F, Prefetch, Q
from django.http import HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.views.decorators.http import require_http_methods
from wagtail.admin.auth import any_permission_required

from governance.core import permissions
from governance.meetings.actions import action_items
from governance.meetings.admin.action_items import ProgressForm
from governance.meetings.volumes import Volume, list_supplements
from governance.models import CLOSED, Body, Meeting, MeetingAction, Membership, Paper, Person
from governance.scrutiny import selectors as scrutiny_selectors
from governance.scrutiny.actions import corrections, recommendations
from governance.scrutiny.admin.forms import AnswerRecommendationForm, CorrectResponseForm
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import READ_ONLY_MESSAGE, can_view_governance, get_current_person, render_admin, run_action
from governance.ui.base_forms import BaseActionForm
from signpost.screens.action_view import Crumb

PAPERS = "governance.view_paper"
ACTIONS = "governance.view_meetingaction"
# The page title for users who can read papers, and for users who only have actions.
TITLES = {PAPERS: "Your papers", ACTIONS: "Your actions"}
SHOWN_FOR = timedelta(days=365)


def get_title(user: Any) -> str:
    """Return the page title for `user`, or an empty string if they cannot open the page."""
    return next((title for permission, title in TITLES.items() if user.has_perm(permission)), "")


def is_in_menu(title: str, user: Any) -> bool:
    """Return whether the menu has the page under this title. It is for those with no other access to governance."""
    return get_title(user) == title and not can_view_governance(user)


@any_permission_required(PAPERS, ACTIONS)
@require_http_methods(["GET", "HEAD", "POST"])
def own_papers(request: HttpRequest) -> HttpResponseBase:
    """List the user's papers and actions. A POST saves a progress update or a response."""
    by = get_current_person(request)
    if by and request.GET.get("correct", "").isdecimal():
        return CorrectResponseView.as_view()(request)
    posted_form = _get_posted_form(request, by) if request.method == "POST" else None
    if posted_form and by and posted_form.is_valid():
        save = recommendations.answer if posted_form.about.asked_of else action_items.report_progress
        if run_action(request, "Saved.", partial(save, action=posted_form.about, by=by, **posted_form.cleaned_data)):
            return redirect("governance_admin:own-papers")
    reads_papers = request.user.has_perm(PAPERS)
    bodies = _bodies(by) if reads_papers else []
    answered = list(recommendations.answered_for_responder(by, timezone.localdate())) if by else []
    return render_admin(
        request,
        "governance/admin/meetings/my_papers.html",
        get_title(request.user),
        status=HTTPStatus.UNPROCESSABLE_ENTITY if posted_form else HTTPStatus.OK,
        person=by,
        reads_papers=reads_papers,
        bodies=bodies,
        meetings=_list_meetings(bodies),
        actions=list(_build_action_forms(by, posted_form)) if by else [],
        answered=scrutiny_selectors.build_items(answered, public=False),
    )


class CorrectResponseView(GovernanceActionView):
    subject = "action"
    form_class = CorrectResponseForm
    action = staticmethod(corrections.correct_action)
    page_title = "Correct"
    button = CorrectResponseForm.button
    success_message = "Correction saved."

    def user_has_permission(self, permission: str) -> bool:
        return bool(get_title(self.request.user))

    def get_object(self) -> MeetingAction:
        answered = recommendations.answered_for_responder(self.by, timezone.localdate())
        return get_object_or_404(answered, pk=self.request.GET["correct"])

    def get_blocking_errors(self) -> list[str]:
        """A responder can open only their own responses."""
        return []

    def get_crumbs(self) -> list[Crumb]:
        return [(get_title(self.request.user), self.request.path)]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(about=(self.object.text, self.request.path), **kwargs)


def _bodies(by: Person | None) -> list[Body]:
    """Return the bodies that `by` is a member of today."""
    seats = Membership.objects.on(timezone.localdate()).filter(person=by)
    return list(Body.objects.filter(memberships__in=seats).distinct())


def _list_meetings(bodies: list[Body]) -> list[tuple[Meeting, list[Volume]]]:
    """Return the recent meetings with published papers, each with its supplements."""
    is_private = Q(papers__published_at__isnull=False, papers__access__in=CLOSED)
    meetings = (
        Meeting.objects.filter(body__in=bodies, papers_published_at__isnull=False)
        .filter(starts_at__gte=timezone.now() - SHOWN_FOR)
        .annotate(private_papers=Count("papers", filter=is_private))
        .select_related("body")
        .prefetch_related(Prefetch("papers", Paper.objects.public(), to_attr="public_papers"))
        .order_by("-starts_at")
    )
    supplements = list_supplements(*meetings)
    return [(meeting, [volume for volume in supplements if volume.meeting == meeting]) for meeting in meetings]


def _build_action_forms(by: Person, posted_form: BaseActionForm | None) -> Iterator[BaseActionForm]:
    """Yield the posted form, if any, then a progress or response form for each of the person's other open actions."""
    if posted_form:
        yield posted_form
    owned = MeetingAction.objects.filter(owner=by, state=MeetingAction.State.OPEN).select_related("body")
    answers = recommendations.awaiting_responder(by, timezone.localdate())
    for action in (*answers, *owned.order_by(F("due_on").asc(nulls_last=True), "pk")):
        if posted_form is None or action != posted_form.about:
            yield _form(action)


def _get_posted_form(request: HttpRequest, by: Person | None) -> BaseActionForm:
    if by is None:
        raise PermissionDenied(READ_ONLY_MESSAGE)
    number = request.POST.get("action", "")
    answers = permissions.get_responding_bodies(by, timezone.localdate())
    own_actions = MeetingAction.objects.filter(Q(owner=by) | Q(asked_of__in=answers))
    return _form(get_object_or_404(own_actions, pk=number if number.isdecimal() else 0), request.POST, request.FILES)


def _form(action: MeetingAction, data: QueryDict | None = None, files: Any = None) -> BaseActionForm:
    if action.asked_of:
        form = AnswerRecommendationForm(data, files, about=action, auto_id=f"action-{action.pk}-%s")
        if not action.answered_on:
            form.suggest("answered_on", timezone.localdate())
        return form
    return ProgressForm(data, about=action, auto_id=f"action-{action.pk}-%s")

"""For whoever sees nothing else of the record: the papers that are out for the meetings of their bodies, what they were
asked to do, and what waits for the answer of a body that they answer for. What is private the clerk sends; it is not
here."""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial
from http import HTTPStatus
from typing import Any

from django.core.exceptions import PermissionDenied
from django.db.models import F, Q
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.views.decorators.http import require_http_methods
from wagtail.admin.auth import any_permission_required
from wagtail.admin.ui.components import Component

from governance.admin.base import READS_ONLY, acting, change, show
from governance.admin.forms.base import ActForm
from governance.admin.forms.meeting_actions import AnswerRecommendationForm, ProgressForm
from governance.meetings.actions import action_items
from governance.models import CLOSED, Appointment, Body, Meeting, MeetingAction, Membership, Paper, Person, Post
from governance.models.redaction.reader import held
from governance.scrutiny.actions import recommendations

PAPERS, ACTIONS = "governance.view_paper", "governance.view_meetingaction"
# What the page is called for who reads papers there, and for who only has something to do.
TITLES = {PAPERS: "Your papers", ACTIONS: "Your actions"}
SHOWN_FOR = timedelta(days=365)


def title(user: Any) -> str:
    """What the page is called for `user`; nothing for who cannot open it."""
    return next((called for right, called in TITLES.items() if user.has_perm(right)), "")


class OwnPanel(Component):
    """The way there, on the first page of the admin, for whoever finds nothing else there."""

    name = "governance-own"
    order = 50
    template_name = "governance/admin/dashboard/my_papers_panel.html"

    def __init__(self, request: HttpRequest) -> None:
        self.request = request

    def get_context_data(self, parent_context: dict | None) -> dict:
        by = acting(self.request)
        return {"title": title(self.request.user), "waiting": [each.about for each in _to_do(by, None)] if by else []}


@any_permission_required(PAPERS, ACTIONS)
@require_http_methods(["GET", "HEAD", "POST"])
def own_papers(request: HttpRequest) -> HttpResponse:
    """By meeting, the next one first. Sent, it says how far one of their own actions is, or gives an answer."""
    by = acting(request)
    sent = _sent(request, by) if request.method == "POST" else None
    if sent and by and sent.is_valid():
        does = recommendations.answer if sent.about.asked_of else action_items.report_progress
        if change(request, "Saved.", partial(does, action=sent.about, by=by, **sent.cleaned_data)):
            return redirect("governance_admin:own-papers")
    reads_papers = request.user.has_perm(PAPERS)
    bodies = _bodies(by) if reads_papers else []
    return show(
        request,
        "dashboard/my_papers",
        title(request.user),
        status=HTTPStatus.UNPROCESSABLE_ENTITY if sent else HTTPStatus.OK,
        person=by,
        reads_papers=reads_papers,
        bodies=bodies,
        meetings=[(each, Paper.objects.filter(meeting=each).public(), _private(each)) for each in _meetings(bodies)],
        actions=list(_to_do(by, sent)) if by else [],
    )


def _bodies(by: Person | None) -> list[Body]:
    """On which they have a seat today."""
    seats = Membership.objects.on(timezone.localdate()).filter(person=by)
    return list(Body.objects.filter(memberships__in=seats).distinct())


def _meetings(bodies: list[Body]) -> Iterator[Meeting]:
    out = Meeting.objects.filter(body__in=bodies, papers_published_at__isnull=False)
    yield from out.filter(starts_at__gte=timezone.now() - SHOWN_FOR).order_by("-starts_at")


def _to_do(by: Person, sent: ActForm | None) -> Iterator[ActForm]:
    """For each thing that waits for them, the form to say how far it is or to answer; for the one that was `sent`, waiting
    or not, with what they typed."""
    if sent:
        yield sent
    asked = MeetingAction.objects.filter(owner=by, state=MeetingAction.State.OPEN).select_related("body")
    answers = recommendations.answered_by(by, timezone.localdate())
    for each in (*answers, *asked.order_by(F("due_on").asc(nulls_last=True), "pk")):
        if sent is None or each != sent.about:
            yield _form(each)


def _sent(request: HttpRequest, by: Person | None) -> ActForm:
    if by is None:
        raise PermissionDenied(READS_ONLY)
    number = request.POST.get("action", "")
    answers = Appointment.objects.on(timezone.localdate()).filter(person=by, post=Post.RESPONDER).values("body")
    theirs = MeetingAction.objects.filter(Q(owner=by) | Q(asked_of__in=answers))
    return _form(get_object_or_404(theirs, pk=number if number.isdecimal() else 0), request.POST)


def _form(action: MeetingAction, typed: QueryDict | None = None) -> ActForm:
    if action.asked_of:
        return AnswerRecommendationForm(typed, about=action, auto_id=f"action-{action.pk}-%s")
    # A notice that stands in the place of what was said before is not for saving over that.
    said = action.progress if held(action, "progress") == action.progress else ""
    return ProgressForm(typed, about=action, auto_id=f"action-{action.pk}-%s", initial={"progress": said})


def _private(meeting: Meeting) -> int:
    """How many of its papers are private."""
    published = Paper.objects.filter(meeting=meeting, published_at__isnull=False)
    return published.filter(access__in=CLOSED).count()

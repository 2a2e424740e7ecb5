"""Governance on the admin home page: the next meetings, the scorecard and any problems with the audit trail."""

from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.db.models.functions import TruncDate
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.utils import timezone
from wagtail.admin.ui.components import Component

from governance.audit import integrity
from governance.meetings.admin import my_papers
from governance.meetings.volumes import list_supplements
from governance.models import Appointment, Meeting, Membership, Post
from governance.overview.next_steps.meetings import get_next_steps
from governance.plan.admin import owner_views
from governance.states import TO_COME
from governance.ui.base import can_view_governance, get_current_person, read_only_view


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    """Redirect the dashboard's URL, which is in emails and bookmarks."""
    return redirect("wagtailadmin_home")


class WarningsPanel(Component):
    name = "governance-warnings"
    order = 25
    template_name = "governance/admin/overview/home/warnings.html"

    def get_context_data(self, parent_context: dict[str, Any]) -> dict[str, Any]:
        request = parent_context["request"]
        return {
            "is_read_only": get_current_person(request) is None and not request.user.is_superuser,
            "check": integrity.load_last_check(),
            "csrf_token": parent_context["csrf_token"],
        }


def add_warnings_panel(request: HttpRequest, panels: list[Component]) -> None:
    if can_view_governance(request.user):
        panels.append(WarningsPanel())


class ScorecardPanel(Component):
    name = "governance-scorecard"
    order = 46
    template_name = "governance/admin/overview/home/scorecard_panel.html"

    def get_context_data(self, parent_context: dict[str, Any]) -> dict[str, Any]:
        return {"boards": owner_views.list_boards(get_current_person(parent_context["request"]))}


def add_scorecard_panel(request: HttpRequest, panels: list[Component]) -> None:
    if request.user.has_perm(my_papers.PAPERS) or can_view_governance(request.user):
        panels.append(ScorecardPanel())


class NextMeetingPanel(Component):
    name = "governance-next-meeting"
    order = 45
    template_name = "governance/admin/overview/home/next_meeting_panel.html"

    def __init__(self, meetings: list[Meeting], heading: str) -> None:
        self.meetings = meetings
        self.heading = heading

    def get_context_data(self, parent_context: dict) -> dict:
        is_officer = can_view_governance(parent_context["request"].user)
        url_name = "governance_admin:meeting" if is_officer else "governance:meeting"
        supplements = list_supplements(*(meeting for meeting in self.meetings if meeting.papers_published_at))
        steps = get_next_steps(self.meetings) if is_officer else {}
        cards = []
        for meeting in self.meetings:
            own_supplements = [volume for volume in supplements if volume.meeting == meeting]
            cards.append((meeting, steps.get(meeting.pk), own_supplements))
        return {"cards": cards, "heading": self.heading, "url_name": url_name}


def add_next_meeting_panel(request: HttpRequest, panels: list[Component]) -> None:
    """Show the next meeting of each of the user's bodies or, to an officer who sits on none, of every body.

    A meeting stays all day, for reading the pack in the room, unless it is marked as held.
    """
    on_the_day = Q(person__user=request.user.pk, body=OuterRef("body"), valid_from__lte=OuterRef("day"))
    on_the_day &= Q(valid_to=None) | Q(valid_to__gte=OuterRef("day"))
    is_member = Exists(Membership.objects.filter(on_the_day))
    is_chair = Exists(Appointment.objects.filter(on_the_day, post__in=(Post.CHAIR, Post.VICE_CHAIR)))
    upcoming = Meeting.objects.annotate(day=TruncDate("starts_at")).filter(
        day__gte=timezone.localdate(), state__in=TO_COME
    )
    meetings = upcoming.annotate(is_own=is_member | is_chair)
    if not can_view_governance(request.user):
        meetings = meetings.filter(is_own=True)
    own: dict[int, Meeting] = {}
    others: dict[int, Meeting] = {}
    for meeting in meetings.select_related("body").order_by("starts_at"):
        by_body = own if meeting.is_own else others
        by_body.setdefault(meeting.body_id, meeting)
    if own:
        panels.append(NextMeetingPanel(list(own.values()), f"Your next meeting{pluralize(own)}"))
    elif others:
        panels.append(NextMeetingPanel(list(others.values()), f"Next meeting{pluralize(others)}"))

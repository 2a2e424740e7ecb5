"""A member's or chair's next meetings, on the admin home page."""

from django.db.models import Exists, OuterRef, Q
from django.db.models.functions import TruncDate
from django.http import HttpRequest
from django.template.defaultfilters import pluralize
from django.utils import timezone
from wagtail.admin.ui.components import Component

from governance.models import Appointment, Meeting, Membership, Post
from governance.states import TO_COME, MeetingState


class NextMeetingPanel(Component):
    name = "governance-next-meeting"
    order = 45
    template_name = "governance/admin/dashboard/next_meeting_panel.html"

    def __init__(self, meetings: list[Meeting]) -> None:
        self.meetings = meetings

    def get_context_data(self, parent_context: dict | None) -> dict:
        heading = f"Your next meeting{pluralize(self.meetings)}"
        return {"meetings": self.meetings, "heading": heading}


def add_next_meeting_panel(request: HttpRequest, panels: list[Component]) -> None:
    """Show the next meeting of each of the user's bodies. It stays all day, for reading the pack in the room."""
    on_the_day = Q(person__user=request.user.pk, body=OuterRef("body"), valid_from__lte=OuterRef("day"))
    on_the_day &= Q(valid_to=None) | Q(valid_to__gte=OuterRef("day"))
    is_member = Exists(Membership.objects.filter(on_the_day))
    is_chair = Exists(Appointment.objects.filter(on_the_day, post__in=(Post.CHAIR, Post.VICE_CHAIR)))
    upcoming = Meeting.objects.annotate(day=TruncDate("starts_at")).filter(
        is_member | is_chair, day__gte=timezone.localdate(), state__in={*TO_COME, MeetingState.HELD}
    )
    by_body: dict[int, Meeting] = {}
    for meeting in upcoming.select_related("body").order_by("starts_at"):
        by_body.setdefault(meeting.body_id, meeting)
    if by_body:
        panels.append(NextMeetingPanel(list(by_body.values())))

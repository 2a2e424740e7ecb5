"""Show a meeting's details to its officers and members."""

from typing import Any

from django import template

from governance.meetings.details import list_details
from governance.models import Meeting

register = template.Library()


@register.inclusion_tag("governance/admin/meetings/_details.html")
def show_meeting_details(meeting: Meeting) -> dict[str, Any]:
    return {"details": list_details(meeting, for_members=True, is_over=meeting.is_over)}

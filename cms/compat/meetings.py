"""Adapters for the separate emails about a meeting's venue and time."""

from datetime import datetime

from governance.meetings.details import find_changes
from governance.meetings.emails import notify_meeting_changed
from governance.models import Meeting


def notify_venue_changed(meeting: Meeting) -> None:
    notify_meeting_changed(meeting, old_start=meeting.starts_at, changed=["place"])


def notify_time_changed(meeting: Meeting, *, old_start: datetime, old_place: str) -> None:
    notify_meeting_changed(meeting, old_start=old_start, changed=find_changes(meeting, {"place": old_place}))

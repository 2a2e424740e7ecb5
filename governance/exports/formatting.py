"""Days, times and names as the printed documents say them."""

from datetime import datetime, time

from django.utils import timezone
from django.utils.formats import time_format

from governance.meetings.papers import is_to_follow
from governance.models import Condition, Meeting, Paper
from signpost.dates import format_date, format_weekday_date


def clock(value: time) -> str:
    """“2pm”, “2.30pm”."""
    return time_format(value, "g.iA" if value.minute else "gA").lower()


def when(at: datetime) -> str:
    local = timezone.localtime(at)
    return f"{format_weekday_date(local.date())}, {clock(local.time())}"


def heading(meeting: Meeting) -> str:
    """“SEND Board, 11 June 2026”."""
    said = meeting.date_stated or format_date(timezone.localdate(meeting.starts_at))
    return f"{meeting.body_name}, {said}"


def condition(each: Condition) -> str:
    """What is to be done, by whom and by when."""
    due = f" Due by {format_date(each.due_on)}." if each.due_on else ""
    holds_up = " Approval does not take effect until this condition is met." if each.suspensive else ""
    what = each.text.strip()
    what += "" if what.endswith((".", "!", "?")) else "."
    who = f" Owner: {each.owner_title}." if each.owner_title else ""
    return f"{what}{who}{due}{holds_up}"


def paper(each: Paper) -> str:
    """A paper as the agenda lists it."""
    notes = [
        note
        for holds, note in (
            (is_to_follow(each), "to follow"),
            (each.is_supplementary, "supplementary"),
            (each.is_background, "background paper"),
            (each.replaces_id is not None, "corrected"),
        )
        if holds
    ]
    return f"Paper {each.number}: {each.title}" + (f" ({', '.join(notes)})" if notes else "")

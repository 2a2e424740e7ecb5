"""A meeting as a calendar invitation or cancellation (RFC 5546)."""

from datetime import UTC, timedelta
from email.utils import parseaddr
from uuid import NAMESPACE_URL, uuid5

from django.conf import settings
from django.utils import timezone

from governance.meetings.details import list_details
from governance.models import Meeting
from governance.states import CALLED_OFF

# Meetings have no recorded end time.
ASSUMED_LENGTH = timedelta(hours=2)


def build_attachment(meeting: Meeting, *, url: str, recipient: str) -> tuple[str, str, str]:
    """Return the file name, content and media type of an entry that replaces any earlier one for the meeting."""
    from icalendar import Calendar, Event  # noqa: PLC0415 (slow to import)

    is_off = meeting.state in CALLED_OFF
    starts_at = meeting.starts_at.astimezone(UTC)
    event = Event()
    event.add("uid", str(uuid5(NAMESPACE_URL, url)))
    event.add("sequence", meeting.history.count())
    event.add("dtstamp", timezone.now())
    event.add("dtstart", starts_at)
    event.add("dtend", starts_at + ASSUMED_LENGTH)
    event.add("status", "CANCELLED" if is_off else "CONFIRMED")
    # Some calendars ignore the status, so the title gives it too.
    event.add("summary", f"{meeting.get_state_display()}: {meeting.body_name}" if is_off else meeting.body_name)
    event.add("location", meeting.place)
    lines = [str(detail) for detail in list_details(meeting, for_members=True, is_over=is_off)]
    lines += [f"Agenda and papers: {url}", "The end time is an estimate. Send apologies to the clerk."]
    event.add("description", "\n".join(lines))
    event.add("url", url)
    event.add("organizer", f"mailto:{parseaddr(settings.DEFAULT_FROM_EMAIL)[1]}")
    event.add("attendee", f"mailto:{recipient}", parameters={"rsvp": "FALSE"})

    method = "CANCEL" if is_off else "REQUEST"
    calendar = Calendar()
    calendar.add("prodid", "-//Signpost//Meetings//EN")
    calendar.add("version", "2.0")
    calendar.add("method", method)
    calendar.add_component(event)
    return "meeting.ics", calendar.to_ical().decode(), f"text/calendar; method={method}"

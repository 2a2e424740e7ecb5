"""Emails to a meeting's members. Most have no account, so these link only to public pages."""

from collections.abc import Collection, Iterator
from datetime import UTC, datetime, timedelta
from email.utils import parseaddr
from uuid import NAMESPACE_URL, uuid5

from django.conf import settings
from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.text import get_text_list

from governance.core import permissions
from governance.core.emails import absolute_url
from governance.meetings.details import get_label, list_details
from governance.meetings.volumes import MAIN, list_supplements
from governance.models import CLOSED, Meeting, Person, Post
from governance.rules import attendance
from governance.states import CALLED_OFF, MeetingState
from signpost.background.mail import CALENDAR_FILE_TYPE
from signpost.dates import format_date_time
from signpost.mail import send_notification

# Meetings have no recorded end time.
_ASSUMED_MEETING_LENGTH = timedelta(hours=2)


def notify_papers_published(meeting: Meeting) -> None:
    """Send the link to the agenda pack, with a calendar entry."""
    clerks = permissions.holders(post=Post.CLERK, body=meeting.body, on=timezone.localdate())
    contacts = " or ".join(sorted(clerk.contact_email for clerk in clerks if clerk.contact_email))
    paragraphs = [
        f"The {meeting.body_name} will meet on {_format_start(meeting)}.",
        _format_details(meeting),
        *_describe_packs(meeting),
        f"If you cannot attend, send your apologies to the clerk: {contacts}" if contacts else "",
        "Open the attachment to add the meeting to your calendar.",
    ]
    _notify_members(meeting, "Agenda published", paragraphs)


def notify_late_papers(meeting: Meeting) -> None:
    intro = f"Papers have been added or corrected for the {_describe(meeting)}."
    _notify_members(meeting, "Supplementary papers", [intro, *_describe_packs(meeting)], with_calendar=False)


def notify_meeting_changed(meeting: Meeting, *, old_start: datetime, changed: Collection[str]) -> None:
    """Say that the start or the `changed` details are different, and give all the details as they are now."""
    labels = get_text_list([get_label(name) for name in changed], "and")
    is_new_day = timezone.localdate(old_start) != attendance.day_of(meeting)
    if meeting.starts_at == old_start:
        heading = f"Change of {labels}"
        intro = f"We have changed the {labels} for the {_describe(meeting)}."
    else:
        heading = "Change of date" if is_new_day else "Change of time"
        start = _format_start(meeting)
        intro = f"The {meeting.body_name} will now meet on {start}, instead of {format_date_time(old_start)}."
        if changed:
            intro += f" We have also changed the {labels}."
    paragraphs = [intro, _format_details(meeting)]
    for name in changed:
        if not getattr(meeting, name):
            paragraphs.append(f"Please ignore the {get_label(name)} that we sent before.")
    if is_new_day:
        paragraphs.append("If you cannot attend on the new date, send your apologies to the clerk.")
    paragraphs.append("If your calendar does not update itself, open the attachment.")
    _notify_members(meeting, heading, paragraphs)


def notify_meeting_called_off(meeting: Meeting) -> None:
    """Say that the meeting was cancelled, postponed or inquorate. The reason is left out, as it may be personal."""
    state = meeting.get_state_display()
    if meeting.state == MeetingState.INQUORATE:
        _notify_members(meeting, state, [f"The {_describe(meeting)} was inquorate."], with_calendar=False)
        return
    paragraphs = [f"The {_describe(meeting)} is {state.lower()}. Open the attachment to remove it from your calendar."]
    if meeting.continued_as:
        start = _format_start(meeting.continued_as)
        paragraphs.append(f"It is now planned for {start}. We will send a new calendar entry with the agenda.")
    _notify_members(meeting, state, paragraphs)


def find_members_without_email(meeting: Meeting) -> list[Person]:
    return [person for person in _get_members(meeting) if not person.contact_email]


def _notify_members(meeting: Meeting, heading: str, paragraphs: list[str], *, with_calendar: bool = True) -> None:
    """Send a separate email to each address, if the agenda has been published."""
    if meeting.papers_published_at is None:
        return
    url = absolute_url(reverse("governance:meeting", args=[meeting.pk]))
    body = "\n\n".join([*filter(None, paragraphs), f"Meeting details and papers:\n{url}\n"])
    for address in sorted({person.contact_email for person in _get_members(meeting)} - {""}):
        attachments = []
        alternatives = []
        if with_calendar:
            name, content, media_type = _build_calendar_entry(meeting, url=url, recipient=address)
            # Outlook applies an entry that is an alternative to the text. Other programs need a file to open.
            alternatives.append((content, media_type))
            attachments.append((name, content.encode(), CALENDAR_FILE_TYPE))
        send_notification(address, f"{heading}: {meeting}", body, attachments=attachments, alternatives=alternatives)


def _get_members(meeting: Meeting) -> QuerySet[Person]:
    return Person.objects.filter(pk__in=attendance.members(meeting).values("person")).select_related("user")


def _describe_packs(meeting: Meeting) -> Iterator[str]:
    pack_url = absolute_url(reverse("governance:pack-file", args=[meeting.pk, MAIN]))
    yield f"Read the agenda pack (PDF). You do not need to sign in:\n{pack_url}"
    for supplement in list_supplements(meeting):
        yield f"Read {supplement.title.lower()} (PDF):\n{absolute_url(supplement.url)}"
    if meeting.agenda.filter(access__in=CLOSED).exists():
        yield "Papers for exempt items are not public. Sign in to read them, or ask the clerk if you have no account."


def _describe(meeting: Meeting) -> str:
    return f"meeting of the {meeting.body_name} on {_format_start(meeting)}"


def _format_start(meeting: Meeting) -> str:
    return f"{timezone.localdate(meeting.starts_at):%A} {format_date_time(meeting.starts_at)}"


def _format_details(meeting: Meeting) -> str:
    lines = [str(detail) for detail in list_details(meeting, for_members=True)]
    if not meeting.place and not meeting.join_url:
        lines.insert(0, "Venue: to be confirmed")
    return "\n".join(lines)


def _build_calendar_entry(meeting: Meeting, *, url: str, recipient: str) -> tuple[str, str, str]:
    """Return the file name, content and media type of an entry (RFC 5546) that replaces any earlier one."""
    from icalendar import Calendar, Event  # noqa: PLC0415 (slow to import)

    is_off = meeting.state in CALLED_OFF
    starts_at = meeting.starts_at.astimezone(UTC)
    event = Event()
    event.add("uid", str(uuid5(NAMESPACE_URL, url)))
    event.add("sequence", meeting.history.count())
    event.add("dtstamp", timezone.now())
    event.add("dtstart", starts_at)
    event.add("dtend", starts_at + _ASSUMED_MEETING_LENGTH)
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

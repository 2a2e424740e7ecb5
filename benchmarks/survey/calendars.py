"""Run the job that follows providers' calendars, with a mock in place of their servers."""

from datetime import timedelta
from unittest.mock import patch

from cms.operations.jobs.schedule import Command
from localoffer.lib import safe_http
from localoffer.models import CalendarFeed, Schedule, Service
from signpost import settable_clock
from tests.localoffer.calendars.support import event, hours, wrap, zone

CALENDARS = 3
PAST_EVENTS = 50


def follow_calendars(scale: int) -> None:
    """Give some sessions an approved calendar that has not been read, so that the job changes them all."""
    today = settable_clock.today()
    sessions = Schedule.objects.of_services(Service.objects.published()).filter(feed=None).order_by("pk")
    for session in sessions[: CALENDARS * scale]:
        address = f"https://calendar.example.org/{session.pk}.ics"
        CalendarFeed.objects.create(session=session, address=address, words="swim", added_on=today, approved_on=today)


def read_calendars() -> None:
    """Raises RuntimeError unless every calendar was read, because the command only counts its failures."""
    with patch.object(safe_http, "get", return_value=safe_http.Response(200, body=_make_calendar())):
        summary = Command("read_calendars")()
    if not summary.endswith(" 0 failed"):
        raise RuntimeError(summary)


def _make_calendar() -> bytes:
    """Return a club's calendar, with a weekly session and a year of other events."""
    today = settable_clock.today()
    events = [event(hours(f"{today:%Y%m%d}"), "RRULE:FREQ=WEEKLY")]
    for weeks_ago in range(PAST_EVENTS):
        day = today - timedelta(weeks=weeks_ago)
        events.append(event(hours(f"{day:%Y%m%d}"), uid=str(day), title="Committee"))
    return wrap(zone("Europe/London", 1970) + "".join(events))

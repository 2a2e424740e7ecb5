"""An invented calendar that awaits approval. Its dates are made here, because the demo fetches nothing."""

from datetime import date

from localoffer.calendars.reader import SIX_MONTHS
from localoffer.models import CalendarFeed, Schedule, Service
from localoffer.schedules.occurrences import rule_days

LISTING = "Brick-building club"


def load(day: date) -> None:
    """Offer the session's usual dates, with one later in the day and another cancelled."""
    session = Schedule.objects.of_services(Service.objects.filter(name=LISTING))[0]
    usual = {"opens": f"{session.opens_at:%H:%M}", "closes": f"{session.closes_at:%H:%M}", "is_cancelled": False}
    preview = [usual | {"day": each.isoformat()} for each in rule_days(session, day, day + SIX_MONTHS)]
    preview[1] |= {"opens": "14:00", "closes": "15:30"}
    preview[2] |= {"is_cancelled": True}
    CalendarFeed.objects.create(
        session=session,
        address="https://calendar.example.org/brickbox.ics",
        words="brick club",
        preview=preview,
        added_on=day,
    )

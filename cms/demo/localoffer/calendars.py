"""An invented calendar that awaits approval. Its dates are made here, because the demo fetches nothing."""

from calendar import SATURDAY
from datetime import date, timedelta

from localoffer.models import CalendarFeed, Schedule, Service

LISTING = "Brick-building club"
WEEKS = 12


def load(day: date) -> None:
    """Offer the session's usual times, with one week later in the day and another cancelled."""
    session = Schedule.objects.of_services(Service.objects.filter(name=LISTING))[0]
    first = day + timedelta(days=(SATURDAY - day.weekday()) % 7)
    usual = {"opens": f"{session.opens_at:%H:%M}", "closes": f"{session.closes_at:%H:%M}", "is_cancelled": False}
    preview = [usual | {"day": (first + timedelta(weeks=week)).isoformat()} for week in range(WEEKS)]
    preview[2] |= {"opens": "14:00", "closes": "15:30"}
    preview[4] |= {"is_cancelled": True}
    CalendarFeed.objects.create(
        session=session,
        address="https://calendar.example.org/brickbox.ics",
        words="brick club",
        preview=preview,
        added_on=day,
    )

"""The names and steps that the parts of the demo's governance data share."""

from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from governance.core.ledger.actors import Command
from governance.meetings.actions import agenda, schedule, status
from governance.models import Body, Meeting, Person

INVENTED = "Invented for the demonstration"
COMMAND = Command("demo")
LONDON = ZoneInfo("Europe/London")
# The bodies' slugs.
BOARD = "send-and-ap-partnership-board"
HEALTH_BOARD = "health-and-wellbeing-board"
SCRUTINY = "scrutiny-board-2"
CABINET = "cabinet-member"


def moment(day: date, hour: int = 14) -> datetime:
    return datetime.combine(day, time(hour), tzinfo=LONDON)


def get_body(slug: str) -> Body:
    return Body.objects.get(slug=slug)


def get_person(account: str) -> Person:
    """`account` is the local part of a demo account's email address, such as "clerk"."""
    return Person.objects.get(user__email=f"{account}@example.org")


def schedule_meeting(body: Body, starts_at: datetime, **details: Any) -> Meeting:
    room = 1 if body.slug == SCRUTINY else 2
    place = f"Council House, Committee Room {room}"
    clerk = get_person("clerk")
    return schedule.schedule_meeting(body=body, starts_at=starts_at, place=place, source=INVENTED, by=clerk, **details)


def hold_scrutiny_meeting(starts_at: datetime, title: str) -> Meeting:
    """Record a past meeting that had one item."""
    clerk = get_person("clerk")
    meeting = schedule_meeting(get_body(SCRUTINY), starts_at, in_the_past=True)
    agenda.list_item(meeting=meeting, title=title, by=clerk)
    return status.hold_meeting(meeting=meeting, by=clerk)

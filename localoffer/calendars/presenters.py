"""Describe a listing's calendars to its provider and to editors."""

from django.db.models import QuerySet

from localoffer.models import CalendarFeed, Schedule, Service
from localoffer.providers.editable_fields import TIMES
from localoffer.schedules.calendar_dates import iter_one_offs
from localoffer.schedules.details import get_details
from signpost.dates import format_date, format_hours, format_weekday_date


def get_feeds(service: Service) -> QuerySet[CalendarFeed]:
    sessions = Schedule.objects.of_services(Service.objects.filter(pk=service.pk))
    return CalendarFeed.objects.filter(session__in=sessions).select_related("session")


def describe_session(session: Schedule) -> str:
    details = get_details(session)
    place = session.service_at_location
    venue = place.location.public_name if place else ""
    return ", ".join(filter(None, (TIMES.format(TIMES.serialize(session)), venue, details.ages, details.cost)))


def list_facts(feed: CalendarFeed) -> list[tuple[str, str]]:
    return [
        ("Status", feed.status),
        ("Session", describe_session(feed.session)),
        ("Calendar kept at", feed.host),
        ("Words in the title", feed.words or "Any"),
        ("Last read", format_date(feed.session.calendar_read_on or feed.added_on)),
    ]


def list_dates(feed: CalendarFeed) -> list[str]:
    """Return the dates that families see, or would see once the calendar is approved."""
    entries = feed.preview or feed.session.calendar_dates
    lines = []
    for one_off in iter_one_offs(Schedule(calendar_dates=entries, except_dates=feed.session.except_dates)):
        hours = format_hours(one_off["opens_at"], one_off["closes_at"])
        line = f"{format_weekday_date(one_off['valid_from'])}, {hours}"
        lines.append(f"{line} (cancelled)" if one_off["except_dates"] else line)
    return lines

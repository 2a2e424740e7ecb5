"""Add, approve, refresh and remove the calendar that a session follows."""

from datetime import date
from statistics import mode
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.forms import model_to_dict
from django.urls import reverse

from localoffer.calendars.reader import read_dates
from localoffer.emails import notify, notify_staff
from localoffer.exceptions import ActionError
from localoffer.listings.change_log import SERVICE
from localoffer.listings.provenance import BY_PROVIDER, CALENDAR_READ
from localoffer.merging.plan import get_accesses
from localoffer.models import CalendarFeed, Schedule, Service, Status
from localoffer.models.services.time_checks import serialize_session
from localoffer.schedules.calendar_dates import NO_TIMES, iter_one_offs
from localoffer.schedules.occurrences import DAYS
from search.indexing import outbox
from signpost import settable_clock


def add_feed(*, session: Schedule, address: str, words: str) -> CalendarFeed:
    """Read a calendar, and keep its dates for an editor to approve. Raises ActionError."""
    today = settable_clock.today()
    values = {"address": address, "words": words, "preview": read_dates(address, words, today), "added_on": today}
    feed, is_new = CalendarFeed.objects.get_or_create(session=session, defaults=values)
    if not is_new:
        raise ActionError("This session already has a calendar.", code="already_followed")
    return feed


@transaction.atomic
def approve_feed(*, feed: CalendarFeed, by: AbstractBaseUser) -> None:
    """Publish the dates in the preview. Raises ActionError."""
    locked = _lock(feed)
    if locked is None or locked.approved_on:
        raise ActionError("This calendar has already been approved or removed.", code="already_decided")
    session = locked.session
    if not session.follows_calendar:
        locked.typed_times = serialize_session(model_to_dict(session, NO_TIMES))
    _set_dates(session, locked.preview, locked.added_on)
    session.save_as(by, "Calendar approved")
    locked.preview = []
    locked.approved_on = settable_clock.today()
    locked.save()
    _tell_providers(locked, "Calendar approved", "Your listing now takes its dates from your calendar every night.")


@transaction.atomic
def remove_feed(*, feed: CalendarFeed, by: AbstractBaseUser | None) -> None:
    """Forget the address, and give the session its own times again. `by` is None for a provider."""
    locked = _lock(feed)
    if locked is None:
        return
    session = locked.session
    if locked.approved_on:
        for name, value in (NO_TIMES | locked.typed_times).items():
            field: Any = Schedule._meta.get_field(name)
            setattr(session, name, field.to_python(value))
        session.calendar_dates = []
        session.calendar_read_on = None
        session.save_as(by, "Calendar removed" if by else f"{BY_PROVIDER}: calendar removed")
    if by:
        message = "We are not using your calendar, so your listing shows the days and times that were typed in."
        _tell_providers(locked, "Calendar not used", message)
    locked.delete()


@outbox.defer_indexing()
def refresh_feeds() -> str:
    """Read every approved calendar, and return a summary."""
    sessions = Schedule.objects.of_services(Service.objects.exclude(status=Status.DEFUNCT))
    feeds = CalendarFeed.objects.filter(session__in=sessions).exclude(approved_on=None)
    failures = 0
    for feed in feeds:
        try:
            _record_dates(feed, read_dates(feed.address, feed.words, settable_clock.today()))
        except ActionError as error:
            failures += 1
            _record_problem(feed, str(error))
    return f"Calendars: {len(feeds) - failures} read, {failures} failed"


@transaction.atomic
def _record_dates(feed: CalendarFeed, entries: list[dict[str, Any]]) -> None:
    locked = _lock(feed)
    if locked is None:
        return
    session = locked.session
    before = (session.calendar_dates, model_to_dict(session, NO_TIMES))
    _set_dates(session, entries, settable_clock.today())
    if before == (session.calendar_dates, model_to_dict(session, NO_TIMES)):
        # A quiet night adds no version and sends no webhook.
        Schedule.objects.filter(pk=session.pk).update(calendar_read_on=session.calendar_read_on)
        outbox.enqueue(SERVICE, [str(locked.service.pk)])
    else:
        session.save_as(None, CALENDAR_READ)
    locked.problem = ""
    locked.save()


@transaction.atomic
def _record_problem(feed: CalendarFeed, problem: str) -> None:
    """Keep the last dates, and send emails on the first night only."""
    locked = _lock(feed)
    if locked is None:
        return
    if not locked.problem:
        subject = "Calendar not updating"
        message = f"{problem} The listing keeps its last dates. After a week, it says that they may be out of date."
        _tell_providers(locked, subject, message)
        path = reverse("calendars:review", args=[locked.pk])
        notify_staff(None, "change_calendarfeed", f"{subject}: {locked.service}", message, path)
    locked.problem = problem
    locked.save()
    outbox.enqueue(SERVICE, [str(locked.service.pk)])  # so that its search result gains the warning


def _lock(feed: CalendarFeed) -> CalendarFeed | None:
    """Return the feed and its session as they are now, or None if someone has removed it."""
    return CalendarFeed.objects.select_for_update().select_related("session").filter(pk=feed.pk).first()


def _set_dates(session: Schedule, entries: list[dict[str, Any]], read_on: date) -> None:
    """Also sum the dates up in the columns that database filters read."""
    vars(session).update(NO_TIMES, calendar_dates=entries, calendar_read_on=read_on)
    one_offs = list(iter_one_offs(session))
    days = [one_off["valid_from"] for one_off in one_offs]
    session.valid_from = min(days)
    session.valid_to = max(days)
    session.byday = ",".join(DAYS[weekday] for weekday in sorted({day.weekday() for day in days}))
    session.opens_at, session.closes_at = mode((one_off["opens_at"], one_off["closes_at"]) for one_off in one_offs)


def _tell_providers(feed: CalendarFeed, subject: str, message: str) -> None:
    service = feed.service
    path = reverse("localoffer:provider-calendar", args=[service.slug])
    for email in sorted({access.provider.email for access in get_accesses(service)}):
        notify(email, f"{subject}: {service}", message, path)

"""Tell the opening hours of a place to go from the sessions that it holds."""

from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from localoffer.models import Frequency, Schedule, Service
from localoffer.schedules.slots import MIN_DAILY_DAYS, Recurrence, Slot
from signpost.database.compiled import cache_sql
from signpost.database.prepared import fetch_prepared

_LONGEST_SESSION = timedelta(hours=3)


def drop_opening_hours(slots: list[Slot]) -> list[Slot]:
    """Leave out the times of places that open most days, which Places to go shows."""
    daily = {slot.service_id for slot in slots if _may_be_opening_hours(slot)}
    if not daily:
        return slots
    places = {UUID(str(pk)) for (pk,) in fetch_prepared(*_select_places(frozenset(daily)))}
    return [slot for slot in slots if not (slot.service_id in places and _may_be_opening_hours(slot))]


def drop_daily_hours(timetable: list[Schedule]) -> list[Schedule]:
    """Apply the rule of `drop_opening_hours()` to the schedules of a place that is not saved yet."""
    days = set()
    for schedule in timetable:
        if schedule.freq == Frequency.WEEKLY:
            days.update(schedule.byday.split(","))
    if len(days) < MIN_DAILY_DAYS:
        return timetable
    return [schedule for schedule in timetable if not schedule.freq or _is_short_with_note(schedule)]


def _is_short_with_note(schedule: Schedule) -> bool:
    if not (schedule.description and schedule.opens_at):
        return False
    starts = datetime.combine(date.min, schedule.opens_at)
    ends = datetime.combine(date.min, schedule.closes_at or schedule.opens_at)
    return schedule.closes_at is None or timedelta(0) < ends - starts <= _LONGEST_SESSION


@cache_sql
def _select_places(ids: frozenset[UUID]) -> QuerySet[Service, Any]:
    return Service.objects.filter(pk__in=ids, is_place_to_go=True).order_by().values("pk")


def _may_be_opening_hours(slot: Slot) -> bool:
    """A short time with its own note, such as a museum's quiet hour, is a session."""
    if slot.recurrence != Recurrence.DAILY:
        return False
    is_short = slot.ends is None or slot.ends - slot.starts <= _LONGEST_SESSION
    return not (is_short and slot.note)

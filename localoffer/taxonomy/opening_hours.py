"""Tell the opening hours of a place to go from the sessions that it holds."""

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from localoffer.models import Service
from localoffer.schedules.slots import Recurrence, Slot
from localoffer.taxonomy.days_out import match_places_to_go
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


@cache_sql
def _select_places(ids: frozenset[UUID]) -> QuerySet[Service, Any]:
    return Service.objects.filter(pk__in=ids).filter(match_places_to_go()).order_by().values("pk")


def _may_be_opening_hours(slot: Slot) -> bool:
    """A short time with its own note, such as a museum's quiet hour, is a session."""
    if slot.recurrence != Recurrence.DAILY:
        return False
    is_short = slot.ends is None or slot.ends - slot.starts <= _LONGEST_SESSION
    return not (is_short and slot.note)

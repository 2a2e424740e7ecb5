"""Tell editors whether a listing is in What's on, and why not."""

from collections import defaultdict
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet, TextChoices

from localoffer.listings.selectors import LISTED_KINDS, get_open_listings
from localoffer.listings.sessions import is_local
from localoffer.models import Kind, Service
from localoffer.models.services.listing import IS_PUBLISHED
from localoffer.schedules.holiday_schemes import match_holiday_schemes
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.slots import Slot, drop_opening_hours, load_next_slots
from search.areas.current import Area, area
from signpost import settable_clock

_LOOK_AHEAD = timedelta(days=366)


class Visibility(TextChoices):
    """Each label is a message for an editor."""

    SHOWN = "shown", "In What’s on."
    ON_REQUEST = "on_request", "In What’s on when a family chooses “Include groups for parents”."
    PLACE_TO_GO = "place_to_go", "Not in What’s on: it has no sessions. Opening hours are shown in Places to go."
    WRONG_TYPE = "wrong_type", "Not in What’s on: its type is not Activity or Event, and it is not a holiday scheme."
    NO_DATES = "no_dates", "Not in What’s on: it has no dates with a start time in the next 12 months."
    OUT_OF_AREA = "out_of_area", "Not in What’s on: its venues are outside your area and its neighbours."
    NOT_PUBLIC = "not_public", "Not in What’s on until it is public."
    CLOSED = "closed", "Not in What’s on: it is temporarily closed, or its provider says that it has closed."


def find_visibility(listings: QuerySet[Service]) -> dict[UUID, Visibility]:
    """Return whether each listing is in What's on, by ID, or else the first reason why not.

    The status is checked last, so that a draft's other problems show before it is published.
    """
    upcoming = _load_upcoming_slots(listings)
    rows = listings.order_by().annotate(
        is_scheme=match_holiday_schemes(),
        is_published=IS_PUBLISHED,
        is_open=Exists(get_open_listings().filter(pk=OuterRef("pk"))),
    )
    local = area()
    return {
        row.id: _explain(row, upcoming[row.id], local)
        for row in rows.values_list("id", "is_place_to_go", "is_scheme", "is_published", "is_open", named=True)
    }


def get_visibility(listing: Service) -> Visibility:
    """Return the visibility of one listing, as it is saved."""
    return find_visibility(Service.objects.filter(pk=listing.pk))[listing.pk]


def _load_upcoming_slots(listings: QuerySet[Service]) -> defaultdict[UUID, list[Slot]]:
    now = settable_clock.now()
    upcoming = defaultdict(list)
    for slot in load_next_slots(listings, now, now.date() + _LOOK_AHEAD, school_calendar()):
        upcoming[slot.service_id].append(slot)
    return upcoming


def _explain(listing: Any, slots: list[Slot], local: Area) -> Visibility:
    slots = drop_opening_hours(slots)
    if not slots:
        return Visibility.PLACE_TO_GO if listing.is_place_to_go else Visibility.NO_DATES
    kind = slots[0].kind
    if kind not in LISTED_KINDS:
        slots = [slot for slot in slots if listing.is_scheme and slot.is_holiday_only]
    if not slots:
        return Visibility.WRONG_TYPE
    if local.codes and not any(is_local(slot.locations, local) for slot in slots):
        return Visibility.OUT_OF_AREA
    if not listing.is_published:
        return Visibility.NOT_PUBLIC
    if not listing.is_open:
        return Visibility.CLOSED
    if kind == Kind.SUPPORT_GROUP:
        return Visibility.ON_REQUEST
    return Visibility.SHOWN

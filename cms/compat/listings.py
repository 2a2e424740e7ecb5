"""Adapters for listings and their sessions."""

from collections.abc import Callable
from datetime import datetime, time, timedelta
from itertools import islice
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from localoffer.listing_fields import BY_NAME
from localoffer.listings.presenters.listing import PublicListing
from localoffer.listings.sessions import ListingSession, find_slots, present_slots
from localoffer.models import Carer, Diagnosis, GuidePage, Plan, Service, Tier, fields
from localoffer.oruk.serializers import ServiceSerializer
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.slots import Slot
from localoffer.usage.selectors import TOP, Period, Ranking, rank_listings, rank_pages
from signpost import dates
from signpost.dates import get_weekend_dates

_TIERS: dict[str, str] = {
    Tier.UNIVERSAL: "You do not need an assessment first",
    Tier.SPECIALIST: "You need an assessment first",
}


def flagged(services: QuerySet[Service]) -> QuerySet[Service]:
    return services.filter(flagged_on__isnull=False)


def gone(services: QuerySet[Service]) -> QuerySet[Service]:
    """Return listings that were imported and have since been removed from every source."""
    return services.exclude(sources__gone_on__isnull=True)


def never_confirmed(services: QuerySet[Service]) -> QuerySet[Service]:
    return services.filter(checked_on__isnull=True)


class LinesFormField(fields.LinesFormField):
    def __init__(self, *, each: Callable[[str], str], **kwargs: Any) -> None:
        super().__init__(clean_line=each, **kwargs)


def get_weekend_sessions(now: datetime, calendar: SchoolCalendar, *, limit: int) -> list[ListingSession]:
    """Return the next session this weekend of each of the first `limit` listings."""
    next_slots: dict[UUID, Slot] = {}
    for slot in find_slots(*get_weekend_dates(now.date()), now=now, calendar=calendar):
        next_slots.setdefault(slot.service_id, slot)
    return present_slots(list(islice(next_slots.values(), limit)), calendar)


def count_listings_this_week(now: datetime, calendar: SchoolCalendar) -> int:
    today = now.date()
    slots = find_slots(today, today + timedelta(days=6), now=now, calendar=calendar)
    return len({slot.service_id for slot in slots})


def serialize_send(service: Service) -> dict[str, Any]:
    return ServiceSerializer(()).summary(service)["send"]


def format_time(at: time) -> str:
    return dates.format_time(at)


def _get_answer(listing: PublicListing, name: str) -> str:
    return Service.objects.values_list(name, flat=True).get(pk=listing.id)


def _get_label(listing: PublicListing, name: str, choices: type[Carer | Diagnosis | Plan]) -> str:
    answer = _get_answer(listing, name)
    return "" if answer == choices.NOT_ASKED else str(choices(answer).label)


def _get_paragraphs(listing: PublicListing, name: str) -> tuple[str, ...]:
    """Read a field from the page's sections, where confidential addresses are already masked."""
    field = BY_NAME[name]
    for detail in listing.sections.get(field.heading, ()):
        if detail.subheading == field.subheading:
            return detail.paragraphs
    return ()


class PublicListingMembers:
    tier = property(lambda listing: _TIERS.get(_get_answer(listing, "tier"), ""))
    diagnosis = property(lambda listing: _get_label(listing, "diagnosis", Diagnosis))
    plan = property(lambda listing: _get_label(listing, "plan", Plan))
    carer = property(lambda listing: _get_label(listing, "carer", Carer))
    who_decides = property(lambda listing: _get_paragraphs(listing, "who_decides"))
    admission_places = property(lambda listing: _get_paragraphs(listing, "admission_places"))
    admission_process = property(lambda listing: _get_paragraphs(listing, "admission_process"))
    ways_in = property(lambda listing: listing.wording.referral)


class ColumnMembers:
    column = property(lambda column: column.field.model_field)
    choices = property(lambda column: list(column.field.choices.items()))


def list_most_read_guides(period: Period) -> Ranking:
    titles = set(GuidePage.objects.values_list("title", flat=True))
    return [(row.title, row.views) for row in rank_pages(period, {}) if row.title in titles][:TOP]


def list_most_read_listings(period: Period) -> Ranking:
    return [(row.title, row.views) for row in rank_listings(period)]

"""Adapters for the filters that chose the places to go, and for their hours."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db.models import Q

from localoffer.cards.hours import CHECK_HOURS, describe_opening
from localoffer.listings.cards import format_written_hours
from localoffer.listings.facets import VenueAccess, get_schedules
from localoffer.models import Schedule, Service
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.suggestions.suggester import Suggester
from localoffer.suggestions.types import Evidence
from search.documents import Point


@dataclass(frozen=True, slots=True)
class Place:
    """A place that is given its card. A `Match` accepts it instead of a `PlaceToGo`."""

    listing: Service
    card: Mapping[str, str]
    costs: set[str]
    schedules: list[Schedule]
    access: VenueAccess
    location_id: UUID | None = None
    point: Point | None = None
    label: str = ""


def match_places_to_go() -> Q:
    return Q(is_place_to_go=True)


def match_likely_places() -> Q:
    """Match the listings that an import would suggest, whatever an editor has answered."""
    suggester = Suggester()
    listings = Service.objects.with_parts()
    return Q(pk__in=[listing.pk for listing in listings if suggester.suggest(_get_evidence(listing)).is_place_to_go])


def _get_evidence(listing: Service) -> Evidence:
    terms = [link.term for link in listing.terms.all()]
    venues = [place.location for place in listing.places.all()]
    return Evidence(
        name=listing.name,
        description=listing.description,
        kind=listing.kind,
        topics=[term.code for term in terms if term.vocabulary.code == "topic"],
        schedules=[vars(schedule) for schedule in get_schedules(listing)],
        has_public_venue=any(venue.location_type == "physical" and not venue.mask_exact_address for venue in venues),
        tier=listing.tier,
    )


def describe_hours(schedules: Sequence[Schedule], now: datetime, calendar: SchoolCalendar) -> str:
    return describe_opening(schedules, now, calendar) or format_written_hours(schedules, now.date()) or CHECK_HOURS

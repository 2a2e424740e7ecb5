"""Build the card of a search result."""

from collections import defaultdict
from datetime import date

from django.db.models import Q
from django.db.models.functions import Coalesce
from django.utils import timezone

from localoffer.cards.card import ListingCard
from localoffer.cards.listings import Subject, present_listing
from localoffer.models import Schedule
from localoffer.search.result_cards import Card
from search.lib.formatting import miles
from search.query import Hit
from signpost.caching.lookups import cache_until_changed


def present_result(result: Card) -> ListingCard:
    hit = result.hit
    subject = Subject.from_hit(hit, result.kind_name, result.freshness)
    return present_listing(
        subject,
        distance=miles(hit.distance_miles),
        next_start=None if result.has_begun else hit.next,
        schedules=_get_opening_times(hit) if subject.is_place else None,
        day=_get_requested_day(hit) if result.names_a_day else None,
        asked_access=result.asked_access,
    )


def _get_requested_day(hit: Hit) -> date | None:
    return timezone.localdate(hit.next) if hit.next else None


def _get_opening_times(hit: Hit) -> list[Schedule]:
    """Return a place's schedules, only at the venue that its card names if it has several."""
    schedules = _load_opening_times().get(hit.id, [])
    if "venue_ids" not in hit.card:
        return schedules
    venues = hit.card["venue_ids"].split()
    return [schedule for schedule in schedules if schedule.service_id or str(schedule.service_at_location_id) in venues]


@cache_until_changed
def _load_opening_times() -> dict[str, list[Schedule]]:
    """Return the schedules of every place to go, by listing. Their text is not masked, so never show it."""
    is_of_place = Q(service__is_place_to_go=True) | Q(service_at_location__service__is_place_to_go=True)
    listing_id = Coalesce("service", "service_at_location__service")
    by_listing: dict[str, list[Schedule]] = defaultdict(list)
    for schedule in Schedule.objects.filter(is_of_place).annotate(listing_id=listing_id):
        by_listing[str(schedule.listing_id)].append(schedule)
    return dict(by_listing)

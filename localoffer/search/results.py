"""One search result: how it fits the query, its near-duplicates, and the date that its card should show."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from django.db.models import Q
from django.db.models.functions import Coalesce
from django.utils import timezone

from localoffer.cards.card import ListingCard
from localoffer.cards.listings import Subject, present_listing
from localoffer.cards.text import read_access
from localoffer.listings.facets import SESSION_KINDS
from localoffer.listings.freshness import Freshness, Rules, freshness
from localoffer.listings.sessions import DAYS_IN_WEEK
from localoffer.models import Schedule, Service
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.openings import find_openings
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.session_keys import SessionKey
from localoffer.schedules.slots import Slot, load_slots
from localoffer.schedules.timetable import with_requested_closures
from search.backends.next_occurrence import OccurrenceFilter, occurrence_filter
from search.lib.formatting import miles
from search.pipeline.explanations import list_caveats, unmatched_filters
from search.pipeline.parameters import SearchParameters
from search.query import Hit
from signpost import settable_clock
from signpost.caching.lookups import cache_each_until_changed, cache_until_changed


@dataclass(frozen=True, slots=True)
class Result:
    """A result: the hit, its freshness, and the parts of the query that it does and does not match."""

    hit: Hit
    freshness: Freshness
    lacks: tuple[str, ...]  # the filters that it does not match, in words
    has_begun: bool  # on the requested day, so show its times instead of its next date
    caveats: tuple[str, ...]  # for the requested facts that are unknown, met partly or met at only some venues
    asked_access: tuple[str, ...]  # the codes that have a badge because the family asked for them
    asked_days: OccurrenceFilter | None  # set if the search names days, so that the card shows and saves one
    session_key: SessionKey | None = None  # of the session that it shows on those days
    near_duplicates: tuple["Result", ...] = ()  # near-duplicates, grouped under this one

    @property
    def misses_a_filter(self) -> bool:
        return bool(self.lacks) or any(preference.is_access_need for preference in self.hit.lacks)


def build_result(hit: Hit, asked: SearchParameters, review_rules: Rules, today: date) -> Result:
    without_badge = tuple(preference for preference in hit.unknown if not preference.is_access_need)
    names_a_date = any(preference.dates for preference in asked.request.preferences)
    names_a_day = names_a_date or bool(asked.request.wanted_codes("day"))
    return Result(
        with_requested_closures(hit, asked.request),
        freshness(hit.confirmed_on, today=today, rule=review_rules.of(hit.kind), is_flagged="doubt" in hit.card),
        lacks=unmatched_filters(hit, asked),
        has_begun=_has_begun(hit, today),
        caveats=list_caveats(hit._replace(unknown=without_badge), asked),
        asked_access=_get_asked_access(hit, asked),
        asked_days=occurrence_filter(asked.request) if names_a_day else None,
    )


def _get_asked_access(hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    """Return the facilities that were ticked, and those in the query that the listing has or says nothing about."""
    codes = list(asked.request.filters.get("access", ()))
    provided = read_access(hit.card).yes
    for preference in asked.request.preferences:
        if preference.is_access_need:
            codes += [code for code in preference.codes if code in provided or preference in hit.unknown]
    return tuple(codes)


def _has_begun(hit: Hit, today: date) -> bool:
    """Return whether a session is under way, or there are no more starts on the requested days."""
    if hit.next is None:
        return False
    if hit.next < settable_clock.now():
        return True
    request_ends_today = any(preference.dates and preference.dates[-1][1] == today for preference in hit.fits)
    return request_ends_today and timezone.localdate(hit.next) > today


def group_duplicates(results: Iterable[Result], is_preferred: Callable[[Result], bool]) -> tuple[Result, ...]:
    """Group near-duplicates under their best preferred result, or else their best.

    The preference matters because one source may have a venue that another lacks. All still count in the
    total.
    """
    groups: list[list[Result]] = []
    group_by_key: dict[int, list[Result]] = {}
    for result in results:
        group = next((group_by_key[key] for key in result.hit.alike if key in group_by_key), None)
        if group is None:
            group = []
            groups.append(group)
        group.append(result)
        for key in result.hit.alike:
            group_by_key.setdefault(key, group)
    return tuple(_merge_group(group, is_preferred) for group in groups)


def _merge_group(group: Sequence[Result], is_preferred: Callable[[Result], bool]) -> Result:
    top = next(filter(is_preferred, group), group[0])
    return replace(top, near_duplicates=tuple(result for result in group if result is not top))


def present_result(result: Result) -> ListingCard:
    hit = result.hit
    subject = Subject.from_hit(hit, result.freshness)
    return present_listing(
        subject,
        distance=miles(hit.distance_miles),
        next_start=None if result.has_begun else hit.next,
        schedules=_get_opening_times(hit) if subject.is_place else None,
        day=_get_requested_day(hit, result.asked_days) if subject.is_place and result.asked_days else None,
        session_key=result.session_key,
        asked_access=result.asked_access,
    )


def _get_requested_day(hit: Hit, asked: OccurrenceFilter) -> date | None:
    """Return the first requested day on which a place is open. The index has no dates for hours in words."""
    days = [timezone.localdate(hit.next)] if hit.next else []
    first = timezone.localdate(asked.since)
    length = (asked.last - first).days if asked.last else DAYS_IN_WEEK
    in_words = [schedule for schedule in _get_opening_times(hit) if schedule.opens_at is None]
    for opening in find_openings(in_words, first, length, school_calendar()):
        if not asked.weekdays or opening.starts.weekday() in asked.weekdays:
            days.append(opening.starts.date())
    return min(days, default=None)


def add_session_keys(results: Sequence[Result]) -> list[Result]:
    """Let each activity's My list button save the session that its card shows, if the search names days."""
    shown = {result.hit.id: result.hit.next for result in results if result.hit.next and _shows_asked_session(result)}
    slots = _load_slots_starting(shown.items(), settable_clock.today())
    by_listing = {key: starting for (key, _), starting in slots.items()}
    return [
        replace(result, session_key=_choose_key(result.hit, by_listing.get(result.hit.id, []))) for result in results
    ]


@cache_each_until_changed
def _load_slots_starting(sessions: list[tuple[str, datetime]], today: date) -> dict[tuple[str, datetime], list[Slot]]:
    """Return the slots that go ahead, for each listing's ID and start time."""
    slots: dict[tuple[str, datetime], list[Slot]] = {session: [] for session in sessions}
    listings = Service.objects.filter(pk__in=[key for key, _ in sessions])
    days = [timezone.localdate(start) for _, start in sessions]
    for slot in load_slots(listings, min(days), max(days), school_calendar()):
        session = (str(slot.service_id), slot.starts)
        if session in slots and not slot.is_cancelled:
            slots[session].append(slot)
    return slots


def _shows_asked_session(result: Result) -> bool:
    is_activity = result.hit.kind in SESSION_KINDS and "is_place" not in result.hit.card
    return is_activity and result.asked_days is not None and not result.has_begun


def _choose_key(hit: Hit, slots: Sequence[Slot]) -> SessionKey | None:
    """Of sessions that start together, prefer the one at the venue that the card names."""
    at_venue = [slot for slot in slots if any(location.label == hit.place for location in slot.locations)]
    keys = (slot.key for slot in at_venue or slots)
    return next((key for key in keys if key.can_be_saved(settable_clock.today())), None)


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
        by_listing[str(schedule.listing_id)].extend(split_dates([schedule]))
    return dict(by_listing)

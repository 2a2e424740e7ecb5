"""Work out how a new listing will look to families, without saving it."""

from dataclasses import dataclass, field
from functools import cache

from localoffer.imports.preview.outlook import get_topics, is_hidden_by_type
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing
from localoffer.listings.cards import format_times
from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.listings.sessions import is_local
from localoffer.models import Contact, Kind, Location, LocationType, Schedule, Status
from localoffer.models.locations import outcode_of
from localoffer.models.services.choices import PUBLIC_STATUSES, Delivery
from localoffer.schedules.descriptions import future_start
from localoffer.schedules.holiday_schemes import can_be_holiday_scheme, is_holiday_only
from localoffer.schedules.occurrences import last_day, occurrences_of
from localoffer.schedules.opening_hours import select_sessions
from localoffer.schedules.school_calendar import school_calendar
from search.areas.current import area
from search.geography import district_centroid
from signpost import settable_clock


@dataclass(slots=True)
class Facts:
    """The contents of `PlanRow.facts`. They outlive the source data, so they hold no contact details or addresses."""

    is_public: bool = False
    kind: str = ""
    is_kind_suggested: bool = False
    topics: list[str] = field(default_factory=list)
    suggested_topics: list[str] = field(default_factory=list)
    place: str = ""
    dates: str = ""
    is_in_whats_on: bool = False
    has_contact: bool = False
    has_contact_after_consent: bool = False
    hidden_contacts: int = 0
    is_online: bool = False
    suggested_needs: list[str] = field(default_factory=list)
    is_hidden_by_type: bool = False
    # They redirect to the listing that this one repeats, if it is skipped or linked.
    old_urls: list[str] = field(default_factory=list)
    is_place_to_go: bool = False

    @property
    def needs_dates(self) -> bool:
        return self.kind in ACTIVITY_KINDS and not self.is_place_to_go

    def find_gaps(self, *, has_consent: bool = False) -> list[str]:
        """Return which of "topic", "place", "dates" and "contact" the listing lacks. Online counts as a place."""
        present = {
            "topic": self.topics or self.suggested_topics,
            "place": self.place or self.is_online,
            "dates": self.dates,
            "contact": self.has_contact_after_consent if has_consent else self.has_contact,
        }
        return [name for name, value in present.items() if not value]

    def count_problems(self) -> int:
        """Count the gaps that matter. Only activities and events need dates."""
        gaps = set(self.find_gaps())
        if not self.needs_dates:
            gaps.discard("dates")
        return len(gaps) + (not self.is_public)


class FactFinder:
    """Create one for each import, because it remembers the postcodes that it has looked up."""

    def __init__(self, terms: Terms) -> None:
        self.terms = terms
        self.today = settable_clock.today()
        self.calendar = school_calendar()
        self.area = area()
        self.is_known_postcode = cache(_is_known_postcode)

    def find(self, listing: Listing) -> Facts:
        """Return the facts of a listing that `Batch.compare()` has given its suggestions."""
        kind = listing.suggestion.kind or listing.values.get("kind", Kind.SERVICE)
        status = listing.values.get("status", Status.ACTIVE)
        venues = [Location(**place.location) for place in listing.places or () if place.location]
        timetable = [Schedule(**row) for row in listing.get_all_parts("schedules")]
        is_over = kind == Kind.EVENT and last_day(timetable, self.today, is_event=True)
        names = self.terms.public_names
        facts = Facts(
            is_public=status in PUBLIC_STATUSES and not is_over,
            kind=kind,
            is_kind_suggested=bool(listing.suggestion.kind) or listing.suggestion.is_place_to_go,
            is_place_to_go=listing.suggestion.is_place_to_go,
            topics=[names[term] for term in listing.terms or () if term[0] == "topic"],
            suggested_topics=[names["topic", code] for code in listing.suggestion.topics],
            suggested_needs=[names["need", code] for code in listing.suggestion.needs],
            old_urls=listing.values.get("old_urls", []),
            place=self._describe_place(venues),
            is_online=not venues and Delivery.ONLINE in listing.values.get("delivery", ()),
        )
        if status == Status.ACTIVE:
            facts.dates = self._describe_dates(timetable)
        has_sessions = bool(facts.dates)
        if facts.is_place_to_go:
            has_sessions = has_sessions and bool(self._describe_dates(select_sessions(timetable)))
        is_listed = facts.is_place_to_go or kind in ACTIVITY_KINDS
        if has_sessions and (is_listed or self._is_holiday_scheme(listing, kind, timetable)):
            facts.is_in_whats_on = not self.area.codes or is_local(venues, self.area)
        facts.is_hidden_by_type = not facts.is_in_whats_on and is_hidden_by_type(listing)
        _add_contacts(facts, listing)
        return facts

    def _is_holiday_scheme(self, listing: Listing, kind: str, timetable: list[Schedule]) -> bool:
        if not can_be_holiday_scheme(kind, listing.values.get("name", ""), get_topics(listing)):
            return False
        holiday_only = [schedule for schedule in timetable if is_holiday_only(schedule, self.calendar)]
        return bool(self._describe_dates(holiday_only))

    def _describe_place(self, venues: list[Location]) -> str:
        """Name the venues that a search can measure the distance to."""
        names = []
        for venue in venues:
            if venue.location_type != LocationType.PHYSICAL:
                continue
            if venue.public_point or self.is_known_postcode(venue.postal_code):
                names.append(venue.city or venue.outcode or "On the map")
        return ", ".join(dict.fromkeys(names))

    def _describe_dates(self, timetable: list[Schedule]) -> str:
        upcoming = list(filter(self._has_dates, timetable))
        if not upcoming:
            return ""
        return format_times(upcoming, self.today) or "Upcoming dates"

    def _has_dates(self, schedule: Schedule) -> bool:
        first = future_start(schedule, self.today) or self.today
        return bool(occurrences_of(schedule, on=first, calendar=self.calendar))


def _is_known_postcode(postcode: str) -> bool:
    if district_centroid(outcode_of(postcode)):  # needs no query
        return True
    return Location(postal_code=postcode).get_distance_point() is not None


def _add_contacts(facts: Facts, listing: Listing) -> None:
    contacts = [Contact(**row) for row in listing.get_all_parts("contacts")]
    reachable = [contact for contact in contacts if contact.phone or contact.email]
    has_own_details = bool(listing.values.get("email") or listing.get_all_parts("phones"))
    facts.has_contact = has_own_details or any(contact.is_public for contact in reachable)
    facts.has_contact_after_consent = has_own_details or bool(reachable)
    facts.hidden_contacts = sum(not contact.is_public for contact in contacts)

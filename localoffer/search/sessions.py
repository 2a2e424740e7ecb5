"""Index a listing's sessions one by one, if they have their own ages or prices."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from localoffer.listings.cards import format_times
from localoffer.listings.facets import SESSION_KINDS, get_schedules, get_time_codes, get_weekdays
from localoffer.listings.presenters.prices import SessionPrices
from localoffer.listings.presenters.wording import describe_ages
from localoffer.models import Schedule, Service
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.details import NO_DETAILS, SessionDetails, get_details
from localoffer.schedules.occurrences import SchoolCalendar, occurrences
from search.documents import DAYS, HORIZON_DAYS, VARIED_SESSIONS, DocumentSession, SearchDocument

_UNKNOWN_DAY = ""


def add_sessions(document: SearchDocument, service: Service, today: date, calendar: SchoolCalendar) -> SearchDocument:
    """Return the document with its sessions, and with the ages and cost codes that cover them all."""
    sessions = _SessionBuilder(service, today, calendar).build()
    if not sessions:
        return document
    costs = frozenset(code for session in sessions for code in session.costs)
    told = dict(document.told)
    if any(details.price or details.is_free for details in map(get_details, get_schedules(service))):
        told.pop("cost", None)
    maximums = [session.maximum_age for session in sessions if session.maximum_age is not None]
    return replace(
        document,
        sessions=sessions,
        codes={**document.codes, "cost": costs, "sessions": frozenset({VARIED_SESSIONS})},
        told=told,
        minimum_age=min(session.minimum_age or 0 for session in sessions) or None,
        maximum_age=max(maximums) if len(maximums) == len(sessions) else None,
    )


class _SessionBuilder:
    def __init__(self, service: Service, today: date, calendar: SchoolCalendar) -> None:
        self.service = service
        self.today = today
        self.calendar = calendar
        self.prices = SessionPrices(service, today)

    def build(self) -> tuple[DocumentSession, ...]:
        running = [schedule for schedule in get_schedules(self.service) if is_upcoming(schedule, self.today)]
        if not any(map(self._differs_from_listing, running)):
            return ()
        sessions = [session for schedule in running for session in self._split_by_day(schedule)]
        if self.service.is_place_to_go or self.service.kind not in SESSION_KINDS:
            # A therapy service with one workshop for under-5s still sees older children.
            sessions.append(self._build_undated(NO_DETAILS, _UNKNOWN_DAY))
        return tuple(sessions)

    def _differs_from_listing(self, schedule: Schedule) -> bool:
        details = get_details(schedule)
        if details.has_age_limits or details.cost:
            return True
        return any(self.prices.get_codes(details, day) != self.prices.listing_codes for day in _get_days(schedule))

    def _split_by_day(self, schedule: Schedule) -> Iterator[DocumentSession]:
        """Yield a session for each weekday, because a price can be named after one."""
        times = get_time_codes([schedule], on=self.today, calendar=self.calendar).difference(DAYS)
        when = format_times([schedule], self.today)
        if when and schedule.is_online:
            when += ", online"
        upcoming = occurrences([schedule], on=self.today, calendar=self.calendar, days=HORIZON_DAYS)
        points = (
            place.location.get_distance_point()
            for place in self.service.places.all()
            if place.pk == schedule.service_at_location_id
        )
        point = next(points, None)
        for day in _get_days(schedule):
            session = self._build_undated(get_details(schedule), day)
            on_day = (occurrence for occurrence in upcoming if day in (_UNKNOWN_DAY, DAYS[occurrence.starts.weekday()]))
            yield replace(
                session,
                times=times | {day},
                occurrences={occurrence.starts: occurrence.ends for occurrence in on_day},
                point=point,
                card={**session.card, "when": when},
            )

    def _build_undated(self, details: SessionDetails, day: str) -> DocumentSession:
        service = self.service
        ages = details.ages or describe_ages(service)
        return DocumentSession(
            *details.get_age_limits(service.minimum_age, service.widest_age),
            costs=frozenset(self.prices.get_codes(details, day)),
            card={"ages": ages, "cost": self.prices.format(details, day)},
        )


def _get_days(schedule: Schedule) -> list[str]:
    return sorted(get_weekdays([schedule])) or [_UNKNOWN_DAY]

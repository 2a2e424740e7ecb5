"""Find a listing's next occurrence on the requested days and times of day."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from itertools import takewhile

from search.documents import DAY_PARTS, DAYS
from search.query import Preference, SearchRequest, codes_of, days_of
from signpost import settable_clock

# Start and end, as Unix timestamps.
Window = tuple[int, int]


@dataclass(frozen=True, slots=True)
class OccurrenceFilter:
    """Selects start times from `since` up to the `last` day.

    `weekdays` (0 is Monday) and `parts` of the day restrict them further, unless empty.
    """

    since: datetime
    weekdays: frozenset[int] = frozenset()
    parts: frozenset[str] = frozenset()
    last: date | None = None

    @property
    def is_narrow(self) -> bool:
        """Whether any future time is excluded."""
        return bool(self.weekdays or self.parts or self.last)

    @property
    def day_codes(self) -> list[str]:
        return [DAYS[weekday] for weekday in self.weekdays]

    @property
    def hours(self) -> list[int]:
        """The clock hours within the selected parts of the day."""
        return [hour for hour in range(24) if self._is_in_day_parts(time(hour))]

    def wider(self) -> "OccurrenceFilter | None":
        """Return a copy without the time of day, or else the end date, or else the weekdays. None if unrestricted."""
        if self.parts:
            return replace(self, parts=frozenset())
        if self.last:
            return replace(self, last=None)
        return OccurrenceFilter(self.since) if self.weekdays else None

    def first(self, starts: Iterable[str]) -> datetime | None:
        """Return the first match among the sorted `starts`."""
        for start in starts:
            if self._matches(moment := datetime.fromisoformat(start)):
                return moment
        return None

    def begun(self, starts: Iterable[str]) -> datetime | None:
        """Return the latest of the sorted `starts` that is before `since` on the same day."""
        moments = map(datetime.fromisoformat, starts)
        earlier = list(takewhile(lambda moment: moment < self.since, moments))
        return (
            earlier[-1]
            if earlier and earlier[-1].astimezone(settable_clock.LONDON).date() == self.since.date()
            else None
        )

    def _matches(self, moment: datetime) -> bool:
        if moment < self.since or not self.is_narrow:
            return moment >= self.since
        local = moment.astimezone(settable_clock.LONDON)
        if self.last and local.date() > self.last:
            return False
        return (not self.weekdays or local.weekday() in self.weekdays) and (
            not self.parts or self._is_in_day_parts(local.time())
        )

    def _is_in_day_parts(self, of_day: time) -> bool:
        return any(DAY_PARTS[part][0] <= of_day < DAY_PARTS[part][1] for part in self.parts)


def occurrence_filter(request: SearchRequest) -> OccurrenceFilter:
    """Return the filter for the request's dates, weekdays and parts of the day, starting no earlier than now."""
    days = [day for preference in request.preferences for stretch in preference.dates for day in stretch]
    since = settable_clock.now()
    if days:
        since = max(since, datetime.combine(min(days), time(), settable_clock.LONDON))
    parts = _allowed_codes(request, "time", DAY_PARTS)
    return OccurrenceFilter(
        since, frozenset(map(DAYS.index, _allowed_codes(request, "day", DAYS))), parts, max(days, default=None)
    )


def windows(preference: Preference) -> list[Window]:
    """Return the future time windows for a preference's dates and hours."""

    def at(day: date, hour: time = time.min) -> int:
        return round(datetime.combine(day, hour, settable_clock.LONDON).timestamp())

    if preference.hours:
        ranges = [
            (at(day, opens), at(day, closes)) for day in days_of(preference.dates) for opens, closes in preference.hours
        ]
    else:
        ranges = [(at(first), at(last, time.max)) for first, last in preference.dates]
    now = int(settable_clock.now().timestamp())
    return [(max(opens, now), closes) for opens, closes in ranges if closes > now]


def list_period_codes(preference: Preference) -> list[str]:
    return [day.isoformat() for day in days_of(preference.dates)]


def _allowed_codes(request: SearchRequest, facet: str, codes: Collection[str]) -> frozenset[str]:
    """Return the facet's selected or else preferred codes, minus negated ones. Empty if it is unconstrained."""
    preferences = (*request.preferences, *request.demands)
    preferred = codes_of(preferences, facet)
    negated = codes_of(preferences, facet, refused=True)
    allowed = request.filters.get(facet) or preferred or (codes if negated else ())
    return frozenset(allowed).intersection(codes).difference(negated)

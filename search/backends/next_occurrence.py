"""When something is next on, as far as it matters to whoever asks: on the days, and at the time of day, they asked for."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from itertools import takewhile

from search.documents import DAY_PARTS, DAYS
from search.lib import dates
from search.query import Preference, SearchRequest, codes_of, days_of

# From which moment until which, in seconds since 1970.
Window = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Coming:
    """The moments from `since` on that fall on one of `weekdays` (0 is Monday); on any day where there are none. Where there are
    `parts` of the day, only the moments within one of them; and none after the `last` day."""

    since: datetime
    weekdays: frozenset[int] = frozenset()
    parts: frozenset[str] = frozenset()
    last: date | None = None

    @property
    def is_narrow(self) -> bool:
        """Whether any moment to come does not matter."""
        return bool(self.weekdays or self.parts or self.last)

    @property
    def hours(self) -> list[int]:
        """The hours of the clock that its parts of the day hold."""
        return [hour for hour in range(24) if self._is_the_time(time(hour))]

    def wider(self) -> "Coming | None":
        """The same at any time of day, or else in any week, or else on any day; None where it is that already."""
        if self.parts:
            return replace(self, parts=frozenset())
        if self.last:
            return replace(self, last=None)
        return Coming(self.since) if self.weekdays else None

    def first(self, starts: Iterable[str]) -> datetime | None:
        """The first of `starts`, which are in order, that matters."""
        for start in starts:
            if self._matters(moment := datetime.fromisoformat(start)):
                return moment
        return None

    def begun(self, starts: Iterable[str]) -> datetime | None:
        """The last of `starts`, which are in order, that was earlier on the day of `since`."""
        moments = map(datetime.fromisoformat, starts)
        earlier = list(takewhile(lambda moment: moment < self.since, moments))
        return earlier[-1] if earlier and earlier[-1].astimezone(dates.LONDON).date() == self.since.date() else None

    def _matters(self, moment: datetime) -> bool:
        if moment < self.since or not self.is_narrow:
            return moment >= self.since
        local = moment.astimezone(dates.LONDON)
        if self.last and local.date() > self.last:
            return False
        return (not self.weekdays or local.weekday() in self.weekdays) and (
            not self.parts or self._is_the_time(local.time())
        )

    def _is_the_time(self, of_day: time) -> bool:
        return any(DAY_PARTS[part][0] <= of_day < DAY_PARTS[part][1] for part in self.parts)


def coming(request: SearchRequest) -> Coming:
    """What matters to `request`: from the first day that was asked for on, or from now; on the days of the week and in the parts
    of the day that suit."""
    days = [day for preference in request.preferences for stretch in preference.dates for day in stretch]
    since = dates.now()
    if days:
        since = max(since, datetime.combine(min(days), time(), dates.LONDON))
    parts = _suiting(request, "time", DAY_PARTS)
    return Coming(since, frozenset(map(DAYS.index, _suiting(request, "day", DAYS))), parts, max(days, default=None))


def windows(wish: Preference) -> list[Window]:
    """When something has to be on to fit the dates of `wish`, and its hours where it has any; without what is past."""

    def at(day: date, hour: time = time.min) -> int:
        return round(datetime.combine(day, hour, dates.LONDON).timestamp())

    if wish.hours:
        asked = [(at(day, opens), at(day, closes)) for day in days_of(wish.dates) for opens, closes in wish.hours]
    else:
        asked = [(at(first), at(last, time.max)) for first, last in wish.dates]
    now = int(dates.now().timestamp())
    return [(max(opens, now), closes) for opens, closes in asked if closes > now]


def _suiting(request: SearchRequest, facet: str, codes: Collection[str]) -> frozenset[str]:
    """Those of a facet's `codes` that were chosen, or else wished for, less those refused; none where nothing is said of them."""
    said = (*request.preferences, *request.demands)
    wished, refused = codes_of(said, facet), codes_of(said, facet, refused=True)
    suiting = request.filters.get(facet) or wished or (codes if refused else ())
    return frozenset(suiting).intersection(codes).difference(refused)

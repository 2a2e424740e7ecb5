"""Parse the page's query string. Parsing never fails: unusable values are reported as problems."""

from dataclasses import dataclass
from datetime import date, timedelta
from urllib.parse import urlencode

from django.http import QueryDict

from localoffer.places_to_go.links import get_places_url
from localoffer.search.carried import DAYS_SEPARATOR, MAX_DAYS, read_shared_filters
from localoffer.search.query_string import QueryString
from search.pipeline.parameters import SearchParameters
from signpost import settable_clock
from signpost.dates import describe_past_dates

WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
MAX_DAYS_AHEAD = 731


class _PlacesQueryString(QueryString):
    __slots__ = ()

    @property
    def href(self) -> str:
        return get_places_url(urlencode(self.parameters))


@dataclass(frozen=True, slots=True)
class PlaceFilters:
    """`query_string` has only the parameters that could be used."""

    search: SearchParameters
    problems: tuple[str, ...]
    query_string: QueryString
    span: tuple[date, date] | None = None  # the first and last chosen day

    @property
    def days(self) -> list[date]:
        if self.span is None:
            return []
        first, last = self.span
        return [first + timedelta(days=offset) for offset in range((last - first).days + 1)]


def parse_place_filters(parameters: QueryDict) -> PlaceFilters:
    search = read_shared_filters(parameters, "places")
    problems = [problem.text for problem in search.problems]
    query_string: QueryString = _PlacesQueryString(search.parameters)
    code = parameters.get("day", "").strip().lower()
    today = settable_clock.today()
    span = _parse_span(code, today)
    if span and span[1] < today:
        problems.append(f"{describe_past_dates(*span, today)} Showing places for any day.")
        span = None
    elif span:
        span = max(span[0], today), span[1]
        query_string = query_string.with_value("day", code)
    elif code:
        problems.append("Choose today or a day that is coming up. Showing places for any day.")
    return PlaceFilters(search, tuple(problems), query_string, span)


def get_named_days(today: date) -> dict[str, date]:
    """Return today, tomorrow and the next of each weekday, soonest first."""
    week = [today + timedelta(days=ahead) for ahead in range(len(WEEKDAYS))]
    return {"today": week[0], "tomorrow": week[1]} | {WEEKDAYS[day.weekday()]: day for day in week}


def _parse_span(code: str, today: date) -> tuple[date, date] | None:
    """Parse a day, or a first and last day such as "2027-02-15..2027-02-19"."""
    start, _, end = code.partition(DAYS_SEPARATOR)
    first = _parse_day(start, today)
    last = _parse_day(end or start, today)
    if first and last and first <= last:
        return first, min(last, first + timedelta(days=MAX_DAYS - 1))
    return None


def _parse_day(code: str, today: date) -> date | None:
    if named := get_named_days(today).get(code):
        return named
    try:
        day = date.fromisoformat(code)
    except ValueError:
        return None
    return day if (day - today).days <= MAX_DAYS_AHEAD else None

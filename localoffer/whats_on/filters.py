"""Parse the What's on query string. Parsing never fails: unusable values are reported as problems."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from urllib.parse import urlencode

from django.http import QueryDict
from django.urls import reverse

from localoffer.listings.session_filters import NO_FILTERS, SessionFilters
from localoffer.listings.sessions import DAYS_IN_WEEK
from localoffer.search.carried import MAX_DAYS, read_shared_filters
from localoffer.search.query_string import QueryString
from search.parser.dates.school_holidays import named_break
from search.pipeline.parameters import Problem, SearchParameters
from search.registry import SchoolBreak
from signpost import settable_clock
from signpost.dates import describe_past_dates, format_date, get_weekend_dates, is_distant

OWN_FACETS = ("need",)
# School holiday codes and labels. With spaces for hyphens, a code is the name that the query parser uses.
HOLIDAYS = {
    "october-half-term": "October half term",
    "christmas": "Christmas holidays",
    "february-half-term": "February half term",
    "easter": "Easter holidays",
    "may-half-term": "May half term",
    "summer": "Summer holidays",
}
_HOLIDAY = re.compile(rf"(?P<code>{'|'.join(HOLIDAYS)})(?:-(?P<year>[0-9]{{4}}))?")
LAST_PAGE = 100_000


@dataclass(frozen=True, slots=True)
class DateRange:
    """An inclusive date range. `code` is empty if the user entered the dates."""

    first: date
    last: date
    name: str
    code: str = ""
    year: int | None = None  # the year in which a school holiday starts

    @property
    def when(self) -> str:
        """The value of `when` in a link. A holiday has its year, so that the link keeps meaning these dates."""
        return f"{self.code}-{self.year}" if self.year else self.code


class _NoDatesError(Exception):
    """The requested dates cannot be shown. The message tells the family why."""


class Selection(QueryString):
    """The parameters of a What's on URL."""

    __slots__ = ()

    @property
    def href(self) -> str:
        return self._url_for("localoffer:whats-on")

    @property
    def calendar(self) -> str:
        """The URL of the calendar file. Phones store it, so full postcodes are reduced to districts."""
        return Selection(self.shared.parameters)._url_for("localoffer:whats-on-calendar")

    @property
    def printout(self) -> str:
        """The URL of the whole period, to print. People pass it on, so full postcodes are reduced to districts."""
        return Selection((*self.shared.parameters, ("print", "yes"))).href

    @property
    def email(self) -> str:
        """The URL of the staff screen that copies the whole period."""
        return self._url_for("whats_on_email")

    def _url_for(self, name: str) -> str:
        url = reverse(name)
        return f"{url}?{urlencode(self.parameters)}" if self.parameters else url


@dataclass(frozen=True, slots=True)
class ParsedSelection:
    """A parsed What's on request: date range, filters, URL parameters and page number."""

    span: DateRange
    asked: SearchParameters
    selection: Selection
    page: int
    problems: tuple[Problem, ...]
    with_groups: bool
    date_notice: str  # why `span` is not, or may not be, the dates that the link was made for

    @property
    def is_next_week(self) -> bool:
        return self.span.code == "week"

    @property
    def narrowed(self) -> SessionFilters:
        """The filters, in the form that `find_slots()` takes."""
        request = self.asked.request
        return SessionFilters(request.near, request.miles, tuple(request.ages), request.filters, self.with_groups)

    @property
    def is_common(self) -> bool:
        """True for named dates with no filters. That says nothing about the family, so the sessions may be cached."""
        return bool(self.span.code) and self.narrowed == NO_FILTERS


def parse_selection(parameters: QueryDict, *, today: date, breaks: Sequence[SchoolBreak]) -> ParsedSelection:
    """Parse `when` (a named range's code) or `from` and `to`, then the filters, `groups` and `page`."""
    problems: list[Problem] = []
    when = parameters.get("when", "")
    page = _parse_page(parameters.get("page", ""))
    try:
        span = _parse_custom_range(parameters, today, problems) or _parse_named_range(when, today, breaks, problems)
        date_notice = _describe_distant_holiday(span, when, today)
    except _NoDatesError as error:
        span = _get_next_week(today)
        date_notice = str(error)
        page = 1
    asked = read_shared_filters(parameters, "What's on", OWN_FACETS)
    days: tuple[tuple[str, str], ...] = ()
    if not span.code:
        days = (("from", span.first.isoformat()), ("to", span.last.isoformat()))
    elif span.code != "week":
        days = (("when", span.when),)
    groups = [("groups", "yes")] if parameters.get("groups") == "yes" else []
    return ParsedSelection(
        span=span,
        asked=asked,
        selection=Selection((*days, *asked.parameters, *groups)),
        page=page,
        problems=(*problems, *asked.problems),
        with_groups=bool(groups),
        date_notice=date_notice,
    )


def get_named_ranges(today: date, breaks: Sequence[SchoolBreak]) -> Iterator[DateRange]:
    """Yield the named ranges: the next few days, then the known school holidays, soonest first."""
    yield _get_next_week(today)
    yield DateRange(today, today, "Today", "today")
    tomorrow = today + timedelta(days=1)
    yield DateRange(tomorrow, tomorrow, "Tomorrow", "tomorrow")
    yield DateRange(*get_weekend_dates(today, settable_clock.now().time()), "This weekend", "weekend")
    holidays = [holiday for code in HOLIDAYS if (holiday := _find_holiday(code, today, breaks))]
    yield from sorted(holidays, key=lambda span: span.first)


def _get_next_week(today: date) -> DateRange:
    return DateRange(today, today + timedelta(days=DAYS_IN_WEEK - 1), "Next 7 days", "week")


def _find_holiday(code: str, today: date, breaks: Sequence[SchoolBreak]) -> DateRange | None:
    """Return what is left of the current or next holiday with this code."""
    holiday = named_break(code.replace("-", " "), breaks, today)
    if holiday is None:
        return None
    return DateRange(max(holiday.first, today), holiday.last, HOLIDAYS[code], code, holiday.first.year)


def _parse_named_range(when: str, today: date, breaks: Sequence[SchoolBreak], problems: list[Problem]) -> DateRange:
    if match := _HOLIDAY.fullmatch(when):
        return _parse_holiday(match["code"], match["year"], today, breaks)
    named = {span.code: span for span in get_named_ranges(today, breaks)}
    if when and when not in named:
        problems.append(Problem("when", "We did not recognise those dates. Showing the next 7 days."))
    return named.get(when, named["week"])


def _parse_holiday(code: str, year: str | None, today: date, breaks: Sequence[SchoolBreak]) -> DateRange:
    """Return that year's holiday, or without a year the next one. Raises _NoDatesError if it is over or not known."""
    if year:
        breaks = [school_break for school_break in breaks if school_break.first.year == int(year)]
    if holiday := _find_holiday(code, today, breaks):
        return holiday
    name = HOLIDAYS[code]
    if not year:
        raise _NoDatesError(f"We do not have dates for the next {name} yet.")
    if past := _find_holiday(code, date.min, breaks):
        raise _NoDatesError(f"These dates have passed: the {name} ended on {format_date(past.last)}.")
    raise _NoDatesError(f"We do not have dates for the {name} in {year}.")


def _describe_distant_holiday(span: DateRange, when: str, today: date) -> str:
    """Warn when a link to a holiday has no year, and was probably made for the one that has just ended."""
    if when not in HOLIDAYS or span.code != when or not is_distant(span.first, today):
        return ""
    if span.first.year > today.year:
        return f"These dates are next year, in {span.first:%B %Y}."
    return f"These dates are not until {span.first:%B %Y}."


def _parse_custom_range(parameters: QueryDict, today: date, problems: list[Problem]) -> DateRange | None:
    """Parse `from` and `to`. `from` alone means that day; `to` alone means from today.

    Raises _NoDatesError if the dates have passed.
    """
    days = {name: _parse_date(name, parameters.get(name, "").strip(), problems) for name in ("from", "to")}
    first = days["from"]
    last = days["to"]
    if first is None and last is None:
        return None
    first = first or min(today, last or today)
    last = last or first
    if last < first:
        first, last = last, first
    if last < today:
        raise _NoDatesError(describe_past_dates(first, last, today))
    first = max(first, today)
    if (last - first).days >= MAX_DAYS:
        last = first + timedelta(days=MAX_DAYS - 1)
        problems.append(Problem("to", f"That date range is too long. Showing the first {MAX_DAYS} days."))
    return DateRange(first, last, "")


def _parse_date(name: str, text: str, problems: list[Problem]) -> date | None:
    try:
        day = date.fromisoformat(text) if text else None
    except ValueError:
        day = None
        problems.append(Problem(name, f"We did not recognise the date “{text[:40]}”. Enter a date like 2026-11-28."))
    if day is not None and not 1900 < day.year < 3000:
        problems.append(Problem(name, "That date is too far ahead."))
        return None
    return day


def _parse_page(text: str) -> int:
    is_number = text.isascii() and text.isdigit() and len(text) < 20
    if not is_number:
        return 1
    return min(max(1, int(text)), LAST_PAGE)

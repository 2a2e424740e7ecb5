"""Build the What's on page: sessions by day, filter options and broader selections.

A selection is the dates and filters that a family chose. Each day's less useful sessions are folded under a heading.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from itertools import groupby, islice
from math import inf
from typing import NamedTuple
from urllib.parse import urlencode
from uuid import UUID

from django.http import QueryDict
from django.utils.text import get_text_list

from localoffer.cards.card import ListingCard, Tag
from localoffer.cards.sessions import present_session
from localoffer.listings.session_filters import NO_FILTERS, SessionFilters
from localoffer.listings.sessions import ListingSession, find_slots, present_slots
from localoffer.places_to_go.links import get_places_url
from localoffer.places_to_go.selectors import count_closed_today, find_places_by_day, rotate_by_day
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.session_keys import add_day_to_url
from localoffer.schedules.slots import Slot
from localoffer.search.carried import Parameters, add_to_url, get_carried, write_open_days
from localoffer.search.filter_form import Chip, Facet, FilterForm, build_facet, build_filter_form, iter_chips
from localoffer.search.query_string import SearchLink
from localoffer.whats_on.filters import (
    HOLIDAYS,
    OWN_FACETS,
    DateRange,
    ParsedSelection,
    get_named_ranges,
    parse_selection,
)
from localoffer.whats_on.selectors import REPEATING, find_shown_slots, split_by_distance
from search.pipeline.ages import format_age
from search.pipeline.relaxations import MAX_RELAXATIONS
from search.query import SearchRequest
from search.registry import SchoolBreak
from signpost import settable_clock
from signpost.caching.expiry import has_passed
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_weekday_days, get_weekend_dates

_PLACES_NAMED = 2
# With a postcode or ages, only this many of the best places take turns.
_BEST_PLACES = 6
# Each day and listing that has a session.
_Listed = frozenset[tuple[date, UUID]]
PAGE_SIZE = 30  # rows that are not folded
MAX_PAGE_ROWS = 60
_REPEATING_SHOWN = 3  # each day
_MORE_REPEATING = "More that run most days"
_MUST_WAIT = "Full or waiting list"
_UNKNOWN = "Check before you go"
_LATE_IN_DAY = time(16)
EXTENDED_DAYS = 28
HOLIDAYS_SHOWN = 2


@dataclass(frozen=True, slots=True)
class OpenPlaces:
    """A few of the places that are open on a day. `href` lists them all, with the family's filters."""

    named: tuple[SearchLink, ...]
    more: int
    href: str


def _find_open_places(parsed: ParsedSelection, slots: Iterable[Slot]) -> dict[date, OpenPlaces]:
    """Return the places that pass the filters, for each day that has any besides those with a session in `slots`."""
    listed = frozenset((slot.starts.date(), slot.service_id) for slot in slots)
    carried = get_carried(parsed.asked)
    if parsed.is_common and not carried:
        return _find_common_lines(parsed.span, listed, count_closed_today())
    return _find_lines(parsed.span, listed, parsed.asked.request, carried)


@cache_until_changed
def _find_common_lines(span: DateRange, listed: _Listed, closed_today: int) -> dict[date, OpenPlaces]:
    """`closed_today` is only part of the cache key."""
    return _find_lines(span, listed, SearchRequest(), ())


def _find_lines(
    span: DateRange, listed: _Listed, request: SearchRequest, carried: Parameters
) -> dict[date, OpenPlaces]:
    days = [span.first + timedelta(days=offset) for offset in range((span.last - span.first).days + 1)]
    is_ranked = bool(request.near or request.ages)
    places_url = get_places_url()
    lines = {}
    for day, matches in find_places_by_day(request, days).items():
        sure = [match.place for match in matches if not match.is_unsure]
        others = [place for place in sure if (day, place.summary.pk) not in listed]
        if not others:
            continue
        candidates = others[:_BEST_PLACES] if is_ranked else others
        chosen = rotate_by_day(candidates, day, step=_PLACES_NAMED)[:_PLACES_NAMED]
        named = tuple(SearchLink(place.name, add_day_to_url(place.summary.get_absolute_url(), day)) for place in chosen)
        href = add_to_url(places_url, (*carried, *write_open_days((day, day))))
        lines[day] = OpenPlaces(named, len(others) - len(named), href)
    return lines


class Row(NamedTuple):
    """A session in a day's list. A folded one is hidden under a heading until the family opens it."""

    slot: Slot
    fold: str = ""  # the heading that it is folded under, if any

    @property
    def day(self) -> date:
        return self.slot.starts.date()


def _paginate_slots(slots: Iterable[Slot]) -> list[list[Row]]:
    """Return pages of rows for slots that are in time order."""
    pages: list[list[Row]] = []
    shown = 0
    for _, day_slots in groupby(slots, key=lambda slot: slot.starts.date()):
        for row in _arrange_day(day_slots):
            is_one_too_many = shown == PAGE_SIZE and not row.fold
            if not pages or is_one_too_many or len(pages[-1]) == MAX_PAGE_ROWS:
                pages.append([])
                shown = 0
            pages[-1].append(row)
            if not row.fold:
                shown += 1
    return pages


def _arrange_day(slots: Iterable[Slot]) -> Iterator[Row]:
    """Yield the day's own sessions, the nearest few camps and daily clubs, then the folded rows.

    In each part, the sessions that are known to suit the children come first, and cancelled ones last.
    """
    repeating = []
    unknown = []
    waiting = []
    for slot in sorted(slots, key=lambda slot: (slot.is_cancelled, slot.age_fit)):
        if slot.unknown:
            unknown.append(slot)
        elif slot.must_wait and not slot.is_cancelled:
            waiting.append(slot)
        elif slot.recurrence in REPEATING:
            repeating.append(slot)
        else:
            yield Row(slot)
    repeating.sort(key=lambda slot: (slot.is_cancelled, slot.age_fit, inf if slot.miles is None else slot.miles))
    for slot in repeating[:_REPEATING_SHOWN]:
        yield Row(slot)
    for slot in repeating[_REPEATING_SHOWN:]:
        yield Row(slot, _MORE_REPEATING)
    for slot in unknown:
        yield Row(slot, _UNKNOWN)
    for slot in waiting:
        yield Row(slot, _MUST_WAIT)


@dataclass(frozen=True, slots=True)
class Day:
    """A day's cards, by the heading that they are folded under. That is empty for those in view."""

    on: date
    cards: dict[str, list[ListingCard]] = field(default_factory=dict)
    is_public_holiday: bool = False


@dataclass(frozen=True, slots=True)
class WhatsOnResults:
    """The context for the What's on page."""

    heading: str
    total: int  # leaves out cancelled sessions, and those to check before you go
    page: int
    pages: int
    days: tuple[Day, ...]
    spans: tuple[SearchLink, ...]  # links to named dates, such as this weekend
    chosen: tuple[Chip, ...]  # the filters in use
    form: FilterForm
    needs: Facet
    carried: Parameters  # the filters that links take to other pages
    wider: tuple[SearchLink, ...]  # if nothing matches, links to fewer filters or later dates
    further_page: int | None  # the page on which the sessions beyond `nearby_miles` start
    nearby_miles: int
    day_pages: Mapping[date, int]  # the page on which each day starts
    continued_day: date | None  # the day that the next page starts with
    has_venues: bool
    has_general_sessions: bool
    term_dates_notice: str
    open_places: Mapping[date, OpenPlaces]


def build_whats_on_page(
    parsed: ParsedSelection, *, now: datetime, calendar: SchoolCalendar, breaks: tuple[SchoolBreak, ...]
) -> WhatsOnResults:
    """Return one page of sessions. If the family gave a location, distant sessions follow on pages of their own."""
    slots = find_shown_slots(parsed, now, calendar)
    matches = [slot for slot in slots if not (slot.is_cancelled or slot.unknown)]
    nearby, further, nearby_miles = split_by_distance(slots)
    nearby_rows = _paginate_slots(nearby) or [[]]  # there is always a first page
    nearby_pages = dict(enumerate(nearby_rows, start=1))
    further_pages = dict(enumerate(_paginate_slots(further), start=len(nearby_pages) + 1))
    page_count = len(nearby_pages) + len(further_pages)
    page = min(parsed.page, page_count)
    pages = nearby_pages if page in nearby_pages else further_pages
    rows = tuple(pages[page])
    # Filtered rows hold a family's ages and distances, so they are never cached.
    shown = _present_common_days(rows, calendar) if parsed.is_common else _present_days(rows, calendar, parsed.narrowed)
    next_rows = pages.get(page + 1)

    open_places = _find_open_places(parsed, slots) if pages is nearby_pages else {}
    day_pages = _find_day_pages(pages, other_days=open_places)
    days = {day: Day(day) for day in open_places if day_pages[day] == page} | shown

    asked = parsed.asked
    chips = list_chips(parsed)
    return WhatsOnResults(
        heading=describe_span(parsed.span),
        total=len(matches),
        page=page,
        pages=page_count,
        days=tuple(days[day] for day in sorted(days)),
        open_places=open_places,
        day_pages=day_pages,
        continued_day=next_rows[0].day if next_rows else None,
        has_venues=any(slot.locations for slot in matches),
        has_general_sessions=any(row.slot.is_general for row in rows),
        further_page=min(further_pages, default=None),
        nearby_miles=nearby_miles,
        spans=tuple(_range_links(parsed, now, breaks)),
        chosen=chips,
        form=build_filter_form(asked),
        needs=build_facet("need", "Need", asked),
        carried=get_carried(asked),
        wider=() if matches else tuple(_relaxed_links(parsed, chips, now, calendar, breaks)),
        term_dates_notice=describe_missing_terms(calendar.find_unknown_day(parsed.span.first, parsed.span.last)),
    )


def _present_days(
    rows: Sequence[Row], calendar: SchoolCalendar, filters: SessionFilters = NO_FILTERS
) -> dict[date, Day]:
    folds = {row.slot.key: row.fold for row in rows if row.fold}
    days: dict[date, Day] = {}
    for session in present_slots([row.slot for row in rows], calendar):
        on = session.starts.date()
        day = days.setdefault(on, Day(on, is_public_holiday=session.is_public_holiday))
        card = present_session(session, _build_tags(session, filters), filters.filters.get("access", ()))
        fold = folds.get(session.key, "") if session.key else ""
        day.cards.setdefault(fold, []).append(card)
    return days


_present_common_days = cache_until_changed(_present_days)


def _build_tags(session: ListingSession, filters: SessionFilters) -> list[Tag]:
    tags = []
    if session.is_support_group:
        tags.append(Tag("Support group", "purple"))
    elif len(filters.ages) > 1:
        tags.append(_describe_suited_ages(session, len(filters.ages)))
    if "need" in filters.filters and not session.is_general:
        tags.append(Tag("For the need you chose", "blue"))
    return tags


def _describe_suited_ages(session: ListingSession, children: int) -> Tag:
    if len(session.suited_ages) < children:
        names = [format_age(age) for age in session.suited_ages]
        return Tag(f"Suits age {get_text_list(names, 'and')}")
    if session.is_for_all_ages:
        return Tag("For all ages")
    if not session.ages:
        return Tag("Ask about ages")
    return Tag("Suits both ages" if children == 2 else f"Suits all {children} ages", "green")


def _find_day_pages(pages: Mapping[int, list[Row]], other_days: Iterable[date]) -> dict[date, int]:
    """Return the page on which each day starts, in date order. A day without rows follows the day before it."""
    first_pages: dict[date, int] = {}
    last_pages: dict[date, int] = {}
    for number, rows in pages.items():
        for row in rows:
            first_pages.setdefault(row.day, number)
            last_pages[row.day] = number

    day_pages = {}
    current = min(pages)
    for day in sorted({*first_pages, *other_days}):
        day_pages[day] = first_pages.get(day, current)
        current = last_pages.get(day, current)
    return day_pages


def describe_span(span: DateRange) -> str:
    days = format_weekday_days(span.first, span.last, settable_clock.today())
    return f"{span.name}: {days}" if span.name else days


def _range_links(parsed: ParsedSelection, now: datetime, breaks: tuple[SchoolBreak, ...]) -> Iterator[SearchLink]:
    """Yield links such as "This weekend". Late in the day, "Tomorrow" replaces "Today": "Next 7 days" has tonight."""
    anytime = parsed.selection.without("from").without("to").without("when")
    spans = list(get_named_ranges(now.date(), breaks))
    holidays = [span.when for span in spans if span.code in HOLIDAYS]
    is_late = has_passed(datetime.combine(now.date(), _LATE_IN_DAY, now.tzinfo), now)
    day = "tomorrow" if is_late else "today"
    offered = {"week", day, "weekend", *holidays[:HOLIDAYS_SHOWN], parsed.span.when}
    for span in spans:
        if span.when in offered:
            target = anytime if span.code == "week" else anytime.changed("when", span.when)
            yield SearchLink(span.name, target.href, is_here=span.when == parsed.span.when)


def list_chips(parsed: ParsedSelection) -> tuple[Chip, ...]:
    chips = list(iter_chips(parsed.asked, parsed.selection, OWN_FACETS))
    if parsed.with_groups:
        chips.append(Chip("groups", "With groups for parents", parsed.selection.without("groups")))
    return tuple(chips)


def _relaxed_links(
    parsed: ParsedSelection,
    chips: Iterable[Chip],
    now: datetime,
    calendar: SchoolCalendar,
    breaks: tuple[SchoolBreak, ...],
) -> Iterator[SearchLink]:
    """Yield links to broader selections that have results, with counts."""
    span = parsed.span
    narrowing = (chip for chip in chips if chip.parameter != "near")
    for chip in islice(narrowing, MAX_RELAXATIONS):
        remaining = QueryDict(urlencode(chip.remaining.parameters))
        narrowed = parse_selection(remaining, today=now.date(), breaks=breaks).narrowed
        count = len(find_slots(span.first, span.last, now=now, calendar=calendar, with_places=False, narrowed=narrowed))
        if count:
            yield SearchLink(f"Without “{chip.text}”: {count}", chip.href)
    for other in _get_later_ranges(span):
        slots = find_slots(
            other.first, other.last, now=now, calendar=calendar, with_places=False, narrowed=parsed.narrowed
        )
        if count := len(slots):
            days = parsed.selection.without("when").changed("from", other.first.isoformat())
            yield SearchLink(f"{other.name}: {count}", days.changed("to", other.last.isoformat()).href)


def _get_later_ranges(span: DateRange) -> Iterator[DateRange]:
    if span.code == "today":
        tomorrow = span.last + timedelta(days=1)
        yield DateRange(tomorrow, tomorrow, "Tomorrow")
    if span.code == "weekend":
        yield DateRange(*get_weekend_dates(span.last + timedelta(days=1)), "Next weekend")
    later = span.first + timedelta(days=EXTENDED_DAYS - 1)
    if later > span.last:
        yield DateRange(span.first, later, "In the 4 weeks from then")

"""Build the What's on page: sessions by day, filter options and broader selections.

A selection is the dates and filters that a family chose. Each day's less useful sessions are folded under a heading.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from itertools import islice
from urllib.parse import urlencode

from django.http import QueryDict
from django.utils.text import get_text_list

from localoffer.cards.card import ListingCard, Tag
from localoffer.cards.sessions import present_session
from localoffer.listings.session_filters import NO_FILTERS, SessionFilters
from localoffer.listings.sessions import ListingSession, find_slots, present_slots
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.search.carried import Parameters, get_carried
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
from localoffer.whats_on.open_places import OpenPlaces, find_open_places
from localoffer.whats_on.rows import Row, paginate_slots
from localoffer.whats_on.selectors import find_shown_slots, split_by_distance
from search.pipeline.ages import format_age
from search.pipeline.relaxations import MAX_RELAXATIONS
from search.registry import SchoolBreak
from signpost import settable_clock
from signpost.caching.expiry import has_passed
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_weekday_days, get_weekend_dates

_LATE_IN_DAY = time(16)
EXTENDED_DAYS = 28
HOLIDAYS_SHOWN = 2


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
    nearby_rows = paginate_slots(nearby) or [[]]  # there is always a first page
    nearby_pages = dict(enumerate(nearby_rows, start=1))
    further_pages = dict(enumerate(paginate_slots(further), start=len(nearby_pages) + 1))
    page_count = len(nearby_pages) + len(further_pages)
    page = min(parsed.page, page_count)
    pages = nearby_pages if page in nearby_pages else further_pages
    rows = tuple(pages[page])
    # Filtered rows hold a family's ages and distances, so they are never cached.
    shown = _present_common_days(rows, calendar) if parsed.is_common else _present_days(rows, calendar, parsed.narrowed)
    next_rows = pages.get(page + 1)

    open_places = find_open_places(parsed, slots) if pages is nearby_pages else {}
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

"""Build the What's on page: sessions by day, filter options and broader selections.

A selection is the dates and filters that a family chose. Each day's less useful sessions are folded under a heading.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import islice
from urllib.parse import urlencode

from django.http import QueryDict
from django.utils.text import get_text_list

from localoffer.cards.card import ListingCard, Tag
from localoffer.cards.sessions import present_session
from localoffer.listings.sessions import (
    Day,
    ListingSession,
    find_slots,
    group_by_day,
    present_slots,
    present_unfiltered_slots,
)
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.session_keys import SessionKey
from localoffer.search.carried import Parameters, get_carried
from localoffer.search.filter_form import Chip, Facet, FilterForm, build_facet, build_filter_form, iter_chips
from localoffer.search.query_string import SearchLink
from localoffer.whats_on.filters import (
    HOLIDAYS,
    OWN_FACETS,
    DateRange,
    ParsedSelection,
    Selection,
    get_named_ranges,
    parse_selection,
)
from localoffer.whats_on.open_places import OpenPlaces, find_open_places
from localoffer.whats_on.rows import Row, paginate_slots
from localoffer.whats_on.selectors import find_shown_slots, split_by_distance
from search.lib import dates
from search.pipeline.relaxations import MAX_RELAXATIONS
from search.registry import SchoolBreak
from signpost.caching.expiry import has_passed
from signpost.dates import format_weekday_days, get_weekend_dates

_LATE_IN_DAY = time(16)
EXTENDED_DAYS = 28
HOLIDAYS_SHOWN = 2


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
    problems: tuple[str, ...]
    first: date
    last: date
    has_custom_dates: bool
    form: FilterForm
    needs: Facet
    carried: Parameters  # the filters that links take to other pages
    chosen_days: tuple[date, date] | None  # the first and last, unless the family chose none
    wider: tuple[SearchLink, ...]  # if nothing matches, links to fewer filters or later dates
    selection: Selection
    further_page: int | None  # the page on which the sessions beyond `nearby_miles` start
    nearby_miles: int
    folds: Mapping[SessionKey | None, str]  # the heading of each folded session
    day_pages: Mapping[date, int]  # the page on which each day starts
    continued_day: date | None  # the day that the next page starts with
    with_groups: bool
    has_venues: bool
    has_need: bool
    has_general_sessions: bool
    typed_ages: Mapping[float, str]  # each child's age, and its label
    term_dates_notice: str
    open_places: Mapping[date, OpenPlaces]
    asked_access: tuple[str, ...]

    @property
    def ages(self) -> tuple[float, ...]:
        return tuple(self.typed_ages)

    def group_by_fold(self, day: Day) -> dict[str, list[ListingSession]]:
        """Group a day's sessions by the heading that they are folded under, which is empty for those in view."""
        groups: dict[str, list[ListingSession]] = {}
        for session in day.sessions:
            groups.setdefault(self.folds.get(session.key, ""), []).append(session)
        return groups

    def present_card(self, session: ListingSession) -> ListingCard:
        tags = []
        if session.is_support_group:
            tags.append(Tag("Support group", "purple"))
        elif len(self.ages) > 1:
            tags.append(self._describe_suited_ages(session))
        if self.has_need and not session.is_general:
            tags.append(Tag("For the need you chose", "blue"))
        return present_session(session, tags, self.asked_access)

    def _describe_suited_ages(self, session: ListingSession) -> Tag:
        if len(session.suited_ages) < len(self.ages):
            names = [self.typed_ages[age] for age in session.suited_ages]
            return Tag(f"Suits age {get_text_list(names, 'and')}")
        if session.is_for_all_ages:
            return Tag("For all ages")
        if not session.ages:
            return Tag("Ask about ages")
        return Tag("Suits both ages" if len(self.ages) == 2 else f"Suits all {len(self.ages)} ages", "green")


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
    present = present_unfiltered_slots if parsed.is_common else present_slots
    sessions = present(tuple(row.slot for row in pages[page]), calendar)
    next_rows = pages.get(page + 1)

    open_places = find_open_places(parsed, slots) if pages is nearby_pages else {}
    day_pages = _find_day_pages(pages, other_days=open_places)
    days = {day: Day(day, ()) for day in open_places if day_pages[day] == page}
    days |= {day.on: day for day in group_by_day(sessions)}

    asked = parsed.asked
    chips = list_chips(parsed)
    return WhatsOnResults(
        heading=describe_span(parsed.span),
        total=len(matches),
        page=page,
        pages=page_count,
        days=tuple(days[day] for day in sorted(days)),
        open_places=open_places,
        folds={row.slot.key: row.fold for row in pages[page] if row.fold},
        asked_access=asked.request.filters.get("access", ()),
        day_pages=day_pages,
        continued_day=next_rows[0].day if next_rows else None,
        with_groups=parsed.with_groups,
        has_venues=any(slot.locations for slot in matches),
        has_need="need" in parsed.narrowed.filters,
        has_general_sessions=any(session.is_general for session in sessions),
        further_page=min(further_pages, default=None),
        nearby_miles=nearby_miles,
        spans=tuple(_range_links(parsed, now, breaks)),
        chosen=chips,
        problems=tuple(problem.text for problem in parsed.problems),
        first=parsed.span.first,
        last=parsed.span.last,
        has_custom_dates=not parsed.span.code,
        form=build_filter_form(asked),
        needs=build_facet("need", "Need", asked),
        carried=get_carried(asked),
        chosen_days=None if parsed.is_next_week else (parsed.span.first, parsed.span.last),
        typed_ages=parsed.ages,
        wider=() if matches else tuple(_relaxed_links(parsed, chips, now, calendar, breaks)),
        selection=parsed.selection,
        term_dates_notice=describe_missing_terms(calendar.find_unknown_day(parsed.span.first, parsed.span.last)),
    )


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
    days = format_weekday_days(span.first, span.last, dates.today())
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

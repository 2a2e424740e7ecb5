"""Build the What's on page: events, sessions by day, daily places, filter options and broader selections."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from itertools import islice
from typing import ClassVar

from django.template.defaultfilters import pluralize
from django.utils.text import get_text_list

from localoffer.listings.sessions import (
    Day,
    ListingSession,
    SessionFilters,
    find_slots,
    group_by_day,
    present_slots,
)
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.session_keys import SessionKey
from localoffer.schedules.slots import Recurrence, Slot
from localoffer.search.changes import DISTANCES
from localoffer.search.query_string import SearchLink
from localoffer.whats_on.filters import FILTERS, DateRange, ParsedSelection, Selection, get_named_ranges
from localoffer.whats_on.selectors import arrange_slots, group_repeats, split_by_distance
from search import registry
from search.pipeline.relaxations import MAX_RELAXATIONS
from search.registry import SchoolBreak, Term
from signpost.dates import format_weekday_day_month, get_weekend_dates

PAGE_SIZE = 30
EXTENDED_DAYS = 28
HOLIDAYS_SHOWN = 2
Terms = Mapping[str, tuple[Term, ...]]  # by facet in FILTERS


@dataclass(frozen=True, slots=True)
class Option:
    """An option in the filter form."""

    code: str
    text: str
    is_chosen: bool


@dataclass(frozen=True, slots=True)
class WhatsOnPage:
    """The context for the What's on page."""

    max_day_choices: ClassVar[int] = 35  # the weekdays of a summer holiday

    heading: str
    total: int
    page: int
    pages: int
    days: tuple[Day, ...]
    spans: tuple[SearchLink, ...]
    chosen: tuple[SearchLink, ...]
    problems: tuple[str, ...]
    first: date
    last: date
    has_custom_dates: bool
    near: str
    miles: str
    age: str
    distances: tuple[Option, ...]
    choices: dict[str, tuple[Option, ...]]
    wider: tuple[SearchLink, ...]
    selection: Selection
    events: tuple[ListingSession, ...] = ()
    daily: tuple[ListingSession, ...] = ()
    daily_page: int | None = None  # the first page, from this one, with daily places
    further_page: int | None = None  # the page on which the sessions beyond `nearby_miles` start
    nearby_miles: int = 0
    holiday_clubs: tuple[ListingSession, ...] = ()
    repeats: Mapping[SessionKey, list[Slot]] = field(default_factory=dict)  # a card's sessions, by the first
    notes: Mapping[SessionKey, str] = field(default_factory=dict)  # for the cards whose days have different notes
    age_error: str = ""
    has_need: bool = False
    has_general_sessions: bool = False
    typed_ages: Mapping[float, str] = field(default_factory=dict)
    term_dates_notice: str = ""

    @property
    def ages(self) -> tuple[float, ...]:
        return tuple(self.typed_ages)

    def describe_ages(self, ages: Iterable[float]) -> str:
        return str(get_text_list([self.typed_ages[age] for age in ages], "and"))


def build_whats_on_page(
    parsed: ParsedSelection, *, now: datetime, calendar: SchoolCalendar, breaks: tuple[SchoolBreak, ...]
) -> WhatsOnPage:
    slots = find_slots(parsed.span.first, parsed.span.last, now=now, calendar=calendar, narrowed=parsed.narrowed)
    repeats = {group[0].key: group for group in group_repeats(slots)}
    slots = arrange_slots(slots)
    nearby, further, nearby_miles = split_by_distance(slots)
    nearby_pages = _paginate(nearby) or [[]]
    pages = nearby_pages + _paginate(further)
    page = min(parsed.page, len(pages))
    sessions = present_slots(pages[page - 1], calendar)
    clubs = [session for session in sessions if session.recurrence == Recurrence.HOLIDAY_CLUB]
    asked = parsed.asked
    terms = {facet: registry.vocabulary(facet) for facet in FILTERS}
    return WhatsOnPage(
        heading=_heading(parsed.span),
        total=len(slots),
        page=page,
        pages=len(pages),
        events=tuple(session for session in sessions if session.recurrence == Recurrence.ONE_OFF),
        days=group_by_day(session for session in sessions if session.recurrence == Recurrence.REGULAR),
        daily=tuple(session for session in sessions if session.recurrence == Recurrence.DAILY),
        holiday_clubs=tuple(sorted(clubs, key=lambda club: (club.is_full, club.has_waiting_list))),
        repeats=repeats,
        notes=_get_differing_notes((repeats.get(slot.key, []) for slot in pages[page - 1]), calendar),
        has_need="need" in parsed.narrowed.filters,
        has_general_sessions=any(session.is_general for session in sessions),
        daily_page=_find_daily_page(pages, page),
        further_page=len(nearby_pages) + 1 if further else None,
        nearby_miles=nearby_miles,
        spans=tuple(_range_links(parsed, now.date(), breaks)),
        chosen=tuple(SearchLink(text, broader.href) for text, broader, _ in _active_filters(parsed, terms)),
        problems=tuple(problem.text for problem in parsed.problems),
        first=parsed.span.first,
        last=parsed.span.last,
        has_custom_dates=not parsed.span.code,
        near=asked.near,
        miles=asked.miles,
        age=parsed.age_text,
        age_error=next((problem.text for problem in parsed.problems if problem.parameter == "age"), ""),
        typed_ages=parsed.ages,
        distances=tuple(
            Option(str(miles), f"within {miles} mile{pluralize(miles)}", str(miles) == asked.miles)
            for miles in DISTANCES
        ),
        choices={facet: tuple(_options(terms[facet], parsed.narrowed.filters.get(facet, ()))) for facet in FILTERS},
        wider=() if slots else tuple(_relaxed_links(parsed, terms, now, calendar)),
        selection=parsed.selection,
        term_dates_notice=describe_missing_terms(calendar.find_unknown_day(parsed.span.first, parsed.span.last)),
    )


def _get_differing_notes(cards: Iterable[list[Slot]], calendar: SchoolCalendar) -> dict[SessionKey, str]:
    mixed = [slots for slots in cards if len({slot.note for slot in slots}) > 1]
    if not mixed:
        return {}
    noted = {slot.key: slot for slots in mixed for slot in slots if slot.note}
    notes = {}
    for session in present_slots(list(noted.values()), calendar):
        if session.key:
            own = noted[session.key].details
            ages = session.ages if own.ages else ""
            cost = session.cost if own.cost else ""
            notes[session.key] = " | ".join(filter(None, (session.note, ages, cost)))
    return notes


def _paginate(slots: list[Slot]) -> list[list[Slot]]:
    return [slots[start : start + PAGE_SIZE] for start in range(0, len(slots), PAGE_SIZE)]


def _find_daily_page(pages: list[list[Slot]], first: int) -> int | None:
    for number, slots in enumerate(pages[first - 1 :], start=first):
        if any(slot.recurrence == Recurrence.DAILY for slot in slots):
            return number
    return None


def _heading(span: DateRange) -> str:
    first, last = (format_weekday_day_month(day) for day in (span.first, span.last))
    days = first if first == last else f"{first} to {last}"
    return f"{span.name}: {days}" if span.name else days


def _range_links(parsed: ParsedSelection, today: date, breaks: tuple[SchoolBreak, ...]) -> Iterator[SearchLink]:
    anytime = parsed.selection.without("from").without("to").without("when")
    offered = list(get_named_ranges(today, breaks))
    holidays_from = len(offered) - sum(span.code not in ("week", "today", "weekend") for span in offered)
    for span in offered[: holidays_from + HOLIDAYS_SHOWN]:
        target = anytime if span.code == "week" else anytime.changed("when", span.code)
        yield SearchLink(span.name, target.href, is_here=span.code == parsed.span.code)


def _active_filters(parsed: ParsedSelection, terms: Terms) -> Iterator[tuple[str, Selection, SessionFilters]]:
    """Yield each active filter's label, with the selection and session filters that result from removing it."""
    narrowed, selection = parsed.narrowed, parsed.selection
    if narrowed.near and narrowed.miles is not None:
        text = f"Within {narrowed.miles:g} mile{pluralize(narrowed.miles)} of {narrowed.near.label}"
        yield text, _selection(selection.without("miles")), replace(narrowed, miles=None)
    for age, typed in parsed.ages.items():
        others = tuple(other for other in parsed.ages if other != age)
        yield (
            f"Age {typed}",
            _selection(selection.without("age", typed)),
            replace(narrowed, age=None, other_ages=others),
        )
    for facet in FILTERS:
        names = {term.code: term.name for term in terms[facet]}
        for code in narrowed.filters.get(facet, ()):
            remaining = tuple(other for other in narrowed.filters[facet] if other != code)
            filters = {name: codes for name, codes in narrowed.filters.items() if name != facet}
            broader = replace(narrowed, filters=filters | ({facet: remaining} if remaining else {}))
            yield names.get(code, code), _selection(selection.without(facet, code)), broader


def _selection(query_string: object) -> Selection:
    assert isinstance(query_string, Selection)  # QueryString's methods preserve the subclass
    return query_string


def _options(terms: Iterable[Term], chosen: Collection[str]) -> Iterator[Option]:
    for term in terms:
        yield Option(term.code, term.name, term.code in chosen)


def _relaxed_links(
    parsed: ParsedSelection, terms: Terms, now: datetime, calendar: SchoolCalendar
) -> Iterator[SearchLink]:
    """Yield links to broader selections that have results, with counts."""
    span = parsed.span
    for text, selection, narrowed in islice(_active_filters(parsed, terms), MAX_RELAXATIONS):
        count = len(arrange_slots(find_slots(span.first, span.last, now=now, calendar=calendar, narrowed=narrowed)))
        if count:
            yield SearchLink(f"Without “{text}”: {count}", selection.href)
    for other in _get_later_ranges(span):
        slots = find_slots(other.first, other.last, now=now, calendar=calendar, narrowed=parsed.narrowed)
        if count := len(arrange_slots(slots)):
            days = parsed.selection.without("when").changed("from", other.first.isoformat())
            yield SearchLink(f"{other.name}: {count}", days.changed("to", other.last.isoformat()).href)


def _get_later_ranges(span: DateRange) -> Iterator[DateRange]:
    if span.code == "weekend":
        yield DateRange(*get_weekend_dates(span.last + timedelta(days=1)), "Next weekend")
    later = span.first + timedelta(days=EXTENDED_DAYS - 1)
    if later > span.last:
        yield DateRange(span.first, later, "In the 4 weeks from then")

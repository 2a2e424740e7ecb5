"""The page of what is on: a selection's days with their sessions, the choices beside them, and, where nothing is on,
the nearest selections that find something."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from itertools import islice

from localoffer.listings.sessions import Day, SessionFilters, group_by_day, get_sessions
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.search.presenters import DISTANCES, Step
from localoffer.whats_on.filters import FILTERS, Selection, SelectionAsked, Span, spans
from search import registry
from search.pipeline.relaxations import MOST_TRIED
from search.registry import SchoolBreak, Term
from signpost.dates import format_weekday_day_month

PAGE_SIZE = 30
LATER = 28
HOLIDAYS_SHOWN = 2
Terms = Mapping[str, tuple[Term, ...]]  # of each of FILTERS


@dataclass(frozen=True, slots=True)
class Option:
    """A choice of the form."""

    code: str
    text: str
    is_chosen: bool


@dataclass(frozen=True, slots=True)
class WhatsOnPage:
    """A page of what is on, from top to bottom."""

    heading: str
    total: int
    page: int
    pages: int
    days: tuple[Day, ...]
    spans: tuple[Step, ...]
    chosen: tuple[Step, ...]
    problems: tuple[str, ...]
    first: date
    last: date
    are_typed: bool
    near: str
    miles: str
    age: str
    distances: tuple[Option, ...]
    choices: dict[str, tuple[Option, ...]]
    wider: tuple[Step, ...]
    selection: Selection


def whats_on_page(
    read: SelectionAsked, *, now: datetime, calendar: SchoolCalendar, breaks: tuple[SchoolBreak, ...]
) -> WhatsOnPage:
    """The page for the selection `read` at the moment `now`."""
    sessions = get_sessions(read.span.first, read.span.last, now=now, calendar=calendar, narrowed=read.narrowed)
    pages = max(1, -(-len(sessions) // PAGE_SIZE))
    page = min(read.page, pages)
    asked = read.asked
    terms = {facet: registry.vocabulary(facet) for facet in FILTERS}
    return WhatsOnPage(
        heading=_heading(read.span),
        total=len(sessions),
        page=page,
        pages=pages,
        days=group_by_day(sessions[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]),
        spans=tuple(_spans(read, now.date(), breaks)),
        chosen=tuple(Step(text, less.href) for text, less, _ in _narrower(read, terms)),
        problems=tuple(problem.text for problem in read.problems),
        first=read.span.first,
        last=read.span.last,
        are_typed=not read.span.code,
        near=asked.near,
        miles=asked.miles,
        age=asked.age,
        distances=tuple(
            Option(str(miles), f"within {miles} mile{'s' if miles > 1 else ''}", str(miles) == asked.miles)
            for miles in DISTANCES
        ),
        choices={facet: tuple(_options(terms[facet], read.narrowed.filters.get(facet, ()))) for facet in FILTERS},
        wider=() if sessions else tuple(_wider(read, terms, now, calendar)),
        selection=read.selection,
    )


def _heading(span: Span) -> str:
    first, last = (format_weekday_day_month(day) for day in (span.first, span.last))
    days = first if first == last else f"{first} to {last}"
    return f"{span.name}: {days}" if span.name else days


def _spans(read: SelectionAsked, today: date, breaks: tuple[SchoolBreak, ...]) -> Iterator[Step]:
    anytime = read.selection.without("from").without("to").without("when")
    offered = list(spans(today, breaks))
    holidays_from = len(offered) - sum(span.code not in ("week", "today", "weekend") for span in offered)
    for span in offered[: holidays_from + HOLIDAYS_SHOWN]:
        there = anytime if span.code == "week" else anytime.changed("when", span.code)
        yield Step(span.name, there.href, is_here=span.code == read.span.code)


def _narrower(read: SelectionAsked, terms: Terms) -> Iterator[tuple[str, Selection, SessionFilters]]:
    """What narrows the selection: its words, and the selection and what it asks for without that."""
    narrowed, selection = read.narrowed, read.selection
    if narrowed.near and narrowed.miles is not None:
        text = f"Within {narrowed.miles:g} mile{'' if narrowed.miles == 1 else 's'} of {narrowed.near.label}"
        yield text, _selection(selection.without("miles")), replace(narrowed, miles=None)
    if narrowed.age is not None:
        yield f"Age {narrowed.age:g}", _selection(selection.without("age")), replace(narrowed, age=None)
    for facet in FILTERS:
        names = {term.code: term.name for term in terms[facet]}
        for code in narrowed.filters.get(facet, ()):
            left = tuple(other for other in narrowed.filters[facet] if other != code)
            filters = {name: codes for name, codes in narrowed.filters.items() if name != facet}
            less = replace(narrowed, filters=filters | ({facet: left} if left else {}))
            yield names.get(code, code), _selection(selection.without(facet, code)), less


def _selection(question: object) -> Selection:
    assert isinstance(question, Selection)  # every step from a selection is one
    return question


def _options(terms: Iterable[Term], chosen: Collection[str]) -> Iterator[Option]:
    for term in terms:
        yield Option(term.code, term.name, term.code in chosen)


def _wider(read: SelectionAsked, terms: Terms, now: datetime, calendar: SchoolCalendar) -> Iterator[Step]:
    """Selections one step away that find something, with how much: each step tried reads the dates anew."""
    span = read.span
    for text, selection, narrowed in islice(_narrower(read, terms), MOST_TRIED):
        count = len(get_sessions(span.first, span.last, now=now, calendar=calendar, narrowed=narrowed))
        if count:
            yield Step(f"Without “{text}”: {count}", selection.href)
    later = span.first + timedelta(days=LATER - 1)
    if later > span.last:
        count = len(get_sessions(span.first, later, now=now, calendar=calendar, narrowed=read.narrowed))
        if count:
            days = read.selection.without("when").changed("from", span.first.isoformat())
            yield Step(f"In the 4 weeks from then: {count}", days.changed("to", later.isoformat()).href)

"""Build the short breaks statement from the listings and the council's text, and find its gaps.

See the Breaks for Carers of Disabled Children Regulations 2011 (SI 2011/707).
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date, time
from itertools import chain
from typing import Any
from uuid import UUID

from django.db.models import F, QuerySet

from localoffer.listings.link_lists import Link, build_links
from localoffer.listings.presenters.text import paragraphs
from localoffer.models import Kind, Schedule, Season, Service, ShortBreakKind, ShortBreaksStatement, Tier
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_date
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, Part

BREAKS_SHOWN = 20  # for each type and tier
EVENING_BEGINS = time(17)
WEEKEND = ("SA", "SU")
# Each tier's heading, and the statement field that holds its eligibility criteria.
TIERS = {
    Tier.UNIVERSAL: ("Open to all", "universal"),
    Tier.TARGETED: ("Some extra help", "targeted"),
    Tier.SPECIALIST: ("After an assessment", "specialist"),
}


@dataclass(frozen=True, slots=True)
class Break:
    """A listing that counts as a short break. Its name is not masked: show it through `build_links()`."""

    pk: UUID
    name: str
    slug: str
    tier: str
    kinds: frozenset[str]


@dataclass(frozen=True, slots=True)
class BreakGroup:
    """The short breaks of one type or tier. `words` holds a tier's eligibility criteria."""

    code: str
    name: str
    breaks: tuple[Break, ...]
    words: str = ""


@dataclass(frozen=True, slots=True)
class ShortBreaks:
    """The statement and the current short break listings."""

    statement: ShortBreaksStatement
    breaks: tuple[Break, ...]

    @property
    def by_kind(self) -> tuple[BreakGroup, ...]:
        return tuple(
            BreakGroup(code, str(label), tuple(item for item in self.breaks if code in item.kinds))
            for code, label in ShortBreakKind.choices
        )

    @property
    def by_tier(self) -> tuple[BreakGroup, ...]:
        return tuple(
            BreakGroup(
                tier,
                name,
                tuple(item for item in self.breaks if item.tier == tier),
                getattr(self.statement, field_name),
            )
            for tier, (name, field_name) in TIERS.items()
        )

    def build_first_links(self) -> dict[str, list[Link]]:
        """Return links to the first few breaks of each type and tier, by group code."""
        first = {group.code: group.breaks[:BREAKS_SHOWN] for group in (*self.by_kind, *self.by_tier)}
        links = build_links(chain.from_iterable(first.values()))
        return {code: [links[item.pk] for item in breaks] for code, breaks in first.items()}

    @property
    def is_blank(self) -> bool:
        """Whether the council has written none of the statement's text."""
        return not (self.statement.about or self.sections or any(group.words for group in self.by_tier))

    @property
    def gaps(self) -> tuple[str, ...]:
        """The types of break that have no listing."""
        return tuple(group.name for group in self.by_kind if not group.breaks)

    @property
    def sections(self) -> tuple[tuple[str, tuple[str, ...]], ...]:
        """The council's text as (heading, lines) pairs, omitting empty sections."""
        statement = self.statement
        parts = (
            ("How to apply", statement.how_to_ask),
            ("How this meets local carers’ needs", statement.how_it_suits_carers),
            ("What carers told us", statement.carers_said),
            ("If we say no", statement.if_we_say_no),
        )
        return tuple((title, paragraphs(text)) for title, text in parts if paragraphs(text))

    def to_do(self, *, today: date) -> Iterator[str]:
        """Yield a message for each thing that an editor needs to fix."""
        statement = self.statement
        yield from (f"No short break is listed: {gap[0].lower()}{gap[1:]}." for gap in self.gaps)
        for name, value in TIERS.values():
            if not getattr(statement, value):
                yield f"Add the eligibility criteria: {name[0].lower()}{name[1:]}."
        for name, value in (
            ("how to apply", statement.how_to_ask),
            ("how the services meet local carers’ needs", statement.how_it_suits_carers),
            ("how carers were consulted", statement.carers_said),
        ):
            if not value:
                yield f"Add {name}."
        if statement.reviewed_on is None:
            yield "Add the review date."
        elif statement.is_overdue(today):
            yield "The statement is overdue for review."
        for link in build_links(item for item in self.breaks if not item.kinds).values():
            yield f"Choose the type of short break on this listing: {link.name}."


def get_short_breaks() -> ShortBreaks:
    statement = ShortBreaksStatement.objects.select_related("page").first() or ShortBreaksStatement()
    return ShortBreaks(statement, _list_breaks(settable_clock.today()))


@cache_until_changed
def _list_breaks(today: date) -> tuple[Break, ...]:
    services = Service.objects.published().not_over(today).filter(short_break=True)
    rows = services.order_by("name", "pk").values_list("pk", "name", "slug", "tier", "kind", "short_break_kinds")
    inferred = _infer_kinds_by_listing(services.filter(short_break_kinds=[]))
    breaks = []
    for key, name, slug, tier, kind, selected in rows:
        kinds = selected or inferred[key] | ({ShortBreakKind.ACTIVITY} if kind == Kind.ACTIVITY else set())
        breaks.append(Break(key, name, slug, tier, frozenset(kinds)))
    return tuple(breaks)


def _infer_kinds_by_listing(services: QuerySet[Service]) -> defaultdict[UUID, set[str]]:
    """Return the types of break that each listing's schedules imply, including those at its venues."""
    keys = services.order_by().values("pk")
    kinds: defaultdict[UUID, set[str]] = defaultdict(set)
    for owner in ("service", "service_at_location__service"):
        schedules: Any = Schedule.objects.filter(**{f"{owner}__in": keys}).annotate(listing=F(owner)).order_by()
        for row in schedules.values_list("listing", "opens_at", "closes_at", "byday", "season", named=True):
            kinds[row.listing].update(infer_break_kinds(row))
    return kinds


def infer_break_kinds(schedule: Schedule) -> Iterator[str]:
    """Yield the types of break that one schedule implies."""
    begins = schedule.opens_at
    ends = schedule.closes_at
    days = schedule.byday.split(",")
    is_on_weekends = any(day.strip().endswith(WEEKEND) for day in days)
    if schedule.season == Season.SCHOOL_HOLIDAYS:
        yield ShortBreakKind.HOLIDAY
    if is_on_weekends:
        yield ShortBreakKind.WEEKEND
    if begins and ends and ends <= begins:
        yield ShortBreakKind.OVERNIGHT
    elif begins and begins >= EVENING_BEGINS:
        yield ShortBreakKind.EVENING
    elif begins and not is_on_weekends and schedule.season != Season.SCHOOL_HOLIDAYS:
        yield ShortBreakKind.DAY


def build_statement_paper(short_breaks: ShortBreaks) -> Outline:
    """Return the statement as a document for approval or printing."""
    statement = short_breaks.statement
    day = format_date(statement.reviewed_on)
    return Outline(
        title="Short breaks statement",
        subtitle=f"Reviewed on {day}" if day else "",
        summary="The short breaks available for disabled children and their carers, who is eligible and how to apply.",
        parts=tuple(_parts(short_breaks)),
    )


def _parts(breaks: ShortBreaks) -> Iterator[Part]:
    if breaks.is_blank and not breaks.breaks:
        yield Paragraph("We have not published our short breaks statement yet. Contact us to ask about short breaks.")
        return
    links = build_links(breaks.breaks)
    yield from map(Paragraph, paragraphs(breaks.statement.about))
    yield Heading("Short breaks available")
    for group in breaks.by_kind:
        yield from _group_parts(group, links)
    yield Heading("Who is eligible")
    for group in breaks.by_tier:
        yield from _group_parts(group, links)
    for title, lines in breaks.sections:
        yield Heading(title)
        yield from map(Paragraph, lines)


def _group_parts(group: BreakGroup, links: Mapping[UUID, Link]) -> Iterator[Part]:
    yield Heading(group.name, 3)
    yield from map(Paragraph, paragraphs(group.words))
    if group.breaks:
        yield Bullets(tuple(links[item.pk].name for item in group.breaks))
    else:
        yield Paragraph("None are listed yet.")

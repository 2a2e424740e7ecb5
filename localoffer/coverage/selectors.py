"""Work out which rows of the coverage checklist are covered by listings, guides and generated pages."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from itertools import chain, groupby
from typing import Any

from django.db.models import Count, Q, RowRange, TextField, Window
from django.db.models.functions import Cast, RowNumber
from django.urls import reverse
from wagtail import hooks

from localoffer.listings.link_lists import Link, build_links
from localoffer.models import AnnualReport, CoverageRow, GuidePage, Service, ShortBreaksStatement
from localoffer.models.services.listing import ServiceQuerySet
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed
from signpost.dates import AcademicYear

# The checklist rows that each generated page covers.
REPORT_ROWS = ("LO48", "LO52")
STATEMENT_ROWS = ("LO53",)
REPORT_INTERVAL = timedelta(days=365)  # the law requires a report every year
LISTINGS_SHOWN = 10  # for each row


def get_generated_pages(today: date) -> Iterator[tuple[str, str, str]]:
    """Yield (row code, name, URL) for the generated pages that count towards the checklist.

    Last academic year's report counts once published; the one before counts for a year from its publication. The
    short breaks statement counts while it is complete and not overdue for review.
    """
    last = AcademicYear.containing(today).before
    is_current = Q(begins=last.begins) | Q(begins=last.before.begins, frozen_on__gt=today - REPORT_INTERVAL)
    report = AnnualReport.objects.latest_versions().filter(is_current).first()
    if report:
        yield from ((code, str(report), report.get_absolute_url()) for code in REPORT_ROWS)
    statement = ShortBreaksStatement.objects.first()
    if statement and statement.is_written() and not statement.is_overdue(today):
        yield from ((code, str(statement), reverse("localoffer:short-breaks-statement")) for code in STATEMENT_ROWS)


@dataclass(frozen=True, slots=True)
class Outline:
    """A guide that will count towards its rows once it is published with the council's own facts."""

    title: str
    codes: tuple[str, ...]
    admin_url: str
    page_id: int | None = None


def get_outlines() -> list[Outline]:
    """Return the unfinished outlines. They come through a hook, because the starter pages are in a higher layer."""
    return [outline for find in hooks.get_hooks("find_unfinished_outlines") for outline in find()]


class CoverageStatus(StrEnum):
    COVERED = "covered"
    THIN = "thin"
    MISSING = "missing"

    @property
    def label(self) -> str:
        return "Partly covered" if self == CoverageStatus.THIN else self.capitalize()


@dataclass(frozen=True, slots=True)
class RowCoverage:
    """A checklist row with the guides and the number of listings that count towards it, and the first few listings."""

    row: CoverageRow
    listing_count: int
    listings: tuple[Link, ...]
    guides: tuple[Link, ...]

    @property
    def standing(self) -> CoverageStatus:
        return get_coverage_status(
            listings=self.listing_count,
            guides=len(self.guides),
            listings_needed=self.row.listings_needed,
            guides_needed=self.row.guides_needed,
        )

    @property
    def lacks(self) -> str:
        """Return the content that the row still needs, such as “a listing and a guide”, or "" if it is covered."""
        needed = []
        if self.row.listings_needed and not self.listing_count:
            needed.append("a listing")
        if self.row.guides_needed and not self.guides:
            needed.append("a guide")
        return " and ".join(needed)


@dataclass(frozen=True, slots=True)
class Checklist:
    """The coverage of every row, in order."""

    lines: tuple[RowCoverage, ...]

    def of(self, standing: CoverageStatus) -> tuple[RowCoverage, ...]:
        return tuple(line for line in self.lines if line.standing == standing)

    @property
    def counts(self) -> dict[str, int]:
        return {status.value: len(self.of(status)) for status in CoverageStatus}

    @property
    def has_unverified_references(self) -> bool:
        return any(not (line.row.reference and line.row.verified_on) for line in self.lines)

    @property
    def groups(self) -> tuple[tuple[str, tuple[RowCoverage, ...]], ...]:
        """Return the rows as (group name, rows) pairs."""
        ordered = sorted(self.lines, key=lambda line: self._group_position(line.row.group))
        return tuple((group, tuple(lines)) for group, lines in groupby(ordered, key=lambda line: line.row.group))

    @property
    def to_write(self) -> tuple[RowCoverage, ...]:
        """Return the rows that need content: statutory duties before guidance, and missing before partly covered."""
        incomplete = (*self.of(CoverageStatus.MISSING), *self.of(CoverageStatus.THIN))
        return tuple(
            sorted(incomplete, key=lambda line: (line.row.duty != "must", line.standing != CoverageStatus.MISSING))
        )

    def _group_position(self, group: str) -> int:
        return next(position for position, line in enumerate(self.lines) if line.row.group == group)


def get_coverage_status(*, listings: int, guides: int, listings_needed: int, guides_needed: int) -> CoverageStatus:
    """Return COVERED if there is one of each kind that is needed, MISSING if there is nothing, and otherwise THIN."""
    if (listings or not listings_needed) and (guides or not guides_needed):
        return CoverageStatus.COVERED
    return CoverageStatus.THIN if listings or guides else CoverageStatus.MISSING


def get_checklist(*, with_listings: bool = True) -> Checklist:
    """Return the current coverage, in a fixed number of queries. `with_listings=False` only counts the listings."""
    return _build_checklist(settable_clock.today(), with_listings=with_listings)


@cache_until_changed
def _build_checklist(today: date, *, with_listings: bool) -> Checklist:
    guides = _get_guides_by_row(today)
    # Many listings have the same list of codes, so the database groups them by that list.
    tagged = _get_tagged_listings(today)
    if with_listings:
        first = _get_first_of_each_group(tagged)
        counts = _count_by_row((listing.statutory, listing.group_size) for listing in first if listing.position == 1)
        listings = _get_links_by_row(first)
    else:
        counts = _count_by_row(tagged.values_list("statutory").annotate(Count("pk")))
        listings = {}
    return Checklist(
        tuple(
            RowCoverage(row, counts[row.code], listings.get(row.code, ()), tuple(guides.get(row.code, ())))
            for row in _get_rows()
        )
    )


def get_row_listings(row: CoverageRow) -> ServiceQuerySet:
    """Return all the listings that count towards a row."""
    listings = _get_tagged_listings(settable_clock.today()).alias(codes=Cast("statutory", TextField()))
    return listings.filter(codes__contains=json.dumps(row.code)).order_by("name", "pk")


def get_row_names() -> dict[str, str]:
    """Return each row's plain wording by code."""
    return {row.code: row.plain_words for row in _get_rows()}


@cache_until_changed
def _get_rows() -> tuple[CoverageRow, ...]:
    return tuple(CoverageRow.objects.all())


def _get_tagged_listings(today: date) -> ServiceQuerySet:
    return Service.objects.published().not_over(today).exclude(statutory=[]).order_by()


def _count_by_row(groups: Iterable[tuple[list[str], int]]) -> Counter[str]:
    counts: Counter[str] = Counter()
    for codes, size in groups:
        counts.update(dict.fromkeys(codes, size))
    return counts


def _get_first_of_each_group(listings: ServiceQuerySet) -> list[Any]:
    group: dict[str, Any] = {"partition_by": "statutory", "order_by": ("name", "pk")}
    numbered = listings.annotate(
        position=Window(RowNumber(), **group), group_size=Window(Count("pk"), frame=RowRange(), **group)
    )
    first = numbered.filter(position__lte=LISTINGS_SHOWN).order_by("name", "pk")
    return list(first.values_list("pk", "name", "slug", "statutory", "position", "group_size", named=True))


def _get_links_by_row(candidates: Iterable[Any]) -> dict[str, tuple[Link, ...]]:
    first: dict[str, list[Any]] = defaultdict(list)
    for listing in candidates:
        for code in set(listing.statutory):
            if len(first[code]) < LISTINGS_SHOWN:
                first[code].append(listing)
    links = build_links(chain.from_iterable(first.values()))
    return {code: tuple(links[listing.pk] for listing in listings) for code, listings in first.items()}


@cache_until_changed
def _get_guides_by_row(today: date) -> Mapping[str, Sequence[Link]]:
    """Return guides by row code. Generated pages count as guides."""
    items: dict[str, list[Link]] = defaultdict(list)
    unfinished = [outline.page_id for outline in get_outlines() if outline.page_id]
    guides = GuidePage.objects.in_english().live().public().exclude(statutory=[]).exclude(pk__in=unfinished)
    for guide in guides.order_by("title", "pk"):
        for code in dict.fromkeys(guide.statutory):
            items[code].append(Link(guide.title, guide.address))
    for code, name, url in get_generated_pages(today):
        items[code].append(Link(name, url))
    return dict(items)

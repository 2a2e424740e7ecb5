"""Work out which rows of the coverage checklist are covered by listings, guides and generated pages."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from itertools import groupby

from django.db.models import Q
from django.urls import reverse

from localoffer.models import AnnualReport, CoverageRow, GuidePage, Service, ShortBreaksStatement
from localoffer.privacy.masking import get_text_masker
from search.lib import dates
from search.lib.dates import AcademicYear

# The checklist rows that each generated page covers.
REPORT_ROWS = ("LO48", "LO52")
STATEMENT_ROWS = ("LO53",)
REPORT_INTERVAL = timedelta(days=365)  # the law requires a report every year


def get_generated_pages() -> Iterator[tuple[str, str, str]]:
    """Yield (row code, name, URL) for the generated pages that count towards the checklist.

    Last academic year's report counts once published; the one before counts for a year from its publication. The
    short breaks statement counts while it is complete and not overdue for review.
    """
    today = dates.today()
    last = AcademicYear.of(today).before
    is_current = Q(begins=last.begins) | Q(begins=last.before.begins, frozen_on__gt=today - REPORT_INTERVAL)
    report = AnnualReport.objects.latest_versions().filter(is_current).first()
    if report:
        yield from ((code, str(report), report.get_absolute_url()) for code in REPORT_ROWS)
    statement = ShortBreaksStatement.objects.first()
    if statement and statement.is_written() and not statement.is_overdue(today):
        yield from ((code, str(statement), reverse("localoffer:short-breaks-statement")) for code in STATEMENT_ROWS)


class CoverageStatus(StrEnum):
    COVERED = "covered"
    THIN = "thin"
    MISSING = "missing"


@dataclass(frozen=True, slots=True)
class CoveringItem:
    """A public listing or guide that counts towards a row."""

    name: str
    href: str


@dataclass(frozen=True, slots=True)
class RowCoverage:
    """A checklist row with the listings and guides that count towards it."""

    row: CoverageRow
    listings: tuple[CoveringItem, ...]
    guides: tuple[CoveringItem, ...]

    @property
    def standing(self) -> CoverageStatus:
        return get_coverage_status(
            listings=len(self.listings),
            guides=len(self.guides),
            listings_needed=self.row.listings_needed,
            guides_needed=self.row.guides_needed,
        )

    @property
    def lacks(self) -> str:
        """The shortfall, such as “2 more listings and 1 more guide”. Empty if the row is covered."""
        short = (
            (self.row.listings_needed - len(self.listings), "listing"),
            (self.row.guides_needed - len(self.guides), "guide"),
        )
        return " and ".join(f"{count} more {noun}{'' if count == 1 else 's'}" for count, noun in short if count > 0)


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
        """The rows as (group name, rows) pairs."""
        ordered = sorted(self.lines, key=lambda line: self._group_position(line.row.group))
        return tuple((group, tuple(lines)) for group, lines in groupby(ordered, key=lambda line: line.row.group))

    @property
    def to_write(self) -> tuple[RowCoverage, ...]:
        """The rows that need content: statutory duties before guidance, and missing before partly covered."""
        incomplete = (*self.of(CoverageStatus.MISSING), *self.of(CoverageStatus.THIN))
        return tuple(
            sorted(incomplete, key=lambda line: (line.row.duty != "must", line.standing != CoverageStatus.MISSING))
        )

    def _group_position(self, group: str) -> int:
        return next(position for position, line in enumerate(self.lines) if line.row.group == group)


def get_coverage_status(*, listings: int, guides: int, listings_needed: int, guides_needed: int) -> CoverageStatus:
    """Return COVERED if there are enough listings and guides, MISSING if there are none, and otherwise THIN."""
    if listings >= listings_needed and guides >= guides_needed:
        return CoverageStatus.COVERED
    return CoverageStatus.THIN if listings or guides else CoverageStatus.MISSING


def get_checklist() -> Checklist:
    """Return the current coverage, in a fixed number of queries."""
    listings, guides = _listings_by_row(), _guides_by_row()
    return Checklist(
        tuple(
            RowCoverage(row, tuple(listings.get(row.code, ())), tuple(guides.get(row.code, ())))
            for row in CoverageRow.objects.all()
        )
    )


def _listings_by_row() -> dict[str, list[CoveringItem]]:
    items: dict[str, list[CoveringItem]] = defaultdict(list)
    public = Service.objects.published().not_over(dates.today()).exclude(statutory=[]).order_by("name", "pk")
    masked = {service.pk: get_text_masker(service)(service.name) for service in public.needing_masking().with_secrets()}
    for key, name, slug, codes in public.values_list("pk", "name", "slug", "statutory"):
        for code in dict.fromkeys(codes):
            items[code].append(CoveringItem(masked.get(key, name), reverse("localoffer:service", args=[slug])))
    return items


def _guides_by_row() -> dict[str, list[CoveringItem]]:
    """Return guides by row code. Generated pages count as guides."""
    items: dict[str, list[CoveringItem]] = defaultdict(list)
    for guide in GuidePage.objects.in_english().live().public().exclude(statutory=[]).order_by("title", "pk"):
        for code in dict.fromkeys(guide.statutory):
            items[code].append(CoveringItem(guide.title, guide.address))
    for code, name, url in get_generated_pages():
        items[code].append(CoveringItem(name, url))
    return items

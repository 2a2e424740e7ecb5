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

# Rows of the checklist that each page is about.
OF_THE_REPORT = ("LO48", "LO52")
OF_THE_STATEMENT = ("LO53",)
A_YEAR = timedelta(days=365)  # as often as the law asks for one


def counted() -> Iterator[tuple[str, str, str]]:
    """(code, name, address): last school year's report once it is frozen, and until then the one before for the year that
    it holds; the statement while it says what it has to and its review is not overdue."""
    today = dates.today()
    last = AcademicYear.of(today).before
    holds = Q(begins=last.begins) | Q(begins=last.before.begins, frozen_on__gt=today - A_YEAR)
    report = AnnualReport.objects.latest_versions().filter(holds).first()
    if report:
        yield from ((code, str(report), report.get_absolute_url()) for code in OF_THE_REPORT)
    statement = ShortBreaksStatement.objects.first()
    if statement and statement.is_written() and not statement.is_overdue(today):
        yield from ((code, str(statement), reverse("localoffer:short-breaks-statement")) for code in OF_THE_STATEMENT)


class Standing(StrEnum):
    COVERED = "covered"
    THIN = "thin"
    MISSING = "missing"


@dataclass(frozen=True, slots=True)
class Counted:
    """A public listing or guide that counts towards a row."""

    name: str
    href: str


@dataclass(frozen=True, slots=True)
class Line:
    """One row with what counts towards it."""

    row: CoverageRow
    listings: tuple[Counted, ...]
    guides: tuple[Counted, ...]

    @property
    def standing(self) -> Standing:
        return standing(
            listings=len(self.listings),
            guides=len(self.guides),
            listings_needed=self.row.listings_needed,
            guides_needed=self.row.guides_needed,
        )

    @property
    def lacks(self) -> str:
        """What to write next: “2 more listings and 1 more guide”; nothing when it is covered."""
        short = (
            (self.row.listings_needed - len(self.listings), "listing"),
            (self.row.guides_needed - len(self.guides), "guide"),
        )
        return " and ".join(f"{count} more {noun}{'' if count == 1 else 's'}" for count, noun in short if count > 0)


@dataclass(frozen=True, slots=True)
class Checklist:
    """Every row, in order."""

    lines: tuple[Line, ...]

    def of(self, standing: Standing) -> tuple[Line, ...]:
        return tuple(line for line in self.lines if line.standing == standing)

    @property
    def counts(self) -> dict[str, int]:
        return {each.value: len(self.of(each)) for each in Standing}

    @property
    def groups(self) -> tuple[tuple[str, tuple[Line, ...]], ...]:
        """The rows under the names of their groups."""
        ordered = sorted(self.lines, key=lambda line: self._first(line.row.group))
        return tuple((group, tuple(lines)) for group, lines in groupby(ordered, key=lambda line: line.row.group))

    @property
    def to_write(self) -> tuple[Line, ...]:
        """What is missing, then what is thin; what the law requires before what it advises."""
        wanting = (*self.of(Standing.MISSING), *self.of(Standing.THIN))
        return tuple(sorted(wanting, key=lambda line: (line.row.duty != "must", line.standing != Standing.MISSING)))

    def _first(self, group: str) -> int:
        return next(at for at, line in enumerate(self.lines) if line.row.group == group)


def standing(*, listings: int, guides: int, listings_needed: int, guides_needed: int) -> Standing:
    """Covered when there are enough of both, missing when there is neither, else thin."""
    if listings >= listings_needed and guides >= guides_needed:
        return Standing.COVERED
    return Standing.THIN if listings or guides else Standing.MISSING


def checklist() -> Checklist:
    """As the public records stand now, in as many queries however many there are."""
    listings, guides = _listings(), _guides()
    return Checklist(
        tuple(
            Line(row, tuple(listings.get(row.code, ())), tuple(guides.get(row.code, ())))
            for row in CoverageRow.objects.all()
        )
    )


def _listings() -> dict[str, list[Counted]]:
    found: dict[str, list[Counted]] = defaultdict(list)
    public = Service.objects.published().not_over(dates.today()).exclude(statutory=[]).order_by("name", "pk")
    masked = {each.pk: get_text_masker(each)(each.name) for each in public.needing_masking().with_secrets()}
    for key, name, slug, codes in public.values_list("pk", "name", "slug", "statutory"):
        for code in dict.fromkeys(codes):
            found[code].append(Counted(masked.get(key, name), reverse("localoffer:service", args=[slug])))
    return found


def _guides() -> dict[str, list[Counted]]:
    """Guides, and the pages made from the records, which explain as guides do."""
    found: dict[str, list[Counted]] = defaultdict(list)
    for guide in GuidePage.objects.live().public().exclude(statutory=[]).order_by("title", "pk"):
        for code in dict.fromkeys(guide.statutory):
            found[code].append(Counted(guide.title, guide.address))
    for code, name, address in counted():
        found[code].append(Counted(name, address))
    return found

"""Read the daily totals for a period."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from uuid import UUID

from django.conf import settings
from django.db.models import Min, QuerySet, Sum
from django.db.models.functions import TruncMonth
from wagtail.models import Page

from localoffer.listings.presenters.wording import is_about_danger
from localoffer.models import DailyTotal, GuidePage, Measure, Service
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import get_text_masker
from search.crisis.rules.phrases import is_crisis_service
from search.unmet_needs.report import MIN_PUBLISHED_COUNT
from signpost import settable_clock
from signpost.dates import AcademicYear, first_of_month, format_date
from signpost.exports.outline import Paragraph, Part, Table
from signpost.pages.base import BasePage

TOP = 10
TOP_PAGES = 20

Ranking = list[tuple[str, int]]


@dataclass(frozen=True, slots=True)
class Month:
    first: date

    @classmethod
    def containing(cls, day: date) -> "Month":
        return cls(day.replace(day=1))

    @property
    def last(self) -> date:
        return first_of_month(self.first, 1) - timedelta(days=1)

    @property
    def before(self) -> "Month":
        return Month(first_of_month(self.first, -1))

    @property
    def slug(self) -> str:
        return f"{self.first:%Y-%m}"

    def __str__(self) -> str:
        return f"{self.first:%B %Y}"


Period = Month | AcademicYear


@dataclass(frozen=True, slots=True)
class Readership:
    """`views_before` is for the period before, or None if nothing of this kind was counted then."""

    title: str
    views: int
    views_before: int | None


def find_first_day() -> date | None:
    first: date | None = DailyTotal.objects.aggregate(first=Min("day"))["first"]
    return first


def count_by_day(measure: Measure, period: Period) -> Counter[date]:
    return Counter(dict(_select(measure, period).values_list("day").annotate(Sum("count"))))


def rank_pages(period: Period, sections: Mapping[str, str]) -> list[Readership]:
    """Return the most read pages of every type. `sections` has the titles of those outside the page tree."""
    rows = []
    for measure in (Measure.GUIDE, Measure.PAGE):
        keys = [key for key in _count_by_key(measure, period) if key not in sections]
        titles = dict(sections)
        for page in list_counted_pages(keys):
            if page.locale.language_code == settings.LANGUAGE_CODE:
                titles[str(page.translation_key)] = page.title
        rows += _compare(measure, period, titles)
    return _rank_readership(rows)[:TOP_PAGES]


def rank_listings(period: Period) -> list[Readership]:
    views = _count_by_key(Measure.LISTING, period)
    # More than are shown, because some may have been deleted or made confidential since.
    listings = Service.objects.with_secrets().filter(pk__in=[key for key, _ in views.most_common(2 * TOP)])
    titles = {str(listing.pk): get_text_masker(listing)(listing.name) for listing in list_counted(listings)}
    return _rank_readership(_compare(Measure.LISTING, period, titles))[:TOP]


def _compare(measure: Measure, period: Period, titles: Mapping[str, str]) -> list[Readership]:
    earlier = _count_by_key(measure, period.before)
    rows = []
    for key, views in _count_by_key(measure, period).items():
        if key in titles:
            rows.append(Readership(titles[key], views, earlier[key] if earlier else None))
    return rows


def _rank_readership(rows: list[Readership]) -> list[Readership]:
    return sorted(rows, key=lambda row: (-row.views, row.title))


def list_not_found(period: Period) -> Ranking:
    """Return the topics and activities that searches most often failed to find, without any small count.

    A year includes a name's small months only if together they are not small, or subtraction would reveal them.
    This month is left out, because two readings of it could differ by one family's search.
    """
    totals = _select(Measure.NOT_FOUND, period).filter(day__lt=Month.containing(settable_clock.today()).first)
    rows = totals.values_list("key", TruncMonth("day")).annotate(Sum("count"))
    months = defaultdict(list)
    for name, _, count in rows:
        months[name].append(count)
    ranking = []
    for name, counts in months.items():
        total = sum(counts)
        in_small_months = sum(count for count in counts if count < MIN_PUBLISHED_COUNT)
        if in_small_months < MIN_PUBLISHED_COUNT:
            total -= in_small_months
        if total:
            ranking.append((name, total))
    return sorted(ranking, key=lambda row: (-row[1], row[0]))[:TOP]


def list_counted(listings: ServiceQuerySet) -> list[Service]:
    """Return the listings that have their own total. One that a family may need to read in secret has none."""
    confidential = listings.with_confidential_venue().values("pk")
    return [listing for listing in listings.exclude(pk__in=confidential) if not is_about_danger(listing)]


def list_counted_pages(translation_keys: Iterable[UUID | str]) -> list[Page]:
    """Return these pages in every language, except any that a family may need to read in secret."""
    pages = Page.objects.type(BasePage).filter(translation_key__in=translation_keys)
    versions = list(pages.defer_streamfields().specific().select_related("locale", for_specific_subqueries=True))
    about_danger = {page.translation_key for page in versions if _is_about_danger(page)}
    return [page for page in versions if page.translation_key not in about_danger]


def _is_about_danger(page: Page) -> bool:
    if isinstance(page, GuidePage):
        return page.needs_quick_exit
    return getattr(page, "is_about_danger", False) or is_crisis_service([page.title])


def list_listing_views(listing: Service, today: date) -> list[tuple[Month, int]]:
    """Return a listing's views in this month and the two before, except a month in which the site counted nothing."""
    if not list_counted(Service.objects.filter(pk=listing.pk)):
        return []
    this_month = Month.containing(today)
    rows = []
    for month in (this_month, this_month.before, this_month.before.before):
        if _select(Measure.VIEWS, month).exists():
            counts = _select(Measure.LISTING, month).filter(key=str(listing.pk)).values_list("count", flat=True)
            rows.append((month, sum(counts)))
    return rows


def _select(measure: Measure, period: Period) -> QuerySet[DailyTotal]:
    return DailyTotal.objects.filter(day__range=(period.first, period.last), measure=measure)


def _count_by_key(measure: Measure, period: Period) -> Counter[str]:
    return Counter(dict(_select(measure, period).values_list("key").annotate(Sum("count"))))


def present_totals(period: Period, *, compare: bool = False) -> Iterator[Part]:
    """Yield the numbers of views and searches, or nothing if none was counted."""
    views = count_by_day(Measure.VIEWS, period)
    if not views:
        return
    searches = count_by_day(Measure.SEARCHES, period)
    yield Paragraph(
        f"These figures run from {format_date(min(views))} to {format_date(max(views))}. They count views, not people. "
        "Signed-in staff and known robots are left out."
    )
    columns = ["Measure", "Total"]
    view_cells = ["Page views", f"{views.total():,}"]
    search_cells = ["Searches", f"{searches.total():,}"]
    if compare and (earlier := count_by_day(Measure.VIEWS, period.before)):
        yield Paragraph(f"They are compared with {format_date(min(earlier))} to {format_date(max(earlier))}.")
        columns.append(str(period.before))
        view_cells.append(f"{earlier.total():,}")
        search_cells.append(f"{count_by_day(Measure.SEARCHES, period.before).total():,}")
    yield Table("Views and searches", tuple(columns), (tuple(view_cells), tuple(search_cells)))

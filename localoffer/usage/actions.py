"""Add to the daily totals."""

from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date
from urllib.parse import unquote

from django.db.models import F, Q
from wagtail.models import Page

from localoffer.models import DailyTotal, GuidePage, Measure, Service
from localoffer.usage.selectors import list_counted, list_counted_pages
from search.unmet_needs.actions import RETENTION_MONTHS, months_before
from signpost import settable_clock

_Subject = tuple[Measure, str]


@dataclass(frozen=True, slots=True)
class PageView:
    """A view that has not been saved yet. `not_found` has the names of what a search could not find."""

    day: date
    path: str
    is_search: bool = False
    not_found: tuple[str, ...] = ()


def save_views(views: Counter[PageView], sections: Mapping[str, str] | None = None) -> None:
    """Add the views to the totals, and delete those past the retention period. No path is stored.

    `sections` has a key for each part of the site outside the page tree, by the path that it starts with.
    """
    paths = {view.path for view in views}
    subjects = _find_sections(paths, sections or {}) | _find_pages(paths) | _find_listings(paths)
    totals: Counter[tuple[date, Measure, str]] = Counter()
    for view, count in views.items():
        totals[view.day, Measure.VIEWS, ""] += count
        if view.path in subjects:
            totals[view.day, *subjects[view.path]] += count
        if view.is_search:
            totals[view.day, Measure.SEARCHES, ""] += count
        for name in view.not_found:
            totals[view.day, Measure.NOT_FOUND, name] += count

    # Sorted, so that two processes lock the rows in the same order.
    keys = sorted(totals)
    rows = [DailyTotal(day=day, measure=measure, key=key) for day, measure, key in keys]
    DailyTotal.objects.bulk_create(rows, ignore_conflicts=True)
    for day, measure, key in keys:
        row = DailyTotal.objects.filter(day=day, measure=measure, key=key)
        row.update(count=F("count") + totals[day, measure, key])
    DailyTotal.objects.filter(day__lt=months_before(settable_clock.today(), RETENTION_MONTHS)).delete()


def _find_sections(paths: Collection[str], sections: Mapping[str, str]) -> dict[str, _Subject]:
    subjects = {}
    for path in paths:
        if start := max(filter(path.startswith, sections), key=len, default=""):
            subjects[path] = (Measure.PAGE, sections[start])
    return subjects


def _find_pages(paths: Collection[str]) -> dict[str, _Subject]:
    """A translation counts as its English page, because a language may have one reader."""
    is_home = Q(sites_rooted_here__isnull=False)
    viewed = Page.objects.live().filter(Q(slug__in=_get_slugs(paths)) | is_home)
    subjects = {}
    for page in list_counted_pages(viewed.values_list("translation_key", flat=True)):
        if url_parts := page.get_url_parts():
            measure = Measure.GUIDE if isinstance(page, GuidePage) else Measure.PAGE
            subjects[unquote(url_parts[-1])] = (measure, str(page.translation_key))
    return subjects


def _find_listings(paths: Collection[str]) -> dict[str, _Subject]:
    listings = Service.objects.filter(slug__in=_get_slugs(paths))
    return {listing.get_absolute_url(): (Measure.LISTING, str(listing.pk)) for listing in list_counted(listings)}


def _get_slugs(paths: Collection[str]) -> set[str]:
    return {path.rstrip("/").rpartition("/")[2] for path in paths}

"""Invented daily totals, from the start of the last school year, and unmet needs."""

import csv
import random
from datetime import date, timedelta
from typing import Any

from localoffer.models import DailyTotal, GuidePage, Kind, Measure, Provider, Service
from localoffer.usage.selectors import list_counted
from search.unmet_needs.actions import count_unmet_need, months_before
from search.unmet_needs.summary import SearchSummary
from signpost.caching.sites import get_home_page
from signpost.dates import AcademicYear
from signpost.resources import package_path

# The chance that a search for each finds nothing on any one day.
NOT_FOUND = {"Ice skating": 0.7, "Archery": 0.45, "Skiing": 0.3, "Fencing": 0.05}
PAGES_READ_A_DAY = 8
# The most views in a day.
SECTIONS = {"localoffer:whats-on": 60, "localoffer:places-to-go": 30, "governance:documents": 8}
HOME_VIEWS = 90
UNMET_NEEDS_FILE = package_path("cms.launch.demo", "data/unmet_needs.csv")


def load(today: date) -> None:
    """Run after the guides and the provider's listings have been loaded."""
    dice = random.Random(0)  # noqa: S311 (not a secret)
    guides = GuidePage.objects.live().in_english().defer_streamfields().order_by("path")[:15]
    listings = Service.objects.published().order_by("slug")
    popular = set(list_counted(listings.filter(kind=Kind.ACTIVITY))[:15])
    for provider in Provider.objects.all():
        popular.update(provider.listings())
    keys = {
        Measure.GUIDE: [str(guide.translation_key) for guide in guides if not guide.needs_quick_exit],
        Measure.LISTING: sorted(str(listing.pk) for listing in popular),
    }
    home = get_home_page()
    busiest = SECTIONS | {str(home.translation_key): HOME_VIEWS}
    rows = []
    day = AcademicYear.containing(today).before.first
    while day < today:
        is_weekend = day.weekday() >= 5
        views = dice.randint(260, 340) if is_weekend else dice.randint(420, 560)
        rows.append(DailyTotal(day=day, measure=Measure.VIEWS, count=views))
        rows.append(DailyTotal(day=day, measure=Measure.SEARCHES, count=views // dice.randint(5, 7)))
        for measure, choices in keys.items():
            for key in dice.sample(choices, PAGES_READ_A_DAY):
                rows.append(DailyTotal(day=day, measure=measure, key=key, count=dice.randint(1, 12)))
        for key, most in busiest.items():
            rows.append(DailyTotal(day=day, measure=Measure.PAGE, key=key, count=dice.randint(most // 2, most)))
        for name, chance in NOT_FOUND.items():
            if dice.random() < chance:
                rows.append(DailyTotal(day=day, measure=Measure.NOT_FOUND, key=name, count=1))
        day += timedelta(days=1)
    DailyTotal.objects.bulk_create(rows)


def load_unmet_needs(day: date) -> None:
    """Count unmet needs for the last six months."""
    with UNMET_NEEDS_FILE.open(newline="", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            add_unmet_need(row, months_before(day, int(row["months_ago"])))


def add_unmet_need(row: dict[str, Any], month: date) -> None:
    codes = tuple((facet, code) for facet, _, code in (pair.partition(":") for pair in row["codes"].split()))
    asking = SearchSummary(codes, row["age_band"], row["area"])
    count_unmet_need(asking=asking, month=month, times=int(row["times"]))

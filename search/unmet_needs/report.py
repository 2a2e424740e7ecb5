"""The unmet needs report for commissioners: a table of counts with small numbers suppressed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

import numpy as np
from numpy.typing import NDArray

from search import registry
from search.models import UnmetNeed
from search.unmet_needs.summary import age_band_names
from signpost import settable_clock
from signpost.dates import AcademicYear

MIN_PUBLISHED_COUNT = 5
# The axes that a table can be grouped by, in display order.
AXES = {"area": "Area", "age_band": "Age", "month": "Month", "year": "School year"}
MONTHS = 12
ALL = -1  # The index of a margin.
FACETS = {
    "need": "Need", "topic": "Topic", "kind": "Type", "day": "Day", "time": "Time of day",
    "season": "Term time or holidays", "cost": "Cost", "access": "Access", "referral": "Referral route",
    "diagnosis": "Diagnosis", "delivery": "Delivery method", "language": "Language",
}  # fmt: skip
TOTAL_LABEL = "All unsuccessful searches reported"
SUPPRESSED = "suppressed"


@dataclass(frozen=True, slots=True)
class Line:
    """A table row: the count in each column, then the total. Each is a number or SUPPRESSED."""

    name: str
    numbers: tuple[int | str, ...]


@dataclass(frozen=True, slots=True)
class Table:
    headings: tuple[str, ...]
    lines: tuple[Line, ...]


def choices() -> dict[str, dict[str, str]]:
    """Return each axis's ordered choices as value -> label. An empty value means "not given".

    Only months that have ended are offered. Two readings of this month's table could differ by one family's search.
    """
    rows = UnmetNeed.objects.filter(facet="", month__lt=settable_clock.today().replace(day=1))
    months = sorted(set(rows.values_list("month", flat=True)), reverse=True)
    return {
        "area": {value: value or "No area given" for value in sorted(set(rows.values_list("area", flat=True)))},
        "age_band": age_band_names() | {"": "No age given"},
        "month": {f"{value:%Y-%m}": f"{value:%B %Y}" for value in months},
        "year": {year.slug: str(year) for year in dict.fromkeys(map(AcademicYear.containing, months))},
    }


def unmet_needs(*, facet: str, by: str, only: Mapping[str, str]) -> Table:
    """Tabulate the codes of `facet` against the axis `by`, with other axes filtered by `only`.

    Suppression is computed over all the facet's counts, whichever are shown.
    """
    offered = choices()
    codes = ["", *_names(facet)]
    areas = list(offered["area"])
    ages = list(offered["age_band"])
    years = list(offered["year"])
    counts = np.zeros((len(codes), len(areas), len(ages), len(years), MONTHS), np.int64)
    for row in UnmetNeed.objects.filter(facet__in=("", facet)):
        if (
            row.code in codes
            and row.area in areas
            and row.age_band in ages
            and f"{row.month:%Y-%m}" in offered["month"]
        ):
            place = codes.index(row.code), areas.index(row.area), ages.index(row.age_band)
            counts[*place, *_time(row.month, years)] += row.times
    whole = with_margins(counts)
    suppressed = suppression_mask(whole, last_is_within=True)
    area, age, year, month = map(list, zip(*_columns(offered, by=by, only=only), strict=True))
    shown = whole[:, area, age, year, month]
    hidden = suppressed[:, area, age, year, month]
    names = {"": TOTAL_LABEL} | _names(facet)
    lines = tuple(
        Line(names[code], tuple(SUPPRESSED if h else int(n) for n, h in zip(shown[row], hidden[row], strict=True)))
        for row, code in enumerate(codes)
        if not row or shown[row, ALL] or hidden[row, ALL]
    )
    first, *others = lines
    return Table((*offered[by].values(), "All"), (first, *sorted(others, key=_sort_key)))


def _columns(
    offered: Mapping[str, Mapping[str, str]], *, by: str, only: Mapping[str, str]
) -> list[tuple[int, int, int, int]]:
    """Return each column's index in the array: every value of `by` and its total, at the other axes' filter or
    total.
    """
    years = list(offered["year"])

    def places(axis: str) -> list[int]:
        values = list(offered[axis])
        if axis == by:
            return [*range(len(values)), ALL]
        return [values.index(only[axis]) if only.get(axis) in values else ALL]

    times = [(year, ALL) for year in places("year")]
    chosen = only.get("month", "")
    if by == "month":
        times = [*(_time(_first_of(month), years) for month in offered["month"]), (ALL, ALL)]
    elif by != "year" and chosen in offered["month"]:
        times = [_time(_first_of(chosen), years)]
    return [(area, age, *time) for area in places("area") for age in places("age_band") for time in times]


def _time(month: date, years: Sequence[str]) -> tuple[int, int]:
    """Return the indices of a month's academic year, and of the month within it."""
    year = AcademicYear.containing(month)
    return years.index(year.slug), (month.month - year.first.month) % MONTHS


def _first_of(month: str) -> date:
    return date.fromisoformat(f"{month}-01")


def _sort_key(line: Line) -> tuple[int, str]:
    """Sort by descending total. Suppressed rows come last, by name, so that their order reveals nothing."""
    number = line.numbers[-1]
    return (-number if isinstance(number, int) else 1, line.name)


def _names(facet: str) -> dict[str, str]:
    return {term.code: term.name for term in registry.vocabulary(facet)}


def with_margins(counts: NDArray[np.int64]) -> NDArray[np.int64]:
    """Append a total along every axis except the first."""
    for axis in range(1, counts.ndim):
        counts = np.concatenate([counts, counts.sum(axis=axis, keepdims=True)], axis=axis)
    return counts


def suppression_mask(counts: NDArray[np.int64], *, last_is_within: bool = False) -> NDArray[np.bool_]:
    """Return a mask of the cells to suppress in `counts`, which includes margins.

    Index 0 of the first axis counts everybody, and the other indices count subsets. Counts from 1 to 4 are
    suppressed. So is every component of a suppressed total, even 0, because components give a lower bound and zeros
    locate the few. If a line has only one suppressed cell, or they sum to less than five, they could be derived, so
    its smallest other cell is suppressed too, repeatedly. Every table is a slice of the same array, so no table
    reveals what another suppresses.

    With `last_is_within`, the last axis subdivides the one before, as months do a year. Only whole-year totals are
    then summed across years, because no table shows all Septembers.

    This is primary and secondary suppression, as the Office for National Statistics describes.
    """
    suppressed = (counts > 0) & (counts < MIN_PUBLISHED_COUNT)
    axes = [
        (axis, np.s_[..., -1:] if last_is_within and axis == counts.ndim - 2 else np.s_[...])
        for axis in range(1, counts.ndim)
    ]
    while True:
        before = int(suppressed.sum())
        suppressed |= suppressed[:1]
        for axis, region in axes:
            suppressed[region] |= suppressed[region].take([-1], axis)
        # Secondary suppression must wait until all components are suppressed.
        if int(suppressed.sum()) == before and not any(
            _suppress_secondary(counts[region], suppressed[region], axis) for axis, region in axes
        ):
            return suppressed


def _suppress_secondary(counts: NDArray[np.int64], suppressed: NDArray[np.bool_], axis: int) -> bool:
    """Suppress one more cell in each line along `axis` that could be derived. Return whether any was."""
    hidden_total = (counts * suppressed).sum(axis=axis, keepdims=True)
    is_derivable = (suppressed.sum(axis=axis, keepdims=True) == 1) | (hidden_total < MIN_PUBLISHED_COUNT)
    visible = np.where((counts > 0) & ~suppressed, counts, np.iinfo(np.int64).max)
    smallest = visible.argmin(axis=axis, keepdims=True)
    must = (hidden_total > 0) & is_derivable & (np.take_along_axis(visible, smallest, axis) < np.iinfo(np.int64).max)
    np.put_along_axis(suppressed, smallest, np.take_along_axis(suppressed, smallest, axis) | must, axis)
    return bool(must.any())

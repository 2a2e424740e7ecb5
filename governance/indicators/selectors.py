"""Read indicators for pages and reports. Counts of 1 to 4 are suppressed unless `public` is False."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from django.db.models import Q

from governance.indicators.areas import ENGLAND, Area, get_council
from governance.indicators.periods import Period
from governance.indicators.publication import as_published
from governance.indicators.series import Line, Point, Series, project
from governance.indicators.values import LOCAL_RELEASE, format_value, suppress
from governance.models import Indicator, Reading

Level = Reading.Level


class PublicReading(NamedTuple):
    area_code: str
    area_name: str
    period: str
    value: Decimal | None
    symbol: str
    release: str


def get_series(indicator: Indicator, *, as_at: date | None = None, public: bool = True) -> Series:
    return load_series([indicator], as_at=as_at, public=public)[indicator.pk]


def load_series(
    indicators: Iterable[Indicator], *, as_at: date | None = None, public: bool = True, published_by: date | None = None
) -> dict[int, Series]:
    """Return each indicator's series by primary key, in a fixed number of queries.

    `as_at` leaves out periods that had not started by that date. An indicator that is not public has no public readings.
    `published_by` leaves out the figures and revisions that were published after that date.
    """
    wanted = list(indicators)
    if not wanted:
        return {}
    ids = {pk for indicator in wanted for pk in (indicator.pk, indicator.compare_with_id) if pk}
    visible = (Indicator.objects.public() if public else Indicator.objects.all()).in_bulk(ids)
    lines = _load_lines(visible, get_council(), as_at, public, published_by)
    found = {}
    for indicator in wanted:
        own = lines[indicator.pk]
        council = own.get(Level.LOCAL_AUTHORITY)
        other = visible.get(indicator.compare_with_id)
        compared = lines[other.pk].get(Level.LOCAL_AUTHORITY) if other and council else None
        found[indicator.pk] = Series(
            indicator,
            council,
            benchmarks=tuple(own[level] for level in (Level.REGIONAL, Level.NATIONAL) if level in own),
            comparison=Line(other.title, compared.points) if other and compared else None,
            projection=project(council, years=indicator.projection_years, unit=indicator.unit) if council else None,
        )
    return found


def iter_public_readings(indicator: Indicator) -> Iterator[PublicReading]:
    """Yield the readings of every area, for download."""
    rows = indicator.readings.order_by("area_code", "period_start", "period").values_list(*PublicReading._fields)
    for code, name, period, value, symbol, release in rows:
        yield PublicReading(code, name, period, *suppress(value, symbol, indicator.unit), release)


def filter_own_areas(council: Area | None) -> Q:
    """Match readings of the council, its region and England."""
    areas = Q(level=Level.NATIONAL, area_code=ENGLAND.code)
    if council:
        # A reorganised council keeps its name but has another code in earlier years.
        areas |= Q(level=Level.LOCAL_AUTHORITY) & (Q(area_code=council.code) | Q(area_name=council.name))
        areas |= Q(level=Level.REGIONAL, area_code=council.region_code)
    return areas


def _load_lines(
    indicators: dict[int, Indicator], council: Area | None, as_at: date | None, public: bool, published_by: date | None
) -> dict[int, dict[str, Line]]:
    """Return lines by indicator and level."""
    readings = Reading.objects.filter(filter_own_areas(council), indicator__in=list(indicators))
    if as_at:
        readings = readings.filter(period_start__lte=as_at)
    points: dict[tuple[int, str], dict[str, Point]] = defaultdict(dict)
    names = {area.level: area.name for area in (council, ENGLAND) if area}
    for reading in as_published(readings, published_by or date.max):
        by_period = points[reading.indicator_id, reading.level]
        names.setdefault(reading.level, reading.area_name)
        # Where a period has both the old and the new code, use the one with a figure.
        if reading.period not in by_period or reading.value is not None:
            by_period[reading.period] = _make_point(reading, indicators[reading.indicator_id], public)
    lines: dict[int, dict[str, Line]] = defaultdict(dict)
    for (pk, level), by_period in points.items():
        lines[pk][level] = Line(names[level], tuple(by_period.values()))
    return lines


def _make_point(reading: Reading, indicator: Indicator, public: bool) -> Point:
    unit = indicator.unit
    value, symbol = reading.value, reading.symbol
    previous, previous_symbol = reading.previous_value, ""
    if public:
        value, symbol = suppress(value, symbol, unit)
        previous, previous_symbol = suppress(previous, "", unit)
    return Point(
        Period(reading.period_start, reading.period),
        value,
        format_value(value, unit, symbol),
        reading.release,
        revised_from="" if reading.previous_value is None else format_value(previous, unit, previous_symbol),
        is_local=bool(indicator.import_column) and reading.release == LOCAL_RELEASE,
    )

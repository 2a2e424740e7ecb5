"""Read indicators for pages and reports. Small counts and private forecasts are hidden unless `public` is False.

Publication dates stop a report from quoting a figure that came out after it.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from django.db.models import F, Q
from django.utils import timezone

from governance.indicators.areas import ENGLAND, Area, get_council, list_codes
from governance.indicators.neighbours import Neighbours, Values, list_neighbours, select_comparable
from governance.indicators.periods import PART_YEARS, Period, list_periods
from governance.indicators.series import Line, Point, Series, project
from governance.indicators.values import LOCAL_RELEASE, format_value, is_small_count, suppress
from governance.models import Indicator, Reading
from governance.models.hiding.reader import unredacted
from signpost.errors import ErrorDetail

Level = Reading.Level


class PublicReading(NamedTuple):
    area_code: str
    area_name: str
    period: str
    value: Decimal | None
    symbol: str
    release: str
    kind: str


def get_series(indicator: Indicator) -> Series:
    return load_series([indicator])[indicator.pk]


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
    readings = Reading.objects.filter(indicator__in=list(visible), period_start__lte=as_at or date.max).order_by(
        "period_start", "period", F("release_period_start").asc(nulls_first=True), "pk"
    )
    if public:
        readings = readings.public()
    area = get_council()
    day = published_by or date.max
    lines = _load_lines(_as_published(readings.filter(filter_own_areas(area)), day), visible, area, public)
    names = list_neighbours(area.dfe_code if area else "")
    comparable = readings.filter(dfe_code__in=names, kind=Reading.Kind.ACTUAL)
    neighbours = _load_neighbours(_as_published(comparable, day), visible, names)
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
            comparison=replace(compared, label=other.title) if other and compared else None,
            projection=project(council, years=indicator.projection_years, unit=indicator.unit) if council else None,
            neighbours=neighbours.get(indicator.pk),
        )
    return found


def get_cycle(indicator: Indicator) -> str:
    last = None if indicator.frequency else indicator.readings.last()
    return choose_cycle(indicator, Period(last.period_start, last.period) if last else None)


def choose_cycle(indicator: Indicator, latest: Period | None) -> str:
    """Return the frequency. A yearly indicator keeps to the kind of its latest period, if it has one."""
    if indicator.frequency:
        return indicator.frequency
    if latest:
        return latest.kind
    return "financial years" if indicator.unit == Indicator.Unit.POUNDS else "academic years"


def periods_due(indicator: Indicator, starts_on: date, ends_on: date) -> list[Period]:
    """Return the indicator's periods that end between two dates and have no actual for the council, oldest first."""
    cycle = get_cycle(indicator)
    if cycle == PART_YEARS:
        return []
    ended = [period for period in list_periods(cycle, starts_on, ends_on) if period.end <= ends_on]
    if not ended:
        return []
    own = indicator.readings.filter(filter_own_areas(get_council()), level=Level.LOCAL_AUTHORITY)
    actuals = own.filter(kind=Reading.Kind.ACTUAL).exclude(value=None)
    known = {Period(start, label) for start, label in actuals.values_list("period_start", "period")}
    return [period for period in ended if period not in known]


def iter_public_readings(indicator: Indicator) -> Iterator[PublicReading]:
    """Yield the readings of every area, for download."""
    readings = indicator.readings.public().order_by("area_code", "period_start", "period")
    with unredacted():  # instances would be slow for every area
        rows = list(readings.values_list(*PublicReading._fields))
    for code, name, period, value, symbol, release, kind in rows:
        yield PublicReading(code, name, period, *suppress(value, symbol, indicator.unit), release, kind)


def filter_own_areas(council: Area | None) -> Q:
    """Match readings of the council, its region and England."""
    areas = Q(level=Level.NATIONAL, area_code=ENGLAND.code)
    if council:
        # A reorganised council keeps its name but has another code in earlier years.
        areas |= Q(level=Level.LOCAL_AUTHORITY) & (
            Q(area_code__in=list_codes(council.code)) | Q(area_name=council.name)
        )
        areas |= Q(level=Level.REGIONAL, area_code=council.region_code)
    return areas


def _load_lines(
    readings: Iterable[Reading], indicators: dict[int, Indicator], council: Area | None, public: bool
) -> dict[int, dict[str, Line]]:
    """Return lines by indicator and level."""
    points: dict[tuple[int, str], dict[tuple[str, bool], Point]] = defaultdict(dict)
    names = {area.level: area.name for area in (council, ENGLAND) if area}
    for reading in readings:
        by_period = points[reading.indicator_id, reading.level]
        names.setdefault(reading.level, reading.area_name)
        # Where a period has both the old and the new code, use the latest release that has a figure.
        key = (reading.period, reading.kind == Reading.Kind.ACTUAL)
        if key not in by_period or reading.value is not None:
            by_period[key] = _make_point(reading, indicators[reading.indicator_id], public)
    lines: dict[int, dict[str, Line]] = defaultdict(dict)
    for (pk, level), by_period in points.items():
        actuals = tuple(point for point in by_period.values() if point.kind == Reading.Kind.ACTUAL)
        estimates = tuple(point for point in by_period.values() if point.kind != Reading.Kind.ACTUAL)
        lines[pk][level] = Line(names[level], actuals, estimates)
    return lines


def _load_neighbours(
    readings: Iterable[Reading], indicators: dict[int, Indicator], names: dict[str, str]
) -> dict[int, Neighbours | None]:
    """Return the comparable neighbours by indicator. A small count is left out, as a total could reveal it."""
    figures: dict[int, dict[str, Values]] = defaultdict(lambda: {name: {} for name in names.values()})
    for reading in readings:
        if reading.value is not None and not is_small_count(reading.value, indicators[reading.indicator_id].unit):
            figures[reading.indicator_id][names[reading.dfe_code]][Period(reading.period_start, reading.period)] = (
                reading.value
            )
    return {pk: select_comparable(by_area) for pk, by_area in figures.items()}


def _make_point(reading: Reading, indicator: Indicator, public: bool) -> Point:
    unit = indicator.unit
    value = reading.value
    symbol = reading.symbol
    previous = reading.previous_value
    previous_symbol = ""
    if public:
        value, symbol = suppress(value, symbol, unit)
        previous, previous_symbol = suppress(previous, "", unit)
    return Point(
        Period(reading.period_start, reading.period),
        value,
        format_value(value, unit, symbol),
        reading.release,
        revised_from="" if reading.previous_value is None else format_value(previous, unit, previous_symbol),
        is_local=bool(indicator.import_column) and reading.release.startswith(LOCAL_RELEASE),
        footnotes=reading.footnotes,
        kind=reading.kind,
        is_private=reading.is_private,
        label=reading.label,
        reading_id=reading.pk,
    )


def _as_published(readings: Iterable[Reading], day: date) -> Iterator[Reading]:
    """Yield the readings that had been published by a date, without a later revision. Do not save them."""
    for reading in readings:
        if (reading.published_on or reading.period_start) > day:
            continue
        if reading.revised_on and reading.revised_on > day:
            reading.value = _find_earlier_value(reading, day)
            reading.symbol = ""
            reading.previous_value = None
        yield reading


def _find_earlier_value(reading: Reading, day: date) -> Decimal | None:
    """Undo each revision that was made after a date."""
    value = reading.previous_value
    for revised_on, replaced in reading.earlier_revisions:
        if date.fromisoformat(revised_on) > day:
            value = Decimal(replaced) if replaced else None
    return value


def list_revisions(reading: Reading) -> list[list[str]]:
    """Return all of a reading's revisions, which are the `earlier_revisions` of the figure that replaces it."""
    if reading.revised_on is None:
        return []
    replaced = "" if reading.previous_value is None else str(reading.previous_value)
    return [[reading.revised_on.isoformat(), replaced], *reading.earlier_revisions]


def validate_release_date(published_on: date | None, latest: Period) -> list[str]:
    if published_on is None or latest.start <= published_on <= timezone.localdate():
        return []
    message = f"The publication date must be between the start of {latest.label} and today."
    return [ErrorDetail(message, code="invalid_publication_date")]


def set_import_dates(reading: Reading, old: Reading | None, latest: Period, published_on: date | None) -> None:
    """Date an imported reading that replaces `old`. Importing a release again with a date corrects its dates.

    A release repeats earlier periods. Each is taken to have first appeared after the same delay as the latest.
    """
    released_on = published_on or timezone.localdate()
    is_redated = published_on and old and (not old.published_on or old.release_period_start == latest.start)
    first_appeared = released_on - (latest.start - reading.period_start)
    reading.published_on = old.published_on if old and not is_redated else first_appeared
    if old is None:
        return
    if old.value == reading.value:
        reading.revised_on = old.revised_on
        reading.earlier_revisions = old.earlier_revisions
    else:
        reading.revised_on = released_on
        reading.earlier_revisions = list_revisions(old)

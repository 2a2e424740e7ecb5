"""An indicator's readings for the council, its region, England and similar councils, ready for a table or chart."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from statistics import linear_regression

from governance.indicators.neighbours import Neighbours, Values
from governance.indicators.periods import PART_YEARS, Period
from governance.indicators.values import NO_FIGURE, TOTAL_UNITS, Unit, add_label, format_value, round_estimate, suppress
from governance.models import Indicator, Reading

MIN_TREND_READINGS = 3
MAX_TREND_READINGS = 5


@dataclass(frozen=True, slots=True)
class Point:
    """One reading. `value` is None if it is missing or suppressed, and `text` then says which."""

    period: Period
    value: Decimal | None
    text: str
    release: str = ""
    revised_from: str = ""
    # Entered by an officer on an indicator whose other readings were imported from its source.
    is_local: bool = False
    # The publisher's notes that name the area, one on each line.
    footnotes: str = ""
    kind: str = Reading.Kind.ACTUAL
    is_private: bool = False
    # See `Reading.label`.
    label: str = ""
    # None for a figure that was calculated or frozen.
    reading_id: int | None = field(default=None, compare=False)

    @property
    def marked_text(self) -> str:
        return add_label(self.text, self.label or ("local figure" if self.is_local else ""))


@dataclass(frozen=True, slots=True)
class Line:
    """The readings of one area, oldest first.

    `points` has only actuals, so nothing that judges, compares or freezes a figure can be given a forecast.
    """

    label: str
    points: tuple[Point, ...]
    # Forecasts and figures so far. Show one by its `marked_text`.
    estimates: tuple[Point, ...] = ()

    @property
    def known(self) -> dict[Period, Decimal]:
        return {point.period: point.value for point in self.points if point.value is not None}

    @property
    def latest(self) -> Point | None:
        return self.points[-1] if self.points else None

    @property
    def latest_estimate(self) -> Point | None:
        """The latest forecast or figure so far, unless a later period has an actual."""
        if not self.estimates:
            return None
        estimate = self.estimates[-1]
        return None if self.latest and self.latest.period > estimate.period else estimate


@dataclass(frozen=True, slots=True)
class Projection:
    points: tuple[Point, ...]
    method: str

    @property
    def rows(self) -> list[list[str]]:
        return [[point.period.label, point.text] for point in self.points]


@dataclass(frozen=True, slots=True)
class Table:
    columns: list[str]
    rows: list[list[str]]


@dataclass(frozen=True, slots=True)
class Growth:
    """Areas' totals as an index, which is 100 in the base period."""

    base: Period
    lines: tuple[Line, ...]

    @property
    def title(self) -> str:
        return f"Growth compared ({self.base.label} = 100)"

    @property
    def table(self) -> Table:
        return _tabulate(self.lines)


@dataclass(frozen=True, slots=True)
class Series:
    indicator: Indicator
    council: Line | None
    # The region and England, where they have readings.
    benchmarks: tuple[Line, ...] = ()
    # The council's readings of `indicator.compare_with`, labelled with its title.
    comparison: Line | None = None
    projection: Projection | None = None
    neighbours: Neighbours | None = None

    @property
    def latest(self) -> Point | None:
        """The council's latest reading."""
        return self.council.latest if self.council else None

    @property
    def own_lines(self) -> list[Line]:
        if self.council and self.comparison:
            return [replace(self.council, label=self.indicator.title), self.comparison]
        return [self.council] if self.council else []

    @property
    def similar_councils(self) -> Line | None:
        """The neighbours as one area: the sum of their totals, or the average of their rates."""
        if self.neighbours is None:
            return None
        unit = self.indicator.unit
        count = len(self.neighbours.included)
        totals = self.neighbours.totals
        if unit in TOTAL_UNITS:
            return _build_line(f"Similar councils (total of {count})", totals, unit)
        areas = [*self.neighbours.included.values(), *(line.known for line in (*self.own_lines, *self.benchmarks))]
        beside = [value for values in areas for value in values.values()]
        averages = {period: round_estimate(total / count, unit, beside) for period, total in totals.items()}
        return _build_line(f"Similar councils (average of {count})", averages, unit)

    @property
    def lines(self) -> list[Line]:
        """Every line in the indicator's unit. The neighbours' total is shown only as growth."""
        lines = [*self.own_lines, *self.benchmarks]
        if self.indicator.unit not in TOTAL_UNITS and (similar := self.similar_councils):
            lines.append(similar)
        return lines

    @property
    def growth(self) -> Growth | None:
        """The council's totals compared with other areas', if they have a period to start from."""
        if self.indicator.unit not in TOTAL_UNITS or not self.council:
            return None
        areas = [self.council, *self.benchmarks]
        if (similar := self.similar_councils) and (growth := _compare_growth([*areas, similar])):
            return growth
        return _compare_growth(areas)

    @property
    def neighbours_note(self) -> str:
        """The councils behind `similar_councils`, or "" if that line is not shown."""
        similar = self.similar_councils
        labels = [line.label for line in (self.growth or self).lines]
        if self.neighbours and similar and similar.label in labels:
            return self.neighbours.describe(is_total=self.indicator.unit in TOTAL_UNITS)
        return ""

    @property
    def footnotes(self) -> list[str]:
        return list_footnotes(self.council.points if self.council else ())

    @property
    def has_chart(self) -> bool:
        return any(line.known for line in self.lines)

    @property
    def local_note(self) -> str:
        """A sentence to show beside the source if some figures are not from it, or else ""."""
        periods = sorted({point.period for line in self.lines for point in line.points if point.is_local})
        labels = ", ".join(period.label for period in periods)
        return f"Local figures ({labels}) were entered by the council and are not from this source." if periods else ""

    @property
    def releases(self) -> list[str]:
        return sorted({point.release for line in self.lines for point in line.points if point.release})

    @property
    def description(self) -> str:
        """Alternative text for the chart."""
        trends = []
        for line in self.lines:
            if points := [point for point in line.points if point.value is not None]:
                ends = dict.fromkeys(
                    f"{point.marked_text} in {point.period.label}" for point in (points[0], points[-1])
                )
                trends.append(f"{line.label}: {' to '.join(ends)}.")
            trends += [f"{line.label}: {point.marked_text} in {point.period.label}." for point in line.estimates]
        if growth := self.growth:
            last = (f"{line.label} {line.points[-1].text} in {line.points[-1].period.label}" for line in growth.lines)
            trends.append(f"{growth.title}: {', '.join(last)}.")
        return " ".join([f"Line chart: {self.indicator.title}.", *trends])

    @property
    def table(self) -> Table:
        """One row for each period, newest first. A comparison adds the difference between the two indicators."""
        lines = self.lines
        if self.council and self.comparison:
            own = self.council.known
            other = self.comparison.known
            gaps = {period: own[period] - other[period] for period in own if period in other}
            points = (Point(period, gap, format_value(gap, self.indicator.unit)) for period, gap in gaps.items())
            heading = "Spending minus budget" if self.indicator.is_compared_with_budget else "Difference"
            lines.insert(2, Line(heading, tuple(points)))
        return _tabulate(lines)


def list_footnotes(points: Sequence[Point]) -> list[str]:
    return list(dict.fromkeys(note for point in points for note in point.footnotes.splitlines()))


def _tabulate(lines: Sequence[Line]) -> Table:
    texts = [{point.period: point.marked_text for point in (*line.estimates, *line.points)} for line in lines]
    periods = sorted({period for column in texts for period in column}, reverse=True)
    return Table(
        ["Period", *(line.label for line in lines)],
        [[period.label, *(column.get(period, NO_FIGURE) for column in texts)] for period in periods],
    )


def _build_line(label: str, values: Values, unit: str) -> Line:
    return Line(label, tuple(Point(period, value, format_value(value, unit)) for period, value in values.items()))


def _compare_growth(lines: list[Line]) -> Growth | None:
    """Index every area to the first period that they all have."""
    areas = [line.known for line in lines]
    base = next((period for period in list(areas[0])[:-1] if all(area.get(period, 0) > 0 for area in areas)), None)
    if base is None or len(lines) == 1:
        return None

    def index(line: Line) -> Line:
        known = line.known
        indexes = {period: round_estimate(100 * value / known[base], Unit.NUMBER) for period, value in known.items()}
        return _build_line(line.label, indexes, Unit.NUMBER)

    return Growth(base, tuple(map(index, lines)))


def project(line: Line, *, years: int, unit: str) -> Projection | None:
    """Extend the recent trend from the latest figure. Returns None without enough yearly readings."""
    recent = list(line.known.items())[-MAX_TREND_READINGS:]
    if not years or len(recent) < MIN_TREND_READINGS or recent[0][0].kind == PART_YEARS:
        return None
    trend = linear_regression([period.start.year for period, _ in recent], [float(value) for _, value in recent])
    last_period, last_value = recent[-1]
    points = []
    for ahead in range(1, years + 1):
        period = line.points[-1].period.add_years(ahead)
        estimate = float(last_value) + trend.slope * (period.start.year - last_period.start.year)
        if unit in (Unit.COUNT, Unit.PERCENT):
            estimate = max(0, min(estimate, 100) if unit == Unit.PERCENT else estimate)
        value, symbol = suppress(round_estimate(Decimal(estimate), unit, line.known.values()), "", unit)
        points.append(Point(period, value, format_value(value, unit, symbol)))
    method = (
        f"Straight-line trend (least squares) through the {len(recent)} readings from {recent[0][0].label} to "
        f"{last_period.label}, continued from the latest figure. It takes no account of changes in population or policy."
    )
    return Projection(tuple(points), method)

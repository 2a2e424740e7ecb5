"""An indicator's readings for the council, its region and England, ready for a table or chart."""

from dataclasses import dataclass
from decimal import Decimal
from statistics import linear_regression

from governance.indicators.periods import PART_YEARS, Period
from governance.indicators.values import NO_FIGURE, Unit, format_value, suppress
from governance.models import Indicator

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

    @property
    def marked_text(self) -> str:
        return f"{self.text} (local figure)" if self.is_local else self.text


@dataclass(frozen=True, slots=True)
class Line:
    """The readings of one area, oldest first."""

    label: str
    points: tuple[Point, ...]

    @property
    def known(self) -> dict[Period, Decimal]:
        return {point.period: point.value for point in self.points if point.value is not None}

    @property
    def latest(self) -> Point | None:
        return self.points[-1] if self.points else None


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
class Series:
    indicator: Indicator
    council: Line | None
    # The region and England, where they have readings.
    benchmarks: tuple[Line, ...]
    # The council's readings of `indicator.compare_with`, labelled with its title.
    comparison: Line | None
    projection: Projection | None

    @property
    def latest(self) -> Point | None:
        """The council's latest reading."""
        return self.council.latest if self.council else None

    @property
    def lines(self) -> list[Line]:
        if self.council and self.comparison:
            return [Line(self.indicator.title, self.council.points), self.comparison, *self.benchmarks]
        return [*([self.council] if self.council else []), *self.benchmarks]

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
        return " ".join([f"Line chart: {self.indicator.title}.", *trends])

    @property
    def table(self) -> Table:
        """One row for each period, newest first. A comparison adds the difference between the two indicators."""
        lines = self.lines
        if self.council and self.comparison:
            own, other = self.council.known, self.comparison.known
            gaps = {period: own[period] - other[period] for period in own if period in other}
            points = (Point(period, gap, format_value(gap, self.indicator.unit)) for period, gap in gaps.items())
            lines.insert(2, Line("Difference", tuple(points)))
        texts = [{point.period: point.marked_text for point in line.points} for line in lines]
        periods = sorted({period for column in texts for period in column}, reverse=True)
        return Table(
            ["Period", *(line.label for line in lines)],
            [[period.label, *(column.get(period, NO_FIGURE) for column in texts)] for period in periods],
        )


def project(line: Line, *, years: int, unit: str) -> Projection | None:
    """Extend the recent trend in a straight line. Returns None without enough yearly readings."""
    recent = list(line.known.items())[-MAX_TREND_READINGS:]
    if not years or len(recent) < MIN_TREND_READINGS or recent[0][0].kind == PART_YEARS:
        return None
    slope, intercept = linear_regression(
        [period.start.year for period, _ in recent], [float(value) for _, value in recent]
    )
    points = []
    for ahead in range(1, years + 1):
        period = line.points[-1].period.add_years(ahead)
        estimate = slope * period.start.year + intercept
        if unit in (Unit.COUNT, Unit.PERCENT):
            estimate = max(0, min(estimate, 100) if unit == Unit.PERCENT else estimate)
        value, symbol = suppress(round(Decimal(estimate), 0 if unit in (Unit.COUNT, Unit.POUNDS) else 1), "", unit)
        points.append(Point(period, value, format_value(value, unit, symbol)))
    method = (
        f"Straight-line trend (least squares) through the {len(recent)} readings from {recent[0][0].label} to "
        f"{recent[-1][0].label}. It takes no account of changes in population or policy."
    )
    return Projection(tuple(points), method)

"""How an indicator's latest figure has moved, and how other areas compare. Pass series that the public may see."""

from dataclasses import dataclass
from decimal import Decimal
from itertools import takewhile

from governance.indicators.neighbours import Values
from governance.indicators.periods import Period
from governance.indicators.series import Line, Point, Series
from governance.indicators.values import NO_FIGURE, TOTAL_UNITS, Unit, format_value, round_as_shown
from governance.models import Indicator

BETTER = "Better"
WORSE = "Worse"
NO_CHANGE = "No change"
NO_EARLIER_FIGURE = "No earlier figure"
MAX_TREND_POINTS = 6


@dataclass(frozen=True, slots=True)
class Change:
    """The move from the previous figure. `judgement` is `BETTER`, `WORSE` or ""."""

    amount: str
    judgement: str
    previous: Point

    @property
    def since(self) -> str:
        return f"from {self.previous.marked_text} in {self.previous.period.label}"

    def __str__(self) -> str:
        amount = f"{self.judgement}: {self.amount.lower()}" if self.judgement else self.amount
        return f"{amount} {self.since}"


def list_trend(line: Line | None) -> list[Point]:
    """Return the latest figures, oldest first. They stop at a suppressed one, which a line through it could reveal."""
    points = line.points[-MAX_TREND_POINTS:] if line else ()
    return list(takewhile(lambda point: point.value is not None, reversed(points)))[::-1]


def get_change(series: Series, direction: str) -> Change | None:
    """Compare the council's last two figures as they are shown. Return None unless both can be."""
    trend = list_trend(series.council)
    if len(trend) < 2:
        return None
    previous, latest = trend[-2:]
    assert previous.value is not None
    assert latest.value is not None
    before = round_as_shown(previous.value)
    difference = round_as_shown(latest.value) - before
    amount = _describe_difference(difference, before, series.indicator.unit)
    return Change(amount, _judge(difference, direction), previous)


def explain_missing_change(line: Line | None) -> str:
    """Return the reason that a line has no change or trend, or "" if it has them."""
    points = line.points[-2:] if line else ()
    for point in reversed(points):
        if point.value is None:
            return f"{point.text} in {point.period.label}"
    if not points:
        return NO_FIGURE
    return NO_EARLIER_FIGURE if len(points) == 1 else ""


def compare(series: Series, other: Line) -> str:
    """Give another area's rate or the growth in its total, or else the reason that there is none.

    It is for the council's latest period if the area has it. Otherwise it is the area's latest, and names its period.
    """
    values = other.known
    periods = sorted(values)
    if not periods:
        return NO_FIGURE
    own = [point.period for point in series.council.points] if series.council else []
    if own and own[-1] in periods:
        periods = periods[: periods.index(own[-1]) + 1]
    if series.indicator.unit in TOTAL_UNITS:
        return _compare_growth(values, periods, own[-2:])
    text = format_value(values[periods[-1]], series.indicator.unit)
    return text if periods[-1:] == own[-1:] else f"{text} in {periods[-1].label}"


def describe_growth(before: Decimal, after: Decimal) -> str:
    if before == after:
        return NO_CHANGE
    direction = _up_or_down(after - before)
    if not before:
        return f"{direction} (was 0)"
    growth = abs(after / before - 1)
    return f"{direction} {growth:,.1%}" if round(growth, 3) else f"{direction} less than 0.1%"


def _compare_growth(values: Values, periods: list[Period], own: list[Period]) -> str:
    is_like_for_like = len(own) == 2 and set(own) <= set(periods)
    pair = own if is_like_for_like else periods[-2:]
    if len(pair) < 2:
        return NO_EARLIER_FIGURE
    start, end = pair
    text = describe_growth(values[start], values[end])
    return text if is_like_for_like else f"{text} from {start.label} to {end.label}"


def _describe_difference(difference: Decimal, previous: Decimal, unit: str) -> str:
    if not difference:
        return NO_CHANGE
    if unit in TOTAL_UNITS and previous > 0:
        return describe_growth(previous, previous + difference)
    if unit == Unit.PERCENT:
        noun = "point" if abs(difference) == 1 else "points"
        return f"{_up_or_down(difference)} {format_value(abs(difference), Unit.NUMBER)} {noun}"
    return f"{_up_or_down(difference)} {format_value(abs(difference), unit)}"


def _up_or_down(difference: Decimal) -> str:
    return "Up" if difference > 0 else "Down"


def _judge(difference: Decimal, direction: str) -> str:
    if not difference or not direction:
        return ""
    is_better = (difference > 0) == (direction == Indicator.Direction.HIGHER)
    return BETTER if is_better else WORSE

"""Set spending beside its budget for the same period, or say why that cannot be done."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from django.utils.text import get_text_list

from governance.indicators.periods import Period
from governance.indicators.series import Point, Series
from governance.indicators.values import Unit, add_label, format_value
from governance.models import Indicator, Reading

MILLION = 1_000_000


@dataclass(frozen=True, slots=True)
class BudgetLine:
    """One period's budget, spending and gap. `period`, `budget`, `spending` and `gap` are text to show."""

    # The indicator of spending.
    indicator: Indicator
    budget_point: Point
    spending_point: Point
    # Spending minus budget.
    difference: Decimal
    # Whether either figure is private. The gap would reveal it, so the whole line is.
    is_private: bool

    @property
    def title(self) -> str:
        return _get_title(self.indicator)

    @property
    def period(self) -> str:
        return self.spending_point.period.label

    @property
    def budget(self) -> str:
        return self.budget_point.marked_text

    @property
    def spending(self) -> str:
        return self.spending_point.marked_text

    @property
    def is_forecast(self) -> bool:
        return self.spending_point.kind == Reading.Kind.FORECAST

    @property
    def is_overspend(self) -> bool:
        return self.difference > 0

    @property
    def gap(self) -> str:
        """Such as "£4.2m over budget". What is unspent part of the way through a period is not a saving."""
        amount = _abbreviate(abs(self.difference))
        if self.is_overspend:
            return f"{amount} over budget"
        if self.spending_point.kind in (Reading.Kind.SO_FAR, Reading.Kind.PROVISIONAL):
            return f"{amount} short of the full budget"
        return f"{amount} under budget" if self.difference else "on budget"

    @property
    def headline(self) -> str:
        if label := self.spending_point.label:
            return f"{self.title} for {self.period} is {self.gap} ({label})."
        return f"{self.title} was {self.gap} in {self.period}."

    @property
    def sentence(self) -> str:
        return f"{self.headline} That is {self.spending_point.text} against a budget of {self.budget}."


@dataclass(frozen=True, slots=True)
class BudgetNote:
    """The reason that some spending has no gap."""

    # The indicator of spending.
    indicator: Indicator
    reason: str
    # The figures that could not be compared.
    points: tuple[Point, ...]
    is_private: bool
    # Whether it only says that no spending has been entered. The public is not told, as a forecast may be private.
    is_reminder: bool = False

    @property
    def title(self) -> str:
        return _get_title(self.indicator)

    @property
    def sentence(self) -> str:
        return f"{self.title} is not compared with its budget. {self.reason}"


def compare_budgets(all_series: dict[int, Series], as_at: date) -> tuple[list[BudgetLine], list[BudgetNote]]:
    """Compare each indicator of spending with its budget. Pass only the series that the reader may see."""
    lines: list[BudgetLine] = []
    notes: list[BudgetNote] = []
    for spending in all_series.values():
        if spending.indicator.is_compared_with_budget:
            pair = _Pair(spending, all_series.get(spending.indicator.compare_with_id or 0), as_at)
            lines += pair.list_lines()
            notes += pair.list_notes()
    return lines, notes


class _Pair:
    """An indicator of spending and its budget, which is None if the reader may not see it."""

    def __init__(self, spending: Series, budget: Series | None, as_at: date) -> None:
        self.indicator = spending.indicator
        self.budget = budget.indicator if budget else None
        self.spent = {period: _mark_unfinished(point, as_at) for period, point in _index_points(spending).items()}
        self.allowed = _index_points(budget)
        self.actuals = [period for period, point in self.spent.items() if point.kind == Reading.Kind.ACTUAL]

    def list_lines(self) -> Iterator[BudgetLine]:
        """Yield the last period that has a budget and an actual, then any later ones with a forecast or figure so far."""
        compared = [period for period in self.actuals if period in self.allowed]
        for period in _list_since_last(self.spent, compared):
            spent = self.spent[period]
            allowed = self.allowed.get(period)
            if allowed and allowed.value is not None and spent.value is not None:
                is_private = self._is_private(spent, allowed)
                yield BudgetLine(self.indicator, allowed, spent, spent.value - allowed.value, is_private)

    def list_notes(self) -> Iterator[BudgetNote]:
        """Explain each period without a gap, from the last actual onwards."""
        if self.budget and self.budget.frequency != self.indicator.frequency:
            yield self._build_note(describe_frequencies(self.indicator, self.budget), [])
            return
        if mismatch := describe_period_kinds([*self.spent], [*self.allowed]):
            yield self._build_note(mismatch, [])
            return
        if not (self.spent or self.allowed):
            yield self._build_note("No spending has been entered.", [], is_reminder=True)
        recent_spending = _list_since_last(self.spent, self.actuals)
        if points := [self.spent[period] for period in recent_spending if period not in self.allowed]:
            yield self._build_note(f"No budget is available for {_name_periods(points)}.", points)
        recent_budgets = _list_since_last(self.allowed, self.actuals)
        if points := [self.allowed[period] for period in recent_budgets if period not in self.spent]:
            reason = f"No spending or forecast has been entered for {_name_periods(points)}."
            yield self._build_note(reason, points, is_reminder=True)

    def _build_note(self, reason: str, points: list[Point], *, is_reminder: bool = False) -> BudgetNote:
        return BudgetNote(self.indicator, reason, tuple(points), self._is_private(*points), is_reminder)

    def _is_private(self, *points: Point) -> bool:
        indicators = filter(None, [self.indicator, self.budget])
        return any(point.is_private for point in points) or not all(indicator.is_public for indicator in indicators)


def describe_frequencies(spending: Indicator, budget: Indicator) -> str:
    spent = spending.get_frequency_display().lower()
    allowed = budget.get_frequency_display().lower()
    return f"The spending is {spent} and the budget is {allowed}, but they must use the same periods."


def describe_period_kinds(spent: list[Period], allowed: list[Period]) -> str:
    """Return "" unless the two have figures for different kinds of period, such as academic and financial years."""
    if not (spent and allowed) or spent[0].kind == allowed[0].kind:
        return ""
    return (
        f"The spending uses {spent[0].kind} and the budget uses {allowed[0].kind}, but they must use the same periods."
    )


def _index_points(series: Series | None) -> dict[Period, Point]:
    """Return the council's figures of every kind. A budget that was entered before it was linked is a forecast."""
    if series is None or series.council is None:
        return {}
    points = (*series.council.estimates, *series.council.points)
    return {point.period: point for point in points if point.value is not None}


def _mark_unfinished(point: Point, as_at: date) -> Point:
    """Spending that was entered before it was linked can be an actual, although its period has not ended."""
    if point.kind == Reading.Kind.ACTUAL and point.period.end > as_at:
        return replace(point, kind=Reading.Kind.SO_FAR, label=Reading.Kind.SO_FAR.label.lower())
    return point


def _list_since_last(points: dict[Period, Point], starts: list[Period]) -> list[Period]:
    """Return the points' periods in order, leaving out those before the last of `starts`."""
    return sorted(period for period in points if not starts or period >= max(starts))


def _name_periods(points: list[Point]) -> str:
    return str(get_text_list([point.period.label for point in points], "or"))


def _get_title(indicator: Indicator) -> str:
    return add_label(indicator.title, "invented data" if indicator.is_invented else "")


def _abbreviate(pounds: Decimal) -> str:
    if pounds < MILLION:
        return format_value(pounds, Unit.POUNDS)
    return f"£{format_value(pounds / MILLION, Unit.NUMBER)}m"

"""The choices that take a plan's work into the next plan, and their defaults."""

import re
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import NamedTuple

from django.utils import timezone

from governance.indicators.selectors import load_series
from governance.indicators.series import Point
from governance.models import Measure, PlanYear
from governance.models.delivery.due_dates import Due, format_due, parse_due
from governance.plan import selectors
from governance.plan.measures import list_measures
from governance.plan.risks.selectors import list_risks
from signpost.dates import AcademicYear, months_after

_FINAL_YEARS = re.compile(r"[ ,]+20\d\d(\s*(/|-|–|to)\s*(20)?\d\d)?$")


class Figures(NamedTuple):
    baseline: float
    target: float


@dataclass(frozen=True, slots=True)
class Choices:
    """The items to keep: priorities and actions by `key`, the rest by ID. A dropped priority takes its items."""

    priorities: set[int] = field(default_factory=set)
    actions: dict[int, Due] = field(default_factory=dict)
    measures: dict[int, Figures] = field(default_factory=dict)
    risks: set[int] = field(default_factory=set)


class Copies:
    """The rows that a plan has already taken from the previous one, by their original's key."""

    def __init__(self, year: PlanYear) -> None:
        saved = [year] if year.pk else []
        self.priorities = {
            priority.retained_from_id: priority for plan in saved for priority in selectors.priorities(plan)
        }
        self.actions = {action.carried_from_id: action for action in selectors.actions_in(saved)}
        self._measures = [measure for plan in saved for measure in list_measures(plan)]

    def find_measure(self, source: Measure) -> Measure | None:
        for measure in self._measures:
            if measure.priority.retained_from_id == source.priority.key and measure.indicator_id == source.indicator_id:
                return measure
        return None


def propose_plan(previous: PlanYear) -> PlanYear:
    """Return the next plan, unsaved. One with its own dates runs for as many years again."""
    if previous.is_annual:
        this_year = AcademicYear.containing(timezone.localdate()).begins
        return PlanYear(start_year=max(previous.start_year + 1, this_year))
    first_day = previous.ends_on + timedelta(days=1)
    length = max(round((first_day - previous.starts_on).days / 365), 1)
    last_day = months_after(first_day, 12 * length) - timedelta(days=1)
    years = " to ".join(dict.fromkeys([str(first_day.year), str(last_day.year)]))
    return PlanYear(title=f"{strip_years(previous.title)} {years}", first_day=first_day, last_day=last_day)


def strip_years(title: str) -> str:
    return _FINAL_YEARS.sub("", title)


def propose_choices(previous: PlanYear, year: PlanYear) -> Choices:
    """Keep every priority and measure, the unfinished actions and the open risks."""
    choices = Choices()
    for group in selectors.priorities_with_progress(previous):
        choices.priorities.add(group.priority.key)
        for progress in group.actions:
            if progress.is_unfinished:
                choices.actions[progress.action.key] = propose_due(progress.due, year)
    for measure, latest in load_latest_figures(previous):
        choices.measures[measure.pk] = propose_figures(measure, latest)
    choices.risks.update(risk.pk for risk in list_risks([previous]).filter(is_closed=False))
    return choices


def propose_due(due: Due, year: PlanYear) -> Due:
    """Return the same day, month, term or quarter in the new plan."""
    return parse_due(format_due(move_into(year, due.due_on), due.due_period), year.ends_on)


def move_into(year: PlanYear, day: date) -> date:
    """Return the day's first anniversary in the plan, or the plan's last day if that comes first."""
    months = 12 * (year.starts_on.year - day.year)
    if months_after(day, months) < year.starts_on:
        months += 12
    return min(months_after(day, months), year.ends_on)


def load_latest_figures(year: PlanYear) -> list[tuple[Measure, Point | None]]:
    """Return each measure with the council's latest reading that has a value."""
    measures = list_measures(year)
    series = load_series([measure.indicator for measure in measures], as_at=timezone.localdate(), public=False)
    found = []
    for measure in measures:
        line = series[measure.indicator_id].council
        points = line.points if line else ()
        found.append((measure, next((point for point in reversed(points) if point.value is not None), None)))
    return found


def propose_figures(measure: Measure, latest: Point | None) -> Figures:
    """Start from the latest figure. A target that it has beaten moves too, or the plan would aim to get worse."""
    if latest is None or latest.value is None:
        return Figures(measure.baseline, measure.target)
    baseline = float(latest.value)
    if measure.direction == Measure.Direction.HIGHER:
        return Figures(baseline, max(baseline, measure.target))
    if measure.direction == Measure.Direction.LOWER:
        return Figures(baseline, min(baseline, measure.target))
    return Figures(baseline, measure.target)

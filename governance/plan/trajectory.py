"""Judge a measure's latest figure against its trajectory: straight lines from the baseline through each target."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from itertools import pairwise

from governance.indicators.series import Point
from governance.indicators.values import format_value, round_estimate
from governance.models import Measure
from signpost.dates import format_date

# A figure says nothing about today once this many more periods have passed.
STALE_AFTER_PERIODS = 2


@dataclass(frozen=True, slots=True)
class Target:
    """A figure to reach by a date. `value` is None if it is suppressed."""

    due_on: date
    value: Decimal | None
    text: str

    def __str__(self) -> str:
        return f"{self.text} by {format_date(self.due_on)}"


@dataclass(frozen=True, slots=True)
class Verdict:
    """A short label, and the sentences that justify it. `is_on_course` is None if the figures cannot tell."""

    label: str
    reason: str
    is_on_course: bool | None = None
    # Whether it judges the plan's last figure against the final target.
    is_final: bool = False
    # Whether the plan has ended, and an earlier figure stands in for the last one.
    is_provisional_result: bool = False

    def __str__(self) -> str:
        return f"{self.label}. {self.reason}"

    @property
    def colour(self) -> str:
        return {True: "green", False: "red", None: "grey"}[self.is_on_course]


@dataclass(frozen=True, slots=True)
class Trajectory:
    """The baseline is dated at the start of the plan, and the last target at its end."""

    baseline: Target
    targets: tuple[Target, ...]
    direction: str
    unit: str

    def __str__(self) -> str:
        """Return the wording for a snapshot. `governance.models.hiding.indicators` looks for its first word."""
        if not self.direction and len(self.targets) == 1:
            return f"baseline {self.baseline.text}, target {self.targets[0].text}"
        return f"baseline {self.baseline.text}, target {', then '.join(map(str, self.targets))}. {self.aim}".strip()

    @property
    def aim(self) -> str:
        """The direction in words, or "" if the plan gives none."""
        if not self.direction:
            return ""
        aim = f"{Measure.Direction(self.direction).label}."
        if not self._allows_decline:
            return aim
        change = "rise" if self.direction == Measure.Direction.LOWER else "fall"
        return f"{aim} The target is to limit the {change} from {self.baseline.text}."

    @property
    def _allows_decline(self) -> bool:
        """Whether the target is worse than the baseline, as when a plan only aims to slow a rise."""
        start = self.baseline.value
        end = self.targets[-1].value
        return start is not None and end is not None and not self._meets(end, start)

    def find_opening(self, points: Sequence[Point]) -> Point | None:
        """Return the figure at which the plan began: the last before it, unless that is old or not published."""
        starts_on = self.baseline.due_on
        earlier = [point for point in points if point.period.midpoint < starts_on]
        if not earlier or earlier[-1].value is None or _is_stale(earlier[-1], starts_on):
            return None
        return earlier[-1]

    def describe_overtaken(self, point: Point | None) -> str:
        """Say that a figure other than the baseline already meets the final target, or return ""."""
        target = self.targets[-1]
        if point is None or point.value is None or target.value is None:
            return ""
        if not self.direction or self._allows_decline or point.value == self.baseline.value:
            return ""
        if not self._meets(point.value, target.value):
            return ""
        return f"The target of {target.text} was already met in {point.period.label}, at {point.marked_text}."

    def judge(self, latest: Point | None, as_at: date, opening: Point | None = None) -> Verdict:
        """Judge the latest figure against the targets, and against `opening`, the figure at which the plan began."""
        verdict = self.judge_against_path(latest, as_at)
        if latest is None or latest.value is None:
            return verdict
        is_within_plan = latest.period.midpoint >= self.baseline.due_on
        has_ended = as_at > self.targets[-1].due_on
        if has_ended and is_within_plan and self.direction and not verdict.is_final:
            verdict = self._judge_provisionally(latest, latest.value)
        if opening is None or opening.value is None:
            return verdict

        sentences = [verdict.reason]
        if opening.value != self.baseline.value:
            began = f"The plan began at {opening.marked_text} ({opening.period.label})"
            sentences.append(f"{began}, but its approved baseline is {self.baseline.text}.")
        if verdict.is_on_course and not self._allows_decline and not self._meets(latest.value, opening.value):
            sentences.append("The figure is worse than when the plan began.")
            if not has_ended and not verdict.is_final:
                verdict = Verdict("Getting worse", verdict.reason, is_on_course=False)
        sentences.append(self.describe_overtaken(opening))
        return replace(verdict, reason=" ".join(filter(None, sentences)))

    def _judge_provisionally(self, latest: Point, value: Decimal) -> Verdict:
        target = self.targets[-1]
        figure = f"The figure for {latest.period.label} is {latest.marked_text}."
        if target.value is None:
            return Verdict("Not assessed", f"{figure} The target is too small to publish.")
        is_met = self._meets(value, target.value)
        label = "Target met" if is_met else "Target missed"
        reason = f"{figure} The target is {target}. There is no final figure yet, so this result may change."
        return Verdict(f"{label} (provisional)", reason, is_met, is_provisional_result=True)

    def judge_against_path(self, latest: Point | None, as_at: date) -> Verdict:
        """Compare a figure with the approved path alone."""
        has_ended = as_at > self.targets[-1].due_on
        if latest is None:
            return Verdict("No figure" if has_ended else "No figure yet", "No figure has been reported.")
        period = latest.period
        is_stale = _is_stale(latest, as_at)
        outdated = _describe_outdated(has_ended=has_ended, is_stale=is_stale)
        figure = f"The figure for {period.label} is {latest.marked_text}"
        if latest.value is None:
            return Verdict("Not assessed", f"The figure for {period.label} is not published.")
        if period.midpoint < self.baseline.due_on:
            when = "before" if period.end < self.baseline.due_on else "mostly before"
            return Verdict(outdated or "Too early to say", f"{figure}, but that was {when} the plan began.")
        if not self.direction:
            return Verdict("Not assessed", f"{figure}. The plan does not say whether higher or lower is better.")

        # No later period will fall mostly within the plan, so this one has to meet the final target.
        is_last = period.next_midpoint > self.targets[-1].due_on
        judged_on = self.targets[-1].due_on if is_last else period.end
        expected, comparison = self._expect(judged_on)
        if expected is None:
            return Verdict("Not assessed", f"{figure}. The baseline or target is too small to publish.")
        is_met = self._meets(latest.value, expected)
        reason = f"{figure}. {comparison}"
        label = "On course" if is_met else "Not on course"
        if period.end > as_at:
            label = f"{label} (provisional)"
            reason = f"{reason} The period has not ended, so the figure may change."
        elif is_last:
            label = "Target met" if is_met else "Target missed"
            return Verdict(label, f"{reason} This is the last figure that the plan covers.", is_met, is_final=True)
        elif outdated:
            return Verdict(outdated, reason)
        elif passed := [target for target in self.targets if judged_on < target.due_on < as_at]:
            reason += f" There is no figure yet for the target due on {format_date(passed[-1].due_on)}."
        return Verdict(label, reason, is_met)

    def _expect(self, day: date) -> tuple[Decimal | None, str]:
        """Return the trajectory's value on a day, and a sentence about it. None if it would reveal a small count."""
        before, after = next(pair for pair in pairwise((self.baseline, *self.targets)) if day <= pair[1].due_on)
        if day == after.due_on:
            return after.value, f"The target is {after}."
        if before.value is None or after.value is None:
            return None, ""
        share = Decimal((day - before.due_on).days) / (after.due_on - before.due_on).days
        expected = before.value + (after.value - before.value) * share
        # Round as the reader sees it, but never past either end of the line.
        expected = sorted([before.value, round_estimate(expected, self.unit), after.value])[1]
        limit = "at least" if self.direction == Measure.Direction.HIGHER else "no more than"
        needed = f"{limit} {format_value(expected, self.unit)}"
        return expected, f"A steady path to the target of {after} needed {needed} at that point."

    def _meets(self, value: Decimal, target: Decimal) -> bool:
        return value >= target if self.direction == Measure.Direction.HIGHER else value <= target


def _describe_outdated(*, has_ended: bool, is_stale: bool) -> str:
    if has_ended:
        return "No final figure"
    return "No recent figure" if is_stale else ""


def _is_stale(point: Point, day: date) -> bool:
    return day > point.period.end + STALE_AFTER_PERIODS * point.period.length

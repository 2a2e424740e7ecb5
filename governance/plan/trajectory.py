"""Judge a measure's latest figure against its trajectory: straight lines from the baseline through each target."""

from dataclasses import dataclass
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
        """Return the wording for a snapshot. `governance.models.redaction.indicators` looks for its first word."""
        if not self.direction and len(self.targets) == 1:
            return f"baseline {self.baseline.text}, target {self.targets[0].text}"
        return f"baseline {self.baseline.text}, target {', then '.join(map(str, self.targets))}. {self.aim}".strip()

    @property
    def aim(self) -> str:
        """The direction in words, or "" if the plan gives none."""
        if not self.direction:
            return ""
        aim, start, end = f"{Measure.Direction(self.direction).label}.", self.baseline.value, self.targets[-1].value
        if start is None or end is None or self._meets(end, start):
            return aim
        return f"{aim} The target is to limit the {'rise' if end > start else 'fall'} from {self.baseline.text}."

    def judge(self, latest: Point | None, as_at: date) -> Verdict:
        has_ended = as_at > self.targets[-1].due_on
        if latest is None:
            return Verdict("No figure" if has_ended else "No figure yet", "No figure has been reported.")
        period = latest.period
        is_stale = as_at > period.end + STALE_AFTER_PERIODS * period.length
        outdated = "No final figure" if has_ended else "No recent figure" if is_stale else ""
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
        is_met, reason = self._meets(latest.value, expected), f"{figure}. {comparison}"
        label = "On course" if is_met else "Not on course"
        if period.end > as_at:
            label, reason = f"{label} (provisional)", f"{reason} The period has not ended, so the figure may change."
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

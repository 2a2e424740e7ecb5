"""An outturn's results and wording, shared by its public page, its preview and the board reports."""

from collections import Counter
from dataclasses import dataclass
from datetime import date

from governance.models import Outturn, PlanAction, PlanYear
from governance.plan import measures
from governance.plan.counts import describe_counts
from governance.plan.measures import MeasureProgress
from governance.plan.outturn import selectors
from governance.plan.progress import ActionProgress
from governance.plan.trajectory import Verdict
from signpost.dates import format_date

Outcome = Outturn.Outcome
_NO_RESULT = "had no final result"
_RESULTS = (
    "met the target",
    "missed the target",
    "provisionally met the target",
    "provisionally missed the target",
    _NO_RESULT,
)


@dataclass(frozen=True, slots=True)
class ActionResult:
    progress: ActionProgress
    outcome: Outturn.Outcome
    # A sentence on what became of it. Empty if it was completed.
    explanation: str
    carried_to: PlanAction | None


@dataclass(frozen=True, slots=True)
class Results:
    outturn: Outturn
    actions: list[ActionResult]
    measures: list[MeasureProgress]
    # Both are None until it is published.
    published_on: date | None
    corrected_on: date | None

    @property
    def year(self) -> PlanYear:
        return self.outturn.year

    @property
    def by_outcome(self) -> dict[Outturn.Outcome, list[ActionResult]]:
        """The actions with each outcome that occurs."""
        groups = {outcome: [action for action in self.actions if action.outcome == outcome] for outcome in Outcome}
        return {outcome: group for outcome, group in groups.items() if group}

    @property
    def action_totals(self) -> str:
        counts = {outcome.label: len(group) for outcome, group in self.by_outcome.items()}
        return f"The plan had {describe_counts('action', counts, 'was,were')}."

    @property
    def measure_totals(self) -> str:
        if not self.measures:
            return ""
        counts = Counter(_describe_result(measure.verdict) for measure in self.measures)
        labelled = {label: counts[label] for label in _RESULTS}
        return f"The plan had {describe_counts('measure', labelled)}."


def load_results(outturn: Outturn) -> Results:
    """Read a published or draft outturn. It has only the measures that the public may see."""
    successors = PlanAction.objects.select_related("priority__year__edition__document")
    by_pk = successors.in_bulk(outturn.carried_to.values())
    actions = []
    for progress in selectors.list_promised_actions(outturn):
        key = str(progress.action.key)
        if key not in outturn.outcomes:
            continue
        outcome = Outcome(outturn.outcomes[key])
        carried_to = by_pk.get(outturn.carried_to.get(key))
        explanation = _explain(progress, outcome, carried_to, outturn.year)
        actions.append(ActionResult(progress, outcome, explanation, carried_to))
    published_on = None
    corrected_on = None
    if outturn.pk:
        first = selectors.list_outturns(outturn.year)[0]
        published_on = first.published_on
        if first != outturn:
            corrected_on = outturn.published_on
    return Results(outturn, actions, measures.in_order(measures.for_outturn(outturn)), published_on, corrected_on)


def _explain(progress: ActionProgress, outcome: str, carried_to: PlanAction | None, year: PlanYear) -> str:
    if outcome == Outcome.COMPLETED:
        return ""
    if carried_to:
        plan = carried_to.priority.year.short_name
        return f"It continues in {plan} as action {carried_to.reference} (due: {carried_to.due_text})."
    if outcome == Outcome.UNFINISHED:
        return "No decision to carry it over or drop it had been published."
    if progress.is_withdrawn:
        withdrawal = progress.amendments[-1]
        return f"It was withdrawn on {format_date(withdrawal.dated)}. {withdrawal.reason}"
    if progress.is_completed_earlier:  # a new outturn leaves it out, but a published one is hashed
        return "It had already been completed under the previous plan."
    if progress.action.priority.year_id != year.pk:
        return "It was left out when the plan was revised."
    return "It is not in the next plan."


def _describe_result(verdict: Verdict) -> str:
    result = "met the target" if verdict.is_on_course else "missed the target"
    if verdict.is_final:
        return result
    if verdict.is_provisional_result:
        return f"provisionally {result}"
    return _NO_RESULT

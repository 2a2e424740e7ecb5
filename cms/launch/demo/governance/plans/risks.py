"""Four invented risks for the reform plan. In its last closed round, two rose, one fell and one did not change."""

from typing import NamedTuple

from governance.models import Person, PlanAction, ReportingRound
from governance.plan.risks import actions, selectors
from governance.plan.rounds.actions import updates

INVENTED = "(Invented for the demonstration.)"


class DemoRisk(NamedTuple):
    # The reference of its action, whose owner also owns the risk.
    action: str
    description: str
    mitigation: str
    # The likelihood and impact in each closed round.
    scores: tuple[tuple[int, int], ...]


RISKS = (
    DemoRisk(
        "4.3",
        "Placements cost more than the high needs budget, leaving less for early help.",
        "A joint panel checks each new independent placement, and finance reports the forecast monthly.",
        ((3, 5), (3, 5), (4, 5), (5, 5)),
    ),
    DemoRisk(
        "1.1",
        "Saturday speech therapy clinics stop when their funding ends, and waits grow again.",
        "We are asking the board to fund another year, and training assistants to run group sessions.",
        ((2, 4), (3, 4), (3, 4), (4, 4)),
    ),
    DemoRisk(
        "4.1",
        "The special school extension opens late, so more children travel outside the city.",
        "The contractor reports every fortnight, and two temporary classrooms are reserved.",
        ((3, 4), (3, 4), (3, 4), (3, 4)),
    ),
    DemoRisk(
        "2.2",
        "We cannot recruit enough educational psychologists, so assessments take over 20 weeks.",
        "We are funding trainees, and locums cover assessments until they qualify.",
        ((4, 4), (4, 4), (4, 4), (2, 4)),
    ),
)


def add_risks(plan_actions: list[PlanAction], lead: Person) -> None:
    by_reference = {action.reference: action for action in plan_actions}
    for risk in RISKS:
        action = by_reference[risk.action]
        likelihood, impact = risk.scores[0]
        actions.add_risk(
            year=action.priority.year,
            description=f"{risk.description} {INVENTED}",
            owner=action.owner or lead,
            likelihood=likelihood,
            impact=impact,
            mitigation=risk.mitigation,
            action=action,
            by=lead,
        )


def answer_round(number: int, round: ReportingRound, lead: Person) -> None:
    for risk, stored in zip(RISKS, selectors.list_risks([round.year]), strict=True):
        likelihood, impact = risk.scores[number - 1]
        updates.submit_update(
            year=round.year,
            round=round,
            subject=stored,
            likelihood=likelihood,
            impact=impact,
            text=risk.mitigation,
            by=lead,
        )

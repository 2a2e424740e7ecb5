"""The stages of a passage: what a body may resolve, what comes next, and when it takes effect.
Read from the copy of the route that the passage took when it started."""

from collections.abc import Iterable
from dataclasses import asdict, dataclass
from datetime import date, timedelta
from itertools import pairwise
from typing import Any

from governance.models import Decision, Passage, Route, RouteStage
from governance.states import GRANTING, OUTCOMES_WITHOUT_QUORUM, RESOLVABLE, STILL_TO_DECIDE, Outcome
from signpost.errors import ErrorDetail

# What a body may always do with what is put before it. Where the route does not take that as enough, it waits for the body.
ALWAYS_POSSIBLE = frozenset(
    {
        Outcome.AGREED_IN_PRINCIPLE,
        Outcome.ENDORSED,
        Outcome.NOTED,
        Outcome.DEFERRED,
        Outcome.REFERRED_BACK,
        Outcome.REJECTED,
        Outcome.WITHDRAWN,
    }
)
# What never lets an edition go on, whatever a route says.
STOPPING = frozenset({Outcome.DEFERRED, Outcome.REFERRED_BACK, Outcome.REJECTED, Outcome.WITHDRAWN})


@dataclass(frozen=True, slots=True)
class Stage:
    """One body on a route, and what it is asked."""

    number: int
    body: int
    body_name: str
    purpose: str
    accepts: tuple[str, ...]
    notice_days: int
    effective_after_days: int
    # A passage older than this rule asks again.
    amending: str = RouteStage.Amending.CONCUR


def faults(route: Route) -> list[str]:
    """Why nothing can set out on the route."""
    asked = list(route.stages.standing())
    boards = [stage for stage in asked if not stage.is_workshop]
    found = [] if asked else [ErrorDetail(f"The approval route “{route}” has no stages.", code="route_empty")]
    if asked and not boards:
        found.append(
            ErrorDetail(f"The approval route “{route}” needs a board after its workshop.", code="route_needs_board")
        )
    for stage in boards:
        if not stage.accepts:
            found.append(
                ErrorDetail(
                    f"Choose which outcomes at the {stage.body} move a draft to the next stage.",
                    code="stage_needs_outcomes",
                )
            )
        if stopping := STOPPING.intersection(stage.accepts):
            named = ", ".join(sorted(Outcome(each).label.lower() for each in stopping))
            found.append(
                ErrorDetail(
                    f"“{named}” at the {stage.body} stops a draft. Remove it from the outcomes that move a "
                    "draft to the next stage.",
                    code="stage_outcome_invalid",
                )
            )
    return found + circles(asked) + validate_workshop_position(asked)


def validate_workshop_position(asked: Iterable[RouteStage]) -> list[str]:
    later = sorted(asked, key=lambda stage: stage.number)[1:]
    return (
        [ErrorDetail("A workshop must be the first stage of its route.", code="workshop_not_first")]
        if any(each.is_workshop for each in later)
        else []
    )


def workshop_stage(route: Route) -> RouteStage | None:
    return route.stages.standing().filter(purpose=RouteStage.Purpose.WORKSHOP).first()


def board_stages(route: Route) -> list[RouteStage]:
    """Return the stages that consider a submitted text. A workshop comes before submission, so it is not one of them."""
    return [stage for stage in route.stages.standing() if not stage.is_workshop]


def circles(asked: Iterable[RouteStage]) -> list[str]:
    """Where stages lead an edition back to where it was. A body may come again, after another and for something else:
    first to endorse and at the end to decide. Asked the same twice, it could only repeat itself; what it approved
    and another body changed comes back to it without a stage (`amending`)."""
    asked = sorted(asked, key=lambda stage: stage.number)
    found: list[str] = [
        ErrorDetail(f"The {after.body} appears twice in a row. Remove one of its stages.", code="stage_repeated")
        for before, after in pairwise(asked)
        if before.body_id == after.body_id
    ]
    if found:
        return found
    seen = set()
    for stage in asked:
        if (stage.body_id, stage.purpose) in seen:
            found.append(
                ErrorDetail(
                    f"The route returns to the {stage.body} {stage.get_purpose_display()} a second time. "
                    "Remove one of those stages or change its purpose.",
                    code="route_loops",
                )
            )
        seen.add((stage.body_id, stage.purpose))
    return found


def snapshot(route: Route) -> list[dict[str, Any]]:
    """The route as it is now, for a passage to keep."""
    return [
        asdict(
            Stage(
                number=number,
                body=stage.body_id,
                body_name=stage.body.name,
                purpose=stage.purpose,
                accepts=tuple(stage.accepts),
                notice_days=stage.notice_days,
                effective_after_days=stage.effective_after_days,
                amending=stage.amending,
            )
        )
        for number, stage in enumerate(board_stages(route), start=1)
    ]


def stages(passage: Passage) -> tuple[Stage, ...]:
    """The stages of a passage, in order."""
    return tuple(Stage(**(stage | {"accepts": tuple(stage["accepts"])})) for stage in passage.stages)


def stage(passage: Passage, number: int) -> Stage:
    """The stage with that number. Raises LookupError if the passage has none."""
    for each in stages(passage):
        if each.number == number:
            return each
    raise LookupError(f"{passage} has no stage {number}")


def following(passage: Passage, number: int) -> Stage | None:
    """The stage after `number`; None after the last."""
    return next((each for each in stages(passage) if each.number == number + 1), None)


def accepts(stage: Stage, outcome: str) -> bool:
    """Whether an outcome lets an edition go on at a stage. An approval with conditions is an approval;
    its suspensive conditions hold the edition up by themselves."""
    if outcome == Outcome.APPROVED_WITH_CONDITIONS and Outcome.APPROVED in stage.accepts:
        return True
    return outcome in stage.accepts


def lets_go_on(stage: Stage, *, outcome: str, quorum_met: bool | None) -> bool:
    """Whether an outcome takes the edition past this stage. A body short of its quorum never does."""
    return accepts(stage, outcome) and quorum_met is not False


def is_still_to_come(decision: Decision) -> bool:
    """Whether what it is about is still to be decided, so that the notice given of it stands: the body put it off, or
    granted less than the route asks for; on what has no route, it agreed in principle alone."""
    if decision.outcome in STILL_TO_DECIDE or decision.is_for_information:
        return True
    if decision.submission is None:
        return decision.outcome == Outcome.AGREED_IN_PRINCIPLE
    if decision.outcome not in GRANTING:
        return False
    return not accepts(stage(decision.submission.passage, decision.submission.stage), decision.outcome)


def outcomes(stage: Stage | None, *, quorum_met: bool | None) -> list[Outcome]:
    """What the body may resolve: at a stage only what the stage accepts and what is always possible."""
    possible = [each for each in RESOLVABLE if stage is None or accepts(stage, each) or each in ALWAYS_POSSIBLE]
    return [each for each in possible if quorum_met is not False or each in OUTCOMES_WITHOUT_QUORUM]


def effective_date(stages: Iterable[Stage], *, decided_on: date) -> date:
    """The day from which an edition is in force once the last body has decided."""
    last = max(stages, key=lambda stage: stage.number)
    return decided_on + timedelta(days=last.effective_after_days)

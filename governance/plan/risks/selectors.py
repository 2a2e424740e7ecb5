"""Read risks with their scores, and whether each rose or fell. The caller checks who may read them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from django.db.models import QuerySet
from django.urls import reverse

from governance.action_statuses import AMBER, GREEN, RED, Colour
from governance.models import PlanYear, ReportingRound, Risk, RoundRisks


class Level(NamedTuple):
    lowest_score: int
    label: str
    colour: Colour


LEVELS = (Level(15, "High", RED), Level(8, "Medium", AMBER), Level(1, "Low", GREEN))


class EarlierScore(NamedTuple):
    score: int
    # A round's name, or "the previous plan".
    source: str


@dataclass(frozen=True, slots=True)
class ScoredRisk:
    """A risk's score today or in a round, beside the score before it. Its text is `risk.description`."""

    risk: Risk
    likelihood: int
    impact: int
    previous: EarlierScore | None

    @property
    def score(self) -> int:
        return self.likelihood * self.impact

    @property
    def level(self) -> Level:
        return next(level for level in LEVELS if self.score >= level.lowest_score)

    @property
    def rating(self) -> str:
        """For example, "High: 20 of 25"."""
        return f"{self.level.label}: {self.score} of 25"

    @property
    def direction(self) -> str:
        """For example, "Rose from 12" or "No change"."""
        if self.previous_score in (None, self.score):
            return self.movement
        return f"{self.movement} from {self.previous_score}"

    @property
    def previous_score(self) -> int | None:
        return self.previous.score if self.previous else None

    @property
    def movement(self) -> str:
        if self.previous is None:
            return "New"
        if self.score == self.previous.score:
            return "No change"
        return "Rose" if self.score > self.previous.score else "Fell"

    @property
    def url(self) -> str:
        return reverse("risks_admin:register", args=[self.risk.year_id], fragment=f"risk-{self.risk.number}")


def list_risks(plans: Iterable[PlanYear]) -> QuerySet[Risk]:
    """Return the open and closed risks of the plans, which can be in any version."""
    return Risk.objects.filter(year__in=[plan.key for plan in plans]).select_related("owner__user", "year")


def list_open_risks(plans: Iterable[PlanYear]) -> list[ScoredRisk]:
    """Return the open risks with today's scores, highest first.

    A score that has changed since the last round closed is compared with that round's. Any other is compared with the
    round before, so that a board which meets after a round sees what changed in it.
    """
    plans = list(plans)
    closed_rounds = _load_closed_rounds(plans)
    scored = []
    for risk in list_risks(plans).filter(is_closed=False):
        earlier = list(_iter_frozen_scores(risk, closed_rounds))
        if earlier and earlier[-1].score == risk.score:
            earlier.pop()
        scored.append(ScoredRisk(risk, risk.likelihood, risk.impact, _get_previous(risk, earlier)))
    return _highest_first(scored)


def list_round_risks(round: ReportingRound) -> list[ScoredRisk]:
    """Return a closed round's frozen scores, or an open round's scores today, compared with the round before."""
    closed_rounds = _load_closed_rounds([round.year])
    earlier_rounds = [frozen for frozen in closed_rounds if frozen.round_id < round.pk]
    scores: dict[str, list[int]]
    if round.closed_on:
        scores = next((frozen.scores for frozen in closed_rounds if frozen.round_id == round.pk), {})
    else:
        scores = read_scores(round.year)
    scored = []
    for risk in list_risks([round.year]).filter(pk__in=list(scores)):
        likelihood, impact = scores[str(risk.pk)]
        previous = _get_previous(risk, list(_iter_frozen_scores(risk, earlier_rounds)))
        scored.append(ScoredRisk(risk, likelihood, impact, previous))
    return _highest_first(scored)


def read_scores(plan: PlanYear) -> dict[str, list[int]]:
    """Return today's scores as a value for `RoundRisks.scores`."""
    return {str(risk.pk): [risk.likelihood, risk.impact] for risk in list_risks([plan]).filter(is_closed=False)}


def _load_closed_rounds(plans: list[PlanYear]) -> list[RoundRisks]:
    """Return the scores from the last time that each round closed, oldest round first."""
    keys = [plan.key for plan in plans]
    versions = PlanYear.objects.filter(pk__in=keys) | PlanYear.objects.filter(original__in=keys)
    rows = RoundRisks.objects.filter(round__year__in=versions, round__closed_on__isnull=False)
    by_round = {row.round_id: row for row in rows.select_related("round").order_by("round_id", "pk")}
    return list(by_round.values())


def _iter_frozen_scores(risk: Risk, closed_rounds: list[RoundRisks]) -> Iterator[EarlierScore]:
    for frozen in closed_rounds:
        if str(risk.pk) in frozen.scores:
            likelihood, impact = frozen.scores[str(risk.pk)]
            yield EarlierScore(likelihood * impact, frozen.round.name)


def _get_previous(risk: Risk, earlier: list[EarlierScore]) -> EarlierScore | None:
    if earlier:
        return earlier[-1]
    return EarlierScore(risk.carried_score, "the previous plan") if risk.carried_score else None


def _highest_first(scored: list[ScoredRisk]) -> list[ScoredRisk]:
    return sorted(scored, key=lambda row: (-row.score, -row.impact, row.risk.pk))

"""Find published outturns, and work out what one would hold today."""

from datetime import date

from django.db.models import Max, Q, QuerySet
from django.utils import timezone

from governance.indicators import frozen
from governance.models import Outturn, PlanAmendment, PlanYear, ProgressUpdate, ReportingRound
from governance.plan import selectors as plans
from governance.plan.measures import MeasureProgress, for_outturn, for_plan, in_order, list_measures
from governance.plan.progress import ActionProgress

Outcome = Outturn.Outcome


def list_outturns(year: PlanYear, as_at: date | None = None) -> QuerySet[Outturn]:
    """Return the plan's outturn and then its corrections. The caller checks that the plan is public."""
    of_plan = Outturn.objects.filter(Q(year=year.key) | Q(year__original=year.key))
    return of_plan.filter(published_on__lte=as_at or date.max).select_related("year__edition__document")


def find_outturn(year: PlanYear, as_at: date | None = None) -> Outturn | None:
    return list_outturns(year, as_at).last()


def find_public_successor(year: PlanYear, as_at: date) -> PlanYear | None:
    """Return the plan that was started from this one, if it was public by the date."""
    return next((later_year for later_year in plans.approved_years(as_at) if later_year.follows_id == year.key), None)


def draft_outturn(year: PlanYear, as_at: date) -> Outturn:
    """Return an unsaved outturn. A next plan that is not public yet decides nothing."""
    outturn = Outturn(
        year=year,
        published_on=as_at,
        last_update_id=ProgressUpdate.objects.aggregate(last=Max("pk", default=0))["last"],
        last_amendment_id=PlanAmendment.objects.aggregate(last=Max("pk", default=0))["last"],
        figures=frozen.dump_series([measure.indicator for measure in list_measures(year)], year.ends_on),
    )
    successor = find_public_successor(year, as_at)
    continued = map_continued_actions(successor, as_at)
    chosen_on = None
    if successor:
        created = PlanYear.history.filter(id=successor.key, follows=year.key).earliest()
        chosen_on = timezone.localdate(created.history_date)
    for progress in list_promised_actions(outturn):
        if progress.is_completed_earlier:  # it counts towards the plan that completed it
            continue
        key = progress.action.key
        if progress.is_complete:
            outcome = Outcome.COMPLETED
        elif key in continued:
            outcome = Outcome.CARRIED
            outturn.carried_to[str(key)] = continued[key].action.pk
        elif _was_dropped(progress, year, chosen_on):
            outcome = Outcome.DROPPED
        else:
            outcome = Outcome.UNFINISHED
        outturn.outcomes[str(key)] = outcome.value
    return outturn


def list_new_final_results(outturn: Outturn, as_at: date) -> list[MeasureProgress]:
    """Return the measures whose final figure has arrived since the outturn was published."""
    published = in_order(for_outturn(outturn))
    waiting = {progress.measure.pk for progress in published if not progress.verdict.is_final}
    if not waiting:
        return []
    current = in_order(for_plan(outturn.year, as_at))
    return [progress for progress in current if progress.measure.pk in waiting and progress.verdict.is_final]


def map_continued_actions(successor: PlanYear | None, as_at: date) -> dict[int, ActionProgress]:
    """Return the next plan's actions, by the key of the action that each continues. Leave out withdrawn ones."""
    if successor is None:
        return {}
    actions = (
        progress for priority in plans.priorities_with_progress(successor, as_at) for progress in priority.actions
    )
    return {progress.action.carried_from_id: progress for progress in actions if progress.action.carried_from_id}


def list_promised_actions(outturn: Outturn) -> list[ActionProgress]:
    """Return every action that the plan has had, including those that were withdrawn or left out of a revision."""
    earlier = []
    if outturn.year.original_id:
        earlier = [revision for revision in plans.revisions_of(outturn.year) if revision.pk < outturn.year.pk]
    by_key: dict[int, ActionProgress] = {}
    for version in (outturn.year, *reversed(earlier)):
        # An outturn cuts off progress in the same way as a closed round.
        cut_off = ReportingRound(
            year=version,
            closed_on=outturn.published_on,
            last_update_id=outturn.last_update_id,
            last_amendment_id=outturn.last_amendment_id,
        )
        for priority in plans.progress_in_round(cut_off):
            for progress in priority.all_actions:
                by_key.setdefault(progress.action.key, progress)
    return list(by_key.values())


def _was_dropped(progress: ActionProgress, year: PlanYear, chosen_on: date | None) -> bool:
    """Return whether it was stopped or not needed. `chosen_on` is when the next plan's actions were chosen."""
    if progress.is_withdrawn or progress.action.priority.year_id != year.pk:
        return True
    if chosen_on is None:
        return False
    return not progress.is_added or progress.amendments[0].dated <= chosen_on

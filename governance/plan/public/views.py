"""The public action plans. Only those whose edition has been approved are shown."""

from datetime import date
from itertools import chain
from typing import Any

from django.http import Http404
from django.shortcuts import get_object_or_404
from django.utils import timezone

from governance.core.ledger import corrections
from governance.documents import approval_status, text_diff
from governance.evidence.selectors import get_priority_evidence
from governance.models import Ambition, Decision, Indicator, Measure, PlanYear, Priority
from governance.plan import listings, measures, selectors
from governance.plan.outturn.presenters import load_results
from governance.plan.outturn.selectors import find_outturn
from governance.plan.progress import PriorityProgress
from governance.plan.public.presenters import SHORT_LABELS, Overview, Timeline, count_measures, group_origins
from governance.plan.rounds.selectors import get_open_round
from governance.plan.strategy import choose_public_titles, find_public_strategy
from governance.ui.public.cache import cache_as_public
from governance.ui.public.pages import Content, public_page, render_content


@public_page()
def current() -> Content:
    today = timezone.localdate()
    years = _load_years(today)
    plan_year = selectors.current_year(today, years=years)
    return _render_year(plan_year, years) if plan_year else render_content("governance/plan/no_plan.html", {})


@public_page()
def year(year: str) -> Content:
    years = _load_years(timezone.localdate())
    return _render_year(_find_year(year, years), years)


@public_page()
def priority(year: str, number: int) -> Content:
    today = timezone.localdate()
    plan_year = _find_year(year, _load_years(today))
    plan_priority = get_object_or_404(selectors.priorities(plan_year), number=number)
    progress = selectors.priority_progress(plan_priority)
    rounds = _load_rounds(plan_year)
    priority_measures = _load_measures(plan_year, today).get(progress.priority.pk, [])
    context = {
        **_build_plan_context(plan_year, today),
        "priority": plan_priority,
        "evidence": _load_evidence(plan_priority, today),
        "progress": progress,
        "overview": Overview(progress.actions, rounds),
        "round_corrections": corrections.get_public_corrections(rounds),
        "open_round": _load_open_round(plan_year),
        "timeline": Timeline(plan_year, today),
        "measures": priority_measures,
        "measure_totals": count_measures(priority_measures),
        "listings": listings.find_by_ids({pk for listed in progress.actions for pk in listed.action.listing_ids}),
        "decisions": _find_cited_decisions([progress]),
        "labels": SHORT_LABELS,
    }
    return render_content("governance/plan/priority.html", context)


@public_page()
def outturn(year: str) -> Content:
    published = find_outturn(_find_year(year, _load_years(timezone.localdate())))
    if published is None:
        raise Http404
    context = {"year": published.year, "results": load_results(published), "labels": SHORT_LABELS}
    return render_content("governance/plan/outturn.html", context)


def list_plan_measures(indicator: Indicator) -> list[tuple[PlanYear, measures.MeasureProgress]]:
    """Return the measures of an indicator in the public plans that are running, starting with the main plan."""
    today = timezone.localdate()
    current_plans = selectors.current_years(today, years=_load_years(today))
    measuring = set(Measure.objects.filter(indicator=indicator).values_list("priority__year", flat=True))
    return [
        (plan, measure)
        for plan in current_plans
        if plan.pk in measuring and plan.starts_on <= today <= plan.ends_on and not plan.edition.is_withheld
        for measure in measures.in_order(_load_measures(plan, today))
        if measure.indicator.pk == indicator.pk
    ]


# A progress update expires a plan's pages, but none of these.
_load_all_years = cache_as_public(selectors.list_years)
_load_rounds = cache_as_public(selectors.closed_rounds)
_load_open_round = cache_as_public(get_open_round)
_load_outturn = cache_as_public(find_outturn)
_load_evidence = cache_as_public(get_priority_evidence)


@cache_as_public
def _load_priorities(year: PlanYear) -> list[Priority]:
    return list(year.priorities.filter(is_removed=False))


@cache_as_public
def _load_ambitions(year: PlanYear) -> list[Ambition]:
    return list(selectors.ambitions(year))


@cache_as_public
def _load_years(today: date) -> list[PlanYear]:
    return selectors.approved_years(today, years=_load_all_years())


@cache_as_public
def _load_measures(year: PlanYear, today: date) -> measures.ByPriority:
    return measures.for_plan(year, today, approved=tuple(_load_years(today)))


def _compare_with_first(revisions: list[PlanYear], year: PlanYear, today: date) -> text_diff.Difference | None:
    """Compare a revised plan with its first public edition."""
    before, after = (approval_status.public_pin(version.edition, today) for version in (revisions[0], year))
    return text_diff.between(before, after) if before and after and before != after else None


def _find_cited_decisions(plan: list[PriorityProgress]) -> dict[int, Decision]:
    """Return the public decisions that amendments cite, by ID."""
    ids = {amendment.decision_id for amendment in selectors.amendments_in(plan) if amendment.decision_id}
    return Decision.records.open().exclude_replaced().in_bulk(ids)


def _find_year(slug: str, years: list[PlanYear]) -> PlanYear:
    for candidate in years:
        if candidate.slug == slug:
            return candidate
    raise Http404


def _build_plan_context(year: PlanYear, today: date) -> dict[str, Any]:
    """Return the facts that a plan's page shares with its priorities' pages."""
    strategy = find_public_strategy(year.edition.document.delivers_id, today)
    return {
        "year": year,
        "has_started": year.starts_on <= today,
        "has_ended": year.ends_on < today,
        "main_plan": selectors.current_year(today, years=_load_years(today)),
        "outturn": _load_outturn(year, today),
        "strategy": strategy,
        "titles": choose_public_titles(_load_priorities(year), strategy),
    }


def _render_year(year: PlanYear, years: list[PlanYear]) -> Content:
    today = timezone.localdate()
    plan = selectors.priorities_with_progress(year, today)
    rounds = _load_rounds(year)
    others = [other for other in years if other != year]
    running = [other for other in others if other.starts_on <= today <= other.ends_on]
    previous = next((other for other in years if other.key == year.follows_id), None)
    by_priority = _load_measures(year, today)
    revisions = selectors.revisions_of(year, today) if year.original_id else []
    context = {
        **_build_plan_context(year, today),
        "previous_outturn": find_outturn(previous, today) if previous else None,
        "other_current": running,
        "other_years": [other for other in others if other not in running],
        "overview": Overview([action for progress in plan for action in progress.actions], rounds),
        "round_corrections": corrections.get_public_corrections(rounds),
        "open_round": _load_open_round(year),
        "cards": [(progress, Overview(progress.actions, rounds)) for progress in plan],
        "measures": by_priority,
        "off_course": [measure for measure in measures.in_order(by_priority) if measure.verdict.is_on_course is False],
        "measure_totals": count_measures(chain.from_iterable(by_priority.values())),
        "priority_measure_totals": {pk: count_measures(group) for pk, group in by_priority.items()},
        "completed_earlier_count": len(selectors.completed_earlier(plan)),
        "withdrawn_count": sum(len(progress.withdrawn) for progress in plan),
        "amendments": selectors.amendments_in(plan)[::-1],
        "decisions": _find_cited_decisions(plan),
        "revisions": revisions,
        "difference": _compare_with_first(revisions, year, today) if revisions else None,
        "origins": group_origins(plan),
        "ambitions": _load_ambitions(year),
        "labels": SHORT_LABELS,
    }
    return render_content("governance/plan/year.html", context)

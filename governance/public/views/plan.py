"""The public action plan. Only years whose edition has been approved are shown."""

from datetime import date
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.views.decorators.http import require_safe

from governance.evidence.selectors import get_priority_evidence
from governance.models import Ambition, PlanYear
from governance.plan import listings, measures, selectors
from governance.public.cache import cache_as_public


@require_safe
def current(request: HttpRequest) -> HttpResponse:
    years = _load_years(timezone.localdate())
    plan_year = selectors.current_year(years=years)
    return _render_year(request, plan_year, years) if plan_year else render(request, "governance/plan/no_plan.html")


@require_safe
def year(request: HttpRequest, year: str) -> HttpResponse:
    years = _load_years(timezone.localdate())
    return _render_year(request, _find_year(year, years), years)


@require_safe
def priority(request: HttpRequest, year: str, number: int) -> HttpResponse:
    context = _load_priority_context(year, number, timezone.localdate())
    progress = selectors.priority_progress(context["priority"])
    linked = listings.find_by_ids({pk for each in progress.actions for pk in each.action.listing_ids})
    return render(request, "governance/plan/priority.html", context | {"progress": progress, "listings": linked})


_load_all_years = cache_as_public(selectors.list_years)
_load_progress = cache_as_public(selectors.priorities_with_progress)


@cache_as_public
def _load_years(today: date) -> list[PlanYear]:
    return selectors.approved_years(today, years=_load_all_years())


@cache_as_public
def _load_ambitions(year: PlanYear) -> list[Ambition]:
    return list(selectors.ambitions(year))


@cache_as_public
def _load_priority_context(year: str, number: int, today: date) -> dict[str, Any]:
    """Return the parts of a priority's page that a progress update does not change."""
    plan_year = _find_year(year, _load_years(today))
    plan_priority = get_object_or_404(selectors.priorities(plan_year), number=number)
    return {
        "year": plan_year,
        "priority": plan_priority,
        "evidence": get_priority_evidence(plan_priority, today),
        "measures": measures.for_priority(plan_priority, today),
    }


def _find_year(slug: str, years: list[PlanYear]) -> PlanYear:
    for each in years:
        if each.slug == slug:
            return each
    raise Http404


def _render_year(request: HttpRequest, year: PlanYear, years: list[PlanYear]) -> HttpResponse:
    context = {
        "year": year,
        "is_current": year == selectors.current_year(years=years),
        "other_years": [each for each in years if each != year],
        "ambitions": _load_ambitions(year),
        "plan": _load_progress(year, timezone.localdate()),
        "status_labels": selectors.STATUS_LABELS,
    }
    return render(request, "governance/plan/year.html", context)

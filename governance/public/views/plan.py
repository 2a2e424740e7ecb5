"""The public action plan. Only years whose edition has been approved are shown."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from governance.evidence.selectors import get_priority_evidence
from governance.models import PlanYear
from governance.plan import listings, measures, selectors


@require_safe
def current(request: HttpRequest) -> HttpResponse:
    years = selectors.approved_years()
    plan_year = selectors.current_year(years=years)
    return _render_year(request, plan_year, years) if plan_year else render(request, "governance/plan/no_plan.html")


@require_safe
def year(request: HttpRequest, year: str) -> HttpResponse:
    years = selectors.approved_years()
    return _render_year(request, _find_year(year, years), years)


@require_safe
def priority(request: HttpRequest, year: str, number: int) -> HttpResponse:
    plan_year = _find_year(year, selectors.approved_years())
    plan_priority = get_object_or_404(selectors.priorities(plan_year), number=number)
    progress = selectors.priority_progress(plan_priority)
    context = {
        "year": plan_year,
        "priority": plan_priority,
        "progress": progress,
        "evidence": get_priority_evidence(plan_priority),
        "measures": measures.for_priority(plan_priority),
        "listings": listings.find_by_ids({pk for each in progress.actions for pk in each.action.listing_ids}),
    }
    return render(request, "governance/plan/priority.html", context)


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
        "ambitions": list(selectors.ambitions(year)),
        "plan": selectors.priorities_with_progress(year),
        "status_labels": selectors.STATUS_LABELS,
    }
    return render(request, "governance/plan/year.html", context)

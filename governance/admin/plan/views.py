"""The pages that show a plan, a priority and an action."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404

from governance.admin.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.admin.plan.navigation import crumbs_to
from governance.audit import timeline
from governance.models import Person, PlanYear, Priority
from governance.permissions import validate_partnership_officer
from governance.plan import listings, measures, selectors
from governance.plan.actions import progress as progress_actions
from governance.plan.actions import revisions, years
from governance.plan.permissions import validate_plan_amender, validate_plan_editor, validate_unlocked


@read_only_view
def year(request: HttpRequest, pk: int) -> HttpResponse:
    plan_year = get_object_or_404(PlanYear.objects.select_related("edition__document__overseen_by"), pk=pk)
    plan, by = selectors.priorities_with_progress(plan_year), get_current_person(request)
    return render_admin(
        request,
        "plan/year",
        str(plan_year),
        *crumbs_to(),
        ambitions=selectors.ambitions(plan_year),
        plan=plan,
        overdue=selectors.overdue_actions(plan),
        amendments=selectors.amendments_in(plan),
        pending_revision=selectors.pending_revision(plan_year),
        may_revise=not get_blocking_errors(revisions.validate_revision, by=by, year=plan_year),
        may_restart=not get_blocking_errors(years.validate_restart, by=by, year=plan_year),
        is_public=plan_year in selectors.approved_years(),
        history=timeline.of_rows(plan_year, *plan_year.ambitions.all(), *plan_year.priorities.all()),
        **_year_context(plan_year, by),
    )


@read_only_view
def priority(request: HttpRequest, pk: int) -> HttpResponse:
    plan_priority = get_object_or_404(Priority.objects.select_related("year__edition"), pk=pk, is_removed=False)
    return render_admin(
        request,
        "plan/priority",
        str(plan_priority),
        *crumbs_to(plan_priority.year),
        priority=plan_priority,
        progress=selectors.priority_progress(plan_priority),
        measures=measures.for_priority(plan_priority, public=False),
        history=timeline.of_rows(
            plan_priority, *plan_priority.measures.all(), *plan_priority.actions.filter(is_removed=True)
        ),
        **_year_context(plan_priority.year, get_current_person(request)),
    )


@read_only_view
def action(request: HttpRequest, pk: int) -> HttpResponse:
    plan_action, by = (
        get_object_or_404(selectors.actions().select_related("priority__year__edition"), pk=pk),
        get_current_person(request),
    )
    return render_admin(
        request,
        "plan/action",
        f"Action {plan_action.reference}: {plan_action}",
        *crumbs_to(plan_action.priority),
        action=plan_action,
        progress=selectors.action_progress(plan_action),
        listings=listings.find_by_ids(plan_action.listing_ids).values(),
        may_update=not get_blocking_errors(progress_actions.validate_update, by=by, action=plan_action),
        is_officer=not get_blocking_errors(validate_partnership_officer, by=by),
        history=timeline.of_rows(
            plan_action, *plan_action.milestones.all(), *plan_action.updates.all(), *plan_action.amendments.all()
        ),
        **_year_context(plan_action.priority.year, by),
    )


def _year_context(year: PlanYear, by: Person | None) -> dict[str, Any]:
    return {
        "year": year,
        "locked_because": validate_unlocked(year.edition),
        "in_force": selectors.version_in_force(year),
        "may_amend": not get_blocking_errors(validate_plan_amender, by=by, year=year),
        "may_edit": not get_blocking_errors(validate_plan_editor, by=by, edition=year.edition),
    }

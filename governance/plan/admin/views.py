"""The pages that show a plan and an action, and the workbooks of a plan and a round."""

from functools import partial
from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.views.decorators.http import require_POST

from governance.audit import timeline
from governance.core.permissions import validate_partnership_officer
from governance.documents import approval_status
from governance.models import Person, PlanYear, Priority, ReportingRound
from governance.plan import lateness, listings, measures, selectors, target_checks
from governance.plan.actions import progress as progress_actions
from governance.plan.actions import years
from governance.plan.admin.navigation import crumbs_to, get_next_plan_label
from governance.plan.admin.table import FilterForm, export_rows, load_rows, present_table, sort_rows
from governance.plan.exports import plan_workbook
from governance.plan.permissions import (
    validate_plan_amender,
    validate_plan_editor,
    validate_plan_lead,
    validate_unlocked,
)
from governance.plan.priority_offers.actions import add_to_plan
from governance.plan.priority_offers.selectors import list_offers
from governance.plan.risks.permissions import can_read_risks
from governance.plan.rounds import selectors as rounds
from governance.ui.base import (
    can_view_governance,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
    run_action,
)
from signpost.exports.responses import attachment_response
from signpost.exports.to_xlsx import MEDIA_TYPE


@read_only_view
def year(request: HttpRequest, pk: int) -> HttpResponse:
    plan_year = get_object_or_404(PlanYear.objects.select_related("edition__document__overseen_by"), pk=pk)
    plan = selectors.priorities_with_latest_progress(plan_year)
    filters = FilterForm(request.GET, plan=plan, rows=load_rows(plan_year, plan))
    ordering = request.GET.get("ordering", "")
    rows = sort_rows(filters.filter_rows(), ordering)
    if request.GET.get("export") == "xlsx" and filters.is_valid():
        return attachment_response(*export_rows(plan_year, rows), MEDIA_TYPE)

    by = get_current_person(request)
    approved = selectors.approved_years()
    by_priority = measures.for_plan(plan_year, public=False, approved=approved)
    context = _year_context(plan_year, by) | present_table(filters, rows, ordering, by_priority)
    if context["may_amend"]:
        context["to_review"] = len(rounds.list_waiting(plan_year))
    if context["may_edit"] and not plan:
        context["offers"] = list_offers(plan_year.edition)
    if chosen := filters.chosen_priority:
        context |= _priority_context(chosen.priority, by_priority)
    else:
        context["history"] = timeline.of_rows(plan_year, *plan_year.ambitions.all(), *plan_year.priorities.all())
    return render_admin(
        request,
        "governance/admin/plan/year.html",
        str(plan_year),
        *crumbs_to(),
        person=by,
        ambitions=selectors.ambitions(plan_year),
        plan=plan,
        lateness=lateness.count_late_in_plan(plan),
        overtaken=_list_overtaken(plan_year),
        amendments=selectors.amendments_in(plan),
        open_round=rounds.get_open_round(plan_year),
        has_rounds=rounds.list_rounds(plan_year).exists(),
        takes_updates=context["in_force"] == plan_year and plan_year.edition.state in approval_status.BEGUN,
        pending_revision=selectors.pending_revision(plan_year),
        may_revise=not get_blocking_errors(years.validate_revision, by=by, year=plan_year),
        next_plan=selectors.find_next_plan(plan_year),
        next_plan_label=get_next_plan_label(plan_year),
        completed_earlier=selectors.completed_earlier(plan),
        may_link=not get_blocking_errors(validate_plan_lead, by=by, year=plan_year),
        may_restart=not get_blocking_errors(years.validate_restart, by=by, year=plan_year),
        can_read_risks=can_read_risks(by, plan_year),
        is_public=plan_year in approved,
        **context,
    )


@require_POST
def add_offered_priorities(request: HttpRequest, pk: int) -> HttpResponse:
    by = get_current_person(request)
    if by is None or not can_view_governance(request.user):
        raise PermissionDenied
    plan_year = get_object_or_404(PlanYear, pk=pk)
    add = partial(add_to_plan, year=plan_year, key=request.POST.get("add-priorities", ""), by=by)
    run_action(request, "Priorities added. Add actions to each one.", add)
    return redirect("plan_admin:year", pk)


def _list_overtaken(year: PlanYear) -> list[str]:
    """Check a running plan against its opening figures, because meeting a target after that is progress."""
    today = timezone.localdate()
    is_running = approval_status.has_begun(year.edition) and year.starts_on <= today
    return target_checks.list_overtaken(year, today, at_start=is_running)


@read_only_view
def action(request: HttpRequest, pk: int) -> HttpResponse:
    plan_action = get_object_or_404(selectors.actions().select_related("priority__year__edition"), pk=pk)
    by = get_current_person(request)
    return render_admin(
        request,
        "governance/admin/plan/action.html",
        f"Action {plan_action.reference}: {plan_action}",
        *crumbs_to(plan_action.priority),
        action=plan_action,
        progress=selectors.action_progress(plan_action),
        listings=listings.find_by_ids(plan_action.listing_ids).values(),
        may_update=not get_blocking_errors(progress_actions.validate_update, by=by, action=plan_action),
        history=timeline.of_rows(
            plan_action, *plan_action.milestones.all(), *plan_action.updates.all(), *plan_action.amendments.all()
        ),
        **_year_context(plan_action.priority.year, by),
    )


def _priority_context(priority: Priority, by_priority: measures.ByPriority) -> dict[str, Any]:
    return {
        "priority": priority,
        "measures": by_priority[priority.pk],
        "history": timeline.of_rows(priority, *priority.measures.all(), *priority.actions.filter(is_removed=True)),
    }


def _year_context(year: PlanYear, by: Person | None) -> dict[str, Any]:
    return {
        "year": year,
        "locked_because": validate_unlocked(year.edition),
        "in_force": selectors.version_in_force(year),
        "is_officer": not get_blocking_errors(validate_partnership_officer, by=by),
        "may_amend": not get_blocking_errors(validate_plan_amender, by=by, year=year),
        "may_edit": not get_blocking_errors(validate_plan_editor, by=by, edition=year.edition),
    }


@read_only_view
def download_plan(request: HttpRequest, pk: int) -> HttpResponse:
    return attachment_response(*plan_workbook.for_plan(get_object_or_404(PlanYear, pk=pk).pk), MEDIA_TYPE)


@read_only_view
def download_round(request: HttpRequest, pk: int) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    with_risks = request.GET.get("risks") != "no" and can_read_risks(get_current_person(request), round.year)
    return attachment_response(*plan_workbook.for_round(round.pk, with_risks=with_risks), MEDIA_TYPE)

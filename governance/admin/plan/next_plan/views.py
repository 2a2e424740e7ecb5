"""Start the next plan, or change what its draft keeps."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin import messages

from governance.admin.base import form_view, get_blocking_errors
from governance.admin.form_pages import post_data, process_form
from governance.admin.plan.navigation import crumbs_to, detail_url, get_next_plan_label
from governance.admin.plan.next_plan.forms import NextPlanForm
from governance.lib.due_dates import EXAMPLES
from governance.models import Person, PlanYear
from governance.plan import selectors
from governance.plan.actions import carry_over, revisions, years
from governance.plan.carry_over import propose_plan
from governance.plan.permissions import validate_unlocked
from governance.rounds import selectors as rounds


@form_view
def next_plan(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """`pk` is any version of the previous plan."""
    previous = selectors.version_in_force(get_object_or_404(PlanYear, pk=pk))
    started = selectors.find_next_plan(previous) or years.find_abandoned_next(previous)
    if started and (started.follows_id != previous.key or validate_unlocked(started.edition)):
        messages.warning(request, "The next plan has already been started. Make any changes from this page.")
        return redirect(detail_url(started))

    if started:
        run = partial(carry_over.apply_choices, year=started, by=by)
        errors = get_blocking_errors(carry_over.validate_carry_over, year=started, by=by)
        title = "Change what is carried over"
    else:
        run = partial(years.start_next_plan, previous=previous, by=by)
        errors = get_blocking_errors(years.validate_next_plan, previous=previous, by=by)
        title = get_next_plan_label(previous)
    return process_form(
        request,
        NextPlanForm(post_data(request), about=previous, year=started or propose_plan(previous)),
        run,
        title=title,
        crumbs=crumbs_to(started or previous),
        button="Save draft plan",
        success="Draft plan saved. Add any new priorities and actions, then submit it for approval.",
        blocking_errors=errors,
        next_url=detail_url,
        template="plan/next_plan",
        previous=previous,
        started=started,
        is_lead=not errors,
        to_review=len(rounds.list_waiting(previous)),
        may_revise=not get_blocking_errors(revisions.validate_revision, by=by, year=previous),
        due_examples=EXAMPLES,
    )

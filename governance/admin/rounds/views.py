"""Open a round, see who has answered, chase the rest and close it."""

from collections import Counter
from functools import partial
from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import pluralize
from django.utils import timezone
from wagtail.admin import messages

from governance.admin.base import (
    action_view,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.admin.form_pages import post_data, process_form
from governance.admin.rounds.forms import CloseForm, ReopenForm, ReplaceLinkForm, RoundForm
from governance.admin.rounds.navigation import TITLE, crumbs_to
from governance.emails import absolute_url
from governance.exceptions import ActionError
from governance.ledger import corrections
from governance.models import Person, PlanYear, ReportingLink, ReportingRound
from governance.outturn.actions import validate_publish
from governance.outturn.selectors import find_outturn
from governance.plan import selectors as plans
from governance.plan.permissions import is_being_entered
from governance.reports.round_status import RoundStatus
from governance.reports.selectors import previous_round
from governance.rounds import defaults, permissions, selectors
from governance.rounds.actions import rounds
from governance.rounds.actions.reopen import reopen_round, validate_reopen


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    rows = [
        _plan_context(request, year)
        | {
            "rounds": list(selectors.list_rounds(year).reverse()),
            "can_open": not get_blocking_errors(rounds.validate_open, by=get_current_person(request), year=year),
        }
        for year in plans.plans_in_force()
    ]
    return render_admin(request, "rounds/index", TITLE, plans=rows)


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    context = _plan_context(request, round.year) | {"round": round}
    if round.closed_on:
        context["plan"] = plans.progress_in_round(round)
        context["corrected_on"] = corrections.get_corrected_on(round)
        context["is_latest"] = round == selectors.list_rounds(round.year).last()
    else:
        groups = selectors.group_by_owner(round)
        states = Counter(item.answer.state if item.answer else "none" for group in groups for item in group.items)
        to_chase = sum(group.can_be_emailed for group in groups if group.outstanding)
        context |= {"groups": groups, "states": dict(states), "to_chase": to_chase, "site_url": absolute_url("")}
    return render_admin(request, "rounds/round", str(round), *crumbs_to(), **context)


@form_view
def open_round(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    year = plans.version_in_force(get_object_or_404(PlanYear, pk=pk))
    round = defaults.build_next_round(year)
    groups = selectors.group_by_owner(round)
    return process_form(
        request,
        RoundForm(post_data(request), about=round),
        partial(rounds.open_round, year=year, by=by),
        title="Open a round",
        crumbs=crumbs_to(),
        button="Open round and email owners",
        success="Round opened.",
        next_url=lambda opened: crumbs_to(opened)[-1][1],
        blocking_errors=get_blocking_errors(rounds.validate_open, by=by, year=year),
        template="rounds/open",
        year=year,
        waiting=len(selectors.list_waiting(year)),
        locks_plan=is_being_entered(year.edition),
        is_early=round.starts_on > timezone.localdate(),
        emailed=[group for group in groups if group.can_be_emailed],
        unreachable=[group for group in groups if not group.can_be_emailed],
    )


@form_view
def edit(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    return process_form(
        request,
        RoundForm(post_data(request), about=round),
        partial(rounds.edit_round, round=round, by=by),
        title="Change deadline or period",
        crumbs=crumbs_to(round),
        button="Save round",
        success="Round saved. Owners will see the deadline on their page and in your next reminder.",
        blocking_errors=get_blocking_errors(rounds.validate_change, by=by, round=round),
    )


@action_view
def email_owners(request: HttpRequest, by: Person, pk: int, owner_pk: int | None = None) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    owner = None if owner_pk is None else get_object_or_404(Person, pk=owner_pk)
    try:
        sent = rounds.email_owners(round=round, owner=owner, by=by)
    except ActionError as error:
        messages.error(request, str(error))
    else:
        is_link_only = owner and not owner.contact_email
        messages.success(request, "Link created." if is_link_only else f"Emailed {sent} owner{pluralize(sent)}.")
    return redirect("rounds_admin:round", pk)


@form_view
def replace_link(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    link = get_object_or_404(ReportingLink, pk=pk)
    if get_blocking_errors(permissions.validate_lead, by=by, year=link.round.year):
        raise PermissionDenied  # the form gives the owner's address
    return process_form(
        request,
        ReplaceLinkForm(post_data(request), about=link),
        partial(rounds.replace_link, link=link, by=by),
        title="Replace link",
        crumbs=crumbs_to(link.round),
        button="Replace link",
        success=f"Link replaced for {link.owner}.",
        blocking_errors=get_blocking_errors(rounds.validate_replace_link, by=by, link=link),
    )


@form_view
def close(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    waiting = selectors.list_waiting(round.year)
    outstanding = [item for item in selectors.list_requested(round) if item.is_outstanding]
    previous = previous_round(round.year, round, timezone.localdate())
    status = RoundStatus(plans.progress_in_round(round), round, previous)
    return process_form(
        request,
        CloseForm(post_data(request), about=waiting),
        partial(rounds.close_round, round=round, by=by),
        title="Close round",
        crumbs=crumbs_to(round),
        button="Close round",
        success="Round closed.",
        blocking_errors=get_blocking_errors(rounds.validate_change, by=by, round=round),
        template="rounds/close",
        round=round,
        waiting=waiting,
        outstanding=outstanding,
        unreported=status.list_unreported(),
        already_updated=[
            item for item in outstanding if item.progress and not item.progress.missed_round(round, previous)
        ],
    )


@form_view
def reopen(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    return process_form(
        request,
        ReopenForm(post_data(request), about=round),
        partial(reopen_round, round=round, by=by),
        title="Reopen round",
        crumbs=crumbs_to(round),
        button="Reopen round",
        success="Round reopened. Check its deadline before you chase owners.",
        blocking_errors=get_blocking_errors(validate_reopen, by=by, round=round),
    )


def _plan_context(request: HttpRequest, year: PlanYear) -> dict[str, Any]:
    by = get_current_person(request)
    is_lead = not get_blocking_errors(permissions.validate_lead, by=by, year=year)
    has_ended = year.ends_on < timezone.localdate()
    return {
        "year": year,
        "is_lead": is_lead,
        "waiting": len(selectors.list_waiting(year)) if is_lead else 0,
        "outturn": find_outturn(year) if has_ended else None,
        "can_publish_outturn": has_ended and not get_blocking_errors(validate_publish, by=by, year=year),
    }

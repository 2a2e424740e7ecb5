"""Open a round, see who has answered, chase the rest and close it."""

from collections import Counter
from dataclasses import replace
from functools import cached_property
from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages

from governance.core.emails import absolute_url
from governance.core.ledger import corrections
from governance.core.permissions import cache_lookups
from governance.exceptions import ActionError
from governance.models import Person, PlanYear, ReportingLink, ReportingRound
from governance.plan import selectors as plans
from governance.plan.admin.navigation import ROUNDS_TITLE, crumbs_to_round
from governance.plan.outturn.actions import validate_publish
from governance.plan.outturn.selectors import find_outturn
from governance.plan.permissions import is_being_entered, validate_plan_lead
from governance.plan.risks.permissions import can_read_risks
from governance.plan.risks.selectors import list_round_risks
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import rounds
from governance.plan.rounds.actions.rounds import reopen_round, validate_reopen
from governance.plan.rounds.admin.forms import CloseForm, ReopenForm, ReplaceLinkForm, RoundForm
from governance.plan.rounds.items import Item
from governance.reports.round_status import RoundStatus
from governance.reports.selectors import previous_round
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import action_view, get_blocking_errors, get_current_person, read_only_view, render_admin
from signpost.screens.action_view import Crumb


@read_only_view
@cache_lookups()
def index(request: HttpRequest) -> HttpResponse:
    years = plans.plans_in_force()
    errors = rounds.validate_each_ready(years)
    rounds_by_plan = selectors.group_rounds_by_plan()
    with_waiting = selectors.find_plans_with_waiting()
    rows = []
    for year in years:
        context = _plan_context(request, year, with_waiting)
        rows.append(context | {"rounds": rounds_by_plan[year.key], "can_open": not errors[year]})
    return render_admin(request, "governance/admin/plan/rounds/index.html", ROUNDS_TITLE, plans=rows)


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    round = get_object_or_404(ReportingRound, pk=pk)
    context = _plan_context(request, round.year, selectors.find_plans_with_waiting()) | {"round": round}
    shows_risks = can_read_risks(get_current_person(request), round.year)
    context["has_risks"] = shows_risks and bool(list_round_risks(round))
    if round.closed_on:
        context["plan"] = plans.progress_in_round(round)
        context["corrected_on"] = corrections.get_corrected_on(round)
        context["is_latest"] = round == selectors.list_rounds(round.year).last()
    else:
        groups = selectors.group_by_owner(round)
        if not shows_risks:
            groups = _without_risks(groups)
        states = Counter(item.answer.state if item.answer else "none" for group in groups for item in group.items)
        to_chase = sum(group.can_be_emailed for group in groups if group.outstanding)
        context |= {"groups": groups, "states": dict(states), "to_chase": to_chase, "site_url": absolute_url("")}
    return render_admin(request, "governance/admin/plan/rounds/round.html", str(round), *crumbs_to_round(), **context)


class OpenView(GovernanceActionView):
    form_class = RoundForm
    action = staticmethod(rounds.open_round)
    validator = staticmethod(rounds.validate_open)
    template_name = "governance/admin/plan/rounds/open.html"
    page_title = "Open a round"
    button = "Open round and email owners"
    success_message = "Round opened."

    @cached_property
    def year(self) -> PlanYear:
        return plans.version_in_force(get_object_or_404(PlanYear, pk=self.kwargs["pk"]))

    def get_object(self) -> ReportingRound:
        return selectors.build_next_round(self.year)

    def get_arguments(self) -> dict[str, Any]:
        return {"year": self.year, "by": self.by}

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to_round()

    def get_success_url(self) -> str:
        return reverse("rounds_admin:round", args=[self.result.pk])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        groups = selectors.group_by_owner(self.object)
        return super().get_context_data(
            year=self.year,
            waiting=len(selectors.list_waiting(self.year)),
            locks_plan=is_being_entered(self.year.edition),
            is_early=self.object.starts_on > timezone.localdate(),
            emailed=[group for group in groups if group.can_be_emailed],
            unreachable=[group for group in groups if not group.can_be_emailed],
            **kwargs,
        )


class RoundView(GovernanceActionView):
    model = ReportingRound
    subject = "round"

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to_round(self.object)


class EditView(RoundView):
    form_class = RoundForm
    action = staticmethod(rounds.edit_round)
    validator = staticmethod(rounds.validate_change)
    page_title = "Change deadline or period"
    button = "Save round"
    success_message = "Round saved. Owners will see the deadline on their page and in your next reminder."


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


class ReplaceLinkView(GovernanceActionView):
    subject = "link"
    form_class = ReplaceLinkForm
    action = staticmethod(rounds.replace_link)
    validator = staticmethod(rounds.validate_replace_link)
    page_title = "Replace link"

    def get_object(self) -> ReportingLink:
        link = get_object_or_404(ReportingLink, pk=self.kwargs["pk"])
        if get_blocking_errors(validate_plan_lead, by=self.by, year=link.round.year):
            raise PermissionDenied  # the form gives the owner's address
        return link

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to_round(self.object.round)

    def get_success_message(self) -> str:
        return f"Link replaced for {self.object.owner}."


class CloseView(RoundView):
    form_class = CloseForm
    action = staticmethod(rounds.close_round)
    validator = staticmethod(rounds.validate_change)
    template_name = "governance/admin/plan/rounds/close.html"
    page_title = "Close round"
    success_message = "Round closed."

    @cached_property
    def waiting(self) -> list[Item]:
        return selectors.list_waiting(self.object.year)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"about": self.waiting}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        round = self.object
        outstanding = [item for item in selectors.list_requested(round) if item.is_outstanding]
        previous = previous_round(round.year, round, timezone.localdate())
        status = RoundStatus(plans.progress_in_round(round), round, previous)
        return super().get_context_data(
            round=round,
            waiting=self.waiting,
            outstanding=outstanding,
            unreported=status.list_unreported(),
            already_updated=[
                item for item in outstanding if item.progress and not item.progress.missed_round(round, previous)
            ],
            **kwargs,
        )


class ReopenView(RoundView):
    form_class = ReopenForm
    action = staticmethod(reopen_round)
    validator = staticmethod(validate_reopen)
    page_title = "Reopen round"
    success_message = "Round reopened. Check its deadline before you chase owners."


def _without_risks(groups: list[selectors.OwnerItems]) -> list[selectors.OwnerItems]:
    groups = [replace(group, items=[item for item in group.items if not item.risk]) for group in groups]
    return [group for group in groups if group.items]


def _plan_context(request: HttpRequest, year: PlanYear, with_waiting: set[int]) -> dict[str, Any]:
    by = get_current_person(request)
    is_lead = not get_blocking_errors(validate_plan_lead, by=by, year=year)
    has_ended = year.ends_on < timezone.localdate()
    return {
        "year": year,
        "is_lead": is_lead,
        "waiting": len(selectors.list_waiting(year)) if is_lead and year.key in with_waiting else 0,
        "outturn": find_outturn(year) if has_ended else None,
        "can_publish_outturn": has_ended and not get_blocking_errors(validate_publish, by=by, year=year),
    }

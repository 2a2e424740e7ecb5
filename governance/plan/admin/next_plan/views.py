"""Start the next plan, or change what its draft keeps."""

from functools import cached_property
from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin import messages

from governance.models import PlanYear
from governance.models.delivery.due_dates import EXAMPLES
from governance.plan import selectors
from governance.plan.actions import carry_over, revisions, years
from governance.plan.admin.navigation import crumbs_to, detail_url, get_next_plan_label
from governance.plan.admin.next_plan.forms import NextPlanForm
from governance.plan.carry_over import propose_plan
from governance.plan.permissions import validate_unlocked
from governance.plan.rounds import selectors as rounds
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors
from signpost.screens.action_view import Crumb


class NextPlanView(GovernanceActionView):
    form_class = NextPlanForm
    template_name = "governance/admin/plan/next_plan.html"
    button = "Save draft plan"
    success_message = "Draft plan saved. Add any new priorities and actions, then submit it for approval."

    def get_object(self) -> PlanYear:
        """Return the previous plan. The URL names any version of it."""
        return selectors.version_in_force(get_object_or_404(PlanYear, pk=self.kwargs["pk"]))

    @cached_property
    def started(self) -> PlanYear | None:
        return selectors.find_next_plan(self.object) or years.find_abandoned_next(self.object)

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_started() or super().get(*args, **kwargs)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_started() or super().post(*args, **kwargs)

    def _go_to_started(self) -> HttpResponse | None:
        """Open the next plan if it is too late to change what it carries over."""
        started = self.started
        if started and (started.follows_id != self.object.key or validate_unlocked(started.edition)):
            messages.warning(self.request, "The next plan has already been started. Make any changes from this page.")
            return redirect(detail_url(started))
        return None

    def get_blocking_errors(self) -> list[str]:
        if self.started:
            return carry_over.validate_carry_over(year=self.started, by=self.by)
        return years.validate_next_plan(previous=self.object, by=self.by)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"year": self.started or propose_plan(self.object)}

    def run(self, **values: Any) -> PlanYear:
        if self.started:
            return carry_over.apply_choices(year=self.started, by=self.by, **values)
        return years.start_next_plan(previous=self.object, by=self.by, **values)

    def get_page_title(self) -> str:
        return "Change what is carried over" if self.started else get_next_plan_label(self.object)

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to(self.started or self.object)

    def get_success_url(self) -> str:
        return detail_url(self.result)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            previous=self.object,
            started=self.started,
            is_lead=not self.blocking_errors,
            to_review=len(rounds.list_waiting(self.object)),
            may_revise=not get_blocking_errors(revisions.validate_revision, by=self.by, year=self.object),
            due_examples=EXAMPLES,
            **kwargs,
        )

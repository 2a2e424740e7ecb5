"""Preview a plan's outturn, and publish or correct it."""

from functools import cached_property
from typing import Any

from django import forms
from django.shortcuts import get_object_or_404
from django.utils import timezone

from governance.models import Outturn, PlanYear
from governance.models.hiding.reader import as_the_public
from governance.plan.admin.navigation import crumbs_to_round
from governance.plan.outturn import actions, selectors
from governance.plan.outturn.presenters import load_results
from governance.plan.rounds import selectors as rounds
from governance.plan.selectors import version_in_force
from governance.reports.plan_sections import build_outturn_tables
from governance.ui.action_view import GovernanceActionView
from governance.ui.base_forms import BaseActionForm, correction_reason_field
from signpost.screens.action_view import Crumb


class OutturnForm(BaseActionForm):
    def configure(self, about: PlanYear) -> None:
        self.waiting = rounds.list_waiting(about)
        self.published = selectors.find_outturn(about)
        if self.waiting:
            self.fields["leave_out"] = forms.BooleanField(
                label="Leave the unreviewed updates out of the outturn",
                error_messages={"required": "Review the updates first, or tick this box."},
            )
        if self.published:
            self.fields["reason"] = correction_reason_field()
            self.fields["reason"].help_text = "Kept in the audit trail. The public sees the date of the correction."
            if selectors.list_new_final_results(self.published, timezone.localdate()):
                self.fields["reason"].initial = "Final figures have arrived."

    def clean(self) -> dict[str, Any]:
        self.cleaned_data.pop("leave_out", None)
        return self.cleaned_data


class PublishView(GovernanceActionView):
    subject = "year"
    form_class = OutturnForm
    action = staticmethod(actions.publish_outturn)
    validator = staticmethod(actions.validate_publish)
    template_name = "governance/admin/plan/outturn.html"
    success_message = "Outturn published."

    def get_object(self) -> PlanYear:
        return version_in_force(get_object_or_404(PlanYear, pk=self.kwargs["pk"]))

    @cached_property
    def verb(self) -> str:
        return "Correct" if selectors.find_outturn(self.object) else "Publish"

    def get_page_title(self) -> str:
        return f"{self.verb} the outturn for {self.object.short_name}"

    def get_button(self) -> str:
        return f"{self.verb} outturn"

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to_round()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        preview = {} if self.blocking_errors else _build_preview(self.object)
        return super().get_context_data(**preview, **kwargs)


def _build_preview(year: PlanYear) -> dict[str, Any]:
    with as_the_public():
        results = load_results(selectors.draft_outturn(year, timezone.localdate()))
        tables = [(table.kind, table) for table in build_outturn_tables(results)]
    last_round = rounds.get_open_round(year)
    requested = rounds.list_requested(last_round) if last_round else []
    return {
        "year": year,
        "results": results,
        "parts": tables,
        "round": last_round,
        "outstanding": [item for item in requested if item.is_outstanding],
        "undecided": results.by_outcome.get(Outturn.Outcome.UNFINISHED),
    }

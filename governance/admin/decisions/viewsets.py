"""ModelAdmin classes for decisions."""

from typing import Any

from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpRequest

from governance.admin.action_views import registry as action_registry
from governance.admin.base import get_blocking_errors
from governance.admin.model_admin import GovernanceModelAdmin, Inspect, ReadOnlyPermissions
from governance.decisions import follow_up
from governance.decisions.actions import correct
from governance.meetings.actions.base import validate_clerk
from governance.models import Basis, Condition, Decision, Person
from signpost.dates import format_date


class DecisionInspect(Inspect):
    """Show a decision with its later status and available actions."""

    page_title = "Decision"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        decision = self.instance
        by = Person.objects.filter(user=self.request.user).first()
        parts = [("decision", decision)]
        conditions = [*decision.conditions.all(), *_conditions_discharged_by(decision)]
        parts += [("condition", condition) for condition in conditions]
        status = follow_up.for_decision(decision)
        parts += [("call-in", call_in) for call_in in status.call_ins]
        return super().get_context_data(
            found=status,
            is_clerk=not get_blocking_errors(validate_clerk, body=decision.body, by=by),
            unconfirmed_correction=correct.find_unconfirmed_correction(decision),
            since=follow_up.describe(status),
            available_actions=[
                (part, possible) for kind, part in parts if (possible := action_registry.get_available(kind, part, by))
            ],
            **kwargs,
        )


def _conditions_discharged_by(decision: Decision) -> QuerySet[Condition]:
    return Condition.objects.filter(discharge=decision)


class DecisionAdmin(GovernanceModelAdmin):
    model = Decision
    base_url_path = "governance/decisions"
    menu_icon = "clipboard-list"
    permission_helper_class = ReadOnlyPermissions
    history_view_enabled = False
    verbs = ("inspect",)
    list_display = ("title", "board", "result", "decided", "status")
    ordering = ("-decided_on", "-pk")
    list_filter = ("body", "outcome", "decided_on")
    list_select_related = ("body", "confirmation", "replaced_by")
    search_fields = ("title", "wording", "minute_number")
    inspect_view_class = DecisionInspect
    inspect_template_name = "governance/admin/decisions/decision.html"

    def get_queryset(self, request: HttpRequest) -> QuerySet[Decision]:
        return super().get_queryset(request).exclude_text_corrections().with_later_status()

    @admin.display(description="Committee or board")
    def board(self, decision: Decision) -> str:
        return decision.body_name

    @admin.display(description="Outcome", ordering="outcome")
    def result(self, decision: Decision) -> str:
        return decision.get_outcome_display()

    @admin.display(ordering="decided_on")
    def decided(self, decision: Decision) -> str:
        return format_date(decision.decided_on) if decision.decided_on else decision.date_stated or "not stated"

    def status(self, decision: Decision) -> str:
        if hasattr(decision, "replaced_by"):
            return "Replaced"
        if decision.taken_back:
            return f"{decision.taken_back[0].upper()}{decision.taken_back[1:]}"
        if decision.is_external:
            return "From their record"
        if decision.basis == Basis.IMPORTED:
            return "Imported"
        return "Confirmed" if decision.is_settled else "Awaiting confirmation"

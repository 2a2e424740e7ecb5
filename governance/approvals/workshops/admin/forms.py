"""Forms for workshops and the default strategy route."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from governance.approvals.workshops import actions as workshop_actions
from governance.coproduction.admin.forms import ask_who_took_part
from governance.documents import routes
from governance.models import Body, Route, Workshop
from governance.plan.priority_offers.selectors import Offer, list_offers
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import set_queryset, textarea


class PlanWorkshopForm(ActionModelForm):
    intro = (
        "These details and the draft’s title are published on the document’s public page. The draft’s text is not. "
        "A new document gets its public page when you submit its first draft."
    )

    route = forms.ModelChoiceField(Route.objects.none(), empty_label=None, label="Approval route")

    class Meta(ActionModelForm.Meta):
        model = Workshop
        fields = ["route", "held_on", "venue", "draft_due_on"]
        labels = {"held_on": "Date of workshop"}
        help_texts = {"draft_due_on": "When the draft should be ready for approval."}

    def configure(self, about: Workshop) -> None:
        set_queryset(self, "route", routes.workshop_routes())
        if about.pk or routes.workshop_routes().count() < 2:
            del self.fields["route"]

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if "held_on" in data:
            errors = workshop_actions.find_field_errors(
                held_on=data["held_on"],
                draft_due_on=data.get("draft_due_on"),
                organisations=data.get("organisations"),
                shared_priorities=data.get("shared_priorities"),
            )
            for field, message in errors.items():
                self.add_error(field, message)
        return data


class _PrioritiesTextarea(forms.Textarea):
    """A text area, followed by the offers that can fill it."""

    offers: Sequence[Offer] = ()

    def render(self, name: str, value: Any, attrs: dict[str, Any] | None = None, renderer: Any = None) -> SafeString:
        field = super().render(name, value, attrs, renderer)
        if not self.offers:
            return field
        context = {"offers": self.offers, "fills": f"id_{name}", "button": "Use these priorities"}
        return field + render_to_string("governance/admin/plan/priority_offers/_offers.html", context)


class CompleteWorkshopForm(PlanWorkshopForm):
    organisations = forms.CharField(
        widget=textarea(6),
        label="Organisations that attended",
        help_text="One on each line. Do not name individuals.",
        error_messages={"required": "Enter at least one organisation that attended."},
    )
    shared_priorities = forms.CharField(
        widget=_PrioritiesTextarea({"rows": 6}),
        label="Shared priorities agreed",
        help_text="One on each line.",
        error_messages={"required": "Enter at least one shared priority."},
    )

    class Meta(PlanWorkshopForm.Meta):
        fields = ["route", "held_on", "venue", "organisations", "shared_priorities", "draft_due_on"]

    def configure(self, about: Workshop) -> None:
        super().configure(about)
        ask_who_took_part(self, about)
        if not about.is_completed:
            self.fields["shared_priorities"].widget.offers = list_offers(about.edition)
        self.order_fields(["route", "held_on", "venue", "organisations", "groups"])


class CancelWorkshopForm(BaseActionForm):
    intro = (
        "The workshop will be removed from the route, the engagement record and public pages. "
        "It stays in the audit trail."
    )

    reason = forms.CharField(widget=textarea(3))


class DefaultRouteForm(forms.Form):
    intro = (
        "New strategies will go to a partnership workshop and then to these two boards. All papers to the boards on a "
        "strategy or plan will need a health inequalities impact. Existing routes do not change."
    )

    partnership_board = forms.ModelChoiceField(Body.objects.all(), label="Partnership Board")
    health_board = forms.ModelChoiceField(Body.objects.all(), label="Health and Wellbeing Board")

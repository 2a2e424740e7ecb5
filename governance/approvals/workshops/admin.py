"""List, plan, complete and cancel workshops, and set up the default strategy route."""

from collections.abc import Callable, Sequence
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404
from django.template.loader import render_to_string
from django.urls import URLPattern, path, reverse
from django.utils.safestring import SafeString

from governance.approvals.actions import default_route
from governance.approvals.workshops import actions as workshop_actions
from governance.coproduction.admin.forms import ask_who_took_part
from governance.documents import routes
from governance.models import Body, Edition, Person, Route, Workshop
from governance.plan.priority_offers.selectors import Offer, list_offers
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import set_queryset, textarea
from governance.ui.ledger_views import LedgerViewSet, ViewSetActionView
from signpost.screens.action_view import Crumb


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


class PlanWorkshopView(ViewSetActionView):
    form_class: type[Any] = PlanWorkshopForm
    action: Callable[..., Any] = staticmethod(workshop_actions.plan_workshop)
    validator = staticmethod(workshop_actions.validate_planning)
    page_title = "Plan workshop"
    button = "Save"
    success_message = "Workshop saved."

    def get_arguments(self) -> dict[str, Any]:
        return {"edition": self.object.edition, "by": self.by}

    def run(self, **values: Any) -> Workshop:
        """The form omits the route when there is no choice."""
        values.setdefault("route", self.object.route if self.object.route_id else None)
        return super().run(**values)


class CompleteWorkshopView(PlanWorkshopView):
    form_class = CompleteWorkshopForm
    action = staticmethod(workshop_actions.complete_workshop)
    validator = staticmethod(workshop_actions.validate_completion)

    def get_page_title(self) -> str:
        return "Edit workshop record" if self.object.is_completed else "Complete workshop"

    def get_button(self) -> str:
        return "Save changes" if self.object.is_completed else "Complete workshop"

    def get_success_message(self) -> str:
        if self.object.is_completed:
            return "Workshop updated."
        return "Workshop completed. You can revise the draft, then submit it for approval."


class CancelWorkshopView(ViewSetActionView):
    form_class = CancelWorkshopForm
    action = staticmethod(workshop_actions.cancel_workshop)
    validator = staticmethod(workshop_actions.validate_cancellation)
    page_title = "Cancel workshop"
    success_message = "Workshop cancelled."

    def get_object(self) -> Workshop:
        workshop = super().get_object()
        if not workshop.pk:
            raise Http404
        return workshop


class DefaultRouteView(GovernanceActionView):
    form_class = DefaultRouteForm
    action = staticmethod(default_route.create_default_route)
    validator = staticmethod(default_route.validate_default_route)
    page_title = "Set up the default strategy route"
    button = "Create route"
    success_message = "Default strategy route created."

    def get_crumbs(self) -> list[Crumb]:
        return [("Workshops", reverse("workshops_admin:index"))]

    def get_success_url(self) -> str:
        return reverse("governance_admin:route", args=[self.result.pk])


class WorkshopViewSet(LedgerViewSet):
    """The workshop screens. A draft has one workshop at most, so their URLs take the edition's ID."""

    model = Workshop
    name = "workshops_admin"
    url_prefix = "workshops"
    add_path = edit_path = None
    index_template_name = "governance/admin/approvals/workshops/index.html"
    list_display = list_export = ["edition", "held_on", "venue", "state"]
    export_headings = {"edition": "Draft", "state": "Status"}
    search_fields = ["edition__title", "venue"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Workshop]:
        return routes.current_workshops().reverse()

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None) -> Workshop:
        """Return the draft's workshop, or an unsaved one on the most likely route."""
        edition = get_object_or_404(Edition, pk=pk)
        if workshop := routes.workshop_for(edition):
            return workshop
        route = routes.default_route(edition) or routes.workshop_routes().first()
        return Workshop(edition=edition, route=route) if route else Workshop(edition=edition)

    def get_crumbs(self, row: Workshop) -> list[Crumb]:
        return [
            *super().get_crumbs(row),
            (str(row.edition), reverse("governance_admin:edition", args=[row.edition_id])),
        ]

    def get_row_url(self, row: Workshop, by: Person | None) -> str:
        return reverse("governance_admin:edition-people", args=[row.edition_id]) + "#workshop-section"

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        by = get_current_person(request)
        has_route = routes.workshop_routes().exists()
        can_create_route = not has_route and not get_blocking_errors(default_route.validate_default_route, by=by)
        return {"has_route": has_route, "can_create_route": can_create_route}

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("editions/<int:pk>/plan/", PlanWorkshopView.as_view(viewset=self), name="plan"),
            path("editions/<int:pk>/complete/", CompleteWorkshopView.as_view(viewset=self), name="complete"),
            path("editions/<int:pk>/cancel/", CancelWorkshopView.as_view(viewset=self), name="cancel"),
            path("default-route/", DefaultRouteView.as_view(), name="default-route"),
        ]

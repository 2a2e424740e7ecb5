"""The form that submits a draft for approval, together with its implications and any outstanding workshop record."""

from django import forms
from django.db import transaction
from django.db.models import QuerySet
from django.http import QueryDict

from governance.admin.forms.editions import RouteForm
from governance.admin.forms.implications import ImplicationTextForm
from governance.admin.workshops.forms import CompleteWorkshopForm
from governance.approvals import selectors
from governance.approvals.actions import submit, workshops
from governance.documents import implications
from governance.documents.actions import implications as implication_actions
from governance.models import Edition, ImplicationType, Person, Route, Submission, Workshop
from governance.rules import approval_routes


class SubmitForm(RouteForm):
    """Adds a subform for each implication that is still to be written, and one for the workshop if it is due."""

    def __init__(self, data: QueryDict | None = None, *, edition: Edition, routes: QuerySet[Route]) -> None:
        default = selectors.suggested_route(edition)
        if default not in routes:
            default = routes.exclude(pk__in=selectors.workshop_routes()).first() or routes.first()
        super().__init__(data, edition=edition, routes=routes, initial={"route": default})
        self.edition = edition
        chosen = [each for each in routes if data and str(each.pk) == data.get("route")]
        route = chosen[0] if chosen else default
        self.implications = self._build_implication_forms(route)
        self.workshop = self._build_workshop_form(route)

    def _build_implication_forms(self, route: Route | None) -> list[tuple[ImplicationType, ImplicationTextForm]]:
        boards = [stage.body_id for stage in approval_routes.board_stages(route)] if route else []
        kinds = [line.kind for line in implications.of_edition(self.edition, also=boards) if line.said is None]
        return [(kind, self._build_implication_form(kind)) for kind in kinds]

    def _build_implication_form(self, kind: ImplicationType) -> ImplicationTextForm:
        # Boards share the health inequalities statement, so its form prefix must not depend on the approval route.
        prefix = f"implication-{'health' if kind.name == implications.HEALTH_INEQUALITIES else kind.pk}"
        names = ("text", "none_needed_because", "signed_off_by_post")
        is_started = any(self.data.get(f"{prefix}-{name}", "").strip() for name in names)
        form = ImplicationTextForm(self.data if is_started else None, prefix=prefix)
        if not is_started:
            # The sign-off is only required once a statement has been entered.
            form.fields["signed_off_by_post"].required = form.fields["signed_off_on"].required = False
        return form

    def _build_workshop_form(self, route: Route | None) -> CompleteWorkshopForm | None:
        workshop = selectors.workshop_for(self.edition) or Workshop(edition=self.edition)
        if route is None or workshop.is_completed or not approval_routes.workshop_stage(route):
            return None
        form = CompleteWorkshopForm(self.data if self.is_bound else None, about=workshop, prefix="workshop")
        form.fields.pop("route", None)
        form.fields["draft_due_on"].widget = forms.HiddenInput()
        return form

    @property
    def subforms(self) -> list[forms.Form]:
        """The subforms that were filled in. An implication that is left blank can be added later."""
        candidates = [self.workshop, *self.reviews, *(form for _, form in self.implications)]
        return [form for form in candidates if form is not None and form.is_bound]

    def is_valid(self) -> bool:
        results = [super().is_valid(), *(form.is_valid() for form in self.subforms)]
        return all(results)

    @transaction.atomic
    def save(self, *, by: Person) -> Submission:
        """Submit the draft with everything on the form, or raise ActionError and save nothing."""
        edition = self.edition
        if self.workshop:
            route = self.cleaned_data["route"]
            workshops.complete_workshop(edition=edition, route=route, by=by, **self.workshop.cleaned_data)
        submission = submit.submit_edition(edition=edition, by=by, **self.cleaned_data)
        for kind, form in self.implications:
            if form.is_bound:
                implication_actions.record_implication(edition=edition, kind=kind, by=by, **form.cleaned_data)
        return submission

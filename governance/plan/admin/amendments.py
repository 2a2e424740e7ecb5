"""Screens that add, reschedule, withdraw, reinstate and correct the actions of an approved plan."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.http import Http404
from django.shortcuts import get_object_or_404

from governance.models import Decision, PlanAction, PlanAmendment, Priority
from governance.plan import selectors
from governance.plan.actions import amendments, content
from governance.plan.admin.base import PlanView
from governance.plan.admin.forms import ActionForm, DueForm
from governance.plan.admin.items import ItemView
from governance.plan.admin.navigation import crumbs_to, detail_url
from governance.plan.permissions import validate_plan_amender
from governance.plan.rounds.selectors import get_open_round
from governance.states import EditionState
from governance.ui.base_forms import ActionModelForm, BaseActionForm, BaseCorrectionForm
from governance.ui.fields import set_queryset, textarea
from governance.ui.repeats import RepeatCheckForm, find_similar
from signpost.dates import format_date
from signpost.screens.action_view import Crumb

Kind = PlanAmendment.Kind


class DecisionField(forms.ModelChoiceField):
    def label_from_instance(self, decision: Decision) -> str:
        return f"{format_date(decision.decided_on)}, {decision.body}: {decision.title}"


class AmendmentForm(BaseActionForm):
    reason = forms.CharField(
        widget=textarea(3),
        help_text="Published straight away, and in the next highlight report. It cannot be edited afterwards.",
    )
    decision = DecisionField(
        Decision.records.none(),
        required=False,
        label="Board decision",
        empty_label="None",
        help_text="If a board asked for this change. Only confirmed, public decisions are listed.",
    )

    def configure(self, about: PlanAction) -> None:
        super().configure(about)
        year = about.priority.year
        since = min(year.starts_on, year.edition.effective_on or year.starts_on)
        decisions = (
            Decision.records.still_valid().open().exclude_text_corrections().filter(current__decided_on__gte=since)
        )
        set_queryset(self, "decision", decisions.select_related("body").order_by("-current__decided_on", "-pk"))


class AddForm(RepeatCheckForm, AmendmentForm, ActionForm):
    intro = "The public plan will show this action as added after approval. Check the wording before you save it."

    def configure(self, about: PlanAction) -> None:
        super().configure(about)
        if get_open_round(about.priority.year):
            self.intro += " A reporting round is open. Afterwards, email the owner from the round’s page."

    def find_repeat(self, values: dict[str, Any]) -> Any:
        return find_similar(selectors.actions().filter(priority=self.about.priority), "title", values["title"])


class RescheduleForm(AmendmentForm, DueForm):
    def configure(self, about: PlanAction) -> None:
        super().configure(about)
        self.fields["due_on"].label = "New due date"
        self.intro = f"Current due date: {selectors.action_progress(about).due_text}. The public plan will show both."


class WithdrawForm(AmendmentForm):
    intro = "The action will stay on the public plan, marked as withdrawn. Its owner will not be asked for updates."


class AddActionView(PlanView):
    form_class = AddForm
    action = staticmethod(amendments.add_action)
    page_title = "Add action"
    button = "Save action"
    success_message = "Action saved."

    def get_object(self) -> PlanAction:
        return PlanAction(priority=get_object_or_404(Priority, pk=self.kwargs["parent_pk"], is_removed=False))

    def get_arguments(self) -> dict[str, Any]:
        return {"priority": self.object.priority, "by": self.by}

    def get_blocking_errors(self) -> list[str]:
        return validate_plan_amender(year=self.object.priority.year, by=self.by)

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to(self.object.priority)

    def get_success_url(self) -> str:
        return detail_url(self.result.action)


class AmendActionView(PlanView):
    subject = "action"
    kind: PlanAmendment.Kind

    def get_queryset(self) -> QuerySet[PlanAction]:
        return selectors.actions()

    def get_blocking_errors(self) -> list[str]:
        return amendments.validate_amendment(action=self.object, kind=self.kind, by=self.by)

    def get_page_title(self) -> str:
        return f"{self.button} {self.object.reference}: {self.object}"

    def get_success_message(self) -> str:
        return f"Action {self.kind}."

    def get_success_url(self) -> str:
        return detail_url(self.object)


class RescheduleView(AmendActionView):
    kind = Kind.RESCHEDULED
    form_class = RescheduleForm
    action = staticmethod(amendments.reschedule_action)
    button = "Reschedule action"


class WithdrawView(AmendActionView):
    kind = Kind.WITHDRAWN
    form_class = WithdrawForm
    action = staticmethod(amendments.withdraw_action)
    button = "Withdraw action"


class ReinstateView(AmendActionView):
    kind = Kind.REINSTATED
    form_class = AmendmentForm
    action = staticmethod(amendments.reinstate_action)
    button = "Reinstate action"


class CorrectItemForm(BaseCorrectionForm, ActionModelForm):
    intro = (
        "Correct a typo or a similar slip. The public plan and reports will show the new wording and the date of the "
        "correction. The version that the boards approved keeps its wording."
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["is_meaning_unchanged"] = forms.BooleanField(
            label="I confirm that the meaning is unchanged",
            error_messages={"required": amendments.MEANING_NOT_CONFIRMED},
        )

    def configure(self, about: amendments.Correctable) -> None:
        super().configure(about)
        revised = selectors.pending_revision(content.year_of(about))
        if revised and revised.edition.state != EditionState.DRAFTING:
            self.intro += " A revised plan has been submitted. If it has the typo too, correct it once it is in force."


class CorrectItemView(ItemView):
    action = staticmethod(amendments.correct_item)
    validator = staticmethod(amendments.validate_correction)
    button = CorrectItemForm.button

    def get_form_class(self) -> type[Any]:
        model = self.item_type.model
        if model not in amendments.CORRECTABLE_FIELDS:
            raise Http404
        return forms.modelform_factory(model, form=CorrectItemForm, fields=amendments.CORRECTABLE_FIELDS[model])

    def get_page_title(self) -> str:
        item = self.object
        if isinstance(item, Priority):
            return f"Correct priority {item.number}: {item.title}"
        if isinstance(item, PlanAction):
            return f"Correct action {item.reference}: {item}"
        return f"Correct milestone: {item}"

    def get_success_message(self) -> str:
        return f"{self.item_type.noun.capitalize()} corrected."

"""The screens of the forward plan, and the clerk's tasks to give notice of key decisions."""

from collections.abc import Iterator

from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.meetings.forward_plan import selectors
from governance.models import Decision, Person, PlannedDecision
from governance.ui.base_forms import ActionModelForm, BaseActionForm, ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import textarea
from governance.ui.home_tasks import Officer, Task
from governance.ui.registers import RegisterViewSet, get_body_buttons
from signpost.home.tasks import Group
from signpost.screens.action_view import Crumb


class MoveForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = PlannedDecision
        fields = ["decide_from", "decide_to"]


class PlanForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = PlannedDecision
        fields = [
            "title",
            "about",
            "document",
            "is_key",
            "decide_from",
            "decide_to",
            "in_private",
            "private_reason",
            "consulted",
            "contact",
        ]
        labels = {"about": "Description", "document": "Strategy or plan", "in_private": "To be taken in private"}
        help_texts = {"document": "If the decision is on one, choose it so that the public page lists it only once."}


class NoticeForm(BaseActionForm):
    urgency = forms.ChoiceField(choices=Decision.Urgency, required=False)
    urgency_reason = forms.CharField(required=False, widget=textarea(2), label="Reason for urgency")
    urgency_agreed_by = forms.CharField(
        max_length=200, required=False, label="Agreed by or notified to", help_text="Give a job title, not a name."
    )


class PlanDecisionView(RecordActionView):
    page_title = "Add to the forward plan"
    form_class = PlanForm
    action = staticmethod(forward_plan_actions.plan_decision)
    validator = staticmethod(forward_plan_actions.validate_plan_entry)
    success_message = "Added to the forward plan of the {object}. It is not public until you select Give notice."


class GiveNoticeView(RecordActionView):
    page_title = "Give notice"
    form_class = NoticeForm
    action = staticmethod(forward_plan_actions.give_notice)
    validator = staticmethod(forward_plan_actions.validate_notice)
    subject = "planned"
    success_message = "Notice given: {object}."


class WithdrawPlanView(RecordActionView):
    page_title = "Withdraw entry"
    form_class = ReasonForm
    action = staticmethod(forward_plan_actions.withdraw_plan)
    validator = staticmethod(forward_plan_actions.validate_editable)
    subject = "planned"
    success_message = "Withdrawn: {object}."


class MoveDecisionView(RecordActionView):
    page_title = "Change decision dates"
    form_class = MoveForm
    action = staticmethod(forward_plan_actions.move_decision)
    validator = staticmethod(forward_plan_actions.validate_editable)
    subject = "planned"
    success_message = "Decision dates changed: {object}."


class ForwardPlanRegisterViewSet(RegisterViewSet):
    model = PlannedDecision
    name = "forward_plan_register"
    url_prefix = "governance/registers/forward-plan"
    menu_label = "Forward plan"
    section = "Planning ahead"
    intro = "Upcoming executive decisions and notices of key decisions."
    export_headings = {
        "title": "Decision",
        "body_name": "Committee or board",
        "is_key": "Key decision",
        "decide_from": "From",
        "decide_to": "To",
        "noticed_at": "Notice given",
        "urgency": "Urgency",
        "in_private": "In private",
        "state": "Status",
    }
    list_filter = ["body", "state", "is_key"]

    def is_in_use(self) -> bool:
        return selectors.is_in_use(timezone.localdate())

    def get_queryset(self, request: HttpRequest) -> QuerySet[PlannedDecision]:
        return PlannedDecision.objects.select_related("body", "decision__body", "decision__current")

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        return get_body_buttons("plan", by)


def get_tasks(officer: Officer) -> Iterator[Task]:
    """Find forward plan entries that need a notice, or whose decision date has passed."""
    planned = PlannedDecision.objects.filter(body__in=officer.clerked, state=PlannedDecision.State.PLANNED)
    for entry in planned.select_related("body"):
        if entry.last_day < officer.on:
            title = "Update the forward plan"
            context = f"Record the decision, or reschedule or withdraw the entry: {entry.title} ({entry.body})"
            yield Task(entry.last_day, title, "Update entry", entry.body, context=context, is_deadline=True)
        elif entry.noticed_at is None:
            day = forward_plan_actions.notice_due(entry)
            title = "Give notice in the forward plan"
            context = f"{entry.title} ({entry.body})"
            yield Task(day, title, "Give notice", entry.body, context=context, is_deadline=True, group=Group.URGENT)
        elif (due_on := forward_plan_actions.second_notice_due(entry)) and officer.on <= due_on:
            title = "Publish the second notice of the private meeting"
            context = f"{entry.title} ({entry.body}). Include any representations and the response to them"
            yield Task(
                due_on, title, "Publish notice", entry.body, context=context, is_deadline=True, group=Group.URGENT
            )


ACTIONS: Actions = {
    "body": {"plan": PlanDecisionView},
    "plan": {"notice": GiveNoticeView, "withdraw": WithdrawPlanView, "move": MoveDecisionView},
}

"""The screens of the work programme."""

from typing import Any

from django import forms
from django.db.models import F, QuerySet
from django.http import HttpRequest
from django.utils import timezone

from governance.core.permissions import validate_clerk
from governance.meetings.actions import work_programme
from governance.meetings.admin.forms import get_scheduled_meetings
from governance.meetings.work_programme import planned_for, previous_items
from governance.models import AgendaItem, Body, Meeting, Person, WorkItem
from governance.states import TO_COME
from governance.ui.base_forms import BaseActionForm, ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import DayInput, MeetingChoiceField, set_queryset, textarea
from governance.ui.registers import RegisterViewSet, get_body_buttons
from governance.ui.repeats import RepeatCheckForm, find_similar
from signpost.dates import format_date
from signpost.forms.choices import offer_valid_choices
from signpost.screens.action_view import Crumb


class _WorkItemForm(BaseActionForm):
    title = forms.CharField(max_length=255)
    purpose = forms.ChoiceField(choices=AgendaItem.Purpose)
    meeting = MeetingChoiceField(Meeting.objects.none(), required=False, empty_label="Not yet decided")
    wanted_by = forms.DateField(required=False, widget=DayInput(), label="Target date")
    note = forms.CharField(required=False, widget=textarea(2))


class PlanItemForm(RepeatCheckForm, _WorkItemForm):
    def configure(self, about: Any) -> None:
        set_queryset(self, "meeting", _upcoming_meetings(about))

    def find_repeat(self, values: dict[str, Any]) -> Any:
        planned = WorkItem.objects.filter(body=self.about, wanted_by=values["wanted_by"])
        return find_similar(planned, "title", values["title"])


class ListPlannedForm(BaseActionForm):
    meeting = MeetingChoiceField(Meeting.objects.none(), empty_label=None)
    recommendation = forms.CharField(required=False, widget=textarea(2), label="Recommendation")

    def configure(self, about: WorkItem) -> None:
        set_queryset(self, "meeting", _upcoming_meetings(about.body))


class WorkItemsField(forms.ModelMultipleChoiceField):
    def label_from_instance(self, planned: Any) -> str:
        wanted = f", target date {format_date(planned.wanted_by)}" if planned.wanted_by else ""
        return f"{planned} ({planned.get_purpose_display().lower()}{wanted})"


class DraftAgendaForm(BaseActionForm):
    work_items = WorkItemsField(
        WorkItem.objects.none(), label="From the work programme", widget=forms.CheckboxSelectMultiple
    )

    def configure(self, about: Meeting) -> None:
        work_items = planned_for(about)
        set_queryset(self, "work_items", work_items)
        self.fields["work_items"].initial = [
            work_item.pk for work_item in work_items if work_item.meeting_id == about.pk
        ]


class RecurringItemsForm(BaseActionForm):
    agenda_items = forms.ModelMultipleChoiceField(
        AgendaItem.objects.none(), label="Items from previous meetings", widget=forms.CheckboxSelectMultiple
    )

    def configure(self, about: Meeting) -> None:
        previous = previous_items(about)
        chosen = AgendaItem.objects.filter(pk__in=[item.pk for item in previous.items])
        set_queryset(self, "agenda_items", chosen.order_by("number", "pk"))
        self.fields["agenda_items"].initial = [item.pk for item in previous.usual]


def _upcoming_meetings(body: Any) -> Any:
    coming = Meeting.objects.filter(body=body, state__in=TO_COME, starts_at__gte=timezone.now())
    return coming.select_related("body").order_by("starts_at")


class ReferForm(BaseActionForm):
    to = forms.ModelChoiceField(Body.objects.none(), empty_label=None)
    note = forms.CharField(required=False, widget=textarea(2), label="Reason for referral")
    wanted_by = forms.DateField(required=False, widget=DayInput(), label="Needed by")

    def configure(self, about: AgendaItem) -> None:
        set_queryset(self, "to", Body.objects.all())
        offer_valid_choices(self, "to", lambda body: work_programme.validate_recipient(agenda_item=about, to=body))


class ProgrammeForm(_WorkItemForm):
    def configure(self, about: AgendaItem) -> None:
        self.fields["title"].initial = about.title
        self.fields["purpose"].initial = AgendaItem.Purpose.DISCUSS
        set_queryset(self, "meeting", get_scheduled_meetings(about.meeting.body))


class AddToAgendaView(RecordActionView):
    page_title = "Add to an agenda"
    form_class = ListPlannedForm
    action = staticmethod(work_programme.add_to_agenda)
    validator = staticmethod(work_programme.validate_add_to_agenda)
    subject = "work_item"
    success_message = "Added to the agenda: {object}."


class DropPlannedView(RecordActionView):
    page_title = "Remove from the work programme"
    form_class = ReasonForm
    action = staticmethod(work_programme.drop_planned)
    validator = staticmethod(work_programme.validate_drop)
    subject = "work_item"
    success_message = "Removed from the work programme: {object}."


class ReferItemView(RecordActionView):
    page_title = "Refer to another board"
    form_class = ReferForm
    action = staticmethod(work_programme.refer_item)
    validator = staticmethod(work_programme.validate_arising_work)
    subject = "agenda_item"
    success_message = "Referred to another board: {object}."


class AddArisingWorkView(RecordActionView):
    """Add work arising from an item to the work programme of the same body."""

    page_title = "Add to work programme"
    form_class = ProgrammeForm
    validator = staticmethod(work_programme.validate_arising_work)
    subject = "agenda_item"
    success_message = "Added to the work programme: {object}."

    def run(self, **values: Any) -> Any:
        return work_programme.plan_item(body=self.object.meeting.body, arose_from=self.object, by=self.by, **values)


class DraftAgendaView(RecordActionView):
    page_title = "Add planned items"
    form_class = DraftAgendaForm
    action = staticmethod(work_programme.draft_agenda)
    validator = staticmethod(work_programme.validate_draft_agenda)
    success_message = "Planned items added to {object}."


class CopyItemsView(RecordActionView):
    page_title = "Add recurring items"
    form_class = RecurringItemsForm
    action = staticmethod(work_programme.copy_items)
    validator = staticmethod(work_programme.validate_copy_items)
    success_message = "Recurring items added to {object}."


class PlanItemView(RecordActionView):
    page_title = "Add to the work programme"
    form_class = PlanItemForm
    action = staticmethod(work_programme.plan_item)
    validator = staticmethod(validate_clerk)
    success_message = "Added to the work programme: {object}."


class WorkProgrammeRegisterViewSet(RegisterViewSet):
    model = WorkItem
    name = "work_programme_register"
    url_prefix = "governance/registers/work-programme"
    menu_label = "Work programme"
    section = "Planning ahead"
    intro = "Items planned for future meetings."
    export_headings = {
        "title": "Item",
        "body_name": "Committee or board",
        "purpose": "Purpose",
        "wanted_by": "Target date",
        "meeting": "Meeting",
        "state": "Status",
        "note": "Note",
    }
    list_filter = ["body", "state", "purpose"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[WorkItem]:
        return WorkItem.objects.select_related("body", "meeting__body").order_by(
            "-state", F("wanted_by").asc(nulls_last=True), "pk"
        )

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        return get_body_buttons("work", by)


ACTIONS: Actions = {
    "work": {"list": AddToAgendaView, "remove": DropPlannedView},
    "item": {"refer": ReferItemView, "programme": AddArisingWorkView},
    "meeting": {"draft-agenda": DraftAgendaView, "add-recurring": CopyItemsView},
    "body": {"work": PlanItemView},
}

"""The buttons of an agenda item, and their forms."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone

from governance.decisions.actions import correct
from governance.decisions.admin.forms import MakePublicForm
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import private_session, recommendations
from governance.meetings.actions.agenda import get_default_purpose
from governance.meetings.imports import actions as meeting_imports
from governance.models import Access, AgendaItem, Meeting, Submission
from governance.rules import exempt_information
from governance.states import Outcome
from governance.ui.base_forms import ActionModelForm, BaseActionForm, BaseCorrectionForm, PrefilledForm, ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import (
    OUTCOMES,
    build_exemption_reason_field,
    build_paragraph_field,
    set_choices,
    set_queryset,
    textarea,
)
from signpost.forms.text_limits import TextLimitsMixin


class SubmissionChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, submission: Submission) -> str:
        return submission.passage.edition.title


class AgendaItemForm(TextLimitsMixin, forms.Form):
    submission = SubmissionChoiceField(
        Submission.objects.none(),
        required=False,
        label="Draft for decision",
        empty_label="None (other business)",
    )
    title = forms.CharField(max_length=255, required=False, help_text="Leave blank to use the draft’s own title.")
    recommendation = forms.CharField(
        required=False,
        widget=textarea(3),
        help_text="This prefills the resolution. Leave blank to use the lead officer’s recommendation for a draft.",
    )
    purpose = forms.TypedChoiceField(
        coerce=AgendaItem.Purpose,
        empty_value=None,
        required=False,
        help_text="Apologies, declarations of interest and minutes are standing items, which go first.",
    )
    presented_by = forms.CharField(max_length=200, required=False, help_text="Job title.")
    urgent_reason = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for urgency",
        help_text="Only needed after the agenda is published. Give the chair’s reason for accepting a late item.",
    )
    access = forms.ChoiceField(
        choices=Access,
        initial=Access.OPEN,
        label="Public or exempt",
        help_text="For a private item, add its public title and ground afterwards with “Make exempt (Part 2)”.",
        error_messages={"invalid_choice": "This board cannot exclude the public on that ground. Select another."},
    )

    def __init__(self, *args: Any, waiting: QuerySet[Submission], meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "submission", waiting)
        usual = f"{get_default_purpose(meeting, title='').label}, unless it is a standing item"
        set_choices(self, "purpose", [("", usual), *AgendaItem.Purpose.choices])
        lawful = exempt_information.available_grounds(meeting.body, timezone.localdate(meeting.starts_at))
        set_choices(self, "access", [(access.value, access.label) for access in (Access.OPEN, *lawful)])


class AmendItemForm(ActionModelForm):
    number = forms.IntegerField(
        min_value=1, required=False, label="Item number", help_text="The other items will be renumbered."
    )
    field_order = ["title", "number"]

    class Meta(ActionModelForm.Meta):
        model = AgendaItem
        fields = ["title", "recommendation", "purpose", "presented_by"]
        help_texts = {"recommendation": "What the board is asked to agree."}

    def configure(self, about: AgendaItem) -> None:
        self.initial["number"] = about.number


class PrivateForm(BaseActionForm):
    """The exemption ground and the public title of a private item."""

    access = forms.TypedChoiceField(
        coerce=Access,
        choices=[(access.value, access.label) for access in Access if access != Access.OPEN],
        label="Ground for exclusion",
    )
    exempt_paragraph = build_paragraph_field(of="item")
    public_title = forms.CharField(
        max_length=255, label="Public title", help_text="Must not reveal the exempt information."
    )
    closed_reason = build_exemption_reason_field()


class CloseItemForm(PrivateForm):
    def configure(self, about: AgendaItem) -> None:
        if about.access != Access.OPEN:
            self.initial = {**{name: getattr(about, name) for name in self.fields}, **self.initial}
        lawful = exempt_information.available_grounds(about.meeting.body, timezone.localdate(about.meeting.starts_at))
        self.fields["access"].initial = lawful[0]
        set_choices(self, "access", [(access.value, access.label) for access in lawful])
        if Access.EXEMPT not in lawful:
            del self.fields["exempt_paragraph"]
        if public := private_session.describe_remaining_public(agenda_item=about):
            self.intro = (
                f"The public can still read {' and '.join(public)}. If that must be removed, ask the monitoring "
                "officer to redact it."
            )


class SummaryForm(PrefilledForm):
    public_summary = forms.CharField(
        widget=textarea(3),
        label="Public summary",
        help_text="Say what was decided, without the exempt information (Local Government Act 1972, section 100C(2)).",
    )
    exclusion_resolution = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Resolution to exclude the press and public",
        help_text="Only for an exempt item.",
    )


class EnterOutcomeForm(BaseActionForm):
    """Record an item's outcome from signed minutes that are held in another system."""

    outcome = forms.TypedChoiceField(choices=OUTCOMES, coerce=Outcome)
    wording = forms.CharField(widget=textarea(3), label="Resolution")
    minute_number = forms.CharField(max_length=20, required=False)


class CorrectRecommendationForm(BaseCorrectionForm):
    recommendation = forms.CharField(
        widget=textarea(4), help_text="A decision that is already recorded does not change."
    )


class CorrectRecommendationView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectRecommendationForm
    action = staticmethod(recommendations.correct_recommendation)
    validator = staticmethod(recommendations.validate_recommendation_correction)
    subject = "agenda_item"
    success_message = "Correction saved."


class EnterOutcomeView(RecordActionView):
    page_title = "Record outcome"
    form_class = EnterOutcomeForm
    action = staticmethod(meeting_imports.enter_outcome)
    validator = staticmethod(meeting_imports.validate_enter_outcome)
    subject = "agenda_item"
    success_message = "Outcome recorded: {object}."


class AmendItemView(RecordActionView):
    page_title = "Edit or reorder item"
    form_class = AmendItemForm
    action = staticmethod(agenda_actions.amend_item)
    validator = staticmethod(agenda_actions.validate_item_amendment)
    subject = "agenda_item"
    success_message = "Agenda item updated."


class RemoveItemView(RecordActionView):
    page_title = "Remove from agenda"
    form_class = ReasonForm
    action = staticmethod(agenda_actions.remove_item)
    validator = staticmethod(agenda_actions.validate_item_removal)
    subject = "agenda_item"
    success_message = "Removed from the agenda: {object}."


class MakeItemPrivateView(RecordActionView):
    is_urgent = True
    page_title = "Make exempt (Part 2)"
    form_class = CloseItemForm
    action = staticmethod(private_session.make_item_private)
    validator = staticmethod(private_session.validate_private_item)
    subject = "agenda_item"
    success_message = "Moved to Part 2: {object}."


class MakeItemPublicView(RecordActionView):
    page_title = "Make public"
    form_class = MakePublicForm
    action = staticmethod(private_session.make_item_public)
    validator = staticmethod(private_session.validate_make_item_public)
    subject = "agenda_item"
    success_message = "Made public: {object}."


class SummariseItemView(RecordActionView):
    page_title = "Write public summary"
    form_class = SummaryForm
    action = staticmethod(correct.summarise_item_and_decision)
    validator = staticmethod(private_session.validate_summary)
    subject = "agenda_item"
    success_message = "Public summary saved: {object}."


class CorrectSubmissionView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectRecommendationForm
    action = staticmethod(recommendations.correct_submission)
    validator = staticmethod(recommendations.validate_submission_correction)
    success_message = "Correction saved."


ACTIONS: Actions = {
    "submission": {"correct-recommendation": CorrectSubmissionView},
    "item": {
        "correct-recommendation": CorrectRecommendationView,
        "outcome": EnterOutcomeView,
        "edit": AmendItemView,
        "remove": RemoveItemView,
        "make-exempt": MakeItemPrivateView,
        "make-public": MakeItemPublicView,
        "summarise": SummariseItemView,
    },
}

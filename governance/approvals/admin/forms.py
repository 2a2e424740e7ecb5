"""Forms for approval routes and for taking an edition through one."""

from functools import cached_property
from typing import Any

from django import forms
from django.db.models import QuerySet

from governance.coproduction import selectors as coproduction_selectors
from governance.coproduction.admin import open_comments
from governance.documents import routes as draft_routes
from governance.documents import text_diff
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.documents.admin.implication_forms import ImplicationReviewMixin
from governance.meetings import papers
from governance.meetings.admin.agenda.actions import PrivateForm
from governance.models import Edition, Meeting, Passage, Route, RouteStage, Submission
from governance.rules import approval_routes
from governance.states import Outcome
from governance.ui.base_forms import ActionModelForm, BaseActionForm, ReasonForm
from governance.ui.fields import OUTCOMES, MeetingChoiceField, set_queryset, textarea
from signpost.forms.choices import offer_valid_choices
from signpost.forms.text_limits import TextLimitsMixin

_REASON_IS_PUBLIC = "The board will see your reason. It is published unless the draft is submitted in private."


def build_recommendation_field() -> forms.CharField:
    return forms.CharField(
        required=False,
        widget=textarea(3),
        help_text="What each board is asked to agree. It appears on the agenda and is the starting point for the resolution.",
    )


class SubmitForm(DraftAttachmentsMixin, ImplicationReviewMixin):
    """The approval route and recommendation, on the "Check and submit" page."""

    route = forms.ModelChoiceField(Route.objects.none(), empty_label=None, label="Approval route")
    recommendation = build_recommendation_field()

    def __init__(self, *args: Any, edition: Edition, routes: QuerySet[Route], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["route"].initial = draft_routes.expected_route(edition)
        self.fields["recommendation"].initial = suggest_recommendation(edition)
        set_queryset(self, "route", routes)
        ask_about_groups_not_engaged(self, edition)
        self.ask_if_resubmitting(edition)
        self.ask_about_attachments(edition)


def suggest_recommendation(edition: Edition) -> str:
    """Return the recommendation from the edition's last submission, or a standard one."""
    last = Submission.objects.filter(passage__edition=edition).order_by("pk").last()
    return last.recommendation if last and last.recommendation else f"That “{edition.title}” be approved."


def ask_about_groups_not_engaged(form: forms.BaseForm, edition: Edition) -> None:
    """Add a required reason to a submit form if the draft has yet to engage some stakeholder groups."""
    if groups := coproduction_selectors.groups_not_engaged(edition):
        form.fields["engagement_reason"] = forms.CharField(
            widget=textarea(3),
            label="Reason for submitting before every group has been engaged",
            help_text=f"Not yet engaged: {'; '.join(group.name for group in groups)}. {_REASON_IS_PUBLIC}",
            error_messages={"required": "Enter the reason for submitting before these groups have been engaged."},
        )


class _AgendaChoiceField(MeetingChoiceField):
    def label_from_instance(self, meeting: Meeting) -> str:
        label = super().label_from_instance(meeting)
        return f"{label} (agenda published)" if meeting.papers_published_at else label


class SelectMeetingForm(TextLimitsMixin, forms.Form):
    """Choose the meeting that will consider an edition."""

    meeting = _AgendaChoiceField(Meeting.objects.none(), empty_label=None)

    def __init__(self, *args: Any, meetings: QuerySet[Meeting], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "meeting", meetings)
        published = [meeting for meeting in meetings if meeting.papers_published_at]
        if published:
            field = self.fields["meeting"]
            field.initial = next((meeting for meeting in meetings if meeting not in published), None)
            field.help_text = "A published agenda shows the new item at once. You then publish its papers."
        if any(map(papers.is_late, published)):
            self.fields["urgent_reason"] = forms.CharField(
                required=False,
                widget=textarea(2),
                label="Reason for urgency",
                help_text="If a published agenda’s deadline has passed, give the chair’s reason for a late item.",
            )


class _CommentWarningsForm(BaseActionForm):
    """A form that warns, above its fields, of the open comments and private answers on the draft being submitted."""

    @cached_property
    def comment_warnings(self) -> open_comments.SubmissionWarnings:
        return open_comments.get_submission_warnings(self.about, self.request)


class SubmitPrivatelyForm(DraftAttachmentsMixin, ImplicationReviewMixin, _CommentWarningsForm, PrivateForm):
    route = forms.ModelChoiceField(Route.objects.none(), empty_label=None, label="Approval route")
    recommendation = build_recommendation_field()

    field_order = ("route", "recommendation", "access", "exempt_paragraph", "public_title", "closed_reason")

    def configure(self, about: Edition) -> None:
        ask_about_groups_not_engaged(self, about)
        self.ask_if_resubmitting(about)
        self.ask_about_attachments(about)
        set_queryset(self, "route", Route.objects.order_by("name"))
        offer_valid_choices(self, "route", approval_routes.validate_route)
        self.fields["route"].initial = draft_routes.expected_route(about)
        self.fields["recommendation"].initial = suggest_recommendation(about)


class WithdrawForm(ReasonForm):
    intro = "Withdrawal is permanent. The draft’s history is kept."


class ResubmitForm(DraftAttachmentsMixin, ImplicationReviewMixin, _CommentWarningsForm, ReasonForm):
    intro = (
        "The draft returns to the board that referred it back, whose clerk must agree that the change is minor. Earlier "
        "approvals remain valid. For a material change, submit it for approval so that every board considers it again."
    )

    def configure(self, about: Edition) -> None:
        self.ask_if_resubmitting(about)
        self.ask_about_attachments(about)


class ChangeRulingForm(BaseActionForm):
    """A form that shows a resubmitted draft's changes to the clerk who decides whether they are minor or material."""

    def configure(self, about: Passage) -> None:
        submission = about.submissions.select_related("body", "pin").order_by("stage").first()
        self.difference = (
            text_diff.since_own_decision(submission.body, submission.pin) if submission and submission.pin else None
        )


class AgreeMinorForm(ChangeRulingForm):
    intro = "Earlier approvals remain valid."


class FindMaterialForm(ChangeRulingForm, ReasonForm):
    intro = "The draft restarts its approval route, and every board considers it again."


class RouteStageForm(ActionModelForm):
    accepts = forms.MultipleChoiceField(
        choices=OUTCOMES,
        widget=forms.CheckboxSelectMultiple(),
        label="Outcomes needed to proceed",
        help_text="Leave empty for a workshop, which takes no vote.",
        required=False,
    )

    class Meta(ActionModelForm.Meta):
        model = RouteStage
        fields = ["route", "number", "body", "purpose", "accepts", "notice_days", "effective_after_days", "amending"]

    def clean_accepts(self) -> list[str]:
        if self.cleaned_data.get("purpose") == RouteStage.Purpose.WORKSHOP:
            # The model needs a value, but nothing reads it for a workshop.
            return [Outcome.NOTED]
        if not self.cleaned_data["accepts"]:
            raise forms.ValidationError("Select at least one outcome.", code="required")
        return self.cleaned_data["accepts"]

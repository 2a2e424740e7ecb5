"""Forms for actions on meetings, agenda items, papers, minutes and meeting actions."""

from datetime import datetime
from typing import Any

from django import forms
from django.conf import settings
from django.utils import timezone

from governance.admin.forms.base import ActionModelForm, BaseActionForm, OptimisticLockForm, PrefilledForm, ReasonForm
from governance.admin.forms.editions import (
    ask_about_groups_not_engaged,
    build_recommendation_field,
    suggest_recommendation,
)
from governance.admin.forms.fields import (
    OUTCOMES,
    ClockInput,
    DayInput,
    DocumentField,
    MeetingChoiceField,
    build_exemption_reason_field,
    build_paragraph_field,
    selectable_people,
    set_choices,
    set_queryset,
    textarea,
)
from governance.admin.forms.hidden_content import DraftAttachmentsMixin, check_papers
from governance.admin.forms.implications import ImplicationReviewMixin
from governance.approvals import selectors as approval_selectors
from governance.exports.minutes import generate_draft
from governance.files.actions import ACCEPTED
from governance.meetings import emails
from governance.meetings.actions import minutes as minutes_actions
from governance.meetings.actions import private_session
from governance.meetings.actions.action_items import CLOSED_STATES
from governance.meetings.papers import current_papers
from governance.models import Access, AgendaItem, Body, Edition, Meeting, MeetingAction, Minutes, Person, Route, Terms
from governance.packs.file_warnings import HIDDEN_CONTENT, list_publication_warnings
from governance.rules import exempt_information
from governance.scrutiny.actions import recommendations
from governance.states import HAS_MET, MeetingState, Outcome
from signpost.hidden_content.forms import FilesCheckbox, HiddenContentMixin

PUBLIC_UNLESS_EXEMPT = "This will be public, unless the agenda item is exempt."


def build_file_field(**kwargs: Any) -> forms.FileField:
    return DocumentField(widget=forms.FileInput({"accept": ",".join(ACCEPTED)}), **kwargs)


class _PublishCheckbox(FilesCheckbox):
    """Also accepts "on", which programs written for release 3 post. The page itself never sends it."""

    def value_from_datadict(self, data: Any, files: Any, name: str) -> bool:
        return data.get(name) == "on" or super().value_from_datadict(data, files, name)


class PublishForm(HiddenContentMixin, BaseActionForm):
    short_notice_reason = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for late publication",
        help_text="Only needed if the papers are late. Give the reason agreed by the chair. It is published.",
    )
    intro_template = "governance/admin/meetings/_pack_warnings.html"
    hidden_content_widget = _PublishCheckbox
    hidden_content_advice = (
        "Replace each paper with a clean copy, or tick the box if anyone may read all of it. To change a submitted "
        "draft’s attachment, ask its lead officer."
    )

    def configure(self, about: Meeting) -> None:
        warnings = list_publication_warnings(about)
        self.pack_warnings = [(number, warning) for number, warning in warnings if warning.code != HIDDEN_CONTENT]
        unpublished = current_papers(about).unpublished()
        public = [paper for paper in unpublished if not exempt_information.is_private_paper(paper)]
        self.ask_about_hidden_content(check_papers(public))
        if about.starts_at <= timezone.now():
            return
        if not settings.CAN_SEND_EMAIL:
            self.warning = "Email is not set up on this site, so you will need to send members the papers yourself."
            return
        self.intro = "Members will be emailed a link to the papers."
        if names := ", ".join(map(str, emails.find_members_without_email(about))):
            self.warning = (
                f"These members have no email address: {names}. Add their addresses under People before you publish, "
                "or send them the papers yourself."
            )


class MeetingDateForm(BaseActionForm):
    day = forms.DateField(widget=DayInput(), label="Date")
    begins = forms.TimeField(widget=ClockInput(), label="Start time")
    place = forms.CharField(max_length=200, required=False, label="Venue", help_text="Leave blank for the same venue.")

    def configure(self, about: Meeting) -> None:
        self.initial.setdefault("begins", timezone.localtime(about.starts_at).time())

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        if "day" in values and "begins" in values:
            values["starts_at"] = timezone.make_aware(datetime.combine(values.pop("day"), values.pop("begins")))
        return values


class AmendMeetingForm(MeetingDateForm):
    """Correct a meeting's date, time or venue."""

    place = forms.CharField(max_length=200, required=False, label="Venue", help_text="A room, or how to join online.")

    def configure(self, about: Meeting) -> None:
        super().configure(about)
        self.initial = {**self.initial, "day": timezone.localdate(about.starts_at), "place": about.place}


class RescheduleForm(MeetingDateForm, ReasonForm):
    field_order = ("day", "begins", "place", "reason")


class RelistForm(BaseActionForm):
    onto = MeetingChoiceField(Meeting.objects.none(), label="Meeting", empty_label=None)

    def configure(self, about: Meeting) -> None:
        set_queryset(self, "onto", get_scheduled_meetings(about.body))


def get_scheduled_meetings(body: Body) -> Any:
    """Return the body's future meetings whose agendas are not published yet, earliest first."""
    meetings = body.meetings.filter(state=MeetingState.SCHEDULED, starts_at__gt=timezone.now())
    return meetings.select_related("body").order_by("starts_at")


class OfficialRecordForm(BaseActionForm):
    address = forms.URLField(required=False, assume_scheme="https", label="URL of the official record")
    signed = build_file_field(required=False, label="Signed minutes", help_text="You can upload a scan.")

    def configure(self, about: Meeting) -> None:
        self.initial.setdefault("address", about.official_record_url)


class PaperForm(BaseActionForm):
    title = forms.CharField(max_length=255, required=False, help_text="Leave blank to use the name of the file.")
    file = build_file_field(required=False, label="File", help_text="Leave blank if the paper is to follow.")
    is_background = forms.BooleanField(required=False, label="Background paper")


class SupplyForm(BaseActionForm):
    file = build_file_field(label="File")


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

    def clean_purpose(self) -> AgendaItem.Purpose:
        return AgendaItem.Purpose(self.cleaned_data["purpose"])


class PrivateForm(BaseActionForm):
    """The exemption ground and the public title of a private item."""

    access = forms.ChoiceField(
        choices=[(each.value, each.label) for each in Access if each != Access.OPEN], label="Ground for exclusion"
    )
    exempt_paragraph = build_paragraph_field(of="item")
    public_title = forms.CharField(
        max_length=255, label="Public title", help_text="Must not reveal the exempt information."
    )
    closed_reason = build_exemption_reason_field()

    def clean_access(self) -> Access:
        return Access(self.cleaned_data["access"])


class CloseItemForm(PrivateForm):
    def configure(self, about: AgendaItem) -> None:
        if about.access != Access.OPEN:
            self.initial = {**{name: getattr(about, name) for name in self.fields}, **self.initial}
        lawful = exempt_information.available_grounds(about.meeting.body, timezone.localdate(about.meeting.starts_at))
        self.initial.setdefault("access", lawful[0])
        if public := private_session.describe_remaining_public(agenda_item=about):
            self.intro = (
                f"The public can still read {' and '.join(public)}. If that must be removed, ask the monitoring "
                "officer to redact it."
            )


class SubmitPrivatelyForm(DraftAttachmentsMixin, ImplicationReviewMixin, PrivateForm):
    route = forms.ModelChoiceField(Route.objects.none(), empty_label=None, label="Approval route")
    recommendation = build_recommendation_field()

    field_order = ("route", "recommendation", "access", "exempt_paragraph", "public_title", "closed_reason")

    def configure(self, about: Edition) -> None:
        ask_about_groups_not_engaged(self, about)
        self.ask_if_resubmitting(about)
        self.ask_about_attachments(about)
        set_queryset(self, "route", Route.objects.order_by("name"))
        self.initial["route"] = approval_selectors.suggested_route(about)
        self.initial["recommendation"] = suggest_recommendation(about)


class SummaryForm(PrefilledForm):
    public_summary = forms.CharField(
        widget=textarea(3),
        label="Public summary",
        help_text="Leave out the exempt information (Local Government Act 1972, section 100C(2)).",
    )
    exclusion_resolution = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Resolution to exclude the press and public",
        help_text="Only for an exempt item.",
    )


class ActionForm(ActionModelForm):
    owner = forms.ModelChoiceField(selectable_people(), required=False, empty_label="Not specified")

    class Meta(ActionModelForm.Meta):
        model = MeetingAction
        fields = ["text", "owner_title", "owner", "due_on"]
        labels = {"text": "Action", "owner_title": "Responsible post"}
        help_texts = {"owner_title": "Job title or role. This is published."}


class RecommendForm(BaseActionForm):
    intro = "Send the recommendation to the executive first. Recording it here does not email it."

    to = forms.ModelChoiceField(Body.objects.none(), empty_label=None)
    text = forms.CharField(widget=textarea(3), label="Recommendation", help_text=PUBLIC_UNLESS_EXEMPT)
    received_on = forms.DateField(
        widget=DayInput(), label="Received on", help_text="A response is due within two months of this date."
    )

    def configure(self, about: AgendaItem) -> None:
        answering = Terms.objects.on(timezone.localdate()).filter(legal_kind__in=recommendations.RESPONDING_KINDS)
        set_queryset(self, "to", Body.objects.filter(terms__in=answering).distinct())


class ProgressForm(OptimisticLockForm):
    progress = forms.CharField(
        widget=textarea(2), label="Progress", error_messages={"required": "Enter a progress update."}
    )

    def current_state(self) -> str:
        return str(self.about.progress)


class AnswerRecommendationForm(PrefilledForm):
    answer = forms.CharField(widget=textarea(4), label="Response", help_text=PUBLIC_UNLESS_EXEMPT)
    answered_on = forms.DateField(widget=DayInput(), label="Date of response")

    def current_state(self) -> str:
        return str(self.about.answer)


class EnterOutcomeForm(BaseActionForm):
    """Record an item's outcome from signed minutes that are held in another system."""

    outcome = forms.ChoiceField(choices=OUTCOMES)
    wording = forms.CharField(widget=textarea(3), label="Resolution")
    minute_number = forms.CharField(max_length=20, required=False)

    def clean_outcome(self) -> Outcome:
        return Outcome(self.cleaned_data["outcome"])


class ReferForm(BaseActionForm):
    to = forms.ModelChoiceField(Body.objects.none(), empty_label=None)
    note = forms.CharField(required=False, widget=textarea(2), label="Reason for referral")
    wanted_by = forms.DateField(required=False, widget=DayInput(), label="Needed by")

    def configure(self, about: AgendaItem) -> None:
        set_queryset(self, "to", Body.objects.exclude(pk=about.meeting.body_id))


class ProgrammeForm(BaseActionForm):
    title = forms.CharField(max_length=255, label="Title")
    purpose = forms.ChoiceField(choices=AgendaItem.Purpose, initial=AgendaItem.Purpose.DISCUSS)
    meeting = MeetingChoiceField(Meeting.objects.none(), required=False, label="Meeting", empty_label="Not yet decided")
    wanted_by = forms.DateField(required=False, widget=DayInput(), label="Needed by")
    note = forms.CharField(required=False, widget=textarea(2))

    def configure(self, about: AgendaItem) -> None:
        self.initial.setdefault("title", about.title)
        set_queryset(self, "meeting", get_scheduled_meetings(about.meeting.body))

    def clean_purpose(self) -> AgendaItem.Purpose:
        return AgendaItem.Purpose(self.cleaned_data["purpose"])


class MinutesForm(OptimisticLockForm):
    text = forms.CharField(
        widget=textarea(24),
        label="Minutes",
        help_text="Prefilled from the meeting record. "
        "A line that begins with # is a heading; lines that begin with - are a list.",
    )

    def configure(self, about: Meeting) -> None:
        written = minutes_actions.latest(about)
        self.initial.setdefault("text", written.text if written else generate_draft(about))
        is_public = written is not None and not written.is_unpublished
        self.intro = (
            "The draft minutes are published, so your changes will be public as soon as you save."
            if is_public
            else "Only officers can see the draft minutes until you publish them."
        )
        if written and (private := minutes_actions.describe_newly_private(written)):
            self.intro += f" These minutes were written before {private}. Remove any exempt information."

    def current_state(self) -> str:
        written = minutes_actions.latest(self.about)
        return written.text if written else ""


class PublishMinutesForm(BaseActionForm):
    intro = "The draft minutes, and any later changes to them, will be public."


class SignedForm(BaseActionForm):
    signed = build_file_field(label="Signed minutes", help_text="You can upload a scan.")


class LaterMeetingForm(BaseActionForm):
    """Choose the later meeting that dealt with the minutes or the action."""

    at_meeting = MeetingChoiceField(Meeting.objects.none(), label="Meeting", empty_label=None)

    def configure(self, about: Any) -> None:
        body = about.meeting.body if isinstance(about, Minutes) else about.body
        held = Meeting.objects.filter(body=body, state__in=HAS_MET).select_related("body").order_by("-starts_at")
        if isinstance(about, Minutes):
            held = held.filter(starts_at__gt=about.meeting.starts_at)
        elif about.agenda_item:
            held = held.filter(starts_at__gte=about.agenda_item.meeting.starts_at)
        set_queryset(self, "at_meeting", held)


class ConfirmMinutesForm(LaterMeetingForm):
    correction = forms.CharField(
        required=False, widget=textarea(2), label="Corrections", help_text="Leave blank if there were none."
    )
    signed = build_file_field(required=False, label="Signed minutes", help_text="You can upload a scan.")


class CorrectMinutesForm(LaterMeetingForm):
    text = forms.CharField(widget=textarea(24), label="Corrected minutes")
    correction = forms.CharField(widget=textarea(2), label="Corrections")
    signed = build_file_field(required=False, label="Signed corrected minutes")

    def configure(self, about: Any) -> None:
        super().configure(about)
        self.initial.setdefault("text", about.text)


class CloseActionForm(LaterMeetingForm):
    state = forms.ChoiceField(label="Status")
    progress = forms.CharField(required=False, widget=textarea(2), label="Outcome, or reason for dropping the action")

    def configure(self, about: Any) -> None:
        super().configure(about)
        set_choices(self, "state", [(each.value, each.label) for each in MeetingAction.State if each in CLOSED_STATES])

    def clean_state(self) -> MeetingAction.State:
        return MeetingAction.State(self.cleaned_data["state"])


class HandOverForm(BaseActionForm):
    owner = forms.ModelChoiceField(
        Person.objects.none(),
        label="Current owner",
        empty_label=None,
        help_text="All their open actions will be reassigned. Your reason is recorded against each one.",
    )
    to = forms.ModelChoiceField(selectable_people(), label="New owner")
    reason = forms.CharField(widget=textarea(2), label="Reason", help_text="For example: they left on 3 May.")

    def configure(self, about: Body) -> None:
        still_open = MeetingAction.objects.filter(body=about, state=MeetingAction.State.OPEN)
        set_queryset(self, "owner", Person.objects.filter(pk__in=still_open.values("owner")))

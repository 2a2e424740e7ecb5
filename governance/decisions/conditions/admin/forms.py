"""Forms that send changes for sign-off and record whether a condition is met."""

from typing import Any, cast

from django import forms
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from governance.decisions import mandates, shortfalls
from governance.decisions.admin import resolution_wording
from governance.decisions.conditions import agenda_items, text_changes
from governance.decisions.conditions.admin.presenters import describe_signer, get_listing_url
from governance.documents import amendments, implications
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.documents.admin.implication_forms import ImplicationReviewMixin
from governance.models import AgendaItem, Condition, Decision, Meeting, Person, Pin
from governance.rules import attendance, exempt_information
from governance.states import TO_COME, Outcome
from governance.ui.base_forms import BaseActionForm, BaseCorrectionForm, correction_reason_field
from governance.ui.fields import (
    DayInput,
    DocumentField,
    MeetingChoiceField,
    build_reason_field,
    require_reason,
    set_queryset,
    textarea,
)
from signpost.dates import format_date


class AgendaItemField(forms.ModelChoiceField):
    """Labels each item with its meeting's date, since the items come from several meetings."""

    def label_from_instance(self, obj: AgendaItem) -> str:
        return f"{format_date(timezone.localdate(obj.meeting.starts_at))}: {obj}"


class SendChangesForm(DraftAttachmentsMixin, ImplicationReviewMixin, BaseActionForm):
    def configure(self, about: Decision) -> None:
        if about.pin:
            self.ask_to_review(implications.list_to_review(about.pin.edition, since=about.pin))
            self.ask_about_attachments(about.pin.edition)


class ReviewChangesForm(BaseActionForm):
    """Accept or return the changes made for a condition, as the chair or officer whom the board asked to check them."""

    intro_template = "governance/admin/decisions/conditions/_review_intro.html"
    version = forms.ModelChoiceField(Pin.objects.all(), widget=forms.HiddenInput())
    is_met = forms.TypedChoiceField(
        label="Do the changes meet the condition?",
        choices=[("yes", "Yes, accept the changes"), ("no", "No, return them to the lead officer")],
        coerce=lambda answer: answer == "yes",
        widget=forms.RadioSelect(),
        error_messages={"required": "Select yes or no."},
    )
    comment = forms.CharField(
        required=False,
        widget=textarea(3),
        help_text="If you return the changes, say what is still needed. This is published with your decision.",
    )

    def configure(self, about: Condition) -> None:
        self.sent = text_changes.get_sent_version(about)
        self.initial["version"] = self.sent
        self.difference = text_changes.compare(about.decision, self.sent)
        if self.sent and self.difference is None:
            self.warning = "The lead officer has not changed the text. If you accept it, say why."

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.sent and data.get("version") != self.sent:
            self.data = {"comment": self.data.get("comment"), "version": self.sent.pk}
            message = "The lead officer sent a newer version after you opened this page. Read it, then answer again."
            raise forms.ValidationError(message, code="newer_version_sent")
        if data.get("comment") != "" or "is_met" not in data:
            return data
        if not data["is_met"]:
            self.add_error("comment", forms.ValidationError("Enter what is still needed.", code="evidence_required"))
        elif self.sent and self.difference is None:
            message = "Enter why the condition is met although the text has not changed."
            self.add_error("comment", forms.ValidationError(message, code="unchanged_reason_required"))
        return data


class ListConditionForm(BaseActionForm):
    meeting = MeetingChoiceField(Meeting.objects.none(), empty_label=None)
    urgent_reason = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for urgency",
        help_text="If the agenda is published, give the chair’s reason for a late item.",
    )

    def configure(self, about: Condition) -> None:
        self.intro = f"Condition {about.number}: {about.text}"
        decision = about.decision
        meetings = decision.body.meetings.filter(state__in=TO_COME).order_by("starts_at")
        if decision.decided_on:
            meetings = meetings.filter(starts_at__date__gte=decision.decided_on)
        set_queryset(self, "meeting", meetings)
        if self.request:
            self.fields["meeting"].initial = self.request.GET.get("meeting")
        self.fields["meeting"].help_text = format_html(
            'If it is not listed, <a href="{}?body={}">schedule a meeting</a>. Its agenda will offer this condition.',
            reverse("governance_admin:meeting-new"),
            decision.body_id,
        )
        if not meetings:
            self.warning = f"The {decision.body} has no meeting scheduled."
        if not any(meeting.papers_published_at for meeting in meetings):
            del self.fields["urgent_reason"]


class DischargeForm(BaseActionForm):
    is_met = forms.TypedChoiceField(
        choices=[("", "Choose"), (Outcome.APPROVED, "Yes"), (Outcome.REJECTED, "No")],
        coerce=Outcome,
        label="Has the condition been met?",
    )
    wording = forms.CharField(widget=textarea(2), label="Wording of decision")
    public_wording = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Public summary of the resolution",
        help_text="Needed for a private item.",
    )
    evidence = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Evidence",
        help_text="How the condition was met or, if it was not, what is still needed. This is published, so leave out private information.",
    )
    evidence_file = DocumentField(required=False, label="Evidence file")
    unchanged_reason = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for accepting unchanged text",
        help_text="Needed if the condition is met without a change. This is published.",
    )
    decided_by = forms.ModelChoiceField(Person.objects.none(), label="Checked by")
    agenda_item = AgendaItemField(AgendaItem.objects.none(), label="Agenda item")
    decided_on = forms.DateField(widget=DayInput(), label="Date of decision")
    amended = forms.ModelChoiceField(
        Pin.objects.none(),
        required=False,
        label="Amended version",
        empty_label="None: the text does not change",
        help_text="The version that goes forward if the condition is met.",
    )
    shortfall_reason = build_reason_field(
        "Reason for late or missing papers or notice",
        when="Only needed if this was decided at a meeting whose agenda or papers were late or missing.",
    )

    def configure(self, about: Condition) -> None:
        self.intro = f"Condition {about.number}: {about.text}"
        self.suggestions = resolution_wording.for_discharge(about).add_recorded(about.discharge)
        self.suggestions.attach(self, outcome_field="is_met")
        self._configure_signer(about)
        if about.changes_text:
            self._configure_sent_version(about)
        else:
            self._configure_locked_versions(about)

    def _configure_signer(self, about: Condition) -> None:
        """Offer the body's agenda items and, if sign-off was delegated, only the people it was delegated to."""
        if about.is_external:
            for name in ("decided_by", "agenda_item", "shortfall_reason", "public_wording"):
                del self.fields[name]
            signer = describe_signer(about)
            self.fields["is_met"].help_text = f"Enter the answer from {signer}. It applies as soon as you save."
            return
        body = about.decision.body
        self._configure_items(about)
        if about.discharging == Condition.Discharging.BODY:
            del self.fields["decided_by"]
            if not self.fields["agenda_item"].initial:
                self.fields["agenda_item"].help_text = format_html(
                    'The board checks this at a meeting. If it has no item yet, <a href="{}">add it to an agenda</a>.',
                    get_listing_url(about),
                )
            return
        chairs = Person.objects.filter(appointments__body=body, appointments__post__in=mandates.CHAIRS).distinct()
        is_chair = about.discharging == Condition.Discharging.CHAIR
        set_queryset(self, "decided_by", chairs if is_chair else Person.objects.filter(pk__in=[about.discharger_id]))
        self.fields["decided_by"].required = self.fields["agenda_item"].required = False
        self.fields["agenda_item"].label = "Or the agenda item at which the board checked it"

    def _configure_items(self, about: Condition) -> None:
        """Prefill the item that the clerk came from, or else the one that is listed for the condition."""
        items = agenda_items.get_candidates(about)
        set_queryset(self, "agenda_item", items)
        was_private = about.discharge and exempt_information.was_taken_in_private(about.discharge)
        if not was_private and not any(map(exempt_information.is_private, items)):
            del self.fields["public_wording"]
        requested_id = self.request.GET.get("item") if self.request else None
        requested = next((item for item in items if str(item.pk) == requested_id), None)
        if item := requested or agenda_items.find_item(about):
            self.fields["agenda_item"].initial = item.pk
            self.fields["decided_on"].initial = attendance.day_of(item.meeting)
            self.fields["shortfall_reason"].initial = shortfalls.suggest_reason(item, shortfalls.find_for_item(item))

    def _configure_sent_version(self, about: Condition) -> None:
        """Show the version that was sent. There is a choice only if the lead officer sent more than one."""
        self.sent = text_changes.get_sent_version(about)
        versions = Pin.objects.filter(amended_under=about.decision, amends=self.sent.amends_id if self.sent else None)
        set_queryset(self, "amended", versions)
        self.fields["amended"].initial = self.sent
        if versions.count() > 1:
            cast(forms.ModelChoiceField, self.fields["amended"]).empty_label = None
            self.fields["amended"].label = "Version checked"
            self.fields["amended"].help_text = "Keep the latest, unless it was sent after the decision."
        else:
            self.fields["amended"].widget = forms.HiddenInput()
        self.difference = text_changes.compare(about.decision, self.sent)
        if self.difference is None:
            state = "sent it unchanged" if self.sent else "has not sent one yet"
            self.warning = f"This condition needs a change to the text, but the lead officer {state}."
        elif not any(text_changes.is_unchanged(about.decision, version) for version in versions):
            del self.fields["unchanged_reason"]

    def _configure_locked_versions(self, about: Condition) -> None:
        """Offer any version locked under the decision, unless it belongs to the sign-off of another condition."""
        del self.fields["unchanged_reason"]
        decision = about.decision
        newest = amendments.get_latest_decided_version(decision)
        if newest is None or not newest.amended_by.exists() or decision.conditions.filter(changes_text=True).exists():
            del self.fields["amended"]
            return
        set_queryset(self, "amended", newest.amended_by.all())
        undecided = newest.amended_by.filter(amended_under=decision, decisions=None).first()
        self.fields["amended"].initial = undecided
        self.difference = text_changes.compare(decision, undecided)

    def clean(self) -> dict[str, Any]:
        self.suggestions.check(self, outcome_field="is_met")
        if item := self.cleaned_data.get("agenda_item"):
            require_reason(self, shortfalls.find_for_item(item))
        if self.about.changes_text:
            self._check_version()
        if self.cleaned_data.get("is_met") == Outcome.REJECTED:
            # A decision publishes its version, and this one was not accepted.
            self.cleaned_data["amended"] = None
        return self.cleaned_data

    def _check_version(self) -> None:
        version = self.cleaned_data.get("amended")
        if self.sent and version is None:
            self.data = {name: self.data[name] for name in self.data} | {"amended": self.sent.pk}
            message = (
                "The lead officer sent a version after you opened this page. Make sure that whoever checks the changes has seen it, "
                "then save again."
            )
            self.add_error(None, forms.ValidationError(message, code="newer_version_sent"))
        elif (
            self.cleaned_data.get("is_met") == Outcome.APPROVED
            and text_changes.is_unchanged(self.about.decision, version)
            and not self.cleaned_data.get("unchanged_reason")
        ):
            message = "Enter why the condition is met although the text has not changed."
            self.add_error("unchanged_reason", forms.ValidationError(message, code="unchanged_reason_required"))


class RerecordDischargeForm(DischargeForm):
    """Correct an unconfirmed record of whether a condition was met, starting from what was recorded."""

    button = BaseCorrectionForm.button
    correction_reason = correction_reason_field()

    def configure(self, about: Condition) -> None:
        super().configure(about)
        recorded = about.discharge
        if recorded is None:
            return
        if recorded.agenda_item and "agenda_item" in self.fields:
            set_queryset(self, "agenda_item", AgendaItem.objects.filter(pk=recorded.agenda_item.pk))
        copied = (
            "wording",
            "public_wording",
            "decided_by",
            "agenda_item",
            "decided_on",
            "shortfall_reason",
            "unchanged_reason",
        )
        self.initial.update({name: getattr(recorded, name) for name in copied})
        self.initial.update({"is_met": recorded.outcome, "evidence": about.evidence})
        if recorded.pin or (recorded.outcome == Outcome.APPROVED and not about.changes_text):
            self.initial["amended"] = recorded.pin

    def clean(self) -> dict[str, Any]:
        super().clean()
        recorded = self.about.discharge
        evidence = self.cleaned_data.get("evidence")
        is_reversed = recorded is not None and self.cleaned_data.get("is_met", recorded.outcome) != recorded.outcome
        if is_reversed and evidence and evidence == self.about.evidence:
            message = "This was written for the opposite answer. Rewrite it to match."
            self.add_error("evidence", forms.ValidationError(message, code="wording_contradicts_outcome"))
        return self.cleaned_data

"""Forms for circulating a draft to reviewers."""

import re
from datetime import date, timedelta
from typing import Any

from django import forms
from django.core.validators import EmailValidator
from django.utils import timezone

from governance.coproduction.admin.forms import ask_who_took_part
from governance.coproduction.consultations.actions import circulations
from governance.coproduction.consultations.actions.circulations import Invitee
from governance.coproduction.consultations.admin.forms import get_drafts_led_by
from governance.coproduction.consultations.permissions import get_redacted_copies, validate_shareable
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.models import Consultation, Edition
from governance.ui.base import get_current_person
from governance.ui.base_forms import ActionModelForm, BaseActionForm, ReasonForm
from governance.ui.fields import raise_errors, set_queryset, textarea
from signpost.forms.choices import offer_valid_choices

DEFAULT_PERIOD = timedelta(weeks=2)
MAX_LINE_LENGTH = 254
_ADDRESS = re.compile(r'[^\s<>(),"]*@[^\s<>(),"]*')


class CleanedDraftMixin(BaseActionForm):
    """For a form with an `edition` field. Signpost can tell that text was taken out, but not that it was the right text."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        drafts = get_drafts_led_by(get_current_person(self.request))
        self.redacted_drafts = list(drafts.filter(pk__in=get_redacted_copies().values("edition")))
        if self.redacted_drafts:
            titles = ", ".join(f"“{draft}”" for draft in self.redacted_drafts)
            self.fields["is_cleaned"] = forms.BooleanField(
                required=False,
                label="I have taken the redacted information out of the draft",
                help_text=f"A copy of {titles} was redacted. If you do not know why, ask the monitoring officer.",
            )

    def clean(self) -> dict[str, Any]:
        super().clean()
        is_cleaned = self.cleaned_data.pop("is_cleaned", False)
        if self.cleaned_data.get("edition") in self.redacted_drafts and not is_cleaned:
            message = "Take the redacted information out of the draft, then tick this box."
            self.add_error("is_cleaned", forms.ValidationError(message, code="required"))
        return self.cleaned_data


class ReviewersField(forms.CharField):
    """Names and email addresses, one reviewer to a line or pasted from Outlook with semicolons."""

    def __init__(self) -> None:
        super().__init__(
            widget=textarea(5),
            help_text="One person or group on each line, such as “Sam Patel, sam@example.org”. Each is emailed their "
            "own link. Leave out the email address if you want to pass the link on yourself.",
        )

    def clean(self, value: Any) -> list[Invitee]:
        lines = (" ".join(line.split()) for line in re.split(r"[;\n]", super().clean(value)))
        if reviewers := [self._parse(line) for line in lines if line]:
            return reviewers
        raise forms.ValidationError(self.error_messages["required"], code="required")

    def _parse(self, line: str) -> Invitee:
        if len(line) > MAX_LINE_LENGTH or line.count("@") > 1:
            raise forms.ValidationError(f"Put each reviewer on a separate line: {line[:80]}", code="one_per_line")
        if not (match := _ADDRESS.search(line)):
            return Invitee(line)
        EmailValidator(f"Check the email address in “{line}”.".replace("%", "%%"))(match[0])
        name = line.replace(match[0], "").replace("<>", "").replace("()", "").strip(' ,:-"')
        return Invitee(name or match[0], match[0])


class CirculationForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Consultation
        fields = ["introduction", "closes_on"]
        labels = {"introduction": "Message to reviewers"}
        help_texts = {"closes_on": "The links stop working at the end of this day."}

    def clean_closes_on(self) -> date:
        closes_on: date = self.cleaned_data["closes_on"]
        raise_errors(circulations.validate_closing_date(closes_on=closes_on), code="closes_in_past")
        return closes_on


class NewCirculationForm(CleanedDraftMixin, DraftAttachmentsMixin, CirculationForm):
    intro = (
        "Reviewers get a private link to a fixed copy of the draft as it was last saved. They need no account, and "
        "cannot see each other’s comments. You can carry on editing, and submit the draft at any time."
    )
    field_order = ["edition", "reviewers"]
    edition = forms.ModelChoiceField(Edition.objects.none(), label="Draft", empty_label="Select a draft")
    reviewers = ReviewersField()

    def configure(self, about: Consultation) -> None:
        set_queryset(self, "edition", get_drafts_led_by(get_current_person(self.request)))
        offer_valid_choices(self, "edition", validate_shareable)
        self.fields["edition"].initial = self.request.GET.get("edition")
        self.suggest("closes_on", timezone.localdate() + DEFAULT_PERIOD)
        self.ask_about_selected_draft()


class AddReviewersForm(BaseActionForm):
    intro = "They will read the same version as the other reviewers. To resend a link, enter that address again."
    reviewers = ReviewersField()


class ParticipationForm(BaseActionForm):
    intro = "Reviewers’ names and comments stay private."

    def configure(self, about: Consultation) -> None:
        ask_who_took_part(self, about)


class EndForm(ParticipationForm, ReasonForm):
    intro = "Every link will stop working. You will still have the comments. You cannot undo this."


class RevokeForm(BaseActionForm):
    intro = "This link will stop working. You will still have the comments that were sent with it."

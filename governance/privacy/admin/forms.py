"""Forms for subject access searches, erasure, disposal and legal holds."""

from collections.abc import Sequence
from itertools import groupby
from typing import Any

from django import forms
from django.db.models import Model
from django.urls import reverse
from django.utils.html import format_html, strip_tags
from django.utils.text import Truncator

from governance.core.ledger.serializers import subject_of
from governance.core.redaction.actions import column_label
from governance.models import Body, Edition, ErasureRequest, KeptFile, Pin, PinnedFile, RetentionRule
from governance.models.hiding.columns import text_columns
from governance.models.hiding.hidden import withheld_parts
from governance.privacy.actions.erase import MENTIONS_CHANGED
from governance.privacy.erasure import blockers as erasure_blockers
from governance.privacy.erasure import plan as erasure_plan
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.mentions import MIN_NAME_LENGTH, Mention, merge_mentions
from governance.privacy.erasure.scope import ErasureTarget
from governance.privacy.retention import DueForDisposal
from governance.ui.base_forms import BaseActionForm, ReasonForm
from governance.ui.fields import DayInput, set_choices, textarea
from signpost.forms.text_limits import TextLimitsMixin


class SubjectAccessForm(forms.Form):
    name = forms.CharField(
        min_length=MIN_NAME_LENGTH, max_length=200, help_text="A person’s name, or a phrase from the request."
    )
    body = forms.ModelChoiceField(Body.objects.all(), required=False, label="Committee or board", empty_label="All")
    since = forms.DateField(required=False, widget=DayInput(), label="Recorded from")
    until = forms.DateField(required=False, widget=DayInput(), label="Recorded to")


def build_basis_field(**options: Any) -> forms.ChoiceField:
    choices = [choice for choice in ErasureRequest.Basis.choices if choice[0] != ErasureRequest.Basis.RETENTION]
    return forms.ChoiceField(choices=choices, **options)


def build_reason_field(**options: Any) -> forms.CharField:
    help_text = "The reason is retained, so do not repeat the data to be erased."
    return forms.CharField(widget=textarea(3), help_text=help_text, **options)


class EraseForm(BaseActionForm):
    part = forms.ChoiceField(
        required=False, label="Field", help_text="Copies of this text in other records will also be erased."
    )
    basis = build_basis_field()
    reason = build_reason_field()

    def configure(self, about: Any) -> None:
        filled = [
            column
            for column in text_columns(type(about))
            if getattr(about, column) and about._meta.get_field(column).editable
        ]
        set_choices(self, "part", [("", "All text"), *((column, column_label(about, column)) for column in filled)])
        self.fields["part"].initial = min(withheld_parts().get(subject_of(about), {}), default="")
        self.mentions = erasure_plan.find_person_mentions(about)
        if self.mentions:
            help_text = "Tick each mention that means this person. Afterwards, search for the name outside governance."
            self.fields["mentions"] = MentionsField(self.mentions, required=False, help_text=help_text)
            self.fields["others_stay"] = forms.BooleanField(
                required=False,
                label="Leave the mentions that I have not ticked",
                help_text="The public will be able to read any that this person’s redaction hides now.",
            )
            self.order_fields(["part", "mentions", "others_stay"])

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        may_leave = values.pop("others_stay", False)
        if len(values.get("mentions", ())) < len(self.mentions) and not may_leave:
            message = "Tick the other mentions, or tick this box to leave them."
            self.add_error("others_stay", forms.ValidationError(message, code="mentions_left"))
        return values


class ApproveErasureForm(BaseActionForm):
    leave = forms.MultipleChoiceField(
        required=False,
        widget=forms.CheckboxSelectMultiple,
        label="Records to leave unchanged",
        help_text="These versions and copies will be erased too. Tick any that do not hold the information.",
    )
    checked = forms.BooleanField(
        help_text="Erasure cannot be undone. Only the hash, date and record type are retained."
    )

    def configure(self, about: ErasureRequest) -> None:
        self._offer_mentions(about)
        what = "each mention" if about.is_for_name else f"{about.subject}, {about.part or 'all text'}"
        checked = self.fields["checked"]
        checked.label = f"I have checked {what}. {about.get_basis_display()}: {about.reason}"
        row = erasure_scope.row_of(about.subject)
        if row is None:
            checked.help_text = "Erasure cannot be undone. Only the highlighted words that are ticked will change."
        else:
            checked.help_text = format_html("{}. {}", _record_link(row), checked.help_text)
        if row and erasure_scope.is_copy_of_current_draft(row):
            checked.help_text = format_html(
                "{} The draft’s history will lose the versions saved before this copy, and later ones with the removed text.",
                checked.help_text,
            )
        targets, files = erasure_plan.preview_erasure(about, row) if row else ([], [])
        self._offer_to_leave(about, targets)
        self._describe_losses(erasure_plan.list_other_rows(row, targets, files))

    def _offer_mentions(self, about: ErasureRequest) -> None:
        ticked, others = erasure_plan.review_mentions(about)
        for mention in others:
            mention.advice = "The first officer did not tick this, so it stays."
        if ticked or others:
            self.fields["mentions"] = MentionsField(
                merge_mentions([*ticked, *others]),
                required=False,
                initial=[mention.key for mention in ticked],
                help_text="Untick any that mean someone else. If one that should go is not ticked, refuse the request.",
            )
            self.order_fields(["mentions"])

    def _describe_losses(self, others: list[Model]) -> None:
        checked = self.fields["checked"]
        if others:
            named = "; ".join(f"{record} ({subject_of(record)})" for record in others)
            checked.help_text = format_html("{} The same text will be erased from: {}.", checked.help_text, named)
        if files := [record for record in others if isinstance(record, KeptFile | PinnedFile)]:
            checked.help_text = format_html(
                "{} These files will be deleted: {}.", checked.help_text, "; ".join(map(str, files))
            )
        if needed := [
            record
            for record in others
            if isinstance(record, Edition | Pin) and erasure_blockers.still_needed_errors(record)
        ]:
            checked.help_text = format_html(
                "{} These drafts or documents are still in use and will permanently lose their title or other text: {}. To avoid "
                "this, refuse the request and leave the text redacted, or ask for only another field to be erased.",
                checked.help_text,
                "; ".join(f"“{record}”" for record in needed),
            )

    def _offer_to_leave(self, about: ErasureRequest, targets: list[ErasureTarget]) -> None:
        words: dict[Model, list[str]] = {}
        for target in targets:
            if target.subject != about.subject:
                words.setdefault(target.row, []).extend(erasure_scope.get_words_to_erase_elsewhere(target))
        choices = []
        for row, texts in words.items():
            quote = Truncator(strip_tags(" … ".join(dict.fromkeys(texts)))).words(80)
            choices.append((subject_of(row), format_html("{} ({}): {}", _record_link(row), subject_of(row), quote)))
        if choices and about.basis != ErasureRequest.Basis.RETENTION:
            set_choices(self, "leave", choices)
        else:
            del self.fields["leave"]


def _record_link(row: Model) -> str:
    """Return a link that opens the record in another tab."""
    url = reverse("governance_admin:record", args=subject_of(row).split(":"))
    return format_html('<a href="{}" target="_blank">Open {} in another tab</a>', url, row)


class NoteForm(BaseActionForm):
    note = forms.CharField(
        widget=textarea(3),
        label="Rectification note",
        help_text="Say what is inaccurate and give the correct facts. The note is published beside the unchanged record, so avoid names.",
    )
    asked_on = forms.DateField(widget=DayInput(), label="Date requested")


def build_review_date_field() -> forms.DateField:
    return forms.DateField(
        required=False,
        widget=DayInput(),
        label="Review date",
        help_text="The hold will appear in My tasks on this date. It continues until it is lifted.",
    )


class HoldForm(BaseActionForm):
    reason = forms.CharField(
        widget=textarea(3), help_text="For example, an inquiry, a legal claim or an open information request."
    )
    until = build_review_date_field()


class ExtendHoldForm(ReasonForm):
    until = build_review_date_field()


class RuleForm(BaseActionForm):
    months = forms.IntegerField(
        required=False,
        min_value=1,
        max_value=1200,
        label="Retention period (months)",
        help_text="Leave blank to retain permanently.",
    )
    authority = forms.CharField(
        max_length=200, label="Authority", help_text="The legislation or your retention schedule."
    )
    reason = forms.CharField(widget=textarea(2), label="Reason for the change")

    def configure(self, about: RetentionRule) -> None:
        self.initial = {"months": about.months, "authority": about.authority, **self.initial}


class DisposalBatchForm(TextLimitsMixin, forms.Form):
    """Select records that are due for disposal, and give a reason."""

    rows = forms.MultipleChoiceField(label="", widget=forms.CheckboxSelectMultiple, required=False)
    every = forms.BooleanField(required=False)
    reason = forms.CharField(widget=textarea(2), help_text="The reason is retained, so do not include names.")

    def __init__(self, *args: Any, due: list[DueForDisposal], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.due = {subject_of(line.row): line for line in due if not line.kept_because and not line.waits}
        set_choices(self, "rows", [(subject, str(line.row)) for subject, line in self.due.items()])

    def chosen(self) -> list[Any]:
        chosen = self.due if self.cleaned_data["every"] else self.cleaned_data["rows"]
        return [self.due[subject].row for subject in chosen]


class _MentionsWidget(forms.CheckboxSelectMultiple):
    template_name = "governance/admin/privacy/_mentions.html"
    mentions: Sequence[Mention] = ()

    def get_context(self, name: str, value: Any, attrs: dict[str, Any] | None) -> dict[str, Any]:
        records = [(record, list(group)) for record, group in groupby(self.mentions, lambda mention: mention.record)]
        return {"name": name, "ticked": set(value or ()), "records": records}


class MentionsField(forms.MultipleChoiceField):
    """Its value is the keys of the ticked mentions."""

    widget = _MentionsWidget
    default_error_messages = {"required": "Tick the mentions to erase.", "invalid_choice": str(MENTIONS_CHANGED)}

    def __init__(self, mentions: Sequence[Mention], **options: Any) -> None:
        options.setdefault("label", "Mentions to erase")
        super().__init__(choices=[(mention.key, "") for mention in mentions if not mention.advice], **options)
        self.widget.mentions = mentions

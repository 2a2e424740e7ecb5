"""The screens that redact a record and lift a redaction, and the register of redactions."""

import html
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django import forms
from django.apps import apps
from django.db.models import Model, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import Truncator

from governance.core.ledger.serializers import subject_of
from governance.core.redaction import actions
from governance.core.redaction import actions as redaction_actions
from governance.core.redaction.actions import column_label, list_column_choices, row_of, validate_monitoring_officer
from governance.exceptions import ActionError
from governance.models import Edition, Membership, Person, Pin, Withholding
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS, SLUG_COLUMN
from governance.models.hiding.hidden import build_short_matchers, scopes, withheld_parts
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.matching import TextMatcher, split_paragraphs
from governance.models.hiding.related_rows import repeat_scopes
from governance.ui.base import read_only_view, render_admin
from governance.ui.base_forms import BaseActionForm, ReasonForm
from governance.ui.buttons import registry as action_registry
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.buttons.registry import MODELS
from governance.ui.fields import set_choices, textarea
from governance.ui.record_urls import get_detail_url
from governance.ui.registers import RegisterViewSet
from signpost.database.erasure import ERASED
from signpost.screens.action_view import Crumb

# The characters shown before a word in another record.
_CONTEXT_LENGTH = 60


@dataclass(frozen=True, slots=True)
class Mention:
    """A field of another record that contains the word."""

    row: Model
    column: str
    matcher: TextMatcher

    @property
    def key(self) -> str:
        return f"{subject_of(self.row)}:{self.column}"


def find_mentions(row: Model) -> list[Mention]:
    """Return the public fields that redacting the row would hide its text in, if that text were longer.

    A short word such as "Hope" may be an ordinary word or someone else's name there, so the monitoring officer decides.
    """
    matchers = _build_readable_matchers(row)
    if not matchers:
        return []
    subject = subject_of(row)
    is_name = isinstance(row, Membership)
    within = scopes([subject])[subject]
    hidden = withheld_parts()
    mentions = []
    for mention in _iter_matches(matchers):
        other = subject_of(mention.row)
        if {"", mention.column} & hidden.get(other, {}).keys():
            continue
        other_scopes = repeat_scopes(other)
        is_copy = mention.matcher.within & other_scopes
        if not is_copy and (is_name or within & other_scopes):
            mentions.append(mention)
    return mentions


def _build_readable_matchers(row: Model) -> list[TextMatcher]:
    """Leave out any word that the current user cannot read in the row, because the matches would reveal it."""
    columns = PUBLIC_TEXT_COLUMNS.get(str(row._meta.model_name), ())
    readable = [row.person.name] if isinstance(row, Membership) else [getattr(row, column) for column in columns]
    matchers = build_short_matchers(subject_of(row), dict.fromkeys(columns or [""], ERASED))
    return [matcher for matcher in matchers if any(map(matcher.is_in, readable))]


def _iter_matches(matchers: list[TextMatcher]) -> Iterator[Mention]:
    for kind, columns in PUBLIC_TEXT_COLUMNS.items():
        for row in apps.get_model("governance", kind)._default_manager.order_by("pk").iterator():
            for column in columns:
                text = getattr(row, column)
                found = [matcher for matcher in matchers if matcher.is_in(text)]
                if found and column != SLUG_COLUMN:
                    yield Mention(row, column, found[0])


class ReferenceForm(forms.Form):
    """Identify a record by its ledger reference."""

    reference = forms.CharField(
        max_length=100,
        help_text="The reference shown on the record’s page, for example decision:7, paper:12, minutes:3, keptfile:5 or membership:4.",
    )

    def clean_reference(self) -> str:
        reference = self.cleaned_data["reference"].strip().lower()
        try:
            row_of(reference)
        except ActionError as error:
            raise forms.ValidationError(
                [forms.ValidationError(reason, code="invalid_reference") for reason in error.reasons]
            ) from error
        return reference


class WithholdForm(BaseActionForm):
    part = forms.ChoiceField(
        required=False,
        label="Field",
        help_text="It will be hidden in every version of the record. The hash remains in the audit trail.",
    )
    keep_current = forms.BooleanField(required=False, label="Leave the corrected version public")
    also = forms.MultipleChoiceField(
        required=False,
        widget=forms.CheckboxSelectMultiple,
        label="Other records with the same word",
        help_text="A short word is hidden in this record and its copies. In these records it may be an ordinary word, "
        "or mean someone else. Tick any that should be redacted too. The whole of each ticked field will be hidden.",
    )
    ground = forms.ChoiceField(choices=Withholding.Ground)
    note = forms.CharField(required=False, widget=textarea(2), help_text="Not shown to the public.")

    def configure(self, about: Any) -> None:
        set_choices(self, "part", [("", "Whole record"), *list_column_choices(about)])
        self.mentions = {mention.key: mention for mention in find_mentions(about)}
        if self.mentions:
            set_choices(self, "also", [(key, _describe_mention(mention)) for key, mention in self.mentions.items()])
        else:
            del self.fields["also"]
        if current := redaction_actions.find_current_version(about):
            self.fields["keep_current"].help_text = format_html(
                'Read <a href="{}">the corrected version</a> first. Tick this if the information is not in it. Otherwise it will be hidden too.',
                get_detail_url(row_of(current)),
            )
        else:
            del self.fields["keep_current"]
        if isinstance(about, Pin):  # decisions take their headings from its title
            self.fields["part"].initial = "html"
        if isinstance(about, Edition | Pin) and not current:
            self.intro = (
                "Redacting the text hides all of it, and it cannot be erased until it is replaced or withdrawn. "
                "To remove only a name from an approved text, ask the lead officer to take it out with a correction. "
                "Then find the earlier version with Subject access search, and redact that."
            )
        if submission := getattr(about, "submission", None):
            edition = submission.passage.edition
            self.intro = (
                f"This will not redact the title of the document: “{edition.title}”. To hide the title, "
                f"redact edition:{edition.pk} too."
            )

    def clean_also(self) -> list[tuple[Model, str]]:
        return [(self.mentions[key].row, self.mentions[key].column) for key in self.cleaned_data["also"]]


def _describe_mention(mention: Mention) -> str:
    row = mention.row
    text = " ".join(split_paragraphs(getattr(row, mention.column)))
    match = re.search(rf"\b{re.escape(mention.matcher.said)}\b", text, re.IGNORECASE)
    start = max(0, match.start() - _CONTEXT_LENGTH) if match else 0
    excerpt = Truncator(text[start:]).chars(2 * _CONTEXT_LENGTH)
    return format_html(
        '{} of <a href="{}" target="_blank">{} {}</a>: “{}{}”',
        column_label(row, mention.column),
        get_detail_url(row),
        row._meta.verbose_name,
        row.pk,
        "…" if start else "",
        html.unescape(excerpt),
    )


class LiftForm(ReasonForm):
    def configure(self, about: Withholding) -> None:
        if (copies := len(redaction_actions.linked_redactions(about))) > 1:
            self.intro = f"The redaction will be lifted on all {copies} agendas or versions that have it."


@read_only_view
def withhold(request: HttpRequest) -> HttpResponse:
    """Ask for a record's reference and redirect to its redaction form."""
    reference_form = ReferenceForm(request.GET or None)
    if reference_form.is_valid():
        row = actions.row_of(reference_form.cleaned_data["reference"])
        return redirect(reverse("governance_admin:act", args=[action_registry.get_kind(row), row.pk, "withhold"]))
    crumb = ("Redactions", reverse("redactions_register:index"))
    return render_admin(
        request, "governance/admin/redaction/withhold.html", "Redact a record", crumb, form=reference_form
    )


class RedactView(RecordActionView):
    is_urgent = True
    page_title = "Redact from public view"
    form_class = WithholdForm
    action = staticmethod(redaction_actions.withhold)
    validator = staticmethod(redaction_actions.validate_withholding)
    subject = "subject"
    success_message = (
        "Redacted from public view. If a board report on an agenda quotes this, it is withheld too. "
        "Ask the clerk to replace it."
    )

    def is_listed(self) -> bool:
        return self.by is not None and not redaction_actions.validate_monitoring_officer(self.by)


class LiftRedactionView(RecordActionView):
    page_title = "Lift redaction"
    form_class = LiftForm
    action = staticmethod(redaction_actions.lift)
    validator = staticmethod(redaction_actions.validate_lift)
    success_message = "Redaction lifted."


ACTIONS: Actions = {"withholding": {"lift": LiftRedactionView}}
# Actions for every record that the public can read.
COMMON_ACTIONS: Actions = {
    kind: {"withhold": RedactView} for kind, model in MODELS.items() if KINDS[str(model._meta.model_name)].is_redactable
}


class RedactionRegisterViewSet(RegisterViewSet):
    model = Withholding
    name = "redactions_register"
    url_prefix = "governance/registers/withheld"
    menu_label = "Redactions"
    intro = "Content removed from public view, with the grounds."
    export_headings = {
        "subject": "Record",
        "part": "Field",
        "ground": "Ground",
        "withheld_at": "Date redacted",
        "withheld_by": "Redacted by",
        "lifted_at": "Date lifted",
    }
    list_filter = ["ground"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Withholding]:
        return Withholding.objects.select_related("withheld_by")

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        if validate_monitoring_officer(by):
            return []
        return [("Redact a record", reverse("governance_admin:withhold"))]

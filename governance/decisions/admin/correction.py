"""The screen behind a decision's one Correct button."""

from copy import deepcopy
from dataclasses import replace
from functools import cached_property
from typing import Any

from django import forms
from django.utils import timezone

from governance.approvals.actions import historic
from governance.decisions import attendance_changes, selectors, shortfalls, sign_off
from governance.decisions.actions import correct, recount
from governance.decisions.admin import resolution_wording
from governance.decisions.admin.decision_forms import (
    ConditionFormSet,
    ConditionsMixin,
    DecisionForm,
    FormalitiesForm,
    VotesForm,
    get_conditions_initial,
)
from governance.decisions.admin.external import build_publication_field
from governance.decisions.admin.forms import BetweenMeetingsForm, QueriesMixin
from governance.decisions.conditions.actions import discharge
from governance.decisions.conditions.admin.forms import RerecordDischargeForm
from governance.models import Basis, Condition, Decision, PlannedDecision
from governance.rules import approval_routes, attendance, effective_dates, exempt_information, resolutions
from governance.rules.types import NewCondition, Resolution, pop_fields
from governance.states import CONDITIONAL, RESOLVABLE, ConditionState, Outcome
from governance.ui.base_forms import OLD_WORDING_STAYS, BaseActionForm, BaseCorrectionForm, Fold
from governance.ui.buttons.base import RecordActionView
from governance.ui.fields import OUTCOMES, DayInput, set_choices, set_queryset, textarea
from governance.ui.record_urls import get_detail_url

_VOTE_FIELDS = ("votes_for", "votes_against", "abstentions")
_RECORDING_FIELDS = DecisionForm.base_fields | VotesForm.base_fields | FormalitiesForm.base_fields
_RECORDING_FIELDS["decided_on"] = BetweenMeetingsForm.base_fields["decided_on"]
# The fields in the form's collapsed sections. They can change until the decision is confirmed.
SECTIONS = {
    "Subject and decision-maker": ("title", "basis", "decided_by", "authorised_by", "clause"),
    "Voting": tuple(VotesForm.base_fields),
    "Executive decision": tuple(FormalitiesForm.base_fields),
    "Public or exempt": ("access", "exempt_paragraph", "closed_reason", "public_title", "public_wording"),
    "Delegated authority": ("delegates", "delegates_until"),
    "Earlier decision": ("kind", "concerns"),
    "Alternatives and other details": ("alternatives", "minute_number", "effective_on", "amended", "shortfall_reason"),
}
_MISTAKE = Outcome.ENTERED_BY_MISTAKE
_REASON_IS_SHOWN = "For “Entered by mistake”, your reason is published, so leave out private information."


class CorrectDecisionForm(QueriesMixin, ConditionsMixin, BaseCorrectionForm):
    """Correct a decision, starting from its recorded outcome, wording, conditions and other details."""

    intro_template = "governance/admin/decisions/_correction_intro.html"

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if _MISTAKE in self.outcomes:
            self.fields["outcome"].help_text = f"If the decision was never taken, choose “{_MISTAKE.label}”."
            self.fields["reason"].help_text = f"{_REASON_IS_SHOWN} {OLD_WORDING_STAYS}"

    def configure(self, about: Decision) -> None:
        self.recorded = correct.get_resolution(about)
        # Giving a voided decision an outcome reinstates it, so start from its original values.
        self.source = correct.get_unvoided(about)
        for name in _list_field_names(about):
            self.fields[name] = deepcopy(_RECORDING_FIELDS[name])
            self.initial[name] = getattr(self.source, name, None)
        self.initial["outcome"] = about.outcome
        if about.agenda_item and "public_wording" in self.fields and sign_off.lacks_public_summary(about):
            # Only for display, so that accepting the suggestion counts as a change.
            shown = self.source.public_wording if self.is_bound else about.agenda_item.public_summary
            self.suggest("public_wording", shown)
        self.fields["reasons"].label = "Reasons for the decision"
        self.fields["reasons"].help_text = "These are part of the decision. Remove any that no longer fit the outcome."
        self.outcomes = correct.list_outcomes(about)
        set_choices(self, "outcome", [(outcome.value, _get_label(about, outcome)) for outcome in self.outcomes])
        if "planned" in self.fields:
            set_queryset(self, "planned", about.body.planned_decisions.filter(state=PlannedDecision.State.PLANNED))
        if about.is_external:
            self._add_external_fields(about)
        self.folded: set[str] = set()
        if correct.is_replaceable(about):
            self._add_details()
        self.suggestions = _get_suggestions(self.source)
        self.suggestions.attach(self)
        self.conditions = ConditionFormSet(
            self.data,
            prefix="condition",
            more=3 if CONDITIONAL.intersection(self.outcomes) else 0,
            initial=get_conditions_initial(self.source),
            form_kwargs={"has_text": about.submission_id is not None},
        )
        for row, condition in zip(self.conditions.initial_forms, about.conditions.all(), strict=False):
            if condition.state == ConditionState.MET:
                row.ask_if_still_met(condition)

    def _add_details(self) -> None:
        for name, field in _build_detail_fields(self.about).items():
            if name in self.fields:
                continue
            self.initial[name] = _get_recorded_value(name, self.source, self.recorded)
            # A field missing from the POST keeps its recorded value. An unticked checkbox is missing too, so a hidden
            # input shows that it was on the page.
            field.show_hidden_initial = isinstance(field, forms.BooleanField)
            if not self.is_bound or name in self.data or self.add_initial_prefix(name) in self.data:
                self.fields[name] = field
                self.folded.add(name)

    def _add_external_fields(self, about: Decision) -> None:
        if about.submission_id is None and about.agenda_item_id:
            self.fields["title"] = forms.CharField(max_length=255)
            self.initial["title"] = about.title
        if notice := effective_dates.get_notice(about):
            self.fields["published_on"] = build_publication_field(required=True)
            self.initial["published_on"] = timezone.localdate(notice.published_at)

    def visible_fields(self) -> list[forms.BoundField]:
        return [field for field in super().visible_fields() if field.name not in self.folded]

    @property
    def folds(self) -> list[Fold]:
        to_show = set(self.errors)
        if self.is_bound:
            to_show.update(self.changed_data)
        if self.recorded.votes.votes_for is not None or self.recorded.votes.mover:
            to_show.add("votes_for")  # The votes have to agree with the outcome and the attendance.
        if self.rescinds_corrected:
            to_show.add("concerns")
        folds = []
        for title, names in SECTIONS.items():
            if shown := [self[name] for name in names if name in self.folded]:
                folds.append(Fold(title, shown, is_open=not to_show.isdisjoint(names)))
        return folds

    @cached_property
    def attendance_change(self) -> str:
        return attendance_changes.describe(self.about)

    @property
    def rescinds_corrected(self) -> bool:
        return "concerns" in self.folded and self.initial["concerns"] != self.recorded.concerns

    @cached_property
    def warning(self) -> str:
        sentences = []
        if self.attendance_change:
            sentences.append(self.attendance_change)
            sentences += recount.validate_still_holds(self.about, self.about.agenda_item)
        if self.rescinds_corrected:
            sentences.append("The decision that this rescinds has been corrected. Save to refer to the new record.")
        if self.about.is_mistake:
            sentences.append("This decision is marked as entered by mistake. To reinstate it, choose its outcome.")
        if selectors.is_redacted(self.source):
            sentences.append("Remove any text that has been withheld from this record before you save.")
        return " ".join(sentences)

    @property
    def is_mistake(self) -> bool:
        return self["outcome"].value() == _MISTAKE

    def has_correction(self) -> bool:
        if self.is_mistake:
            return "outcome" in self.changed_data
        if self.attendance_change or self.rescinds_corrected or self._have_shortfalls_changed():
            return True
        return super().has_correction() or self._have_conditions_changed()

    def clean(self) -> dict[str, Any]:
        if self.is_mistake:
            return self._clean_mistake()
        super().clean()
        self.suggestions.check(self)
        resolution_wording.check_public_summary(self, self.source)
        data = self.cleaned_data
        if "carried" in data:
            is_consensus = data.pop("carried") == VotesForm.CONSENSUS
            data["by_consensus"] = is_consensus or None
        planned = data.get("planned")
        if planned and planned.is_key and "planned" in self.changed_data:
            data["is_key"] = True
        data["votes"] = _move_into(self.recorded.votes, data)
        data["formalities"] = _move_into(self.recorded.formalities, data)
        data["mandate"] = _move_into(correct.get_mandate(self.source), data)
        data["privacy"] = _move_into(correct.get_privacy(self.about), data)
        return data

    def _clean_mistake(self) -> dict[str, Any]:
        """Ignore the conditions and every field but the outcome and reason, since the page hides them."""
        BaseCorrectionForm.clean(self)
        for name in self.fields.keys() - {"outcome", "reason"}:
            self.errors.pop(name, None)
            self.cleaned_data.pop(name, None)
        return self.cleaned_data

    def clean_kind(self) -> Decision.Kind:
        return Decision.Kind(self.cleaned_data["kind"] or self.recorded.kind)

    def clean_casting_vote(self) -> bool | None:
        return self.cleaned_data["casting_vote"] or None

    def _have_shortfalls_changed(self) -> bool:
        decision = self.about
        if not correct.is_replaceable(decision):
            return False
        if decision.agenda_item:
            found = shortfalls.find_for_item(decision.agenda_item)
        else:
            found = shortfalls.find_missing_implications(decision.submission)
        return bool(found != decision.shortfalls)

    def _have_conditions_changed(self) -> bool:
        return self.conditions.is_bound and self.conditions.has_changed()

    def list_conditions(self) -> list[NewCondition]:
        """Drop the recorded conditions if the outcome can have none, and any whose text has been cleared."""
        rows = [row for row in self.conditions.extra_forms if not row.is_empty]
        if self.cleaned_data.get("outcome") in CONDITIONAL:
            kept = [row for row in self.conditions.initial_forms if row.cleaned_data["text"]]
            rows = kept + rows
        return [row.condition for row in rows]


class CorrectImportedDecisionForm(BaseCorrectionForm):
    title = forms.CharField(max_length=255, label="Title")
    outcome = forms.TypedChoiceField(choices=OUTCOMES, coerce=Outcome)
    wording = forms.CharField(
        required=False,
        widget=textarea(4),
        label="Wording of decision",
        help_text="Copy it from the source, with any conditions.",
    )
    decided_on = forms.DateField(required=False, widget=DayInput(), label="Date of decision")
    date_stated = forms.CharField(
        max_length=50, required=False, label="Or the date as given in the source", help_text="For example: June 2024."
    )
    minute_number = forms.CharField(max_length=20, required=False, label="Minute number")
    source = forms.CharField(max_length=300, help_text="The title or URL of the source document.")


class CorrectTextCorrectionForm(BaseCorrectionForm):
    """Take back an unconfirmed correction of an approved text that is stored as a decision."""

    intro = f"To change this correction, mark it as entered by mistake, and the lead officer can send it again. {_REASON_IS_SHOWN}"
    outcome = forms.ChoiceField(choices=[("", "Choose"), (_MISTAKE.value, _MISTAKE.label)])


class CorrectDecisionView(RecordActionView):
    """An imported decision and a condition's unconfirmed sign-off are corrected on the fields that they came from."""

    page_title = "Correct"
    button = BaseCorrectionForm.button
    success_message = "Correction saved."

    @cached_property
    def condition(self) -> Condition | None:
        """The condition that the decision signs off, until that is confirmed."""
        if self.object.kind != Decision.Kind.DISCHARGE or self.object.is_settled:
            return None
        return Condition.objects.filter(discharge=self.object).first()

    def get_page_title(self) -> str:
        return "Correct decision"

    def get_blocking_errors(self) -> list[str]:
        if self.condition:
            return discharge.validate_rerecord_discharge(condition=self.condition, by=self.by)
        if self.object.basis == Basis.IMPORTED:
            return historic.validate_correct_imported_decision(decision=self.object, by=self.by)
        return correct.validate_correct_decision(decision=self.object, by=self.by)

    def get_form_class(self) -> type[BaseActionForm]:
        if self.condition:
            return RerecordDischargeForm
        if self.object.basis == Basis.IMPORTED:
            return CorrectImportedDecisionForm
        return CorrectTextCorrectionForm if self.object.is_text_correction else CorrectDecisionForm

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"about": self.condition or self.object}

    def get_also_shown(self) -> dict[str, Any]:
        """These can change without a new entry for the decision, and they alter what a correction does."""
        return {
            "date of decision": self.object.decided_on,
            "confirmation": self.object.is_settled,
            "conditions": self.condition or self.object.conditions.all(),
        }

    def run(self, **values: Any) -> Decision:
        if self.condition:
            outcome = values.pop("is_met")
            return discharge.rerecord_discharge(condition=self.condition, outcome=outcome, by=self.by, **values)
        if self.object.basis == Basis.IMPORTED:
            return historic.correct_imported_decision(decision=self.object, by=self.by, **values)
        return correct.correct_decision(decision=self.object, by=self.by, **values)

    def get_success_url(self) -> str:
        return get_detail_url(self.result)


def _move_into(part: Any, data: dict[str, Any]) -> Any:
    """Return a copy of the dataclass `part` with its values from `data`, and remove them from `data`."""
    return replace(part, **pop_fields(part, data))


def _list_field_names(decision: Decision) -> list[str]:
    names = ["outcome", "wording"]
    if exempt_information.was_taken_in_private(decision):
        names.append("public_wording")
    if decision.agenda_item_id is None:
        names.append("decided_on")
    names.append("reasons")
    if approval_routes.is_undecided(decision) and decision.body.planned_decisions.exists():
        names.append("planned")
    if correct.is_replaceable(decision):
        return names
    names += [name for name in ("alternatives", "minute_number", "effective_on") if getattr(decision, name)]
    if decision.delegates:
        names += ["delegates", "delegates_until"]
    if decision.votes_for is not None or decision.basis == Basis.WRITTEN_PROCEDURE:
        names += _VOTE_FIELDS
    return names


def _get_label(decision: Decision, outcome: Outcome) -> str:
    if decision.original.kind != Decision.Kind.DISCHARGE:
        return outcome.label
    return "Condition not met" if outcome == Outcome.REJECTED else "Condition met"


def _get_suggestions(decision: Decision) -> resolution_wording.Suggestions:
    if condition := getattr(decision, "discharged_condition", None):
        return resolution_wording.for_discharge(condition).add_recorded(decision)
    source = decision.original.agenda_item or decision.submission
    recommendation = source.recommendation if source else ""
    suggestions = resolution_wording.for_resolution(decision.submission, recommendation).add_recorded(decision)
    suggestions.allow(decision.wording, [decision.outcome])
    return suggestions


def _build_detail_fields(decision: Decision) -> dict[str, forms.Field]:
    """Return the details' fields, from the forms on which such a decision is recorded."""
    if item := decision.agenda_item:
        members = attendance.members(item.meeting).order_by("person__name")
        fields = DecisionForm(item=item, outcomes=RESOLVABLE, replaces=decision).fields
        fields |= VotesForm(members=members).fields
        if resolutions.is_executive(decision.body, attendance.day_of(item.meeting)):
            fields |= FormalitiesForm(body=decision.body, replaces=decision).fields
    else:
        fields = BetweenMeetingsForm(about=decision.body, replaces=decision).fields
        fields["title"].label = "Subject"
    return {name: fields[name] for names in SECTIONS.values() for name in names if name in fields}


def _get_recorded_value(name: str, decision: Decision, recorded: Resolution) -> Any:
    """Return the recorded value of a field."""
    if name == "carried":
        return VotesForm.get_method(recorded.votes)
    if name == "concerns" and recorded.concerns and recorded.kind == Decision.Kind.RESCISSION:
        return recorded.concerns.latest_version
    for part in (recorded, recorded.formalities, correct.get_privacy(decision), correct.get_mandate(decision)):
        if hasattr(part, name):
            return getattr(part, name)
    return getattr(decision, name)

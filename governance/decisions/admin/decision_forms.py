"""Forms for an agenda item's time, declared interests and decision."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from django import forms
from django.db.models import Q, QuerySet

from governance.decisions import shortfalls
from governance.decisions.actions.base import validate_plan_entry
from governance.decisions.admin import resolution_wording
from governance.meetings.actions.attendance import get_dispensation_grantors
from governance.models import (
    AgendaItem,
    Body,
    Condition,
    Decision,
    Interest,
    Meeting,
    Membership,
    Person,
    Pin,
    PlannedDecision,
)
from governance.models.decisions.decision import OUTSIDE_A_MEETING
from governance.rules import attendance, effective_dates, exempt_information, resolutions
from governance.rules.types import NO_FORMALITIES, Formalities, NewCondition, Resolution, Votes
from governance.states import OUTCOMES_WITHOUT_QUORUM, Outcome
from governance.ui.base_forms import BaseActionForm
from governance.ui.fields import (
    ClockInput,
    DayInput,
    DecisionChoiceField,
    build_reason_field,
    require_reason,
    selectable_people,
    set_choices,
    set_queryset,
    textarea,
)
from signpost.forms.choices import offer_valid_choices
from signpost.forms.staff import StaffFormMixin
from signpost.forms.text_limits import TextLimitsMixin


class InterestForm(StaffFormMixin, forms.Form):
    """A declaration of interest in one item. Empty rows are ignored."""

    membership = forms.ModelChoiceField(Membership.objects.none(), required=False, label="Member")
    kind = forms.ChoiceField(choices=Interest.Kind, required=False, initial=Interest.Kind.NOT_STATED)
    nature = forms.CharField(required=False, label="Nature of interest")
    left_room = forms.BooleanField(required=False, initial=True, label="Left the room for this item")
    dispensation = forms.CharField(
        required=False, max_length=300, help_text="If one was granted, say what it covers and when it ends."
    )
    dispensation_by = forms.ModelChoiceField(
        Person.objects.none(), required=False, label="Granted by", help_text="The monitoring officer."
    )

    def __init__(self, *args: Any, meeting: Meeting, members: QuerySet[Membership], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "membership", members)
        set_queryset(self, "dispensation_by", get_dispensation_grantors(meeting))
        # The member cannot be changed once declared. The other details can be corrected.
        self.fields["membership"].disabled = "membership" in self.initial

    def clean_kind(self) -> Interest.Kind:
        return Interest.Kind(self.cleaned_data["kind"] or Interest.Kind.NOT_STATED)

    def clean(self) -> dict[str, Any]:
        has_details = any(self.cleaned_data.get(name) for name in ("nature", "dispensation", "dispensation_by"))
        if has_details and not self.cleaned_data.get("membership"):
            self.add_error(
                "membership", forms.ValidationError("Select the member who declared the interest.", code="required")
            )
        return self.cleaned_data


class ItemTimeForm(StaffFormMixin, forms.Form):
    taken_at = forms.TimeField(
        required=False,
        widget=ClockInput(),
        label="Time considered",
        help_text="Only needed if someone arrived late or left early.",
    )


class DecisionForm(TextLimitsMixin, forms.Form):
    outcome = forms.ChoiceField(error_messages={"required": "Select an outcome."})
    wording = forms.CharField(
        widget=textarea(4),
        label="Resolution",
        help_text="Give the wording that was agreed.",
        error_messages={"required": "Enter the exact wording of the resolution."},
    )
    reasons = forms.CharField(required=False, widget=textarea(3))
    alternatives = forms.CharField(required=False, widget=textarea(2), label="Alternatives considered")
    minute_number = forms.CharField(max_length=20, required=False)
    effective_on = forms.DateField(
        required=False,
        widget=DayInput(),
        label="Effective date",
        help_text="Leave blank for the earliest date allowed. A new action plan then waits for its first day.",
    )
    amended = forms.ModelChoiceField(
        Pin.objects.none(),
        required=False,
        label="Version as amended at the meeting",
        empty_label="No amendments",
    )
    kind = forms.ChoiceField(choices=Decision.Kind, required=False, label="Type of decision")
    concerns = DecisionChoiceField(
        Decision.records.none(),
        required=False,
        label="Earlier decision being rescinded, corrected or reconsidered",
        help_text="To rescind a decision, enter the outcome of the motion to rescind. To correct the minutes, enter "
        "the outcome and resolution as they should have been recorded.",
    )
    delegates = forms.ChoiceField(
        choices=[("", "None"), *((basis.value, basis.label) for basis in OUTSIDE_A_MEETING)],
        required=False,
        label="Authority delegated",
    )
    delegates_until = forms.DateField(
        required=False,
        widget=DayInput(),
        label="Delegation end date",
        help_text="Leave blank if it applies until revoked.",
    )
    public_wording = forms.CharField(
        widget=textarea(3),
        label="Public summary of the resolution",
        help_text="Published under the item’s public title.",
        error_messages={"required": "Enter a public summary. It can simply state the outcome."},
    )
    shortfall_reason = build_reason_field("Reason for late or missing papers, notice or implications")

    def __init__(
        self,
        *args: Any,
        item: AgendaItem,
        outcomes: Iterable[Outcome],
        replaces: Decision | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        outcomes = tuple(outcomes)
        earlier = _earlier_decisions(item.meeting.body, replaces)
        for name in self._unused_fields(item, earlier):
            del self.fields[name]
        self.shortfalls = shortfalls.find_for_item(item)
        if self.shortfalls:
            self.fields["shortfall_reason"].initial = shortfalls.suggest_reason(item, self.shortfalls)
        else:
            del self.fields["shortfall_reason"]
        is_inquorate = not set(outcomes) - OUTCOMES_WITHOUT_QUORUM
        recommendation = "" if is_inquorate else item.recommendation
        self.suggestions = resolution_wording.for_resolution(item.submission, recommendation)
        self.suggestions.attach(self)
        if is_inquorate:
            # An inquorate meeting cannot rescind or correct a decision.
            for name in ("kind", "concerns"):
                self.fields.pop(name, None)
        if "kind" in self.fields and earlier.filter(basis__in=OUTSIDE_A_MEETING).exists():
            # The minutes can be corrected to say that a decision between meetings was entered by mistake.
            outcomes = (*outcomes, Outcome.ENTERED_BY_MISTAKE)
        set_choices(self, "outcome", [("", "Choose"), *((outcome.value, outcome.label) for outcome in outcomes)])
        if "amended" in self.fields and item.submission and item.submission.pin:
            set_queryset(self, "amended", item.submission.pin.amended_by.order_by("-pinned_at"))
        if "kind" in self.fields:
            # A discharge is recorded from its condition.
            kinds = (Decision.Kind.RESOLUTION, Decision.Kind.RESCISSION, Decision.Kind.CORRECTION)
            set_choices(self, "kind", [(kind.value, kind.label) for kind in kinds])
            set_queryset(self, "concerns", earlier.select_related("agenda_item"))

    @staticmethod
    def _unused_fields(item: AgendaItem, earlier: QuerySet[Decision]) -> list[str]:
        """Return the names of the fields that do not apply to this item."""
        pin = item.submission.pin if item.submission else None
        absent = [] if pin and pin.amended_by.exists() else ["amended"]
        if item.submission or not earlier.exists():
            absent += ["kind", "concerns"]
        return absent if exempt_information.is_private(item) else [*absent, "public_wording"]

    def clean_kind(self) -> Decision.Kind:
        return Decision.Kind(self.cleaned_data["kind"] or Decision.Kind.RESOLUTION)

    def clean(self) -> dict[str, Any]:
        require_reason(self, self.shortfalls)
        self.suggestions.check(self)
        return self.cleaned_data


def _earlier_decisions(body: Body, replaces: Decision | None) -> QuerySet[Decision]:
    """Return the decisions that the body can rescind, correct, or reconsider after a call-in."""
    eligible = Q(pk__in=Decision.records.still_valid().values("pk")) | Q(
        pk__in=effective_dates.awaiting_reconsideration(body, replaces=replaces).values("pk")
    )
    voided = Q(kind=Decision.Kind.RESOLUTION, outcome=Outcome.ENTERED_BY_MISTAKE)
    return body.decisions.filter(eligible).exclude(voided)


class VotesForm(forms.Form):
    """The voting details of a decision."""

    CONSENSUS = "consensus"

    carried = forms.ChoiceField(
        choices=[("", "Not recorded"), (CONSENSUS, "By consensus"), ("votes", "By vote")],
        required=False,
        label="Method of decision",
    )
    votes_for = forms.IntegerField(required=False, min_value=0, max_value=999, label="For")
    votes_against = forms.IntegerField(required=False, min_value=0, max_value=999, label="Against")
    abstentions = forms.IntegerField(required=False, min_value=0, max_value=999)
    casting_vote = forms.BooleanField(required=False, label="Decided by the chair’s casting vote")
    mover = forms.ModelChoiceField(Membership.objects.none(), required=False, empty_label="Not specified")
    seconder = forms.ModelChoiceField(Membership.objects.none(), required=False, empty_label="Not specified")

    def __init__(self, *args: Any, members: QuerySet[Membership], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in ("mover", "seconder"):
            set_queryset(self, name, members)

    @classmethod
    def get_method(cls, votes: Votes) -> str:
        """Return the choice of `carried` for recorded votes."""
        if votes.by_consensus:
            return cls.CONSENSUS
        return "" if votes.votes_for is None else "votes"

    @property
    def votes(self) -> Votes:
        values = {name: value for name, value in self.cleaned_data.items() if name not in ("carried", "casting_vote")}
        by_consensus = self.cleaned_data["carried"] == self.CONSENSUS or None
        return Votes(by_consensus=by_consensus, casting_vote=self.cleaned_data["casting_vote"] or None, **values)


class FormalitiesForm(TextLimitsMixin, forms.Form):
    """The statutory details of an executive decision (SI 2012/2089, regulations 9 to 13)."""

    is_key = forms.BooleanField(required=False, label="Key decision")
    planned = forms.ModelChoiceField(
        PlannedDecision.objects.none(), required=False, label="Forward plan entry", empty_label="None"
    )
    urgency = forms.ChoiceField(choices=Decision.Urgency, required=False)
    urgency_agreed_by = forms.CharField(
        max_length=200, required=False, label="Urgency agreed by, or notified to", help_text="Job title."
    )
    conflicts = forms.CharField(required=False, widget=textarea(2), label="Conflicts of interest declared")
    dispensations = forms.CharField(required=False, widget=textarea(2), label="Dispensations, and who granted them")

    def __init__(self, *args: Any, body: Body, replaces: Decision | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "planned", body.planned_decisions.exclude(state=PlannedDecision.State.WITHDRAWN))
        offer_valid_choices(self, "planned", lambda planned: validate_plan_entry(planned, replaces))

    @property
    def formalities(self) -> Formalities:
        return Formalities(**self.cleaned_data)


class ConditionForm(TextLimitsMixin, forms.Form):
    """A condition of an approval. Fields are optional here because the action validates completeness."""

    # Marked as required, although a wholly blank condition is ignored.
    NEEDED = ("text", "changes_text", "owner_title", "due_on")

    text = forms.CharField(required=False, widget=textarea(2), label="Condition")
    changes_text = forms.ChoiceField(
        choices=[("", "Choose"), ("yes", "Yes"), ("no", "No")],
        required=False,
        label="Does it need a change to the text?",
        help_text="If it does, the draft waits until the lead officer’s changes are checked.",
    )
    owner_title = forms.CharField(
        required=False, max_length=200, label="Responsible post", help_text="Job title or role. This is published."
    )
    owner = forms.ModelChoiceField(selectable_people(), required=False, label="Owner", empty_label="Not specified")
    due_on = forms.DateField(required=False, widget=DayInput(), label="Due date")
    suspensive = forms.BooleanField(required=False, label="Must be met before the draft can proceed")
    discharging = forms.ChoiceField(
        choices=Condition.Discharging,
        required=False,
        initial=Condition.Discharging.BODY,
        label="To be checked by",
        help_text="The board needs another meeting to do this. The chair or an officer can do it between meetings.",
    )
    discharger = forms.ModelChoiceField(
        selectable_people(), required=False, label="Officer who checks it", empty_label="Not specified"
    )

    def __init__(self, *args: Any, has_text: bool = True, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in self.NEEDED:
            self.fields[name].widget.attrs["aria-required"] = "true"
        if not has_text:
            del self.fields["changes_text"]
        self.met: Condition | None = None
        self.rewords: Condition | None = None

    def ask_if_still_met(self, met: Condition) -> None:
        self.met = met
        self.fields["still_met"] = forms.ChoiceField(
            choices=[("", "Choose"), ("yes", "Yes, the meaning is the same"), ("no", "No, it must be checked again")],
            required=False,
            label="If you have reworded it, is it still met?",
            help_text="If it must be checked again, a document that waited for it waits again, even one in force.",
        )
        self.order_fields(["text", "still_met"])

    def _check_still_met(self, met: Condition) -> None:
        answer = self.cleaned_data.pop("still_met", "")
        text = self.cleaned_data.get("text", "")
        if answer == "yes" or (met.says(text) and not answer):
            self.rewords = met
        elif text and not answer:
            message = "Select whether the reworded condition is still met."
            self.add_error("still_met", forms.ValidationError(message, code="required"))
        elif met.says(text) and met.decision.is_settled:
            message = "You have not reworded this condition. If it was not met, correct the decision that says it was."
            self.add_error("still_met", forms.ValidationError(message, code="not_reworded"))

    def clean(self) -> dict[str, Any]:
        if self.met:
            self._check_still_met(self.met)
        # A browser always sends the field. A client that does not know it means that the text stays the same.
        if self.data.get(self.add_prefix("changes_text")) == "" and not self.is_empty:
            message = "Select whether this condition needs a change to the text."
            self.add_error("changes_text", forms.ValidationError(message, code="required"))
        return self.cleaned_data

    @property
    def is_empty(self) -> bool:
        names = ("text", "changes_text", "owner_title", "owner", "due_on", "suspensive")
        return not any(self.cleaned_data.get(name) for name in names)

    @property
    def condition(self) -> NewCondition:
        discharging = self.cleaned_data["discharging"] or Condition.Discharging.BODY
        changes_text = self.cleaned_data.get("changes_text") == "yes"
        values = self.cleaned_data | {"discharging": discharging, "changes_text": changes_text}
        return NewCondition(rewords=self.rewords, **values)


_ConditionForms: Any = forms.formset_factory(ConditionForm, max_num=50, absolute_max=50)


class ConditionFormSet(_ConditionForms):
    """A decision's conditions. The formset stays unbound if the data has no management form."""

    def __init__(self, data: Any = None, *, prefix: str, more: int = 1, **kwargs: Any) -> None:
        super().__init__(data if data and f"{prefix}-TOTAL_FORMS" in data else None, prefix=prefix, **kwargs)
        self.extra = more

    @property
    def completed(self) -> list[NewCondition]:
        """The conditions that were filled in. Only available after validation."""
        return [form.condition for form in self.forms if not form.is_empty] if self.is_bound else []


class ConditionsMixin(BaseActionForm):
    """A decision's form with conditions below it. A subclass sets `conditions` in `configure()`."""

    conditions: ConditionFormSet

    @property
    def subforms(self) -> list[forms.Form]:
        return self.conditions.forms

    def list_conditions(self) -> list[NewCondition]:
        return self.conditions.completed

    def clean(self) -> dict[str, Any]:
        super().clean()
        if self.conditions.is_valid():
            self.cleaned_data["conditions"] = self.list_conditions()
        elif self.conditions.is_bound:
            message = "Correct the errors in the conditions below."
            self.add_error(None, forms.ValidationError(message, code="invalid_conditions"))
        return self.cleaned_data


class ItemForms:
    """All the forms for one agenda item: time, interests, decision, votes and conditions.

    The decision is prefilled from the recommendation.
    """

    def __init__(
        self,
        item: AgendaItem,
        *,
        outcomes: Iterable[Outcome],
        members: QuerySet[Membership],
        data: Any = None,
        presence_is_saved: bool = False,
    ) -> None:
        self.item = item
        self.outcomes = tuple(outcomes)
        self.members = members
        self.prefix = f"item-{item.pk}"
        self.asks_for_more = False
        presence_data = None if presence_is_saved else data
        self.taken = ItemTimeForm(presence_data, prefix=self.prefix, initial={"taken_at": item.taken_at})
        declared = item.interests.current().select_related("membership").order_by("membership")
        self.interests = [
            InterestForm(
                presence_data,
                prefix=f"{self.prefix}-interest-{interest.membership_id if interest else 'new'}",
                meeting=item.meeting,
                members=members,
                initial=_interest_initial(interest),
            )
            for interest in [*declared, None]
        ]
        self._build_decision_forms(data, _decision_initial(item), [])

    def _build_decision_forms(
        self, data: Any, initial: Mapping[str, Any], conditions: list[dict[str, Any]], more: int = 1
    ) -> None:
        item = self.item
        prefix = self.prefix
        self.decision = DecisionForm(data, prefix=prefix, item=item, outcomes=self.outcomes, initial=dict(initial))
        if not set(self.outcomes) - OUTCOMES_WITHOUT_QUORUM:
            # No resolution can be passed, so do not prefill the recommendation.
            if self.decision.initial.get("wording") == item.recommendation:
                self.decision.initial["wording"] = ""
            self.decision.fields["wording"].label = "What was noted, or the date it is deferred to"
            self.decision.fields["wording"].help_text = "The meeting was inquorate, so no resolution can be passed."
        self.votes = VotesForm(data, prefix=f"{prefix}-votes", members=self.members, initial=dict(initial))
        is_executive = resolutions.is_executive(item.meeting.body, attendance.day_of(item.meeting))
        self.formalities = (
            FormalitiesForm(data, prefix=f"{prefix}-formal", body=item.meeting.body, initial=dict(initial))
            if is_executive
            else None
        )
        # A correction of the minutes may restate the conditions that were set on a text.
        has_text = item.submission is not None or "kind" in self.decision.fields
        self.conditions = ConditionFormSet(
            data, prefix=f"{prefix}-condition", initial=conditions, more=more, form_kwargs={"has_text": has_text}
        )

    @property
    def presence_forms(self) -> list[forms.Form]:
        return [self.taken, *self.interests]

    @property
    def decision_forms(self) -> list[forms.Form]:
        formal = [self.formalities] if self.formalities else []
        return [self.decision, self.votes, *formal, *self.conditions.forms]

    @property
    def all(self) -> list[forms.Form]:
        return [*self.presence_forms, *self.decision_forms]

    @property
    def has_votes(self) -> bool:
        """Whether any voting details have been entered."""
        return any(self.votes[name].value() for name in self.votes.fields)

    @property
    def has_conditions(self) -> bool:
        """Whether the outcome needs a condition, one has been started or a new row was requested."""
        if self.decision["outcome"].value() == Outcome.APPROVED_WITH_CONDITIONS:
            return True
        begun = self.conditions.is_bound or self.conditions.initial
        return self.asks_for_more or any(form["text"].value() for form in self.conditions.forms if begun)

    def presence_is_valid(self) -> bool:
        """Return whether the time and interest forms, which affect the quorum, are valid."""
        return not [form for form in self.presence_forms if not form.is_valid()]

    def decision_is_valid(self) -> bool:
        unbound = [] if self.conditions.is_bound else self.conditions.forms
        return not [form for form in self.decision_forms if form not in unbound and not form.is_valid()]

    def changed_interests(self) -> list[dict[str, Any]]:
        """Return the cleaned data of the interest rows that name a member and have changed."""
        return [
            form.cleaned_data for form in self.interests if form.has_changed() and form.cleaned_data.get("membership")
        ]

    def resolution(self, decided_on: date) -> Resolution:
        """Build the `Resolution` from the cleaned data. Call this only after validation."""
        return Resolution(
            **self.decision.cleaned_data,
            decided_on=decided_on,
            votes=self.votes.votes,
            formalities=self.formalities.formalities if self.formalities else NO_FORMALITIES,
            conditions=self.conditions.completed,
        )

    def without_validation(self, *, more: bool = False) -> "ItemForms":
        """Rebuild the decision forms unbound, keeping the input, so that they show no errors. `more` adds a
        condition row.
        """
        values = {
            name: form[name].value()
            for form in (self.decision, self.votes, self.formalities)
            if form
            for name in form.fields
        }
        conditions = [{name: form[name].value() for name in form.fields} for form in self.conditions.forms]
        self._build_decision_forms(None, values, conditions, more=int(more))
        self.asks_for_more = more
        return self


def _interest_initial(interest: Interest | None) -> dict[str, Any]:
    if interest is None:
        return {}
    return {name: getattr(interest, name) for name in InterestForm.base_fields}


def _decision_initial(item: AgendaItem) -> dict[str, Any]:
    pin = item.submission.pin if item.submission else None
    # Ignore amendments made at an earlier meeting that deferred the item.
    amendments = pin.amended_by.filter(pinned_at__gte=item.meeting.starts_at) if pin else None
    newest = amendments.order_by("pinned_at").last() if amendments else None
    return {"wording": item.recommendation, "amended": newest}


def get_conditions_initial(earlier: Decision) -> list[dict[str, Any]]:
    return [
        {name: getattr(condition, name) for name in ConditionForm.base_fields}
        | {"changes_text": "yes" if condition.changes_text else "no"}
        for condition in earlier.conditions.all()
    ]

"""What officers type for the acts that follow a decision, an item or a text. Each form is made for what it is about."""

from typing import Any

from django import forms
from django.utils import timezone

from governance import permissions
from governance.admin.forms.agenda_items import Conditions, FormalitiesForm, conditions_of
from governance.admin.forms.base import ActForm, WhyForm
from governance.admin.forms.fields import (
    OUTCOMES,
    DayInput,
    DocumentField,
    EarlierDecision,
    a_closed_reason,
    a_paragraph,
    build_reason_field,
    lines,
    offer,
    offer_choices,
    people,
    require_reason,
)
from governance.decisions import confirmation_summary, shortfalls
from governance.decisions.actions import delegated, duty_overrides
from governance.documents import amendments, text_diff
from governance.meetings.actions import private_session
from governance.models import (
    OPEN_STATES,
    Access,
    AgendaItem,
    Basis,
    Body,
    CallIn,
    Condition,
    Decision,
    Edition,
    Meeting,
    Override,
    OverrideProposal,
    Passage,
    Person,
    Pin,
    Post,
    Submission,
)
from governance.models.decisions import OUTSIDE_A_MEETING, Fate
from governance.rules import effective_dates, resolutions
from governance.scrutiny.actions import call_in
from governance.states import GRANTING, HAS_MET, CallInState, Outcome, SubmissionState

# How members answered in a written procedure.
ANSWERS = ("votes_for", "votes_against", "abstentions")
# Between meetings, without all members being asked.
BY_ONE_PERSON = tuple(each for each in OUTSIDE_A_MEETING if each != Basis.WRITTEN_PROCEDURE)


class MomentInput(forms.DateTimeInput):
    input_type = "datetime-local"

    def __init__(self) -> None:
        super().__init__(format="%Y-%m-%dT%H:%M")


class WithdrawForm(WhyForm):
    says = "Withdrawal is permanent. The edition’s history is kept."


class OpenForm(WhyForm):
    """Names all that everyone will read: what was recorded on the wrong text would be read with it."""

    def choose(self, about: AgendaItem | Decision | Edition) -> None:
        edition = about if isinstance(about, Edition) else about.submission and about.submission.passage.edition
        if edition and (titles := private_session.opened_with(edition)):
            self.says = (
                f"This will publish “{edition}” and the private items and decisions about it: "
                f"{'; '.join(f'“{title}”' for title in titles)}. If one of these was recorded against the wrong edition, "
                "mark it as entered in error first. It will then stay private and no longer restrict this edition."
            )


class ResubmitForm(WhyForm):
    says = (
        "The draft returns to the board that referred it back, whose clerk must agree that the change is minor. Earlier "
        "approvals remain valid. For a material change, submit it for approval so that every board considers it again."
    )


class OfChangeForm(ActForm):
    """Whoever judges a change has it before them."""

    def choose(self, about: Passage) -> None:
        asked = about.submissions.select_related("body", "pin").order_by("stage").first()
        self.difference = text_diff.since_own_decision(asked.body, asked.pin) if asked and asked.pin else None


class AgreeMinorForm(OfChangeForm):
    says = "Earlier approvals remain valid."


class FindMaterialForm(OfChangeForm, WhyForm):
    says = "The draft restarts its approval route, and every board considers it again."


class OfDecisionForm(ActForm):
    """Whoever confirms has before them all that this makes final."""

    says = "You are confirming that this is an accurate record. It cannot be changed afterwards."

    def choose(self, about: Decision) -> None:
        self.made_final = confirmation_summary.build_summary(about)


class ConfirmForm(OfDecisionForm):
    def choose(self, about: Decision) -> None:
        super().choose(about)
        if about.is_mistake:
            self.says = "You are confirming that this decision was never taken and was entered in error."


class LinkForm(ActForm):
    person = forms.ModelChoiceField(Person.objects.none(), label="Send to", empty_label=None)

    def choose(self, about: Decision) -> None:
        chairs = Person.objects.none()
        for post in (Post.CHAIR, Post.VICE_CHAIR):
            chairs |= permissions.holders(post=post, body=about.body, on=timezone.localdate())
        decided = Person.objects.filter(pk=about.decided_by.pk) if about.decided_by else Person.objects.none()
        offer(self, "person", (chairs | decided.distinct()).distinct())


class SheetForm(OfDecisionForm):
    sheet = DocumentField(
        label="Signed decision sheet",
        help_text="A scan: PDF, PNG or JPEG.",
        widget=forms.ClearableFileInput({"accept": ".pdf,.png,.jpg,.jpeg"}),
    )


class CallInForm(ActForm):
    received_at = forms.DateTimeField(widget=MomentInput(), label="Date and time received")
    grounds = forms.CharField(widget=lines(4))
    signatories = forms.ModelMultipleChoiceField(
        Person.objects.none(), label="Signed by", widget=forms.CheckboxSelectMultiple
    )

    def choose(self, about: Decision) -> None:
        seats = call_in.councillors(timezone.localdate()).values("person")
        offer(self, "signatories", Person.objects.filter(pk__in=seats))


class AnswerForm(ActForm):
    state = forms.ChoiceField(
        choices=[
            (each.value, each.label) for each in (CallInState.UPHELD, CallInState.REFERRED_BACK, CallInState.TO_COUNCIL)
        ],
        label="Outcome",
    )
    heard_at = forms.ModelChoiceField(Meeting.objects.none(), label="Heard at", empty_label="Select a meeting")
    answer = forms.CharField(widget=lines(3), label="Resolution")

    def choose(self, about: CallIn) -> None:
        met = Meeting.objects.filter(state__in=HAS_MET, starts_at__gte=about.received_at)
        heard = met.filter(body__terms__legal_kind=call_in.HEARS.get(CallInState(about.state)))
        offer(self, "heard_at", heard.select_related("body").distinct())
        if not heard.exists():
            self.fields["heard_at"].help_text = (
                f"No meeting {call_in.whose_meeting(about)} has been held since the request was received. Add the meeting, "
                "and the committee if necessary, first."
            )

    def clean_state(self) -> CallInState:
        return CallInState(self.cleaned_data["state"])


class CorrectionForm(ActForm):
    basis = forms.TypedChoiceField(coerce=Basis, label="Basis of decision")
    authority_clause = forms.CharField(
        max_length=300,
        required=False,
        label="Constitution reference",
        help_text="Part and paragraph. Leave blank if the original decision delegated this.",
    )
    amended = forms.ModelChoiceField(Pin.objects.none(), label="Corrected version", empty_label=None)
    wording = forms.CharField(widget=lines(3), label="Wording of decision")
    reasons = forms.CharField(widget=lines(2))
    decided_by = forms.ModelChoiceField(people(), label="Decided by")
    decided_on = forms.DateField(widget=DayInput(), label="Date of decision")

    def choose(self, about: Decision) -> None:
        newest = amendments.newest_of(about)
        offer(self, "amended", newest.amended_by.all() if newest else Pin.objects.none())
        # An officer can be given it by any body that decides; a chair or a member where the law leaves it to them.
        given = delegated.lawful_bases(about.body, timezone.localdate()) | {Basis.DELEGATED}
        offer_choices(self, "basis", [(each.value, each.label) for each in BY_ONE_PERSON if each in given])


class CorrectionAnewForm(CorrectionForm):
    """The same, started from the entry that its recorder puts right."""

    outcome = forms.TypedChoiceField(
        choices=[
            (Outcome.APPROVED, "Yes, as in the corrected version"),
            (Outcome.REJECTED, "No, the text is unchanged"),
        ],
        coerce=Outcome,
        label="Was the text corrected?",
    )

    def choose(self, about: Decision) -> None:
        if about.concerns is None:
            return
        super().choose(about.concerns)
        decided = {name: getattr(about, name) for name in self.fields if hasattr(about, name)}
        self.initial = decided | {"amended": about.pin, "authority_clause": about.authority}


class DischargeForm(ActForm):
    is_met = forms.TypedChoiceField(
        choices=[(Outcome.APPROVED, "Yes"), (Outcome.REJECTED, "No")],
        coerce=Outcome,
        label="Has the condition been met?",
    )
    wording = forms.CharField(widget=lines(2), label="Wording of decision")
    evidence = forms.CharField(required=False, widget=lines(2), label="Evidence")
    evidence_file = DocumentField(required=False, label="Evidence file")
    decided_by = forms.ModelChoiceField(Person.objects.none(), label="Signed off by")
    agenda_item = forms.ModelChoiceField(AgendaItem.objects.none(), label="Agenda item")
    decided_on = forms.DateField(widget=DayInput(), label="Date of decision")
    amended = forms.ModelChoiceField(
        Pin.objects.none(),
        required=False,
        label="Amended version",
        help_text="Only if the condition required a change to the text.",
    )
    shortfall_reason = build_reason_field(
        "Reason for late or missing papers or notice",
        when="Only needed if this was decided at a meeting whose agenda or papers were late or missing.",
    )

    def choose(self, about: Condition) -> None:
        """The body says so at an item of a meeting; who it left that to, by themselves: only who may is offered."""
        body = about.decision.body
        items = AgendaItem.objects.listed().filter(meeting__body=body, submission=None, decisions=None)
        offer(self, "agenda_item", items.select_related("meeting__body"))
        if about.discharging == Condition.Discharging.BODY:
            del self.fields["decided_by"]
        else:
            chairs = Person.objects.filter(appointments__body=body, appointments__post__in=delegated.CHAIRS).distinct()
            is_chair = about.discharging == Condition.Discharging.CHAIR
            offer(self, "decided_by", chairs if is_chair else Person.objects.filter(pk__in=[about.discharger_id]))
            self.fields["decided_by"].required = self.fields["agenda_item"].required = False
            self.fields["agenda_item"].label = "Or the agenda item at which the board signed it off"
        newest = amendments.newest_of(about.decision)
        offer(self, "amended", newest.amended_by.all() if newest else Pin.objects.none())

    def clean(self) -> dict[str, Any]:
        if item := self.cleaned_data.get("agenda_item"):
            require_reason(self, shortfalls.find_for_item(item))
        return self.cleaned_data


class DischargeAnewForm(DischargeForm):
    """The same, started from the entry that its recorder puts right."""

    def choose(self, about: Condition) -> None:
        super().choose(about)
        recorded = about.discharge
        if recorded is None:
            return
        if recorded.agenda_item and "agenda_item" in self.fields:
            offer(self, "agenda_item", AgendaItem.objects.filter(pk=recorded.agenda_item.pk))
        copied = ("wording", "decided_by", "agenda_item", "decided_on", "shortfall_reason")
        said = {name: getattr(recorded, name) for name in copied}
        self.initial = said | {"is_met": recorded.outcome, "evidence": about.evidence, "amended": recorded.pin}


class OverrideForm(ActForm):
    person = forms.ModelChoiceField(people(), label="Person who needs the override")
    duty = forms.ChoiceField(choices=Override.Duty, label="Permitted to")
    reason = forms.CharField(
        widget=lines(2),
        label="Reason no one else can do this",
        help_text="A second officer must approve the request within a week.",
    )


class ProposalField(forms.ModelChoiceField):
    """What was asked for, each with its reason: the second officer agrees to that too."""

    def label_from_instance(self, obj: OverrideProposal) -> str:
        return f"{obj}. Reason: {obj.reason}"


class AgreeForm(ActForm):
    proposal = ProposalField(OverrideProposal.objects.none(), label="Override request", empty_label=None)

    def choose(self, about: AgendaItem) -> None:
        offer(self, "proposal", duty_overrides.open_proposals(about))


class WaitingEditionField(forms.ModelChoiceField):
    """Editions that wait for a body, each with what can be decided of it between meetings."""

    def label_from_instance(self, obj: Submission) -> str:
        edition = str(obj.passage.edition)
        return edition if obj.state == SubmissionState.PROPOSED else f"{edition} (on an agenda: can only be withdrawn)"


def an_answer(label: str) -> forms.IntegerField:
    """How many members answered so in a written procedure."""
    return forms.IntegerField(required=False, min_value=0, max_value=999, label=label)


class BetweenMeetingsForm(ActForm):
    submission = WaitingEditionField(
        Submission.objects.none(),
        required=False,
        label="Edition",
        empty_label="None",
        help_text="The decision applies to the version that was submitted.",
    )
    title = forms.CharField(
        max_length=255, required=False, label="Or another subject", help_text="A short title for the decision."
    )
    concerns = EarlierDecision(
        Decision.objects.none(),
        required=False,
        label="Decision being reconsidered",
        empty_label="None",
        help_text="A decision that was called in and referred back by scrutiny.",
    )
    basis = forms.ChoiceField(choices=[(each.value, each.label) for each in OUTSIDE_A_MEETING])
    outcome = forms.ChoiceField(choices=OUTCOMES)
    wording = forms.CharField(widget=lines(4), label="Wording of decision")
    reasons = forms.CharField(required=False, widget=lines(3))
    alternatives = forms.CharField(required=False, widget=lines(2), label="Alternatives considered")
    shortfall_reason = build_reason_field(
        "Reason for missing implications", when="Only needed if the edition lacks a required implication."
    )
    decided_by = forms.ModelChoiceField(people(), required=False, help_text="Leave blank for a written procedure.")
    votes_for = an_answer("Written votes for")
    votes_against = an_answer("Written votes against")
    abstentions = an_answer("Written abstentions")
    decided_on = forms.DateField(widget=DayInput(), label="Date of decision")
    authorised_by = EarlierDecision(
        Decision.objects.none(),
        required=False,
        label="Delegating resolution",
        help_text="The resolution that delegated this decision.",
    )
    clause = forms.CharField(
        max_length=300, required=False, label="Or constitution reference", help_text="Part and paragraph."
    )

    access = forms.ChoiceField(choices=Access, initial=Access.OPEN, label="Public or exempt")
    exempt_paragraph = a_paragraph(of="decision")
    closed_reason = a_closed_reason()
    public_title = forms.CharField(
        max_length=255, required=False, label="Public title", help_text="Only for an exempt or confidential decision."
    )
    public_wording = forms.CharField(
        required=False,
        widget=lines(3),
        label="Public summary",
        help_text="Only for an exempt or confidential decision.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.conditions = Conditions(self.data, prefix="condition", more=3, initial=self.initial.get("conditions"))

    def choose(self, about: Body) -> None:
        self.offer_what_is_given(about)

    def offer_what_is_given(self, about: Body, *, replaces: Decision | None = None) -> None:
        """What can be chosen and asked depends on the body, and on the entry that is put right."""
        if resolutions.is_executive(about, timezone.localdate()):
            before = list(self.fields)[: list(self.fields).index("access")]
            formal = FormalitiesForm(body=about).fields
            self.fields |= formal
            self.order_fields([*before, *formal])
        if (sent_back := effective_dates.sent_back(about, replaces=replaces)).exists():
            offer(self, "concerns", sent_back.select_related("agenda_item"))
        else:
            del self.fields["concerns"]
        waiting = Submission.objects.filter(body=about, state__in=OPEN_STATES)
        offer(self, "submission", waiting.select_related("passage__edition__document").order_by("submitted_at"))
        candidates = [replaces.submission] if replaces else waiting.select_related("passage__edition__document")
        self.shortfalls = {each: shortfalls.find_missing_implications(each) for each in candidates}
        if not any(self.shortfalls.values()):
            del self.fields["shortfall_reason"]
        # What a body of that kind leaves to somebody, and who that can be.
        given = delegated.lawful_bases(about, timezone.localdate())
        offer_choices(self, "basis", [(each.value, each.label) for each in OUTSIDE_A_MEETING if each in given])
        if Basis.WRITTEN_PROCEDURE not in given:
            for name in ANSWERS:
                del self.fields[name]
        # One that was rescinded since gave the power until then.
        resolved = Decision.objects.settled().with_fate().filter(body=about, outcome__in=GRANTING)
        held = resolved.exclude(delegates="").filter(fate__in=["", Fate.RESCINDED])
        offer(self, "authorised_by", held.select_related("agenda_item"))

    def clean_basis(self) -> Basis:
        return Basis(self.cleaned_data["basis"])

    def clean_access(self) -> Access:
        return Access(self.cleaned_data["access"])

    def clean(self) -> dict[str, Any]:
        if self.conditions.is_bound and not self.conditions.is_valid():
            self.add_error(None, "Correct the errors in the conditions below.")
        else:
            self.cleaned_data["conditions"] = self.conditions.written
        submission = self.cleaned_data.get("submission") if "submission" in self.fields else self.about.submission
        require_reason(self, self.shortfalls.get(submission, []))
        return self.cleaned_data


class RecordAnewForm(BetweenMeetingsForm):
    """The same, started from the entry that its recorder puts right."""

    def choose(self, about: Any) -> None:
        self.offer_what_is_given(about.body, replaces=about)
        # On which text it was decided stays.
        del self.fields["submission"]
        # What was struck out, and is right after all, starts from what it was.
        before = about.replaces if about.is_mistake else about
        decided = {name: getattr(before, name) for name in self.fields if hasattr(before, name)}
        self.initial = decided | {"clause": before.authority, "conditions": conditions_of(before)}


class StrikeOutForm(ActForm):
    reason = forms.CharField(
        widget=lines(3),
        label="Reason",
        help_text="This is shown with the decision. Do not include private information.",
    )
    says = (
        "Use this if the decision was never taken. Both entries stay in the audit trail. Once this is confirmed, the matter "
        "returns to the board."
    )


class PutRightForm(ActForm):
    """What a source says of a decision, started from how it was entered."""

    title = forms.CharField(max_length=255, label="Title")
    outcome = forms.TypedChoiceField(choices=OUTCOMES, coerce=Outcome)
    wording = forms.CharField(required=False, widget=lines(4), label="Wording of decision")
    decided_on = forms.DateField(required=False, widget=DayInput(), label="Date of decision")
    date_stated = forms.CharField(
        max_length=50, required=False, label="Or the date as given in the source", help_text="For example: June 2024."
    )
    minute_number = forms.CharField(max_length=20, required=False, label="Minute number")
    source = forms.CharField(max_length=300, help_text="The title or URL of the source document.")

    def choose(self, about: Decision) -> None:
        self.initial.update({name: getattr(about, name) for name in self.fields})


class ReviewForm(ActForm):
    review_by = forms.DateField(widget=DayInput(), label="Next review date")

    def choose(self, about: Edition) -> None:
        self.initial.setdefault("review_by", about.review_by)


class EndReviewForm(ActForm):
    says = "If changes are needed, start a new edition instead. The review ends when that edition takes effect."
    reason = forms.CharField(widget=lines(3), label="Review findings")
    review_by = forms.DateField(widget=DayInput(), label="Next review date")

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
    says = "It is given up for good. Nothing that was recorded is lost."


class OpenForm(WhyForm):
    """Names all that everyone will read: what was recorded on the wrong text would be read with it."""

    def choose(self, about: AgendaItem | Decision | Edition) -> None:
        edition = about if isinstance(about, Edition) else about.submission and about.submission.passage.edition
        if edition and (titles := private_session.opened_with(edition)):
            self.says = (
                f"Everyone will read the text “{edition}”, and what was said and decided on it in private: "
                f"{'; '.join(f'“{title}”' for title in titles)}. If one of these was not about this text, say of that "
                "first that it was entered by mistake: it stays private then, and gives the text back by itself."
            )


class ResubmitForm(WhyForm):
    says = (
        "It goes to the body that referred it back, whose clerk must agree that what changed is minor. Those before keep "
        "their decisions. When more has changed, submit it for approval: every body then looks again."
    )


class OfChangeForm(ActForm):
    """Whoever judges a change has it before them."""

    def choose(self, about: Passage) -> None:
        asked = about.submissions.select_related("body", "pin").order_by("stage").first()
        self.difference = text_diff.since_own_decision(asked.body, asked.pin) if asked and asked.pin else None


class AgreeMinorForm(OfChangeForm):
    says = "The bodies before keep their decisions."


class FindMaterialForm(OfChangeForm, WhyForm):
    says = "Every body on its route looks at it again, from the first."


class OfDecisionForm(ActForm):
    """Whoever confirms has before them all that this makes final."""

    says = "By confirming you say that all of this is right. It cannot be changed afterwards."

    def choose(self, about: Decision) -> None:
        self.made_final = confirmation_summary.made_final(about)


class ConfirmForm(OfDecisionForm):
    def choose(self, about: Decision) -> None:
        super().choose(about)
        if about.is_mistake:
            self.says = "By confirming you say that nobody decided this, and that it was entered by mistake."


class LinkForm(ActForm):
    person = forms.ModelChoiceField(Person.objects.none(), label="To", empty_label=None)

    def choose(self, about: Decision) -> None:
        chairs = Person.objects.none()
        for post in (Post.CHAIR, Post.VICE_CHAIR):
            chairs |= permissions.holders(post=post, body=about.body, on=timezone.localdate())
        decided = Person.objects.filter(pk=about.decided_by.pk) if about.decided_by else Person.objects.none()
        offer(self, "person", (chairs | decided.distinct()).distinct())


class SheetForm(OfDecisionForm):
    sheet = DocumentField(
        label="The signed sheet",
        help_text="A scan: PDF, PNG or JPEG.",
        widget=forms.ClearableFileInput({"accept": ".pdf,.png,.jpg,.jpeg"}),
    )


class CallInForm(ActForm):
    received_at = forms.DateTimeField(widget=MomentInput(), label="When it came")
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
        label="What the meeting resolved",
    )
    heard_at = forms.ModelChoiceField(Meeting.objects.none(), label="Heard at", empty_label="Choose the meeting")
    answer = forms.CharField(widget=lines(3), label="Word for word")

    def choose(self, about: CallIn) -> None:
        met = Meeting.objects.filter(state__in=HAS_MET, starts_at__gte=about.received_at)
        heard = met.filter(body__terms__legal_kind=call_in.HEARS.get(CallInState(about.state)))
        offer(self, "heard_at", heard.select_related("body").distinct())
        if not heard.exists():
            self.fields["heard_at"].help_text = (
                f"No meeting {call_in.whose_meeting(about)} is recorded as held since the request came. Enter that body, "
                "if it is not here yet, and its meeting first."
            )

    def clean_state(self) -> CallInState:
        return CallInState(self.cleaned_data["state"])


class CorrectionForm(ActForm):
    basis = forms.TypedChoiceField(coerce=Basis, label="How it was decided")
    authority_clause = forms.CharField(
        max_length=300,
        required=False,
        label="Under the constitution",
        help_text="The part and paragraph. Leave empty when the decision itself left it to them.",
    )
    amended = forms.ModelChoiceField(Pin.objects.none(), label="The text as corrected", empty_label=None)
    wording = forms.CharField(widget=lines(3), label="What was decided, word for word")
    reasons = forms.CharField(widget=lines(2))
    decided_by = forms.ModelChoiceField(people(), label="Decided by")
    decided_on = forms.DateField(widget=DayInput(), label="On")

    def choose(self, about: Decision) -> None:
        newest = amendments.newest_of(about)
        offer(self, "amended", newest.amended_by.all() if newest else Pin.objects.none())
        # An officer can be given it by any body that decides; a chair or a member where the law leaves it to them.
        given = delegated.lawful(about.body, timezone.localdate()) | {Basis.DELEGATED}
        offer_choices(self, "basis", [(each.value, each.label) for each in BY_ONE_PERSON if each in given])


class CorrectionAnewForm(CorrectionForm):
    """The same, started from the entry that its recorder puts right."""

    outcome = forms.TypedChoiceField(
        choices=[(Outcome.APPROVED, "Yes, to the text below"), (Outcome.REJECTED, "No, it stays as it was")],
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
        choices=[(Outcome.APPROVED, "Yes, it is met"), (Outcome.REJECTED, "No, this does not meet it")],
        coerce=Outcome,
        label="Is it met?",
    )
    wording = forms.CharField(widget=lines(2), label="What was decided, word for word")
    evidence = forms.CharField(required=False, widget=lines(2), label="What shows it")
    evidence_file = DocumentField(required=False, label="A file that shows it")
    decided_by = forms.ModelChoiceField(Person.objects.none(), label="Said by")
    agenda_item = forms.ModelChoiceField(AgendaItem.objects.none(), label="At")
    decided_on = forms.DateField(widget=DayInput(), label="On")
    amended = forms.ModelChoiceField(
        Pin.objects.none(), required=False, label="The text that meets it", help_text="If the text had to change."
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
            self.fields["agenda_item"].label = "Or by the body itself, at"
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
    person = forms.ModelChoiceField(people(), label="Who does both duties")
    duty = forms.ChoiceField(choices=Override.Duty, label="May")
    reason = forms.CharField(
        widget=lines(2),
        label="Why nobody else can",
        help_text="Another officer agrees to it, signed in, within a week.",
    )


class ProposalField(forms.ModelChoiceField):
    """What was asked for, each with its reason: the second officer agrees to that too."""

    def label_from_instance(self, obj: OverrideProposal) -> str:
        return f"{obj}. The reason: {obj.reason}"


class AgreeForm(ActForm):
    proposal = ProposalField(OverrideProposal.objects.none(), label="What was asked for", empty_label=None)

    def choose(self, about: AgendaItem) -> None:
        offer(self, "proposal", duty_overrides.open_proposals(about))


class WaitingEditionField(forms.ModelChoiceField):
    """Editions that wait for a body, each with what can be decided of it between meetings."""

    def label_from_instance(self, obj: Submission) -> str:
        edition = str(obj.passage.edition)
        return edition if obj.state == SubmissionState.PROPOSED else f"{edition} (on an agenda: only to let it go)"


def an_answer(label: str) -> forms.IntegerField:
    """How many members answered so in a written procedure."""
    return forms.IntegerField(required=False, min_value=0, max_value=999, label=label)


class BetweenMeetingsForm(ActForm):
    submission = WaitingEditionField(
        Submission.objects.none(),
        required=False,
        label="On the edition",
        empty_label="None",
        help_text="Its text is the one that was pinned when it was put before the body.",
    )
    title = forms.CharField(
        max_length=255, required=False, label="Or on anything else", help_text="What it was about, in a few words."
    )
    concerns = EarlierDecision(
        Decision.objects.none(),
        required=False,
        label="It decides again",
        empty_label="Nothing that was sent back",
        help_text="What councillors called in and scrutiny sent back.",
    )
    basis = forms.ChoiceField(choices=[(each.value, each.label) for each in OUTSIDE_A_MEETING])
    outcome = forms.ChoiceField(choices=OUTCOMES)
    wording = forms.CharField(widget=lines(4), label="What was decided, word for word")
    reasons = forms.CharField(required=False, widget=lines(3))
    alternatives = forms.CharField(required=False, widget=lines(2), label="Alternatives considered")
    shortfall_reason = build_reason_field(
        "Reason for missing implications", when="Only needed if the edition lacks a required implication."
    )
    decided_by = forms.ModelChoiceField(people(), required=False, help_text="Leave empty for a written procedure.")
    votes_for = an_answer("Answered in writing: for")
    votes_against = an_answer("Answered in writing: against")
    abstentions = an_answer("Answered in writing: abstained")
    decided_on = forms.DateField(widget=DayInput(), label="On")
    authorised_by = EarlierDecision(
        Decision.objects.none(), required=False, label="Under the resolution", help_text="That gave the power."
    )
    clause = forms.CharField(
        max_length=300, required=False, label="Or under the constitution", help_text="The part and paragraph."
    )

    access = forms.ChoiceField(choices=Access, initial=Access.OPEN, label="Who may read it")
    exempt_paragraph = a_paragraph(of="decision")
    closed_reason = a_closed_reason()
    public_title = forms.CharField(
        max_length=255, required=False, label="A title that everyone may read", help_text="Of a private decision."
    )
    public_wording = forms.CharField(
        required=False, widget=lines(3), label="The part that anyone may read", help_text="Of a private decision."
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
        given = delegated.lawful(about, timezone.localdate())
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
            self.add_error(None, "Some of a condition cannot be read. It is marked there.")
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
        label="Why it is not so",
        help_text="Anyone reads it who reads the decision. Say nothing that is private.",
    )
    says = (
        "Nobody decided this. Both entries stay, and the second says so. Once that is confirmed, what it was about waits "
        "for the body as before."
    )


class PutRightForm(ActForm):
    """What a source says of a decision, started from how it was entered."""

    title = forms.CharField(max_length=255, label="What it was about")
    outcome = forms.TypedChoiceField(choices=OUTCOMES, coerce=Outcome)
    wording = forms.CharField(required=False, widget=lines(4), label="What was decided, word for word")
    decided_on = forms.DateField(required=False, widget=DayInput(), label="On")
    date_stated = forms.CharField(
        max_length=50, required=False, label="Or when, in the words of the source", help_text="For example: June 2024."
    )
    minute_number = forms.CharField(max_length=20, required=False, label="Minute number")
    source = forms.CharField(max_length=300, help_text="The paper it is known from, or its address.")

    def choose(self, about: Decision) -> None:
        self.initial.update({name: getattr(about, name) for name in self.fields})


class ReviewForm(ActForm):
    review_by = forms.DateField(widget=DayInput(), label="To be looked at again by")

    def choose(self, about: Edition) -> None:
        self.initial.setdefault("review_by", about.review_by)


class EndReviewForm(ActForm):
    says = "If something is to change, begin the next edition instead: once that is in force, this review is over."
    reason = forms.CharField(widget=lines(3), label="What was found")
    review_by = forms.DateField(widget=DayInput(), label="To be looked at again by")

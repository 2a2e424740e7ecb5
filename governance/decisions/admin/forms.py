"""Forms for decisions."""

from typing import Any

from django import forms
from django.utils import timezone

from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import redactor_for
from governance.decisions import confirmation_summary, mandates, shortfalls, sign_off
from governance.decisions.actions import confirm, duty_overrides
from governance.decisions.admin import resolution_wording
from governance.decisions.admin.decision_forms import ConditionFormSet, ConditionsMixin, FormalitiesForm
from governance.decisions.conditions import text_changes
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.meetings.actions import private_session
from governance.meetings.admin.hidden_content import check_private_edition, check_private_item
from governance.models import (
    OPEN_STATES,
    Access,
    AgendaItem,
    Basis,
    Body,
    Decision,
    DecisionQuery,
    Edition,
    Override,
    OverrideProposal,
    Person,
    Submission,
)
from governance.models.decisions.decision import OUTSIDE_A_MEETING, Status
from governance.rules import effective_dates, resolutions
from governance.states import GRANTING, SubmissionState
from governance.ui.base import get_current_person
from governance.ui.base_forms import BaseActionForm, ReasonForm
from governance.ui.fields import (
    OUTCOMES,
    DayInput,
    DecisionChoiceField,
    DocumentField,
    build_exemption_reason_field,
    build_paragraph_field,
    build_reason_field,
    require_reason,
    selectable_people,
    set_choices,
    set_queryset,
    textarea,
)
from signpost.forms.choices import offer_valid_choices
from signpost.hidden_content.forms import HiddenContentMixin

# The vote counts of a written procedure.
WRITTEN_VOTE_FIELDS = ("votes_for", "votes_against", "abstentions")


def _find_edition(about: AgendaItem | Decision | Edition) -> Edition | None:
    if isinstance(about, Edition):
        return about
    return about.submission.passage.edition if about.submission else None


class MakePublicForm(HiddenContentMixin, ReasonForm):
    """Lists everything that will be published, since an item recorded against the wrong edition would be included."""

    hidden_content_advice = "Tick the box only if anyone may read all of each file, or it has been redacted."

    def configure(self, about: AgendaItem | Decision | Edition) -> None:
        edition = _find_edition(about)
        if edition and (titles := private_session.titles_made_public_with(edition)):
            self.intro = (
                f"This will publish “{edition}” and the private items and decisions about it: "
                f"{'; '.join(f'“{title}”' for title in titles)}. If one of these was recorded against the wrong draft, "
                "mark it as entered in error first. It will then stay private and no longer restrict this one."
            )
        if edition:
            self.ask_about_hidden_content(check_private_edition(edition))
        elif isinstance(about, AgendaItem):
            self.ask_about_hidden_content(check_private_item(about))


class LockVersionForm(DraftAttachmentsMixin, BaseActionForm):
    def configure(self, about: AgendaItem | Decision) -> None:
        source = about.submission if isinstance(about, AgendaItem) else about
        if source and source.pin:
            self.ask_about_attachments(source.pin.edition)


class BaseConfirmationForm(BaseActionForm):
    """Shows a summary of everything that confirming makes final."""

    intro = "You are confirming that this is an accurate record. Any later correction is published, and must be confirmed too."

    def configure(self, about: Decision) -> None:
        self.made_final = confirmation_summary.build_summary(about)
        self.difference = text_changes.compare_signed_off(about)


class QueriesMixin(BaseActionForm):
    @property
    def queries(self) -> list[DecisionQuery]:
        """The decision's open queries, if the user belongs to its body."""
        if self.request is None or not redactor_for(self.request.user).can_read(subject_of(self.about)):
            return []
        return list(sign_off.get_open_queries().filter(decision=self.about))


class ConfirmForm(QueriesMixin, BaseConfirmationForm):
    intro_template = "governance/admin/decisions/_confirm_intro.html"

    def configure(self, about: Decision) -> None:
        super().configure(about)
        if about.is_mistake:
            self.intro = "You are confirming that this decision was never taken and was entered in error."


class ReplyForm(QueriesMixin):
    intro_template = "governance/admin/decisions/_reply_intro.html"
    reply = forms.CharField(widget=textarea(3), max_length=DecisionQuery.MAX_LENGTH, help_text="This is not published.")


class LinkForm(BaseActionForm):
    person = forms.ModelChoiceField(Person.objects.none(), label="Send to", empty_label=None)

    def configure(self, about: Decision) -> None:
        if about.agenda_item_id:
            self.intro = "One link covers all the decisions of this meeting."
        if sent := sign_off.get_live_links(about).last():
            self.warning = f"{sent.person} already has a link to this decision. Sending them another cancels it."
        chair_ids = [chair.pk for chair in mandates.chairs(about.body, timezone.localdate())]
        set_queryset(self, "person", Person.objects.filter(pk__in=[*chair_ids, about.decided_by_id]))
        offer_valid_choices(self, "person", lambda person: confirm.validate_recipient(decision=about, person=person))


class SheetForm(BaseConfirmationForm):
    sheet = DocumentField(
        label="Signed decision sheet",
        help_text="A scan: PDF, PNG or JPEG.",
        widget=forms.ClearableFileInput({"accept": ".pdf,.png,.jpg,.jpeg"}),
    )


class OverrideForm(BaseActionForm):
    person = forms.ModelChoiceField(selectable_people(), label="Person who needs permission")
    duty = forms.ChoiceField(choices=Override.Duty, label="Permitted to")
    reason = forms.CharField(
        widget=textarea(2),
        label="Reason no one else can do this",
        help_text="A second officer must approve the request within a week.",
    )

    def configure(self, about: AgendaItem) -> None:
        by = get_current_person(self.request)
        offer_valid_choices(self, "person", lambda person: duty_overrides.validate_nominee(person=person, by=by))


class ProposalField(forms.ModelChoiceField):
    """Labels each override request with its reason, which the second officer also approves."""

    def label_from_instance(self, obj: OverrideProposal) -> str:
        return f"{obj}. Reason: {obj.reason}"


class ApproveOverrideForm(BaseActionForm):
    proposal = ProposalField(OverrideProposal.objects.none(), label="Request", empty_label=None)

    def configure(self, about: AgendaItem) -> None:
        set_queryset(self, "proposal", duty_overrides.open_proposals(about))


class WaitingEditionField(forms.ModelChoiceField):
    """Labels each open submission with its edition, and says if it can only be withdrawn between meetings."""

    def label_from_instance(self, obj: Submission) -> str:
        edition = str(obj.passage.edition)
        return edition if obj.state == SubmissionState.PROPOSED else f"{edition} (on an agenda: can only be withdrawn)"


def _build_vote_field(label: str) -> forms.IntegerField:
    return forms.IntegerField(required=False, min_value=0, max_value=999, label=label)


class BetweenMeetingsForm(ConditionsMixin):
    submission = WaitingEditionField(
        Submission.objects.none(),
        required=False,
        label="Draft",
        empty_label="None",
        help_text="The decision applies to the version that was submitted.",
    )
    title = forms.CharField(
        max_length=255, required=False, label="Or another subject", help_text="A short title for the decision."
    )
    concerns = DecisionChoiceField(
        Decision.records.none(),
        required=False,
        label="Decision being reconsidered",
        empty_label="None",
        help_text="A decision that was called in and referred back by scrutiny.",
    )
    basis = forms.TypedChoiceField(coerce=Basis)
    outcome = forms.ChoiceField(choices=[("", "Choose"), *OUTCOMES])
    wording = forms.CharField(widget=textarea(4), label="Wording of decision")
    reasons = forms.CharField(required=False, widget=textarea(3))
    alternatives = forms.CharField(required=False, widget=textarea(2), label="Alternatives considered")
    shortfall_reason = build_reason_field(
        "Reason for missing implications", when="Only needed if the draft lacks a required implication."
    )
    decided_by = forms.ModelChoiceField(
        selectable_people(), required=False, help_text="Leave blank for a written procedure."
    )
    votes_for = _build_vote_field("Written votes for")
    votes_against = _build_vote_field("Written votes against")
    abstentions = _build_vote_field("Written abstentions")
    decided_on = forms.DateField(widget=DayInput(), label="Date of decision")
    authorised_by = DecisionChoiceField(
        Decision.records.none(),
        required=False,
        label="Delegating resolution",
        help_text="The resolution that delegated this decision.",
    )
    clause = forms.CharField(
        max_length=300, required=False, label="Or constitution reference", help_text="Part and paragraph."
    )

    access = forms.TypedChoiceField(choices=Access, coerce=Access, initial=Access.OPEN, label="Public or exempt")
    exempt_paragraph = build_paragraph_field(of="decision")
    closed_reason = build_exemption_reason_field()
    public_title = forms.CharField(
        max_length=255, required=False, label="Public title", help_text="Only for an exempt or confidential decision."
    )
    public_wording = forms.CharField(
        required=False,
        widget=textarea(3),
        label="Public summary",
        help_text="Only for an exempt or confidential decision.",
    )

    def __init__(self, *args: Any, replaces: Decision | None = None, **kwargs: Any) -> None:
        """`replaces` is a decision that is being corrected, whose own choices are then offered too."""
        self.replaces = replaces
        super().__init__(*args, **kwargs)

    def configure(self, about: Body) -> None:
        replaces = self.replaces
        if resolutions.is_executive(about, timezone.localdate()):
            names = list(self.fields)
            before = names[: names.index("access")]
            formal = FormalitiesForm(body=about, replaces=replaces).fields
            self.fields |= formal
            self.order_fields([*before, *formal])
        if (sent_back := effective_dates.awaiting_reconsideration(about, replaces=replaces)).exists():
            set_queryset(self, "concerns", sent_back.select_related("agenda_item"))
        else:
            del self.fields["concerns"]
        waiting = Submission.objects.filter(body=about, state__in=OPEN_STATES)
        set_queryset(self, "submission", waiting.select_related("passage__edition__document").order_by("submitted_at"))
        candidates = [replaces.submission] if replaces else waiting.select_related("passage__edition__document")
        has_text = any(candidates)
        self.conditions = ConditionFormSet(self.data, prefix="condition", more=3, form_kwargs={"has_text": has_text})
        self.shortfalls = {candidate: shortfalls.find_missing_implications(candidate) for candidate in candidates}
        if not any(self.shortfalls.values()):
            del self.fields["shortfall_reason"]
        # Offer only the bases that are lawful for this type of body.
        lawful_bases = mandates.lawful_bases(about, timezone.localdate())
        bases = [(basis.value, basis.label) for basis in OUTSIDE_A_MEETING if basis in lawful_bases]
        set_choices(self, "basis", [("", "Choose"), *bases])
        if Basis.WRITTEN_PROCEDURE not in lawful_bases:
            for name in WRITTEN_VOTE_FIELDS:
                del self.fields[name]
        # A rescinded delegation was still valid until it was rescinded.
        resolved = Decision.records.confirmed_or_imported().filter(body=about, outcome__in=GRANTING)
        delegations = resolved.exclude(delegates="").filter(current__status__in=[Status.CURRENT, Status.RESCINDED])
        set_queryset(self, "authorised_by", delegations.select_related("agenda_item"))

    def clean(self) -> dict[str, Any]:
        super().clean()
        submission = self.cleaned_data.get("submission")
        require_reason(self, self.shortfalls.get(submission, []))
        recommendation = submission.recommendation if submission else ""
        resolution_wording.for_resolution(submission, recommendation).check(self)
        return self.cleaned_data

"""Conditions attached to decisions, and call-ins."""

from datetime import date

from django.db import models
from django.utils import timezone

from governance.models.base import Ledgered
from governance.models.bodies import Person
from governance.models.decisions.decision import Decision
from governance.models.files import KeptFile
from governance.models.hiding.matching import normalize_text
from governance.models.meetings import Meeting
from governance.models.snapshots import Pin
from governance.states import CallInState, ConditionState
from signpost.database.history import History


class Condition(Ledgered):
    """A requirement attached to an approval. A suspensive condition blocks the edition until it is met."""

    class Discharging(models.TextChoices):
        BODY = "body", "The board"
        CHAIR = "chair", "The chair"
        OFFICER = "officer", "A named officer"

    decision = models.ForeignKey(Decision, on_delete=models.PROTECT, related_name="conditions")
    number = models.PositiveSmallIntegerField()
    text = models.TextField()
    owner = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    owner_title = models.CharField(
        "owner’s job title", max_length=200, blank=True, help_text="Shown to the public instead of a name."
    )
    due_on = models.DateField("due date", null=True, blank=True)
    suspensive = models.BooleanField(
        "must be met first", default=False, help_text="The draft cannot proceed until this condition is met."
    )
    changes_text = models.BooleanField("needs a change to the text", default=False)
    # The version that the lead officer sent for sign-off. It is cleared if the condition is found not to be met.
    sent_version = models.ForeignKey(
        Pin, null=True, blank=True, on_delete=models.PROTECT, related_name="+", verbose_name="version sent for checking"
    )
    discharging = models.CharField("discharged by", max_length=10, choices=Discharging, default=Discharging.BODY)
    discharger = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    state = models.CharField("status", max_length=10, choices=ConditionState, default=ConditionState.OPEN)
    discharge = models.OneToOneField(
        Decision, null=True, blank=True, on_delete=models.PROTECT, related_name="discharged_condition"
    )
    evidence = models.TextField(blank=True)
    evidence_file = models.ForeignKey(KeptFile, null=True, blank=True, on_delete=models.PROTECT, related_name="+")

    history = History()

    class Meta:
        ordering = ["decision", "number"]
        constraints = [models.UniqueConstraint(fields=["decision", "number"], name="condition_number_once")]

    def __str__(self) -> str:
        return f"Condition {self.number} of {self.decision}"

    @property
    def standing(self) -> str:
        """The status for display, including whether a discharge is awaiting sign-off."""
        if self.state == ConditionState.OPEN and self.discharge_id:
            return "Open, awaiting confirmation"
        return self.get_state_display()

    def is_overdue(self, on: date | None = None) -> bool:
        """Return whether it is still open after its date."""
        is_past = self.due_on is not None and self.due_on < (on or timezone.localdate())
        return is_past and self.state == ConditionState.OPEN

    @property
    def is_external(self) -> bool:
        """Whether it is signed off outside Signpost, so that nobody confirms the clerk's record of that."""
        return self.decision.is_external or self.decision.body.is_recorded_elsewhere

    def copy_sign_off(self, previous: "Condition") -> None:
        """Take the status and evidence of the condition that this one replaces in a correction."""
        self.state = previous.state
        self.evidence = previous.evidence
        self.evidence_file = previous.evidence_file

    def says(self, text: str) -> bool:
        """Return whether `text` matches the condition's text after normalisation."""
        return normalize_text(self.text).strip(" .") == normalize_text(text).strip(" .")


class CallIn(Ledgered):
    """A request by members to review an executive decision before it takes effect (Local Government Act 2000,
    section 9F).
    """

    decision = models.ForeignKey(Decision, on_delete=models.PROTECT, related_name="call_ins")
    received_at = models.DateTimeField()
    grounds = models.TextField()
    # The IDs of the people who signed.
    signatories = models.JSONField(default=list)
    state = models.CharField("status", max_length=15, choices=CallInState, default=CallInState.RECEIVED)
    heard_at = models.ForeignKey(Meeting, null=True, blank=True, on_delete=models.PROTECT, related_name="call_ins")
    answer = models.TextField(
        "outcome", blank=True, help_text="Why the call-in is invalid, or the resolution of the meeting that heard it."
    )

    history = History()

    class Meta:
        ordering = ["-received_at"]

    def __str__(self) -> str:
        return f"Call-in of {self.decision}"

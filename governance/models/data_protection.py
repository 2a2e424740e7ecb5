"""Erasures (requested by one officer and agreed by another), legal holds, and public rectification notes."""

from django.db import models
from django.db.models import F, Q
from django.utils import timezone

from governance.models.base import AppendOnly, Ledgered
from governance.models.bodies import Body, Person
from governance.models.decisions.decision import Decision
from governance.models.meetings import Meeting
from signpost.database.history import History
from signpost.dates import format_date

# Starts the subject of a request that is for mentions of a name, and for no one record. A number follows.
NAME_PREFIX = "name:"


class ErasureRequest(Ledgered):
    """An officer's request to erase text, a file or a name, which a second officer approves or refuses."""

    class Basis(models.TextChoices):
        PERSON = "person", "Request by the data subject (UK GDPR, article 17)"
        RETENTION = "retention", "Retention period ended (UK GDPR, article 5(1)(e))"
        UNLAWFUL = "unlawful", "Unlawful processing (UK GDPR, article 17(1)(d))"
        COURT = "court", "A court order"

    class State(models.TextChoices):
        ASKED = "asked", "Awaiting second officer"
        DONE = "done", "Erased"
        REFUSED = "refused", "Refused"

    # A ledger subject, such as "decision:7", "person:3" or "paper:12".
    subject = models.CharField("record", max_length=100, db_index=True)
    part = models.CharField(
        "field", max_length=50, blank=True, help_text="Leave blank to erase all the text in the record."
    )
    # Some stored requests list the records that a shared name was to be erased from, and those that were offered.
    # They are part of those rows' ledger entries. New requests leave them empty.
    also_in = models.JSONField(default=list, blank=True, editable=False)
    offered = models.JSONField(default=list, blank=True, editable=False)
    # The other versions and copies that the second officer chose not to erase.
    left = models.JSONField("records left unchanged", default=list, blank=True, editable=False)
    basis = models.CharField(max_length=15, choices=Basis)
    reason = models.TextField(help_text="The reason is retained, so do not repeat the data to be erased.")
    state = models.CharField("status", max_length=10, choices=State, default=State.ASKED)
    asked_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    asked_at = models.DateTimeField("date requested")
    answered_by = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    answered_at = models.DateTimeField("date decided", null=True, blank=True)
    answer = models.TextField("reason for refusal", blank=True)

    history = History()

    class Meta:
        ordering = ["-asked_at", "-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["subject", "part"], condition=Q(state="asked"), name="erasure_asked_once_at_a_time"
            ),
            models.CheckConstraint(
                condition=Q(answered_by__isnull=True) | ~Q(state="done") | ~Q(asked_by=F("answered_by")),
                name="erasure_by_two_officers",
            ),
        ]

    def __str__(self) -> str:
        if self.is_for_name:
            return f"Erasure of a name ({self.subject.removeprefix(NAME_PREFIX)})"
        return f"Erasure of {self.subject} {self.part}".strip()

    @property
    def is_for_name(self) -> bool:
        return self.subject.startswith(NAME_PREFIX)


class PendingErasure(models.Model):
    """The names and mentions that await the second officer. It is deleted with the answer, so the name is not kept."""

    request = models.OneToOneField(ErasureRequest, on_delete=models.CASCADE, related_name="+")
    names = models.JSONField()
    anchors = models.JSONField()

    def __str__(self) -> str:
        return str(self.request)


class ErasedFile(models.Model):
    """A file whose erasure is committed, but which may still be on disk. The row is deleted with the file."""

    # Relative to DATA_DIR.
    path = models.TextField()

    def __str__(self) -> str:
        return f"Erased file {self.pk}"


class Erasure(AppendOnly):
    """The receipt for erasing one row's text or file. It keeps the date, legal basis and hash."""

    request = models.ForeignKey(ErasureRequest, on_delete=models.PROTECT, related_name="erasures")
    subject = models.CharField(max_length=100, db_index=True)
    # The row's digest in the ledger, or a file's SHA-256.
    sha256 = models.CharField(max_length=64)
    # The last entry whose payload may have been deleted.
    up_to = models.PositiveBigIntegerField()
    at = models.DateTimeField()

    class Meta:
        ordering = ["-at", "-pk"]

    def __str__(self) -> str:
        return f"Erasure of {self.subject}"

    @property
    def notice(self) -> str:
        """The text shown in place of the erased text. For a name, it is worded to fit inside a sentence."""
        day = format_date(timezone.localdate(self.at))
        if self.request.subject.startswith(("person:", NAME_PREFIX)):
            return f"(name erased on {day})"
        return f"Erased on {day}: {self.request.get_basis_display()}"


class LegalHold(Ledgered):
    """A hold that blocks a record's disposal and erasure, for example during an inquiry."""

    subject = models.CharField("record", max_length=100, db_index=True)
    reason = models.TextField()
    until = models.DateField("review date", null=True, blank=True, help_text="The hold continues until it is lifted.")
    placed_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    placed_at = models.DateTimeField()
    lifted_at = models.DateTimeField(null=True, blank=True)

    history = History()

    class Meta:
        ordering = ["-placed_at", "-pk"]
        constraints = [
            models.UniqueConstraint(fields=["subject"], condition=Q(lifted_at__isnull=True), name="held_once_at_a_time")
        ]

    def __str__(self) -> str:
        return f"Legal hold on {self.subject}"


class Rectification(AppendOnly):
    """A public note that corrects a decision or a meeting's record without changing it."""

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="+", verbose_name="committee or board")
    decision = models.ForeignKey(
        Decision, null=True, blank=True, on_delete=models.PROTECT, related_name="rectifications"
    )
    meeting = models.ForeignKey(Meeting, null=True, blank=True, on_delete=models.PROTECT, related_name="rectifications")
    note = models.TextField()
    asked_on = models.DateField("date requested")
    noted_at = models.DateTimeField()
    noted_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")

    class Meta:
        ordering = ["noted_at", "pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(decision__isnull=True, meeting__isnull=False)
                | Q(decision__isnull=False, meeting__isnull=True),
                name="rectification_of_one_thing",
            )
        ]

    def __str__(self) -> str:
        return f"Note to {self.decision or self.meeting}"

    @property
    def sentence(self) -> str:
        """The note with its date, for display."""
        return f"Note added on {format_date(timezone.localdate(self.noted_at))}: {self.note}"

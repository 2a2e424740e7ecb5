"""Immutable snapshots of exactly what was submitted to a body."""

from django.db import models

from governance.models.base import AppendOnly, Ledgered
from governance.models.bodies import Person
from governance.models.documents import Edition
from governance.models.hiding import stored_counts
from signpost.database.history import History
from signpost.dates import format_date_time


class Pin(AppendOnly):
    """A snapshot of an edition's text."""

    edition = models.ForeignKey(Edition, on_delete=models.PROTECT, related_name="pins", verbose_name="document version")
    revision = models.ForeignKey("wagtailcore.Revision", null=True, on_delete=models.PROTECT, related_name="+")
    schema = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=255)
    content = models.TextField(help_text="Canonical JSON of the page’s fields.")
    html = models.TextField("text", help_text="The text as it was when this version was locked.")
    manifest = models.TextField(help_text="Canonical JSON listing the attachments and other referenced content.")
    fingerprint = models.CharField(max_length=64)
    pinned_at = models.DateTimeField("date locked")
    pinned_by = models.ForeignKey(
        Person, null=True, on_delete=models.PROTECT, related_name="+", verbose_name="locked by"
    )
    authors = models.ManyToManyField(Person, through="PinAuthor", related_name="+")
    # Set if a body amended the text at its meeting, or delegated authority for minor changes.
    amends = models.ForeignKey("self", null=True, on_delete=models.PROTECT, related_name="amended_by")
    amended_under = models.ForeignKey("governance.Decision", null=True, on_delete=models.PROTECT, related_name="+")

    # A copy that was kept at the workshop or shared for comment, on which no board relies.
    WORKING_COPY = models.Q(workshop__isnull=False) | models.Q(consultation__isnull=False)

    class Meta:
        verbose_name = "submitted version"
        ordering = ["-pinned_at"]

    def __str__(self) -> str:
        return f"{self.title}, version of {format_date_time(self.pinned_at)}"

    @property
    def has_small_count(self) -> bool:
        """Whether `content` holds a figure that `html` suppresses, and so must not be published."""
        return stored_counts.is_in_snapshot(self.content)

    @property
    def public_fingerprint(self) -> str:
        """The fingerprint, or "" if a reader could work out a small count from it."""
        return "" if stored_counts.is_fingerprint_guessable(self) else self.fingerprint


class PinAuthor(AppendOnly):
    """An author of the snapshot's text, who therefore may not record or confirm its decision."""

    pin = models.ForeignKey(Pin, on_delete=models.PROTECT, related_name="+")
    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["pin", "person"], name="pin_author_once")]


class PinnedFile(AppendOnly):
    """A snapshot's attachment. Its content is in the content-addressed store under `sha256`."""

    pin = models.ForeignKey(Pin, on_delete=models.PROTECT, related_name="files")
    name = models.CharField(max_length=255)
    media_type = models.CharField(max_length=100)
    size = models.PositiveBigIntegerField()
    sha256 = models.CharField(max_length=64)

    class Meta:
        verbose_name = "submitted attachment"
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name


class StoredPriority(models.Model):
    """A priority of a snapshot that has it in ordinary text. Read it through `documents.priorities`, which redacts."""

    pin = models.ForeignKey(Pin, on_delete=models.PROTECT, related_name="stored_priorities")
    title = models.TextField()
    text = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]
        verbose_name_plural = "stored priorities"

    def __str__(self) -> str:
        return f"A priority of snapshot {self.pin_id}"


class TextCorrection(Ledgered):
    """A correction to an approved text. Once a second officer accepts it, `pin` replaces the snapshot that it amends."""

    class State(models.TextChoices):
        SENT = "sent", "Waiting to be checked"
        ACCEPTED = "accepted", "Accepted"
        RETURNED = "returned", "Returned"
        WITHDRAWN = "withdrawn", "Withdrawn"

    # The states in which someone has a task.
    OPEN = (State.SENT, State.RETURNED)

    pin = models.OneToOneField(
        Pin, on_delete=models.PROTECT, related_name="correction", verbose_name="corrected version"
    )
    reason = models.TextField("reason for correction")
    state = models.CharField("status", max_length=10, choices=State, default=State.SENT)
    checked_by = models.ForeignKey(Person, null=True, on_delete=models.PROTECT, related_name="+")
    checked_on = models.DateField(null=True)
    return_reason = models.TextField("reason for returning it", blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"Correction to {self.pin.edition}"

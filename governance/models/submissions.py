"""Submissions of an edition to a body, one for each stage of an approval round, and the papers that go with them."""

from django.db import models
from django.db.models import Q

from governance.models.base import Ledgered
from governance.models.bodies import Body, Person
from governance.models.documents import Edition, Passage
from governance.models.files import KeptFile
from governance.models.snapshots import Pin
from governance.states import SubmissionState
from signpost.database.history import History


class Basis(models.TextChoices):
    """The procedure by which a decision was made."""

    MEETING = "meeting", "At a meeting"
    DELEGATED = "delegated", "Under delegated authority"
    CHAIRS_ACTION = "chairs_action", "Chair’s action between meetings"
    WRITTEN_PROCEDURE = "written_procedure", "Written procedure"
    INDIVIDUAL_EXECUTIVE = "individual_executive", "Individual executive member"
    IMPORTED = "imported", "Imported from an earlier record"
    EXTERNAL = "external", "Taken from the board’s own record"


class Access(models.TextChoices):
    OPEN = "open", "Open"
    EXEMPT = "exempt", "Exempt (Schedule 12A)"
    CONFIDENTIAL = "confidential", "Confidential (section 100A(3))"
    NOT_FOR_PUBLICATION = "not_for_publication", "Not for publication"


# Access levels that are not public.
CLOSED = (Access.EXEMPT, Access.CONFIDENTIAL, Access.NOT_FOR_PUBLICATION)


# States in which a submission awaits a decision.
OPEN_STATES = (SubmissionState.PROPOSED, SubmissionState.SCHEDULED, SubmissionState.PUBLISHED)


class Submission(Ledgered):
    """A snapshot submitted to one body, as one stage of an approval round."""

    passage = models.ForeignKey(
        Passage, on_delete=models.PROTECT, related_name="submissions", verbose_name="submission for approval"
    )
    stage = models.PositiveSmallIntegerField()
    body = models.ForeignKey(
        Body, on_delete=models.PROTECT, related_name="submissions", verbose_name="committee or board"
    )
    pin = models.ForeignKey(
        Pin, null=True, on_delete=models.PROTECT, related_name="submissions", verbose_name="submitted version"
    )
    basis = models.CharField(max_length=25, choices=Basis, default=Basis.MEETING)
    access = models.CharField(max_length=20, choices=Access, default=Access.OPEN)
    # Details of a private submission, which its agenda item repeats.
    exempt_paragraph = models.PositiveSmallIntegerField(
        null=True, blank=True, help_text="Paragraph 1 to 7 of Schedule 12A, Part 1."
    )
    closed_reason = models.TextField(
        "reason for exemption",
        blank=True,
        help_text="Why the public interest in the exemption outweighs the public interest in disclosure.",
    )
    public_title = models.CharField(
        max_length=255, blank=True, help_text="A title that does not disclose the exempt information."
    )
    recommendation = models.TextField(blank=True, help_text="The lead officer’s recommendation to the board.")
    state = models.CharField("status", max_length=15, choices=SubmissionState, default=SubmissionState.PROPOSED)
    submitted_at = models.DateTimeField()
    submitted_by = models.ForeignKey(Person, null=True, on_delete=models.PROTECT, related_name="+")

    history = History()

    class Meta:
        ordering = ["passage", "stage"]
        constraints = [
            models.UniqueConstraint(fields=["passage", "stage"], name="one_submission_a_stage"),
            models.UniqueConstraint(
                fields=["passage"],
                condition=Q(state__in=OPEN_STATES),
                name="one_open_submission_a_passage",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.passage.edition} to {self.body}"


class CoverNote(Ledgered):
    """The lead officer's text for a draft's cover reports. Each edit is a new row, so earlier reports keep theirs."""

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="cover_notes", verbose_name="document version"
    )
    background = models.TextField(blank=True)
    contact = models.CharField("contact officer", max_length=255, blank=True)
    saved_at = models.DateTimeField()

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"Background and contact: {self.edition}"


class Appendix(Ledgered):
    """A file that supports a draft but is not part of its text. On an agenda, it is the paper with the same `file`."""

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="appendices", verbose_name="document version"
    )
    title = models.CharField(max_length=255)
    file = models.ForeignKey(KeptFile, on_delete=models.PROTECT, related_name="appendices")
    access = models.CharField(max_length=20, choices=Access, default=Access.OPEN)
    added_at = models.DateTimeField()
    removed_at = models.DateTimeField(null=True, blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name_plural = "appendices"

    def __str__(self) -> str:
        return self.title

    @property
    def is_private(self) -> bool:
        return self.access in CLOSED

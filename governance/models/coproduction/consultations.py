"""Public consultations and private circulations of a snapshot of a draft, and what people send in reply."""

import secrets
from collections.abc import Collection
from typing import Any, Self

from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from governance.models.base import GovernedQuerySet, Ledgered
from governance.models.documents import Edition
from governance.models.hiding.reader import redact_for_reader
from governance.models.snapshots import Pin
from governance.models.submissions import CLOSED
from signpost.database.erasure import ERASED
from signpost.database.history import History


class ConsultationQuerySet(GovernedQuerySet):
    def public(self) -> "ConsultationQuerySet":
        """Return the consultations that have opened, except private or cancelled ones and those on an exempt draft."""
        started = self.filter(is_private=False, opens_on__lte=timezone.localdate(), cancelled_on=None)
        return started.exclude(edition__passages__submissions__access__in=CLOSED)


class Consultation(Ledgered):
    """A period in which anyone can comment on one snapshot of a draft. Both dates are inclusive.

    A private one is a circulation: only its reviewers can read it, and it has no published results."""

    class Status(models.TextChoices):
        SCHEDULED = "scheduled", "Not open yet"
        OPEN = "open", "Open"
        CLOSED = "closed", "Closed"
        RESULTS = "results", "Results published"
        CANCELLED = "cancelled", "Cancelled"

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="consultations", verbose_name="document version"
    )
    pin = models.OneToOneField(Pin, on_delete=models.PROTECT, related_name="consultation")
    title = models.CharField(max_length=200)
    introduction = models.TextField()
    opens_on = models.DateField("opening date")
    closes_on = models.DateField("closing date")
    results = models.TextField("summary of results", blank=True)
    results_published_on = models.DateField(null=True, blank=True)
    cancelled_on = models.DateField(null=True, blank=True)
    answers_sent_on = models.DateField("answers last sent to reviewers", null=True, blank=True)
    is_private = models.BooleanField("private circulation", default=False)
    asks_agreement = models.BooleanField("ask whether people agree with each section", default=False)
    topic_codes = models.JSONField("topics", default=list, blank=True)

    objects = ConsultationQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    history = History()

    class Meta:
        ordering = ["-closes_on", "-pk"]
        constraints = [
            models.CheckConstraint(condition=Q(closes_on__gte=F("opens_on")), name="consultation_dates_in_order")
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("governance:consultation", args=[self.pk])

    @property
    def status(self) -> "Consultation.Status":
        today = timezone.localdate()
        if self.cancelled_on:
            return self.Status.CANCELLED
        if self.results_published_on:
            return self.Status.RESULTS
        if today < self.opens_on:
            return self.Status.SCHEDULED
        return self.Status.OPEN if today <= self.closes_on else self.Status.CLOSED

    @property
    def is_open(self) -> bool:
        return self.status == self.Status.OPEN


class Reviewer(models.Model):
    """A person or group with a link to a circulation. Their details stay out of the ledger."""

    consultation = models.ForeignKey(Consultation, on_delete=models.PROTECT, related_name="reviewers")
    name = models.CharField(max_length=254)
    email = models.EmailField(blank=True)
    token = models.CharField(max_length=64, unique=True, editable=False, default=secrets.token_hex)
    invited_on = models.DateField(default=timezone.localdate)
    revoked_on = models.DateField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Reviewer {self.pk}"

    def get_private_url(self) -> str:
        return reverse("governance:review", args=[self.token])

    @property
    def is_revoked(self) -> bool:
        return self.revoked_on is not None or self.name == ERASED


class Respondent(models.TextChoices):
    PARENT = "parent", "Parent or carer"
    YOUNG_PERSON = "young_person", "Young person"
    PROFESSIONAL = "professional", "Professional"
    OTHER = "other", "Other"


class ConsultationResponse(models.Model):
    """One anonymous person's agreement or disagreement with the sections of a draft."""

    class Answer(models.TextChoices):
        AGREE = "agree", "Agree"
        DISAGREE = "disagree", "Disagree"
        NOT_SURE = "not_sure", "Not sure"

    consultation = models.ForeignKey(Consultation, on_delete=models.PROTECT, related_name="responses")
    token = models.CharField(max_length=64, unique=True, editable=False)
    respondent = models.CharField("answering as", max_length=20, choices=Respondent)
    answers = models.JSONField(help_text="Answers by section number.")

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"Consultation response {self.pk}"


class ConsultationCommentQuerySet(models.QuerySet["ConsultationComment"]):
    def counted(self) -> "ConsultationCommentQuerySet":
        """Return the comments that count as responses: all but the withdrawn ones."""
        return self.exclude(status=ConsultationComment.Status.WITHDRAWN)

    def for_officers(self) -> "ConsultationCommentQuerySet":
        """Return the comments that officers may read. Only the safeguarding team reads held ones."""
        return self.counted().exclude(status=ConsultationComment.Status.HELD)

    def held(self) -> "ConsultationCommentQuerySet":
        return self.filter(status=ConsultationComment.Status.HELD)

    def pending(self) -> "ConsultationCommentQuerySet":
        return self.filter(status=ConsultationComment.Status.PENDING)

    def approved(self) -> "ConsultationCommentQuerySet":
        return self.filter(status=ConsultationComment.Status.APPROVED)


class ConsultationComment(models.Model):
    """A comment on a section. `text` is never public; `public_text` is the version that an officer approved.

    It is not in the ledger and has no history, so that withdrawing it leaves no copy."""

    class Status(models.TextChoices):
        PENDING = "pending", "Awaiting moderation"
        APPROVED = "approved", "Approved for publication"
        REJECTED = "rejected", "Not for publication"
        HELD = "held", "Held for safeguarding"
        WITHDRAWN = "withdrawn", "Withdrawn"
        DEALT_WITH = "dealt_with", "Dealt with"

    class RejectionReason(models.TextChoices):
        VEXATIOUS = "vexatious", "It is abusive or vexatious"
        INDIVIDUAL_CASE = "individual_case", "It is about one person’s support"

    consultation = models.ForeignKey(Consultation, on_delete=models.PROTECT, related_name="comments")
    token = models.CharField(max_length=64, unique=True, editable=False)
    section = models.PositiveSmallIntegerField(
        help_text="The section’s position in the snapshot; 0 is the whole draft."
    )
    text = models.TextField()
    respondent = models.CharField("answering as", max_length=20, choices=Respondent, blank=True)
    # Set in a circulation. A comment on a public consultation is anonymous.
    reviewer = models.ForeignKey(Reviewer, null=True, blank=True, on_delete=models.PROTECT, related_name="comments")
    received_on = models.DateField(default=timezone.localdate)
    status = models.CharField(max_length=10, choices=Status, default=Status.PENDING)
    public_text = models.TextField(blank=True)
    rejection_reason = models.CharField(max_length=20, choices=RejectionReason, blank=True)
    # For a public comment, whose status is its moderation. A circulated one is closed by the status DEALT_WITH.
    is_closed = models.BooleanField("closed without an answer", default=False)
    themes = models.ManyToManyField(
        "governance.FeedbackTheme", blank=True, related_name="comments", verbose_name="answers"
    )
    # The answers that it had before it was reopened. Their private summaries go too if it is withdrawn.
    former_themes = models.ManyToManyField("governance.FeedbackTheme", blank=True, editable=False, related_name="+")
    # The answers that its reviewer has been sent as they now read, and when any was last sent.
    sent_themes = models.ManyToManyField(
        "governance.FeedbackTheme", blank=True, editable=False, related_name="sent_to_comments"
    )
    answer_sent_on = models.DateField(null=True, blank=True, editable=False)

    objects = ConsultationCommentQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=(Q(status="approved") & ~Q(public_text="")) | (~Q(status="approved") & Q(public_text="")),
                name="only_approved_comments_have_public_text",
            )
        ]

    def __str__(self) -> str:
        return f"Consultation comment {self.pk}"

    @classmethod
    def from_db(cls, db: str | None, field_names: Collection[str], values: Collection[Any], **options: Any) -> Self:
        """Redact the row for the current reader."""
        return redact_for_reader(super().from_db(db, field_names, values, **options))

    def get_private_url(self) -> str:
        """Return the URL that only the writer has."""
        return reverse("governance:consultation-own-comment", args=[self.token])

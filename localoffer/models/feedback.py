"""Comments and their responses (Children and Families Act 2014, section 30(6); SEND Regulations 2014, regulation 56),
requests for a printed copy (regulation 57), and safeguarding alerts raised by forms other than the comment form."""

from datetime import date

from django.conf import settings
from django.core.validators import MaxValueValidator
from django.db import models
from django.urls import reverse
from django.utils import timezone

from localoffer.lib.screening.flag_reasons import FlagReason
from localoffer.models.pages import GuidePage
from localoffer.models.services.listing import Service
from localoffer.models.taxonomy import Term


class Theme(models.TextChoices):
    """The subjects on which a Local Offer must seek comments."""

    CONTENT = "content", "Something is wrong or out of date"
    MISSING = "missing", "Something is missing"
    QUALITY = "quality", "How good the help is"
    ACCESS = "access", "Access to services"
    INVOLVEMENT = "involvement", "How families have a say"


class Ground(models.TextChoices):
    """The only permitted grounds for not publishing a comment."""

    VEXATIOUS = "vexatious", "It is only meant to annoy or hurt somebody"
    OWN_SERVICE = "own_service", "It is about the help that one person gets"


class CommentState(models.TextChoices):
    WAITING = "waiting", "Awaiting response"
    ANSWERED = "answered", "Answered and published"
    NOT_PUBLISHED = "not_published", "Answered, not published"
    REFERRED = "referred", "Held for safeguarding"
    WITHDRAWN = "withdrawn", "Withdrawn"


# A moderator reads these today. They reach the safeguarding mailbox only if somebody refers them.
READ_TODAY_STATUSES: dict[str, str] = {
    FlagReason.POSSIBLE: "Possible concern: read today",
    FlagReason.NOT_ENGLISH: "Not in English: read today",
    FlagReason.POSSIBLE_NOT_ENGLISH: "Possible concern, not in English: read today",
    FlagReason.REFERRAL_UNDONE: "Referral undone: read today",
}
READ_TODAY = models.Q(flag_reason__in=list(READ_TODAY_STATUSES))
URGENT_STATUS = "Urgent safeguarding concern: read now"

RESPONDED_STATES = (CommentState.ANSWERED, CommentState.NOT_PUBLISHED)
UNREAD = models.Q(flagged_at__isnull=False, acknowledged_on__isnull=True)
WITHDRAWN_UNREAD = UNREAD & models.Q(state=CommentState.WITHDRAWN, is_taken_back=True)
UNREAD_FLAGGED = (UNREAD & models.Q(state=CommentState.WAITING)) | WITHDRAWN_UNREAD
URGENT_FIRST = models.Case(
    models.When(state=CommentState.REFERRED, acknowledged_on__isnull=True, then=0),
    models.When(UNREAD_FLAGGED, then=1),
    default=2,
)


class CommentQuerySet(models.QuerySet["Comment"]):
    def published(self) -> "CommentQuerySet":
        """Return public comments, newest response first."""
        return self.filter(state=CommentState.ANSWERED).order_by("-answered_on", "-pk")

    def with_secrets(self) -> "CommentQuerySet":
        """Prefetch the data that `privacy.masking` needs to mask a comment."""
        return self.select_related("guide").prefetch_related(models.Prefetch("service", Service.objects.with_secrets()))

    def waiting(self) -> "CommentQuerySet":
        """Return comments awaiting a response, most urgent first."""
        return self.filter(state=CommentState.WAITING).order_by(URGENT_FIRST, "due_on", "pk")

    def in_queue_order(self) -> "CommentQuerySet":
        """Order open comments first, by urgency, then the rest by newest response."""
        is_done = models.Case(
            models.When(state__in=(CommentState.WAITING, CommentState.REFERRED), then=0),
            default=1,
            output_field=models.IntegerField(),
        )
        return self.order_by(URGENT_FIRST, is_done, "-answered_on", "due_on", "pk")

    def overdue(self, today: date) -> "CommentQuerySet":
        return self.waiting().filter(due_on__lt=today)

    def promised(self, today: date) -> "CommentQuerySet":
        """Return published comments whose promised action is overdue."""
        return self.filter(state=CommentState.ANSWERED, act_by__lt=today, changed="").order_by("act_by", "pk")

    def needing_call(self) -> "CommentQuerySet":
        """Return answered comments whose sender left a phone number and has not been called."""
        responded = self.filter(state__in=RESPONDED_STATES, rung_on__isnull=True).exclude(contact="")
        return responded.exclude(contact__contains="@").order_by("answered_on", "pk")

    def disclosures(self) -> "CommentQuerySet":
        """Return comments referred to the safeguarding team."""
        return self.filter(state=CommentState.REFERRED)

    def unread_disclosures(self) -> "CommentQuerySet":
        """Return referred comments that have not been marked as read."""
        return self.disclosures().filter(acknowledged_on__isnull=True).order_by("referred_on", "pk")

    def unread_flagged(self) -> "CommentQuerySet":
        """Return the flagged comments that nobody has marked as read or dealt with."""
        return self.filter(UNREAD_FLAGGED).order_by("flagged_at", "pk")

    def in_ordinary_queues(self) -> "CommentQuerySet":
        return self.exclude(state=CommentState.REFERRED).exclude(WITHDRAWN_UNREAD)

    def received_between(self, first: date, last: date) -> "CommentQuerySet":
        return self.filter(received_on__range=(first, last))

    def with_expired_contact(self, day: date) -> "CommentQuerySet":
        """Return comments answered on or before `day` that still have contact details.

        Reopened and referred comments are excluded, because staff still need to reach the sender.
        """
        return self.filter(state__in=RESPONDED_STATES, answered_on__lte=day).exclude(contact="")


class Comment(models.Model):
    """A comment from the public. `words` is the private original, and `public_words` the anonymised version.

    There is no history, because it would retain withdrawn text.
    """

    token = models.CharField(max_length=64, unique=True, editable=False)
    service = models.ForeignKey(
        Service, on_delete=models.SET_NULL, null=True, blank=True, editable=False, related_name="comments"
    )
    guide = models.ForeignKey(
        GuidePage, on_delete=models.SET_NULL, null=True, blank=True, editable=False, related_name="comments"
    )
    about_name = models.CharField("about", max_length=255, editable=False)
    theme = models.CharField("theme", max_length=20, choices=Theme)
    words = models.TextField("original comment", editable=False)
    contact = models.CharField("contact details", max_length=254, blank=True, editable=False)
    received_on = models.DateField(editable=False)
    due_on = models.DateField("response due", editable=False)
    state = models.CharField(
        "status", max_length=20, choices=CommentState, default=CommentState.WAITING, editable=False
    )
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="assigned to",
    )

    public_words = models.TextField("comment to publish", blank=True)
    response = models.TextField("response", blank=True)
    action = models.TextField("action we will take", blank=True)
    act_by = models.DateField("action due", null=True, blank=True)
    answered_on = models.DateField(null=True, editable=False)
    # When the sender was given the response by phone.
    rung_on = models.DateField(null=True, editable=False)
    # A plain user ID, so that it survives deletion of the account.
    decided_by = models.IntegerField(null=True, editable=False)
    ground = models.CharField("reason for not publishing", max_length=20, choices=Ground, blank=True)

    changed = models.TextField("what changed", blank=True)
    changed_address = models.CharField("link to the change", max_length=500, blank=True)
    changed_on = models.DateField(null=True, editable=False)

    # Set when a moderator must read the comment, but it was not referred automatically.
    flagged_at = models.DateTimeField(null=True, editable=False)
    flag_reason = models.CharField(max_length=20, choices=FlagReason, blank=True, editable=False)
    referred_on = models.DateTimeField(null=True, editable=False)
    acknowledged_on = models.DateTimeField(null=True, editable=False)
    # Withdrawn while referred, or flagged and unread. It is erased when a moderator has dealt with it.
    is_taken_back = models.BooleanField(default=False, editable=False)

    objects = CommentQuerySet.as_manager()

    class Meta:
        ordering = ["due_on", "pk"]
        default_permissions = ("view", "change")
        permissions = [("read_disclosure", "Can read comments referred to safeguarding")]
        constraints = [
            models.CheckConstraint(
                condition=~models.Q(state=CommentState.ANSWERED)
                | (~models.Q(public_words="") & ~models.Q(response="") & models.Q(answered_on__isnull=False)),
                name="what_is_published_has_an_answer",
            ),
            models.CheckConstraint(
                condition=~models.Q(state=CommentState.NOT_PUBLISHED) | ~models.Q(ground=""),
                name="what_is_not_published_has_a_ground",
            ),
        ]

    def __str__(self) -> str:
        return f"Comment {self.pk} about {self.about_name}"

    def get_absolute_url(self) -> str:
        """Return the public URL, which works once the comment is published."""
        return reverse("localoffer:comment", args=[self.pk])

    @property
    def is_public(self) -> bool:
        return self.state == CommentState.ANSWERED

    @property
    def is_unread_flagged(self) -> bool:
        if self.flagged_at is None or self.acknowledged_on is not None:
            return False
        if self.state == CommentState.WITHDRAWN:
            return self.is_taken_back
        return self.state == CommentState.WAITING

    @property
    def is_unread_referral(self) -> bool:
        return self.state == CommentState.REFERRED and self.acknowledged_on is None

    @property
    def queue_status(self) -> str:
        """The status shown to staff."""
        if self.is_unread_referral:
            return URGENT_STATUS
        if self.is_unread_flagged:
            return READ_TODAY_STATUSES.get(self.flag_reason, "Possible safeguarding concern: read now")
        return self.get_state_display()

    @property
    def needs_call(self) -> bool:
        """See `CommentQuerySet.needing_call()`."""
        has_a_number = bool(self.contact) and "@" not in self.contact
        return has_a_number and self.state in RESPONDED_STATES and self.rung_on is None

    @property
    def subject_url(self) -> str:
        """The URL of the listing or guide commented on, or "" if there is no public one."""
        if self.service_id and self.service is not None:
            return self.service.get_absolute_url() if self.service.is_public else ""
        guide = self.guide
        return guide.address if guide and guide.live and not guide.get_view_restrictions().exists() else ""

    def get_own_url(self) -> str:
        """Return the sender's private URL for the comment."""
        return reverse("localoffer:own-comment", args=[self.token])


class PaperRequestQuerySet(models.QuerySet["PaperRequest"]):
    def to_send(self) -> "PaperRequestQuerySet":
        return self.filter(sent_on=None)


class PaperRequest(models.Model):
    """A request for a printed copy. There is no history, because it would retain the postal address."""

    class Way(models.TextChoices):
        PHONE = "phone", "By phone"
        POST = "post", "By post"
        LIBRARY = "library", "In a library"
        OTHER = "other", "Other"

    received_on = models.DateField("date requested", default=timezone.localdate)
    way = models.CharField("how", max_length=10, choices=Way, default=Way.PHONE)
    words = models.TextField(
        "information requested", help_text="Do not name the child. For example, “clubs near us for a boy of 9”."
    )
    need = models.ForeignKey(
        Term,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        limit_choices_to={"vocabulary__code": "need", "merged_into": None},
    )
    age = models.PositiveSmallIntegerField(null=True, blank=True, validators=[MaxValueValidator(25)])
    area = models.CharField("postcode district", max_length=4, blank=True, help_text="For example, SW1A.")
    large_print = models.BooleanField(default=False)
    send_to = models.TextField("postal address", blank=True, help_text="Deleted 28 days after the date sent.")
    sent_on = models.DateField("date sent", null=True, blank=True)

    objects = PaperRequestQuerySet.as_manager()

    class Meta:
        ordering = ["sent_on", "received_on", "pk"]
        verbose_name = "print request"
        verbose_name_plural = "print requests"

    def __str__(self) -> str:
        return self.words[:60]


class SafeguardingAlert(models.Model):
    """A copy of submitted text that a moderator must read. It is deleted when they mark it as read."""

    SOURCE_LENGTH = 100

    source = models.CharField(max_length=SOURCE_LENGTH)
    text = models.TextField()
    contact = models.TextField("sent by", blank=True)
    flag_reason = models.CharField(max_length=20, choices=FlagReason, blank=True)
    # Explains an alert that has no `flag_reason`.
    is_phrase_match = models.BooleanField(default=False)
    raised_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-is_phrase_match", "raised_at", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        # The audit log stores this label, so it leaves out `source`, which can hold submitted text.
        return f"Safeguarding alert {self.pk}"

    @property
    def is_urgent(self) -> bool:
        return self.flag_reason not in READ_TODAY_STATUSES

    @property
    def queue_status(self) -> str:
        return READ_TODAY_STATUSES.get(self.flag_reason, URGENT_STATUS)

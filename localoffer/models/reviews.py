"""Confirmations, review rules and requests, checked links, and suspensions.

The reason for a suspension is visible only to the people responsible for safety."""

import uuid
from datetime import date
from typing import Any

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.utils import timezone
from wagtail.contrib.settings.models import BaseGenericSetting

from localoffer.exceptions import field_error
from localoffer.models.base import History, Tracked
from localoffer.models.locations import AccessFact
from localoffer.models.organisations import Organization
from localoffer.models.pages import GuidePage
from localoffer.models.services.choices import CheckedBy, Kind
from localoffer.models.services.listing import Service, ServiceQuerySet
from localoffer.models.services.parts import ServiceAtLocation
from signpost import settable_clock
from signpost.dates import format_date

# A single failure may be temporary.
FAILURES_TO_BE_BROKEN = 2


class WebLinkQuerySet(models.QuerySet["WebLink"]):
    def broken(self) -> "WebLinkQuerySet":
        """Return links that have failed consecutive checks."""
        return self.filter(failures__gte=FAILURES_TO_BE_BROKEN)


class WebLink(models.Model):
    """An external URL and the result of its last check."""

    address = models.URLField(max_length=500, unique=True)
    failures = models.PositiveIntegerField("consecutive failed checks", default=0)
    answered = models.CharField("last response", max_length=255, blank=True)
    checked_on = models.DateField(null=True)
    # Validators for conditional requests (RFC 9110, 13.1).
    etag = models.CharField(max_length=255, blank=True)
    last_modified = models.CharField(max_length=100, blank=True)

    objects = WebLinkQuerySet.as_manager()

    class Meta:
        ordering = ["address"]
        default_permissions = ("view",)

    def __str__(self) -> str:
        return self.address


MAX_THREE_YEARS = MaxValueValidator(3 * 365)


class Way(models.TextChoices):
    """The method by which a confirmation was obtained."""

    LINK = "link", "using the email link"
    PHONE = "phone", "by phone"
    VISIT = "visit", "on a visit"
    READING = "reading", "from their website or documents"
    IMPORT = "import", "through an import"
    ACCOUNT = "account", "from their provider account"


class Confirmation(models.Model):
    """A statement that a listing, a listing at a venue, or an accessibility feature is correct.

    Editing never implies confirmation. Rows are never updated; a mistake is withdrawn (`reviews.actions.confirm`).
    """

    service = models.ForeignKey(
        Service, on_delete=models.CASCADE, null=True, related_name="confirmations", verbose_name="listing"
    )
    place = models.ForeignKey(ServiceAtLocation, on_delete=models.CASCADE, null=True, related_name="confirmations")
    access_fact = models.ForeignKey(AccessFact, on_delete=models.CASCADE, null=True, related_name="confirmations")
    by = models.CharField(max_length=10, choices=CheckedBy)
    role = models.CharField(max_length=200, blank=True)
    way = models.CharField("how", max_length=10, choices=Way)
    on = models.DateField()
    source = models.CharField(max_length=255, blank=True)
    # A plain user ID, so that it survives deletion of the account.
    recorded_by = models.IntegerField(null=True)
    recorded_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-on", "-pk"]
        default_permissions = ("view",)
        constraints = [
            models.CheckConstraint(
                condition=models.Q(service__isnull=False, place__isnull=True, access_fact__isnull=True)
                | models.Q(service__isnull=True, place__isnull=False, access_fact__isnull=True)
                | models.Q(service__isnull=True, place__isnull=True, access_fact__isnull=False),
                name="a_confirmation_is_of_one_thing",
            )
        ]

    def __str__(self) -> str:
        role = f" ({self.role})" if self.role else ""
        return f"Confirmed by {self.get_by_display()}{role} {self.get_way_display()} on {format_date(self.on)}"


class ReviewRule(Tracked):
    """The review intervals for one listing type. Hiding overdue listings is off by default."""

    kind = models.CharField("listing type", max_length=20, choices=Kind, unique=True)
    days_to_due = models.PositiveIntegerField(
        "days until a check is due",
        default=183,
        validators=[MinValueValidator(1), MAX_THREE_YEARS],
        help_text="After this many days we ask the provider to confirm the listing. Families see “check before you go”.",
    )
    days_to_overdue = models.PositiveIntegerField(
        "days until a check is overdue",
        default=365,
        validators=[MinValueValidator(2), MAX_THREE_YEARS],
        help_text="Families are warned that the details may be wrong.",
    )
    hides = models.BooleanField(
        "hide overdue listings",
        default=False,
        help_text=(
            "A listing is never hidden if the council, the NHS or a school runs it, its organisation has "
            "no sector, or it is the only one of its type."
        ),
    )
    days_to_hidden = models.PositiveIntegerField(
        "days overdue before hiding", default=90, validators=[MinValueValidator(28), MAX_THREE_YEARS]
    )

    history = History()

    class Meta:
        ordering = ["kind"]
        verbose_name = "review rule"
        verbose_name_plural = "review rules"
        default_permissions = ("view", "change")
        constraints = [
            models.CheckConstraint(
                condition=models.Q(days_to_overdue__gt=models.F("days_to_due")), name="overdue_comes_after_due"
            )
        ]

    def __str__(self) -> str:
        return self.get_kind_display()

    def clean(self) -> None:
        if (self.days_to_overdue or 0) <= (self.days_to_due or 0):
            raise field_error(
                "days_to_overdue", "This must be more than the days until a check is due.", "overdue_before_due"
            )


class FlagQuerySet(models.QuerySet["Flag"]):
    def open(self) -> "FlagQuerySet":
        return self.filter(settled_on__isnull=True)

    def reported_closed(self) -> "FlagQuerySet":
        """Return open flags in which a provider reports that a listing has closed."""
        return self.open().filter(reason=Flag.Reason.CLOSED)

    def last_raised_on(self) -> date | None:
        day: date | None = self.aggregate(last=models.Max("raised_on"))["last"]
        return day


class Flag(models.Model):
    """A report that a listing may be wrong, open until a person resolves it. Its text is for editors only."""

    class Reason(models.TextChoices):
        CHANGED = "changed", "The provider reported a change"
        CLOSED = "closed", "The provider reported that it has closed"
        DOUBTED = "doubted", "Flagged by staff"
        DATES = "dates", "The dates may be wrong"

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="flags", verbose_name="listing")
    reason = models.CharField("why", max_length=10, choices=Reason)
    words = models.TextField("details", blank=True)
    raised_on = models.DateField()
    raised_by = models.IntegerField(null=True)
    settled_on = models.DateField(null=True)
    settled_by = models.IntegerField(null=True)

    objects = FlagQuerySet.as_manager()

    class Meta:
        ordering = ["raised_on", "pk"]
        default_permissions = ("view", "change")

    def __str__(self) -> str:
        return f"{self.get_reason_display()} ({self.service})"


class GuideOwner(models.Model):
    """An expert who checks guides by email link. Only the post is ever public."""

    name = models.CharField(max_length=200, help_text="Never shown to the public.")
    email = models.EmailField(
        "email address",
        unique=True,
        error_messages={"unique": "Another owner has this address. Give them the guides instead."},
    )
    post = models.CharField(
        max_length=200,
        help_text="For example, “Principal Educational Psychologist”. Published when they check a guide.",
    )

    class Meta:
        ordering = ["name", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name


class GuideOwnership(models.Model):
    """The owner of a guide. It is not a field of the page, where restoring a revision would bring back a former one."""

    guide = models.OneToOneField(GuidePage, on_delete=models.CASCADE, related_name="ownership")
    owner = models.ForeignKey(GuideOwner, on_delete=models.CASCADE, related_name="ownerships")
    is_asked = models.BooleanField(default=False)  # and has yet to answer

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"Owner of guide {self.guide_id}"


class GuideCheckQuerySet(models.QuerySet["GuideCheck"]):
    def waiting(self) -> "GuideCheckQuerySet":
        return self.filter(settled_on__isnull=True)


class GuideCheck(models.Model):
    """An owner's answer about one wording of a guide. It counts as a check once an editor accepts it."""

    guide = models.ForeignKey(GuidePage, on_delete=models.CASCADE, related_name="checks")
    owner = models.ForeignKey(GuideOwner, on_delete=models.SET_NULL, null=True, related_name="checks")
    post = models.CharField(max_length=200)
    digest = models.CharField(max_length=64)  # of the wording that was read
    is_correct = models.BooleanField()
    note = models.TextField(blank=True)
    local_answers = models.JSONField(default=dict, blank=True)  # by question
    answered_on = models.DateField()
    is_accepted = models.BooleanField(default=False)
    settled_on = models.DateField(null=True)
    # A plain user ID, so that it survives deletion of the account.
    settled_by = models.IntegerField(null=True)

    objects = GuideCheckQuerySet.as_manager()

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Checked by {self.post} on {format_date(self.answered_on)}"

    @property
    def verdict(self) -> str:
        return "Correct" if self.is_correct else "Needs a change"


class ReviewRequestQuerySet(models.QuerySet["ReviewRequest"]):
    def open(self) -> "ReviewRequestQuerySet":
        return self.filter(closed_on__isnull=True)

    def to_call(self) -> "ReviewRequestQuerySet":
        """Return requests that need a phone call: never called first, then least recently called."""
        return self.open().exclude(call_reason="").order_by(models.F("called_on").asc(nulls_first=True), "opened_on")

    def bounced(self) -> "ReviewRequestQuerySet":
        return self.open().filter(call_reason=CallReason.BOUNCED)

    def awaiting_reply(self) -> "ReviewRequestQuerySet":
        return self.open().filter(call_reason="")


class CallReason(models.TextChoices):
    NO_ANSWER = "no_answer", "No reply to 3 emails"
    NO_ADDRESS = "no_address", "No email address"
    BOUNCED = "bounced", "Email bounced"


class ReviewRequest(models.Model):
    """A request to check an organisation's listings or an owner's guides: an email, two reminders, then a call."""

    organization = models.ForeignKey(
        Organization,
        on_delete=models.CASCADE,
        null=True,
        related_name="review_requests",
        verbose_name="organisation",
    )
    # Set instead of `organization` for a listing that has none.
    service = models.ForeignKey(Service, on_delete=models.CASCADE, null=True, related_name="own_review_requests")
    owner = models.ForeignKey(GuideOwner, on_delete=models.CASCADE, null=True, related_name="review_requests")
    listings = models.ManyToManyField(Service, related_name="review_requests")
    address = models.EmailField("email address", blank=True)
    opened_on = models.DateField()
    mails_sent = models.PositiveSmallIntegerField(default=0)
    last_sent_on = models.DateField(null=True)
    call_reason = models.CharField("reason for call", max_length=10, choices=CallReason, blank=True)
    called_on = models.DateField("last called", null=True)
    closed_on = models.DateField(null=True)

    objects = ReviewRequestQuerySet.as_manager()

    class Meta:
        ordering = ["opened_on", "pk"]
        default_permissions = ("view", "change")
        constraints = [
            models.CheckConstraint(
                condition=models.Q(organization__isnull=True, service__isnull=False, owner__isnull=True)
                | models.Q(organization__isnull=False, service__isnull=True, owner__isnull=True)
                | models.Q(organization__isnull=True, service__isnull=True, owner__isnull=False),
                name="a_review_asks_one",
            ),
            models.UniqueConstraint(
                fields=["organization"], condition=models.Q(closed_on__isnull=True), name="asked_once_at_a_time"
            ),
            models.UniqueConstraint(
                fields=["service"], condition=models.Q(closed_on__isnull=True), name="listing_asked_once_at_a_time"
            ),
            models.UniqueConstraint(
                fields=["owner"], condition=models.Q(closed_on__isnull=True), name="owner_asked_once_at_a_time"
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        return str(self.party)

    @property
    def party(self) -> Any:
        """The organisation, listing or owner that is asked."""
        return self.organization or self.service or self.owner

    @property
    def addresses(self) -> list[str]:
        """Current email addresses: the owner's, or else the organisation's and then those of its listings."""
        if self.owner:
            return [self.owner.email]
        own = self.organization.email if self.organization else ""
        listings = self.listings.filter(organization=self.organization_id)
        return [address for address in (own, *listings.values_list("email", flat=True)) if address]

    def set_address(self, address: str) -> None:
        """Change the email address, revoking unused links sent to the old one."""
        if address != self.address:
            self.links.filter(used_at=None).delete()
            self.address = address
            self.save(update_fields=["address"])

    def running(self) -> ServiceQuerySet:
        """Return the request's active listings, except any that have moved to another organisation."""
        own = Service.objects.filter(review_requests=self, organization=self.organization_id)
        return own.published_or_hidden().not_over(settable_clock.today())

    def unanswered(self) -> ServiceQuerySet:
        """Return listings not confirmed or flagged since the request opened, except those with a change awaiting
        review.
        """
        is_confirmed = models.Q(checked_on__gte=self.opened_on)
        is_flagged = models.Q(flagged_on__gte=self.opened_on)
        answered = self.running().filter(is_confirmed | is_flagged).order_by().values("pk")
        return (
            self.running().exclude(pk__in=answered).exclude(pk__in=Service.objects.with_pending_change().values("pk"))
        )

    def unanswered_guides(self) -> list[str]:
        """Return the titles of the guides about which the owner has been asked and has not answered."""
        asked = GuideOwnership.objects.filter(owner=self.owner_id, is_asked=True)
        return sorted(asked.values_list("guide__draft_title", flat=True))

    @property
    def is_answered(self) -> bool:
        return not (self.unanswered_guides() if self.owner_id else self.unanswered().exists())


class ReviewLink(models.Model):
    """A link in a review email. A provider's works once, and an owner's until it expires. No signature is stored."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    request = models.ForeignKey(ReviewRequest, on_delete=models.CASCADE, related_name="links")
    sent_on = models.DateField()
    expires_on = models.DateField()
    used_at = models.DateTimeField(null=True)

    class Meta:
        ordering = ["sent_on"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Link of {self.sent_on} for {self.request}"

    def is_usable(self, today: date) -> bool:
        """Return whether the link is unused, unexpired and was sent to an address that is still current."""
        return self.used_at is None and self.expires_on >= today and self.request.address in self.request.addresses


SCRIPT = (
    "Hello, this is (your name) from the Local Offer, the council's directory of support for "
    "children and young people\nwith special educational needs or disabilities. Can I read your "
    "listing to you?\nIs it still correct? What is your role, so that we can show families who "
    "confirmed it?\nIf anything has changed, I can update it now."
)


class ReviewSettings(BaseGenericSetting):
    """Settings for emails that ask providers to confirm their listings."""

    is_on = models.BooleanField(
        "email providers to confirm their listings",
        default=False,
        help_text="When this is off, no provider is emailed or added to the call list. Guides’ owners still are.",
    )
    most_a_day = models.PositiveIntegerField(
        "maximum new organisations per day",
        null=True,
        blank=True,
        validators=[MinValueValidator(1)],
        help_text="Leave blank to spread the emails evenly over the sending days.",
    )
    days_between = models.PositiveIntegerField(
        "days between reminders", default=14, validators=[MinValueValidator(3), MaxValueValidator(90)]
    )
    pauses_in_holidays = models.BooleanField("pause during school holidays", default=True)
    paused_until = models.DateField("pause until", null=True, blank=True)
    signed = models.CharField("email signature", max_length=100, default="The Local Offer team")
    reply_to = models.EmailField("reply-to address", blank=True)
    script = models.TextField("phone script", default=SCRIPT)

    class Meta:
        verbose_name = "review emails"

    def __str__(self) -> str:
        return "Review emails"


class SuspensionQuerySet(models.QuerySet["Suspension"]):
    def open(self) -> "SuspensionQuerySet":
        """Return suspensions that have not been lifted."""
        return self.filter(lifted_at__isnull=True)


class Suspension(models.Model):
    """One suspension of a listing. The reasons are never public.

    A listing that has ever been suspended cannot be deleted, so that the safety record is preserved.
    """

    service = models.ForeignKey(Service, on_delete=models.PROTECT, related_name="suspensions", verbose_name="listing")
    reason = models.TextField("why")
    suspended_at = models.DateTimeField(default=timezone.now)
    # A plain user ID, so that it survives deletion of the account.
    suspended_by = models.IntegerField()
    lifted_at = models.DateTimeField(null=True)
    lifted_by = models.IntegerField(null=True)
    lifted_because = models.TextField("reason for lifting", blank=True)

    objects = SuspensionQuerySet.as_manager()

    class Meta:
        ordering = ["-suspended_at", "-pk"]
        # Only `localoffer.suspend_service` grants access to the reasons.
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["service"], condition=models.Q(lifted_at__isnull=True), name="one_suspension_at_a_time"
            ),
            models.CheckConstraint(
                condition=models.Q(lifted_at__isnull=True)
                | (models.Q(lifted_by__isnull=False) & ~models.Q(lifted_because="")),
                name="what_is_lifted_says_by_whom_and_why",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.service}, suspended on {format_date(self.suspended_at)}"

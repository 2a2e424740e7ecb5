"""Confirmations, review rules and requests, checked links, and suspensions.

The reason for a suspension is visible only to the people responsible for safety."""

import uuid
from datetime import date

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.utils import timezone
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from localoffer.models.base import History, Tracked
from localoffer.models.locations import AccessFact
from localoffer.models.organisations import Organization
from localoffer.models.services import CheckedBy, Kind, Service, ServiceAtLocation, ServiceQuerySet
from search.lib import dates

# One bad night is nobody's work.
NIGHTS_TO_BE_BROKEN = 2


class WebLinkQuerySet(models.QuerySet["WebLink"]):
    def broken(self) -> "WebLinkQuerySet":
        """Those that led nowhere for some nights."""
        return self.filter(failures__gte=NIGHTS_TO_BE_BROKEN)


class WebLink(models.Model):
    """One address, however many listings lead to it, and what it answered last."""

    address = models.URLField(max_length=500, unique=True)
    failures = models.PositiveIntegerField("consecutive failed checks", default=0)
    answered = models.CharField("last response", max_length=255, blank=True)
    checked_on = models.DateField(null=True)
    # What the server gave to ask again by (RFC 9110, 13.1).
    etag = models.CharField(max_length=255, blank=True)
    last_modified = models.CharField(max_length=100, blank=True)

    objects = WebLinkQuerySet.as_manager()

    class Meta:
        ordering = ["address"]
        default_permissions = ("view",)

    def __str__(self) -> str:
        return self.address


A_FEW_YEARS = MaxValueValidator(3 * 365)


class Way(models.TextChoices):
    """How somebody said so."""

    LINK = "link", "using the email link"
    PHONE = "phone", "by phone"
    VISIT = "visit", "on a visit"
    READING = "reading", "from their website or documents"
    IMPORT = "import", "through an import"
    ACCOUNT = "account", "from their provider account"


class Confirmation(models.Model):
    """Somebody said that one thing is right: a listing, what holds at one of its places, or one point of access.

    It is its own fact and never follows from an edit. Rows are added and never changed; what was a mistake is taken back
    (`reviews.actions.confirm`)."""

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
    # Who wrote it down: kept as a number, so that deleting an account rewrites nothing.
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
        return f"Confirmed by {self.get_by_display()}{role} {self.get_way_display()} on {self.on:%-d %B %Y}"


class ReviewRule(Tracked):
    """How long a word holds for one kind of listing. Nothing is hidden unless somebody switches that on."""

    kind = models.CharField("listing type", max_length=20, choices=Kind, unique=True)
    days_to_due = models.PositiveIntegerField(
        "days until a check is due",
        default=183,
        validators=[MinValueValidator(1), A_FEW_YEARS],
        help_text="After this many days we ask the provider to confirm the listing. Families see “check before you go”.",
    )
    days_to_overdue = models.PositiveIntegerField(
        "days until a check is overdue",
        default=365,
        validators=[MinValueValidator(2), A_FEW_YEARS],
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
        "days overdue before hiding", default=90, validators=[MinValueValidator(28), A_FEW_YEARS]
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
            raise ValidationError({"days_to_overdue": "This must be more than the days until a check is due."})


class FlagQuerySet(models.QuerySet["Flag"]):
    def open(self) -> "FlagQuerySet":
        return self.filter(settled_on__isnull=True)

    def of_ended(self) -> "FlagQuerySet":
        """The open ones by which a provider says that a listing no longer runs."""
        return self.open().filter(reason=Flag.Reason.CLOSED)


class Flag(models.Model):
    """Somebody says that a listing may be wrong, until a person settles it. Its words are for editors only."""

    class Reason(models.TextChoices):
        CHANGED = "changed", "The provider reported a change"
        CLOSED = "closed", "The provider reported that it has closed"
        DOUBTED = "doubted", "Flagged by staff"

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


class ReviewRequestQuerySet(models.QuerySet["ReviewRequest"]):
    def open(self) -> "ReviewRequestQuerySet":
        return self.filter(closed_on__isnull=True)

    def to_call(self) -> "ReviewRequestQuerySet":
        """Those that mail did not settle; who was not rung yet, or longest ago, comes first."""
        return self.open().exclude(call_reason="").order_by(models.F("called_on").asc(nulls_first=True), "opened_on")

    def bounced(self) -> "ReviewRequestQuerySet":
        return self.open().filter(call_reason=CallReason.BOUNCED)

    def waiting_for_an_answer(self) -> "ReviewRequestQuerySet":
        return self.open().filter(call_reason="")


class CallReason(models.TextChoices):
    NO_ANSWER = "no_answer", "No reply to 3 emails"
    NO_ADDRESS = "no_address", "No email address"
    BOUNCED = "bounced", "Email bounced"


class ReviewRequest(models.Model):
    """One organisation is asked once about its listings: an e-mail, two reminders, then a call."""

    organization = models.ForeignKey(
        Organization,
        on_delete=models.CASCADE,
        null=True,
        related_name="review_requests",
        verbose_name="organisation",
    )
    # A listing that no organisation is known of is asked about by itself.
    service = models.ForeignKey(Service, on_delete=models.CASCADE, null=True, related_name="own_review_requests")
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
                condition=models.Q(organization__isnull=True, service__isnull=False)
                | models.Q(organization__isnull=False, service__isnull=True),
                name="a_review_asks_one",
            ),
            models.UniqueConstraint(
                fields=["organization"], condition=models.Q(closed_on__isnull=True), name="asked_once_at_a_time"
            ),
            models.UniqueConstraint(
                fields=["service"], condition=models.Q(closed_on__isnull=True), name="listing_asked_once_at_a_time"
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        return str(self.organization or self.service)

    @property
    def addresses(self) -> list[str]:
        """Where it may be asked now: its organisation's own address, then those of its listings."""
        own = self.organization.email if self.organization else ""
        listings = self.listings.filter(organization=self.organization_id)
        return [address for address in (own, *listings.values_list("email", flat=True)) if address]

    def ask_at(self, address: str) -> None:
        """It is asked there from now on. A link that went to another address is no longer good."""
        if address != self.address:
            self.links.filter(used_at=None).delete()
            self.address = address
            self.save(update_fields=["address"])

    def running(self) -> ServiceQuerySet:
        """The public listings it asks about. One that has another organisation by now is not for this one to answer for."""
        own = Service.objects.filter(review_requests=self, organization=self.organization_id)
        return own.shown_or_hidden().not_over(dates.today())

    def unanswered(self) -> ServiceQuerySet:
        """Those that nobody has answered for since it was opened. One of which a change waits is asked about once we have
        decided."""
        is_confirmed = models.Q(checked_on__gte=self.opened_on)
        is_flagged = models.Q(flagged_on__gte=self.opened_on)
        answered = self.running().filter(is_confirmed | is_flagged).order_by().values("pk")
        return self.running().exclude(pk__in=answered).exclude(pk__in=Service.objects.about_to_change().values("pk"))


class ReviewLink(models.Model):
    """A link in one e-mail. It works once; its signature is not kept here."""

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
        """Whether it may be answered by: it was not yet, it is not too old, and whoever has it is still the one to ask."""
        return self.used_at is None and self.expires_on >= today and self.request.address in self.request.addresses


SCRIPT = (
    "Hello, this is (your name) from the Local Offer, the council's directory of support for "
    "children and young people\nwith special educational needs or disabilities. Can I read your "
    "listing to you?\nIs it still correct? What is your role, so that we can show families who "
    "confirmed it?\nIf anything has changed, I can update it now."
)


@register_setting(icon="mail")
class ReviewSettings(BaseGenericSetting):
    """How this council asks providers whether their listings are still right."""

    is_on = models.BooleanField(
        "email providers to confirm their listings",
        default=False,
        help_text="When this is off, no review emails are sent and nobody is added to the call list.",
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

    panels = [
        FieldPanel("is_on"),
        MultiFieldPanel(
            [
                FieldRowPanel([FieldPanel("most_a_day"), FieldPanel("days_between")]),
                FieldRowPanel([FieldPanel("pauses_in_holidays"), FieldPanel("paused_until")]),
            ],
            "Schedule",
        ),
        MultiFieldPanel([FieldPanel("signed"), FieldPanel("reply_to"), FieldPanel("script")], "Wording"),
    ]

    class Meta:
        verbose_name = "review emails"

    def __str__(self) -> str:
        return "Review emails"


class SuspensionQuerySet(models.QuerySet["Suspension"]):
    def open(self) -> "SuspensionQuerySet":
        """Those that nobody has lifted."""
        return self.filter(lifted_at__isnull=True)


class Suspension(models.Model):
    """One time that a listing was taken down, and how that ended. Its words are private and never public.

    A listing that was ever suspended cannot be deleted: with it would go what is known of a danger."""

    service = models.ForeignKey(Service, on_delete=models.PROTECT, related_name="suspensions", verbose_name="listing")
    reason = models.TextField("why")
    suspended_at = models.DateTimeField(default=timezone.now)
    # Who did it: kept as a number, so that deleting an account rewrites nothing.
    suspended_by = models.IntegerField()
    lifted_at = models.DateTimeField(null=True)
    lifted_by = models.IntegerField(null=True)
    lifted_because = models.TextField("reason for lifting", blank=True)

    objects = SuspensionQuerySet.as_manager()

    class Meta:
        ordering = ["-suspended_at", "-pk"]
        # Whoever may suspend may read why (`localoffer.suspend_service`), and nobody else, whatever their role sees.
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
        return f"{self.service}, suspended on {self.suspended_at:%-d %B %Y}"

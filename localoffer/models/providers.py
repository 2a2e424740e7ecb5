"""Provider accounts, listing claims and change requests."""

import json
import uuid
from datetime import datetime
from hashlib import sha256

from django.db import models
from django.utils import timezone
from wagtail.images import get_image_model_string

from localoffer.models.base import History, Tracked
from localoffer.models.locations import Location
from localoffer.models.organisations import Organization
from localoffer.models.services.choices import Kind, Status
from localoffer.models.services.listing import Service
from signpost.dates import format_date


class Trust(models.TextChoices):
    """Whether a provider's low-risk changes are published without review."""

    BY_RULE = "by_rule", "Automatically, after enough accepted changes in a row"
    ALWAYS = "always", "Yes"
    NEVER = "never", "No"


class Provider(models.Model):
    """A person who manages their own listings. They sign in by email link, and are not a Django user."""

    email = models.EmailField("email address", unique=True)
    joined_on = models.DateField()
    terms_accepted_on = models.DateField(null=True)
    signed_in_at = models.DateTimeField("last sign-in", null=True)
    trust = models.CharField(max_length=10, choices=Trust, default=Trust.BY_RULE)
    trust_set_by = models.IntegerField(null=True)

    class Meta:
        ordering = ["email"]
        default_permissions = ("view", "change")

    def __str__(self) -> str:
        return self.email

    def listings(self) -> models.QuerySet[Service]:
        """Return the listings this provider can manage, directly or through an organisation."""
        accesses = self.accesses.open()
        return Service.objects.exclude(status=Status.DEFUNCT).filter(
            models.Q(organization__in=accesses.exclude(organization=None).values("organization"))
            | models.Q(pk__in=accesses.exclude(service=None).values("service"))
        )

    def organisations(self) -> models.QuerySet[Organization]:
        return Organization.objects.filter(pk__in=self.accesses.open().values("organization"))

    def role_for(self, service: Service) -> str:
        """Return the role recorded when access to `service` was granted."""
        accesses = self.accesses.open().filter(
            models.Q(service=service) | models.Q(organization_id=service.organization_id, organization__isnull=False)
        )
        return accesses.values_list("role", flat=True).first() or ""


class ProviderAccessQuerySet(models.QuerySet["ProviderAccess"]):
    def open(self) -> "ProviderAccessQuerySet":
        return self.filter(ended_on__isnull=True)


class ProviderAccess(models.Model):
    """A provider's access to one listing, or to all of an organisation's. Access is ended, never deleted."""

    provider = models.ForeignKey(Provider, on_delete=models.CASCADE, related_name="accesses")
    organization = models.ForeignKey(
        Organization, on_delete=models.CASCADE, null=True, related_name="accesses", verbose_name="organisation"
    )
    service = models.ForeignKey(
        Service, on_delete=models.CASCADE, null=True, related_name="accesses", verbose_name="listing"
    )
    role = models.CharField(max_length=200, blank=True)
    given_on = models.DateField("since")
    given_by = models.IntegerField(null=True)
    ended_on = models.DateField("ended", null=True)
    ended_by = models.IntegerField(null=True)

    objects = ProviderAccessQuerySet.as_manager()

    class Meta:
        ordering = ["provider__email", "pk"]
        verbose_name = "provider"
        default_permissions = ("view", "change")
        constraints = [
            models.CheckConstraint(
                condition=models.Q(organization__isnull=False, service__isnull=True)
                | models.Q(organization__isnull=True, service__isnull=False),
                name="access_to_exactly_one_thing",
            ),
            models.UniqueConstraint(
                fields=["provider", "organization"],
                condition=models.Q(ended_on__isnull=True, organization__isnull=False),
                name="access_to_an_organisation_once",
            ),
            models.UniqueConstraint(
                fields=["provider", "service"],
                condition=models.Q(ended_on__isnull=True, service__isnull=False),
                name="access_to_a_listing_once",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.provider} for {self.of}"

    @property
    def of(self) -> str:
        return str(self.organization or self.service)


class SignInLink(models.Model):
    """A single-use, expiring sign-in link. Its signed ID appears only in the email."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    provider = models.ForeignKey(Provider, on_delete=models.CASCADE, related_name="links")
    sent_at = models.DateTimeField()
    expires_at = models.DateTimeField()
    used_at = models.DateTimeField(null=True)

    class Meta:
        ordering = ["-sent_at"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Sign-in link sent on {format_date(self.sent_at)}"

    def is_usable(self, now: datetime) -> bool:
        return self.used_at is None and now < self.expires_at


class ClaimState(models.TextChoices):
    WAITING = "waiting", "Awaiting review"
    ACCEPTED = "accepted", "Accepted"
    REFUSED = "refused", "Rejected"


class ClaimQuerySet(models.QuerySet["Claim"]):
    def waiting(self) -> "ClaimQuerySet":
        return self.filter(state=ClaimState.WAITING)

    def in_queue_order(self) -> "ClaimQuerySet":
        """Order pending claims first, oldest first, then the rest by newest decision."""
        is_done = models.Case(
            models.When(state=ClaimState.WAITING, then=0), default=1, output_field=models.IntegerField()
        )
        return self.order_by(is_done, "-decided_on", "received_on", "pk")


class Claim(models.Model):
    """A private request to manage an existing listing or add a new one. The decision is always emailed."""

    # For a new listing, this is set when the claim is accepted.
    service = models.ForeignKey(
        Service, on_delete=models.CASCADE, null=True, related_name="claims", verbose_name="listing"
    )
    is_new = models.BooleanField("new listing", default=False)
    name = models.CharField("listing name", max_length=255)
    kind = models.CharField("listing type", max_length=20, choices=Kind, default=Kind.ACTIVITY)
    description = models.TextField("description", blank=True)
    organisation_name = models.CharField("organisation name", max_length=255, blank=True)
    organization = models.ForeignKey(
        Organization,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="claims",
        verbose_name="organisation",
        help_text="Choose an existing organisation, or leave blank to create a new one.",
    )
    email = models.EmailField("email address")
    role = models.CharField("role", max_length=200)
    proof = models.TextField("supporting evidence", blank=True)
    # Set if the sender was signed in, which proves that the email address is theirs.
    provider = models.ForeignKey(Provider, on_delete=models.SET_NULL, null=True, blank=True, related_name="claims")
    # The rest of a new listing, with the same keys and values as a change request.
    details = models.JSONField(default=dict, blank=True)
    received_on = models.DateField("received")
    # The date that the receipt promised. It is empty if no receipt was sent.
    due_on = models.DateField("answer due", null=True, editable=False)
    state = models.CharField("status", max_length=10, choices=ClaimState, default=ClaimState.WAITING)
    reason = models.TextField("why", blank=True)
    decided_on = models.DateField(null=True)
    decided_by = models.IntegerField(null=True)

    objects = ClaimQuerySet.as_manager()

    class Meta:
        ordering = ["received_on", "pk"]
        verbose_name = "claim"
        default_permissions = ("view", "change")

    def __str__(self) -> str:
        return self.name

    @property
    def version(self) -> str:
        """A digest of everything publishable that can change when a proposal is sent again."""
        content = [self.kind, self.description, self.organisation_name, self.role, self.details]
        return sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()


class PendingPhoto(models.Model):
    """Mark an image as a provider's upload that no moderator has approved."""

    image = models.OneToOneField(get_image_model_string(), on_delete=models.CASCADE, primary_key=True, related_name="+")
    provider = models.ForeignKey(Provider, on_delete=models.SET_NULL, null=True, related_name="pending_photos")

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.image)


class ChangeRule(Tracked):
    """Whether a provider's change to one kind of field is published immediately or reviewed first."""

    code = models.CharField(max_length=40, unique=True, editable=False)
    name = models.CharField("field", max_length=200, editable=False)
    at_once = models.BooleanField(
        "publish without review",
        default=False,
        help_text="Changes go live before staff see them. Suitable for times, but not for free text.",
    )
    at_once_if_trusted = models.BooleanField(
        "publish without review for trusted providers",
        default=False,
        help_text="Staff check the change after it is published.",
    )

    history = History()

    class Meta:
        ordering = ["name"]
        verbose_name = "change rule"
        verbose_name_plural = "change rules"
        default_permissions = ("view", "change")

    def __str__(self) -> str:
        return self.name


class RowState(models.TextChoices):
    """The status of one field in a change request."""

    DRAFT = "draft", "Not sent yet"
    WAITING = "waiting", "Waiting for the council"
    AT_ONCE = "at_once", "No approval needed"
    TAKEN = "taken", "Accepted"
    AMENDED = "amended", "Accepted with edits"
    REFUSED = "refused", "Not accepted"
    WITHDRAWN = "withdrawn", "Withdrawn"


class PatchQuerySet(models.QuerySet["Patch"]):
    def sent(self) -> "PatchQuerySet":
        return self.filter(sent_at__isnull=False)

    def waiting(self) -> "PatchQuerySet":
        """Return requests awaiting review, highest risk first, then oldest."""
        return self.filter(sent_at__isnull=False, closed_at__isnull=True).order_by("harm", "sent_at", "pk")

    def in_queue_order(self) -> "PatchQuerySet":
        """Order open requests first, by risk, then by newest."""
        harm = models.Case(
            models.When(closed_at=None, then="harm"), default=99, output_field=models.PositiveSmallIntegerField()
        )
        return self.order_by(harm, "-sent_at", "-pk")

    def needing_check(self) -> "PatchQuerySet":
        """Return requests with changes that were published without review and that staff have not checked."""
        return self.filter(rows__state=RowState.AT_ONCE, seen_at__isnull=True).distinct()


class Patch(models.Model):
    """A provider's change request for a listing, with one row per field. Until it is sent, it is a private draft."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="patches", verbose_name="listing")
    provider = models.ForeignKey(Provider, on_delete=models.SET_NULL, null=True, related_name="patches")
    # The sender used the link in a review email, and so has no account.
    is_from_review_email = models.BooleanField(default=False)
    role = models.CharField(max_length=200, blank=True)
    begun_at = models.DateTimeField(default=timezone.now)
    sent_at = models.DateTimeField("sent", null=True)
    closed_at = models.DateTimeField(null=True)
    # The risk if the change is wrong, where 1 is the highest.
    harm = models.PositiveSmallIntegerField(default=9)
    seen_at = models.DateTimeField(null=True)
    seen_by = models.IntegerField(null=True)

    objects = PatchQuerySet.as_manager()

    class Meta:
        ordering = ["-sent_at", "-pk"]
        verbose_name = "change request"
        verbose_name_plural = "change requests"
        default_permissions = ("view", "change")
        constraints = [
            models.UniqueConstraint(
                fields=["service", "provider"], condition=models.Q(sent_at__isnull=True), name="one_draft_a_provider"
            )
        ]

    def __str__(self) -> str:
        return str(self.service)

    @property
    def sender(self) -> str:
        if self.is_from_review_email:
            return "the recipient of a review email"
        return str(self.provider or "a deleted provider account")

    def in_state(self, *states: RowState) -> "models.QuerySet[PatchRow]":
        return self.rows.filter(state__in=states)


class PatchRow(models.Model):
    """One field of a change request: the original value, the proposed value and the decision."""

    patch = models.ForeignKey(Patch, on_delete=models.CASCADE, related_name="rows")
    # A key from `editable_fields`, such as `name`, `schedule-12` or `access-<place>-hoist`.
    key = models.CharField(max_length=150)
    label = models.CharField(max_length=300)
    based_on = models.JSONField(null=True)
    proposed = models.JSONField(null=True)
    taken = models.JSONField(null=True)
    state = models.CharField(max_length=10, choices=RowState, default=RowState.DRAFT)
    reason = models.TextField(blank=True)
    decided_at = models.DateTimeField(null=True)
    decided_by = models.IntegerField(null=True)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["patch", "key"], name="a_field_once_a_patch")]

    def __str__(self) -> str:
        return self.label


class VenueQuestionQuerySet(models.QuerySet["VenueQuestion"]):
    def open(self) -> "VenueQuestionQuerySet":
        """Making the venue confidential, on any screen, answers every question about it."""
        return self.filter(answered_at=None, venue__mask_exact_address=False)


class VenueQuestion(models.Model):
    """Asks a moderator whether a shared venue should be confidential, after a provider hid it on their own listing."""

    patch = models.ForeignKey(Patch, on_delete=models.CASCADE, related_name="venue_questions")
    venue = models.ForeignKey(Location, on_delete=models.CASCADE, related_name="+")
    answered_at = models.DateTimeField(null=True)
    answered_by = models.IntegerField(null=True)

    objects = VenueQuestionQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.venue)

    def other_listings(self) -> models.QuerySet[Service]:
        listings = Service.objects.filter(places__location=self.venue_id, merged_into=None)
        return listings.select_related("organization").order_by("name").distinct()

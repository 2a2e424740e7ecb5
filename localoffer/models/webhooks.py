"""The change feed and webhook deliveries."""

import base64
import secrets
import uuid

from django.conf import settings
from django.db import models
from django.utils import timezone


class ChangedListing(models.Model):
    """An outbox entry, written in the same transaction as a listing change. `webhooks.events` works out the public
    effect.
    """

    service_id = models.UUIDField()
    noted_at = models.DateTimeField(default=timezone.now)
    # The listing predates the change feed, so this entry produces no event.
    is_known = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.service_id)


class SharedListing(models.Model):
    """A digest of a listing's last published state."""

    service_id = models.UUIDField(primary_key=True)
    digest = models.CharField(max_length=64)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.service_id)


class ChangeKind(models.TextChoices):
    ADDED = "added", "Added"
    CHANGED = "changed", "Changed"
    GONE = "gone", "Gone"


class ListingChange(models.Model):
    """A change feed event. It stores no listing text, so that removed content is not retained."""

    service_id = models.UUIDField(db_index=True)
    kind = models.CharField(max_length=10, choices=ChangeKind)
    happened_at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.get_kind_display()} {self.service_id}"


def new_secret() -> str:
    """Return a Standard Webhooks signing secret: `whsec_` followed by 24 to 64 random bytes in base64."""
    return "whsec_" + base64.b64encode(secrets.token_bytes(32)).decode()


class Webhook(models.Model):
    """A URL that is notified of each change (standardwebhooks.com, version 1)."""

    name = models.CharField("name", max_length=255)
    address = models.URLField(
        "URL", max_length=500, help_text="Must start with https://. Each change is sent to this URL in a POST request."
    )
    is_on = models.BooleanField("active", default=True)
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="owner",
        help_text="Gets an email if the webhook is switched off after failed deliveries.",
    )
    secret = models.CharField(max_length=100, default=new_secret, editable=False)
    stopped_because = models.CharField(max_length=255, blank=True, editable=False)
    made_at = models.DateTimeField(default=timezone.now, editable=False)

    class Meta:
        ordering = ["name", "pk"]

    def __str__(self) -> str:
        return self.name


class MessageState(models.TextChoices):
    WAITING = "waiting", "Pending"
    DELIVERED = "delivered", "Delivered"
    GIVEN_UP = "given_up", "Failed"


class WebhookMessage(models.Model):
    """One webhook message and its delivery status. A message with no `change` is a test."""

    webhook = models.ForeignKey(Webhook, on_delete=models.CASCADE, related_name="messages")
    change = models.ForeignKey(ListingChange, on_delete=models.CASCADE, null=True, related_name="messages")
    key = models.UUIDField(default=uuid.uuid4, unique=True)
    made_at = models.DateTimeField(default=timezone.now)
    state = models.CharField("status", max_length=10, choices=MessageState, default=MessageState.WAITING)
    attempts = models.PositiveIntegerField(default=0)
    next_at = models.DateTimeField("next attempt", default=timezone.now)
    last_tried_at = models.DateTimeField("last attempt", null=True)
    answered = models.CharField("response", max_length=255, blank=True)

    class Meta:
        ordering = ["-pk"]
        verbose_name = "webhook message"
        default_permissions = ("view",)
        constraints = [models.UniqueConstraint(fields=["webhook", "change"], name="one_message_a_change")]
        indexes = [models.Index(fields=["state", "next_at"], name="webhook_message_due")]

    def __str__(self) -> str:
        return f"{self.about} to {self.webhook}"

    @property
    def about(self) -> str:
        return f"service.{self.change.kind}" if self.change else "test"

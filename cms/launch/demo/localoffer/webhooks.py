"""Two invented webhooks, one stopped after repeated failures. Both are disabled, so nothing is sent."""

from datetime import timedelta

from django.utils import timezone

from cms.models import User
from localoffer.models import ListingChange, MessageState, Webhook, WebhookMessage
from localoffer.webhooks.events import process_queued_changes


def load() -> None:
    """Run after everything that changes listings."""
    process_queued_changes()
    now = timezone.now()
    webhook = Webhook.objects.create(
        name="Spires health directory", address="https://spires.example.org/told", is_on=False
    )
    Webhook.objects.create(
        owner=User.objects.get(email="admin@example.org"),
        name="Neighbouring council",
        address="https://neighbour.example.org/webhooks/signpost",
        is_on=False,
        stopped_because="It took nothing for three days: HTTP 503",
    )
    deliveries = (
        (MessageState.DELIVERED, 1, "HTTP 204"),
        (MessageState.DELIVERED, 3, "HTTP 200"),
        (MessageState.GIVEN_UP, 10, "HTTP 503"),
    )
    changes = ListingChange.objects.order_by("-pk")[: len(deliveries)]
    for change, (state, attempts, response) in zip(changes, deliveries, strict=False):
        WebhookMessage.objects.create(
            webhook=webhook,
            change=change,
            state=state,
            attempts=attempts,
            answered=response,
            last_tried_at=now - timedelta(hours=attempts),
        )

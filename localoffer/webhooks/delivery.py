"""Sending the messages about changes. No request is made within a transaction; a message is claimed before it is sent,
so that two runs at once send it once."""

import json
import time
from dataclasses import dataclass
from datetime import datetime, timedelta
from http import HTTPStatus

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from localoffer.emails import notify
from localoffer.lib import safe_http
from localoffer.models import MessageState, Webhook, WebhookMessage
from localoffer.webhooks.signatures import headers

# How long after each attempt the next one follows (Standard Webhooks, "retries"): over three days in all.
PAUSES = tuple(timedelta(minutes=minutes) for minutes in (1, 5, 30, 120, 300, 600, 840, 1200, 1440))
LEASE = timedelta(minutes=10)
# What one address may take of a run: the others wait no longer for one that is slow, or has much to catch up on.
MESSAGES_A_RUN, SECONDS_A_RUN = 500, 60


@dataclass
class Delivered:
    """What a run did."""

    delivered: int = 0
    again: int = 0
    given_up: int = 0

    def __str__(self) -> str:
        return f"{self.delivered} delivered, {self.again} to try again, {self.given_up} given up"


def deliver(*, now: datetime) -> Delivered:
    """Sends to each address what is due there, the oldest first."""
    done = Delivered()
    for webhook in Webhook.objects.filter(is_on=True):
        _deliver_to(webhook, now, done)
    return done


def _deliver_to(webhook: Webhook, now: datetime, done: Delivered) -> None:
    until = time.monotonic() + SECONDS_A_RUN
    due = webhook.messages.filter(state=MessageState.WAITING, next_at__lte=now)
    for key in list(due.order_by("pk").values_list("pk", flat=True)[:MESSAGES_A_RUN]):
        message = _claim(key, now)
        if message is None:
            continue
        send(message)
        done.delivered += message.state == MessageState.DELIVERED
        done.again += message.state == MessageState.WAITING
        done.given_up += message.state == MessageState.GIVEN_UP
        if time.monotonic() > until:
            return


def test(webhook: Webhook) -> WebhookMessage:
    """One message that says it is a test, sent now and once. Also to an address that is off."""
    message = WebhookMessage.objects.create(webhook=webhook, next_at=timezone.now() + LEASE)
    send(message)
    if message.state == MessageState.WAITING:
        message.state = MessageState.GIVEN_UP
        message.save()
    return message


def body_of(message: WebhookMessage) -> bytes:
    """What is sent: which listing, what happened to it and where it can be read. The words are read there."""
    said: dict[str, object] = {"type": message.about, "timestamp": message.made_at.isoformat(), "data": {}}
    if message.change:
        key = message.change.service_id
        said["timestamp"] = message.change.happened_at.isoformat()
        said["data"] = {"id": str(key), "url": settings.SITE_URL + reverse("oruk:service", args=[key])}
    return json.dumps(said, separators=(",", ":")).encode()


def send(message: WebhookMessage) -> None:
    """Sends a claimed message and keeps what became of it."""
    body, now = body_of(message), timezone.now()
    signed = headers(message.webhook.secret, key=f"msg_{message.key.hex}", timestamp=int(now.timestamp()), body=body)
    status = 0
    try:
        status = safe_http.send_request("POST", message.webhook.address, headers=signed, body=body).status
        answered = f"HTTP {status}"
    except safe_http.RequestError as error:
        answered = f"No response: {error}"
    _keep(message, status, answered, now)


@transaction.atomic
def _keep(message: WebhookMessage, status: int, answered: str, now: datetime) -> None:
    message.attempts += 1
    message.last_tried_at, message.answered = now, answered[:255]
    if 200 <= status < 300:
        message.state = MessageState.DELIVERED
    elif status == HTTPStatus.GONE:
        message.state = MessageState.GIVEN_UP
        _stop(message.webhook, "The receiver asked us to stop sending messages (HTTP 410).")
    elif message.attempts > len(PAUSES):
        taken = message.webhook.messages.filter(state=MessageState.DELIVERED, last_tried_at__gt=message.made_at)
        if taken.exists():
            message.state = MessageState.GIVEN_UP  # it is this one message that it does not take
        else:
            message.attempts, message.next_at = 0, now  # it waits with the others, and begins anew
            _stop(message.webhook, f"Deliveries failed for 3 days: {answered}"[:255])
    else:
        message.next_at = now + PAUSES[message.attempts - 1]
    message.save()


def _stop(webhook: Webhook, because: str) -> None:
    """Nothing is sent there until an administrator switches it on again. Other messages to it wait."""
    if not Webhook.objects.filter(pk=webhook.pk, is_on=True).update(is_on=False, stopped_because=because):
        return  # who switched it off knows
    notify(
        webhook.owner.email if webhook.owner else "",
        f"Webhook switched off: {webhook}",
        f"{because} Contact the receiver, then switch the webhook back on here. Pending messages will then be sent.",
        reverse("webhooks:edit", args=[webhook.pk]),
    )


def _claim(key: int, now: datetime) -> WebhookMessage | None:
    """The message, if nobody else sends it now and its address still wants it."""
    mine = WebhookMessage.objects.filter(pk=key, state=MessageState.WAITING, next_at__lte=now, webhook__is_on=True)
    if not mine.update(next_at=now + LEASE):
        return None
    return WebhookMessage.objects.select_related("webhook", "change").get(pk=key)

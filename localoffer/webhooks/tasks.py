"""Deliver webhook messages from the task queue. Each message records its own attempts and next retry."""

from datetime import datetime

from django.utils import timezone
from django_tasks import task

from localoffer.models import MessageState, Webhook
from localoffer.webhooks.delivery import DeliveryCounts, deliver_to
from signpost.background.tasks import BACKEND, WEBHOOK_QUEUE, is_pending


def enqueue_deliveries(*, now: datetime) -> int:
    """Queue a task for each webhook that has messages due and no task yet. Return the number queued."""
    due = Webhook.objects.filter(is_on=True, messages__state=MessageState.WAITING, messages__next_at__lte=now)
    keys = [key for key in set(due.values_list("pk", flat=True)) if not is_pending(deliver_webhook, webhook_id=key)]
    for key in keys:
        deliver_webhook.enqueue(webhook_id=key)
    return len(keys)


@task(backend=BACKEND, queue_name=WEBHOOK_QUEUE)
def deliver_webhook(*, webhook_id: int) -> None:
    if webhook := Webhook.objects.filter(pk=webhook_id, is_on=True).first():
        deliver_to(webhook, timezone.now(), DeliveryCounts())

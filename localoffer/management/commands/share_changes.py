"""Record listing changes and deliver webhooks."""

from typing import Any

from django.core.management.base import BaseCommand
from django.utils import timezone

from localoffer.webhooks.delivery import deliver
from localoffer.webhooks.events import process_queued_changes, purge_old_events
from search.lib import dates


class Command(BaseCommand):
    help = "Record changes to listings and deliver webhook messages. Run every few minutes."

    def handle(self, *args: Any, **options: Any) -> None:
        changes = process_queued_changes()
        counts = deliver(now=timezone.now())
        purge_old_events(today=dates.today())
        self.stdout.write(f"{changes} changes, {counts}")

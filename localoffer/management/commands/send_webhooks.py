"""Record listing changes and deliver webhooks."""

from typing import Any

from django.core.management.base import CommandParser
from django.utils import timezone

from localoffer import text_checks
from localoffer.webhooks.delivery import deliver
from localoffer.webhooks.events import process_queued_changes, purge_old_events
from localoffer.webhooks.tasks import enqueue_deliveries
from signpost import settable_clock
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Record changes to listings and deliver webhook messages. Run every few minutes."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--queue", action="store_true", help="Leave the deliveries to the worker.")

    def handle(self, *args: Any, queue: bool, **options: Any) -> None:
        changes = process_queued_changes()
        text_checks.count_failures()  # so that the daily full check does not fall to an editor's dashboard
        now = timezone.now()
        counts = f"{enqueue_deliveries(now=now)} webhooks queued" if queue else str(deliver(now=now))
        purge_old_events(today=settable_clock.today())
        self.stdout.write(f"{changes} changes, {counts}")

"""Update sessions from their providers' calendars."""

from typing import Any

from localoffer.calendars.actions import refresh_feeds
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Update sessions from approved calendars, and tell providers and editors of any that fail. Run nightly."

    def handle(self, *args: Any, **options: Any) -> None:
        self.stdout.write(refresh_feeds())

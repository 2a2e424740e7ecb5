"""Chase unread safeguarding comments."""

from typing import Any

from django.utils import timezone

from localoffer.feedback.safeguarding import send_safeguarding_reminders
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = (
        "Email the moderators about referred comments, flagged comments and safeguarding alerts that "
        "nobody has marked as read in time. Run hourly."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        self.stdout.write(f"{send_safeguarding_reminders(now=timezone.now())} comments not read in time")

"""`signpost report_acting_clerks`: for a daily run, because appointments start and end by date."""

from typing import Any

from cms.accounts.acting_clerks.actions import report_acting_clerks
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Tell the monitoring officer if a partnership's clerk has gained another board's exempt items."

    def handle(self, *args: Any, **options: Any) -> None:
        self.stdout.write(f"Changes of access reported: {report_acting_clerks()}")

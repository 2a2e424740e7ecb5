"""The base class for everyday commands."""

from typing import Any

from django.core.checks import Tags
from django.core.management.base import BaseCommand, CommandError

from signpost.storage_errors import is_disk_full

DISK_FULL = (
    "The command stopped because a disk is full, so its work may be incomplete. "
    "Free some space for the database, DATA_DIR and temporary files, then run it again."
)


class QuickStartCommand(BaseCommand):
    """Leaves out the system checks that import every view. `set_up` and `serve` run those."""

    # With no checks at all, Django would reject --skip-checks.
    requires_system_checks = [Tags.compatibility]

    def execute(self, *args: Any, **options: Any) -> Any:
        try:
            return super().execute(*args, **options)
        except (Exception, SystemExit) as error:  # a command may have taken it for a fault in its input
            if is_disk_full(error):
                raise CommandError(DISK_FULL, returncode=2) from error
            raise

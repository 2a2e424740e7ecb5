"""The base class for everyday commands."""

from django.core.checks import Tags
from django.core.management.base import BaseCommand


class QuickStartCommand(BaseCommand):
    """Leaves out the system checks that import every view. `set_up` and `serve` run those."""

    # With no checks at all, Django would reject --skip-checks.
    requires_system_checks = [Tags.compatibility]

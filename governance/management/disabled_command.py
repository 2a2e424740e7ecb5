"""Disable simple-history's clean-up commands.

One deletes all history older than 30 days. The other deletes real state changes that it mistakes for duplicates.
"""

from typing import Any, NoReturn

from django.core.management.base import BaseCommand, CommandError


class DisabledCommand(BaseCommand):
    """A mixin that makes a command exit with an error. The command's arguments are still parsed."""

    help = "Disabled, because change history is part of the audit trail."
    requires_system_checks: list[str] = []

    def handle(self, *args: Any, **options: Any) -> NoReturn:
        raise CommandError(
            "Nothing was deleted. Change history is part of the audit trail. To remove a name, request an erasure.",
            returncode=2,
        )

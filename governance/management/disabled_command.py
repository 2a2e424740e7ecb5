"""Disable simple-history's clean-up commands.

One deletes all history older than 30 days. The other deletes real state changes that it mistakes for duplicates.
"""

from typing import Any, NoReturn

from django.core.management.base import BaseCommand, CommandError


class DisabledCommand(BaseCommand):
    """A mixin that makes a command exit with an error. The command's arguments are still parsed."""

    help = "Refused: histories are part of the record."
    requires_system_checks: list[str] = []

    def handle(self, *args: Any, **options: Any) -> NoReturn:
        raise CommandError(
            "Nothing was deleted. Histories show who changed what and are kept whole; names are erased from people alone.",
            returncode=2,
        )

"""Check and confirm crisis contacts from the command line, because a public site will not start until they are."""

import sys
from typing import Any

from django.contrib.auth import get_user_model
from django.core.management.base import CommandError, CommandParser

from search.crisis import checks as crisis_checks
from search.models import CrisisContact
from signpost import settable_clock
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "List the crisis contacts and any problems with them. Exits with 1 if there are problems."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--confirmed-by", metavar="EMAIL", help="confirm all contacts as checked today by this user"
        )

    def handle(self, *args: Any, confirmed_by: str | None, **options: Any) -> None:
        today = settable_clock.today()
        if confirmed_by:
            user = get_user_model().objects.filter(email__iexact=confirmed_by).first()
            if user is None:
                raise CommandError(f"There is no user with the email address {confirmed_by}.", returncode=2)
            CrisisContact.objects.confirm(by=user, on=today)
        contacts = CrisisContact.objects.select_related("confirmed_by")
        for contact in contacts:
            self.stdout.write(f"{contact.name}: {contact.phone or contact.text} {contact.url} ({contact.confirmed})")
        errors = list(crisis_checks.validate_contacts(contacts, on=today))
        for error in errors:
            self.stdout.write(error)
        if errors:
            self.stdout.write(
                "Compare each number with the organisation's own website, then run this again with --confirmed-by EMAIL."
            )
            sys.exit(1)
        self.stdout.write("All crisis contacts are confirmed.")

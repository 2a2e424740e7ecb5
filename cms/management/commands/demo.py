"""`signpost demo`: load the demo council into a site that has been set up."""

from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.urls import reverse

from cms.launch.demo import area
from cms.launch.demo.accounts import ACCOUNTS, read_passwords
from cms.launch.demo.loader import load
from cms.launch.demo.localoffer.providers import EMAIL
from search.models import CouncilArea
from signpost.cli.progress import show_steps


class Command(BaseCommand):
    help = "Load the demo council's listings, guides, boards, meetings, decisions and accounts. Safe to repeat."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--set-up", action="store_true", help="Run set_up first.")

    def handle(self, *args: Any, set_up: bool = False, **options: Any) -> None:
        if set_up:
            call_command("set_up", stdout=self.stdout)
        if (stored := CouncilArea.objects.first()) and stored.codes != [area.CODE]:
            raise CommandError(
                f"This site is set up for {stored}, and the demo is about {area.NAME}. Load it into a separate database.",
                returncode=2,
            )
        try:
            with show_steps("Loading the demo", options["verbosity"]) as report:
                was_loaded = load(report)
        except KeyboardInterrupt:
            raise CommandError("Stopped. Run the same command again to load the demo.", returncode=2) from None
        self._print_accounts()
        self.stdout.write("The demo has been loaded." if was_loaded else "The demo was already loaded.")

    def _print_accounts(self) -> None:
        passwords = read_passwords()
        self.stdout.write(f"\nSite:      {settings.SITE_URL}/")
        self.stdout.write(f"Sign in:   {settings.SITE_URL}{reverse('account_login')}\n\n")
        for account in ACCOUNTS:
            password = passwords.get(account.email, "(changed)")
            self.stdout.write(f"  {account.email:<24}{password:<20}{account.group}: {account.description}")
        providers_url = f"{settings.SITE_URL}{reverse('localoffer:providers')}"
        self.stdout.write(f"\n  {EMAIL:<24}{'(emailed link)':<20}Provider: manages two listings at {providers_url}")
        self.stdout.write(f"  {'':<24}{'':<20}Emails are printed to the console unless EMAIL_URL is set.")
        self.stdout.write("")

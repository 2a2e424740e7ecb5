"""Daily maintenance for the directory."""

from typing import Any

from django.core.management.base import BaseCommand

from localoffer.feedback.actions.respond import erase_expired_contacts
from localoffer.imports.actions.plan import plan_scheduled_imports, purge_old_import_data
from localoffer.print_packs.selectors import erase_expired_addresses
from localoffer.providers.actions.claims import erase_expired_claims, erase_former_providers
from localoffer.providers.auth import delete_expired_links
from localoffer.reviews.actions.hide import hide_overdue
from localoffer.reviews.actions.request import send_review_requests
from localoffer.reviews.crisis_contacts import send_crisis_contact_reminders
from search.crisis import checks as crisis_checks
from search.indexing import actions as indexing_actions
from search.lib import dates
from search.models import CrisisContact


class Command(BaseCommand):
    help = (
        "For a daily run: asks providers whether their listings are still right, hides what a rule says, erases "
        "the e-mail or phone of everyone whose comment was answered, and where paper was sent, 28 days ago, reads the sources whose day it is "
        "(what they would change waits for an editor), erases what old imports read, old links, old claims and the addresses of former providers, renews the search index for the day, and names the numbers for people in danger that somebody has to confirm within a month."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        today = dates.today()
        send_crisis_contact_reminders(today=today)
        self.stdout.write(str(send_review_requests(today=today)))
        self.stdout.write(f"{hide_overdue(today=today)} listings hidden")
        erased = erase_expired_contacts(today=today) + erase_expired_addresses(today=today)
        self.stdout.write(f"{erased} contacts erased")
        self.stdout.write(f"{delete_expired_links()} links to sign in deleted, {erase_expired_claims(today=today)} old claims erased")
        self.stdout.write(f"{erase_former_providers(today=today)} addresses of former providers erased")
        plans = plan_scheduled_imports(today=today)
        for plan in plans:
            self.stdout.write(f"{plan.source}: {plan.get_state_display()} {plan.trouble}".strip())
        self.stdout.write(f"{len(plans)} imports to look at, {purge_old_import_data(today=today)} old imports erased")
        for problem in crisis_checks.validate_contacts(CrisisContact.objects.all(), on=today + crisis_checks.WARNING_PERIOD):
            self.stdout.write(f"To put right within a month, for people in danger: {problem}")
        self.stdout.write(f"{indexing_actions.sync().done} entries of the search index renewed")

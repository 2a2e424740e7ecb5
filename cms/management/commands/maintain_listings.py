"""Daily maintenance for the directory."""

from typing import Any

from cms.integrations.personal_data.rules import TIME_LIMITS
from localoffer.imports.actions.hide import hide_expired_listings
from localoffer.imports.actions.plan import plan_scheduled_imports
from localoffer.reviews.actions.availability import record_expired_availability
from localoffer.reviews.actions.flag import flag_date_conflicts
from localoffer.reviews.actions.hide import hide_overdue
from localoffer.reviews.actions.request import send_review_requests
from search.crisis import checks as crisis_checks
from search.indexing import actions as indexing_actions
from search.models import CrisisContact
from signpost import settable_clock
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = (
        "Ask providers to confirm their listings and hide overdue and expired ones. Remove personal data and uploads "
        "that are past their time limits. Prepare scheduled imports for review, list crisis contacts that need confirming within a month, "
        "flag imported dates that a listing's text contradicts, record expired availability, and refresh the search "
        "index. Run daily."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        today = settable_clock.today()
        removed = {label: remove(today) for label, remove in TIME_LIMITS.items()}
        # Before the requests, so that no provider is asked to confirm an expired listing.
        expired = hide_expired_listings(today=today)
        self.stdout.write(str(send_review_requests(today=today)))
        self.stdout.write(f"{hide_overdue(today=today) + expired} listings hidden")
        self.stdout.write(f"{sum(removed.values())} records removed at their time limit")
        for label, count in removed.items():
            self.stdout.write(f"{count} {label} removed")
        self.stdout.write(f"{flag_date_conflicts()} listings flagged for their dates")
        self.stdout.write(f"{record_expired_availability(today=today)} listings' availability expired")
        plans = plan_scheduled_imports(today=today)
        for plan in plans:
            self.stdout.write(f"{plan.source}: {plan.get_state_display()} {plan.error}".strip())
        self.stdout.write(f"{len(plans)} imports to review")
        for problem in crisis_checks.validate_contacts(
            CrisisContact.objects.all(), on=today + crisis_checks.WARNING_PERIOD
        ):
            self.stdout.write(f"Crisis contact to fix within a month: {problem}")
        self.stdout.write(f"{indexing_actions.sync().done} search index entries updated")

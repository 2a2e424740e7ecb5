"""Check listings, pages and contacts for broken links."""

from typing import Any

from localoffer.listings.link_checker import check_links
from signpost import settable_clock
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Check listings, pages and contacts for broken links, and record them for editors. Run nightly."

    def handle(self, *args: Any, **options: Any) -> None:
        self.stdout.write(str(check_links(today=settable_clock.today())))

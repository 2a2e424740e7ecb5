"""Check listings and guides for broken links."""

from typing import Any

from django.core.management.base import BaseCommand

from localoffer.listings.link_checker import check_links
from search.lib import dates


class Command(BaseCommand):
    help = "Check listings and guides for broken links, and record them for editors. Run nightly."

    def handle(self, *args: Any, **options: Any) -> None:
        self.stdout.write(str(check_links(today=dates.today())))

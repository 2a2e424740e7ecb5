"""`signpost set_up`: prepare a new site, or upgrade an existing one."""

from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.core.validators import validate_email
from django.urls import reverse

import search.indexing.actions
from cms import checks
from cms.accounts.emails import get_password_link_days
from cms.bootstrap.administrator import create_first_administrator
from cms.bootstrap.area import configure_area
from cms.bootstrap.site import one_at_a_time, set_up
from cms.repairs.reserved_pages import move_reserved_pages
from search.areas import current
from search.backends.embedded.checks import get_sqlite_problem
from search.models import CouncilArea, Postcode
from signpost.cli.progress import show_steps


class Command(BaseCommand):
    help = "Prepare a council's site: tables, pages, vocabularies, roles, postcodes and search index. Safe to repeat."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--area",
            action="append",
            default=[],
            metavar="CODE",
            help="The council's ONS district code, such as E06000023. For a county, repeat it for each district.",
        )
        parser.add_argument("--area-name", default="", metavar="NAME", help="The area's name, such as Bristol.")
        parser.add_argument(
            "--places",
            type=Path,
            metavar="FILE",
            help="A CSV file of local place names, with name and postcode columns.",
        )
        parser.add_argument(
            "--admin-email", metavar="ADDRESS", help="Create the first administrator and print a one-time sign-in link."
        )
        parser.add_argument(
            "--accept-lost-files",
            action="store_true",
            help="Carry on without the site's papers, documents and images, if they are gone for good.",
        )

    def handle(
        self, *args: Any, area: list[str], area_name: str, places: Path | None, admin_email: str | None, **options: Any
    ) -> None:
        if problem := get_sqlite_problem():
            raise CommandError(problem, returncode=2)
        try:
            if admin_email is not None:
                validate_email(admin_email)
            with show_steps("Setting up", options["verbosity"]) as report, one_at_a_time(report):
                set_up(report, accept_lost_files=options["accept_lost_files"])
                if area or area_name or places:
                    report("area")
                    self._configure_area(area, area_name, places)
                move_reserved_pages(say=self.stdout.write)
            link = create_first_administrator(admin_email) if admin_email else None
        except ValidationError as error:
            raise CommandError("\n".join(error.messages), returncode=2) from error
        self.stdout.write("The site is set up.")
        if area and (stored := CouncilArea.objects.first()):
            self.stdout.write(f"Area: {', '.join(stored.codes)}, with {Postcode.objects.count():,} postcodes.")
            if stored.neighbours:
                self.stdout.write(f"These include its neighbours: {', '.join(stored.neighbours)}.")
        if link:
            days = get_password_link_days()
            self.stdout.write(f"To sign in as {admin_email}, open this link within {days} days. It works once.\n{link}")
        elif admin_email:
            self.stdout.write(f"{admin_email} can already sign in at {settings.SITE_URL}{reverse('account_login')}")
        if blockers := checks.get_launch_blockers():
            self.stdout.write(f"The site cannot start yet. {blockers}")

    def _configure_area(self, codes: list[str], name: str, places: Path | None) -> None:
        before = current.read_area()
        configure_area(codes=codes, name=name, places=places, say=self.stdout.write)
        if current.read_area() != before:
            search.indexing.actions.rebuild()  # the index records which listings are outside the area

"""Add the guides and other pages that come with Signpost."""

from typing import Any

from django.core.management.base import CommandError, CommandParser
from tqdm import tqdm

from cms.launch.starter_pages import actions
from cms.starter import outlines
from cms.starter.files import NOTICE
from cms.starter.selectors import get_progress
from localoffer.models import GuideIndexPage
from signpost.cli.base import QuickStartCommand
from signpost.pages.approval import is_approval_required


class Command(QuickStartCommand):
    help = "Add the starter guides and pages as drafts. No page is overwritten, and no deleted page comes back."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--publish",
            action="store_true",
            help="publish them, with any earlier drafts that nobody has edited or unpublished",
        )

    def handle(self, *args: Any, publish: bool, **options: Any) -> None:
        if not GuideIndexPage.objects.exists():
            raise CommandError("There is no guide index page. Run `signpost set_up` first.", returncode=2)
        if publish and is_approval_required():
            message = "Page approval is on. Leave out --publish, then submit the drafts in the admin."
            raise CommandError(message, returncode=2)
        added = actions.add_drafts(tqdm(get_progress().to_add, desc="Adding", disable=None, leave=False))
        actions.add_age_guides()
        if publish:
            actions.publish_untouched(tqdm(get_progress().pages, desc="Publishing", disable=None, leave=False))

        progress = get_progress()
        published = sum(starter.page.live for starter in progress.pages)
        for file in progress.left_out:
            self.stdout.write(f"Left out “{file.fields['title']}”: it was deleted, or you have your own page.")
        for starter in filter(outlines.needs_answers, progress.to_read):
            self.stdout.write(f"“{starter.page.draft_title}” is an outline. Enter its local details, then publish it.")
        self.stdout.write(NOTICE)
        self.stdout.write(
            f"Starter pages added: {added}. Now published: {published}. Drafts: {len(progress.pages) - published}."
        )

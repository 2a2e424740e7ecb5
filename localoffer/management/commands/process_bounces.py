"""Process bounced emails to providers."""

import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError, CommandParser

from localoffer.reviews.actions.call import process_bounce
from signpost.background.mailbox import MailboxError, fetch_new_emails
from signpost.cli.base import QuickStartCommand
from signpost.inputs import bounded_readers, limits
from signpost.inputs.limits import LimitError


class Command(QuickStartCommand):
    help = (
        "Read bounce reports from files, a mailbox or standard input, and add the affected providers to the call list."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("files", nargs="*", type=Path, help="raw email messages, one per file")
        parser.add_argument("--mailbox", action="store_true", help="read the new emails in BOUNCE_MAILBOX_URL")

    def handle(self, *args: Any, files: list[Path], mailbox: bool, **options: Any) -> None:
        if mailbox and not settings.BOUNCE_MAILBOX_URL:
            raise CommandError("Set BOUNCE_MAILBOX_URL to use --mailbox.", returncode=2)
        added = accepted = refused = 0
        for name, read in _iter_reports(files, mailbox=mailbox):
            try:
                added += process_bounce(read())
                accepted += 1
            except (LimitError, OSError) as error:
                refused += 1
                reason = error.strerror if isinstance(error, OSError) else f"it {error}"
                self.stderr.write(f"refused {name}: {reason}")
        self.stdout.write(f"{added} added to the call list")
        if refused:
            raise SystemExit(1 if accepted else 2)


def _iter_reports(files: list[Path], *, mailbox: bool) -> Iterator[tuple[str, Callable[[], bytes]]]:
    """Yield each report's name, and a function that reads it."""
    for path in files:
        yield str(path), partial(bounded_readers.read_file, path, limits.MAX_EMAIL_BYTES)
    if mailbox:
        try:
            for email in fetch_new_emails():
                yield "an email in the mailbox", partial(bytes, email)
        except MailboxError as error:
            raise CommandError(f"The mailbox could not be read: {error}", returncode=2) from error
    elif not files:
        yield "standard input", partial(bounded_readers.read_stream, sys.stdin.buffer, limits.MAX_EMAIL_BYTES)

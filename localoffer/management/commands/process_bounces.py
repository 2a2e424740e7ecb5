"""Process bounced emails to providers."""

import sys
from pathlib import Path
from typing import Any

from django.core.management.base import CommandParser

from localoffer.reviews.actions.bounces import process_bounce
from signpost.cli.base import QuickStartCommand
from signpost.inputs import bounded_readers, limits
from signpost.inputs.limits import LimitError


class Command(QuickStartCommand):
    help = "Read bounce reports from files or standard input, and add the affected providers to the call list."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("files", nargs="*", type=Path, help="raw email messages, one per file")

    def handle(self, *args: Any, **options: Any) -> None:
        added = refused = 0
        paths = options["files"] or [None]
        for path in paths:
            try:
                added += process_bounce(_read_report(path))
            except LimitError as error:
                refused += 1
                self.stderr.write(f"refused {path or 'standard input'}: it {error}")
        self.stdout.write(f"{added} added to the call list")
        if refused:
            raise SystemExit(2 if refused == len(paths) else 1)


def _read_report(path: Path | None) -> bytes:
    if path is None:
        return bounded_readers.read_stream(sys.stdin.buffer, limits.MAX_EMAIL_BYTES)
    return bounded_readers.read_file(path, limits.MAX_EMAIL_BYTES)

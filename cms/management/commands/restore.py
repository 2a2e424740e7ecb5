"""`signpost restore`: restore a backup into an empty site."""

import sqlite3
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import DatabaseError
from django.utils.timesince import timesince

from cms.operations.backup.exceptions import BackupError
from cms.operations.backup.restore import RestoreResult, restore
from signpost.cli.progress import show_steps
from signpost.dates import format_date_time


class Command(BaseCommand):
    help = "Restore a backup into a new DATA_DIR and an empty database. A SQLite backup can go into PostgreSQL."
    requires_system_checks: list[str] = []

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path, help="An archive made by `signpost backup`.")

    def handle(self, *args: Any, file: Path, **options: Any) -> None:
        try:
            with show_steps("Restoring", options["verbosity"]) as report:
                result = restore(file, report)
        except (BackupError, DatabaseError, sqlite3.Error, OSError) as error:
            raise CommandError(f"Nothing was restored. {error}", returncode=2) from error
        self._describe_backup(result)
        for message in (*result.warnings, *result.ledger.problems):
            self.stderr.write(message)
        if not result.ledger.is_whole:
            raise CommandError("The site was restored, but its ledger failed the integrity check.", returncode=1)
        self.stdout.write(f"The ledger's {result.ledger.entries:,} entries are verified. Head {result.ledger.head}")

    def _describe_backup(self, result: RestoreResult) -> None:
        created_at = result.manifest.created_at
        age = timesince(created_at)
        self.stdout.write(f"Restored the backup of {format_date_time(created_at)}, which is {age} old.")
        self.stdout.write(
            "Any erasure or redaction made since then is undone, and must be repeated. Tell the data protection "
            "officer and the monitoring officer now. It is among their tasks."
        )
        if result.newer_archive:
            self.stderr.write(
                f"There is a newer backup beside it: {result.newer_archive}. "
                "Unless you need the older one, restore that instead before you start the site."
            )
        else:
            self.stdout.write("There is no newer backup in the same folder.")

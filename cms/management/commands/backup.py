"""`signpost backup`: write the whole site to one archive."""

import sqlite3
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import DatabaseError

from cms.operations.backup.create import back_up
from cms.operations.backup.exceptions import BackupError


class Command(BaseCommand):
    help = "Back up the database, files and keys to a new zip file. The site can keep running."
    requires_system_checks: list[str] = []  # a site that is otherwise broken can still be backed up

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path, help="The archive to create, such as signpost.zip.")

    def handle(self, *args: Any, file: Path, **options: Any) -> None:
        try:
            self.stdout.write(back_up(file))
        except (BackupError, DatabaseError, sqlite3.Error, OSError) as error:
            raise CommandError(f"No backup was made. {error}", returncode=2) from error

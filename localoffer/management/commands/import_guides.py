"""Import guides from a folder of Markdown files."""

from pathlib import Path
from typing import Any

from django.core.management.base import CommandParser

from localoffer.guides.importer import MissingIndexPageError, import_guides
from localoffer.imports.actions.run import ImportCounts
from signpost.cli.importing import ImportCommand
from signpost.storage_errors import is_disk_full


class Command(ImportCommand):
    help = "Import and publish guides from a folder of Markdown files with front matter."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("folder", type=Path)

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            outcome = import_guides(options["folder"], say=self.stdout.write)
        except (OSError, MissingIndexPageError) as error:
            if is_disk_full(error):  # some guides may have been saved, so the counts below would be wrong
                raise
            self.stderr.write(str(error))
            self.stdout.write(str(ImportCounts()))
            raise SystemExit(2) from None
        self.stdout.write(str(outcome))
        if outcome.refused:
            raise SystemExit(1)

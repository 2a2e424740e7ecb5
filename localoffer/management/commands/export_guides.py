"""Write the guides to a folder of Markdown files."""

from pathlib import Path
from typing import Any

from django.core.management.base import CommandParser

from localoffer.guides.exporter import export_guides
from localoffer.imports.actions.run import ImportCounts
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Export published guides to a folder of Markdown files with front matter, which import_guides can read."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("folder", type=Path)

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            outcome = export_guides(options["folder"], say=self.stdout.write)
        except OSError as error:
            self.stderr.write(str(error))
            self.stdout.write(str(ImportCounts()))
            raise SystemExit(2) from None
        self.stdout.write(str(outcome))

"""Import past decisions from a CSV file or Excel workbook."""

from functools import partial
from pathlib import Path
from typing import Any

from django.core.management.base import CommandParser
from tqdm import tqdm

from governance.core.ledger.actors import Command as ByCommand
from governance.decisions.imports.actions import ImportResult, import_decisions
from governance.decisions.imports.decisions_table import HEADINGS, read_file
from signpost.cli.importing import ImportCommand
from signpost.inputs.exceptions import UnreadableInputError


class Command(ImportCommand):
    help = f"Import past decisions from a CSV file or Excel workbook with the columns {', '.join(HEADINGS)}."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path)
        parser.add_argument("--dry-run", action="store_true", help="show what would change, and change nothing")

    def handle(self, *args: Any, file: Path, dry_run: bool, **options: Any) -> None:
        try:
            result = import_decisions(
                table=read_file(file, warn=self.stdout.write),
                by=ByCommand("import_decisions"),
                dry_run=dry_run,
                say=self.stdout.write,
                progress=partial(tqdm, unit=" decisions", delay=1, disable=None, leave=False),
            )
        except (OSError, UnreadableInputError) as error:
            self.stderr.write(f"{file}: {error}")
            self.stdout.write(str(ImportResult()))
            raise SystemExit(2) from None
        self.stdout.write(str(result))
        if result.refused:
            raise SystemExit(1)

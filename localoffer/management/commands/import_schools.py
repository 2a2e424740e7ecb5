"""Import schools from Get Information About Schools."""

from contextlib import ExitStack, nullcontext
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError, CommandParser

from localoffer.imports.actions.apply import apply
from localoffer.imports.sections import summarize_schools
from localoffer.models import ImportPlan, Outcome, RowKind
from localoffer.models.imports import NEW_URN
from localoffer.schools.imports.actions import plan_school_import
from localoffer.schools.imports.extract import read_extract
from signpost.cli.importing import ImportCommand
from signpost.inputs.exceptions import UnreadableInputError
from signpost.transactions import discard_writes


class Command(ImportCommand):
    help = (
        "Import schools from a Get Information About Schools (GIAS) file. Details that were confirmed or edited "
        "locally are not overwritten. The import can be undone under Imports in the admin."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path, help="the establishment fields, as a CSV, zip or Excel file")
        parser.add_argument(
            "--authority",
            action="extend",
            nargs="+",
            metavar="CODE",
            help="a local authority's three-digit DfE code (default: this site's council)",
        )
        parser.add_argument("--links", type=Path, help="the establishment links, if they are not in the zip file")
        parser.add_argument("--complete", action="store_true", help="this extract has all of the council's schools")
        parser.add_argument("--dry-run", action="store_true", help="report the changes without saving them")

    def handle(self, *args: Any, **options: Any) -> None:
        paths = [Path(options[name]) for name in ("file", "links") if options[name]]
        try:
            with ExitStack() as stack:
                files = [(path.name, stack.enter_context(path.open("rb"))) for path in paths]
                extract = read_extract(files, options["authority"] or (), show_progress=True)
        except OSError as error:
            raise CommandError(f"{error.filename or paths[0]}: {error.strerror}", returncode=2) from error
        except UnreadableInputError as error:
            raise CommandError(str(error), returncode=2) from error
        with discard_writes() if options["dry_run"] else nullcontext():
            plan = apply(plan=plan_school_import(extract=extract, is_complete=options["complete"]), by=None)
            rejected = self._report(plan)
            self.stdout.write(summarize_schools(plan) + (" (dry run: nothing saved)" if options["dry_run"] else ""))
        if rejected:
            raise SystemExit(1)

    def _report(self, plan: ImportPlan) -> int:
        """Print the rows that need attention, and return the number that were not imported."""
        for line in plan.warnings:
            self.stderr.write(line)
        rejected = 0
        for row in plan.rows.all():
            if row.kind == RowKind.REFUSED or row.outcome == Outcome.REFUSED:
                rejected += 1
                self.stdout.write(f"refused {row}: {row.reason}")
            elif row.kind == RowKind.ADD and row.outcome == Outcome.LEFT:
                rejected += 1
                other = row.duplicates[0]["name"]
                self.stdout.write(f"skipped {row}: may be “{other}”. Import the file in the admin to link or add it.")
            elif row.kind == RowKind.GONE:
                self.stdout.write(f"closed {row}")
            for change in row.differences:
                if change["key"] == NEW_URN:
                    self.stdout.write(f"converted {row}: URN {change['old']} is now {change['new']}")
                elif change["guard"]:
                    self.stdout.write(f"kept {row}: {change['label']}: {change['guard']}")
        return rejected

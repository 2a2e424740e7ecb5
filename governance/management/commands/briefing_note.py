from datetime import date
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError, CommandParser

from governance.management.arguments import iso_date
from governance.models import BoardReport
from governance.reports import briefing_note, formats, selectors
from signpost.cli.base import QuickStartCommand
from signpost.dates import format_date
from signpost.exports import letterhead


class Command(QuickStartCommand):
    help = "Write the latest scrutiny briefing note as a PDF, Word or HTML file."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--output", type=Path, required=True, metavar="FILE", help="A .pdf, .docx or .html file.")
        parser.add_argument("--as-at", type=iso_date, metavar="DATE", help="YYYY-MM-DD. Default: the note's own date.")

    def handle(self, *args: Any, output: Path, as_at: date | None, **options: Any) -> None:
        output = Path(output)
        note = selectors.reports().filter(kind=BoardReport.Kind.BRIEFING_NOTE).first()
        if note is None:
            raise CommandError(
                "There is no briefing note. Write one in the admin, under Delivery, Board reports.", returncode=2
            )
        as_at = as_at or note.as_at
        try:
            outline = briefing_note.build(note, as_at)
            output.write_bytes(
                formats.render(outline, letterhead.get_letterhead(None), output.suffix.lower().removeprefix("."))
            )
        except formats.FormatError as error:
            raise CommandError(str(error), returncode=2) from error
        except OSError as error:
            raise CommandError(f"Cannot write {output}: {error.strerror}.", returncode=2) from error
        if outline.standing:
            self.stderr.write(outline.standing)
        self.stdout.write(f"Wrote the briefing note as at {format_date(as_at)} to {output}")

"""The base class for commands that import a person's files."""

from typing import Any

from signpost.cli.base import QuickStartCommand
from signpost.tables.accents import refuse_doubtful_encodings


class ImportCommand(QuickStartCommand):
    """Refuses a file whose encoding is in doubt, because a command has no preview in which to notice it."""

    def execute(self, *args: Any, **options: Any) -> Any:
        with refuse_doubtful_encodings(warn=lambda warning: self.stderr.write(f"warning source: {warning}")):
            return super().execute(*args, **options)

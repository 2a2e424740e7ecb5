"""The base class for commands that import a person's files."""

from typing import Any

from signpost.cli.base import QuickStartCommand
from signpost.inputs.text import encoding_guessed
from signpost.tables.accents import describe_accents


class ImportCommand(QuickStartCommand):
    """Prints a few accented words from each file whose encoding was guessed, as a preview in the admin does."""

    def execute(self, *args: Any, **options: Any) -> Any:
        # An importer may read a file more than once.
        printed: set[str] = set()

        def print_accents(text: str, **kwargs: Any) -> None:
            for warning in set(describe_accents(text)) - printed:
                printed.add(warning)
                self.stderr.write(f"warning source: {warning}")

        encoding_guessed.connect(print_accents)
        try:
            return super().execute(*args, **options)
        finally:
            encoding_guessed.disconnect(print_accents)

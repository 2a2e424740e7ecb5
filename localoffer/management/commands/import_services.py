"""Import services from a file or feed."""

from itertools import chain, islice
from pathlib import Path
from typing import Any

from django.core.management.base import CommandParser
from django.template.defaultfilters import pluralize
from tqdm import tqdm

from localoffer.imports.actions.run import ImportCounts, import_services
from localoffer.imports.feeds.client import FeedClient
from localoffer.imports.formats.warnings import WarningLog
from localoffer.imports.sources import is_feed, rows
from localoffer.imports.term_mapping import InvalidMappingError, Terms, load_mapping
from localoffer.models import Source
from signpost.cli.importing import ImportCommand
from signpost.inputs.exceptions import UnreadableInputError


class Command(ImportCommand):
    help = (
        "Import services from a file (Open Referral UK or Outpost JSON, NDJSON, CSV or Excel) or a feed URL. Details that "
        "were confirmed or edited locally are not overwritten. The import can be undone under Imports in the admin."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", help="a file path or feed URL")
        parser.add_argument("--source", help="the source name (default: the file name or URL)")
        parser.add_argument("--mapping", type=Path, help="a CSV or JSON file that maps source terms to category codes")
        parser.add_argument("--dry-run", action="store_true", help="report the changes without saving them")
        parser.add_argument(
            "--accept-suggestions",
            action="store_true",
            help="add suggested types, topics, needs, statutory requirements and places to go",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        place = options["file"]
        source = options["source"] or (place if "://" in place else Path(place).name)
        columns = Source.objects.filter(name=source).values_list("columns", flat=True).first()
        warnings = WarningLog()
        try:
            mapping = load_mapping(options["mapping"]) if options["mapping"] else {}
            source_rows = rows(place, source=source, columns=columns, client=FeedClient(progress=self.stderr.write))
            if is_feed(place):
                # Download now, because a dry run holds a transaction open and a feed can make us wait for minutes.
                source_rows = chain(list(islice(source_rows, 1)), source_rows)
            outcome = import_services(
                tqdm(source_rows, unit=" services", delay=1, disable=None, leave=False),
                source=source,
                terms=Terms(mapping, source=source),
                dry_run=options["dry_run"],
                say=self.stdout.write,
                place=place,
                accept_suggestions=options["accept_suggestions"],
                warn=self.stderr.write if options["verbosity"] > 1 else warnings.add,
            )
        except (UnreadableInputError, InvalidMappingError) as error:
            self.stderr.write(f"{place}: {error}" if isinstance(error, UnreadableInputError) else str(error))
            self.stdout.write(str(ImportCounts()))
            raise SystemExit(2) from None
        finally:
            for line in warnings.format_for_command():
                self.stderr.write(line)
        if count := outcome.hidden_contacts:
            self.stderr.write(
                f"warning source: {count:,} {pluralize(count, 'contact needs,contacts need')} consent. "
                "They stay hidden as contacts until you record it under Local Offer > Listings"
            )
        if outcome.held_back:
            self.stderr.write(f"warning source: {outcome.held_back:,} with changes held back")
        self.stdout.write(str(outcome))
        if outcome.refused:
            raise SystemExit(1)

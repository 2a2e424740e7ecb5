"""Import an indicator's readings from a Department for Education table."""

from functools import partial
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError, CommandParser
from django.utils import timezone
from tqdm import tqdm

from governance.core.ledger import actors
from governance.exceptions import ActionError
from governance.indicators import actions
from governance.indicators.imports import dfe
from governance.management.arguments import iso_date
from governance.models import Indicator
from signpost.cli.importing import ImportCommand
from signpost.dates import format_date
from signpost.inputs.exceptions import UnreadableInputError


class Command(ImportCommand):
    help = "Import one column of a Department for Education table. Create a public indicator if the slug is new."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path, help="a CSV file or Excel workbook")
        parser.add_argument("--indicator", required=True, metavar="SLUG")
        parser.add_argument(
            "--column",
            metavar="NAME",
            help="the column of figures; by default, the indicator's saved column and filters",
        )
        parser.add_argument(
            "--where",
            action="extend",
            nargs="+",
            default=[],
            metavar="COLUMN=VALUE",
            help="import only matching rows; repeat until one row is left for each area and period",
        )
        parser.add_argument("--title", default="", metavar="TEXT", help="the title of a new indicator")
        parser.add_argument(
            "--unit",
            choices=Indicator.Unit.values,
            help="the unit of the figures; if it is unclear, whole numbers are read as counts",
        )
        parser.add_argument("--release", default="", metavar="TEXT", help="the publication and release to credit")
        parser.add_argument("--published-on", type=iso_date, metavar="DATE", help="the release's date; default: today")
        parser.add_argument("--dry-run", action="store_true", help="show what would change, and change nothing")

    def handle(self, *args: Any, file: Path, dry_run: bool, **options: Any) -> None:
        try:
            column = options["column"]
            filters = dfe.parse_filters(options["where"])
            if not column:
                saved = Indicator.objects.filter(slug=options["indicator"]).exclude(import_column="").first()
                if saved is None:
                    raise CommandError("This indicator has no saved column. Give --column.", returncode=2)
                column = saved.import_column
                filters = saved.import_filters | filters
            with file.open("rb") as source:
                extract = dfe.read_extract(
                    source,
                    column=column,
                    filters=filters,
                    progress=partial(tqdm, unit=" rows", delay=1, disable=None, leave=False),
                )
            indicator = self._get_indicator(extract, options["indicator"], options["title"], options["unit"])
            is_new = indicator.pk is None
            result = actions.import_readings(
                indicator=indicator,
                extract=extract,
                release=options["release"],
                published_on=options["published_on"],
                dry_run=dry_run,
                by=actors.Command("import_indicator"),
            )
        except (OSError, UnreadableInputError, ActionError) as error:
            self.stderr.write(
                f"{file}: " + ("\n".join(error.reasons) if isinstance(error, ActionError) else str(error))
            )
            self.stdout.write("Nothing was imported.")
            raise SystemExit(2) from None
        for revision in result.revisions:
            self.stdout.write(f"Revised {revision}")
        if not options["published_on"] and (result.new or result.revised):
            self.stdout.write(
                f"Assumed that this release was published today, {format_date(timezone.localdate())}. "
                "If it came out earlier, import it again with --published-on."
            )
        target = f"new indicator {indicator.slug} (unit: {indicator.unit})" if is_new else indicator.slug
        self.stdout.write(f"{'Would import' if dry_run else 'Imported'} readings for {target}: {result}.")

    def _get_indicator(self, extract: dfe.Extract, slug: str, title: str, unit: str | None) -> Indicator:
        indicator = Indicator.objects.filter(slug=slug).first()
        if indicator is None:
            title = title or slug.replace("-", " ").replace("_", " ").capitalize()
            unit = unit or dfe.guess_unit(extract)
            if not unit:
                unit = dfe.choose_safe_unit(extract)
                read_as = "counts, and 1 to 4 are suppressed" if unit == Indicator.Unit.COUNT else "plain numbers"
                self.stderr.write(
                    f"The unit of “{extract.column}” is unclear, so its figures are read as {read_as}. "
                    "If that is wrong, change the unit in the admin, or give --unit when you create an indicator."
                )
            return Indicator(slug=slug, title=title, unit=unit, source=actions.DFE)
        if unit != indicator.unit and (doubt := dfe.describe_unit_doubt(extract, indicator)):
            advice = f"{doubt} Change the unit in the admin, or give --unit {indicator.unit} if it is right."
            is_clear_mismatch = bool(dfe.guess_unit(extract))
            could_publish_small_counts = indicator.unit != Indicator.Unit.COUNT
            if is_clear_mismatch or could_publish_small_counts:
                raise UnreadableInputError(advice, code="unclear_unit")
            self.stderr.write(advice)
        if title not in ("", indicator.title) or unit not in (None, indicator.unit):
            self.stderr.write(f"{slug} already exists, so it keeps its title and unit. Change them in the admin.")
        return indicator

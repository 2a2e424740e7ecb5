"""Import listings without a review step.

The run is recorded as an applied plan, so it appears under Imports in the admin and can be undone there.
"""

from collections.abc import Callable, Iterable
from contextlib import nullcontext
from dataclasses import dataclass, field
from typing import Any

from django.db import DataError, IntegrityError
from django.utils import timezone

from localoffer.imports.actions.plan import build_error_row, build_gone_row, build_plan_row
from localoffer.imports.duplicates import DuplicateFinder
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.formats.warnings import WarningLog
from localoffer.imports.preview.outlook import is_hidden_by_type
from localoffer.imports.reader import BATCH_SIZE, ListingReader
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing
from localoffer.imports.values.text import collapse_whitespace
from localoffer.imports.writer.batch import LISTINGS_PER_TRANSACTION, Batch
from localoffer.imports.writer.change_set import ADDED, CHANGED, UNCHANGED
from localoffer.listings.change_log import record_changes
from localoffer.listings.edits.consent import contacts_without_consent
from localoffer.listings.edits.undo_log import Changed
from localoffer.listings.provenance import IMPORTED, import_change_reason
from localoffer.models import ImportPlan, Outcome, PlanRow, PlanState, Source, SourceRecord
from localoffer.reviews.actions.flag import withdraw_date_flags
from localoffer.suggestions.suggester import Suggester
from signpost import settable_clock
from signpost.caching.table_versions import ignore_other_writers
from signpost.transactions import batch_transaction, batched, discard_writes, update_in_batches

# The most errors stored in the report. All of them are passed to `say`.
MAX_STORED_ERRORS = 1_000
_HIDDEN_BY_TYPE = "Type: none is given, so its sessions are not in What’s on. If it is a club, make it an Activity"


@dataclass(slots=True)
class ImportCounts:
    added: int = 0
    changed: int = 0
    unchanged: int = 0
    gone: int = 0
    refused: int = 0
    # The named contacts of all the source's listings that are hidden for lack of consent.
    hidden_contacts: int = field(default=0, compare=False)
    # Listings with a change that was not applied, because of a local edit, confirmation or merge.
    held_back: int = field(default=0, compare=False)

    def __str__(self) -> str:
        return (
            f"{self.added} added, {self.changed} changed, {self.unchanged} unchanged, "
            f"{self.gone} gone, {self.refused} refused"
        )


@ignore_other_writers()
def import_services(
    rows: Iterable[Any],
    *,
    source: str,
    terms: Terms | None = None,
    dry_run: bool = False,
    say: Callable[[str], None] = lambda line: None,
    place: str = "",
    warn: Callable[[str], None] = lambda line: None,
    accept_suggestions: bool = False,
) -> ImportCounts:
    """Import `rows` as the listings of `source`.

    `say` is called with one line for each invalid row and each removed listing. `rows` is the whole source, so
    missing listings are marked as removed. `dry_run` saves nothing. `place` is the path or URL to
    show in the report. `warn` is called with one line for each value that was not read, then for the unpublished fields.
    `accept_suggestions` adds suggested types, topics and statutory requirements.
    """
    source = source[:255]
    suggester = Suggester() if accept_suggestions else None
    run = _ImportRun(source, terms or Terms(source=source), suggester, dry_run, say, warn, place or source)
    with discard_writes() if dry_run else nullcontext():
        run.execute(rows)
    return run.outcome


@dataclass
class _ImportRun:
    source: str
    terms: Terms
    suggester: Suggester | None
    dry_run: bool
    say: Callable[[str], None]
    warn: Callable[[str], None]
    place: str

    def __post_init__(self) -> None:
        self.warnings = WarningLog()
        self.outcome = ImportCounts()
        self.today = settable_clock.today()
        self.report: ImportPlan | None = None
        self.errors: list[tuple[str, InvalidRowError]] = []

    def execute(self, rows: Iterable[Any]) -> None:
        self.reader = ListingReader(
            rows, source=self.source, terms=self.terms, refuse=self.reject, warn=self.log_warning
        )
        self.duplicate_finder = DuplicateFinder(self.source)
        for batch in self.reader.batches():
            for listings in batched((listing for _, listing in batch), LISTINGS_PER_TRANSACTION):
                self.duplicate_finder.prepare(listings)
                self.write(listings)
        self.mark_gone()
        seen = SourceRecord.objects.of(self.source).listed().exclude(last_seen=self.today)
        update_in_batches(seen, last_seen=self.today)
        if self.outcome.changed and not self.dry_run:
            withdraw_date_flags()
        listed = SourceRecord.objects.of(self.source).listed().filter(service__merged_into=None).values("service_id")
        self.outcome.hidden_contacts = contacts_without_consent(listed).count()
        with batch_transaction():
            source, _ = Source.objects.get_or_create(name=self.source)
            if source.last_read_on != self.today:
                source.last_read_on = self.today
                source.save()
            self.finish()

    def plan(self) -> ImportPlan:
        """Return the plan that records this run, creating it on first use."""
        if self.report is None:
            source, _ = Source.objects.get_or_create(name=self.source)
            self.report = ImportPlan.objects.create(
                source=source,
                place=self.place[:500],
                state=PlanState.APPLYING,
                accepts_suggestions=self.suggester is not None,
            )
        return self.report

    def finish(self) -> None:
        """Complete the report. A run with only errors has none, because errors are already passed to `say`."""
        if self.report is None:
            return
        PlanRow.objects.bulk_create(
            [build_error_row(self.report, *rejected) for rejected in self.errors], batch_size=BATCH_SIZE
        )
        for name in ("added", "changed", "unchanged", "gone", "refused"):
            setattr(self.report, name, getattr(self.outcome, name))
        self.report.state = PlanState.APPLIED
        self.report.applied_at = timezone.now()
        self.report.trouble = str(self.warnings)
        self.report.save()

    def log_warning(self, line: str) -> None:
        self.warnings.add(line)
        self.warn(line)

    def reject(self, name: str, error: InvalidRowError) -> None:
        self.outcome.refused += 1
        if len(self.errors) < MAX_STORED_ERRORS:
            self.errors.append((name, error))
        self.say(collapse_whitespace(f"refused {name}: {error.field}: {error.reason}"))

    def write(self, listings: list[Listing]) -> None:
        """Write a batch. If the database rejects it, retry row by row so that only the bad rows fail."""
        try:
            self.write_together(listings)
        except (DataError, IntegrityError):
            for listing in listings:
                try:
                    self.write_together([listing])
                except (DataError, IntegrityError) as error:
                    self.reader.seen.discard(listing.source_id)
                    reason = f"could not be saved: {collapse_whitespace(str(error))[:120]}"
                    self.reject(listing.source_id, InvalidRowError("row", reason, code="database_error"))

    def write_together(self, listings: list[Listing]) -> None:
        with batch_transaction():
            batch = Batch(listings, self.source, self.terms, suggester=self.suggester)
            batch.compare()
            if any(result.is_reportable for result in batch.results):
                batch.write(import_change_reason(IMPORTED, self.source, self.plan().pk))
                self.record_results(batch)
            else:
                batch.write("")
            if not self.dry_run:
                record_changes(batch.touched)
        self._report_hidden_sessions(batch)
        for name, error in batch.merged_changes:
            self.outcome.held_back += 1
            self.log_warning(f"warning {name}: this row {error.reason}")
        self.outcome.added += batch.count(ADDED)
        self.outcome.changed += batch.count(CHANGED)
        self.outcome.unchanged += batch.count(UNCHANGED)
        for result in batch.results:
            if labels := [difference.label for difference in result.differences if difference.guard]:
                self.outcome.held_back += 1
                self.log_warning(
                    f"warning {result.listing.name}: {', '.join(labels)}: a change was held back, because the listing "
                    "was checked or edited here. To accept it, run this import under Local Offer > Imports"
                )

    def _report_hidden_sessions(self, batch: Batch) -> None:
        """Without suggestions, a missing type is expected, so only the admin's report mentions it."""
        report = self.log_warning if self.suggester else self.warnings.add
        for result in batch.results:
            if result.is_new and is_hidden_by_type(result.listing):
                report(f"warning {result.listing.name}: {_HIDDEN_BY_TYPE}")

    def record_results(self, batch: Batch) -> None:
        """Record the outcome and undo log for each listing."""
        at = timezone.now()
        rows = []
        for result in batch.results:
            row = build_plan_row(result, self.plan(), self.duplicate_finder, done_at=at)
            if row is None:
                continue
            row.outcome = Outcome.DONE if result.outcome != UNCHANGED else Outcome.LEFT
            row.journal = [entry.to_json() for entry in result.journal]
            rows.append(row)
        PlanRow.objects.bulk_create(rows, batch_size=BATCH_SIZE)

    def mark_gone(self) -> None:
        """Flag listings that the source no longer has, for an editor to review. They are never hidden automatically."""
        records_listed = SourceRecord.objects.of(self.source).listed().values_list("pk", "source_id")
        gone = [pk for pk, source_id in records_listed.iterator() if not self.reader.lists(source_id)]
        for keys in batched(gone, BATCH_SIZE):
            records = list(SourceRecord.objects.filter(pk__in=keys).select_related("service"))
            rows = []
            for record in records:
                self.say(f"gone {record.source_id}: {record.service.name}")
                journal = [Changed(record, {"gone_on": None}).to_json()]
                rows.append(
                    build_gone_row(self.plan(), record, outcome=Outcome.DONE, done_at=timezone.now(), journal=journal)
                )
                record.gone_on = self.today
            with batch_transaction():
                SourceRecord.objects.bulk_update(records, ["gone_on"], batch_size=BATCH_SIZE)
                PlanRow.objects.bulk_create(rows, batch_size=BATCH_SIZE)
            self.outcome.gone += len(records)

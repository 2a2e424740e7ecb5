"""Build an import plan, which previews a source's changes, and keep it up to date with the editor's answers."""

import hashlib
import json
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict
from datetime import date, timedelta
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.files.base import ContentFile
from django.db.models import F, OuterRef, Q, Subquery
from django.utils import timezone

from localoffer.exceptions import ActionError
from localoffer.imports.actions.hide import hide_before_review
from localoffer.imports.duplicates import DuplicateFinder, RepeatFinder, is_near_certain
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.feeds.client import FeedClient
from localoffer.imports.formats import csv_table, outpost_csv
from localoffer.imports.formats.csv_table import UnmappedColumnsError
from localoffer.imports.formats.table.columns import SKIP
from localoffer.imports.formats.warnings import WarningLog
from localoffer.imports.preview.categories import CategoryCollector, load_answered_terms
from localoffer.imports.preview.facts import FactFinder
from localoffer.imports.reader import BATCH_SIZE, ListingReader, ParsedRow, parse_listing
from localoffer.imports.sources import download_csv, rows
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing
from localoffer.imports.values.text import collapse_whitespace
from localoffer.imports.writer.batch import Batch
from localoffer.imports.writer.change_set import ComparisonResult
from localoffer.listings.diff import format_value
from localoffer.listings.imports.spreadsheet import read_spreadsheet
from localoffer.models import Choice, ImportPlan, Outcome, PlanRow, PlanState, Rhythm, RowKind, Source, SourceRecord
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.suggestions.suggester import Suggester
from signpost import settable_clock
from signpost.caching.table_versions import ignore_other_writers
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.accents import warn_about_accents
from signpost.transactions import batch_transaction, batched, delete_in_batches, update_in_batches

# Warn that a feed may be incomplete if more than this share of its listings is missing.
MISSING_WARNING_RATIO = 0.2
RETENTION_DAYS = 90
# A gap in a listing ranks its row as high as this many warnings.
GAP_WEIGHT = 10
SUPERSEDED_MESSAGE = "A newer import from this source has replaced this one. Use the newer import."
# A plan in one of these states is replaced by a newer one from the same source.
UNDECIDED = (PlanState.READING, PlanState.COLUMNS, PlanState.UNREADABLE, PlanState.WAITING)


def create_plan(*, source: Source, place: str = "", by: AbstractBaseUser | None = None, **values: Any) -> ImportPlan:
    """Create an empty plan, discarding any undecided plans for the same source."""
    for old in source.plans.filter(state__in=UNDECIDED):
        discard(old)
    return ImportPlan.objects.create(source=source, place=place[:500], made_by_id=by.pk if by else None, **values)


def discard(plan: ImportPlan) -> None:
    """Delete a plan that has not been applied."""
    # Change the state first, so that nobody can apply a plan that has lost some of its rows.
    ImportPlan.objects.filter(pk=plan.pk).update(state=PlanState.UNREADABLE, trouble="This import was discarded.")
    delete_in_batches(plan.rows.all())
    delete_upload(plan)
    plan.delete()


def delete_upload(plan: ImportPlan) -> None:
    if plan.file:
        plan.file.delete(save=False)
        plan.file = ""


def read_columns(plan: ImportPlan) -> dict[str, list[str]]:
    """Return sample values by heading, or nothing unless the upload is a table whose columns an editor can map."""
    if not plan.file or plan.is_bulk_change:
        return {}
    try:
        with plan.file.storage.open(str(plan.file.name), "rb") as file:
            if not csv_table.is_table(file, str(plan.file.name)):
                return {}
            columns = csv_table.sample_columns(file, plan.source.columns)
    except UnreadableInputError:
        return {}
    return {} if outpost_csv.is_export(columns) or not any(columns.values()) else columns


def restart_plan(plan: ImportPlan, *, by: AbstractBaseUser) -> ImportPlan:
    """Replace a plan that awaits review with an empty one for the same upload."""
    if not ImportPlan.objects.filter(pk=plan.pk, state=PlanState.WAITING).update(state=PlanState.COLUMNS, file=""):
        raise ActionError("This import is no longer awaiting review.", code="not_awaiting_review")
    return create_plan(
        source=plan.source, place=plan.place, by=by, file=plan.file.name, accepts_suggestions=plan.accepts_suggestions
    )


def store_remote_csv(plan: ImportPlan, client: FeedClient) -> None:
    """Download the plan's CSV URL and store it as an upload, so that its columns can be mapped."""
    with suppress(UnreadableInputError):
        if not plan.file and (content := download_csv(plan.place, client)):
            plan.file.save("table.csv", ContentFile(content), save=False)


@ignore_other_writers()
def populate_plan(
    plan: ImportPlan,
    source_rows: Iterable[Any] | None = None,
    *,
    client: FeedClient | None = None,
    hides_at_once: bool = False,
) -> ImportPlan:
    """Fill `plan` from its upload or URL, or from the rows in `source_rows`.

    Unreadable input and unmapped CSV columns are reported through the plan's state. With `hides_at_once`, listings
    and addresses that the source has hidden are hidden without waiting for the review.
    """
    source = plan.source
    client = client or FeedClient()
    try:
        if plan.is_bulk_change:
            with plan.file.open("rb") as file:
                read_spreadsheet(plan, file)
        else:
            if source_rows is None:
                place = plan.file.path if plan.file else plan.place
                source_rows = rows(place, source=source.name, columns=source.columns, client=client)
            _PlanBuilder(plan, hides_at_once).build(source_rows)
    except UnmappedColumnsError:
        plan.state = PlanState.COLUMNS
        store_remote_csv(plan, client)
    except UnreadableInputError as error:
        plan.state = PlanState.UNREADABLE
        plan.trouble = str(error)
        delete_in_batches(plan.rows.all())
    else:
        plan.state = PlanState.WAITING
        if plan.file:
            with plan.file.open("rb") as file:
                plan.trouble = "\n".join(warn_about_accents(file) + plan.warnings)
        # A table stays until the review ends, so that its columns can be changed. Skipped ones may be personal.
        if SKIP in plan.source.columns.values() or not read_columns(plan):
            delete_upload(plan)
        source.last_read_on = settable_clock.today()
        source.save(update_fields=["last_read_on"])
    plan.save()
    return plan


@ignore_other_writers()
def refresh_plan(plan: ImportPlan) -> None:
    source = plan.source.name
    terms = load_answered_terms(plan)
    suggester = Suggester() if plan.accepts_suggestions else None
    fact_finder = FactFinder(terms)
    stored_plan = ImportPlan.objects.filter(pk=plan.pk)
    keys = list(plan.rows.filter(kind__in=(RowKind.ADD, RowKind.CHANGE)).values_list("pk", flat=True))
    rows_read = 0
    for batch_keys in batched(keys, BATCH_SIZE):
        rows = {row.source_id: row for row in plan.rows.filter(pk__in=batch_keys)}
        listings = []
        for row in rows.values():
            with suppress(InvalidRowError):  # applying the row reports it
                listings.append(parse_listing(row.row or {}, terms=terms, source=source))
        batch = Batch(listings, source, terms, lock=False, suggester=suggester)
        batch.compare()
        for result in batch.results:
            row = rows[result.listing.source_id]
            _replace_differences(row, result)
            _set_facts(row, result.listing, fact_finder)
        rows_read += len(rows)
        with batch_transaction():
            PlanRow.objects.bulk_update(rows.values(), ["differences", "is_guarded", "facts", "problems"])
            stored_plan.update(rows_read=rows_read)
    stored_plan.filter(state=PlanState.READING).update(state=PlanState.WAITING)


def _replace_differences(row: PlanRow, result: ComparisonResult) -> None:
    """Keep the editor's choice for each field, unless it was edited here after they chose."""
    chosen = {
        (difference["key"], difference["old"], difference["guard"]): difference["taken"]
        for difference in row.differences
    }
    row.differences = [difference.to_json() for difference in result.differences]
    for stored in row.differences:
        stored["taken"] = chosen.get((stored["key"], stored["old"], stored["guard"]), stored["taken"])
    row.is_guarded = any(difference.guard for difference in result.differences)


def is_empty(plan: ImportPlan) -> bool:
    """Return whether the plan has no changes and no errors."""
    return not (plan.added or plan.changed or plan.gone or plan.refused)


def has_many_missing(plan: ImportPlan) -> bool:
    """Return whether so many listings are missing that the feed may be incomplete."""
    listed = SourceRecord.objects.of(plan.source.name).listed().count()
    return not plan.is_for_schools and bool(plan.gone) and plan.gone > MISSING_WARNING_RATIO * listed


def plan_scheduled_imports(*, today: date) -> list[ImportPlan]:
    """Create a plan for each source that is due, unless an editor is reviewing one. Empty plans are discarded."""
    waiting = ImportPlan.objects.filter(state__in=(PlanState.COLUMNS, PlanState.WAITING))
    under_review = waiting.filter(Q(is_in_hand=True) | Q(made_by__isnull=False))
    due = Source.objects.exclude(feed="").exclude(rhythm=Rhythm.BY_HAND).exclude(plans__in=under_review)
    plans = []
    for source in due.exclude(name=SCHOOLS_SOURCE):
        days = 1 if source.rhythm == Rhythm.DAILY else 7
        if source.last_read_on and source.last_read_on > today - timedelta(days=days):
            continue
        last_applied = source.plans.filter(state=PlanState.APPLIED).first()
        accepts_suggestions = last_applied is not None and last_applied.accepts_suggestions
        plan = create_plan(source=source, place=source.feed, accepts_suggestions=accepts_suggestions)
        populate_plan(plan, hides_at_once=True)
        if plan.state == PlanState.WAITING and is_empty(plan):
            discard(plan)
        else:
            plans.append(plan)
    return plans


def purge_old_import_data() -> int:
    """Erase the source data and undo logs of imports older than `RETENTION_DAYS`."""
    before = timezone.now() - timedelta(days=RETENTION_DAYS)
    for plan in ImportPlan.objects.filter(state__in=UNDECIDED, made_at__lt=before):
        discard(plan)
    old = ImportPlan.objects.filter(forgotten_at__isnull=True, applied_at__lt=before)
    update_in_batches(PlanRow.objects.filter(plan__in=old), row=None, journal=[], differences=[], warnings=[])
    return old.update(forgotten_at=timezone.now(), trouble="")


def compute_digest(value: Any) -> str:
    text = json.dumps(value, sort_keys=True, default=str)
    return hashlib.blake2b(text.encode("utf-8", "replace"), digest_size=16).hexdigest()


def build_plan_row(
    result: ComparisonResult, plan: ImportPlan, duplicate_finder: DuplicateFinder | None, **values: Any
) -> PlanRow | None:
    """Return the plan row for a compared listing, or None if nothing changed."""
    if not result.is_reportable:
        return None
    return PlanRow(
        plan=plan,
        kind=RowKind.ADD if result.is_new else RowKind.CHANGE,
        source_id=result.listing.source_id,
        service_id=result.listing.id,
        name=result.listing.name,
        differences=[difference.to_json() for difference in result.differences],
        duplicates=duplicate_finder.find_duplicates(result.listing) if duplicate_finder and result.is_new else [],
        is_guarded=any(difference.guard for difference in result.differences),
        **values,
    )


def build_error_row(plan: ImportPlan, name: str, error: InvalidRowError) -> PlanRow:
    return PlanRow(
        plan=plan, kind=RowKind.REFUSED, name=name[:255], reason=collapse_whitespace(f"{error.field}: {error.reason}")
    )


def build_gone_row(plan: ImportPlan, record: SourceRecord, **values: Any) -> PlanRow:
    service = record.service
    return PlanRow(
        plan=plan, kind=RowKind.GONE, source_id=record.source_id, service_id=service.pk, name=service.name, **values
    )


def _set_facts(row: PlanRow, listing: Listing, fact_finder: FactFinder) -> None:
    """Set the row's facts and rank, without saving."""
    row.problems = len(row.warnings)
    if row.kind == RowKind.ADD:
        facts = fact_finder.find(listing)
        row.facts = asdict(facts)
        row.problems += GAP_WEIGHT * facts.count_problems()


class _PlanBuilder:
    def __init__(self, plan: ImportPlan, hides_at_once: bool) -> None:
        self.hides_at_once = hides_at_once
        self.plan = plan
        self.source = plan.source.name
        self.terms = Terms(source=self.source)
        self.suggester = Suggester() if plan.accepts_suggestions else None
        self.error_rows: list[PlanRow] = []
        self.warnings = WarningLog()
        # The reader's terms must not gain the suggested answers, or later rows would not be counted.
        self.answered_terms = Terms(source=self.source)
        self.categories = CategoryCollector(plan, self.answered_terms, self.suggester)
        self.fact_finder = FactFinder(self.terms)
        self.repeat_finder = RepeatFinder()

    def build(self, source_rows: Iterable[Any]) -> None:
        reader = ListingReader(
            source_rows, source=self.source, terms=self.terms, refuse=self._reject, warn=self.warnings.add
        )
        duplicate_finder = DuplicateFinder(self.source)
        self.plan.rows_read = 0
        for parsed in reader.batches():
            batch = Batch(self._match_categories(parsed), self.source, self.terms, suggester=self.suggester, lock=False)
            batch.compare()
            for name, error in batch.merged_changes:
                self._reject(name, error)
            if self.hides_at_once:
                hide_before_review(batch)
            values = {listing.source_id: value for value, listing in parsed}
            planned = []
            # Existing listings go first, so that the new row is the one reported as a repeat.
            existing_first = sorted(batch.results, key=lambda result: result.is_new)
            repeats = {result.listing.source_id: self.repeat_finder.add(result.listing) for result in existing_first}
            for result in batch.results:
                value = values[result.listing.source_id]
                row = build_plan_row(result, self.plan, duplicate_finder, row=value, digest=compute_digest(value))
                if row is None:
                    continue
                if result.is_new:
                    row.duplicates += repeats[row.source_id]
                row.warnings = result.listing.warnings
                _set_facts(row, result.listing, self.fact_finder)
                planned.append(row)
            self.plan.rows_read += len(parsed)
            planned = self._exclude_skipped(planned)
            self._save_rows(planned)
            self.plan.added += sum(row.kind == RowKind.ADD for row in planned)
            self.plan.changed += sum(row.kind == RowKind.CHANGE for row in planned)
            self.plan.unchanged += len(parsed) - len(planned) - len(batch.merged_changes)
            self._flush_errors()
        self._flush_errors()
        self._find_gone(reader)
        self.plan.trouble = str(self.warnings)

    def _match_categories(self, parsed: list[ParsedRow]) -> list[Listing]:
        """Return the listings as they are with the suggested answers for unknown categories."""
        listings = []
        for value, listing in parsed:
            if self.categories.collect(listing):
                matched = parse_listing(value, terms=self.answered_terms, source=self.source)
                matched.warnings = listing.warnings
                listings.append(matched)
            else:
                listings.append(listing)
        return listings

    def _exclude_skipped(self, planned: list[PlanRow]) -> list[PlanRow]:
        """Drop additions that an editor skipped before and that have not changed since.

        Near-certain duplicates default to being skipped.
        """
        skipped = set(
            PlanRow.objects.filter(
                plan__source=self.plan.source,
                kind=RowKind.ADD,
                outcome=Outcome.LEFT,
                source_id__in=[row.source_id for row in planned if row.kind == RowKind.ADD],
            ).values_list("source_id", "digest")
        )
        for row in planned:
            if any(map(is_near_certain, row.duplicates)):
                row.choice = Choice.LEAVE
        return [row for row in planned if (row.source_id, row.digest) not in skipped]

    def _reject(self, name: str, error: InvalidRowError) -> None:
        self.plan.refused += 1
        self.error_rows.append(build_error_row(self.plan, name, error))
        if len(self.error_rows) >= BATCH_SIZE:
            self._flush_errors()

    def _save_rows(self, rows: list[PlanRow]) -> None:
        """Save plan rows. Raises UnreadableInputError if a newer plan has replaced this one."""
        with batch_transaction():
            if not ImportPlan.objects.filter(pk=self.plan.pk).update(rows_read=self.plan.rows_read):
                raise UnreadableInputError(SUPERSEDED_MESSAGE, code="superseded")
            PlanRow.objects.bulk_create(rows, batch_size=BATCH_SIZE)

    def _flush_errors(self) -> None:
        self._save_rows(self.error_rows)
        self.error_rows = []

    def _find_gone(self, reader: ListingReader) -> None:
        skipped = PlanRow.objects.filter(
            plan__source=self.plan.source, kind=RowKind.GONE, source_id=OuterRef("source_id"), outcome=Outcome.LEFT
        )
        records = (
            SourceRecord.objects.of(self.source)
            .listed()
            .annotate(left_on=Subquery(skipped.order_by("-pk").values("done_at__date")[:1]))
            # Exclude removals that an editor skipped, unless the source has listed them since.
            .filter(Q(left_on__isnull=True) | Q(left_on__lt=F("last_seen")))
            .select_related("service")
            .order_by("pk")
        )
        gone = [
            build_gone_row(self.plan, record, reason=f"Last seen in the source on {format_value(record.last_seen)}.")
            for record in records.iterator()
            if not reader.lists(record.source_id)
        ]
        for batch in batched(gone, BATCH_SIZE):
            self._save_rows(batch)
        self.plan.gone = len(gone)

"""Apply the accepted parts of an import plan.

Values edited locally since the preview are skipped. Each batch is marked as done in its own transaction, so an
interrupted run can be resumed.
"""

from collections.abc import Iterable, Iterator
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import DataError, IntegrityError, transaction
from django.utils import timezone

from localoffer.exceptions import ActionError
from localoffer.imports.actions.plan import delete_upload
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.preview.categories import save_mappings
from localoffer.imports.reader import parse_listing
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing
from localoffer.imports.values.text import collapse_whitespace
from localoffer.imports.writer.batch import LISTINGS_PER_TRANSACTION, Batch
from localoffer.imports.writer.change_set import UNCHANGED, ComparisonResult, ReviewChoices
from localoffer.imports.writer.privacy import (
    ADDRESS_HIDDEN_MESSAGE,
    LISTING_HIDDEN_MESSAGE,
    hide_confidential_addresses,
)
from localoffer.listings.change_log import record_changes
from localoffer.listings.edits.consent import record_consent
from localoffer.listings.edits.undo_log import Changed, Created
from localoffer.listings.imports import spreadsheet
from localoffer.listings.provenance import IMPORTED, import_change_reason
from localoffer.models import (
    Choice,
    ImportPlan,
    Outcome,
    PlanRow,
    PlanState,
    RowKind,
    SchoolImport,
    Service,
    SourceRecord,
    Status,
)
from localoffer.models.services.merge import get_current_listing_id
from localoffer.reviews.actions.flag import withdraw_date_flags
from localoffer.suggestions.suggester import Suggester
from signpost import settable_clock
from signpost.caching.table_versions import ignore_other_writers
from signpost.transactions import batch_transaction, update_in_batches


class PlanStateError(ActionError):
    """The plan's state does not allow the action."""


def begin_apply(*, plan: ImportPlan, by: AbstractBaseUser | None) -> None:
    """End the review. Raises PlanStateError unless the plan is awaiting review or partly applied."""
    plans = ImportPlan.objects.filter(pk=plan.pk, state__in=(PlanState.WAITING, PlanState.APPLYING))
    if not plans.update(state=PlanState.APPLYING, applied_by=by):
        raise PlanStateError("This import is no longer awaiting review.", code="not_awaiting_review")
    plan.refresh_from_db()
    delete_upload(plan)
    plan.save(update_fields=["file"])


@ignore_other_writers()
def apply(*, plan: ImportPlan, by: AbstractBaseUser | None) -> ImportPlan:
    """Apply the editor's choices. Raises PlanStateError unless the plan is awaiting review or partly applied."""
    begin_apply(plan=plan, by=by)
    save_mappings(plan)
    applier = _PlanApplier(plan, by)
    while applier.next_batch():
        pass
    gone_ids = plan.rows.filter(kind=RowKind.GONE).values("source_id")
    records = SourceRecord.objects.of(plan.source.name).listed().exclude(source_id__in=gone_ids)
    read_on = timezone.localdate(plan.made_at)
    update_in_batches(records.filter(last_seen__lt=read_on), last_seen=read_on)
    if plan.changed:
        withdraw_date_flags()
    if plan.is_for_schools and any(map(_leaves_school_outdated, plan.rows.all())):
        SchoolImport.objects.filter(plan=plan).update(is_complete=False)
    plan.state = PlanState.APPLIED
    plan.applied_at = timezone.now()
    plan.save(update_fields=["state", "applied_at"])
    return plan


def _leaves_school_outdated(row: PlanRow) -> bool:
    if row.kind != RowKind.CHANGE or row.outcome == Outcome.REFUSED:
        return row.outcome != Outcome.DONE
    return any(key.startswith("school.") for key in get_review_choices(row).skipped)


class _PlanApplier:
    def __init__(self, plan: ImportPlan, by: AbstractBaseUser | None) -> None:
        self.plan = plan
        self.by = by
        self.source = plan.source.name
        self.suggester = Suggester() if plan.accepts_suggestions else None
        self.terms = Terms(source=self.source)
        self.reason = import_change_reason(IMPORTED, self.source, plan.pk)
        self.today = settable_clock.today()

    def next_batch(self) -> bool:
        """Apply the next batch of rows. Return False if none were left."""
        with batch_transaction():
            rows = list(self.plan.rows.to_apply().select_for_update().order_by("pk")[:LISTINGS_PER_TRANSACTION])
            try:
                with transaction.atomic():
                    self._apply_rows(rows)
            except (DataError, IntegrityError):
                for row in rows:
                    self._apply_single_row(row)
            _save_rows(rows)
        return bool(rows)

    def _apply_single_row(self, row: PlanRow) -> None:
        try:
            with transaction.atomic():
                self._apply_rows([row])
        except (DataError, IntegrityError) as error:
            _reject(row, f"Could not be saved: {collapse_whitespace(str(error))[:200]}")

    def _apply_rows(self, rows: list[PlanRow]) -> None:
        for row in rows:
            # Reset the row, in case a failed batch is being retried row by row.
            row.outcome = ""
            row.reason = row.reason if row.kind == RowKind.GONE else ""
            row.journal = []
        if self.plan.is_bulk_change:
            spreadsheet.apply_rows(self.plan, rows, by=self.by)
            return
        existing_ids = set(Service.objects.filter(pk__in=[row.service_id for row in rows]).values_list("pk", flat=True))
        listings: list[tuple[PlanRow, Listing]] = []
        for row in rows:
            if row.kind == RowKind.GONE:
                self._mark_gone(row)
            elif row.kind == RowKind.ADD and row.choice == Choice.LEAVE:
                row.outcome = Outcome.LEFT
            elif row.kind == RowKind.ADD and row.choice == Choice.SAME:
                self._link_duplicate(row)
            elif (row.service_id in existing_ids) == (row.kind == RowKind.ADD):
                is_addition = row.kind == RowKind.ADD
                _reject(row, "This listing has since been added." if is_addition else "This listing has been deleted.")
            elif parsed := self._read(row):
                listings.append((row, parsed))
        if listings:
            self._write(listings)
            self._record_consent([row for row, _ in listings])

    def _record_consent(self, rows: list[PlanRow]) -> None:
        """Publish the contacts of new listings only. Someone on an existing listing may have withdrawn consent."""
        if self.plan.consent_basis:
            added = [row.service_id for row in rows if row.kind == RowKind.ADD]
            record_consent(service_ids=added, basis=self.plan.consent_basis, by=self.by, reason=self.reason)

    def _read(self, row: PlanRow) -> Listing | None:
        try:
            return parse_listing(row.row or {}, terms=self.terms, source=self.source)
        except InvalidRowError as error:
            _reject(row, str(error))
            return None

    def _write(self, listings: list[tuple[PlanRow, Listing]]) -> None:
        reviewed = {row.source_id: get_review_choices(row) for row, _ in listings}
        batch = Batch([listing for _, listing in listings], self.source, self.terms, reviewed, self.suggester)
        self._write_batch(batch)
        for (row, _), result in zip(listings, batch.results, strict=True):
            row.outcome = Outcome.LEFT if result.outcome == UNCHANGED else Outcome.DONE
            row.journal = [entry.to_json() for entry in result.journal]
            row.reason = " ".join(_describe_surprises(result))

    def _write_batch(self, batch: Batch) -> None:
        batch.compare()
        batch.write(self.reason, by=self.by)
        record_changes(batch.touched)

    def _link_duplicate(self, row: PlanRow) -> None:
        """Link the row to an existing listing without changing it. The source's later changes are still proposed."""
        parsed = self._read(row)
        if parsed is None:
            return
        service = Service.objects.filter(pk=get_current_listing_id(row.same_as)).first() if row.same_as else None
        if service is None:
            _reject(row, "The listing it was matched to has been deleted.")
            return
        if parsed.school and hasattr(service, "school"):
            _reject(row, f"“{service}” is already linked to another school.")
            return
        record = SourceRecord.objects.create(
            service=service,
            source=self.source,
            source_id=row.source_id,
            said=parsed.field_digests(),
            first_seen=self.today,
            last_seen=self.today,
        )
        row.outcome = Outcome.DONE
        row.service_id = service.pk
        row.journal = [Created(record).to_json()]
        row.reason = f"Linked to “{service}”, which is unchanged."
        if parsed.school:
            self._add_school(row, parsed, record)
        with_parts = Service.objects.with_parts().get(pk=service.pk)
        if hidden := hide_confidential_addresses(with_parts, parsed.places or (), by=self.by, reason=self.reason):
            record_changes(hidden)
            row.reason += f" {ADDRESS_HIDDEN_MESSAGE}"

    def _add_school(self, row: PlanRow, listing: Listing, record: SourceRecord) -> None:
        """Add a school's facts to the listing that it was linked to, and fill in that listing's blanks."""
        service = record.service
        blank = Service()
        wanted = {name for name in listing.values if getattr(service, name) == getattr(blank, name)}
        wanted |= {"school", "places"}
        record.said = {name: digest for name, digest in record.said.items() if name not in wanted}
        record.save(update_fields=["said"])
        batch = Batch([listing], self.source, self.terms)
        self._write_batch(batch)
        # Undoing deletes the record, so it has no values to restore.
        row.journal += [entry.to_json() for entry in batch.results[0].journal if entry.row != record]
        row.reason = f"Linked to “{service}”."

    def _mark_gone(self, row: PlanRow) -> None:
        record = SourceRecord.objects.of(self.source).filter(source_id=row.source_id).select_related("service").first()
        if row.choice == Choice.LEAVE or record is None:
            row.outcome = Outcome.LEFT
            return
        row.journal = [Changed(record, {"gone_on": record.gone_on}).to_json()]
        record.gone_on = self.today
        record.save(update_fields=["gone_on"])
        if row.choice == Choice.HIDE or self.plan.is_for_schools:
            service = record.service
            row.journal.append(Changed(service, {"status": service.status}).to_json())
            service.status = Status.INACTIVE
            service.save_as(self.by, self.reason)
            record_changes([service.pk])
        row.outcome = Outcome.DONE


def _describe_surprises(result: ComparisonResult) -> Iterator[str]:
    """Yield what happened to a listing that the editor did not choose."""
    if result.stale_fields:
        yield f"Skipped because these were edited after the preview: {', '.join(result.stale_fields)}."
    if result.is_unpublished:
        yield LISTING_HIDDEN_MESSAGE
    if result.is_hidden:
        yield ADDRESS_HIDDEN_MESSAGE


def get_review_choices(row: PlanRow) -> ReviewChoices:
    """Return the editor's choices for one listing. A skipped row accepts no differences."""
    accepted = [difference for difference in row.differences if difference["taken"] and row.choice != Choice.LEAVE]
    skipped = {difference["key"] for difference in row.differences} - {difference["key"] for difference in accepted}
    return ReviewChoices(
        accepted={difference["key"]: difference["old"] for difference in accepted},
        skipped=frozenset(skipped),
        overridden=frozenset(difference["key"] for difference in accepted if difference["guard"]),
    )


def _reject(row: PlanRow, message: str) -> None:
    row.outcome = Outcome.REFUSED
    row.reason = message


def _save_rows(rows: Iterable[PlanRow]) -> None:
    at = timezone.now()
    for row in rows:
        # The source data may include personal details and is no longer needed.
        row.row = None
        row.done_at = at
        row.warnings = []
    names = ["outcome", "reason", "row", "warnings", "done_at", "journal", "service_id"]
    PlanRow.objects.bulk_update(rows, names, batch_size=100)


def set_row_choice(row: PlanRow, *, choice: str, taken: set[str], same_as: UUID | None = None) -> None:
    """Set the editor's choice for one row and the differences to accept, without saving."""
    row.choice = choice
    row.same_as = same_as if choice == Choice.SAME else None
    row.differences = [difference | {"taken": difference["key"] in taken} for difference in row.differences]

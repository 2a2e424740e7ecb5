"""Compare a batch of listings with the database, then write its rows, history, provenance and undo log together."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import models

from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import HIDDEN_ADDRESSES, Listing
from localoffer.imports.writer.change_set import UNCHANGED, ChangeSet, ComparisonResult, ReviewChoices
from localoffer.imports.writer.comparison import Comparison
from localoffer.imports.writer.merged import (
    HIDDEN_DIFFERENCE,
    build_change_error,
    has_changed,
    hide_merged_details,
    hides_more,
)
from localoffer.imports.writer.privacy import hide_confidential_addresses
from localoffer.imports.writer.stored_rows import WRITE_ORDER, StoredRows
from localoffer.imports.writer.suggestions import build_suggestion_digests, suggest_for
from localoffer.listings.diff import Difference, format_value
from localoffer.listings.edits.undo_log import Changed, Created
from localoffer.listings.edits.writer import create_with_history, update_with_history
from localoffer.listings.provenance import IMPORTED
from localoffer.models import (
    Confirmation,
    Contact,
    Location,
    Organization,
    Service,
    ServiceAtLocation,
    ServiceSlug,
    SourceRecord,
    Status,
)
from localoffer.privacy.actions import redact_former_contacts, retain_former_address, retain_vacated_location
from localoffer.suggestions.suggester import Suggester
from signpost import settable_clock

# Listings written in one transaction, which holds SQLite's write lock.
LISTINGS_PER_TRANSACTION = 250
LISTED = "listed"


@dataclass
class Batch:
    """A batch of listings from one source.

    Call `compare()`, then `write()` in a transaction. `results` holds each listing's comparison result, and `touched`
    the listings to reindex after writing. Values that a person edited or confirmed are not overwritten unless
    accepted in `reviewed`, which is keyed by source ID. `lock` selects the listings for update and needs a
    transaction. With a `suggester`, listings also gain its suggestions.
    """

    listings: list[Listing]
    source: str
    terms: Terms
    reviewed: Mapping[str, ReviewChoices] = field(default_factory=dict)
    suggester: Suggester | None = None
    lock: bool = True

    def __post_init__(self) -> None:
        self.on = settable_clock.today()
        self.touched: set[UUID] = set()
        # Merged duplicates of which the source has just hidden something.
        self.merged_to_hide: list[ComparisonResult] = []
        # The name and error of each merged duplicate whose row has changed.
        self.merged_changes: list[tuple[str, InvalidRowError]] = []

    def count(self, outcome: str) -> int:
        return sum(result.outcome == outcome for result in self.results)

    def compare(self) -> None:
        self.records = {
            record.source_id: record
            for record in SourceRecord.objects.of(self.source)
            .filter(source_id__in=[item.source_id for item in self.listings])
            .annotate(merged_into=models.F("service__merged_into"))
        }
        self.digests = {item.source_id: item.field_digests() for item in self.listings}
        self.results = [ComparisonResult(item) for item in self.listings]
        changed = []
        for result in self.results:
            listing = result.listing
            if record := self.records.get(listing.source_id):
                # An editor may have linked it to an existing listing with another ID.
                listing.id = record.service_id
                result.previous_digests = record.said
                if record.merged_into:
                    self._compare_merged(result, record)
                    continue
                if listing.school:
                    # An extract with fewer columns does not withdraw the other values.
                    self.digests[listing.source_id] = record.said | self.digests[listing.source_id]
                if record.gone_on is not None:
                    removed = f"Removed on {format_value(record.gone_on)}"
                    result.differences.append(Difference(LISTED, "Status in the source", removed, "Listed again"))
            self._add_suggestions(result)
            if result.previous_digests != self.digests[listing.source_id]:
                changed.append(result)
        if changed:
            self.stored = StoredRows([result.listing for result in changed], lock=self.lock)
            # Another source may list a merged duplicate under the same ID.
            merged = {key for key, service in self.stored.services.items() if service.merged_into_id}
            changed = [result for result in changed if result.listing.id not in merged]
            self.changes = ChangeSet(self.stored, digests=self.digests, reviewed=self.reviewed)
            comparison = Comparison(self.changes, source=self.source, terms=self.terms)
            for result in changed:
                comparison.compare(result)
            comparison.compare_shared()
        self.changed = changed

    def _compare_merged(self, result: ComparisonResult, record: SourceRecord) -> None:
        if hides_more(result.listing, record):
            result.differences.append(HIDDEN_DIFFERENCE)
            self.merged_to_hide.append(result)
        if has_changed(result.listing, record):
            self.merged_changes.append((result.listing.name, build_change_error(record)))

    def _add_suggestions(self, result: ComparisonResult) -> None:
        listing = result.listing
        if self.suggester and not listing.school:
            listing.suggestion = suggest_for(listing, self.suggester)
        self.digests[listing.source_id] |= build_suggestion_digests(listing.suggestion, result.previous_digests or {})

    def write(self, reason: str, *, by: AbstractBaseUser | None = None) -> None:
        """Write the accepted changes, recording `reason` and `by` in the history."""
        self.history_options: dict[str, Any] = {"reason": reason, "by": by}
        if self.changed:
            self._flush()
            self._hide_confidential_addresses()
        self.touched |= self.hide_merged(reason, by=by)
        self._restore_relisted()
        self._save_source_records()

    def hide_merged(self, reason: str, *, by: AbstractBaseUser | None = None) -> set[UUID]:
        """Hide what the source has just hidden of merged duplicates. Return the listings to reindex."""
        touched: set[UUID] = set()
        for result in self.merged_to_hide:
            touched |= hide_merged_details(result.listing, self.records[result.listing.source_id], by=by, reason=reason)
            result.is_written = True
        return touched

    def _flush(self) -> None:
        added = [result.listing for result in self.changed if result.is_new]
        slugs = ServiceSlug.take([(listing.id, listing.name) for listing in added])
        for service in self.changes.new[Service]:
            service.slug = slugs[service.pk]  # type: ignore[attr-defined]  # they are listings
        vacated = self._vacated_confidential_venues()
        people = list(Contact.objects.filter(pk__in=self.changes.altered[Contact]))
        for before in Location.objects.secret().filter(pk__in=self.changes.altered[Location]):
            retain_former_address(before, self.stored.locations[before.pk])
        for model in WRITE_ORDER:
            if rows := self.changes.new[model]:
                create_with_history(rows, **self.history_options)
            altered = [row for row in self.changes.altered[model].values() if not row._state.adding]
            if altered and self.changes.fields[model]:
                update_with_history(altered, sorted(self.changes.fields[model]), **self.history_options)
        # Delete after writing, or the writes would restore text that deletion redacts.
        for gone, rows in self.changes.deleted.items():
            gone._default_manager.filter(pk__in=[row.pk for row in rows]).delete()
        redact_former_contacts(people, now=self.changes.altered[Contact])  # type: ignore[arg-type]  # they are such
        for at in vacated:
            retain_vacated_location(at.location, left_by=self.stored.services[at.service_id])
        Confirmation.objects.bulk_create(self.changes.confirmations, batch_size=500)
        self.touched.update(result.listing.id for result in self.changed if result.outcome != UNCHANGED)
        places = self.changes.touched_places | set(self.changes.altered[Location])
        shared = ServiceAtLocation.objects.filter(location_id__in=places)
        self.touched.update(shared.values_list("service_id", flat=True))
        owned = Service.objects.filter(organization_id__in=list(self.changes.altered[Organization]))
        self.touched.update(owned.values_list("pk", flat=True))

    def _hide_confidential_addresses(self) -> None:
        """Hide addresses that the source has just made confidential, even if that change was skipped.

        One that the source had already marked confidential must have been made public locally, so it is left alone.
        """
        results = {result.listing.id: result for result in self.changed if self.has_new_value(result, HIDDEN_ADDRESSES)}
        if not results:
            return
        opened = Service.objects.filter(pk__in=results, places__location__mask_exact_address=False)
        for service in Service.objects.filter(pk__in=opened).with_parts():
            result = results[service.pk]
            if hidden := hide_confidential_addresses(service, result.listing.places or (), **self.history_options):
                result.is_written = result.is_hidden = True
                self.touched |= hidden

    def has_new_value(self, result: ComparisonResult, name: str) -> bool:
        """Return whether the source's value for `name` is new since the last import."""
        digest = self.digests[result.listing.source_id].get(name)
        return digest is not None and digest != (result.previous_digests or {}).get(name)

    def _vacated_confidential_venues(self) -> list[ServiceAtLocation]:
        """Return the stored venue links that are about to move away from a confidential address."""
        altered = self.changes.altered[ServiceAtLocation]
        secret = ServiceAtLocation.objects.filter(pk__in=altered, location__mask_exact_address=True)
        return [
            at
            for at in secret.select_related("location")
            if at.location_id != altered[at.pk].location_id  # type: ignore[attr-defined]  # they are such
        ]

    # Provenance

    def _restore_relisted(self) -> None:
        """Republish listings that an import hid as removed and that the source lists again.

        Each returns to its previous status, unless the source now says that it is temporarily closed.
        """
        relisted: dict[UUID, ComparisonResult] = {}
        for result in self.results:
            record = self.records.get(result.listing.source_id)
            choice = self.reviewed.get(result.listing.source_id)
            if record and record.gone_on and (choice is None or LISTED in choice.accepted):
                relisted[record.service_id] = result
        if not relisted:
            return
        shown_again = []
        for service in Service.objects.filter(pk__in=relisted, status=Status.INACTIVE):
            result = relisted[service.pk]
            hidden_reason, status = _get_hiding_details(service)
            is_listed = result.listing.values.get("status") != Status.INACTIVE and not result.listing.is_withheld
            if is_listed and hidden_reason.startswith(IMPORTED + self.source[:60]):
                record = self.records[result.listing.source_id]
                result.journal += [
                    Changed(service, {"status": service.status}),
                    Changed(record, {"gone_on": record.gone_on}),
                ]
                result.is_written = True
                has_closed = result.listing.values.get("status") == Status.TEMPORARILY_CLOSED
                service.status = (
                    Status.TEMPORARILY_CLOSED if has_closed and self.has_new_value(result, "status") else status
                )
                shown_again.append(service)
        if shown_again:
            update_with_history(shown_again, ["status"], **self.history_options)
            self.touched.update(service.pk for service in shown_again)

    def _save_source_records(self) -> None:
        new: list[SourceRecord] = []
        altered: dict[int, SourceRecord] = {}
        for result in self.changed:
            key = result.listing.source_id
            digests = {name: digest for name, digest in self.digests[key].items() if name not in result.pending}
            previous = result.previous_digests or {}
            digests |= {name: previous[name] for name in result.pending if name in previous}
            record: SourceRecord | None = self.records.get(key)
            if record is None:
                record = SourceRecord(
                    service_id=result.listing.id, source=self.source, source_id=key, first_seen=self.on
                )
                new.append(record)
                if not result.is_new:
                    result.journal.append(Created(record))
            else:
                altered[record.pk] = record
                if record.said != digests:
                    result.journal.append(Changed(record, {"said": record.said}))
            record.said = digests
            record.last_seen = self.on
            record.gone_on = None
        for record in self.records.values():
            if record.gone_on is not None:
                record.gone_on = None
                record.last_seen = self.on
                altered[record.pk] = record
        SourceRecord.objects.bulk_create(new, batch_size=500)
        SourceRecord.objects.bulk_update(altered.values(), ["said", "last_seen", "gone_on"], batch_size=200)


def _get_hiding_details(service: Service) -> tuple[str, str]:
    """Return the change reason that made a listing inactive, and its previous status."""
    hidden_reason = ""
    history = service.history.order_by("-history_id").values_list("status", "history_change_reason")
    for status, reason in history:
        if status != Status.INACTIVE:
            return hidden_reason, status
        hidden_reason = reason or ""
    return hidden_reason, Status.ACTIVE

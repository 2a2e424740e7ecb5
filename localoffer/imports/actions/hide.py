"""Hide what a source no longer makes public, without waiting for an editor to apply an import."""

from datetime import date

from localoffer.imports.types import HIDDEN_ADDRESSES, VISIBLE_TO
from localoffer.imports.writer.batch import Batch
from localoffer.imports.writer.privacy import hide_confidential_addresses
from localoffer.lib.tokens import digest
from localoffer.listings.change_log import record_changes
from localoffer.listings.provenance import IMPORTED
from localoffer.models import Service, SourceRecord, Status
from localoffer.models.services.choices import PUBLIC_STATUSES
from signpost.transactions import batch_transaction


def hide_expired_listings(*, today: date) -> int:
    """Unpublish listings whose last public day in their source has passed. Return how many."""
    records = SourceRecord.objects.filter(said__has_key=VISIBLE_TO, service__merged_into=None)
    expired = [record for record in records if record.said[VISIBLE_TO] < today.isoformat()]
    return sum(_unpublish(record, "expired") for record in expired)


def hide_before_review(batch: Batch) -> None:
    """Hide the listings and addresses that a compared batch newly hides, and store its new expiry dates."""
    if batch.merged_to_hide:
        with batch_transaction():
            record_changes(batch.hide_merged(f"{IMPORTED}{batch.source[:60]} (not public)"))
    for result in batch.changed:
        listing = result.listing
        record = batch.records.get(listing.source_id)
        if record is None:
            continue
        if result.is_unpublished:
            _unpublish(record, "not public")
        elif record.said.get(VISIBLE_TO) != (last_day := batch.digests[listing.source_id].get(VISIBLE_TO)):
            record.said = _without_expiry(record) | ({VISIBLE_TO: last_day} if last_day else {})
            record.save(update_fields=["said"])
        if batch.has_new_value(result, HIDDEN_ADDRESSES):
            with batch_transaction():
                service = Service.objects.with_parts().get(pk=record.service_id)
                reason = _change_reason(record, "confidential address")
                record_changes(hide_confidential_addresses(service, listing.places or (), by=None, reason=reason))


@batch_transaction()
def _unpublish(record: SourceRecord, why: str) -> bool:
    """Unpublish a listing, and return whether it was public."""
    # Record the status as the source's own, so that an import notices if the source shows the listing again.
    record.said = _without_expiry(record) | {"status": digest(Status.INACTIVE.value)}
    record.save(update_fields=["said"])
    service = Service.objects.select_for_update(of=("self",)).get(pk=record.service_id)
    if service.status not in PUBLIC_STATUSES:
        return False
    service.status = Status.INACTIVE
    service.save_as(None, _change_reason(record, why))
    record_changes([service.pk])
    return True


def _without_expiry(record: SourceRecord) -> dict[str, str]:
    return {name: value for name, value in record.said.items() if name != VISIBLE_TO}


def _change_reason(record: SourceRecord, why: str) -> str:
    return f"{IMPORTED}{record.source[:60]} ({why})"

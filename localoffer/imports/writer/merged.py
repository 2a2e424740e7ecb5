"""Handle source records whose listing was merged into another. What the source hides is hidden, and other changes
are only reported.
"""

from typing import Any
from uuid import UUID

from django.db.models import Q

from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.types import HIDDEN_ADDRESSES, Listing
from localoffer.imports.writer.nameless_contacts import is_nameless
from localoffer.imports.writer.privacy import hide_confidential_addresses
from localoffer.lib.tokens import digest
from localoffer.listings.diff import Difference
from localoffer.models import Contact, Flag, ListingMerge, Phone, Service, SourceRecord, Status
from localoffer.models.services.choices import PUBLIC_STATUSES
from localoffer.reviews.actions.flag import flag

# The record's other digests are left alone, so that an import catches up if the merge is undone.
HIDDEN_SINCE_MERGE = "hidden_since_merge"
HIDDEN_DIFFERENCE = Difference(
    HIDDEN_SINCE_MERGE, "Merged listing", "", "The source now hides this listing, its address or a contact"
)
# These change without changing what families are told.
_UNPUBLISHED = {"extra", "source_modified_at", "checked_on", "checked_by", "checked_role", "assured_date"}


def has_changed(listing: Listing, record: SourceRecord) -> bool:
    """Return whether a row that its source still publishes differs from the one that was merged."""
    if listing.values.get("status") == Status.INACTIVE:
        return False
    digests = listing.field_digests()
    return any(digests[name] != record.said.get(name) for name in digests.keys() - _UNPUBLISHED)


def build_change_error(record: SourceRecord) -> InvalidRowError:
    """Return the reason that a changed row is not imported."""
    reason = (
        f"has changed since it was merged into “{record.service.merged_into}”. "
        "Edit that listing, and remove the row from the source or undo the merge"
    )
    return InvalidRowError("row", reason, code="merged")


def hides_more(listing: Listing, record: SourceRecord) -> bool:
    """Return whether the source hides something that has not been dealt with."""
    hidden = _get_newly_hidden(listing, record)
    return bool(hidden) and record.said.get(HIDDEN_SINCE_MERGE) != digest(hidden)


def _get_newly_hidden(listing: Listing, record: SourceRecord) -> dict[str, str]:
    names = [HIDDEN_ADDRESSES]
    if listing.hidden_contacts:
        names.append("parts.contacts")
    if listing.values.get("status") == Status.INACTIVE:
        names.append("status")
    digests = listing.field_digests()
    return {name: value for name, value in digests.items() if name in names and value != record.said.get(name)}


def hide_merged_details(listing: Listing, record: SourceRecord, *, by: Any, reason: str) -> set[UUID]:
    """Hide addresses and contacts on both listings, and return the IDs to reindex.

    If the whole record is hidden, the listing that stays is only flagged: the source may be tidying its own duplicate.
    """
    hidden = _get_newly_hidden(listing, record)
    kept = record.service.merged_into
    assert kept is not None
    keys = {record.service_id, kept.pk}
    touched = set(keys)
    if HIDDEN_ADDRESSES in hidden:
        for key in (kept.pk, record.service_id):
            service = Service.objects.with_parts().get(pk=key)
            touched |= hide_confidential_addresses(service, listing.places or (), by=by, reason=reason)
    _hide_contacts(listing, keys, by=by, reason=reason)
    was_public = ListingMerge.objects.filter(duplicate=record.service_id, former_status__in=PUBLIC_STATUSES)
    if "status" in hidden and was_public.update(former_status=Status.INACTIVE):
        words = f"“{record.service}”, which was merged into this listing, is no longer public in {record.source}."
        flag(service=kept, reason=Flag.Reason.DOUBTED, words=words, by=by)
    record.said = record.said | {HIDDEN_SINCE_MERGE: digest(hidden)}
    record.save(update_fields=["said"])
    return touched


def _hide_contacts(listing: Listing, services: set[UUID], *, by: Any, reason: str) -> None:
    contacts = Contact.objects.filter(Q(service__in=services) | Q(service_at_location__service__in=services))
    for row in listing.hidden_contacts:
        for contact in contacts.filter(name=row["name"], email=row["email"], phone=row["phone"]):
            contact.is_personal = True
            contact.agreed_on = None
            contact.agreed_with = ""
            contact.save_as(by, reason)
    numbers = [row["phone"] for row in listing.hidden_contacts if is_nameless(row)]
    for phone in Phone.objects.filter(service__in=services, is_from_contact=True, number__in=numbers):
        phone.delete_as(by, reason)

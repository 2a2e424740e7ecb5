"""Noting that something of a listing was written: for search, and for who is told of changes."""

from collections.abc import Iterable
from typing import Any

from localoffer.models import ChangedListing
from localoffer.privacy.masking import keep_addresses_secret
from search.indexing import outbox

SERVICE = "service"


def note(ids: Iterable[Any]) -> None:
    """Says that these listings changed, appeared or went away. Call within the changing transaction."""
    keys = list(dict.fromkeys(ids))
    keep_addresses_secret(keys)
    outbox.note(SERVICE, keys)
    ChangedListing.objects.bulk_create([ChangedListing(service_id=key) for key in keys], batch_size=outbox.BATCH)

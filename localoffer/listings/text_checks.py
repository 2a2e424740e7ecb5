"""Track which listings fail the checks that read their text, which are too slow to repeat for a whole directory.

The results are stored in the shared cache. The directory is checked in full once a day. After that, only the listings
in the change outbox are checked again, by whichever of the dashboard and the change feed sees them first.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from uuid import UUID

from django.core.cache import caches
from django.db.models import Max, Q
from django.utils import timezone

from localoffer.listings.loading import load_with_parts
from localoffer.models import ChangedListing, Service
from localoffer.models.services import ServiceQuerySet
from localoffer.privacy.masking import find_leaks

CACHE_KEY = "listing-text-checks"
MAX_AGE = timedelta(days=1)
# The dashboard checks no more than this many changes. The worker does the rest after a large import.
MAX_CHANGES_PER_REQUEST = 200


@dataclass(frozen=True, slots=True)
class _Results:
    """The failing listings by task code, as of the outbox entry `last_entry`."""

    failing: Mapping[str, set[UUID]]
    last_entry: int
    expires_at: datetime


def find_listings_with_leaks(among: ServiceQuerySet) -> list[UUID]:
    """Return the keys of running listings whose text contains a masked value."""
    listings = load_with_parts(among.published_or_hidden().needing_masking())
    return [service.pk for service in listings if find_leaks(service)]


def count_failures() -> dict[str, int]:
    """Return the number of listings that fail each check, by task code."""
    results = caches["shared"].get(CACHE_KEY)
    if results is None:
        last_entry = ChangedListing.objects.aggregate(last=Max("pk"))["last"] or 0
        results = _store(_Results(_check(Service.objects.all()), last_entry, timezone.now() + MAX_AGE))
    else:
        unseen = ChangedListing.objects.filter(pk__gt=results.last_entry).values_list("pk", "service_id")
        if changes := dict(unseen[:MAX_CHANGES_PER_REQUEST]):
            results = _update(replace(results, last_entry=max(changes)), set(changes.values()))
    return {code: len(keys) for code, keys in results.failing.items()}


def check_again(keys: Collection[UUID]) -> None:
    """Check these listings again. Call before deleting their outbox entries."""
    if results := caches["shared"].get(CACHE_KEY):
        _update(results, set(keys))


def _update(results: _Results, keys: set[UUID]) -> _Results:
    # One listing's confidential details can also be in the text of its organisation's other listings.
    changed = Service.objects.filter(pk__in=keys)
    affected = Q(pk__in=keys) | Q(organization__in=changed.with_own_confidential_data().values("organization"))
    affected |= Q(pk__in=results.failing["secrets"], organization__in=changed.values("organization"))
    keys = keys | set(Service.objects.filter(affected).order_by().values_list("pk", flat=True))
    found = _check(Service.objects.filter(affected))
    return _store(replace(results, failing={code: (results.failing[code] - keys) | found[code] for code in found}))


def _store(results: _Results) -> _Results:
    caches["shared"].set(CACHE_KEY, results, (results.expires_at - timezone.now()).total_seconds())
    return results


def _check(listings: ServiceQuerySet) -> dict[str, set[UUID]]:
    return {
        "secrets": set(find_listings_with_leaks(listings)),
        "danger": set(listings.published().possibly_about_danger().order_by().values_list("pk", flat=True)),
    }

"""Track which listings fail the checks that read their text, which are too slow to repeat for a whole directory.

The results are stored in the shared cache. The directory is checked in full once a day, and when a link breaks or is
fixed. In between, only the listings in the change outbox are checked again, by the dashboard and by the change feed.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from uuid import UUID

from django.core.cache import caches
from django.db.models import Max, Q
from django.utils import timezone

from localoffer.listings.access.selectors import find_unchecked_listings
from localoffer.listings.link_checker import listings_with_broken_links
from localoffer.listings.loading import load_with_parts
from localoffer.models import ChangedListing, Service, WebLink
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import find_leaks
from signpost.caching.lookups import cache_until_changed

CACHE_KEY = "listing-text-checks-2"  # the number changes with the set of checks
MAX_AGE = timedelta(days=1)
# The dashboard checks no more than this many changes. The worker does the rest after a large import.
MAX_CHANGES_PER_REQUEST = 200


@dataclass(frozen=True, slots=True)
class _Results:
    """The failing listings by task code, as of the outbox entry `last_entry` and while `broken_urls` are broken."""

    failing: Mapping[str, set[UUID]]
    last_entry: int
    broken_urls: frozenset[str]
    expires_at: datetime


def find_listings_with_leaks(among: ServiceQuerySet) -> list[UUID]:
    """Return the keys of running listings whose text contains a masked value."""
    listings = load_with_parts(among.published_or_hidden().needing_masking())
    return [service.pk for service in listings if find_leaks(service)]


def count_failures() -> dict[str, int]:
    """Return the number of listings that fail each check, by task code."""
    results = caches["shared"].get(CACHE_KEY)
    broken_urls = _get_broken_urls()
    if results is None or results.broken_urls != broken_urls:
        last_entry = ChangedListing.objects.aggregate(last=Max("pk"))["last"] or 0
        everything = Service.objects.all()
        failing = _check_own_text(everything) | {"secrets": set(find_listings_with_leaks(everything))}
        results = _store(_Results(failing, last_entry, broken_urls, timezone.now() + MAX_AGE))
    else:
        unseen = ChangedListing.objects.filter(pk__gt=results.last_entry).values_list("pk", "service_id")
        if changes := dict(unseen[:MAX_CHANGES_PER_REQUEST]):
            results = _update(replace(results, last_entry=max(changes)), set(changes.values()))
    return {code: len(keys) for code, keys in results.failing.items()}


def check_again(keys: Collection[UUID]) -> None:
    """Check these listings again. Call before deleting their outbox entries."""
    if results := caches["shared"].get(CACHE_KEY):
        _update(results, set(keys))


@cache_until_changed
def _get_broken_urls() -> frozenset[str]:
    return frozenset(WebLink.objects.broken().values_list("address", flat=True))


def _update(results: _Results, keys: set[UUID]) -> _Results:
    changed = Service.objects.filter(pk__in=keys)
    failing = {code: (results.failing[code] - keys) | found for code, found in _check_own_text(changed).items()}
    # One listing's confidential details can also be in the text of its organisation's other listings.
    leaks = results.failing["secrets"]
    affected = Service.objects.filter(
        Q(pk__in=keys)
        | Q(organization__in=changed.with_own_confidential_data().values("organization"))
        | Q(pk__in=leaks, organization__in=changed.values("organization"))
    )
    unaffected = leaks.difference(keys, affected.order_by().values_list("pk", flat=True) if leaks else ())
    failing["secrets"] = unaffected.union(find_listings_with_leaks(affected))
    return _store(replace(results, failing=failing))


def _store(results: _Results) -> _Results:
    caches["shared"].set(CACHE_KEY, results, (results.expires_at - timezone.now()).total_seconds())
    return results


def _check_own_text(listings: ServiceQuerySet) -> dict[str, set[UUID]]:
    published = listings.published().order_by()
    return {
        "danger": set(published.possibly_about_danger().values_list("pk", flat=True)),
        "links": set(published.filter(listings_with_broken_links(listings)).values_list("pk", flat=True)),
        "access": find_unchecked_listings(listings),
    }

"""Find the listing that had a URL on an earlier website."""

from uuid import UUID

from localoffer.lib.old_urls import parse_old_url
from localoffer.models import Choice, PlanRow, PlanState, Service
from localoffer.models.services.merge import get_current_listing_id
from signpost.caching.lookups import cache_until_changed
from signpost.pages.old_urls import OldUrl, find_closest


def find_listing_url(url: str) -> str | None:
    """Return the URL of the one published listing that `url` used to show. Extra parameters are ignored."""
    wanted = parse_old_url(url)
    if wanted is None:
        return None
    candidates = _load_old_urls().get(wanted.path, [])
    if wanted.parameters and any(old.parameters for old, _ in candidates):
        # The query string chooses the page here, so a bare path must not answer for every unknown ID.
        candidates = [(old, pk) for old, pk in candidates if old.parameters]
    closest = [get_current_listing_id(pk) for _, pk in find_closest(wanted, candidates)]
    listings = list(Service.objects.published().filter(pk__in=closest)[:2])
    return listings[0].get_absolute_url() if len(listings) == 1 else None


@cache_until_changed
def _load_old_urls() -> dict[str, list[tuple[OldUrl, UUID]]]:
    by_path: dict[str, list[tuple[OldUrl, UUID]]] = {}
    for pk, urls in Service.objects.exclude(old_urls=[]).order_by().values_list("pk", "old_urls"):
        for old in filter(None, map(parse_old_url, urls)):
            by_path.setdefault(old.path, []).append((old, pk))
    owned = {old for candidates in by_path.values() for old, _ in candidates}
    for old, pk in _load_duplicate_urls().items():
        if old not in owned:
            by_path.setdefault(old.path, []).append((old, pk))
    return by_path


def _load_duplicate_urls() -> dict[OldUrl, UUID]:
    """Map the old URLs of the duplicates that imports skipped or linked to the listings that they repeat."""
    rows = PlanRow.objects.filter(plan__state=PlanState.APPLIED).exclude(choice=Choice.TAKE).probable_duplicates()
    originals: dict[UUID | None, UUID] = {}
    urls = {}
    for row in rows.only("service_id", "same_as", "duplicates", "facts"):
        closest = min(row.duplicates, key=lambda duplicate: len(duplicate.get("differs", ())))
        original = row.same_as or UUID(closest["id"])
        # The row that it repeats may have been skipped too.
        originals[row.service_id] = originals.get(original, original)
        for old in filter(None, map(parse_old_url, row.facts.get("old_urls", ()))):
            urls[old] = originals[row.service_id]
    return urls

"""Let plan actions link to Local Offer listings."""

from collections.abc import Collection
from urllib.parse import urlsplit
from uuid import UUID

from django.urls import Resolver404, resolve

from governance.plan import listings
from localoffer.models import Service
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.models.services.merge import get_current_listing_id
from localoffer.privacy import masking


class LocalOfferDirectory:
    def find_by_ids(self, ids: Collection[str]) -> list[listings.Listing]:
        current = {key: str(get_current_listing_id(UUID(key))) for key in map(str, ids)}
        found = []
        for listing in _find(Service.objects.filter(pk__in=current.values())):
            found += [listings.Listing(key, listing.name, listing.url) for key in current if current[key] == listing.id]
        return found

    def find_by_url(self, url: str) -> listings.Listing | None:
        try:
            match = resolve(urlsplit(url).path.rstrip("/") + "/")
        except (Resolver404, ValueError):
            return None
        if match.view_name != "localoffer:service":
            return None
        return next(iter(_find(Service.objects.at_slug(match.kwargs["slug"]))), None)


def register() -> None:
    listings.register(LocalOfferDirectory())


def _find(among: ServiceQuerySet) -> list[listings.Listing]:
    services = among.published().with_secrets()
    return [
        listings.Listing(str(service.pk), masking.get_text_masker(service)(service.name), service.get_absolute_url())
        for service in services
    ]

"""Let plan actions link to Local Offer listings."""

from collections.abc import Collection
from urllib.parse import urlsplit

from django.urls import Resolver404, resolve

from governance.plan import listings
from localoffer.models import Service
from localoffer.privacy import masking


class LocalOfferDirectory:
    def find_by_ids(self, ids: Collection[str]) -> list[listings.Listing]:
        return _find(pk__in=list(ids))

    def find_by_url(self, url: str) -> listings.Listing | None:
        try:
            match = resolve(urlsplit(url).path.rstrip("/") + "/")
        except (Resolver404, ValueError):
            return None
        if match.view_name != "localoffer:service":
            return None
        return next(iter(_find(slug=match.kwargs["slug"])), None)


def register() -> None:
    listings.register(LocalOfferDirectory())


def _find(**filters: object) -> list[listings.Listing]:
    services = Service.objects.published().filter(**filters).with_secrets()
    return [
        listings.Listing(str(service.pk), masking.get_text_masker(service)(service.name), service.get_absolute_url())
        for service in services
    ]

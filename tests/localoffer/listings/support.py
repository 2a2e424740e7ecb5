"""Fetch the public pages that show the sample swimming listing."""

from django.test import Client

from localoffer.models import Service
from tests.localoffer.support.oruk_feed import FEED

LISTING_URL = "/local-offer/services/saturday-swimming/"


def get_public_urls(service: Service) -> list[str]:
    """Return every public URL that shows the listing."""
    return [
        "/local-offer/search/?q=swimming",
        "/local-offer/search.json?q=swimming",
        "/local-offer/search.atom?q=swimming",
        "/local-offer/search/suggestions.json?q=saturday",
        "/local-offer/whats-on/",
        "/local-offer/whats-on/calendar.ics",
        f"/local-offer/my-list/?ids={service.pk.hex}",
        LISTING_URL,
        f"{LISTING_URL}calendar.ics",
        "/local-offer/services/swimming-teachers/similar.json",
        f"{FEED}/services",
        f"{FEED}/services?full=true",
        f"{FEED}/service_at_locations?full=true",
        f"{FEED}/organizations?full=true",
    ]


def fetch_text(client: Client, address: str) -> str:
    response = client.get(address)
    return b"".join(response).decode() if response.streaming else response.content.decode()

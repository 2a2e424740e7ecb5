"""The activities that are held at a place to go, whoever runs them."""

from datetime import date

from localoffer.listings.link_lists import Link, build_links
from localoffer.listings.open_activities import LISTED_KINDS, get_open_listings
from localoffer.models import LocationType, Service, ServiceAtLocation

MAX_HOSTED = 30


def list_hosted_activities(place: Service, today: date) -> list[Link]:
    """Return links to the open activities at a place's venues. A confidential venue names none."""
    if not place.is_place_to_go:
        return []
    at_same_venue = ServiceAtLocation.objects.filter(
        location__in=[venue.location_id for venue in place.places.all()],
        location__location_type=LocationType.PHYSICAL,
        location__mask_exact_address=False,
    )
    listings = get_open_listings().filter(kind__in=LISTED_KINDS, pk__in=at_same_venue.values("service"))
    activities = listings.not_over(today).exclude(is_place_to_go=True).order_by("name", "pk")
    return list(build_links(activities[:MAX_HOSTED]).values())

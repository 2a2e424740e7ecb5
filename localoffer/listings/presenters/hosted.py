"""The activities that are held at a place to go, whoever runs them."""

from datetime import date

from django.db.models import Q

from localoffer.listings.link_lists import Link, build_links
from localoffer.listings.selectors import LISTED_KINDS, get_open_listings
from localoffer.models import Location, LocationType, Service, ServiceAtLocation

MAX_HOSTED = 30


def list_hosted_activities(place: Service, today: date) -> list[Link]:
    """Return links to the open activities at a place's venues. A confidential venue names none."""
    venues = [venue.location for venue in place.places.all() if _is_host_of(place, venue.location)]
    if not venues:
        return []
    is_same_venue = Q(pk__in=[venue.pk for venue in venues])
    for venue in venues:
        if venue.name and venue.postal_code:  # another source's record of it, or a part such as its top floor
            is_same_venue |= Q(name__istartswith=venue.name, postal_code=venue.postal_code)
    locations = Location.objects.filter(is_same_venue, mask_exact_address=False)
    at_same_venue = ServiceAtLocation.objects.filter(location__in=locations).exclude(service=place)
    listings = get_open_listings().filter(kind__in=LISTED_KINDS, pk__in=at_same_venue.values("service"))
    activities = listings.not_over(today).exclude(is_place_to_go=True).order_by("name", "pk")
    return list(build_links(activities[:MAX_HOSTED]).values())


def _is_host_of(place: Service, venue: Location) -> bool:
    """A listing with its venue's name is that place, even before an editor has given it the type."""
    if venue.location_type != LocationType.PHYSICAL or venue.mask_exact_address:
        return False
    return bool(place.is_place_to_go) or venue.name.casefold() == place.name.casefold()

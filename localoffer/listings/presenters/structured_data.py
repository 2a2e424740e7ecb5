"""Describe a listing in schema.org terms, for search engines."""

from typing import Any

from localoffer.listings.presenters.listing import PublicListing
from localoffer.listings.presenters.places import Place
from localoffer.models import Kind

Node = dict[str, Any]


def build_structured_data(listing: PublicListing, url: str) -> Node:
    """Return JSON-LD: an Event if the listing is an upcoming event, otherwise a Service.

    Venues with a confidential address are left out.
    """
    venues = [_build_place(place) for place in listing.places if not place.is_masked]
    organisation = _build_node("Organization", name=listing.organisation, url=listing.organisation_website)
    common = {"name": listing.name, "description": " ".join(listing.description), "url": url}
    if listing.kind == Kind.EVENT and listing.next_dates:
        session = listing.next_dates[0]
        node = _build_node(
            "Event",
            **common,
            startDate=session.starts.isoformat(),
            endDate=session.ends.isoformat() if session.ends else "",
            location=[venue for venue in venues if not session.place or venue.get("name") == session.place],
            organizer=organisation,
            isAccessibleForFree=listing.is_free,
        )
    else:
        node = _build_node(
            "Service",
            **common,
            serviceType=listing.kind_name,
            provider=organisation,
            areaServed=list(listing.areas),
            availableChannel=_build_channels(listing, venues),
        )
    return {"@context": "https://schema.org", **node}


def _build_channels(listing: PublicListing, venues: list[Node]) -> list[Node]:
    """Return the ways to use a service: its website and phone number, then each venue."""
    phone = next((way.phone for way in listing.ways if way.phone and not way.is_text), "")
    contact_point = _build_node("ContactPoint", telephone=phone)
    remote = _build_node("ServiceChannel", serviceUrl=listing.website, servicePhone=contact_point)
    in_person = [_build_node("ServiceChannel", serviceLocation=venue) for venue in venues]
    return [channel for channel in (remote, *in_person) if channel]


def _build_place(place: Place) -> Node:
    point = place.point
    return _build_node(
        "Place",
        name=place.name,
        address=", ".join(place.address),
        geo={"@type": "GeoCoordinates", "latitude": point.latitude, "longitude": point.longitude} if point else None,
    )


def _build_node(schema_type: str, **properties: Any) -> Node:
    """Return a node without its empty properties, or an empty dictionary if it has none."""
    known = {name: value for name, value in properties.items() if value}
    return {"@type": schema_type, **known} if known else {}

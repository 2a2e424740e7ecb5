"""Links to directions in the phone's maps."""

from urllib.parse import urlencode

from localoffer.models import Location, LocationType

# Opens the Google Maps app if it is installed, and otherwise its website.
_DIRECTIONS_URL = "https://www.google.com/maps/dir/"


def get_directions_url(location: Location) -> str:
    """Return a link to public transport directions, or "" if the venue is confidential or cannot be found.

    It has no starting point, so the phone supplies one. Give the link `rel="noreferrer"`, because the URL of the page
    that shows it may contain a family's postcode.
    """
    if location.mask_exact_address or location.location_type != LocationType.PHYSICAL:
        return ""
    destination = _describe_destination(location)
    if not destination:
        return ""
    return f"{_DIRECTIONS_URL}?{urlencode({'api': 1, 'destination': destination, 'travelmode': 'transit'})}"


def _describe_destination(location: Location) -> str:
    """Prefer the address, because imported coordinates are often only the centre of a postcode."""
    street = location.address_1.strip()
    postcode = location.postal_code.strip()
    point = location.public_point
    if point and not (street and postcode):
        return f"{point.latitude},{point.longitude}"
    first_line = street or location.name.strip()
    city = location.city.strip()
    if not (postcode or (street and city)):
        return ""
    return ", ".join(" ".join(line.split()) for line in (first_line, city, postcode) if line)

"""Say where a venue is, in words that a family knows."""

from localoffer.models import Location, LocationType
from search.areas.addresses import read_street


def describe_venue(location: Location, listing_name: str) -> str:
    """Return the venue and its neighbourhood or town, such as "Moat House, Wood End".

    A name that repeats the listing's is left out. With neither, return the street, or else the postcode district.
    A confidential venue has only its district.
    """
    if location.location_type == LocationType.VIRTUAL:
        return ""
    if location.mask_exact_address or location.location_type == LocationType.POSTAL:
        return location.label

    # Some sources give the whole address as the name.
    name = location.name.partition(",")[0].strip()
    if name.casefold() in listing_name.casefold():
        name = ""
    neighbourhood = location.neighbourhood
    if name.casefold() == neighbourhood.casefold():
        name = ""
    known = ", ".join(filter(None, (name, neighbourhood)))
    return known or read_street(location.address_1) or location.label

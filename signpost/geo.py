"""Straight-line distances between points on the Earth."""

from math import asin, cos, radians, sin, sqrt
from typing import Protocol

EARTH_RADIUS_MILES = 3958.7613  # mean radius (IUGG)
METRES_PER_MILE = 1609.344


class Coordinates(Protocol):
    """A position in degrees north and east."""

    @property
    def latitude(self) -> float: ...

    @property
    def longitude(self) -> float: ...


def miles_between(one: Coordinates, other: Coordinates) -> float:
    """Great-circle distance in miles, by the haversine formula."""
    north = radians(other.latitude - one.latitude)
    east = radians(other.longitude - one.longitude)
    chord = sin(north / 2) ** 2 + cos(radians(one.latitude)) * cos(radians(other.latitude)) * sin(east / 2) ** 2
    return 2 * EARTH_RADIUS_MILES * asin(min(1.0, sqrt(chord)))

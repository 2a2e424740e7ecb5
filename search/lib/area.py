"""The area this site serves, and what its parts are called: from our data files alone."""

import json
from dataclasses import dataclass
from functools import cache

from search.lib.analysis import DATA, plain
from search.lib.data_files import rows


@dataclass(frozen=True, slots=True)
class Area:
    """The council's area: its name, official code, the letters its postcodes start with, which its neighbours share,
    and the postcode districts of which at least a tenth lies in it."""

    name: str
    code: str
    postcodes: tuple[str, ...]
    districts: tuple[str, ...]


@cache
def area() -> Area:
    """The area this site serves."""
    raw = json.loads((DATA / "area.json").read_text())
    return Area(raw["name"], raw["code"], tuple(raw["postcodes"]), tuple(raw["districts"]))


def named_places() -> list[dict[str, str]]:
    """The districts and landmarks of our data file: name, also, kind, at."""
    return list(rows("places.csv"))


def place_words() -> frozenset[str]:
    """The folded words of the districts and landmarks we know, which are no slips of the pen."""
    return frozenset(word for place in named_places() for word in plain(f"{place['name']} {place['also']}"))

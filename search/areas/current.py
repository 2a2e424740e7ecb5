"""Read the area that this site serves."""

from collections.abc import Callable
from dataclasses import dataclass

from search.areas.directory import postcode_letters
from search.models import CouncilArea, KnownPlace
from signpost.caching.lookups import cache_until_changed


@dataclass(frozen=True, slots=True)
class Area:
    """The area's name, the fields of `CouncilArea` and the words in its place names. Empty on a site with no area."""

    name: str = ""
    codes: tuple[str, ...] = ()
    postcodes: tuple[str, ...] = ()
    districts: tuple[str, ...] = ()
    nearby_districts: frozenset[str] = frozenset()
    place_words: frozenset[str] = frozenset()

    @property
    def label(self) -> str:
        """The name to use in a sentence."""
        return self.name or "the area"

    def is_nearby(self, outcode: str) -> bool:
        """Return whether a postcode district is in the area or next to it."""
        return outcode in self.nearby_districts or postcode_letters(outcode) in self.postcodes


_get_name: Callable[[], str] = str


def register_name(get_name: Callable[[], str]) -> None:
    """Set the function that returns the area's name, which is a site setting."""
    global _get_name
    _get_name = get_name


def area() -> Area:
    return read_area()


@cache_until_changed
def read_area() -> Area:
    stored = CouncilArea.objects.first() or CouncilArea()
    keys = set(KnownPlace.objects.filter(kind__in=KnownPlace.NAMED_KINDS).values_list("key", flat=True))
    joined = {key.replace(" ", "") for key in keys if " " in key}
    return Area(
        name=_get_name(),
        codes=tuple(stored.codes),
        postcodes=tuple(stored.postcode_letters),
        districts=tuple(stored.districts),
        nearby_districts=frozenset(stored.nearby_districts),
        place_words=frozenset(word for key in keys - joined for word in key.split()),
    )

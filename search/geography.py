"""Find the postcode, town, district or landmark that a search names, using only the site's own tables."""

import re
from collections.abc import Mapping, Sequence
from functools import cache

from search.areas.addresses import MAX_NAME_WORDS, is_county, read_towns, town_key
from search.areas.current import area
from search.areas.directory import POSTCODE, postcode_letters
from search.areas.towns import Cue, ambiguous_names, get_towns, is_area_name
from search.documents import Point
from search.lib.analysis import plain, stop_words
from search.lib.data_files import rows
from search.models import KnownPlace, Postcode
from search.parser.tokens import Span
from search.parser.types import PlaceMention
from search.query import Near
from signpost.caching.lookups import cache_until_changed

MAX_PLACE_LENGTH = 100

# An age after a district is not part of the postcode: "cv6 7yr old", "cv6 5 to 7 year olds".
_AGE = re.compile(r"\d{1,2}(?: (?:and|or|to) \d{1,2})?(?: (?:yo|months?|(?:yrs?|years?)(?! \d))|yrs? olds?)\b")
_OUTCODE = re.compile(r"[A-Z]{1,2}\d[A-Z\d]?")
_SECTOR = re.compile(r"([A-Z]{1,2}\d[A-Z\d]?) ?(\d)")
# "Use my location" sends a latitude and longitude, such as "52.43,-1.51". Two decimal places is about 1 km.
_COORDINATES = re.compile(r"(-?[0-8]?[0-9]\.[0-9]+), ?(-?(?:1[0-7]|[0-9])?[0-9]\.[0-9]+)")
_COORDINATE_DECIMALS = 2
# Words that may precede a place: "near CV6", "around Foleshill".
_PLACE_PREFIXES = {"near", "around", "in", "by", "close", "to", "at", "from", "the"}


def find_place(text: str) -> Near | None:
    """Geocode a full or partial postcode, a town, a district, a landmark or coordinates. Return None if unknown.

    Case, spaces, punctuation and a leading "near" are ignored.
    """
    if coordinates := _COORDINATES.fullmatch(text[:MAX_PLACE_LENGTH]):
        latitude, longitude = (round(float(degrees), _COORDINATE_DECIMALS) for degrees in coordinates.groups())
        return Near(Point(latitude, longitude), "your location")
    words = plain(text[:MAX_PLACE_LENGTH])
    while words and words[0] in _PLACE_PREFIXES and len(words) > 1:
        words = words[1:]
    if not words:
        return None
    spaced = " ".join(words).upper()
    if parts := POSTCODE.fullmatch(spaced.replace(" ", "")):
        postcode = Postcode.objects.filter(code="".join(parts.groups())).first()
        return Near(Point(postcode.latitude, postcode.longitude), str(postcode)) if postcode else None
    keys = [" ".join(words), "".join(words)]
    # Try "CV12" as a district before the sector "CV1 2". With the space it can only be the sector.
    if parts := _SECTOR.fullmatch(spaced):
        keys.insert(len(words) == 1, " ".join(parts.groups()).lower())
        if len(words) > 1:
            keys.pop()
    places = _known_places()
    known = next((places[key] for key in keys if key in places), None)
    if len(words) > 2 and not known:  # "Aylesbury HP19 8AA"
        ending = "".join(words[-2:]).upper()
        known = find_place(ending) if POSTCODE.fullmatch(ending) else None
    return known or _find_town(text[:MAX_PLACE_LENGTH]) or _find_town(spaced)


def _find_town(text: str) -> Near | None:
    """Geocode "Aylesbury", "Nr Aylesbury, Bucks" or "Aylesbury HP19". A loaded place name comes first."""
    names = read_towns(text)
    if not names:
        return None
    key = town_key(names[0].name)
    if known := _known_places().get(key):
        return known
    town = get_towns().get(key)
    return town.near if town else None


def town_centre(name: str) -> Point | None:
    """Return a town's centre, or None if it is unknown or is a whole city."""
    town = None if is_area_name(name) else get_towns().get(town_key(name))
    return town.near.point if town and not town.is_city else None


@cache_until_changed
def _known_places() -> Mapping[str, Near]:
    """Return every district, landmark and partial postcode by its key."""
    return {place.key: _locate(place) for place in KnownPlace.objects.all()}


@cache_until_changed
def _sectors() -> tuple[Near, ...]:
    return tuple(map(_locate, KnownPlace.objects.filter(kind=KnownPlace.Kind.SECTOR)))


def _locate(place: KnownPlace) -> Near:
    return Near(Point(place.latitude, place.longitude), place.name)


def outside_area_notice(text: str) -> str:
    """Return a message if `text` is a real postcode or district outside the council's area, or else ""."""
    typed = "".join(plain(text[:MAX_PLACE_LENGTH])).upper()
    here = area()
    parts = POSTCODE.fullmatch(typed) or (" " in text.strip() and _SECTOR.fullmatch(typed))
    district = parts[1] if parts else typed
    if not here.districts or district in here.districts or district not in _districts():
        return ""
    return f"{district} is outside {here.label}. If you live there, your council has its own Local Offer."


def district_centroid(outcode: str) -> Point | None:
    """Return the centre of any postcode district in Great Britain, such as “B13”."""
    return _districts().get(outcode)


@cache
def _districts() -> Mapping[str, Point]:
    """Return district centroids. They are separate from KnownPlace, because “b4” and “m8” are words in a query."""
    records = rows("postcode_districts.csv")
    return {row["district"]: Point(float(row["latitude"]), float(row["longitude"])) for row in records}


@cache
def _letters_of_districts() -> frozenset[str]:
    return frozenset(map(postcode_letters, _districts()))


def has_district(outcode: str) -> bool:
    """Return whether a postcode district such as "CV6" may exist.

    Only Great Britain is checked. Northern Ireland, the islands and non-geographic areas such as "BX" always pass.
    """
    if outcode in _districts() or postcode_letters(outcode) not in _letters_of_districts():
        return True
    return KnownPlace.objects.filter(
        kind=KnownPlace.Kind.OUTCODE, name=outcode
    ).exists()  # It may be newer than the data file.


def postcode_district(near: Near) -> str:
    """Return a location's postcode district ("CV6"), or "" if unknown.

    A district covers several wards, and is the most precise location stored about a family.
    """
    first = near.label.split()[0] if near.label else ""
    if _OUTCODE.fullmatch(first) and area().is_nearby(first):
        return first
    nearest = min(_sectors(), key=lambda sector: _squared_distance(near.point, sector.point), default=None)
    return nearest.label.split()[0] if nearest else ""


def _squared_distance(point: Point, place: Point) -> float:
    """Return a value for comparing distances. At UK latitudes a degree east is about 0.6 of a degree north."""
    return (point.latitude - place.latitude) ** 2 + (0.6 * (point.longitude - place.longitude)) ** 2


def places_in(typed: Sequence[str]) -> list[PlaceMention]:
    """Return the postcodes, towns, districts and landmarks in a query's normalised words, longest first.

    A name that is also a word ("Rugby") is not `certain`. An unknown postcode has no location, and is certain if it
    starts with a real postcode area.
    """
    ages = {at for at in range(len(typed)) if _AGE.match(" ".join(typed[at : at + 5]))}
    spans = [
        Span(first, end)
        for length in range(min(MAX_NAME_WORDS, len(typed)), 0, -1)
        for first in range(len(typed) - length + 1)
        if (end := first + length) and (length == 1 or end - 1 not in ages)
    ]
    named = {span: _place_key(typed[span.first : span.end]) for span in spans}
    units = {
        span: "".join(parts.groups())
        for span, name in named.items()
        if (span.end - span.first <= 2 or _is_spelt_out(typed[span.first : span.end]))
        and (parts := POSTCODE.fullmatch(name.replace(" ", "").upper()))
    }
    known = _known_places()
    postcodes = Postcode.objects.in_bulk(set(units.values())) if units else {}
    towns = get_towns() if typed else {}
    has_town = False
    places = []
    for span, name in named.items():
        if place := known.get(name):
            places.append(PlaceMention(span, place, name not in ambiguous_names()))
        elif town := towns.get(name.replace("saint ", "st ")):
            if town.is_meant(" ".join(typed[: span.first]), " ".join(typed[span.end :])):
                whole = _with_county(span, typed)
                places.append(PlaceMention(whole, town.near, certain=town.cue is Cue.NOTHING))
                has_town = True
        elif postcode := postcodes.get(units.get(span, "")):
            places.append(
                PlaceMention(span, Near(Point(postcode.latitude, postcode.longitude), str(postcode)), certain=True)
            )
        # A known postcode may be split anywhere and may end like an age. An unknown one may not, or "near me 12yr
        # old" and "cv6 7yr girl" would be postcodes.
        elif (unit := units.get(span)) and len(typed[span.end - 1]) in (3, len(unit)) and not unit.endswith("YR"):
            places.append(PlaceMention(span, None, certain=postcode_letters(unit) in _postcode_areas()))
        elif _OUTCODE.fullmatch(code := name.upper()) and postcode_letters(code) in area().postcodes and len(code) > 2:
            places.append(PlaceMention(span, None, certain=True))
        elif code in _districts() and len(postcode_letters(code)) == 2:  # Not "y7" or "b12".
            places.append(PlaceMention(span, None, certain=False))
    if has_town:
        # A postcode is more exact than its town.
        places.sort(key=lambda place: not any(map(str.isdecimal, "".join(typed[place.span.first : place.span.end]))))
    return places


def _with_county(span: Span, typed: Sequence[str]) -> Span:
    """Extend a town's span over its county: "aylesbury bucks"."""
    has_county = span.end < len(typed) and is_county(typed[span.end])
    return Span(span.first, span.end + 1) if has_county else span


def _is_spelt_out(words: Sequence[str]) -> bool:
    """Return whether the words may be a postcode with a split ending: "cv6 1 aa", but not "cv6 7 to 9"."""
    return len(words) == 3 and len(words[1]) == 1 and words[2] not in stop_words() and words[2] not in ("yr", "hr")


def _place_key(words: Sequence[str]) -> str:
    """Return the KnownPlace key for the words, joining a local district typed with a space ("cv 4")."""
    is_district = (
        len(words) == 2 and len(words[1]) == 1 and words[1].isdecimal() and words[0].upper() in area().postcodes
    )
    return ("" if is_district else " ").join(words)


@cache
def _postcode_areas() -> frozenset[str]:
    """Return all postcode areas, including Northern Ireland, the islands and "ZZ", which means "unknown"."""
    return _letters_of_districts() | {"BT", "GY", "IM", "JE", "ZZ"}

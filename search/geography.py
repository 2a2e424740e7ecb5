"""Find the postcode, district or landmark that a search names, using only the site's own tables."""

import re
from collections.abc import Mapping, Sequence
from functools import cache

from search.areas.current import area
from search.areas.directory import POSTCODE, postcode_letters
from search.documents import Point
from search.lib.analysis import plain, stop_words
from search.lib.data_files import lines, rows
from search.models import KnownPlace, Postcode
from search.parser.tokens import Span
from search.parser.types import PlaceNamed
from search.query import Near

LONGEST_PLACE = 100
_LONGEST_NAME = 5

# An age beside a district is no part of its postcode: "cv6 7yr old", "cv6 5 to 7 year olds".
_AGE = re.compile(r"\d{1,2}(?: (?:and|or|to) \d{1,2})?(?: (?:yo|months?|(?:yrs?|years?)(?! \d))|yrs? olds?)\b")
_OUTCODE = re.compile(r"[A-Z]{1,2}\d[A-Z\d]?")
_SECTOR = re.compile(r"([A-Z]{1,2}\d[A-Z\d]?) ?(\d)")
# What people put before a place: "near CV6", "around Foleshill".
_BEFORE_A_PLACE = {"near", "around", "in", "by", "close", "to", "at", "from", "the"}


def find_place(text: str) -> Near | None:
    """The place that `text` names: a postcode, part of one, a district or landmark; None when we do not
    know it. Case, spaces, punctuation and "near" do not matter."""
    named = plain(text[:LONGEST_PLACE])
    while named and named[0] in _BEFORE_A_PLACE and len(named) > 1:
        named = named[1:]
    if not named:
        return None
    spaced = " ".join(named).upper()
    if parts := POSTCODE.fullmatch(spaced.replace(" ", "")):
        found = Postcode.objects.filter(code="".join(parts.groups())).first()
        return Near(Point(found.latitude, found.longitude), str(found)) if found else None
    keys = [" ".join(named), "".join(named)]
    # "CV12" is a district in its own right before it is the sector "CV1 2"; "CV1 2" is only the latter.
    if parts := _SECTOR.fullmatch(spaced):
        keys.insert(len(named) == 1, " ".join(parts.groups()).lower())
        if len(named) > 1:
            keys.pop()
    places = KnownPlace.objects.in_bulk(keys)
    place = next((places[key] for key in keys if key in places), None)
    return Near(Point(place.latitude, place.longitude), place.name) if place else None


def middle_of(outcode: str) -> Point | None:
    """The middle of a postcode district of Great Britain, ours or any other, such as “B13”."""
    return _districts().get(outcode)


@cache
def _districts() -> Mapping[str, Point]:
    """Apart from the places we know: in a question “b4” and “m8” are words."""
    found = rows("postcode_districts.csv")
    return {row["district"]: Point(float(row["latitude"]), float(row["longitude"])) for row in found}


@cache
def _letters_of_districts() -> frozenset[str]:
    return frozenset(map(postcode_letters, _districts()))


def has_district(outcode: str) -> bool:
    """Whether there is a postcode district "CV6", as far as we can tell. We know those of Great Britain, and none of Northern
    Ireland, the islands or what has no place on a map, such as the "BX" of tax offices."""
    if outcode in _districts() or postcode_letters(outcode) not in _letters_of_districts():
        return True
    return KnownPlace.objects.filter(kind=KnownPlace.Kind.OUTCODE, name=outcode).exists()  # a newer one, perhaps


def postcode_district(near: Near) -> str:
    """The postcode district ("CV6") of a place, which is all that is kept of where a family is: homes of several
    wards. Empty when we know none."""
    first = near.label.split()[0] if near.label else ""
    if _OUTCODE.fullmatch(first) and area().is_nearby(first):
        return first
    sectors = KnownPlace.objects.filter(kind=KnownPlace.Kind.SECTOR)
    nearest = min(sectors, key=lambda sector: _apart(near.point, sector), default=None)
    return nearest.name.split()[0] if nearest else ""


def _apart(point: Point, place: KnownPlace) -> float:
    """How far, for comparing: in our latitude a degree east is about 0.6 of a degree north."""
    return (point.latitude - place.latitude) ** 2 + (0.6 * (point.longitude - place.longitude)) ** 2


def places_in(typed: Sequence[str]) -> list[PlaceNamed]:
    """The places that stand among the folded words of a question, longer names first: postcodes and parts of them,
    districts, landmarks. A name that is a word too ("Rugby") is not certain. A postcode that we do not know comes without a
    place, and is certain where it begins as postcodes do."""
    ages = {at for at in range(len(typed)) if _AGE.match(" ".join(typed[at : at + 5]))}
    spans = [
        Span(first, end)
        for length in range(min(_LONGEST_NAME, len(typed)), 0, -1)
        for first in range(len(typed) - length + 1)
        if (end := first + length) and (length == 1 or end - 1 not in ages)
    ]
    named = {span: _name(typed[span.first : span.end]) for span in spans}
    units = {
        span: "".join(parts.groups())
        for span, name in named.items()
        if (span.end - span.first <= 2 or _is_spelt_out(typed[span.first : span.end]))
        and (parts := POSTCODE.fullmatch(name.replace(" ", "").upper()))
    }
    known = KnownPlace.objects.in_bulk(set(named.values()))
    postcodes = Postcode.objects.in_bulk(set(units.values()))
    found = []
    for span, name in named.items():
        if place := known.get(name):
            point, label = Point(place.latitude, place.longitude), place.name
            found.append(PlaceNamed(span, Near(point, label), name not in _words_too()))
        elif postcode := postcodes.get(units.get(span, "")):
            found.append(
                PlaceNamed(span, Near(Point(postcode.latitude, postcode.longitude), str(postcode)), certain=True)
            )
        # One that we know may be parted anywhere, and end as an age does. Else "near me 12yr old" would name a postcode of
        # Medway, and "cv6 7yr girl" one of ours.
        elif (unit := units.get(span)) and len(typed[span.end - 1]) in (3, len(unit)) and not unit.endswith("YR"):
            found.append(PlaceNamed(span, None, certain=postcode_letters(unit) in _postcode_areas()))
        elif _OUTCODE.fullmatch(code := name.upper()) and postcode_letters(code) in area().postcodes and len(code) > 2:
            found.append(PlaceNamed(span, None, certain=True))
        elif code in _districts() and len(postcode_letters(code)) == 2:  # "y7" and "b12" are none
            found.append(PlaceNamed(span, None, certain=False))
    return found


def _is_spelt_out(said: Sequence[str]) -> bool:
    """Whether the end of a postcode may be typed in two here: "cv6 1 aa". In "cv6 7 to 9" it is not."""
    return len(said) == 3 and len(said[1]) == 1 and said[2] not in stop_words() and said[2] not in ("yr", "hr")


def _name(said: Sequence[str]) -> str:
    """Words as a place is kept under them; a district of ours that is typed in two ("cv 4") in one."""
    is_district = len(said) == 2 and said[0].upper() in area().postcodes and len(said[1]) == 1 and said[1].isdecimal()
    return ("" if is_district else " ").join(said)


@cache
def _postcode_areas() -> frozenset[str]:
    """The letters that postcodes begin with, also where we know no districts: in Northern Ireland and on the islands. "ZZ" is what
    offices write where they know none."""
    return _letters_of_districts() | {"BT", "GY", "IM", "JE", "ZZ"}


@cache
def _words_too() -> frozenset[str]:
    return frozenset(word for line in lines("words_that_are_places.txt") for word in line.split())

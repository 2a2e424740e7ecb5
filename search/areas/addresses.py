"""Read the names of towns and villages from an untidy address."""

import re
from functools import cache
from typing import NamedTuple

from search.lib.analysis import plain
from search.lib.data_files import lines

MAX_NAME_WORDS = 5

_POSTCODE = re.compile(r"\b[a-z]{1,2}\d[a-z\d]?(?: ?\d[a-z]{2})?\b", re.IGNORECASE)
_SEPARATOR = re.compile(r"[,\n()]| [-–] | (?=(?:nr|near)\b)", re.IGNORECASE)
_HOUSE_NUMBER = re.compile(r"^\d+[a-z]?(?:[-–]\d+[a-z]?)?(?: |$)", re.IGNORECASE)
_NEAR = re.compile(r"(?:nr|near)\b[. ]*", re.IGNORECASE)
_CENTRE = re.compile(r"^(?:city of|central) | (?:town|city) centre$", re.IGNORECASE)
_NAME = re.compile(r"[^\W\d_](?:[^\W\d_]|[ .'’-]){2,39}")

_STREET_WORD = r"(?:road|rd|street|lane|ln|avenue|ave|close|drive|way|crescent|terrace|square)"
_STREET_WORD_IF_LAST = r"(?:st|place|court|gardens|parade|walk|row|mews|yard|precinct)"
# Everything up to the end of a street's name. Street, Chester le Street and Chalfont St Peter are towns.
_STREET = re.compile(
    rf".*\w(?<! le) (?:{_STREET_WORD}\b\.?|{_STREET_WORD_IF_LAST}$)",
    re.IGNORECASE,
)

# Only a town field is trusted with names such as "The Lee", "Hanworth Park" and "Pool".
_LANDMARK = re.compile(r"^the |\b(?:church|chapel|park|farm|pool|fields?|lodge|barn|station)$|\w wing$", re.IGNORECASE)
_VAGUE_WORDS = frozenset({"north", "south", "east", "west", "central", "the", "town", "city", "village", "n", "a"})
_JOINING_WORDS = re.compile(r"(?<=[ -])(?:On|Upon|Under|In|The|Le|La|De|En|By|Of|Next|Super|With|Cum)(?=[ -])")


class TownName(NamedTuple):
    """A tidied name. `is_nearby` means that the address is only near it: "Nr Aylesbury"."""

    name: str
    is_nearby: bool = False


def read_towns(town: str, street_address: str = "", venue_name: str = "") -> list[TownName]:
    """Return the towns and villages that an address names, starting with the best one to display."""
    towns = _read_names(_split(town))
    parts = _split(street_address or venue_name)
    # "Mill Lane Juniors" is only a name, but "Scout Hut, Mill Lane Tring" is an address.
    if street_address or len(parts) > 1:
        ending = _after_street(parts)
        if ending is None and not towns and "," in (street_address or venue_name):
            ending = parts[1:][-1:]
        towns += _read_names([part for part in reversed(ending or []) if not _LANDMARK.search(part)])
    return sorted(dict.fromkeys(towns), key=lambda found: found.is_nearby)


def read_street(street_address: str) -> str:
    """Return the street in an address, without a house number, or else the first part of the address."""
    parts = [name for part in _split(street_address) if (name := _HOUSE_NUMBER.sub("", part))]
    streets = [street[0] for part in parts if (street := _STREET.match(part))]
    return next(iter(streets + parts), "")


def town_key(name: str) -> str:
    """Return a key that ignores case, punctuation and the spelling of "Saint"."""
    return " ".join("st" if word == "saint" else word for word in plain(name))


def is_county(word: str) -> bool:
    return bool(_county_pattern().fullmatch(word))


def _split(text: str) -> list[str]:
    """Return the parts of an address, without its postcode and county."""
    parts = (" ".join(part.split()).strip(" .;-") for part in _SEPARATOR.split(_POSTCODE.sub("", text)))
    return [kept for part in parts if (kept := _county_pattern().sub("", part))]


def _after_street(parts: list[str]) -> list[str] | None:
    """Return the parts that follow the last street, or None if there is no street."""
    for at in reversed(range(len(parts))):
        if street := _STREET.match(parts[at]):
            rest = parts[at][street.end() :].strip()
            return parts[at + 1 :] or [rest]
    return None


def _read_names(parts: list[str]) -> list[TownName]:
    towns = []
    for part in parts:
        near = _NEAR.match(part)
        name = _CENTRE.sub("", part[near.end() :] if near else part)
        if _is_town(name):
            towns.append(TownName(_capitalise(name), is_nearby=bool(near)))
    return towns


def _is_town(name: str) -> bool:
    if not _NAME.fullmatch(name) or _STREET.match(name):
        return False
    words = plain(name)
    is_vague = _VAGUE_WORDS.issuperset(words) or not _non_town_words().isdisjoint(words)
    return len(words) <= MAX_NAME_WORDS and not is_vague


def _capitalise(name: str) -> str:
    """Return "Stoke-on-Trent" for "STOKE-ON-TRENT", and "King's Lynn" for "king's lynn"."""
    name = re.sub(r"(?<=['’])S\b", "s", name.title())
    return _JOINING_WORDS.sub(lambda word: word[0].lower(), name)


@cache
def _county_pattern() -> re.Pattern[str]:
    """Match a county at the end of a text, but not the river in "Bradford on Avon"."""
    counties = "|".join(name.strip() for line in lines("counties.txt") for name in line.split(","))
    return re.compile(
        rf"(?:^|(?<! on)(?<! upon) )(?:(?:north|south|east|west|mid|[nsew]) )*(?:\w+shire|{counties})$", re.IGNORECASE
    )


@cache
def _non_town_words() -> frozenset[str]:
    return frozenset(word for line in lines("non_town_words.txt") for word in line.split())

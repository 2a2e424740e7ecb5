"""A listing's venues, with their accessibility and links to directions."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Literal
from urllib.parse import urlencode

from localoffer.listings.presenters.badges import Badge
from localoffer.listings.presenters.confirmations import Confirmed, present_confirmation
from localoffer.listings.presenters.contacts import ContactMethod, present_contacts
from localoffer.listings.presenters.prices import Price, present_prices
from localoffer.listings.presenters.schedules import Time, present_times
from localoffer.models import AccessFact, Answer, Location, LocationType, ServiceAtLocation, Term
from localoffer.models.locations import INDOORS
from localoffer.schedules.calendar_dates import split_dates
from search.documents import Point
from signpost.caching.lookups import cache_until_changed

# Opens the Google Maps app if it is installed, and otherwise its website.
_DIRECTIONS_URL = "https://www.google.com/maps/dir/"
# "4" or "12b", but not the number of a road such as the A45.
_BUILDING_NUMBER = re.compile(r"\b\d+[a-z]?\b", re.IGNORECASE)
_SETTINGS = {Answer.YES.value: "Indoors.", Answer.PARTLY.value: "Partly indoors.", Answer.NO.value: "Outdoors."}
_BEST_ANSWER_FIRST: tuple[Literal["yes", "partly", "no"], ...] = ("yes", "partly", "no")


@dataclass(frozen=True, slots=True)
class Access:
    """One accessibility feature, with the provider's description."""

    point: str
    answer: str
    words: str
    url: str = ""
    confirmed: Confirmed | None = None


@dataclass(frozen=True, slots=True)
class Place:
    """A venue and the details specific to it. `not_asked` lists the accessibility features with no answer."""

    name: str
    address: tuple[str, ...]
    area: str
    is_masked: bool
    finding_it: str
    about: str
    point: Point | None
    times: tuple[Time, ...]
    prices: tuple[Price, ...]
    ways: tuple[ContactMethod, ...]
    access: tuple[Access, ...]
    asked: Confirmed | None  # set if all accessibility answers share one confirmation
    not_asked: tuple[str, ...]
    confirmed: Confirmed | None  # set only if the venue was confirmed more recently than the listing
    setting: str = ""  # whether it is indoors
    directions_url: str = ""
    badges: tuple[Badge, ...] = ()

    @property
    def title(self) -> str:
        """Return a name that distinguishes this venue from the listing's others."""
        if self.name:
            return self.name
        return f"Venue in {self.area}" if self.area else "Venue"

    @property
    def access_notes(self) -> tuple[Access, ...]:
        """Return the facilities that have a description, a link or a confirmation of their own."""
        return tuple(fact for fact in self.access if fact.words or fact.url or (fact.confirmed and not self.asked))


@cache_until_changed
def get_access_features() -> list[Term]:
    return list(Term.objects.of("access").exclude(code=INDOORS))


def _get_venue_confirmation(venue: ServiceAtLocation, listing_checked_on: date | None) -> Confirmed | None:
    """Return the venue's latest confirmation, if it is more recent than the listing's."""
    last = next(iter(venue.confirmation_list), None)
    if last is None or (listing_checked_on and last.on <= listing_checked_on):
        return None
    return present_confirmation(last.on, last.by, last.role)


def present_place(at: ServiceAtLocation, whole: date | None, today: date, points: Iterable[Term]) -> Place:
    """Build the page data for the venue `at`.

    `whole` is the date on which the whole listing was last checked, and `points` are all the accessibility features.
    """
    location = at.location
    facts = [fact for fact in location.accessibility.all() if fact.point or fact.description]
    indoors = [fact for fact in facts if fact.point and fact.point.code == INDOORS]
    known = [fact for fact in facts if (fact.is_known or not fact.point) and fact not in indoors]
    answered = {fact.point for fact in known}
    access = tuple(_present_access(fact) for fact in known)
    confirmations = {row.confirmed for row in access}
    return Place(
        name=location.public_name,
        address=location.public_address,
        area=location.label,
        is_masked=location.mask_exact_address,
        finding_it=location.public_description,
        about=at.description,
        point=location.public_point,
        times=present_times(((row, "") for row in split_dates(at.schedules.all())), today),
        prices=present_prices(at.cost_options.all(), today),
        ways=present_contacts(at.contacts.all(), at.phones.all()),
        access=access,
        asked=confirmations.pop() if len(confirmations) == 1 else None,
        not_asked=tuple(point.public_name for point in points if point not in answered),
        confirmed=_get_venue_confirmation(at, whole),
        setting=" ".join(_describe_setting(fact) for fact in indoors if fact.is_known),
        directions_url=get_directions_url(location),
        badges=_build_badges(known),
    )


def _build_badges(facts: list[AccessFact]) -> tuple[Badge, ...]:
    """Return one badge for each facility. If two of its answers disagree, the more cautious is shown."""
    badges: dict[Term, Badge] = {}
    for answer in _BEST_ANSWER_FIRST:
        for fact in facts:
            if fact.point and fact.answer == answer:
                badges.pop(fact.point, None)
                badges[fact.point] = Badge(fact.point.public_name, answer)
    return tuple(badges.values())


def _describe_setting(fact: AccessFact) -> str:
    setting = _SETTINGS[fact.answer]
    redundant = ("", setting.rstrip("."))
    notes = [note for note in (fact.description, fact.details) if note.rstrip(".") not in redundant]
    return " ".join([setting, *notes])


def _present_access(fact: AccessFact) -> Access:
    """Build one accessibility feature. A fact with no matching access term has a description only."""
    return Access(
        point=fact.point.public_name if fact.point else "Other information",
        answer=fact.get_answer_display() if fact.point else "",
        words=" ".join(filter(None, (fact.description, fact.details))),
        url=fact.url,
        confirmed=_get_access_confirmation(fact),
    )


def _get_access_confirmation(fact: AccessFact) -> Confirmed | None:
    """Return the date of the last check, with who made it if there is a confirmation for that day."""
    if fact.checked_on is None:
        return None
    confirmation = next((row for row in fact.confirmation_list if row.on == fact.checked_on), None)
    if confirmation is None:
        return present_confirmation(fact.checked_on, by="", role="")
    return present_confirmation(fact.checked_on, confirmation.by, confirmation.role)


def get_directions_url(location: Location) -> str:
    """Return a link to directions, or "" if the venue is confidential or cannot be found.

    It has no starting point or way of travelling, so the family's maps supply them. Give the link `rel="noreferrer"`,
    because the URL of the page that shows it may contain a family's postcode.
    """
    if location.mask_exact_address or location.location_type != LocationType.PHYSICAL:
        return ""
    destination = _describe_destination(location)
    if not destination:
        return ""
    return f"{_DIRECTIONS_URL}?{urlencode({'api': 1, 'destination': destination})}"


def _describe_destination(location: Location) -> str:
    """Prefer the address, because imported coordinates are often only the centre of a postcode."""
    name = location.name.strip()
    street = location.address_1.strip()
    city = location.city.strip()
    postcode = location.postal_code.strip()
    has_number = bool(_BUILDING_NUMBER.search(street))
    is_one_building = bool(street and postcode and (has_number or name))
    point = location.public_point
    if point and not is_one_building:
        return f"{point.latitude},{point.longitude}"
    if not (postcode or (street and city)):
        return ""
    lines = [street, city, postcode]
    if not has_number and name.casefold() not in street.casefold():
        lines.insert(0, name)
    return ", ".join(" ".join(line.split()) for line in lines if line)

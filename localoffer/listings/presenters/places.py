"""A listing's venues and their accessibility."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from localoffer.listings.presenters.confirmations import Confirmed, present_confirmation
from localoffer.listings.presenters.contacts import ContactMethod, present_contacts
from localoffer.listings.presenters.prices import Price, present_prices
from localoffer.listings.presenters.schedules import Time, present_times
from localoffer.models import AccessFact, Confirmation, ServiceAtLocation, Term
from search.documents import Point
from search.lib.request_cache import once_an_answer


@dataclass(frozen=True, slots=True)
class Access:
    """What is known of one point of access, with the provider's own words."""

    point: str
    answer: str
    words: str
    url: str = ""
    confirmed: Confirmed | None = None


@dataclass(frozen=True, slots=True)
class Place:
    """Where it is given, with what holds there only. `not_asked` are the points nobody was asked about."""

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
    asked: Confirmed | None  # the one day all of it was asked, and whose word it all is, if there is one
    not_asked: tuple[str, ...]
    confirmed: Confirmed | None  # only where somebody confirmed this place after the listing as a whole


@once_an_answer
def access_points() -> list[Term]:
    return list(Term.objects.of("access"))


def _confirmed_here(at: ServiceAtLocation, whole: date | None) -> Confirmed | None:
    last: Confirmation | None = next(iter(at.confirmations.all()), None) if at.pk else None
    if last is None or (whole and last.on <= whole):
        return None
    return present_confirmation(last.on, last.by, last.role)


def present_place(at: ServiceAtLocation, whole: date | None, today: date, points: Iterable[Term]) -> Place:
    location = at.location
    facts = [fact for fact in location.accessibility.all() if fact.point or fact.description]
    known = [fact for fact in facts if fact.is_known or not fact.point]
    answered = {fact.point for fact in known}
    access = tuple(_access(fact) for fact in known)
    words = {each.confirmed for each in access}
    return Place(
        name=location.public_name,
        address=location.public_address,
        area=location.label,
        is_masked=location.mask_exact_address,
        finding_it=location.public_description,
        about=at.description,
        point=location.public_point,
        times=present_times(((each, "") for each in at.schedules.all()), today),
        prices=present_prices(at.cost_options.all(), today),
        ways=present_contacts(at.contacts.all(), at.phones.all()),
        access=access,
        asked=words.pop() if len(words) == 1 else None,
        not_asked=tuple(point.public_name for point in points if point not in answered),
        confirmed=_confirmed_here(at, whole),
    )


def _access(fact: AccessFact) -> Access:
    """A fact that is none of our points has words only."""
    return Access(
        point=fact.point.public_name if fact.point else "Also said",
        answer=fact.get_answer_display() if fact.point else "",
        words=" ".join(filter(None, (fact.description, fact.details))),
        url=fact.url,
        confirmed=_asked(fact),
    )


def _asked(fact: AccessFact) -> Confirmed | None:
    """When it was last asked; with whose word it is, where a person confirmed it that day."""
    if fact.checked_on is None:
        return None
    known = fact.confirmations.all() if fact.pk else ()
    said = next((each for each in known if each.on == fact.checked_on), None)
    return present_confirmation(fact.checked_on, said.by if said else "", said.role if said else "")

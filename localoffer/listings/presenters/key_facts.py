"""The short facts that open a listing's page. Together they should fit on a phone's first screen."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from localoffer.listings.cards import format_cost, format_times
from localoffer.listings.facets import get_schedules
from localoffer.listings.presenters.places import Place
from localoffer.listings.presenters.text import first_sentence
from localoffer.listings.presenters.wording import Wording, describe_requirements, needs_referral
from localoffer.models import Answer, Schedule, Service
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.details import get_details

_MAX_INSTRUCTION_LENGTH = 100
_AREAS_SHOWN = 4


@dataclass(frozen=True, slots=True)
class KeyFacts:
    """Each value is empty if it is unknown, or has no short form."""

    when: str
    skips_weeks: bool  # so the pattern alone does not tell a family when to come
    where: str
    requirements: str
    cost: str
    how_to_join: str
    access: dict[str, list[str]]  # facilities by answer, where every venue gives the same one


def present_key_facts(service: Service, places: Sequence[Place], wording: Wording, today: date) -> KeyFacts:
    """Summarise a listing that is masked and fetched `with_parts`."""
    schedules = [schedule for schedule in get_schedules(service) if is_upcoming(schedule, today)]
    return KeyFacts(
        when=format_times(schedules, today),
        skips_weeks=any(map(_skips_weeks, schedules)),
        where=_describe_venues(places, service.name),
        requirements=describe_requirements(service, with_referral=False),
        cost=_describe_cost(service, schedules, today),
        how_to_join=_describe_joining(service, wording),
        access=_group_shared_access(places),
    )


def _skips_weeks(schedule: Schedule) -> bool:
    return schedule.freq == "MONTHLY" or (schedule.interval or 1) > 1


def _describe_venue(place: Place, listing_name: str) -> str:
    """Give the address if the venue has no name, or only repeats the listing's."""
    if place.name in listing_name and place.address and not place.is_masked:
        return ", ".join(place.address)
    return place.name_and_area


def _describe_venues(places: Sequence[Place], listing_name: str) -> str:
    if not places:
        return ""
    if len(places) == 1:
        return _describe_venue(places[0], listing_name)
    areas = dict.fromkeys(place.area for place in places)
    if all(areas) and len(areas) <= _AREAS_SHOWN:
        return f"{len(places)} venues: {', '.join(areas)}"
    return f"{len(places)} venues"


def _describe_cost(service: Service, schedules: Sequence[Schedule], today: date) -> str:
    usual = format_cost(service, today)
    costs = {get_details(schedule).cost or usual for schedule in schedules} or {usual}
    if len(costs) > 1:
        return "Depends on the session"
    return costs.pop()


def _describe_joining(service: Service, wording: Wording) -> str:
    """Return who must refer the family, or else the provider's first instruction."""
    if needs_referral(service):
        return wording.referral
    instruction = first_sentence(service.application_process)
    if instruction and len(instruction) <= _MAX_INSTRUCTION_LENGTH:
        return instruction
    return wording.referral


def _group_shared_access(places: Sequence[Place]) -> dict[str, list[str]]:
    if not places:
        return {}
    shared = set.intersection(*({(fact.point, fact.answer) for fact in place.access} for place in places))
    facts = [fact for fact in places[0].access if (fact.point, fact.answer) in shared]
    groups = {}
    for answer in (Answer.YES, Answer.PARTLY, Answer.NO):
        if names := [fact.point for fact in facts if fact.answer == answer.label]:
            groups[str(answer.label)] = names
    return groups

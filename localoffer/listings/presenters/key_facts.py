"""A listing's key facts: the short answers at the top of its page, and the details that open beneath them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from localoffer.listings.cards import list_session_costs, summarise_prices
from localoffer.listings.facets import get_current_prices
from localoffer.listings.presenters.badges import Badge
from localoffer.listings.presenters.places import Place
from localoffer.listings.presenters.text import FoldedText, fold_text, normalise
from localoffer.listings.presenters.wording import Wording, describe_ages, get_booking, is_about_danger
from localoffer.models import Kind, Reach, Service
from localoffer.schedules.descriptions import is_upcoming, one_off_day
from localoffer.schedules.details import join_costs
from localoffer.schedules.opening_hours import get_session_timetable

# These types are often for parents, who might take the age limit as their own.
_KINDS_FOR_PARENTS = (Kind.SUPPORT_GROUP, Kind.EVENT, Kind.HELPLINE)


@dataclass(frozen=True, slots=True)
class KeyFacts:
    """The short answers at the top of a listing's page. A value is empty if it is unknown or repeats another."""

    leads_with_contact: bool
    leads_with_next_date: bool
    reach: str
    ages: str
    eligibility: FoldedText
    session_cost: str  # in place of the listing's price, if every session has its own
    does_cost_vary: bool
    joining_label: str
    booking: str
    instructions: FoldedText
    shared_badges: tuple[Badge, ...]  # the answers that every venue gives


def present_key_facts(service: Service, places: Sequence[Place], wording: Wording, today: date) -> KeyFacts:
    """Work out the key facts of a listing that is masked and fetched `with_parts`."""
    usual_cost = summarise_prices(service, get_current_prices(service, today))
    own_costs = list_session_costs(service, today)
    costs = {cost or usual_cost for cost in own_costs}
    return KeyFacts(
        leads_with_contact=service.kind == Kind.HELPLINE or is_about_danger(service),
        leads_with_next_date=wording.has_sessions and _needs_next_date(service, today),
        reach=_describe_reach(service),
        ages=_describe_audience(service),
        eligibility=fold_text(service.eligibility_description),
        session_cost="" if costs == {usual_cost} else join_costs(own_costs),
        does_cost_vary=len(costs) > 1,
        joining_label=_choose_joining_label(service),
        booking=_describe_booking_once(service),
        instructions=fold_text(service.application_process),
        shared_badges=_find_shared_badges(places),
    )


def _needs_next_date(service: Service, today: date) -> bool:
    """Return whether any upcoming session repeats. A one-off session already shows its date."""
    sessions = [schedule for schedule, _ in get_session_timetable(service) if is_upcoming(schedule, today)]
    return any(schedule.follows_calendar or not one_off_day(schedule) for schedule in sessions)


def _describe_reach(service: Service) -> str:
    if service.reach == Reach.NATIONAL:
        return "Covers the whole country"
    names_its_area = any(area.name for area in service.service_areas.all())
    if service.reach == Reach.CITY and not names_its_area:
        return "Covers the whole area"
    return ""


def _describe_audience(service: Service) -> str:
    ages = describe_ages(service)
    if not ages:
        return "" if service.eligibility_description.strip() else "No age limits given"
    if service.public_kind in _KINDS_FOR_PARENTS:
        return f"{ages} (the child or young person)"
    return ages


def _choose_joining_label(service: Service) -> str:
    if service.is_place_to_go:
        return "How to visit"
    return "How to use it" if service.kind in (Kind.SERVICE, Kind.HELPLINE) else "How to join"


def _describe_booking_once(service: Service) -> str:
    """Return the booking label, or "" if there is none or the provider's own instructions open with it."""
    if not get_booking(service):
        return ""
    label = str(service.get_booking_display())
    is_repeated = normalise(service.application_process).startswith(normalise(label))
    return "" if is_repeated else label


def _find_shared_badges(places: Sequence[Place]) -> tuple[Badge, ...]:
    if not places:
        return ()
    return tuple(badge for badge in places[0].badges if all(badge in place.badges for place in places))

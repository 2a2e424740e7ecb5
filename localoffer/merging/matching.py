"""Decide whether two listings' venues, sessions and other details are the same."""

import re
from typing import Any

from localoffer.match_keys import phone_keys, postcode_key
from localoffer.models import (
    Contact,
    CostOption,
    Language,
    Location,
    Phone,
    Schedule,
    Season,
    Service,
    ServiceAnswer,
    ServiceTerm,
)
from localoffer.models.locations import FULL_POSTCODE
from localoffer.privacy.masking import secrets
from localoffer.schedules.session_notes import get_full_description
from signpost import settable_clock


def get_rows(service: Service, relation: str) -> list[Any]:
    """Return a listing's rows of one relation, including those for a single venue."""
    rows = list(getattr(service, relation).all())
    for place in service.places.all():
        if hasattr(place, relation):
            rows += getattr(place, relation).all()
    return rows


def get_match_key(row: Any) -> Any:
    """Return a value that is equal for two rows that state the same thing."""
    match row:
        case Schedule():
            return _get_session_key(row)
        case Contact():
            return _normalise(row.name), row.email.casefold(), phone_keys([row.phone])
        case Phone():
            return phone_keys([row.number]) or row.number, row.extension, row.is_text
        case CostOption():
            return row.amount, _normalise(row.option), _normalise(row.amount_description)
        case ServiceTerm():
            return row.term_id
        case ServiceAnswer():
            return _normalise(row.question)
        case Language():
            return row.code or _normalise(row.name)
    return _normalise(row.name)


def _get_session_key(session: Schedule) -> Any:
    days = frozenset(re.findall(r"[-\w]+", session.byday))
    pattern = (session.freq, session.interval, days, session.bymonthday, session.opens_at)
    if not session.freq:
        first_day = session.valid_from or session.dtstart
        if first_day:
            return first_day, session.valid_to or first_day, session.opens_at
        return pattern, _normalise(get_full_description(session))
    if not days and not session.bymonthday:
        return pattern, session.dtstart or session.valid_from
    return pattern


def is_same_session(one: Schedule, other: Schedule) -> bool:
    """Return whether both have the same days and start time, in periods that overlap."""
    if {one.season, other.season} == {Season.TERM_TIME, Season.SCHOOL_HOLIDAYS}:
        return False
    if one.months and other.months and set(one.months).isdisjoint(other.months):
        return False
    if one.valid_to != other.valid_to and (_ends_before(one, other) or _ends_before(other, one)):
        return False
    return bool(get_match_key(one) == get_match_key(other))


def _ends_before(one: Schedule, other: Schedule) -> bool:
    return one.valid_to is not None and one.valid_to < (other.valid_from or settable_clock.today())


def is_same_venue(one: Location, other: Location) -> bool:
    """Match by postcode, because sources spell a venue's name and street differently."""
    if one == other:
        return True
    if one.location_type != other.location_type or one.mask_exact_address != other.mask_exact_address:
        return False
    postcode = "".join(one.postal_code.upper().split())
    if FULL_POSTCODE.fullmatch(postcode) and other.postal_code:
        return postcode_key(one.postal_code) == postcode_key(other.postal_code)
    return all(
        _normalise(getattr(one, name)) == _normalise(getattr(other, name)) for name in ("name", "address_1", "city")
    )


def shows_confidential_address(service: Service, *, of: Service) -> bool:
    """Return whether a public venue of `service` has the street or postcode of a confidential venue of `of`."""
    return any(is_confidential_in(place.location, of) for place in service.places.all())


def is_confidential_in(venue: Location, service: Service) -> bool:
    """Return whether a public venue has an address that `service` hides and does not show itself."""
    if venue.mask_exact_address:
        return False
    shown = f"{venue.name} {venue.address_1} {venue.postal_code}"
    return any(secret.pattern.search(shown) for secret in secrets(service))


def get_confidential_venues(service: Service) -> list[Location]:
    """Return the current and former confidential venues of a listing and its organisation."""
    venues = [at.location for at in service.places.all()]
    venues += service.left_places.all()
    if service.organization:
        venues += service.organization.secret_locations
    return [venue for venue in venues if venue.mask_exact_address]


def _normalise(text: str) -> str:
    return " ".join(re.findall(r"\w+", text.casefold()))

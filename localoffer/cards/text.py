"""The text of a listing's card, as named fields that the search index can store. `listings` arranges them.

It is written for a reading age of 9 to 11.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date

from django.template.defaultfilters import pluralize
from django.utils.text import get_text_list

from localoffer.listings.cards import (
    FLAGGED_WARNING,
    describe_venue,
    format_contact,
    format_cost,
    format_outside_area,
    format_times,
    summarise,
)
from localoffer.listings.facets import VenueAccess, get_access_by_venue, get_schedules
from localoffer.listings.pictures import choose_picture
from localoffer.listings.presenters.schools import present_school
from localoffer.listings.presenters.text import opening_sentences
from localoffer.listings.presenters.waits import present_wait
from localoffer.listings.presenters.wording import (
    choose_wording,
    describe_ages,
    get_booking,
    needs_no_reassurance,
    needs_referral,
)
from localoffer.models import (
    AccessFact,
    Answer,
    Delivery,
    Diagnosis,
    Kind,
    LocationType,
    Plan,
    Service,
    ServiceAtLocation,
)
from localoffer.models.services.availability import Availability
from localoffer.schedules.calendar_dates import OUT_OF_DATE, is_out_of_date
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.timetable import describe_imminent_closures, get_cancellations, serialize_closures
from search.documents import PARTLY_PREFIX

_DIAGNOSES = {
    Diagnosis.NOT_NEEDED: "No diagnosis needed",
    Diagnosis.WAITING_IS_ENOUGH: "Open to people waiting for a diagnosis",
    Diagnosis.NEEDED: "Diagnosis needed",
}
# For an in-person service whose location is unknown.
DISTANCE_UNKNOWN = "Distance not known"
# The values of the "must_wait" field.
FULL = "full"
_WAITING_LIST = "waiting_list"


def build_card_text(service: Service, *, on: date) -> Mapping[str, str]:
    """Return the card text for a listing (fetched `with_parts`), omitting unknown values."""
    picture = choose_picture(service)
    wait = present_wait(service, on)
    fields = {
        "opening": opening_sentences(service.description),
        "photo": picture.photo,
        "drawing": picture.drawing,
        "cost": format_cost(service, on),
        "ages": describe_ages(service),
        **_write_times(service, None, on),
        "waiting": summarise(wait.for_card),
        "wait_note": "" if wait.note in wait.for_card else summarise(wait.note),
        "must_wait": _classify_wait(wait.availability),
        "booking": get_booking(service),
        "alert": service.alert,
        "referral": "Referral needed" if needs_referral(service) else "",
        "diagnosis": _format_diagnosis(service),
        "plan": Plan.NEEDED.label if service.plan == Plan.NEEDED else "",
        "doubt": FLAGGED_WARNING if service.flagged_on else "",
        "old_dates": OUT_OF_DATE if any(is_out_of_date(row, on) for row in get_schedules(service)) else "",
        "outside": format_outside_area(service),
        "remote": _format_remote_delivery(service),
        "places": _format_venue_count(service),
        "organisation": service.organization.name if service.organization else "",
        "contact": format_contact(service, service.places.all()),
    }
    venues = list(service.places.all())
    if len(venues) == 1:
        fields["where"] = describe_venue(venues[0].location, service.name)
    fields |= _write_access(service, venues, on)
    if service.is_place_to_go:
        fields["is_place"] = "yes"
    elif service.kind == Kind.SERVICE and choose_wording(service).has_sessions:
        fields["runs_sessions"] = "yes"
    if school := present_school(service):
        fields |= {"school_type": school.type_name, "specialism": school.specialism}
        fields["right_to_request"] = school.right_to_request
    return {name: str(text) for name, text in fields.items() if text}


def build_venue_text(service: Service, places: list[ServiceAtLocation], *, on: date) -> Mapping[str, str]:
    """Return the fields that override the card for one of several venues. An empty value hides the field."""
    fields = {
        "where": describe_venue(places[0].location, service.name),
        **_write_times(service, places, on),
        "contact": format_contact(service, places),
        **build_access_caveats(places),
        **_write_access(service, places, on),
    }
    if service.is_place_to_go:
        fields["venue_ids"] = " ".join(str(place.pk) for place in places)
    return fields


def _classify_wait(availability: Availability) -> str:
    if availability.is_full:
        return FULL
    return _WAITING_LIST if availability.has_waiting_list else ""


def _write_access(service: Service, venues: Collection[ServiceAtLocation], on: date) -> dict[str, str]:
    """Return the card fields for the access answers that all these venues share. `read_access()` parses them."""
    by_venue = get_access_by_venue(service, on)
    shared = VenueAccess.shared_by([by_venue[venue] for venue in venues])
    return {f"access_{answer}": " ".join(sorted(getattr(shared, answer))) for answer in ("yes", "partly", "no")}


def read_access(fields: Mapping[str, str]) -> VenueAccess:
    """Return the access answers in a card's fields."""
    return VenueAccess(
        yes=frozenset(fields.get("access_yes", "").split()),
        partly=frozenset(fields.get("access_partly", "").split()),
        no=frozenset(fields.get("access_no", "").split()),
    )


def build_access_caveats(places: Iterable[ServiceAtLocation]) -> dict[str, str]:
    """Return a card field for each access need that these venues partly meet. The listing must be masked."""
    caveats: dict[str, list[str]] = {}
    facts = (fact for place in places for fact in place.location.accessibility.all())
    for fact in facts:
        if not fact.point or fact.answer != Answer.PARTLY:
            continue
        for code in fact.point.codes:
            caveats.setdefault(PARTLY_PREFIX + code, []).append(_format_caveat(fact))
    return {name: " ".join(dict.fromkeys(texts)) for name, texts in caveats.items()}


def _format_caveat(fact: AccessFact) -> str:
    assert fact.point is not None
    need = "Partly step-free" if fact.point.code == "step_free" else f"{fact.point.public_name} (partly)"
    note = " ".join(f"{fact.description} {fact.details}".split())
    return f"{need}: {note}" if note else need


def _write_times(service: Service, places: list[ServiceAtLocation] | None, on: date) -> dict[str, str]:
    """Return the card fields about when it is on, at all venues or at `places`."""
    schedules = get_schedules(service, places)
    cancellations = get_cancellations(service, on, places=places)
    fields = {
        "when": format_times(schedules, on),
        "not_on": describe_imminent_closures(cancellations, on),
        "closures": serialize_closures(cancellations),
    }
    if service.is_place_to_go:  # its times may give no dates
        written = [schedule.description for schedule in schedules if is_upcoming(schedule, on)]
        fields["written_hours"] = summarise("; ".join(filter(None, written)))
    return fields


def _format_remote_delivery(service: Service) -> str:
    """Return text such as "Online or by phone" if the listing says so. A missing address is not enough."""
    if set(service.delivery) - {Delivery.IN_PERSON}:
        return get_text_list([str(label) for code, label in Delivery.choices if code in service.delivery]).capitalize()
    types = {place.location.location_type for place in service.places.all()}
    return str(LocationType.VIRTUAL.label) if types == {LocationType.VIRTUAL} else ""


def _format_diagnosis(service: Service) -> str:
    if service.diagnosis == Diagnosis.NOT_NEEDED and (service.is_place_to_go or needs_no_reassurance(service)):
        return ""
    return _DIAGNOSES.get(Diagnosis(service.diagnosis), "")


def _format_venue_count(service: Service) -> str:
    """Return the text shown beside the venue name when there are several venues."""
    others = len(service.places.all()) - 1
    return f"and {others} other venue{pluralize(others)}" if others > 0 else ""

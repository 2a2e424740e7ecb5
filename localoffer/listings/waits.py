"""Find the services whose waits are published."""

import re

from django.db.models import Q

from localoffer.listings.open_activities import get_open_listings
from localoffer.models import Kind, Service
from localoffer.models.services.listing import ServiceQuerySet, has_term
from search.documents import LEISURE_TOPIC
from signpost.caching.lookups import cache_until_changed

# Families expect a wait for these, so they are listed even when nobody has given one.
_CLINICAL_TOPICS = ("diagnosis-and-after", "health-and-therapies", "mental-health-and-behaviour")
_CLINICAL_NAME = r"assessment|diagnos|therap|neurodevelopment|paediatric|camhs|counsell"
# "A course after a diagnosis" is not where to get one.
AFTER_SUBJECT = re.compile(r"\s(?:after|while)\s.*", re.IGNORECASE)
_CLUB_NAME = r"(^| )clubs?( |$)"


def get_waiting_time_services() -> ServiceQuerySet:
    """Return the assessments, therapies and other support in the Waiting times table, by name."""
    # An undated "no wait" is only a "No" in a spreadsheet's column, which every kind of listing has.
    has_wait = Q(waiting_weeks__gt=0) | Q(waiting_as_of__isnull=False) | ~Q(wait_time="")
    is_named_clinical = Q(name__iregex=_CLINICAL_NAME)
    # "Service" is an imported listing's default type, so things to do are taken for clubs.
    is_club = (has_term("topic", [LEISURE_TOPIC]) | Q(name__iregex=_CLUB_NAME)) & ~is_named_clinical
    services = get_open_listings().of_kind(Kind.SERVICE).exclude(is_place_to_go=True)
    return services.filter(has_wait | is_named_clinical | has_term("topic", _CLINICAL_TOPICS), ~is_club).order_by(
        "name"
    )


def get_clinical_services() -> ServiceQuerySet:
    """Return the assessments, therapies and health services among `get_waiting_time_services()`."""
    return get_waiting_time_services().filter(Q(name__iregex=_CLINICAL_NAME) | has_term("topic", _CLINICAL_TOPICS))


def has_clinical_name(service: Service) -> bool:
    return bool(re.search(_CLINICAL_NAME, AFTER_SUBJECT.sub("", service.name), re.IGNORECASE))


@cache_until_changed
def has_waiting_times() -> bool:
    return get_waiting_time_services().exists()

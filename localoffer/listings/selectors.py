"""Find the open listings: those with sessions that a family can go to, and those whose waits are published."""

import re
from datetime import date, timedelta

from django.db.models import Q

from localoffer.models import Flag, Kind, Service, Status
from localoffer.models.services.listing import ServiceQuerySet, has_term
from localoffer.schedules.holiday_schemes import match_holiday_schemes
from search.documents import LEISURE_TOPIC
from signpost.caching.lookups import cache_until_changed

ACTIVITY_KINDS = (Kind.ACTIVITY, Kind.EVENT)
LISTED_KINDS = (*ACTIVITY_KINDS, Kind.SUPPORT_GROUP)
_CHECK_EVERY = timedelta(weeks=13)
# Families expect a wait for these, so they are listed even when nobody has given one.
_CLINICAL_TOPICS = ("diagnosis-and-after", "health-and-therapies", "mental-health-and-behaviour")
_CLINICAL_NAME = r"assessment|diagnos|therap|neurodevelopment|paediatric|camhs|counsell"
# "A course after a diagnosis" is not where to get one.
AFTER_SUBJECT = re.compile(r"\s(?:after|while)\s.*", re.IGNORECASE)
_CLUB_NAME = r"(^| )clubs?( |$)"


def get_open_listings() -> ServiceQuerySet:
    """Return open public listings, except those whose provider has reported them closed."""
    ended = Flag.objects.reported_closed().values("service")
    return Service.objects.published().filter(status=Status.ACTIVE).exclude(pk__in=ended)


def get_open_activities(*, with_groups: bool) -> ServiceQuerySet:
    kinds = LISTED_KINDS if with_groups else ACTIVITY_KINDS
    return get_open_listings().filter(Q(kind__in=kinds) | Q(is_place_to_go=True) | match_holiday_schemes())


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


def match_waits_to_check(on: date) -> Q:
    """Match the services in the Waiting times table whose wait has not been checked in the last three months."""
    is_due = Q(waiting_as_of=None) | Q(waiting_as_of__lte=on - _CHECK_EVERY)
    return Q(pk__in=get_waiting_time_services().filter(is_due).order_by().values("pk"))

"""Filter the admin's listings by task, category, source and missing details."""

from collections.abc import Callable
from typing import Any

from django.db.models import Q, QuerySet
from wagtail.admin.filters import WagtailFilterSet

from localoffer.listings.admin.home_tasks import LISTINGS, get_task_condition
from localoffer.models import Contact, Phone, Schedule, Service, ServiceAtLocation, ServiceTerm, SourceRecord, Term
from localoffer.models.services.choices import TYPE_CHOICES
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.ui.views import RadioFilter
from signpost import settable_clock

NO_SOURCE = "-"


def _list_terms(vocabulary: str) -> list[tuple[str, str]]:
    return list(Term.objects.of(vocabulary).order_by("name").values_list("code", "name"))


def _list_sources() -> list[tuple[str, str]]:
    names = SourceRecord.objects.order_by("source").values_list("source", "source").distinct()
    return [(NO_SOURCE, "Added here"), *names]


def _has_term(vocabulary: str) -> Q:
    return Q(pk__in=ServiceTerm.objects.filter(term__vocabulary__code=vocabulary).values("service"))


def _has_part(parts: QuerySet[Any]) -> Q:
    """Match listings that have one of `parts`, themselves or at a venue."""
    own = parts.exclude(service=None).values("service")
    at_venues = parts.filter(service=None).values("service_at_location__service")
    return Q(pk__in=own) | Q(pk__in=at_venues)


def _has_public_contact() -> Q:
    contacts = Contact.objects.exclude(is_personal=True, agreed_on=None).exclude(phone="", email="")
    return ~Q(email="", url="") | _has_part(Phone.objects.all()) | _has_part(contacts)


# The label and condition for each thing that a listing can lack.
MISSING: dict[str, tuple[str, Callable[[], Q]]] = {
    "topic": ("Topic", lambda: ~_has_term("topic")),
    "need": ("Need", lambda: ~_has_term("need")),
    "place": ("Venue", lambda: ~Q(pk__in=ServiceAtLocation.objects.values("service"))),
    "dates": ("Dates or times", lambda: ~_has_part(Schedule.objects.exclude(freq="", valid_from=None, dtstart=None))),
    "contact": ("Public contact details", lambda: ~_has_public_contact()),
    "consent": ("Consent for a contact", lambda: _has_part(Contact.objects.filter(is_personal=True, agreed_on=None))),
    "description": ("Description", lambda: Q(description="")),
    "ages": ("Ages", lambda: Q(minimum_age=None, maximum_age=None)),
}


class ServiceFilterSet(WagtailFilterSet):
    to_do = RadioFilter("To do", [(task.code, task.name) for task in LISTINGS], method="filter_task")
    topic = RadioFilter("Topic", lambda: _list_terms("topic"), method="filter_term")
    need = RadioFilter("Need", lambda: _list_terms("need"), method="filter_term")
    kind = RadioFilter("Type", TYPE_CHOICES, method="filter_type")
    source = RadioFilter("Source", _list_sources, method="filter_source")
    missing = RadioFilter("Missing", [(code, label) for code, (label, _) in MISSING.items()], method="filter_missing")

    class Meta:
        model = Service
        fields = ["topic", "need", "kind", "source", "missing", "status", "reach", "checked_by"]

    def filter_task(self, listings: ServiceQuerySet, name: str, code: str) -> ServiceQuerySet:
        return listings.filter(get_task_condition(code, today=settable_clock.today()))

    def filter_term(self, listings: ServiceQuerySet, vocabulary: str, code: str) -> ServiceQuerySet:
        return listings.about(vocabulary, [code])

    def filter_type(self, listings: ServiceQuerySet, name: str, code: str) -> ServiceQuerySet:
        return listings.of_type(code)

    def filter_source(self, listings: ServiceQuerySet, name: str, source: str) -> ServiceQuerySet:
        if source == NO_SOURCE:
            return listings.filter(sources=None)
        return listings.filter(pk__in=SourceRecord.objects.of(source).values("service"))

    def filter_missing(self, listings: ServiceQuerySet, name: str, code: str) -> ServiceQuerySet:
        _, condition = MISSING[code]
        return listings.filter(condition())

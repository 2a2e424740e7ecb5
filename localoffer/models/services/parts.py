"""The rows that belong to a listing: its terms, venues, answers, languages and areas."""

import uuid
from typing import Any

from django.db import models
from django.utils.functional import cached_property
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel

from localoffer.models.base import History, Tracked
from localoffer.models.locations import Location
from localoffer.models.services.listing import Service
from localoffer.models.taxonomy import Term
from search.documents import LEISURE_TOPIC


class ServiceTerm(Tracked):
    """Tag a listing with a need or topic."""

    service = ParentalKey(Service, on_delete=models.CASCADE, related_name="terms")
    term = models.ForeignKey(Term, on_delete=models.PROTECT, related_name="services")

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name = "term"
        constraints = [models.UniqueConstraint(fields=["service", "term"], name="term_once_a_service")]

    def __str__(self) -> str:
        return str(self.term) if self.term_id else "A term"


class ServiceAtLocation(Tracked, ClusterableModel):
    """A listing at one venue. It can have its own times, prices and contacts."""

    service = ParentalKey(Service, on_delete=models.CASCADE, related_name="places")
    location = models.ForeignKey(Location, on_delete=models.PROTECT, related_name="services", verbose_name="place")
    oruk_id = models.UUIDField(default=uuid.uuid4, editable=False)
    description = models.TextField("details for this venue", blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name = "listing at a place"
        verbose_name_plural = "listings at places"

    def __str__(self) -> str:
        return f"{self.service} at {self.location}" if self.service_id and self.location_id else "A place"

    @cached_property
    def confirmation_list(self) -> list[Any]:
        """Its confirmations, latest first."""
        return list(self.confirmations.all()) if self.pk else []


class ServiceAnswer(Tracked):
    """One of the provider's Local Offer answers."""

    service = ParentalKey(Service, on_delete=models.CASCADE, related_name="answers")
    question = models.TextField()
    answer = models.TextField()

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name = "Local Offer answer"

    def __str__(self) -> str:
        return self.question


class Language(Tracked):
    """A language that the service is offered in. The code is ISO 639-1, "bsl" or "makaton"."""

    service = ParentalKey(Service, on_delete=models.CASCADE, related_name="languages")
    oruk_id = models.UUIDField(default=uuid.uuid4, editable=False)
    code = models.CharField(max_length=20, blank=True)
    name = models.CharField(max_length=100, blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name or self.code


class ServiceArea(Tracked):
    """An area where users must live to be eligible."""

    service = ParentalKey(Service, on_delete=models.CASCADE, related_name="service_areas")
    oruk_id = models.UUIDField(default=uuid.uuid4, editable=False)
    name = models.TextField(blank=True)
    extent = models.TextField(blank=True)
    extent_type = models.CharField(max_length=100, blank=True)
    uri = models.URLField(max_length=500, blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name or "An area"


def get_default_topic() -> Term | None:
    """Return Things to do, or the topic that it was merged into."""
    topic = Term.everything.filter(vocabulary__code="topic", code=LEISURE_TOPIC).first()
    return topic.current if topic else None


def build_missing_topic(service: Service) -> ServiceTerm | None:
    """Return an unsaved link to the default topic, for a saved place to go that has no topic."""
    if not service.is_place_to_go:
        return None
    if ServiceTerm.objects.filter(service=service, term__vocabulary__code="topic").exists():
        return None
    topic = get_default_topic()
    return ServiceTerm(service=service, term=topic) if topic else None

"""The queryset of listings, and the filters that it shares."""

from collections.abc import Collection
from datetime import date, time, timedelta
from functools import cache, lru_cache
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.db import models
from django.db.models.functions import Coalesce

from localoffer.models.base import PreDeleteQuerySet
from localoffer.models.locations import Location
from localoffer.models.services.choices import (
    NO_DIAGNOSIS,
    PUBLIC_STATUSES,
    WITHOUT_DIAGNOSIS,
    Kind,
)
from localoffer.models.taxonomy import Term
from search.query import oldest_at

if TYPE_CHECKING:
    from localoffer.models.services.listing import Service  # noqa: F401 (the queryset's type argument)

# Terms used by domestic abuse services. Matches "refuge" but not "refugee".
ABUSE_PATTERN = r"abus|violen|refuge([^e]|$)|forced marriage|hurts you|frightens you"
IS_PUBLISHED_OR_HIDDEN = models.Q(status__in=PUBLIC_STATUSES, suspended_on__isnull=True)
IS_PUBLISHED = IS_PUBLISHED_OR_HIDDEN & models.Q(hidden_on__isnull=True)
# An imported school that nobody has checked or flagged, with no one to email. The next import keeps it up to date.
IS_REGISTER_ONLY = models.Q(school__isnull=False, checked_on=None, flagged_on=None, organization=None, email="")


def _all_listings() -> "ServiceQuerySet":
    """Look the model up, because its module imports this one."""
    listings: ServiceQuerySet = apps.get_model("localoffer", "Service").objects.all()
    return listings


def get_organization_masking_prefetches(path: str = "") -> list[models.Prefetch]:
    """Return the prefetches needed to mask the text of the organisation at the lookup prefix `path`."""
    listings = _all_listings().with_own_confidential_data().only("organization", "email", "status", "suspended_on")
    listings = listings.prefetch_related("places__location", "left_places", "contacts", "places__contacts", "phones")
    return [
        models.Prefetch(f"{path}locations", Location.objects.secret(), to_attr="secret_locations"),
        models.Prefetch(f"{path}services", listings, to_attr="services_with_secrets"),
    ]


@cache
def _has_confidential_venue() -> models.Q:
    """Build the filter once, because every save of a listing uses it."""
    at_secret = apps.get_model("localoffer", "ServiceAtLocation").objects.filter(location__mask_exact_address=True)
    organizations = models.Q(organization__in=at_secret.values("service__organization"))
    organizations |= models.Q(organization__in=Location.objects.secret().values("organization"))
    left = Location.objects.secret().exclude(left_by=None).order_by()
    own = models.Q(pk__in=at_secret.values("service")) | models.Q(pk__in=left.values("left_by"))
    return own | organizations


@cache
def _has_own_confidential_data() -> models.Q:
    person = models.Q(contacts__is_personal=True, contacts__agreed_on=None)
    everywhere = _all_listings().filter(person, pk=models.OuterRef("pk"))
    at_place = apps.get_model("localoffer", "ServiceAtLocation").objects.filter(
        person | models.Q(location__mask_exact_address=True), service=models.OuterRef("pk")
    )
    left = Location.objects.secret().filter(left_by=models.OuterRef("pk"))
    # Correlated subqueries keep this fast for a few listings in a large directory.
    return models.Q(models.Exists(everywhere) | models.Exists(at_place) | models.Exists(left))


def has_schedule(schedules: models.QuerySet[Any]) -> models.Q:
    """Match listings that have one of these schedules, themselves or at a venue."""
    # Correlated, so that a search for one listing does not read every schedule first.
    own = schedules.filter(service=models.OuterRef("pk"))
    at_venue = schedules.filter(service_at_location__service=models.OuterRef("pk"))
    return models.Q(models.Exists(own) | models.Exists(at_venue))


def _last_day(schedules: str) -> Coalesce:
    """Return an expression for each schedule's last day, null if open-ended. Mirrors `schedules.occurrences`."""
    once = {f"{schedules}__freq": "", f"{schedules}__description": ""}
    first_day = Coalesce(f"{schedules}__valid_from", f"{schedules}__dtstart")
    return Coalesce(f"{schedules}__valid_to", models.Case(models.When(**once, then=first_day)))


def _last_night(schedules: str) -> models.Case:
    """Return an expression for the last day of each schedule whose sessions go on past midnight."""
    overnight = {
        f"{schedules}__closes_at__gt": time(0),
        f"{schedules}__closes_at__lte": models.F(f"{schedules}__opens_at"),
    }
    return models.Case(models.When(**overnight, then=_last_day(schedules)))


@lru_cache(maxsize=8)
def is_over(today: date) -> models.Q:
    """Match events whose dates have all passed. The filter is slow to build, so it is shared."""
    dated = models.Q(schedules__isnull=False) | models.Q(places__schedules__isnull=False)
    upcoming = models.Q(ends__gte=today) | models.Q(ends_there__gte=today)
    yesterday = today - timedelta(days=1)
    upcoming |= models.Q(last_night=yesterday) | models.Q(last_night_there=yesterday)
    upcoming |= models.Q(schedules__isnull=False, ends=None)
    upcoming |= models.Q(places__schedules__isnull=False, ends_there=None)
    # Correlated, so that the database reads the schedules of events only.
    event = _all_listings().filter(pk=models.OuterRef("pk"))
    with_ends = event.alias(
        ends=_last_day("schedules"),
        ends_there=_last_day("places__schedules"),
        last_night=_last_night("schedules"),
        last_night_there=_last_night("places__schedules"),
    )
    return models.Q(kind=Kind.EVENT) & models.Exists(event.filter(dated)) & ~models.Exists(with_ends.filter(upcoming))


class ServiceQuerySet(PreDeleteQuerySet["Service"]):
    def published(self) -> "ServiceQuerySet":
        """Return listings that are visible to the public."""
        return self.filter(IS_PUBLISHED)

    def published_or_hidden(self) -> "ServiceQuerySet":
        """Return active listings, including those hidden until they are confirmed."""
        return self.filter(IS_PUBLISHED_OR_HIDDEN)

    def unmerged(self) -> "ServiceQuerySet":
        """Leave out duplicates that were merged into another listing."""
        return self.filter(merged_into=None)

    def at_slug(self, slug: str) -> "ServiceQuerySet":
        """Return the listing with this slug, or the one that it was merged into."""
        named = self.model.objects.filter(slug=slug).order_by()
        return self.filter(pk__in=named.values(current=Coalesce("merged_into", "pk", output_field=models.UUIDField())))

    def suspended(self) -> "ServiceQuerySet":
        return self.filter(suspended_on__isnull=False)

    def taken_down(self) -> "ServiceQuerySet":
        """Return suspended listings that were once public, so that API clients may have a copy."""
        once = self.model.history.filter(status__in=PUBLIC_STATUSES, suspended_on=None, hidden_on=None)
        return self.suspended().filter(pk__in=once.order_by().values("id"))

    def hidden(self) -> "ServiceQuerySet":
        """Return listings that are hidden only because they are overdue for a check."""
        return self.published_or_hidden().filter(hidden_on__isnull=False)

    def with_pending_change(self) -> "ServiceQuerySet":
        """Return listings with a change request awaiting review. They cannot be confirmed until it is decided."""
        waiting = self.model.objects.filter(patches__sent_at__isnull=False, patches__closed_at=None).order_by()
        return self.filter(pk__in=waiting.values("pk"))

    def over(self, today: date) -> "ServiceQuerySet":
        return self.filter(is_over(today))

    def not_over(self, today: date) -> "ServiceQuerySet":
        return self.filter(~is_over(today))

    def subject_to_review(self, today: date) -> "ServiceQuerySet":
        """Return the listings that people are expected to check regularly."""
        return self.published_or_hidden().not_over(today).exclude(IS_REGISTER_ONLY)

    def of_kind(self, kind: str) -> "ServiceQuerySet":
        return self.filter(kind=kind)

    def for_age(self, age: float) -> "ServiceQuerySet":
        """Return listings open to this age, including with an EHC plan. A missing limit is unbounded."""
        young_enough = models.Q(maximum_age__isnull=True) | models.Q(maximum_age__gte=age)
        young_enough |= models.Q(maximum_age_with_plan__gte=age) | models.Q(maximum_age=int(age))
        return self.filter(young_enough, models.Q(minimum_age__isnull=True) | models.Q(minimum_age__lte=oldest_at(age)))

    def about(self, vocabulary: str, codes: Collection[str]) -> "ServiceQuerySet":
        """Return listings tagged with any of these terms or their descendants."""
        links = apps.get_model("localoffer", "ServiceTerm").objects.filter(
            term__in=Term.objects.of(vocabulary).under(codes)
        )
        condition = models.Q(pk__in=links.values("service"))
        if vocabulary == "need" and NO_DIAGNOSIS in codes:
            condition |= models.Q(diagnosis__in=WITHOUT_DIAGNOSIS)
        return self.filter(condition)

    def with_access(self, points: Collection[str], answers: Collection[str]) -> "ServiceQuerySet":
        """Return listings where every feature in `points` has one of `answers` at some venue."""
        queryset = self
        for point in points:
            granted = apps.get_model("localoffer", "ServiceAtLocation").objects.filter(
                location__accessibility__point__in=Term.objects.of("access").under([point]),
                location__accessibility__answer__in=answers,
            )
            queryset = queryset.filter(pk__in=granted.values("service"))
        return queryset

    def from_source(self, source: str) -> "ServiceQuerySet":
        """Return listings that have ever been in `source`."""
        return self.filter(sources__source=source).distinct()

    def gone_from(self, source: str) -> "ServiceQuerySet":
        """Return listings that have been removed from `source`."""
        return self.filter(sources__source=source, sources__gone_on__isnull=False).distinct()

    def with_unmapped_terms(self) -> "ServiceQuerySet":
        """Return listings with imported categories that have no mapping."""
        return self.exclude(unmapped_terms=[])

    def needing_masking(self) -> "ServiceQuerySet":
        """Return listings whose text could reveal a confidential address or contact, their own or their
        organisation's.
        """
        # The same listings as `with_own_confidential_data()`, found from the few confidential rows.
        people = apps.get_model("localoffer", "Contact").objects.filter(is_personal=True, agreed_on=None).order_by()
        venues = Location.objects.secret().order_by()
        keys = people.values("service").union(
            people.values("service_at_location__service"), venues.values("services__service"), venues.values("left_by")
        )
        own = self.model.objects.filter(pk__in=keys).order_by()
        of_organization = models.Q(organization__in=own.exclude(organization=None).values("organization"))
        of_organization |= models.Q(organization__in=Location.objects.secret().order_by().values("organization"))
        return self.filter(models.Q(pk__in=own.values("pk")) | of_organization)

    def possibly_about_danger(self) -> "ServiceQuerySet":
        """Return listings that mention abuse or have a confidential address, where `is_about_danger` is not set."""
        is_suspected = models.Q(description__iregex=ABUSE_PATTERN) | models.Q(places__location__mask_exact_address=True)
        return self.filter(is_suspected, is_about_danger=None).distinct()

    def with_confidential_venue(self) -> "ServiceQuerySet":
        """Return listings where they or their organisation have a confidential address."""
        return self.filter(_has_confidential_venue())

    def with_own_confidential_data(self) -> "ServiceQuerySet":
        """Return listings with a current or former confidential venue, or a personal contact without consent."""
        return self.filter(_has_own_confidential_data())

    def with_secrets(self) -> "ServiceQuerySet":
        """Prefetch the data that `privacy.masking` needs."""
        return self.select_related("organization").prefetch_related(
            *get_organization_masking_prefetches("organization__"),
            "places__location",
            "left_places",
            "contacts",
            "places__contacts",
            "phones",
        )

    def with_parts(self) -> "ServiceQuerySet":
        """Prefetch everything that a listing page or search document reads."""
        return self.with_secrets().prefetch_related(
            "organization__identifiers",
            "terms__term__vocabulary",
            "terms__term__parent__parent",
            "schedules",
            "cost_options",
            "contacts",
            "phones",
            "answers",
            "languages",
            "service_areas",
            "sources",
            "school",
            "places__location__accessibility__confirmations",
            "places__location__accessibility__point__parent__parent",
            "places__schedules",
            "places__cost_options",
            "places__contacts",
            "places__phones",
            "places__confirmations",
        )

"""Find the sessions that are waiting in Check times."""

from typing import Any

from django.db.models import Q, QuerySet, UUIDField
from django.db.models.functions import Coalesce

from localoffer.models import Schedule, Service, Status
from signpost import settable_clock

_MAY_RUN = Q(merged_into=None) & ~Q(status=Status.DEFUNCT)


def get_unsure_sessions() -> QuerySet[Schedule]:
    return _with_listing(_get_unanswered()).filter(listing_id__in=Service.objects.filter(_MAY_RUN).values("pk"))


def find_next_session(after: int | None = None, **filters: Any) -> int | None:
    return get_unsure_sessions().filter(pk__gt=after or 0, **filters).values_list("pk", flat=True).first()


def match_unsure_listings() -> Q:
    return _MAY_RUN & match_sessions(_get_unanswered())


def count_unsure_listings(source: str | None = None) -> int:
    listings = Service.objects.filter(match_unsure_listings())
    if source is not None:
        listings = listings.filter(sources__source=source)
    return listings.values("pk").distinct().count()


def match_sessions(sessions: QuerySet[Schedule]) -> Q:
    """Match the listings that have one of `sessions`, themselves or at a venue."""
    return Q(pk__in=_with_listing(sessions).order_by().values("listing_id"))


def _get_unanswered() -> QuerySet[Schedule]:
    return Schedule.objects.filter(is_unsure=True).exclude(valid_to__lt=settable_clock.today())


def _with_listing(sessions: QuerySet[Schedule]) -> QuerySet[Any]:
    return sessions.annotate(listing_id=Coalesce("service", "service_at_location__service", output_field=UUIDField()))

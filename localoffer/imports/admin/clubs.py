"""Count the published clubs that families can find in What's on."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from uuid import UUID

from django.db.models import F, Q, QuerySet

from localoffer.listings.loading import SUMMARY_FIELDS
from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.models import Kind, Schedule, Service
from localoffer.schedules.opening_hours import MAX_SESSION_HOURS
from localoffer.schedules.unsure import match_sessions, match_unsure_listings
from localoffer.suggestions.kinds import THINGS_TO_DO
from localoffer.whats_on.visibility import Visibility, find_visibility
from signpost import settable_clock

# Not all of them, because a clinic can look like a club, and a club can be between seasons.
_ENOUGH = 0.9


@dataclass(frozen=True, slots=True)
class Clubs:
    shown: int
    missing: list[tuple[Service, Visibility]]

    @property
    def total(self) -> int:
        return self.shown + len(self.missing)

    @property
    def mistyped(self) -> list[Service]:
        return [listing for listing, reason in self.missing if reason == Visibility.WRONG_TYPE]

    @property
    def undated(self) -> list[Service]:
        return [listing for listing, reason in self.missing if reason == Visibility.NO_DATES]

    @property
    def are_enough_shown(self) -> bool:
        return self.shown > 0 and self.shown >= self.total * _ENOUGH


def find_clubs() -> Clubs:
    """Leave out the clubs that are rightly absent, by being closed or far away."""
    visibility = _find_visibility(_get_likely_clubs())
    listings = _load_listings(visibility, Visibility.NO_DATES, Visibility.WRONG_TYPE)
    missing = [(listing, visibility[listing.pk]) for listing in listings]
    return Clubs(shown=list(visibility.values()).count(Visibility.SHOWN), missing=missing)


def list_possible_clubs(clubs: Clubs) -> list[Service]:
    """Return the listings whose type to ask about. Childcare and support groups are often right, so are not counted."""
    kinds = (Kind.CHILDCARE, Kind.SUPPORT_GROUP)
    others = Service.objects.published().filter(_match_short_sessions(), kind__in=kinds, checked_on=None)
    return clubs.mistyped + _load_listings(_find_visibility(others), Visibility.WRONG_TYPE, Visibility.ON_REQUEST)


def _find_visibility(listings: QuerySet[Service]) -> dict[UUID, Visibility]:
    """Run the slow filter once, because `find_visibility()` repeats its queryset."""
    ids = list(listings.order_by().values_list("pk", flat=True))
    return find_visibility(Service.objects.filter(pk__in=ids)) if ids else {}


def _load_listings(visibility: Mapping[UUID, Visibility], *reasons: Visibility) -> list[Service]:
    ids = [pk for pk, reason in visibility.items() if reason in reasons]
    return list(Service.objects.filter(pk__in=ids).only(*SUMMARY_FIELDS).order_by("name"))


def _match_short_sessions() -> Q:
    timed = Schedule.objects.exclude(opens_at=None).alias(length=F("closes_at") - F("opens_at"))
    is_short = Q(length__gt=timedelta(0), length__lte=timedelta(hours=MAX_SESSION_HOURS)) | Q(closes_at=None)
    return match_sessions(timed.filter(is_short))


def _get_likely_clubs() -> QuerySet[Service]:
    """Return activities and events, and the clubs that an import may have left as services."""
    timed = Schedule.objects.exclude(opens_at=None)
    is_leisure = Q(pk__in=Service.objects.about("topic", [THINGS_TO_DO]).values("pk"))
    may_be_mistyped = Q(kind=Kind.SERVICE) & (is_leisure | Q(checked_on=None))
    is_unsure = match_unsure_listings()
    is_club = Q(kind__in=ACTIVITY_KINDS) | (may_be_mistyped & (_match_short_sessions() | is_unsure))
    lacking_a_time = Schedule.objects.filter(time_check__isnull=True).exclude(freq="")
    has_no_set_times = match_sessions(Schedule.objects.all()) & ~match_sessions(timed | lacking_a_time) & ~is_unsure
    return Service.objects.published().not_over(settable_clock.today()).filter(is_club).exclude(has_no_set_times)

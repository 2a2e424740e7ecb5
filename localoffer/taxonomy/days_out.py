"""Decide which listings are places to go. An editor's answer wins over the guess."""

from datetime import time
from functools import cache

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from localoffer.models import Frequency, Kind, Location, Schedule, Season, ServiceTerm, Tier
from localoffer.models.services.listing import has_schedule
from search.documents import LEISURE_TOPIC

# SQLite and PostgreSQL both run these patterns, and they disagree about "\b".
_ATTRACTION = (
    "museum|art gallery|soft ?play|playground|play (area|barn|centre|park)|(country|farm|theme|trampoline) park"
    "|swimming pool|lido|(leisure|sports|science) centre|zoo|aquarium|cinema|bowling alley|nature reserve|sensory room"
)
# These count only at the end of a name: "Memorial Park", but not "Memorial Park Tennis".
_LAST_WORD = "park|gardens|woods|beach|farm|pool|baths|castle|gallery|library|bowl"
_NOT_A_DAY_OUT = (
    "club|group|class|classes|lesson|course|camp|scheme|playscheme|team|friends of|volunteer|volunteering|school|nursery"
    "|clinic|surgery|hospital|hospice|[a-z]*therapy|service|advice|support|respite|short break|pass|card"
    "|care farm|car park|(toy|equipment|mobile) library"
)
_OPEN_BY = time(11)
_OPEN_UNTIL = time(15)


def match_places_to_go() -> Q:
    """Match the listings that belong in Places to go, whether or not they are public."""
    return Q(is_place_to_go=True) | (Q(is_place_to_go=None) & match_likely_places())


@cache
def match_likely_places() -> Q:
    public_venues = Location.objects.physical().filter(mask_exact_address=False, services__service=OuterRef("pk"))
    return (
        Q(kind__in=(Kind.ACTIVITY, Kind.SERVICE))
        & ~Q(tier=Tier.SPECIALIST)
        & (_match_attractions() | _match_leisure_with_opening_hours())
        & ~Q(name__iregex=_whole_words(_NOT_A_DAY_OUT))
        & Q(Exists(public_venues))
    )


def _whole_words(pattern: str) -> str:
    return rf"(^|\W)({pattern})s?(\W|$)"


def _match_attractions() -> Q:
    """Match by name, or by a description that starts like "A large indoor soft play"."""
    is_named = Q(name__iregex=_whole_words(_ATTRACTION)) | Q(name__iregex=rf" ({_LAST_WORD})( ?[,:(]| (and|&|-) |$)")
    is_held_there = Q(name__iregex=" (at|in the) ")
    is_described = Q(description__iregex=rf"^((?!(at|in|to|the|with|and|for) )[a-z,-]+ ){{0,3}}({_ATTRACTION}|park)\W")
    is_about_something_else = Q(Exists(_get_topics())) & ~_match_leisure()
    return (is_named | is_described) & ~is_held_there & ~is_about_something_else


def _get_topics() -> QuerySet[ServiceTerm]:
    return ServiceTerm.objects.filter(service=OuterRef("pk"), term__vocabulary__code="topic")


def _match_leisure() -> Q:
    is_leisure_topic = Q(term__code=LEISURE_TOPIC) | Q(term__parent__code=LEISURE_TOPIC)
    return Q(kind=Kind.ACTIVITY) | Q(Exists(_get_topics().filter(is_leisure_topic)))


def _match_leisure_with_opening_hours() -> Q:
    """An office is shut at the weekend, and a Saturday club during the week."""
    return _match_open_all_day("SA|SU") & _match_open_all_day("MO|TU|WE|TH|FR") & _match_leisure()


def _match_open_all_day(days: str) -> Q:
    closes_late = Q(closes_at__gte=_OPEN_UNTIL) | Q(closes_at__lte=F("opens_at"))
    hours = Schedule.objects.filter(
        closes_late, freq=Frequency.WEEKLY, season=Season.ALL_YEAR, opens_at__lte=_OPEN_BY
    ).filter(byday__regex=days)
    return has_schedule(hours)

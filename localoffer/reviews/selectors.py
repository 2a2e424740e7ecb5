"""Count fresh, due, overdue, flagged and unconfirmed listings, and forecast how many will be overdue."""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from localoffer.listings.freshness import Freshness, Rules
from localoffer.models import Confirmation, Kind, Service, ServiceTerm, Way
from signpost.dates import first_of_month

LOOKBACK_DAYS = 90
MONTHS_AHEAD = 3


@dataclass(frozen=True, slots=True)
class Forecast:
    """The number of listings `overdue` on the date `by`, at a rate of `a_week` confirmations per week."""

    by: date
    overdue: int
    a_week: float


def forecast(review_rules: Rules, *, today: date) -> Forecast:
    """Forecast the overdue count for the first day of the month, three months ahead."""
    by = first_of_month(today, MONTHS_AHEAD)
    per_day = get_confirmation_rate(today)
    running = Service.objects.subject_to_review(today).values_list("kind", "checked_on")
    days = (review_rules.of(kind).overdue_on(on) if on else today for kind, on in running)
    return Forecast(by, overdue_by(days, a_day=per_day, today=today, by=by), per_day * 7)


def get_confirmation_rate(today: date) -> float:
    """Return the listings confirmed per day over the last 90 days, excluding imports."""
    since = today - timedelta(days=LOOKBACK_DAYS)
    recent = Confirmation.objects.filter(service__isnull=False, on__gt=since, on__lte=today).exclude(way=Way.IMPORT)
    return recent.values("service").distinct().count() / LOOKBACK_DAYS


def overdue_by(overdue_on: Iterable[date], *, a_day: float, today: date, by: date) -> int:
    """Count the listings overdue by a date, less those expected to be confirmed by then."""
    coming = sum(day <= by for day in overdue_on)
    return max(0, coming - int(a_day * (by - today).days))


NO_TOPIC = "No topic"
State = tuple[Freshness, bool]  # (freshness, is overdue)


@dataclass(frozen=True, slots=True)
class FreshnessGroup:
    """Freshness counts for a group of listings."""

    name: str
    counts: Counter[Freshness]
    overdue: int  # overdue or never confirmed, including flagged listings

    @property
    def listings(self) -> int:
        return self.counts.total()

    @property
    def percent_overdue(self) -> int:
        return round(100 * self.overdue / self.listings) if self.listings else 0


@dataclass(frozen=True, slots=True)
class FreshnessSummary:
    """Freshness of all active listings, and by topic and type, most overdue first."""

    whole: FreshnessGroup
    topics: tuple[FreshnessGroup, ...]
    kinds: tuple[FreshnessGroup, ...]


def summarise_freshness(review_rules: Rules, *, today: date) -> FreshnessSummary:
    """Summarise freshness in two queries. A listing counts under each of its topics and their parents."""
    running = list(
        Service.objects.subject_to_review(today).order_by().only("pk", "kind", "checked_on", "flagged_on", "hidden_on")
    )
    state = {
        listing.pk: (review_rules.freshness(listing, today=today), review_rules.is_overdue(listing, today=today))
        for listing in running
    }
    links = ServiceTerm.objects.filter(
        term__vocabulary__code="topic", service__in=Service.objects.published_or_hidden()
    )
    pairs = {
        (name, service)
        for service, *names in links.order_by().values_list("service", "term__name", "term__parent__name")
        for name in names
        if name
    }
    with_topic = {service for _, service in pairs}
    pairs |= {(NO_TOPIC, key) for key in state if key not in with_topic}
    return FreshnessSummary(
        _build_group("All listings", state.values()),
        _build_groups((name, state[key]) for name, key in pairs if key in state),
        _build_groups((Kind(listing.kind).label, state[listing.pk]) for listing in running),
    )


def _build_group(name: str, states: Collection[State]) -> FreshnessGroup:
    return FreshnessGroup(
        name, Counter(freshness for freshness, _ in states), sum(is_overdue for _, is_overdue in states)
    )


def _build_groups(pairs: Iterable[tuple[str, State]]) -> tuple[FreshnessGroup, ...]:
    states: dict[str, list[State]] = {}
    for name, state in pairs:
        states.setdefault(str(name), []).append(state)
    groups = [_build_group(name, group_states) for name, group_states in states.items()]
    return tuple(sorted(groups, key=lambda share: (-share.percent_overdue, -share.overdue, share.name)))

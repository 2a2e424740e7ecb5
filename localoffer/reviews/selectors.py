"""Count listings by freshness, forecast how many will be overdue, and follow the first checks of unconfirmed ones."""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil
from uuid import UUID

from django.conf import settings
from django.db.models import Exists, OuterRef, Q

from localoffer.listings.freshness import Freshness, Rules, load_rules
from localoffer.models import CallReason, Confirmation, Kind, ReviewRequest, ReviewSettings, Service, ServiceTerm, Way
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.reviews.actions.request import get_daily_quota, get_due_recipients, sending_days
from signpost.dates import first_of_month, format_date

FORTNIGHT = timedelta(days=14)
LOOKBACK_DAYS = 90
MONTHS_AHEAD = 3
NO_TOPIC = "No topic"
State = tuple[Freshness, bool]  # (freshness, is overdue)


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


@dataclass(frozen=True, slots=True)
class FirstChecks:
    """Counts of listings. Those `answered` are among those `asked`."""

    asked: int
    answered: int
    waiting: int
    held: int  # not asked until an editor settles a flag or a change request
    without_address: list[Service]  # including those whose email bounced
    outlook: str  # when those waiting will be asked, as a sentence

    @property
    def total(self) -> int:
        return self.asked + self.waiting + self.held + len(self.without_address)


def get_first_checks(*, today: date) -> FirstChecks:
    running = Service.objects.subject_to_review(today)
    needs_editor = Q(flagged_on__isnull=False) | Q(pk__in=Service.objects.with_pending_change().values("pk"))
    unconfirmed = running.filter(checked_on=None)
    open_requests = ReviewRequest.objects.open()
    unreachable = [request.pk for request in open_requests.exclude(call_reason="") if _lacks_address(request)]
    without_address = _get_keys(unconfirmed.filter(review_requests__in=unreachable))

    emailed = _get_first_emailed(running)
    asked = _get_keys(emailed) - without_address
    answered = asked & _get_keys(emailed.filter(Q(checked_on__isnull=False) | needs_editor))
    held = _get_keys(unconfirmed.filter(needs_editor)) - asked - without_address

    recipients = [party for party in get_due_recipients(load_rules(), today) if party.has_unconfirmed]
    unasked = _get_keys(unconfirmed) - asked - held
    without_address |= unasked & {
        service.pk for party in recipients if not party.has_address for service in party.listings
    }
    waiting = unasked - without_address
    return FirstChecks(
        asked=len(asked),
        answered=len(answered),
        waiting=len(waiting),
        held=len(held),
        without_address=list(running.filter(pk__in=without_address).order_by("name", "pk")),
        outlook=_describe_outlook(sum(party.has_address for party in recipients), today) if waiting else "",
    )


def _get_keys(listings: ServiceQuerySet) -> set[UUID]:
    return set(listings.values_list("pk", flat=True))


def _lacks_address(request: ReviewRequest) -> bool:
    return request.call_reason == CallReason.BOUNCED or not request.addresses


def _get_first_emailed(listings: ServiceQuerySet) -> ServiceQuerySet:
    """Return those of `listings` that had never been confirmed when an email asked about them."""
    earlier = Confirmation.objects.filter(service=OuterRef(OuterRef("pk")), on__lt=OuterRef("opened_on"))
    requests = ReviewRequest.objects.filter(~Exists(earlier), listings=OuterRef("pk"), mails_sent__gt=0)
    confirmed_since = requests.filter(opened_on__lte=OuterRef("checked_on"))
    return listings.filter(Exists(confirmed_since) | (Q(checked_on=None) & Exists(requests)))


def _describe_outlook(recipients: int, today: date) -> str:
    campaign = ReviewSettings.load()
    if not campaign.is_on:
        return ""
    if not settings.CAN_SEND_EMAIL:
        return "Nobody can be asked until an administrator sets up email."
    days = sending_days(campaign)
    a_day = campaign.most_a_day or get_daily_quota(days, load_rules(), today)
    # Today's emails went out early in the morning.
    last_day = days.after(today, max(1, ceil(recipients / a_day)))
    outlook = f"The last will be asked on {format_date(last_day)}."
    if last_day > today + FORTNIGHT:
        outlook += " To ask sooner, change the daily maximum or the pauses under Review emails."
    return outlook

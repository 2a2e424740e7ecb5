"""Count fresh, due, overdue, flagged and unconfirmed listings, and forecast how many will be overdue."""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from localoffer.listings.freshness import Freshness, Rules
from localoffer.models import Confirmation, Kind, Service, ServiceTerm, Way

DAYS_LOOKED_BACK = 90
MONTHS_AHEAD = 3


@dataclass(frozen=True, slots=True)
class Forecast:
    """`overdue` listings on the day `by`, at `a_week` confirmed a week."""

    by: date
    overdue: int
    a_week: float


def forecast(held: Rules, *, today: date) -> Forecast:
    """For the first of the month three months on."""
    by = first_of_month(today, MONTHS_AHEAD)
    a_day = pace(today)
    running = Service.objects.shown_or_hidden().not_over(today).values_list("kind", "checked_on")
    days = (held.of(kind).overdue_on(on) if on else today for kind, on in running)
    return Forecast(by, overdue_by(days, a_day=a_day, today=today, by=by), a_day * 7)


def pace(today: date) -> float:
    """Listings that people confirmed a day over the last ninety; what an import says is nobody's work here."""
    since = today - timedelta(days=DAYS_LOOKED_BACK)
    recent = Confirmation.objects.filter(service__isnull=False, on__gt=since, on__lte=today).exclude(way=Way.IMPORT)
    return recent.values("service").distinct().count() / DAYS_LOOKED_BACK


def overdue_by(overdue_on: Iterable[date], *, a_day: float, today: date, by: date) -> int:
    """Those overdue by then, less those that will be confirmed before: the most overdue first, each once."""
    coming = sum(day <= by for day in overdue_on)
    return max(0, coming - int(a_day * (by - today).days))


def first_of_month(today: date, months: int) -> date:
    """The first of the month so many months after this one."""
    year, month = divmod(today.year * 12 + today.month - 1 + months, 12)
    return date(year, month + 1, 1)


NO_TOPIC = "No topic"
State = tuple[Freshness, bool]  # how far it can be relied on, and whether it is overdue


@dataclass(frozen=True, slots=True)
class Share:
    """Some listings by how far they can be relied on."""

    name: str
    counts: Counter[Freshness]
    overdue: int  # not confirmed for too long, or never; also where somebody says besides that they may be wrong

    @property
    def listings(self) -> int:
        return self.counts.total()

    @property
    def percent_overdue(self) -> int:
        """Of a hundred listings, to the nearest whole one."""
        return round(100 * self.overdue / self.listings) if self.listings else 0


@dataclass(frozen=True, slots=True)
class Standing:
    """Every running listing, and its share by topic and by kind, the most overdue first."""

    whole: Share
    topics: tuple[Share, ...]
    kinds: tuple[Share, ...]


def standing(held: Rules, *, today: date) -> Standing:
    """As the records stand now, in two queries. A listing counts under each of its topics, also the wider one."""
    running = list(
        Service.objects.shown_or_hidden()
        .not_over(today)
        .order_by()
        .only("pk", "kind", "checked_on", "flagged_on", "hidden_on")
    )
    state = {each.pk: (held.freshness(each, today=today), held.is_overdue(each, today=today)) for each in running}
    links = ServiceTerm.objects.filter(term__vocabulary__code="topic", service__in=Service.objects.shown_or_hidden())
    pairs = {
        (name, service)
        for service, *names in links.order_by().values_list("service", "term__name", "term__parent__name")
        for name in names
        if name
    }
    with_topic = {service for _, service in pairs}
    pairs |= {(NO_TOPIC, key) for key in state if key not in with_topic}
    return Standing(
        _share("All listings", state.values()),
        _shares((name, state[key]) for name, key in pairs if key in state),
        _shares((Kind(each.kind).label, state[each.pk]) for each in running),
    )


def _share(name: str, states: Collection[State]) -> Share:
    return Share(name, Counter(freshness for freshness, _ in states), sum(is_overdue for _, is_overdue in states))


def _shares(pairs: Iterable[tuple[str, State]]) -> tuple[Share, ...]:
    states: dict[str, list[State]] = {}
    for name, state in pairs:
        states.setdefault(str(name), []).append(state)
    found = [_share(name, held) for name, held in states.items()]
    return tuple(sorted(found, key=lambda share: (-share.percent_overdue, -share.overdue, share.name)))

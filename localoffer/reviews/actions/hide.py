"""Hide listings that stay overdue. Off by default, and enabled per listing type after a preview.

A listing is exempt if a council, the NHS or a school runs it, its organisation has no sector, it is the only one of
its type for a topic, or it has a change request awaiting review.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import QuerySet

from localoffer.coverage.selectors import RowCoverage, get_checklist, get_coverage_status
from localoffer.models import Kind, ReviewRule, Sector, Service, ServiceTerm, Term
from signpost.transactions import batch_transaction

NEVER_HIDDEN = {Sector.COUNCIL: "a council", Sector.NHS: "the NHS", Sector.SCHOOL: "a school"}
HIDDEN = "Hidden: nobody confirmed it for too long"
SHOWN = "Shown again: no rule hides it"


@dataclass(frozen=True, slots=True)
class Exemption:
    """An overdue listing that is not hidden, with the reason."""

    service: Service
    why: str


@dataclass(frozen=True, slots=True)
class CoverageLoss:
    """A coverage requirement whose status would get worse."""

    code: str
    plain_words: str
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class HidingPlan:
    """The listings a rule would hide or exempt, and the effect on coverage and searches."""

    hides: tuple[Service, ...]
    keeps: tuple[Exemption, ...]
    rows: tuple[CoverageLoss, ...]
    searches: tuple[str, ...]


def plan_hiding(rule: ReviewRule, *, today: date) -> HidingPlan:
    """Preview the effect of enabling `rule`, which need not be saved."""
    hides, exempt = _partition_overdue(rule, today)
    new = {service.pk: service for service in hides if service.hidden_on is None}
    return HidingPlan(hides, exempt, tuple(_find_coverage_losses(new.values())), tuple(_find_emptied_searches(new)))


def hide_overdue(*, today: date) -> int:
    """Apply the hiding rules, unhiding listings where needed. Runs daily, and returns the number newly hidden."""
    hidden = 0
    for rule in ReviewRule.objects.all():
        for service in unhide_listings(rule, today=today):
            if service.hidden_on is None:
                _set_hidden(service, today, HIDDEN)
                hidden += 1
    return hidden


def unhide_listings(rule: ReviewRule, *, today: date) -> tuple[Service, ...]:
    """Unhide listings that `rule` no longer covers. Return those it does cover, whether hidden yet or not."""
    hides = _partition_overdue(rule, today)[0] if rule.hides else ()
    for service in Service.objects.hidden().of_kind(rule.kind).exclude(pk__in=[listing.pk for listing in hides]):
        _set_hidden(service, None, SHOWN)
    return hides


@batch_transaction()
def _set_hidden(service: Service, hidden_on: date | None, reason: str) -> None:
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    locked.hidden_on = hidden_on
    locked._change_reason = reason
    locked.save()


def _partition_overdue(rule: ReviewRule, today: date) -> tuple[tuple[Service, ...], tuple[Exemption, ...]]:
    """Return (listings to hide, exemptions). The longest overdue go first, so the most recent for each topic
    remains.
    """
    listings = Service.objects.published_or_hidden().of_kind(rule.kind)
    kind = rule.kind
    topics = _get_term_names("topic", listings)
    remaining = Counter(name for names in topics.values() for name in names)
    remaining[""] = listings.count()
    overdue = listings.filter(checked_on__lt=today - timedelta(days=rule.days_to_overdue + rule.days_to_hidden))
    # These cannot be confirmed until their change request is decided.
    pending = set(Service.objects.with_pending_change().values_list("pk", flat=True))
    hides = []
    exempt = []
    for service in overdue.select_related("organization").order_by("checked_on", "pk"):
        own = {*topics.get(service.pk, ()), ""}
        only = sorted(name for name in own if remaining[name] <= 1)
        if reason := _get_owner_exemption(service):
            exempt.append(Exemption(service, reason))
        elif service.pk in pending:
            exempt.append(Exemption(service, "a change request is awaiting review"))
        elif only:
            about = f" about {only[-1]}" if only[-1] else ""
            exempt.append(Exemption(service, f"it is the only {Kind(kind).label.lower()}{about}"))
        else:
            hides.append(service)
            remaining.subtract(own)
    return tuple(hides), tuple(exempt)


def _get_owner_exemption(service: Service) -> str:
    """Return the reason why the listing's owner exempts it from hiding, or ""."""
    if service.kind == Kind.SETTING:
        return "it is a school or setting"
    sector = service.organization.sector if service.organization else ""
    if not sector:
        return "its organisation has no sector"
    return f"{NEVER_HIDDEN[Sector(sector)]} runs it" if sector in NEVER_HIDDEN else ""


def _find_coverage_losses(hides: Collection[Service]) -> Iterator[CoverageLoss]:
    """Yield the coverage requirements whose status would get worse without `hides`."""
    fewer = Counter(code for service in hides for code in dict.fromkeys(service.statutory))
    for line in get_checklist(with_listings=False).lines if fewer else ():
        after = _get_status_without(line, fewer[line.row.code])
        if after != line.standing:
            yield CoverageLoss(line.row.code, line.row.plain_words, line.standing.value, after)


def _get_status_without(line: RowCoverage, fewer: int) -> str:
    return get_coverage_status(
        listings=line.listing_count - fewer,
        guides=len(line.guides),
        listings_needed=line.row.listings_needed,
        guides_needed=line.row.guides_needed,
    ).value


def _find_emptied_searches(hidden: Collection[object]) -> Iterator[str]:
    """Yield the topics and needs that would have no listings left."""
    for vocabulary in ("topic", "need"):
        names = _get_term_names(vocabulary, Service.objects.published())
        before = Counter(name for term_names in names.values() for name in term_names)
        after = Counter(name for key, term_names in names.items() if key not in hidden for name in term_names)
        yield from sorted(name for name in before if not after[name])


def _get_term_names(vocabulary: str, services: QuerySet[Service]) -> dict[object, set[str]]:
    """Map each listing ID to the names of its terms and their ancestors."""
    names: dict[object, set[str]] = defaultdict(set)
    links = ServiceTerm.objects.filter(term__vocabulary__code=vocabulary, service__in=services)
    lineage = {term.pk: [part.public_name for part in _with_ancestors(term)] for term in _vocabulary(vocabulary)}
    for service, term in links.order_by().values_list("service", "term"):
        names[service].update(lineage[term])
    return names


def _vocabulary(code: str) -> Iterable[Term]:
    return Term.objects.of(code).select_related("parent__parent")


def _with_ancestors(term: Term) -> Iterator[Term]:
    current: Term | None = term
    while current is not None:
        yield current
        current = current.parent

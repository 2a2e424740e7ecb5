"""How up to date a listing is, from the council's review rules, its last confirmation and any reports of a problem.

This only labels a listing. Hiding overdue listings is a separate rule, off by default: see `reviews.actions.hide`."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from django.db.models import Q

from localoffer.models import Kind, ReviewRule, Service
from search.lib.request_cache import once_an_answer


class Freshness(StrEnum):
    NEVER = "never"  # no person has confirmed it yet
    FRESH = "fresh"
    DUE = "due"
    OVERDUE = "overdue"
    FLAGGED = "flagged"  # somebody says that it may be wrong


@dataclass(frozen=True, slots=True)
class Rule:
    """For how many days a word holds."""

    days_to_due: int = 183
    days_to_overdue: int = 365

    def due_on(self, confirmed_on: date) -> date:
        """The first day on which it is due."""
        return confirmed_on + timedelta(days=self.days_to_due + 1)

    def overdue_on(self, confirmed_on: date) -> date:
        """The first day on which it is overdue."""
        return confirmed_on + timedelta(days=self.days_to_overdue + 1)


def freshness(confirmed_on: date | None, *, today: date, rule: Rule, is_flagged: bool = False) -> Freshness:
    """Flagged before all else; fresh up to the rule's days until due, due up to its days until overdue.

    A day still to come counts as fresh: a clock may be wrong, and nothing is hidden by it."""
    if is_flagged:
        return Freshness.FLAGGED
    if confirmed_on is None:
        return Freshness.NEVER
    days = (today - confirmed_on).days
    if days <= rule.days_to_due:
        return Freshness.FRESH
    return Freshness.DUE if days <= rule.days_to_overdue else Freshness.OVERDUE


USUAL = Rule()


@dataclass(frozen=True, slots=True)
class Rules:
    """For how long a word holds, for each kind of listing; a kind without a rule has the usual one."""

    by_kind: Mapping[str, Rule]

    def of(self, kind: str) -> Rule:
        return self.by_kind.get(kind, USUAL)

    def freshness(self, service: Service, *, today: date) -> Freshness:
        """How far the details of `service` can be relied on."""
        is_flagged = service.flagged_on is not None
        return freshness(service.checked_on, today=today, rule=self.of(service.kind), is_flagged=is_flagged)

    def is_overdue(self, service: Service, *, today: date) -> bool:
        """Whether nobody confirmed it for too long, or ever. That somebody says that it may be wrong changes nothing."""
        found = freshness(service.checked_on, today=today, rule=self.of(service.kind))
        return found in (Freshness.OVERDUE, Freshness.NEVER)

    def due(self, today: date) -> Q:
        """Listings confirmed too long ago not to ask again, also those that are overdue."""
        return self._older({kind: self.of(kind).days_to_due for kind in Kind.values}, today)

    def overdue(self, today: date) -> Q:
        return self._older({kind: self.of(kind).days_to_overdue for kind in Kind.values}, today)

    def _older(self, days: Mapping[str, int], today: date) -> Q:
        found = Q()
        for kind, most in days.items():
            found |= Q(kind=kind, checked_on__lt=today - timedelta(days=most))
        return found


@once_an_answer
def rules() -> Rules:
    """As they stand now, in one query."""
    held = ReviewRule.objects.values_list("kind", "days_to_due", "days_to_overdue")
    return Rules({kind: Rule(due, overdue) for kind, due, overdue in held})

"""Calculate a listing's freshness from the council's review rules, its last confirmation and any reports of a problem.

This only labels a listing. Hiding overdue listings is a separate rule, off by default: see `reviews.actions.hide`."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from django.db.models import Q

from localoffer.models import Kind, ReviewRule, Service
from signpost.caching.lookups import cache_until_changed


class Freshness(StrEnum):
    NEVER = "never"  # no person has confirmed it yet
    FRESH = "fresh"
    DUE = "due"
    OVERDUE = "overdue"
    FLAGGED = "flagged"  # reported as possibly wrong


@dataclass(frozen=True, slots=True)
class Rule:
    """The number of days before a confirmation is due and overdue."""

    days_to_due: int = 183
    days_to_overdue: int = 365

    def due_on(self, confirmed_on: date) -> date:
        """Return the first day on which a check is due."""
        return confirmed_on + timedelta(days=self.days_to_due + 1)

    def overdue_on(self, confirmed_on: date) -> date:
        """Return the first day on which a check is overdue."""
        return confirmed_on + timedelta(days=self.days_to_overdue + 1)


def freshness(confirmed_on: date | None, *, today: date, rule: Rule, is_flagged: bool = False) -> Freshness:
    """Return the freshness status. A flag takes priority.

    A future confirmation date counts as fresh, so that a wrong clock hides nothing.
    """
    if is_flagged:
        return Freshness.FLAGGED
    if confirmed_on is None:
        return Freshness.NEVER
    days = (today - confirmed_on).days
    if days <= rule.days_to_due:
        return Freshness.FRESH
    return Freshness.DUE if days <= rule.days_to_overdue else Freshness.OVERDUE


DEFAULT_RULE = Rule()


@dataclass(frozen=True, slots=True)
class Rules:
    """Review rules by listing type, falling back to the default rule."""

    by_kind: Mapping[str, Rule]

    def of(self, kind: str) -> Rule:
        return self.by_kind.get(kind, DEFAULT_RULE)

    def freshness(self, service: Service, *, today: date) -> Freshness:
        is_flagged = service.flagged_on is not None
        return freshness(service.checked_on, today=today, rule=self.of(service.kind), is_flagged=is_flagged)

    def is_overdue(self, service: Service, *, today: date) -> bool:
        """Return whether the listing is overdue or has never been confirmed, ignoring flags."""
        status = freshness(service.checked_on, today=today, rule=self.of(service.kind))
        return status in (Freshness.OVERDUE, Freshness.NEVER)

    def due(self, today: date) -> Q:
        """Match listings that are due or overdue for a check."""
        return self._older({kind: self.of(kind).days_to_due for kind in Kind.values}, today)

    def overdue(self, today: date) -> Q:
        return self._older({kind: self.of(kind).days_to_overdue for kind in Kind.values}, today)

    def _older(self, days: Mapping[str, int], today: date) -> Q:
        condition = Q()
        for kind, max_days in days.items():
            condition |= Q(kind=kind, checked_on__lt=today - timedelta(days=max_days))
        return condition


@cache_until_changed
def load_rules() -> Rules:
    rows = ReviewRule.objects.values_list("kind", "days_to_due", "days_to_overdue")
    return Rules({kind: Rule(due, overdue) for kind, due, overdue in rows})

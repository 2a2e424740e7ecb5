"""Adapters for the earlier names of the decision queries and the table of transitions."""

from django.db.models import F

from governance.management.state_events import Event
from governance.models.decisions.decision import DecisionQuerySet


def with_fate(self: DecisionQuerySet) -> DecisionQuerySet:
    """Annotate the later status under its old name too, so that a query can filter on `fate`."""
    return self.with_later_status().annotate(fate=F("later_status"))


class Transition(Event):
    """An event whose first argument is called `number`."""

    def __init__(self, number: str, happens: str, owner: str, writes: str, asks: str, evidence: str) -> None:
        super().__init__(number, happens, owner, writes, asks, evidence)

"""Choose the cancelled dates that a result card warns of."""

import json
from collections.abc import Iterable, Sequence
from datetime import date, timedelta

from localoffer.schedules.timetable import Cancellation
from search.query import Hit, SearchRequest

_SOON = timedelta(weeks=3)
_DAYS_SHOWN = 2


def describe_imminent_closures(cancellations: Iterable[Cancellation], today: date) -> str:
    return _join([str(cancellation) for cancellation in cancellations if cancellation.day <= today + _SOON])


def serialize_closures(cancellations: Sequence[Cancellation]) -> str:
    """Return the card's "closures" field, which the index stores as text."""
    if not cancellations:
        return ""
    return json.dumps([(cancellation.day.isoformat(), str(cancellation)) for cancellation in cancellations])


def with_requested_closures(hit: Hit, request: SearchRequest) -> Hit:
    """If the search names dates, warn of the closures on those dates instead of the imminent ones."""
    periods = [period for condition in (*request.preferences, *request.demands) for period in condition.dates]
    if not (periods and hit.card.get("closures")):
        return hit
    labels = []
    for day, label in json.loads(hit.card["closures"]):
        if any(first <= date.fromisoformat(day) <= last for first, last in periods):
            labels.append(label)
    return hit._replace(card={**hit.card, "not_on": _join(labels)})


def _join(labels: Sequence[str]) -> str:
    text = "; ".join(labels[:_DAYS_SHOWN])
    if len(labels) > _DAYS_SHOWN:
        text += " and other days"
    return text

"""Find the unconfirmed decisions whose attendance has changed since they were recorded."""

from collections.abc import Sequence
from datetime import time
from typing import Any, NamedTuple

from governance.models import AgendaItem, Decision, Interest, Membership
from governance.rules import attendance, quorum


class Headcount(NamedTuple):
    """The memberships that count for an item and its quorum, as a decision stores them."""

    counted: list[int]
    quorum: dict[str, Any]


def take_headcount(item: AgendaItem) -> Headcount:
    counted = [membership.pk for membership in attendance.entitled_members(item)]
    return Headcount(counted, quorum.for_item(item).as_json())


def describe(decision: Decision) -> str:
    """Say what has changed, or return "" if the same people, not just the same number, still count as present."""
    item = _get_counted_item(decision)
    if item and (difference := _compare(decision, take_headcount(item))):
        return f"Attendance has changed since this decision was recorded. {difference}"
    return ""


def list_outdated(decisions: Sequence[Decision]) -> list[Decision]:
    """Return those of one meeting's decisions that no longer match its attendance."""
    interests = Interest.objects.filter(agenda_item__in=[decision.agenda_item_id for decision in decisions])
    with_interests = set(interests.values_list("agenda_item", flat=True))
    # Items with the same time and no interests share a headcount.
    headcounts: dict[AgendaItem | time | None, Headcount] = {}
    outdated = []
    for decision in decisions:
        item = _get_counted_item(decision)
        if item is None:
            continue
        key = item if item.pk in with_interests else item.taken_at
        if key not in headcounts:
            headcounts[key] = take_headcount(item)
        if _compare(decision, headcounts[key]):
            outdated.append(decision)
    return outdated


def _get_counted_item(decision: Decision) -> AgendaItem | None:
    """Return the decision's item, unless a confirmation has fixed its attendance."""
    if decision.is_settled or decision.is_direct_correction:
        return None
    return decision.agenda_item


def _compare(decision: Decision, now: Headcount) -> str:
    # Older decisions store only the totals.
    if decision.counted is not None and set(decision.counted) != set(now.counted):
        return _describe_attendee_changes(decision.counted, now.counted)
    return _describe_quorum_changes(decision.quorum, now.quorum)


def _describe_attendee_changes(then: list[int], now: list[int]) -> str:
    names = {
        membership.pk: membership.person.name
        for membership in Membership.objects.filter(pk__in=[*then, *now]).select_related("person")
    }
    removed = sorted(names[pk] for pk in set(then) - set(now) if pk in names)
    added = sorted(names[pk] for pk in set(now) - set(then) if pk in names)
    messages = []
    if removed:
        messages.append(f"No longer counted as present: {', '.join(removed)}.")
    if added:
        messages.append(f"Now counted as present: {', '.join(added)}.")
    return " ".join(messages)


def _describe_quorum_changes(then: dict[str, Any], now: dict[str, Any]) -> str:
    labels = {
        "present": "Members present",
        "members": "Voting members",
        "required": "Quorum",
        "met": "Quorate",
    }
    differing = [
        f"{label}: was {_format_figure(then.get(name))}, now {_format_figure(now[name])}"
        for name, label in labels.items()
        if now[name] != then.get(name)
    ]
    return f"{'; '.join(differing)}." if differing else ""


def _format_figure(value: int | bool | None) -> str:
    if value is None:
        return "not known"
    if isinstance(value, bool):
        return "yes" if value else "no"
    return str(value)

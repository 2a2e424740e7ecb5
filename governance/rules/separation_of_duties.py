"""Separation of duties.

Authors, recorders, confirmers, condition owners and those who discharge conditions must be different people. Two
other officers can grant a permanent exception for one item.
"""

from governance.models import AgendaItem, Condition, Decision, Interest, Override, Person, Pin, PinAuthor
from signpost.errors import ErrorDetail


def is_overridden(person: Person, *, duty: Override.Duty, item: AgendaItem | None) -> bool:
    """Return whether `person` has an approved exception for this duty on the item."""
    return item is not None and Override.objects.filter(agenda_item=item, person=person, duty=duty).exists()


def validate_not_author(person: Person, *, duty: Override.Duty, pin: Pin | None, item: AgendaItem | None) -> list[str]:
    """Prevent an author from acting on a decision about their own text."""
    if pin is None or is_overridden(person, duty=duty, item=item):
        return []
    if not PinAuthor.objects.filter(pin=pin, person=person).exists():
        return []
    return [
        ErrorDetail(
            f"You helped to write this document, so someone else must {duty.label} on it.", code="author_conflict"
        )
    ]


def validate_no_interest(person: Person, *, duty: Override.Duty, item: AgendaItem | None) -> list[str]:
    """Prevent someone with a declared interest from acting on the item. This cannot be overridden."""
    if item is None or not Interest.objects.current().filter(agenda_item=item, membership__person=person).exists():
        return []
    return [
        ErrorDetail(
            f"You declared an interest in this item, so someone else must {duty.label} on it.", code="interest_conflict"
        )
    ]


def validate_not_owner(person: Person, *, condition: Condition, verb: str) -> list[str]:
    """Prevent a condition's owner from stating, recording or confirming that it is met."""
    item = condition.decision.agenda_item
    if condition.owner_id != person.pk or is_overridden(person, duty=Override.Duty.DISCHARGE, item=item):
        return []
    return [
        ErrorDetail(f"{person} owns this condition, so someone else must {verb} that it is met.", code="owner_conflict")
    ]


def validate_discharge_confirmer(person: Person, decision: Decision) -> list[str]:
    """Prevent a condition's owner from confirming its discharge between meetings.

    At a meeting the body discharges the condition, so it does not matter who signs the minutes.
    """
    condition = Condition.objects.filter(discharge=decision).first()
    if condition is None or decision.agenda_item_id:
        return []
    return validate_not_owner(person, condition=condition, verb="confirm")


def validate_duty(person: Person, *, duty: Override.Duty, pin: Pin | None, item: AgendaItem | None) -> list[str]:
    """Return errors if `person` is an author of the text or has an interest in the item."""
    return validate_not_author(person, duty=duty, pin=pin, item=item) + validate_no_interest(
        person, duty=duty, item=item
    )

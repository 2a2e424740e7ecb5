"""Separation of duties, by person: who wrote any of a text, who records, who confirms, who owns a condition
and who discharges it are not the same. Two other officers may say otherwise, for one item and for good."""

from governance.models import AgendaItem, Condition, Decision, Interest, Override, Person, Pin, PinAuthor
from signpost.errors import ErrorDetail


def is_overridden(person: Person, *, duty: Override.Duty, item: AgendaItem | None) -> bool:
    """Whether two officers let `person` do that duty on the item in spite of another they had."""
    return item is not None and Override.objects.filter(agenda_item=item, person=person, duty=duty).exists()


def refusals_of_author(person: Person, *, duty: Override.Duty, pin: Pin | None, item: AgendaItem | None) -> list[str]:
    """Authors do not act on what a body says of their text."""
    if pin is None or is_overridden(person, duty=duty, item=item):
        return []
    if not PinAuthor.objects.filter(pin=pin, person=person).exists():
        return []
    return [
        ErrorDetail(
            f"You helped to write this document, so someone else must {duty.label} on it.", code="author_conflict"
        )
    ]


def refusals_of_interest(person: Person, *, duty: Override.Duty, item: AgendaItem | None) -> list[str]:
    """Nor does who has an interest; this nobody can override."""
    if item is None or not Interest.objects.standing().filter(agenda_item=item, membership__person=person).exists():
        return []
    return [
        ErrorDetail(
            f"You declared an interest in this item, so someone else must {duty.label} on it.", code="interest_conflict"
        )
    ]


def refusals_of_owner(person: Person, *, condition: Condition, verb: str) -> list[str]:
    """Who had to see to a condition does not say, record or confirm that it is met."""
    item = condition.decision.agenda_item
    if condition.owner_id != person.pk or is_overridden(person, duty=Override.Duty.DISCHARGE, item=item):
        return []
    return [
        ErrorDetail(f"{person} owns this condition, so someone else must {verb} that it is met.", code="owner_conflict")
    ]


def refusals_to_confirm_own(person: Person, decision: Decision) -> list[str]:
    """The same of a decision between meetings. At a meeting it is the body that finds a condition met, whoever signs its
    minutes."""
    condition = Condition.objects.filter(discharge=decision).first()
    if condition is None or decision.agenda_item_id:
        return []
    return refusals_of_owner(person, condition=condition, verb="confirm")


def refusals(person: Person, *, duty: Override.Duty, pin: Pin | None, item: AgendaItem | None) -> list[str]:
    """Why `person` may not do that duty on the text and the item."""
    return refusals_of_author(person, duty=duty, pin=pin, item=item) + refusals_of_interest(
        person, duty=duty, item=item
    )

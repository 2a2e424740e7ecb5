"""Find the decisions that a chair confirms together, and the queries and links that go with them."""

from collections.abc import Iterable, Sequence
from datetime import date
from functools import cached_property

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.decisions import mandates
from governance.models import (
    CLOSED,
    AgendaItem,
    Body,
    ConfirmationLink,
    Decision,
    DecisionQuery,
    Interest,
    Meeting,
    Override,
    Person,
    PinAuthor,
    Post,
    Terms,
)
from governance.rules import effective_dates, separation_of_duties, terms_of_reference
from governance.states import MeetingState


def get_url(decision: Decision) -> str:
    return reverse("governance_admin:decision-confirm", args=[decision.pk])


def get_method(decision: Decision) -> Terms.Confirming:
    return terms_of_reference.confirmation_method(decision.body, effective_dates.day_of(decision))


def describe_occasion(decision: Decision) -> str:
    """Name the decision's meeting or, if it was taken between meetings, its body."""
    return str(decision.agenda_item.meeting) if decision.agenda_item else decision.body_name


def get_entries(decision: Decision) -> QuerySet[Decision]:
    """Return every entry recorded for the decision's meeting. Between meetings, return it and its replacements."""
    if decision.agenda_item:
        return Decision.records.filter(agenda_item__meeting=decision.agenda_item.meeting_id)
    ids = [decision.pk]
    while replacement := Decision.records.filter(replaces=ids[-1]).first():
        ids.append(replacement.pk)
    return Decision.records.filter(pk__in=ids)


def list_current(decision: Decision) -> list[Decision]:
    """Return the latest entry for each item of the decision's meeting, in agenda order."""
    entries = get_entries(decision).select_related("agenda_item__meeting", "confirmation")
    latest = {entry.agenda_item_id: entry for entry in entries.order_by("agenda_item__number", "pk")}
    body = Body.objects.get(pk=decision.body_id)
    body.load_terms()
    for entry in latest.values():
        entry.body = body
        if entry.agenda_item:
            entry.agenda_item.meeting.body = body
    return list(latest.values())


def get_waiting() -> QuerySet[Decision]:
    """Return the unconfirmed decisions that are not with the clerk for a query or a public summary, in agenda order."""
    queried = DecisionQuery.objects.filter(replied_at=None).values("decision")
    waiting = Decision.records.unconfirmed().exclude(pk__in=queried)
    waiting = waiting.exclude(agenda_item__access__in=CLOSED, public_wording="")
    return waiting.select_related("body", "agenda_item__meeting", "confirmation").order_by("agenda_item__number", "pk")


def list_waiting_for(person: Person, decision: Decision) -> list[Decision]:
    """Return the waiting decisions of the same meeting as `decision`, except those in which `person` has a conflict."""
    waiting = get_waiting().filter(pk__in=get_entries(decision))
    return [candidate for candidate in waiting if not has_conflict(person, candidate)]


def group_by_meeting(decisions: Iterable[Decision]) -> list[list[Decision]]:
    """Group the decisions. One that was taken between meetings is a group of its own."""
    groups: dict[Meeting | Decision, list[Decision]] = {}
    for decision in decisions:
        key = decision.agenda_item.meeting if decision.agenda_item else decision
        groups.setdefault(key, []).append(decision)
    return list(groups.values())


def count_unrecorded(item: AgendaItem | None) -> int:
    """Count the items that may still get a decision at the same meeting as `item`."""
    return len(list_unrecorded(item.meeting)) if item else 0


def list_unrecorded(meeting: Meeting) -> list[AgendaItem]:
    """Return the items that may still get a decision. Many have only a title, so all but standing items count."""
    if meeting.state in (MeetingState.ADJOURNED, MeetingState.INQUORATE):
        return []
    undecided = meeting.agenda.filter(decisions=None).exclude(purpose=AgendaItem.Purpose.STANDING)
    items = undecided.select_related("submission", "work_item").order_by("number")
    return [item for item in items if not item.is_withdrawn]


def lacks_public_summary(decision: Decision) -> bool:
    """Return whether the decision needs a public summary, because its item was made private after it was recorded."""
    item = decision.agenda_item
    return item is not None and item.access in CLOSED and not decision.public_wording.strip()


def is_confirmer(person: Person, decision: Decision) -> bool:
    return person == decision.decided_by or mandates.is_chair(person, decision.body, timezone.localdate())


def has_conflict(person: Person, decision: Decision) -> bool:
    errors = separation_of_duties.validate_discharge_confirmer(person, decision)
    errors += separation_of_duties.validate_duty(
        person, duty=Override.Duty.CONFIRM, pin=decision.pin, item=decision.agenda_item
    )
    return bool(errors)


class Confirmers:
    """Finds who can confirm the decisions of one meeting, or one taken between meetings, with cached lookups."""

    def __init__(self, decisions: Sequence[Decision]) -> None:
        self._decisions = decisions

    def find_recipients(self, decision: Decision) -> set[Person]:
        """Return the people to email. A meeting's first link, and a signed sheet, are for the clerk to arrange."""
        if self._methods[effective_dates.day_of(decision)] == Terms.Confirming.CHAIR:
            return self.find(decision)
        return self.find_link_holders(decision)

    def find(self, decision: Decision) -> set[Person]:
        """Return the chair, or the vice-chair if the chair cannot act, and anyone who decided between meetings."""
        people = self._exclude_conflicts(self._chairs, decision) or self._exclude_conflicts(self._vice_chairs, decision)
        if decision.decided_by:
            people |= self._exclude_conflicts([decision.decided_by], decision)
        return people

    def find_link_holders(self, decision: Decision) -> set[Person]:
        """Return the people who have a link to the decision and can confirm it."""
        return self._exclude_conflicts(self._link_holders, decision)

    def _exclude_conflicts(self, people: Iterable[Person], decision: Decision) -> set[Person]:
        return {person for person in people if not self.has_conflict(person, decision)}

    def has_conflict(self, person: Person, decision: Decision) -> bool:
        # At a meeting, only an author or someone who declared an interest can have a conflict.
        if decision.agenda_item_id:
            is_author = (decision.pin_id, person.pk) in self._authors
            has_interest = (decision.agenda_item_id, person.pk) in self._interests
            if not (is_author or has_interest):
                return False
        return has_conflict(person, decision)

    @cached_property
    def _methods(self) -> dict[date, Terms.Confirming]:
        by_day = {effective_dates.day_of(decision): decision for decision in self._decisions}
        return {day: get_method(decision) for day, decision in by_day.items()}

    @cached_property
    def _authors(self) -> set[tuple[int | None, int]]:
        authors = PinAuthor.objects.filter(pin__in=[decision.pin_id for decision in self._decisions])
        return set(authors.values_list("pin", "person"))

    @cached_property
    def _interests(self) -> set[tuple[int, int]]:
        interests = Interest.objects.filter(agenda_item__in=[decision.agenda_item_id for decision in self._decisions])
        return set(interests.values_list("agenda_item", "membership__person"))

    @cached_property
    def _chairs(self) -> QuerySet[Person]:
        return permissions.holders(post=Post.CHAIR, body=self._decisions[0].body, on=timezone.localdate())

    @cached_property
    def _vice_chairs(self) -> QuerySet[Person]:
        return permissions.holders(post=Post.VICE_CHAIR, body=self._decisions[0].body, on=timezone.localdate())

    @cached_property
    def _link_holders(self) -> set[Person]:
        first = self._decisions[0]
        return {link.person for link in get_live_links(first) if is_confirmer(link.person, first)}


def get_open_queries() -> QuerySet[DecisionQuery]:
    return DecisionQuery.objects.filter(replied_at=None, decision__in=Decision.records.unconfirmed())


def get_live_links(decision: Decision) -> QuerySet[ConfirmationLink]:
    """Return the unused, unexpired links that open this decision."""
    live = ConfirmationLink.objects.filter(used_at=None, expires_at__gt=timezone.now())
    if decision.agenda_item:
        return live.filter(decision__in=get_entries(decision))
    versions = [decision]
    while earlier := versions[-1].replaces:
        versions.append(earlier)
    return live.filter(decision__in=versions)

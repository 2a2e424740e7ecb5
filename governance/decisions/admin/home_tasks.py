"""Tasks about rescissions, and exceptions to the separation of duties."""

from collections.abc import Iterator

from django.utils import timezone

from governance.decisions.actions import duty_overrides
from governance.decisions.selectors import get_outdated_rescissions
from governance.models import Body, Person
from governance.ui.home_tasks import Officer, Task


def get_tasks(officer: Officer) -> Iterator[Task]:
    yield from override_tasks(officer.person)
    if officer.clerked:
        yield from rescission_tasks(officer.clerked)


def override_tasks(person: Person) -> Iterator[Task]:
    """Find override requests that need a second officer's approval."""
    for proposal in duty_overrides.proposals_awaiting(person):
        item = proposal.agenda_item
        day = timezone.localdate(proposal.expires_at)
        title = "Review a separation of duties exception"
        context = f"{item.title}, {item.meeting}"
        yield Task(day, title, "Review request", item, context=context, is_deadline=True)


def rescission_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Find unconfirmed rescissions whose target decision has since been corrected."""
    rescissions = get_outdated_rescissions().filter(body__in=bodies)
    for decision in rescissions:
        title = "Correct the rescission"
        context = f"The decision that it rescinds was corrected: {decision.title}"
        yield Task(timezone.localdate(decision.recorded_at), title, "Open decision", decision, context=context)

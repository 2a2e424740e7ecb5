"""Tasks about editions, which are the next steps that wait for a person."""

from collections.abc import Iterator

from django.db.models import Q

from governance.models import Condition, Edition, TextCorrection
from governance.overview.editions.admin.facts import load_facts
from governance.overview.next_steps.editions import get_steps_by_edition
from governance.states import ConditionState, EditionState
from governance.ui.home_tasks import Officer, Task

_LIVE = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED, EditionState.IN_FORCE)


def get_tasks(officer: Officer) -> Iterator[Task]:
    all_facts = load_facts(Edition.objects.filter(_may_wait_for(officer)))
    steps = get_steps_by_edition(all_facts, officer.on, officer=officer)
    own_ids = [pk for pk in steps if any(step.is_task_for(officer.person) for step in steps[pk])]
    # The facts are unredacted, so the editions are loaded again for this reader.
    for edition in Edition.objects.filter(pk__in=own_ids).order_by("pk"):
        # Several conditions can share one job, such as changing the text.
        seen = set()
        for step in steps[edition.pk]:
            if step.is_task_for(officer.person) and step.url not in seen:
                seen.add(step.url)
                day = step.due_on or step.since or officer.on
                context = f"{edition} ({step.note})" if step.note else str(edition)
                yield Task(day, step.title, step.button, edition, step.url, context, bool(step.due_on), step.group)


def _may_wait_for(officer: Officer) -> Q:
    """Return a filter that rules out the editions whose steps cannot be the officer's."""
    is_led = Q(state__in=_LIVE, document__overseen_by__in=officer.led)
    corrected = TextCorrection.objects.filter(state__in=TextCorrection.OPEN).values("pin__edition")
    at_board = Q(state=EditionState.IN_GOVERNANCE)
    if not officer.clerked:  # Anyone else can only be asked to check the changes that a condition requires.
        conditions = Condition.objects.filter(state=ConditionState.OPEN, suspensive=True)
        at_board &= Q(pk__in=conditions.values("decision__submission__passage__edition"))
    return is_led | Q(pk__in=corrected) | at_board

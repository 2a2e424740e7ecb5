"""Tasks about editions, which are the next steps that wait for a person."""

from collections.abc import Iterator
from datetime import date

from django.db.models import Q

from governance.models import Condition, Edition, Person, TextCorrection
from governance.models.hiding.reader import unredacted
from governance.overview.editions.admin.facts import load_facts
from governance.overview.next_steps.edition_step import EditionStep
from governance.overview.next_steps.editions import get_steps_by_edition
from governance.states import ConditionState, EditionState
from governance.ui.home_tasks import Officer, Task
from signpost.caching.lookups import cache_until_changed

_LIVE = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED, EditionState.IN_FORCE)


def get_tasks(officer: Officer) -> Iterator[Task]:
    steps = _load_own_steps(officer.person.pk, officer.on)
    # The steps come from unredacted rows, so the editions are loaded again for this reader.
    for edition in Edition.objects.filter(pk__in=steps).order_by("pk"):
        # Several conditions can share one job, such as changing the text.
        seen = set()
        for step in steps[edition.pk]:
            if step.url not in seen:
                seen.add(step.url)
                day = step.due_on or step.since or officer.on
                context = f"{edition} ({step.note})" if step.note else str(edition)
                yield Task(day, step.title, step.button, edition, step.url, context, bool(step.due_on), step.group)


@cache_until_changed
@unredacted()
def _load_own_steps(person_id: int, on: date) -> dict[int, list[EditionStep]]:
    """Map the ID of each edition that waits for the person to the steps that are their tasks."""
    officer = Officer(Person.objects.get(pk=person_id), on)
    all_facts = load_facts(Edition.objects.filter(_may_wait_for(officer)))
    own_steps = {}
    for edition_id, steps in get_steps_by_edition(all_facts, on, officer=officer).items():
        if tasks := [step for step in steps if step.is_task_for(officer.person)]:
            own_steps[edition_id] = tasks
    return own_steps


def _may_wait_for(officer: Officer) -> Q:
    """Return a filter that rules out the editions whose steps cannot be the officer's."""
    is_led = Q(state__in=_LIVE, document__overseen_by__in=officer.led)
    corrected = TextCorrection.objects.filter(state__in=TextCorrection.OPEN).values("pin__edition")
    at_board = Q(state=EditionState.IN_GOVERNANCE)
    if not officer.clerked:  # Anyone else can only be asked to check the changes that a condition requires.
        conditions = Condition.objects.filter(state=ConditionState.OPEN, suspensive=True)
        at_board &= Q(pk__in=conditions.values("decision__submission__passage__edition"))
    return is_led | Q(pk__in=corrected) | at_board

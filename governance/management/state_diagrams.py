"""Generate the manual's Mermaid state diagrams and transition table from `states.py`."""

from collections.abc import Mapping, Sequence, Set
from typing import TypeVar

from django.db.models import TextChoices

from governance import states
from governance.management import state_events

State = TypeVar("State", bound=TextChoices)


def render_diagrams() -> dict[str, str]:
    """Return the state diagrams, keyed by heading."""
    return {
        "An edition": render_diagram(
            states.EDITION_TRANSITIONS,
            state_events.EDITION_OWNERS,
            may_end={states.EditionState.SUPERSEDED, states.EditionState.WITHDRAWN, states.EditionState.REJECTED},
            arrows=state_events.EDITION_ARROWS,
        ),
        "A submission": render_diagram(
            states.SUBMISSION_TRANSITIONS,
            state_events.SUBMISSION_OWNERS,
            may_end={states.SubmissionState.DECIDED},
            arrows=state_events.SUBMISSION_ARROWS,
        ),
        "A meeting": render_diagram(
            states.MEETING_TRANSITIONS,
            state_events.MEETING_OWNERS,
            begins=states.MEETING_BEGINNINGS,
            may_end={states.MeetingState.HELD, states.MeetingState.REPORTED},
            arrows=state_events.MEETING_ARROWS,
        ),
        "An agenda item": render_diagram(states.ITEM_TRANSITIONS, state_events.ITEM_OWNERS),
        "A condition": render_diagram(
            states.CONDITION_TRANSITIONS, state_events.CONDITION_OWNERS, may_end={states.ConditionState.MET}
        ),
        "A call-in": render_diagram(states.CALL_IN_TRANSITIONS, state_events.CALL_IN_OWNERS),
    }


def render_table() -> str:
    """Return the transitions as a Markdown table."""
    rows = ["| Step | Event | Actor | Function | Validator | Recorded |", "|---|---|---|---|---|---|"]
    for event in state_events.TRANSITIONS:
        validator = f"`{event.asks}`" if event.asks else "-"
        cells = [event.step, event.happens, event.owner, f"`{event.writes}`", validator, event.evidence]
        rows.append(f"| {' | '.join(cells)} |")
    return "\n".join(rows)


def render_diagram(
    transitions: Mapping[State, Set[State]],
    owners: Mapping[State, str],
    *,
    begins: Sequence[State] = (),
    may_end: Set[State] = frozenset(),
    arrows: Mapping[tuple[State, State], str] | None = None,
) -> str:
    """Return one diagram, with each arrow labelled by the owner of its target state.

    `arrows` gives a (from, to) pair its own label, and adds it if `transitions` lacks it.
    The diagram starts at `begins` (by default the first state) and ends at the final states and those in `may_end`.
    """
    labels = {(state, target): owners[target] for state, following in transitions.items() for target in following}
    labels.update(arrows or {})
    order = list(transitions)
    lines = ["stateDiagram-v2", *(f"    [*] --> {state.value}" for state in begins or order[:1])]
    for state, following in transitions.items():
        for target in order:
            if (state, target) in labels:
                lines.append(f"    {state.value} --> {target.value}: {labels[state, target]}")
        if not following or state in may_end:
            lines.append(f"    {state.value} --> [*]")
    return "\n".join(lines)

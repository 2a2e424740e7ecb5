"""Generate the manual's Mermaid state diagrams from `governance/states.py`."""

from collections.abc import Mapping, Sequence, Set
from typing import TypeVar

from django.db.models import TextChoices

from governance import states
from governance.states import CallInState, ConditionState, EditionState, ItemState, MeetingState, SubmissionState

State = TypeVar("State", bound=TextChoices)

# `*_OWNERS` gives the usual cause of each state. `*_ARROWS` labels the (from, to) changes that have another cause.
EDITION_OWNERS: dict[EditionState, str] = {
    EditionState.DRAFTING: ("the lead officer returns it to draft, or a body refers it back or rescinds its decision"),
    EditionState.IN_GOVERNANCE: "the lead officer submits it",
    EditionState.ADOPTED: "the last body's approval is confirmed, and any condition that must come first is met",
    EditionState.IN_FORCE: "its effective date arrives",
    EditionState.SUPERSEDED: "a later edition comes into force",
    EditionState.LAPSED: "the body rescinds its decision with no successor",
    EditionState.WITHDRAWN: "the lead officer withdraws it, or the body or its chair does once it is on an agenda",
    EditionState.REJECTED: "the body's rejection is confirmed",
    EditionState.DISCARDED: "the lead officer discards a draft that was never submitted or shared",
}

EDITION_ARROWS: dict[tuple[EditionState, EditionState], str] = {
    (EditionState.DRAFTING, EditionState.IN_GOVERNANCE): "the lead officer submits it, or a referral back is corrected",
    (EditionState.DRAFTING, EditionState.WITHDRAWN): "the lead officer withdraws it",
    (EditionState.ADOPTED, EditionState.DRAFTING): "a body rescinds its approval",
    (EditionState.ADOPTED, EditionState.IN_GOVERNANCE): "a call-in refers it back, or an approval is corrected",
    (EditionState.IN_FORCE, EditionState.ADOPTED): "a timely call-in is recorded late, or an approval is corrected",
    # Not in `EDITION_TRANSITIONS`, where it would let `withdraw_edition()` withdraw any edition in force.
    (EditionState.IN_FORCE, EditionState.WITHDRAWN): "the lead officer withdraws a document added as already in force",
    (EditionState.SUPERSEDED, EditionState.IN_FORCE): "its successor is called in or has its approval corrected",
    (EditionState.WITHDRAWN, EditionState.DRAFTING): "only if the body withdrew it, and rescinds that decision",
    (EditionState.WITHDRAWN, EditionState.IN_GOVERNANCE): "only if the body's decision is corrected to another outcome",
    (EditionState.REJECTED, EditionState.DRAFTING): "only if the body rescinds its rejection",
    (EditionState.REJECTED, EditionState.IN_GOVERNANCE): "only if the body's decision is corrected to another outcome",
}

SUBMISSION_OWNERS: dict[SubmissionState, str] = {
    SubmissionState.PROPOSED: "it leaves the agenda without a decision",
    SubmissionState.SCHEDULED: "the clerk adds it to an agenda",
    SubmissionState.PUBLISHED: "the clerk publishes the papers",
    SubmissionState.DECIDED: "the clerk records the decision",
    SubmissionState.WITHDRAWN: "its edition is withdrawn, or returns to draft or to an earlier body",
}

SUBMISSION_ARROWS: dict[tuple[SubmissionState, SubmissionState], str] = {
    (SubmissionState.DECIDED, SubmissionState.PROPOSED): "the outcome, such as a deferral, needs another meeting",
}

MEETING_OWNERS: dict[MeetingState, str] = {
    MeetingState.SCHEDULED: "the clerk schedules it",
    MeetingState.PUBLISHED: "the clerk publishes the papers",
    MeetingState.HELD: "the clerk marks it as held after it starts",
    MeetingState.ADJOURNED: "the clerk adjourns it to another day",
    MeetingState.INQUORATE: "the clerk records it as inquorate",
    MeetingState.POSTPONED: "the clerk sets a new date",
    MeetingState.CANCELLED: "the clerk cancels it",
    MeetingState.DISCARDED: "the clerk discards it as added by accident",
    MeetingState.REPORTED: "it is taken from a historical source or the body's own record",
}

MEETING_ARROWS: dict[tuple[MeetingState, MeetingState], str] = {
    (MeetingState.HELD, MeetingState.SCHEDULED): "the clerk undoes marking it as held, with no papers published",
    (MeetingState.HELD, MeetingState.PUBLISHED): "the clerk undoes marking it as held, with its papers published",
}

ITEM_OWNERS: dict[ItemState, str] = {
    ItemState.LISTED: "the clerk adds it to an agenda",
    ItemState.TAKEN_OFF: "the clerk removes it before the papers are published",
}

CONDITION_OWNERS: dict[ConditionState, str] = {
    ConditionState.OPEN: "its sign-off is rescinded, or corrected to not met",
    ConditionState.MET: "the discharging authority (never its owner) signs it off",
    ConditionState.LAPSED: "its decision is rescinded, or replaced by a corrected record",
}

CALL_IN_OWNERS: dict[CallInState, str] = {
    CallInState.RECEIVED: "the clerk records the request",
    CallInState.REFUSED: "the clerk rules it invalid and gives a reason",
    CallInState.ACCEPTED: "the clerk rules it valid, which suspends the decision",
    CallInState.UPHELD: "the meeting upholds the decision, or the clerk closes it without a hearing",
    CallInState.REFERRED_BACK: "the meeting refers the decision back",
    CallInState.TO_COUNCIL: "scrutiny refers the decision to full Council",
}


def render_diagrams() -> dict[str, str]:
    """Return the state diagrams, keyed by heading."""
    return {
        "An edition": render_diagram(
            states.EDITION_TRANSITIONS,
            EDITION_OWNERS,
            may_end={states.EditionState.SUPERSEDED, states.EditionState.WITHDRAWN, states.EditionState.REJECTED},
            arrows=EDITION_ARROWS,
        ),
        "A submission": render_diagram(
            states.SUBMISSION_TRANSITIONS,
            SUBMISSION_OWNERS,
            may_end={states.SubmissionState.DECIDED},
            arrows=SUBMISSION_ARROWS,
        ),
        "A meeting": render_diagram(
            states.MEETING_TRANSITIONS,
            MEETING_OWNERS,
            begins=states.MEETING_BEGINNINGS,
            may_end={states.MeetingState.HELD, states.MeetingState.REPORTED},
            arrows=MEETING_ARROWS,
        ),
        "An agenda item": render_diagram(states.ITEM_TRANSITIONS, ITEM_OWNERS),
        "A condition": render_diagram(
            states.CONDITION_TRANSITIONS, CONDITION_OWNERS, may_end={states.ConditionState.MET}
        ),
        "A call-in": render_diagram(states.CALL_IN_TRANSITIONS, CALL_IN_OWNERS),
    }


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

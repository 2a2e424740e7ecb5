"""Derive each decision's `DecisionState` from the rows that the ledger records.

Saving one of those rows updates the states in the same transaction (see `decisions/signal_handlers.py`).
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, actor_reference, declare_actor
from governance.models import CallIn, Decision, DecisionState, RouteStage
from governance.models.decisions.decision import FROM_ANOTHER_RECORD, OUTSIDE_A_MEETING, Status
from governance.rules import approval_routes
from governance.states import GRANTING, CallInState, Outcome

_COLUMNS = [field.attname for field in DecisionState._meta.concrete_fields if not field.primary_key]


def update_states(decision: Decision) -> None:
    """Derive again the states of the decision and of all those linked to it. Call inside a ledger write."""
    states = _derive_states(Decision._base_manager.filter(pk__in=_find_linked_ids(decision)))
    _save(states)
    # The caller goes on to use these instances.
    for loaded in filter(None, (decision, decision.concerns, decision.replaces)):
        loaded.current = states[loaded.pk]


def rebuild_states(*, by: Actor) -> int:
    """Derive every state again, and return how many there are."""
    with chain.write_transaction(), declare_actor(actor_reference(by)):
        states = _derive_states(Decision._base_manager.all())
        _save(states)
    return len(states)


def find_wrong_states() -> Iterator[int]:
    """Yield the ID of each decision whose stored state is missing, or is not what its rows say."""
    stored = DecisionState.objects.in_bulk()
    for pk, state in _derive_states(Decision._base_manager.all()).items():
        if pk not in stored or any(getattr(stored[pk], name) != getattr(state, name) for name in _COLUMNS):
            yield pk


def _save(states: dict[int, DecisionState]) -> None:
    DecisionState.objects.bulk_create(
        states.values(), batch_size=500, update_conflicts=True, unique_fields=["decision"], update_fields=_COLUMNS
    )


def _find_linked_ids(decision: Decision) -> set[int]:
    """Return the IDs reached by following `concerns` and `replaces` in both directions."""
    found: set[int] = set()
    new = {decision.pk}
    while new:
        found |= new
        linked = Decision._base_manager.filter(Q(pk__in=new) | Q(concerns__in=new) | Q(replaces__in=new))
        links = linked.order_by().values_list("pk", "concerns", "replaces")
        new = {pk for link in links for pk in link if pk} - found
    return found


def _derive_states(decisions: QuerySet[Decision]) -> dict[int, DecisionState]:
    """Return unsaved states by ID. `decisions` must include every decision linked to one of them."""
    rows = _load(decisions)
    states: dict[int, DecisionState] = {}
    for decision in rows:
        states[decision.pk] = _build_state(decision, states)

    undoing: dict[int | None, list[Decision]] = defaultdict(list)
    # Newest first, so that a correction knows its own last version before it passes that back.
    for decision in reversed(rows):
        state = states[decision.pk]
        _apply_undoing(state, undoing[decision.pk], states)
        if state.settled_at and state.status != Status.REPLACED and _undoes_another(decision):
            undoing[decision.concerns_id].append(decision)

    for decision in rows:
        if _is_moot(decision, states):
            states[decision.pk].status = Status.MOOT
    return states


def _load(decisions: QuerySet[Decision]) -> list[Decision]:
    """Return the decisions oldest first, which puts each after the one that it concerns."""
    sent_back = CallIn.objects.filter(decision=OuterRef("pk"), state=CallInState.REFERRED_BACK)
    annotated = decisions.annotate(
        confirmed_at=F("confirmation__confirmed_at"),
        replacement_id=F("replaced_by"),
        has_referral=Exists(sent_back),
        amends_submitted_text=Q(pin__amends=F("submission__pin")),
    )
    rows = annotated.prefetch_related("date_corrections").order_by("pk")
    by_pk: dict[int | None, Decision] = {decision.pk: decision for decision in rows}
    for decision in by_pk.values():
        decision.concerns = by_pk.get(decision.concerns_id)
    return list(by_pk.values())


def _build_state(decision: Any, earlier: dict[int, DecisionState]) -> DecisionState:
    """Return the state of a decision from `_load()`, as if no later decision had undone it."""
    redated = max(decision.date_corrections.all(), key=lambda correction: correction.pk, default=None)
    state = DecisionState(
        decision_id=decision.pk,
        status=Status.CURRENT,
        version_id=decision.pk,
        is_void=decision.outcome == Outcome.ENTERED_BY_MISTAKE,
        is_sent_back=decision.has_referral,
        settled_at=decision.recorded_at if decision.basis in FROM_ANOTHER_RECORD else decision.confirmed_at,
        decided_on=redated.decided_on if redated else decision.first_decided_on,
        shortfalls=redated.shortfalls if redated else decision.first_shortfalls,
        amended_under=_find_amendment_authority(decision),
    )
    state.original_date = state.decided_on
    if decision.kind == Decision.Kind.CORRECTION and decision.concerns:
        corrected = earlier[decision.concerns_id]
        state.original_date = corrected.original_date
        state.is_sent_back |= corrected.is_sent_back
    if decision.replacement_id:
        state.status = Status.REPLACED
    elif state.is_sent_back:
        state.status = Status.SENT_BACK
    return state


def _find_amendment_authority(decision: Any) -> Decision | None:
    """Return the decision that authorised the text which this one accepts, if that text is an amendment."""
    if decision.amends_submitted_text:
        # The body changed the wording at its meeting, which it may do alone at some stages.
        stage = approval_routes.stage(decision.submission.passage, decision.submission.stage)
        quorum_met = decision.quorum_of_outcome.get("met")
        advances = approval_routes.can_advance(stage, outcome=decision.outcome, quorum_met=quorum_met)
        return decision if advances and stage.amending == RouteStage.Amending.ALONE else None
    if decision.submission_id or decision.pin_id is None or decision.outcome not in GRANTING:
        return None
    original = decision.original
    is_sign_off = original.kind == Decision.Kind.DISCHARGE
    is_clerical = original.kind == Decision.Kind.RESOLUTION and original.basis in OUTSIDE_A_MEETING
    if (is_sign_off or is_clerical) and original.concerns and original.concerns.submission_id:
        return original.concerns
    return None


def _undoes_another(decision: Decision) -> bool:
    is_rescinded = decision.kind == Decision.Kind.RESCISSION and decision.outcome in GRANTING
    return is_rescinded or decision.kind == Decision.Kind.CORRECTION


def _apply_undoing(state: DecisionState, undoing: Sequence[Decision], states: dict[int, DecisionState]) -> None:
    """Apply a decision's settled corrections and rescissions, which are given newest first."""
    if not undoing:
        return
    state.undone_at = min(filter(None, (states[later.pk].settled_at for later in undoing)))
    corrections = [states[later.pk] for later in undoing if later.kind == Decision.Kind.CORRECTION]
    if corrections:
        state.version_id = corrections[0].version_id
        state.is_void |= corrections[0].is_void
    if state.status != Status.REPLACED:
        state.status = Status.CORRECTED if corrections else Status.RESCINDED


def _is_moot(decision: Decision, states: dict[int, DecisionState]) -> bool:
    """Return whether it is unconfirmed, and depends on a decision that does not apply."""
    state = states[decision.pk]
    if decision.concerns_id is None or state.settled_at or state.status == Status.REPLACED:
        return False
    is_dependent = decision.kind != Decision.Kind.RESOLUTION or decision.is_text_correction
    return is_dependent and not states[decision.concerns_id].is_valid

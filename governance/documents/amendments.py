"""Which amended text stands for which accepted one. A pin that amends another does so by a decision and by
nothing else: the body changed the wording in its meeting, let a minor change go on, had a condition met by
it, or left the correction of a slip to someone. The bodies after it must have seen the amended text."""

from collections.abc import Iterator

from django.db.models import Exists, F, OuterRef, Q

from governance.ledger import chain
from governance.models import Decision, Edition, Passage, Pin, RouteStage
from governance.models.decisions import OUTSIDE_A_MEETING, DecisionQuerySet
from governance.rules import approval_routes
from governance.states import GRANTING, ConditionState, EditionState, Outcome

# What was in force stays readable: what a body takes back later has effect from then on.
ENDED = frozenset({EditionState.SUPERSEDED, EditionState.LAPSED})


def counted(edition: Edition) -> DecisionQuerySet:
    """The decisions that count for an edition: those that hold, or held while it was in force."""
    return Decision.objects.holding(in_force_from=edition.effective_on if edition.state in ENDED else None)


def held_in_force() -> DecisionQuerySet:
    """The same of many editions that were in force from a day until a body took them back, each by its own day."""
    day = "submission__passage__edition__effective_on"
    undone = Q(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING) | Q(kind=Decision.Kind.CORRECTION)
    before = Decision.objects.settled().filter(
        undone, concerns=OuterRef("pk"), confirmation__confirmed_at__date__lt=OuterRef(day)
    )
    held = Decision.objects.settled().carried_out()
    corrected_since = Q(kind=Decision.Kind.CORRECTION, confirmation__confirmed_at__date__gte=F(day))
    return held.exclude(corrected_since).exclude(Exists(before))


def stands_for(pin: Pin, accepted: Pin, *, stage: int) -> bool:
    """Whether `pin` is what the body at a stage accepted, or amends it by leave of that body or a later one."""
    while pin.pk != accepted.pk:
        leave = leave_of(pin)
        if leave is None or leave < stage or pin.amends is None:
            return False
        pin = pin.amends
    return True


def newest(pin: Pin, *, stage: int) -> Pin:
    """The text that stands today for the pin that a body at a stage accepted: corrected since, or amended to meet a
    condition, by leave of that body."""
    for amended in sorted(pin.amended_by.all(), key=lambda each: each.pk, reverse=True):
        leave = _left_to_someone(amended)
        if leave and leave.submission and leave.submission.stage >= stage:
            return newest(amended, stage=stage)
    return pin


def newest_of(decision: Decision) -> Pin | None:
    """The text that stands today for what was decided on; None when no text was."""
    if decision.pin is None:
        return None
    return newest(decision.pin, stage=decision.submission.stage) if decision.submission else decision.pin


def leave_of(pin: Pin) -> int | None:
    """The stage of the body by whose leave the pin amends the one before it; None without any."""
    for decision in (_in_its_meeting(pin), _left_to_someone(pin), _referred_back(pin)):
        if decision is not None and decision.submission is not None:
            return decision.submission.stage
    return None


def _in_its_meeting(pin: Pin) -> Decision | None:
    """The decision of a body that changed the wording and, by its route, need not ask those before it."""
    decided = counted(pin.edition).filter(pin=pin, submission__pin=pin.amends_id)
    for decision in decided.select_related("submission__passage").order_by("-pk"):
        stage = approval_routes.stage(decision.submission.passage, decision.submission.stage)
        goes_on = approval_routes.lets_go_on(
            stage, outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")
        )
        if goes_on and stage.amending == RouteStage.Amending.ALONE and is_as_entered(decision, pin):
            return decision
    return None


def _left_to_someone(pin: Pin) -> Decision | None:
    """The decision that a condition met, or a slip corrected, with this text rests on."""
    held = counted(pin.edition)
    decided = held.filter(pin=pin, submission=None, outcome__in=GRANTING)
    for decision in decided.select_related("concerns__submission__passage").order_by("-pk"):
        told = decision.original
        first = told.concerns
        if first is None or first.submission is None or not _is_among(held.filter(outcome__in=GRANTING), first):
            continue
        if not is_as_entered(decision, first, pin):
            continue
        if told.kind == Decision.Kind.DISCHARGE and _meets_its_condition(decision):
            return first
        if told.kind == Decision.Kind.RESOLUTION and told.basis in OUTSIDE_A_MEETING:
            return first
    return None


def _is_among(held: DecisionQuerySet, decision: Decision) -> bool:
    """Whether the decision is one of those that hold, itself or by the correction of its minutes: what it gave leave to
    stands when a word of the record is put right."""
    told = [decision]
    while corrected := told[-1].later.settled().filter(kind=Decision.Kind.CORRECTION).first():
        told.append(corrected)
    return held.filter(pk__in=[each.pk for each in told]).exists()


def _meets_its_condition(decision: Decision) -> bool:
    condition = getattr(decision, "discharged_condition", None)
    return condition is not None and condition.state == ConditionState.MET and chain.agrees(condition)


def _referred_back(pin: Pin) -> Decision | None:
    """The referral under which a change that is agreed to be minor was made."""
    decision = pin.amended_under
    if decision is None or decision.outcome != Outcome.REFERRED_BACK or decision.submission is None:
        return None
    agreed = Passage.objects.filter(
        edition=pin.edition_id,
        change=Passage.Change.MINOR,
        change_agreed_by__isnull=False,
        first_stage=decision.submission.stage,
        submissions__pin=pin,
    )
    referring = counted(pin.edition).filter(outcome=Outcome.REFERRED_BACK, pin=pin.amends_id)
    holds = _is_among(referring, decision)
    is_known = holds and is_as_entered(decision, pin) and any(chain.agrees(passage) for passage in agreed)
    return decision if is_known else None


def is_as_entered(*rows: Decision | Pin) -> bool:
    """Whether the ledger knows these and all that makes them count, exactly so."""
    return chain.agrees(*(part for row in rows for part in parts(row)))


def parts(row: Decision | Pin) -> Iterator:
    """The row and all that makes it count."""
    yield row
    if isinstance(row, Pin):
        return
    if row.submission is not None:
        yield from (row.submission, row.submission.passage)
    yield from filter(None, (getattr(row, "confirmation", None), row.pin))
    if row.kind == Decision.Kind.CORRECTION and row.concerns is not None:
        yield row.concerns
    yield from row.conditions.all()
    yield from row.call_ins.all()

"""Work out when an amended snapshot is a valid substitute for the one that a body accepted.

Only a decision can authorise an amendment: the body changed the wording at its meeting, allowed a minor change, set
a condition that the amendment meets, or delegated a clerical correction. Later bodies must have seen the amended
text. The one exception is a correction after approval, which a second officer accepts (see `approvals.text_corrections`).
"""

from collections.abc import Iterator
from typing import Any

from django.db.models import F, Q, QuerySet

from governance.core.ledger import chain
from governance.models import Condition, Decision, Edition, Passage, Pin, TextCorrection
from governance.models.decisions.decision import DecisionQuerySet
from governance.states import GRANTING, ConditionState, EditionState, Outcome

# An edition that was in force stays readable, because a later rescission is not retrospective.
ENDED = frozenset({EditionState.SUPERSEDED, EditionState.LAPSED})


def get_effective_decisions(edition: Edition) -> DecisionQuerySet:
    """Return the decisions that are in effect or, for an ended edition, were in effect when it came into force."""
    if edition.state not in ENDED or edition.effective_on is None:
        return Decision.records.still_valid()
    return _as_corrected_at_adoption(Decision.records.still_valid(in_force_from=edition.effective_on))


def get_decisions_effective_at_start() -> DecisionQuerySet:
    """Bulk version of `get_effective_decisions` for ended editions, each as at its own effective date."""
    start = F("submission__passage__edition__effective_on")
    return _as_corrected_at_adoption(Decision.records.still_valid(in_force_from=start))


def _as_corrected_at_adoption(decisions: DecisionQuerySet) -> DecisionQuerySet:
    """Apply the corrections made before an edition was adopted, which can be after its effective date."""
    corrections = Decision.records.confirmed_or_imported().filter(kind=Decision.Kind.CORRECTION, concerns__isnull=False)
    in_time = corrections.filter(submission__passage__edition__passages__ended_at__gte=F("current__settled_at"))
    counted = Q(pk__in=decisions.values("pk")) | Q(pk__in=in_time.filter(current__is_sent_back=False).values("pk"))
    return Decision.records.filter(counted).exclude(pk__in=in_time.values("concerns"))


def get_open_text_conditions() -> QuerySet[Condition]:
    """Return the conditions that hold an edition on its route until its text is changed."""
    return Condition.objects.filter(
        changes_text=True,
        state=ConditionState.OPEN,
        decision__in=Decision.records.still_valid().values("pk"),
        decision__submission__passage__ended_at=None,
    )


def find_decision_awaiting_changes(edition: Edition) -> Decision | None:
    """Return the decision whose changes the lead officer may make now. Recording a sign-off stops further edits."""
    conditions = list(get_open_text_conditions().filter(decision__submission__passage__edition=edition))
    return (
        conditions[0].decision if conditions and not any(condition.discharge_id for condition in conditions) else None
    )


def is_valid_substitute(pin: Pin, accepted: Pin, *, stage: int) -> bool:
    """Return whether `pin` is `accepted`, or amends it with the authority of the body at `stage` or a later one."""
    while pin.pk != accepted.pk:
        if not _is_accepted_correction(pin):
            authority = _get_authority(pin) or _get_referral(pin)
            if not _is_at_or_after(authority, stage):
                return False
        if pin.amends is None:
            return False
        pin = pin.amends
    return True


def get_latest_version(pin: Pin, *, stage: int) -> Pin:
    """Return the latest version of `pin` after corrections and met conditions authorised at `stage` or later."""
    for amended in sorted(pin.amended_by.all(), key=lambda snapshot: snapshot.pk, reverse=True):
        if _is_accepted_correction(amended) or _is_at_or_after(_get_authority(amended, submission=None), stage):
            return get_latest_version(amended, stage=stage)
    return pin


def get_latest_decided_version(decision: Decision) -> Pin | None:
    """Return the latest version of the decision's snapshot, or None if it has none."""
    if decision.pin is None:
        return None
    return get_latest_version(decision.pin, stage=decision.submission.stage) if decision.submission else decision.pin


def _is_at_or_after(authority: Decision | None, stage: int) -> bool:
    return authority is not None and authority.submission is not None and authority.submission.stage >= stage


def _is_accepted_correction(pin: Pin) -> bool:
    if pin.amends_id is None or pin.amended_under_id is not None:
        return False
    correction = TextCorrection.objects.filter(pin=pin, state=TextCorrection.State.ACCEPTED).first()
    return correction is not None and chain.matches_ledger(correction, pin)


def _get_authority(pin: Pin, **filters: Any) -> Decision | None:
    """Return the decision that authorised this amendment, if it and the one that accepted the text still apply.

    `filters` narrow the accepting decisions. A meeting's comes before a sign-off, which has no submission.
    """
    effective = get_effective_decisions(pin.edition)
    accepting = effective.filter(pin=pin, current__amended_under__isnull=False, **filters)
    for decision in accepting.order_by(F("submission").desc(nulls_last=True), "-pk"):
        authority = decision.current.amended_under
        if authority != decision and not _is_among(effective.filter(outcome__in=GRANTING), authority):
            continue
        if decision.original.kind == Decision.Kind.DISCHARGE and not _meets_its_condition(decision):
            continue
        if matches_ledger(decision, authority, pin):
            return authority
    return None


def _is_among(effective: DecisionQuerySet, decision: Decision) -> bool:
    """Return whether the decision, or a correction of it, is in `effective`.

    Correcting the minutes does not cancel an amendment that the decision authorised.
    """
    return effective.filter(current__version=decision.current.version_id, pk__gte=decision.pk).exists()


def _meets_its_condition(decision: Decision) -> bool:
    condition = getattr(decision, "discharged_condition", None)
    return condition is not None and condition.state == ConditionState.MET and chain.matches_ledger(condition)


def _get_referral(pin: Pin) -> Decision | None:
    """Return the referral back under which an agreed minor change was made."""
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
    referring = get_effective_decisions(pin.edition).filter(outcome=Outcome.REFERRED_BACK, pin=pin.amends_id)
    is_effective = _is_among(referring, decision)
    is_valid = (
        is_effective and matches_ledger(decision, pin) and any(chain.matches_ledger(passage) for passage in agreed)
    )
    return decision if is_valid else None


def matches_ledger(*rows: Decision | Pin) -> bool:
    """Return whether these rows, and the rows they depend on, match their ledger entries."""
    return chain.matches_ledger(*(part for row in rows for part in iter_dependencies(row)))


def iter_dependencies(row: Decision | Pin) -> Iterator:
    """Yield the row and every row that its validity depends on."""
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

"""Bring a meeting's unconfirmed decisions up to date with its attendance, item times and interests.

Decisions are append-only, so each is replaced by a copy with the new headcount. Nothing else about it changes, and the
chair is not asked again.
"""

from dataclasses import dataclass, field, replace

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.decisions import attendance_changes, selectors
from governance.decisions.actions import base as decision_base
from governance.decisions.actions import correct
from governance.exceptions import raise_if_errors
from governance.models import AgendaItem, Condition, Decision, DecisionNotice, Meeting, Person
from governance.rules import quorum, voting
from governance.states import CallInState
from signpost.errors import ErrorDetail

_REASON = "Attendance was corrected."
# The recorder is kept, so that they still cannot confirm their own wording. The ledger names who made the copy.
_KEPT_FIELDS = ("body", "agenda_item", "submission", "pin", "title", "shortfalls", "recorded_by")


@dataclass(frozen=True, slots=True)
class Recount:
    """The items whose decisions were updated, and those that the clerk has to correct, with the reasons."""

    updated: list[AgendaItem] = field(default_factory=list)
    to_correct: dict[AgendaItem, list[str]] = field(default_factory=dict)


def recount_decisions(*, meeting: Meeting, by: Person) -> Recount:
    """Update each unconfirmed decision whose quorum and votes still hold. Call it after the last change."""
    with chain.write_transaction():
        raise_if_errors(validate_clerk(body=meeting.body, by=by))
        unconfirmed = Decision.records.unconfirmed().filter(agenda_item__meeting=meeting)
        decisions = attendance_changes.list_outdated(list(unconfirmed))
        outdated = {decision.agenda_item_id: decision for decision in decisions}
        result = Recount()
        for item in meeting.agenda.filter(pk__in=outdated).order_by("number"):
            decision = outdated[item.pk]
            if errors := validate_still_holds(decision, item):
                result.to_correct[item] = errors
            else:
                _save_copy(decision, item, by=by)
                result.updated.append(item)
        return result


def validate_still_holds(decision: Decision, item: AgendaItem) -> list[str]:
    """Return the reasons why the decision cannot simply take its item's new attendance."""
    resolution = correct.get_resolution(decision)
    errors = _validate_quorum_unchanged(decision, item)
    errors += voting.validate_votes(item=item, votes=resolution.votes, outcome=resolution.outcome)
    if selectors.is_redacted(decision):
        errors.append(ErrorDetail("Part of the record is withheld or erased.", code="partly_redacted"))
    if decision.call_ins.filter(state__in=(CallInState.UPHELD, CallInState.REFERRED_BACK)).exists():
        errors.append(ErrorDetail("A call-in was decided on the earlier record.", code="decision_called_in"))
    return errors


def _validate_quorum_unchanged(decision: Decision, item: AgendaItem) -> list[str]:
    was_inquorate = decision.quorum.get("met") is False
    is_inquorate = quorum.for_item(item).met is False
    if is_inquorate and not was_inquorate:
        message = "The meeting is now inquorate for this item, so it can only be noted or deferred."
        return [ErrorDetail(message, code="inquorate")]
    if was_inquorate and not is_inquorate:
        message = "The meeting is no longer inquorate for this item, so check the outcome."
        return [ErrorDetail(message, code="no_longer_inquorate")]
    return []


def _save_copy(old: Decision, item: AgendaItem, *, by: Person) -> None:
    kept = {name: getattr(old, name) for name in _KEPT_FIELDS}
    new = Decision(replaces=old, **kept)
    new.counted, new.quorum = attendance_changes.take_headcount(item)
    signed_off = Condition.objects.filter(discharge=old).first()
    resolution = replace(correct.get_resolution(old), condition=signed_off, correction_reason=_REASON)
    decision_base.write_decision(decision=new, resolution=resolution, by=by)
    _carry_over(old, new, by=by)


def _carry_over(old: Decision, new: Decision, *, by: Person) -> None:
    """Keep the chair's request and queries, and any call-in period, running on the new record."""
    old.confirmation_requests.update(decision=new)
    for query in old.queries.all():
        query.decision = new
        chain.save_with_entry(query, action="query.moved", by=by)
    if notice := DecisionNotice.objects.filter(decision=old).first():
        copy = DecisionNotice(decision=new, published_at=notice.published_at, published_by=notice.published_by)
        chain.save_with_entry(copy, action="decision.published", by=by, why=_REASON)
    for call_in in old.call_ins.all():
        call_in.decision = new
        chain.save_with_entry(call_in, action="call_in.moved", by=by)

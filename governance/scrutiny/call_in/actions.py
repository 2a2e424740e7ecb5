"""Call in an executive decision before it is implemented (Local Government Act 2000, section 9F).

The original decision is never changed. If it is referred back, the decision maker takes a new one.
"""

from collections.abc import Callable, Sequence
from datetime import date, datetime
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from governance.approvals.actions import adopt
from governance.approvals.actions.effects import rounds
from governance.core.ledger import chain, corrections
from governance.core.permissions import validate_clerk
from governance.exceptions import ActionError, raise_if_errors, validate_reason
from governance.meetings.actions import external as external_meetings
from governance.models import Body, CallIn, Decision, LegalKind, Meeting, Membership, Person, Seat
from governance.rules import effective_dates, exempt_information, terms_of_reference
from governance.signals import record_changed
from governance.states import CALL_IN_TRANSITIONS, CallInState, EditionState
from signpost.dates import format_date_time
from signpost.errors import ErrorDetail

# The kind of body that hears a call-in in each state. Full Council only hears those that scrutiny refers to it.
HEARING_BODY_KINDS = {CallInState.ACCEPTED: LegalKind.SCRUTINY, CallInState.TO_COUNCIL: LegalKind.COUNCIL_COMMITTEE}


def receive_call_in(
    *, decision: Decision, received_at: datetime, grounds: str, signatories: Sequence[Person], by: Person
) -> CallIn:
    """Log a call-in request. One received in time suspends the decision until it is resolved, valid or not."""
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_request(decision=decision, by=by, received_at=received_at))
        call_in = CallIn(
            decision=decision,
            received_at=received_at,
            grounds=grounds,
            signatories=sorted({person.pk for person in signatories}),
        )
        return _save(call_in, "call_in.received", by=by)


def validate_request(*, decision: Decision, by: Person, received_at: datetime | None = None) -> list[str]:
    """Check that a request can be logged. `validate_acceptance()` checks whether it is valid."""
    errors = validate_clerk(body=decision.body, by=by)
    errors += effective_dates.validate_can_be_called_in(decision)
    if Decision.records.filter(replaces=decision).exists():
        errors.append(
            ErrorDetail(
                "This decision has been corrected. Log the call-in against the new record.",
                code="decision_re_recorded",
            )
        )
    if effective_dates.granted_by(decision) != decision:
        errors.append(
            ErrorDetail(
                "This record corrects an earlier decision. Log the call-in against that decision.",
                code="decision_is_correction",
            )
        )
    if decision.call_ins.exclude(state=CallInState.REFUSED).exists():
        errors.append(
            ErrorDetail(
                "This decision has already been called in, and can only be called in once.", code="already_called_in"
            )
        )
    return errors + _validate_not_in_future(received_at)


def _validate_not_in_future(received_at: datetime | None) -> list[str]:
    if received_at is not None and received_at > timezone.now():
        return [ErrorDetail("The date and time cannot be in the future.", code="date_in_future")]
    return []


def accept_call_in(*, call_in: CallIn, by: Person) -> CallIn:
    """Accept the request as valid."""
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(validate_acceptance(call_in=call_in, by=by))
        call_in.state = CallInState.ACCEPTED
        return _save(call_in, "call_in.accepted", by=by)


def validate_acceptance(*, call_in: CallIn, by: Person) -> list[str]:
    return validate_ruling(call_in=call_in, by=by) + find_defects(call_in)


def validate_ruling(*, call_in: CallIn, by: Person) -> list[str]:
    """Check that the request is waiting for `by` to rule on it."""
    return _validate_transition(call_in, CallInState.ACCEPTED) + validate_clerk(body=call_in.decision.body, by=by)


def find_defects(call_in: CallIn) -> list[str]:
    """Return errors unless the request was in time and has grounds and enough signatories."""
    decision = call_in.decision
    errors = [] if decision.is_external else _validate_in_time(call_in)
    if not call_in.grounds.strip():
        errors.append(ErrorDetail("A call-in must give its grounds.", code="grounds_required"))
    if checks_signatures(decision):
        errors += _validate_signatories(call_in)
    if decision.submission and decision.submission.passage.edition.state not in (
        EditionState.IN_GOVERNANCE,
        EditionState.ADOPTED,
        EditionState.IN_FORCE,
    ):
        errors.append(
            ErrorDetail(
                "The document has since been withdrawn or replaced, so there is nothing to reconsider.",
                code="edition_ended",
            )
        )
    return errors


def refuse_call_in(*, call_in: CallIn, reason: str, by: Person) -> CallIn:
    """Rule the request invalid, so that the decision can proceed."""
    return _close_without_hearing(call_in, CallInState.REFUSED, reason, validate_ruling, "call_in.refused", by=by)


def answer_call_in(*, call_in: CallIn, state: CallInState, heard_at: Meeting, answer: str, by: Person) -> CallIn:
    """Record the result of the hearing: `UPHELD`, `REFERRED_BACK` to the decision maker, or `TO_COUNCIL`.

    Full Council's result is then recorded in the same way.
    """
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(_validate_result(call_in, state, heard_at, answer, by))
        call_in.state = state
        call_in.heard_at = heard_at
        call_in.answer = answer
        _save(call_in, f"call_in.{state.value}", by=by)
        if state == CallInState.REFERRED_BACK:
            rounds.resubmit_after_call_in(decision=call_in.decision, by=by, why=answer)
        return call_in


def validate_hearing(*, call_in: CallIn, by: Person) -> list[str]:
    """Check that the call-in is waiting to be heard. Who may record the result depends on which body heard it."""
    return _validate_transition(call_in, CallInState.UPHELD)


def _validate_result(call_in: CallIn, state: CallInState, heard_at: Meeting, answer: str, by: Person) -> list[str]:
    errors = _validate_transition(call_in, state) + validate_clerk(body=heard_at.body, by=by)
    if not answer.strip():
        errors.append(ErrorDetail("Enter what the meeting resolved.", code="resolution_required"))
    if not heard_at.has_met:
        errors.append(ErrorDetail("Mark the meeting as held first.", code="meeting_not_held"))
    if not _can_hear(heard_at, call_in):
        errors.append(
            ErrorDetail(
                f"The {heard_at.body} cannot hear this call-in at this stage. Choose the meeting "
                f"{hearing_body_phrase(call_in)} that heard it.",
                code="wrong_body",
            )
        )
    if _was_before_request(heard_at, call_in):
        errors.append(
            ErrorDetail(
                "That meeting was before the request was received. Choose the meeting that heard it.",
                code="meeting_before_request",
            )
        )
    return errors


def _was_before_request(meeting: Meeting, call_in: CallIn) -> bool:
    if meeting.has_start_time:
        return meeting.starts_at < call_in.received_at
    return timezone.localdate(meeting.starts_at) < timezone.localdate(call_in.received_at)


def record_hearing(
    *,
    call_in: CallIn,
    state: CallInState,
    answer: str,
    by: Person,
    heard_at: Meeting | None = None,
    heard_by: Body | None = None,
    heard_on: date | None = None,
) -> CallIn:
    """Record the result from a meeting in Signpost or, with `heard_by` and `heard_on`, from a body's own record."""
    with chain.write_transaction():
        if heard_at is None and heard_by and heard_on:
            heard_at = external_meetings.record_past_meeting(body=heard_by, day=heard_on, by=by)
        if heard_at is None:
            raise ActionError([ErrorDetail("Say who heard the call-in, and when.", code="hearing_required")])
        return answer_call_in(call_in=call_in, state=state, heard_at=heard_at, answer=answer, by=by)


def get_external_hearers(state: CallInState) -> QuerySet[Body]:
    """Return the bodies recorded elsewhere that can hear a call-in in this state."""
    external = Body.objects.filter(official_record=Body.OfficialRecord.EXTERNAL)
    return external.filter(terms__legal_kind=HEARING_BODY_KINDS.get(state, "")).distinct()


def checks_signatures(decision: Decision) -> bool:
    """Return whether Signpost counts the signatures. A team that runs the deciding body or scrutiny counts its own."""
    return not decision.is_external and not get_external_hearers(CallInState.ACCEPTED).exists()


def hearing_body_phrase(call_in: CallIn) -> str:
    """Return the phrase that follows "the meeting" to name who hears the call-in next."""
    return "of the Council" if call_in.state == CallInState.TO_COUNCIL else "of scrutiny"


def _can_hear(meeting: Meeting, call_in: CallIn) -> bool:
    """Return whether the meeting's body is the kind that hears the call-in at this stage.

    Today's terms of reference count too, because a wrong kind cannot be edited once a decision is confirmed under
    it.
    """
    days = (timezone.localdate(meeting.starts_at), timezone.localdate())
    kinds = {terms.legal_kind for day in days if (terms := terms_of_reference.in_force(meeting.body, day))}
    return HEARING_BODY_KINDS.get(CallInState(call_in.state)) in kinds


def end_call_in(*, call_in: CallIn, reason: str, by: Person) -> CallIn:
    """End a call-in without a hearing, because it was withdrawn or lapsed, or the decision was rescinded."""
    return _close_without_hearing(call_in, CallInState.UPHELD, reason, validate_end, "call_in.ended", by=by)


def validate_end(*, call_in: CallIn, by: Person) -> list[str]:
    errors = _validate_transition(call_in, CallInState.UPHELD)
    return errors + validate_clerk(body=call_in.decision.body, by=by)


def correct_call_in(
    *,
    call_in: CallIn,
    grounds: str,
    reason: str,
    by: Person,
    answer: str | None = None,
    received_at: datetime | None = None,
    signatories: Sequence[Person] | None = None,
) -> CallIn:
    """Correct the wording of the grounds, and of the outcome if there is one. The result does not change.

    Until it is heard or closed, its time and signatories can be corrected too. The suspension follows the new time.
    """
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(validate_correction(call_in=call_in, by=by))
        values: dict[str, Any] = {"grounds": grounds}
        if call_in.answer and answer is not None:
            values["answer"] = answer
        if received_at is not None:
            values["received_at"] = received_at
        if signatories is not None:
            values["signatories"] = sorted({person.pk for person in signatories})
        changed = corrections.apply_values(call_in, values)
        for name in changed:
            raise_if_errors(_validate_author(call_in, name, by))
            if name in ("grounds", "answer"):
                raise_if_errors(corrections.validate_wording(values[name]))
            else:
                raise_if_errors(_validate_corrected_request(call_in))
        # No public page shows the grounds.
        was_public = "answer" in changed and not exempt_information.is_private_decision(call_in.decision)
        corrections.save_correction(call_in, reason=reason, was_public=was_public, by=by)
        if "received_at" in changed:
            _update_edition(call_in, by=by)
        record_changed.send(sender=Decision, pk=call_in.decision_id)
        return call_in


def can_correct_request(call_in: CallIn) -> bool:
    """Return whether the time and signatories can still be corrected."""
    return call_in.state in (CallInState.RECEIVED, CallInState.ACCEPTED)


def _validate_corrected_request(call_in: CallIn) -> list[str]:
    """Check a corrected time and signatories. A request that has been accepted must stay valid."""
    if not can_correct_request(call_in):
        message = "The time and signatures cannot be changed once a call-in has been rejected, heard or closed."
        return [ErrorDetail(message, code="call_in_closed")]
    errors = _validate_not_in_future(call_in.received_at)
    if call_in.state == CallInState.ACCEPTED:
        errors += find_defects(call_in)
    return errors


def validate_correction(*, call_in: CallIn, by: Person) -> list[str]:
    """Allow the clerk who entered either the grounds or the outcome."""
    if not _validate_author(call_in, "answer", by):
        return []
    return _validate_author(call_in, "grounds", by)


def _validate_author(call_in: CallIn, field: str, by: Person) -> list[str]:
    body = call_in.decision.body
    if field == "answer" and call_in.heard_at:
        body = call_in.heard_at.body
    return validate_clerk(body=body, by=by)


def _close_without_hearing(
    call_in: CallIn, state: CallInState, reason: str, validate: Callable[..., list[str]], action: str, *, by: Person
) -> CallIn:
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(validate(call_in=call_in, by=by) + validate_reason(reason))
        call_in.state = state
        call_in.answer = reason
        return _save(call_in, action, by=by)


def _save(call_in: CallIn, action: str, *, by: Person) -> CallIn:
    chain.save_with_entry(call_in, action=action, by=by)
    _update_edition(call_in, by=by)
    record_changed.send(sender=Decision, pk=call_in.decision_id)
    return call_in


def _update_edition(call_in: CallIn, *, by: Person) -> None:
    """Suspend or redate the edition that depends on the decision."""
    if call_in.decision.submission:
        edition = call_in.decision.submission.passage.edition
        if effective_dates.is_suspended(call_in.decision):
            adopt.suspend_edition(edition=edition, by=by)
        adopt.update_effective_date(edition=edition, by=by)


def _validate_transition(call_in: CallIn, state: CallInState) -> list[str]:
    if state in CALL_IN_TRANSITIONS[CallInState(call_in.state)]:
        return []
    return [
        ErrorDetail(
            f"This call-in is “{call_in.get_state_display().lower()}” and cannot become “{CallInState(state).label.lower()}”.",
            code="invalid_transition",
        )
    ]


def _validate_in_time(call_in: CallIn) -> list[str]:
    window = effective_dates.window(call_in.decision)
    if window is None:
        return [
            ErrorDetail(
                "The decision has not been published, so the call-in period has not started.",
                code="decision_unpublished",
            )
        ]
    if call_in.received_at < window.opens:
        return [ErrorDetail("The request was received before the decision was published.", code="before_publication")]
    if not window.is_open(call_in.received_at):
        return [
            ErrorDetail(
                f"The request is too late. The call-in period ended on {format_date_time(window.stated_deadline)}.",
                code="call_in_late",
            )
        ]
    return []


def _validate_signatories(call_in: CallIn) -> list[str]:
    terms = terms_of_reference.in_force(call_in.decision.body, effective_dates.day_of(call_in.decision))
    needed = terms.call_in_members if terms else 0
    may_sign = eligible_signatories(call_in.decision, timezone.localdate(call_in.received_at))
    eligible = set(may_sign.filter(pk__in=call_in.signatories).values_list("pk", flat=True))
    errors: list[str] = []
    if ineligible := Person.objects.filter(pk__in=set(call_in.signatories) - eligible):
        names = ", ".join(str(person) for person in ineligible)
        errors.append(
            ErrorDetail(
                f"Only councillors who are not on the {call_in.decision.body} can sign a call-in. Remove: {names}.",
                code="signatory_not_eligible",
            )
        )
    if len(eligible) < needed:
        errors.append(
            ErrorDetail(
                f"A call-in needs {needed} councillors’ signatures. This one has {len(eligible)}.",
                code="too_few_signatories",
            )
        )
    return errors


def eligible_signatories(decision: Decision, on: date) -> QuerySet[Person]:
    """Return the councillors who are not members of the deciding body, whatever other seats they hold."""
    deciding = Membership.objects.on(on).filter(body=decision.body_id)
    councillors = Membership.objects.on(on).filter(seat=Seat.COUNCILLOR)
    return Person.objects.filter(pk__in=councillors.values("person")).exclude(pk__in=deciding.values("person"))

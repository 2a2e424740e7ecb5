"""Councillors ask that an executive decision be looked at again before it is carried out (section 9F of the Local
Government Act 2000). What was decided stays in the record; if it is to be changed, its decision-maker decides anew."""

from collections.abc import Callable, Sequence
from datetime import date, datetime

from django.db.models import QuerySet
from django.utils import timezone

from governance import permissions
from governance.approvals.actions import adopt, advance
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.models import CallIn, Decision, LegalKind, Meeting, Membership, Person, Post, Seat
from governance.rules import effective_dates, terms_of_reference
from governance.signals import record_changed
from governance.states import CALL_IN_TRANSITIONS, HAS_MET, CallInState, EditionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# Who hears a call-in that waits for its answer: scrutiny, and the Council only what scrutiny sent there.
HEARS = {CallInState.ACCEPTED: LegalKind.SCRUTINY, CallInState.TO_COUNCIL: LegalKind.COUNCIL_COMMITTEE}


def receive_call_in(
    *, decision: Decision, received_at: datetime, grounds: str, signatories: Sequence[Person], by: Person
) -> CallIn:
    """The clerk writes down a request on the day it comes. One that came in time suspends the decision until it is
    answered, valid or not."""
    with chain.write_transaction():
        decision = Decision.objects.select_for_update().get(pk=decision.pk)
        raise_if_errors(refusals(decision=decision, by=by, received_at=received_at))
        call_in = CallIn(
            decision=decision,
            received_at=received_at,
            grounds=grounds,
            signatories=sorted({person.pk for person in signatories}),
        )
        return _enter(call_in, "call_in.received", by=by)


def refusals(*, decision: Decision, by: Person, received_at: datetime | None = None) -> list[str]:
    """Why no request can be written down. Whether it is valid is judged apart."""
    found = permissions.lacks(by, post=Post.CLERK, body=decision.body, on=timezone.localdate())
    found += effective_dates.validate_can_be_called_in(decision)
    if Decision.objects.filter(replaces=decision).exists():
        found.append(
            ErrorDetail(
                "This decision has been re-recorded. Log the call-in against the new record.",
                code="decision_re_recorded",
            )
        )
    if effective_dates.granted_by(decision) != decision:
        found.append(
            ErrorDetail(
                "This record corrects an earlier decision. Log the call-in against that decision.",
                code="decision_is_correction",
            )
        )
    if decision.call_ins.exclude(state=CallInState.REFUSED).exists():
        found.append(
            ErrorDetail(
                "This decision has already been called in, and can only be called in once.", code="already_called_in"
            )
        )
    if received_at is not None and received_at > timezone.now():
        found.append(ErrorDetail("The date and time cannot be in the future.", code="date_in_future"))
    return found


def accept_call_in(*, call_in: CallIn, by: Person) -> CallIn:
    """The request is valid: the decision is called in."""
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(refusals_to_accept(call_in=call_in, by=by))
        call_in.state = CallInState.ACCEPTED
        return _enter(call_in, "call_in.accepted", by=by)


def refusals_to_accept(*, call_in: CallIn, by: Person) -> list[str]:
    """Why the request is not valid: too late, too few, or without grounds."""
    decision = call_in.decision
    found = _may_become(call_in, CallInState.ACCEPTED)
    found += permissions.lacks(by, post=Post.CLERK, body=decision.body, on=timezone.localdate())
    found += _out_of_time(call_in)
    if not call_in.grounds.strip():
        found.append(ErrorDetail("A call-in must give its grounds.", code="grounds_required"))
    found += _too_few(call_in)
    if decision.submission and decision.submission.passage.edition.state not in (
        EditionState.IN_GOVERNANCE,
        EditionState.ADOPTED,
        EditionState.IN_FORCE,
    ):
        found.append(
            ErrorDetail(
                "The document has since been withdrawn or replaced, so there is nothing to reconsider.",
                code="edition_ended",
            )
        )
    return found


def refuse_call_in(*, call_in: CallIn, reason: str, by: Person) -> CallIn:
    """The request is not valid; the decision goes on."""
    return _close(call_in, CallInState.REFUSED, reason, refusals_to_refuse, "call_in.refused", by=by)


def refusals_to_refuse(*, call_in: CallIn, by: Person, reason: str | None = None) -> list[str]:
    """Why the request is not refused."""
    found = _may_become(call_in, CallInState.REFUSED)
    found += permissions.lacks(by, post=Post.CLERK, body=call_in.decision.body, on=timezone.localdate())
    if reason is not None and not reason.strip():
        found.append(ErrorDetail("Enter why the request is not valid.", code="reason_required"))
    return found


def answer_call_in(*, call_in: CallIn, state: CallInState, heard_at: Meeting, answer: str, by: Person) -> CallIn:
    """What the meeting that heard it resolved: the decision stands (`UPHELD`), its decision-maker decides again
    (`REFERRED_BACK`), or it goes to full Council (`TO_COUNCIL`), which then answers the same way."""
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(refusals_to_answer(call_in=call_in, by=by, state=state, heard_at=heard_at, answer=answer))
        call_in.state, call_in.heard_at, call_in.answer = state, heard_at, answer
        _enter(call_in, f"call_in.{state.value}", by=by)
        if state == CallInState.REFERRED_BACK:
            advance.resubmit_after_call_in(decision=call_in.decision, by=by, why=answer)
        return call_in


def refusals_to_answer(
    *,
    call_in: CallIn,
    by: Person,
    state: CallInState | None = None,
    heard_at: Meeting | None = None,
    answer: str | None = None,
) -> list[str]:
    """Why that is not the answer: a meeting that was held hears it, and its clerk writes down what it resolved."""
    found = _may_become(call_in, state or CallInState.UPHELD)
    if answer is not None and not answer.strip():
        found.append(ErrorDetail("Enter what the meeting resolved.", code="resolution_required"))
    if heard_at is None:
        return found
    found += permissions.lacks(by, post=Post.CLERK, body=heard_at.body, on=timezone.localdate())
    if heard_at.state not in HAS_MET:
        found.append(ErrorDetail("Mark the meeting as held first.", code="meeting_not_held"))
    if not _hears(heard_at, call_in):
        found.append(
            ErrorDetail(
                f"The {heard_at.body} cannot hear this call-in at this stage. Choose the meeting "
                f"{whose_meeting(call_in)} that heard it.",
                code="wrong_body",
            )
        )
    if heard_at.starts_at < call_in.received_at:
        found.append(
            ErrorDetail(
                "That meeting was before the request was received. Choose the meeting that heard it.",
                code="meeting_before_request",
            )
        )
    return found


def whose_meeting(call_in: CallIn) -> str:
    """Who hears the call-in now, for a sentence about its meeting."""
    return "of the Council" if call_in.state == CallInState.TO_COUNCIL else "of scrutiny"


def _hears(meeting: Meeting, call_in: CallIn) -> bool:
    """Whether its body is of the kind that hears the call-in now: by its terms of that day, or by those of today, since the
    kind may have been entered wrongly and terms under which something is confirmed stand."""
    days = (timezone.localdate(meeting.starts_at), timezone.localdate())
    kinds = {agreed.legal_kind for day in days if (agreed := terms_of_reference.in_force(meeting.body, day))}
    return HEARS.get(CallInState(call_in.state)) in kinds


def end_call_in(*, call_in: CallIn, reason: str, by: Person) -> CallIn:
    """Nobody hears it any more, and the decision stands: who signed it withdrew it, the time in which scrutiny had to meet
    went by, or the body took the decision back."""
    return _close(call_in, CallInState.UPHELD, reason, refusals_to_end, "call_in.ended", by=by)


def refusals_to_end(*, call_in: CallIn, by: Person, reason: str | None = None) -> list[str]:
    """Why it still waits for a meeting that hears it."""
    found = _may_become(call_in, CallInState.UPHELD)
    found += permissions.lacks(by, post=Post.CLERK, body=call_in.decision.body, on=timezone.localdate())
    if reason is not None and not reason.strip():
        found.append(
            ErrorDetail(
                "Enter why there will be no hearing, such as who withdrew the call-in or the rule under "
                "which it lapsed.",
                code="reason_required",
            )
        )
    return found


def _close(
    call_in: CallIn, state: CallInState, reason: str, refusals: Callable[..., list[str]], action: str, *, by: Person
) -> CallIn:
    """The clerk ends it without a meeting."""
    with chain.write_transaction():
        call_in = CallIn.objects.select_for_update().get(pk=call_in.pk)
        raise_if_errors(refusals(call_in=call_in, by=by, reason=reason))
        call_in.state, call_in.answer = state, reason
        return _enter(call_in, action, by=by)


def _enter(call_in: CallIn, action: str, *, by: Person) -> CallIn:
    """Writes the call-in; what waits for the decision follows it."""
    chain.save_with_entry(call_in, action=action, by=by)
    if call_in.decision.submission:
        edition = call_in.decision.submission.passage.edition
        if effective_dates.is_suspended(call_in.decision):
            adopt.suspend_edition(edition=edition, by=by)
        adopt.update_effective_date(edition=edition, by=by)
    record_changed.send(sender=Decision, pk=call_in.decision_id)
    return call_in


def _may_become(call_in: CallIn, state: CallInState) -> list[str]:
    if state in CALL_IN_TRANSITIONS[CallInState(call_in.state)]:
        return []
    return [
        ErrorDetail(
            f"This call-in is “{call_in.get_state_display().lower()}” and cannot become “{CallInState(state).label.lower()}”.",
            code="invalid_transition",
        )
    ]


def _out_of_time(call_in: CallIn) -> list[str]:
    open_for = effective_dates.window(call_in.decision)
    if open_for is None:
        return [
            ErrorDetail(
                "The decision has not been published, so the call-in period has not started.",
                code="decision_unpublished",
            )
        ]
    if call_in.received_at < open_for.opens:
        return [ErrorDetail("The request was received before the decision was published.", code="before_publication")]
    if not open_for.is_open(call_in.received_at):
        closed = timezone.localtime(open_for.closes)
        return [
            ErrorDetail(
                f"The request is too late. The call-in period ended on {format_date(closed.date())} at {closed:%H:%M}.",
                code="call_in_late",
            )
        ]
    return []


def _too_few(call_in: CallIn) -> list[str]:
    """How many signed who may: councillors who do not sit on the body whose decision it is, wherever else they sit."""
    rule = terms_of_reference.in_force(call_in.decision.body, effective_dates.day_of(call_in.decision))
    needed = rule.call_in_members if rule else 0
    received_on = timezone.localdate(call_in.received_at)
    deciding = Membership.objects.on(received_on).filter(body=call_in.decision.body_id)
    signed = councillors(received_on).exclude(person__in=deciding.values("person"))
    those = set(signed.filter(person__in=call_in.signatories).values_list("person", flat=True))
    found: list[str] = []
    if strangers := Person.objects.filter(pk__in=set(call_in.signatories) - those):
        names = ", ".join(str(person) for person in strangers)
        found.append(
            ErrorDetail(
                f"Only councillors who are not on the {call_in.decision.body} can sign a call-in. Remove: {names}.",
                code="signatory_not_eligible",
            )
        )
    if len(those) < needed:
        found.append(
            ErrorDetail(
                f"A call-in needs {needed} councillors’ signatures. This one has {len(those)}.",
                code="too_few_signatories",
            )
        )
    return found


def councillors(on: date) -> QuerySet[Membership]:
    """The seats that councillors hold on a day."""
    return Membership.objects.on(on).filter(seat=Seat.COUNCILLOR)

"""From which day a decision has effect. Decided, recorded, published and effective are different days: what can
be called in waits for the end of that time, which begins when it is published."""

from collections.abc import Iterable
from datetime import date, timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from governance.models import Basis, Body, CallIn, Decision, DecisionNotice, Terms
from governance.rules import approval_routes, terms_of_reference
from governance.rules.notice_periods import CallInWindow, call_in_window
from governance.states import GRANTING, OUTCOMES_WITHOUT_QUORUM, CallInState, Outcome
from signpost.errors import ErrorDetail

_MOMENT = timedelta(microseconds=1)
# A call-in that somebody still has to answer.
UNANSWERED = (CallInState.RECEIVED, CallInState.ACCEPTED, CallInState.TO_COUNCIL)


def day_of(decision: Decision) -> date:
    """The day whose rules apply: when it was decided, or recorded if no source says when."""
    return decision.decided_on or timezone.localdate(decision.recorded_at)


def first_day(decision: Decision) -> date:
    """The day of the decision itself; of a correction, the day of what it corrects."""
    return day_of(decision.original)


def granted_by(decision: Decision) -> Decision:
    """The entry that is published and called in for the decision. Who puts its minutes right decides nothing anew, so a
    correction waits as long as what it corrects; unless nothing was granted by what the minutes said before, or less than
    its text waited for."""
    told = decision.told_before
    if len(told) == 1:
        return decision
    return next(
        (each for each in reversed(told) if _grants(each) and not approval_routes.is_still_to_come(each)), told[-1]
    )


def _grants(decision: Decision) -> bool:
    """To note lets an edition go on where its route says so; a report that is noted is only heard."""
    return decision.outcome in GRANTING and (decision.outcome != Outcome.NOTED or decision.submission_id is not None)


def why_not_called_in(decision: Decision) -> list[str]:
    """Why nobody may call the decision in, whenever they ask; empty when it can be."""
    grants, decision = _grants(decision), decision.original
    rule = _terms(decision)
    if rule is None or not rule.call_in_days or not terms_of_reference.powers_of(rule).call_in:
        return [ErrorDetail(f"Decisions of the {decision.body} cannot be called in.", code="body_has_no_call_in")]
    if decision.basis == Basis.IMPORTED:
        return [ErrorDetail("This is a historic record, so its call-in period has ended.", code="call_in_historic")]
    if decision.kind != Decision.Kind.RESOLUTION or not grants:
        return [ErrorDetail("This decision approves nothing, so it cannot be called in.", code="nothing_to_call_in")]
    if decision.urgency == Decision.Urgency.SPECIAL_URGENCY:
        return [
            ErrorDetail(
                f"This decision is exempt from call-in: {decision.urgency_agreed_by} agreed that it was urgent.",
                code="exempt_from_call_in",
            )
        ]
    if decision.concerns and is_sent_back(decision.concerns):
        return [
            ErrorDetail(
                "This decision was reconsidered after a call-in and cannot be called in again.",
                code="already_reconsidered",
            )
        ]
    return []


def window(decision: Decision) -> CallInWindow | None:
    """The time in which the decision can be called in; None before it is published, and for one that cannot be."""
    decision = granted_by(decision)
    notice = DecisionNotice.objects.filter(decision=decision).first()
    rule = _terms(decision)
    if notice is None or rule is None or why_not_called_in(decision):
        return None
    return call_in_window(notice.published_at, days=rule.call_in_days or 0, cut_off=rule.call_in_until)


def is_suspended(decision: Decision) -> bool:
    """Whether a call-in that came in time still waits for its answer."""
    return any(
        call_in.state != CallInState.RECEIVED or came_in_time(call_in)
        for call_in in granted_by(decision).call_ins.filter(state__in=UNANSWERED)
    )


def is_called_in(decision: Decision) -> bool:
    """Whether councillors called it in, and nobody let it stand since."""
    return decision.call_ins.exclude(state__in=(CallInState.REFUSED, CallInState.UPHELD)).exists()


def came_in_time(call_in: CallIn) -> bool:
    open_for = window(call_in.decision)
    return open_for is not None and open_for.is_open(call_in.received_at)


def starts_on(decision: Decision) -> date | None:
    """The first day on which the decision has effect. None while that is not known: it was not published yet, a
    call-in waits for its answer, or it was sent back. What closes at an hour counts from the day after."""
    earliest = max(filter(None, (first_day(decision), decision.effective_on)))
    if why_not_called_in(decision):
        return earliest
    if is_suspended(decision) or is_sent_back(decision):
        return None
    upheld = granted_by(decision).call_ins.filter(state=CallInState.UPHELD).select_related("heard_at").first()
    if upheld:
        # Nobody need have heard it: then it ended when that was entered.
        ended = upheld.heard_at.starts_at if upheld.heard_at else upheld.history.latest("history_id").history_date
        return max(earliest, timezone.localdate(ended))
    open_for = window(decision)
    if open_for is None:
        return None
    return max(earliest, timezone.localdate(open_for.closes - _MOMENT) + timedelta(days=1))


def obstacles(decision: Decision) -> list[str]:
    """Why the decision has no effect yet, in sentences; empty when nothing but its day stands in the way."""
    if why_not_called_in(decision):
        return []
    if is_sent_back(decision):
        return [
            ErrorDetail(
                f"The decision was called in and referred back to the {decision.body} to reconsider.",
                code="referred_back_by_call_in",
            )
        ]
    if is_suspended(decision):
        return [
            ErrorDetail(
                "The decision has been called in and is suspended until the call-in is heard.", code="call_in_pending"
            )
        ]
    if not DecisionNotice.objects.filter(decision=granted_by(decision)).exists():
        return [
            ErrorDetail(
                f"The decision of the {decision.body_name} has not been published, so the call-in period "
                "has not started.",
                code="decision_unpublished",
            )
        ]
    return []


def unpublished(bodies: Iterable[Body]) -> list[Decision]:
    """What these decided that can be called in, and that has no effect before it is published. Only bodies whose terms ever
    allowed a call-in are looked at: others publish no notice."""
    called_in = Terms.objects.filter(body__in=list(bodies), call_in_days__gt=0)
    holding = Decision.objects.holding()
    corrections = holding.filter(kind=Decision.Kind.CORRECTION, outcome__in=GRANTING, body__in=called_in.values("body"))
    corrected = [granted_by(each).pk for each in corrections.select_related("concerns") if _grants(each)]
    found = Decision.objects.standing().filter(
        Q(pk__in=holding.values("pk")) | Q(pk__in=corrected) | Q(pk__in=Decision.objects.unconfirmed().values("pk")),
        body__in=called_in.values("body"),
        published_notice=None,
        kind__in=(Decision.Kind.RESOLUTION, Decision.Kind.CORRECTION),
        outcome__in=GRANTING,
    )
    recorded_here = found.exclude(basis=Basis.IMPORTED).select_related("body", "agenda_item")
    return [each for each in recorded_here if granted_by(each) == each and not why_not_called_in(each)]


def _terms(decision: Decision) -> Terms | None:
    return terms_of_reference.in_force(decision.body, day_of(decision))


def sent_back(body: Body, *, replaces: Decision | None = None) -> QuerySet[Decision]:
    """What the body is still to decide again after a call-in, as far as it is about no edition: which comes back by itself.
    Once: whatever else named it would be decided past any call-in. What `replaces` decided again is to be so still."""
    again = Decision.objects.standing().made().filter(kind=Decision.Kind.RESOLUTION, concerns=OuterRef("pk"))
    if replaces:
        again = again.exclude(pk=replaces.pk)
    asked = body.decisions.settled().filter(call_ins__state=CallInState.REFERRED_BACK, submission__isnull=True)
    return asked.exclude(Exists(again.exclude(outcome__in=OUTCOMES_WITHOUT_QUORUM)))


def is_sent_back(decision: Decision) -> bool:
    """Whether it was called in and its decision-maker must decide again."""
    return granted_by(decision).call_ins.filter(state=CallInState.REFERRED_BACK).exists()

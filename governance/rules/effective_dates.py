"""Calculate when a decision takes effect.

The decided, recorded, published and effective dates can all differ. A decision that can be called in takes effect
after the call-in period, which starts on publication.
"""

from collections.abc import Collection
from datetime import date, datetime, time, timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from governance.models import Basis, Body, CallIn, Decision, DecisionNotice, Terms
from governance.models.decisions.decision import Status
from governance.rules import approval_routes, terms_of_reference
from governance.rules.notice_periods import CallInWindow, call_in_window
from governance.states import GRANTING, OUTCOMES_WITHOUT_QUORUM, CallInState, Outcome
from signpost.errors import ErrorDetail

_MOMENT = timedelta(microseconds=1)
# States in which a call-in is still awaiting a response.
UNANSWERED = (CallInState.RECEIVED, CallInState.ACCEPTED, CallInState.TO_COUNCIL)


def day_of(decision: Decision) -> date:
    """Return the date whose rules apply: the decision date, or the recording date if that is unknown."""
    return decision.decided_on or timezone.localdate(decision.recorded_at)


def first_day(decision: Decision) -> date:
    """Return the date of the decision or, for a correction, of the original decision."""
    return day_of(decision.original)


def granted_by(decision: Decision) -> Decision:
    """Return the version of the decision that publication and call-in apply to.

    Correcting the minutes is not a new decision, so a correction shares the original's call-in period, unless the
    earlier version granted nothing or less than the route required.
    """
    versions = decision.correction_chain
    if len(versions) == 1:
        return decision
    return next(
        (version for version in reversed(versions) if _grants(version) and not approval_routes.is_undecided(version)),
        versions[-1],
    )


def _grants(decision: Decision) -> bool:
    """Return whether the outcome grants something. Noting a submission can advance it, but noting a report does not."""
    return decision.outcome in GRANTING and (decision.outcome != Outcome.NOTED or decision.submission_id is not None)


def validate_can_be_called_in(decision: Decision) -> list[str]:
    """Return the reasons why the decision can never be called in, or an empty list if it can be."""
    grants = _grants(decision)
    decision = decision.original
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


def get_notice(decision: Decision) -> DecisionNotice | None:
    """Return the decision's notice. Another team's date is typed in, so a correction of the same item can replace it."""
    if decision.is_external and decision.agenda_item_id:
        return DecisionNotice.objects.filter(decision__agenda_item=decision.agenda_item_id).order_by("pk").last()
    return DecisionNotice.objects.filter(decision=decision).first()


def window(decision: Decision) -> CallInWindow | None:
    """Return the call-in period, or None if the decision is unpublished or cannot be called in."""
    decision = granted_by(decision)
    notice = get_notice(decision)
    if notice is None or (rule := _terms(decision)) is None or validate_can_be_called_in(decision):
        return None
    # A corrected meeting can be later than the date of publication that was copied from another body's record.
    decided_at = timezone.make_aware(datetime.combine(first_day(decision), time.min))
    return call_in_window(max(notice.published_at, decided_at), days=rule.call_in_days or 0, cut_off=rule.call_in_until)


def is_suspended(decision: Decision) -> bool:
    """Return whether a call-in received in time is still awaiting a response."""
    return any(
        call_in.state != CallInState.RECEIVED or was_received_in_time(call_in)
        for call_in in granted_by(decision).call_ins.filter(state__in=UNANSWERED)
    )


def is_called_in(decision: Decision) -> bool:
    """Return whether the decision has a call-in that has not been refused or ended with the decision upheld."""
    return decision.call_ins.exclude(state__in=(CallInState.REFUSED, CallInState.UPHELD)).exists()


def was_received_in_time(call_in: CallIn) -> bool:
    if call_in.decision.is_external:
        return True  # The body's own team rules on that.
    period = window(call_in.decision)
    return period is not None and period.is_open(call_in.received_at)


def starts_on(decision: Decision) -> date | None:
    """Return the first day on which the decision has effect.

    Return None while it is unpublished, suspended by a call-in or referred back. If the call-in period closes during
    a day, the decision takes effect the next day.
    """
    earliest = max(filter(None, (first_day(decision), decision.effective_on)))
    if validate_can_be_called_in(decision):
        return earliest
    call_ins = list(granted_by(decision).call_ins.select_related("heard_at"))
    if call_ins and (is_suspended(decision) or is_sent_back(decision)):
        return None
    upheld = next((call_in for call_in in call_ins if call_in.state == CallInState.UPHELD), None)
    if upheld:
        # A call-in with no hearing ended when its outcome was recorded.
        ended = upheld.heard_at.starts_at if upheld.heard_at else upheld.history.latest("history_id").history_date
        return max(earliest, timezone.localdate(ended))
    period = window(decision)
    if period is None:
        return None
    return max(earliest, timezone.localdate(period.closes - _MOMENT) + timedelta(days=1))


def blocking_errors(decision: Decision) -> list[str]:
    """Return the errors that stop the decision taking effect, other than waiting for its date."""
    if validate_can_be_called_in(decision):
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
        if decision.is_external:
            message = f"Enter when the {decision.body_name} published its decision, which started the call-in period."
            return [ErrorDetail(message, code="decision_unpublished")]
        return [
            ErrorDetail(
                f"The decision of the {decision.body_name} has not been published, so the call-in period "
                "has not started.",
                code="decision_unpublished",
            )
        ]
    return []


def publication_candidates(bodies: Collection[Body]) -> QuerySet[Decision]:
    """Return the decisions with no published notice that `unpublished_decisions()` chooses from."""
    return (
        Decision.records.exclude_replaced()
        .filter(
            body__in=Terms.objects.filter(body__in=bodies, call_in_days__gt=0).values("body"),
            published_notice=None,
            kind__in=(Decision.Kind.RESOLUTION, Decision.Kind.CORRECTION),
            outcome__in=GRANTING,
        )
        .exclude(basis=Basis.IMPORTED)
    )


def unpublished_decisions(bodies: Collection[Body]) -> list[Decision]:
    """Return these bodies' decisions that can be called in, and so have no effect until published.

    Only bodies whose terms have ever allowed call-in are checked, because others publish no notice.
    """
    called_in = Terms.objects.filter(body__in=bodies, call_in_days__gt=0)
    holding = Decision.records.still_valid()
    corrections = holding.filter(kind=Decision.Kind.CORRECTION, outcome__in=GRANTING, body__in=called_in.values("body"))
    corrected = [granted_by(decision).pk for decision in corrections.select_related("concerns") if _grants(decision)]
    applies = Q(current__status=Status.CURRENT) | Q(pk__in=corrected) | Q(pk__in=Decision.records.unconfirmed())
    recorded_here = publication_candidates(bodies).filter(applies).select_related("body", "agenda_item")
    return [
        decision
        for decision in recorded_here
        if granted_by(decision) == decision and not validate_can_be_called_in(decision)
    ]


def _terms(decision: Decision) -> Terms | None:
    return terms_of_reference.in_force(decision.body, day_of(decision))


def awaiting_reconsideration(body: Body | None, *, replaces: Decision | None = None) -> QuerySet[Decision]:
    """Return the decisions that a call-in referred back and the body has yet to reconsider. None means every body.

    Decisions on editions are excluded, because those return through their route. Each can be reconsidered only once,
    or a second decision citing it would escape call-in. A reconsideration passed as `replaces` is ignored.
    """
    reconsidered = (
        Decision.records.exclude_replaced()
        .exclude_voided()
        .filter(kind=Decision.Kind.RESOLUTION, concerns=OuterRef("pk"))
    )
    if replaces:
        reconsidered = reconsidered.exclude(pk=replaces.pk)
    decisions = body.decisions.confirmed_or_imported() if body else Decision.records.confirmed_or_imported()
    referred = decisions.filter(call_ins__state=CallInState.REFERRED_BACK, submission__isnull=True)
    return referred.exclude(Exists(reconsidered.exclude(outcome__in=OUTCOMES_WITHOUT_QUORUM)))


def is_sent_back(decision: Decision) -> bool:
    """Return whether a call-in referred the decision back to its decision-maker."""
    return granted_by(decision).call_ins.filter(state=CallInState.REFERRED_BACK).exists()

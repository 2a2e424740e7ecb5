"""The later status of a decision, for its page and the registers.

Covers publication, call-in, rescission, correction, reconsideration and conditions.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.utils import timezone

from governance.core.ledger import corrections
from governance.models import Basis, CallIn, Condition, Decision, DecisionNotice, Override
from governance.models.decisions.decision import FROM_ANOTHER_RECORD, Status
from governance.rules import effective_dates, exempt_information
from governance.rules.notice_periods import CallInWindow
from governance.states import GRANTING, CallInState, Outcome
from signpost.caching.expiry import has_passed
from signpost.dates import format_date, format_time

# A decision recorded later than this after its meeting is flagged as late.
LATE_AFTER = timedelta(days=7)
DRAFT = "Draft, not yet confirmed."


@dataclass(frozen=True, slots=True)
class FollowUp:
    """Events after a decision was recorded. Unknown dates are None."""

    decision: Decision
    published_at: datetime | None
    # None if the date is not yet known or the decision has no effect.
    effective_on: date | None
    window: CallInWindow | None
    call_ins: tuple[CallIn, ...]
    conditions: tuple[Condition, ...]
    overrides: tuple[Override, ...]
    rescinded_by: Decision | None
    corrected_by: Decision | None
    decided_again_by: Decision | None
    # Days between the decision and its recording, if that was late.
    days_late: int | None

    @property
    def is_sent_back(self) -> bool:
        return any(call_in.state == CallInState.REFERRED_BACK for call_in in self.call_ins)

    @property
    def is_struck_through(self) -> bool:
        """Whether the decision no longer applies, and so is shown struck through."""
        return self.rescinded_by is not None or self.corrected_by is not None or self.is_sent_back

    @property
    def ended_by(self) -> Decision | None:
        """The later decision that rescinded or corrected it, or replaced it after a call-in."""
        return self.rescinded_by or self.corrected_by or (self.decided_again_by if self.is_sent_back else None)

    @property
    def is_draft(self) -> bool:
        """Whether the decision is still unconfirmed."""
        return not self.decision.is_settled


@dataclass(frozen=True, slots=True)
class RelatedRows:
    """The parts of a `FollowUp` that no other decision changes."""

    published_at: datetime | None
    call_ins: tuple[CallIn, ...]
    overrides: tuple[Override, ...]


def load_related_rows(decision_id: int, item_id: int | None) -> RelatedRows:
    call_ins = CallIn.objects.filter(decision=decision_id).select_related("heard_at__body").order_by("received_at")
    overrides = Override.objects.filter(agenda_item=item_id).select_related("person", "asked_by", "agreed_by")
    return RelatedRows(
        published_at=DecisionNotice.objects.filter(decision=decision_id).values_list("published_at", flat=True).first(),
        call_ins=tuple(call_ins),
        overrides=tuple(overrides) if item_id else (),
    )


def for_decision(decision: Decision, *, rows: RelatedRows | None = None) -> FollowUp:
    """Return what has happened to the decision since it was recorded.

    To save queries, pass `rows` if they are already loaded.
    """
    rows = rows or load_related_rows(effective_dates.granted_by(decision).pk, decision.agenda_item_id)
    published_at = rows.published_at
    if decision.is_external and (notice := effective_dates.get_notice(decision)):
        published_at = notice.published_at
    return FollowUp(
        decision=decision,
        published_at=published_at,
        effective_on=effective_dates.starts_on(decision) if decision.current.is_valid and decision.decided_on else None,
        window=effective_dates.window(decision) if rows.published_at else None,
        call_ins=rows.call_ins,
        conditions=tuple(
            decision.conditions.select_related("discharge__current", "owner", "discharger").for_the_public()
        ),
        overrides=rows.overrides,
        rescinded_by=_find_rescission(decision),
        corrected_by=_find_correction(decision),
        decided_again_by=_find_reconsideration(decision),
        days_late=days_late(decision),
    )


def days_late(decision: Decision) -> int | None:
    """Return how many days after it was taken the decision was recorded, or None if on time or undated."""
    if decision.decided_on is None or decision.basis in FROM_ANOTHER_RECORD or decision.is_mistake:
        return None
    if decision.is_direct_correction and decision.concerns:
        return days_late(decision.concerns)
    late = timezone.localdate(decision.recorded_at) - decision.decided_on
    return late.days if late > LATE_AFTER else None


def describe(found: FollowUp) -> list[str]:
    """Return the status as sentences for the public. They reveal nothing from a private item."""
    messages = []
    if found.is_draft:
        messages.append(DRAFT)
    if found.decision.is_for_information:
        messages.append("Noted for information. No decision was taken.")
    if found.decision.delegates:
        ends_on = found.decision.delegates_until
        until = f"until {format_date(ends_on)}" if ends_on else "until revoked"
        messages.append(
            f"This decision delegates authority to act for the {found.decision.body} between meetings "
            f"({Basis(found.decision.delegates).label.lower()}), "
            f"{until}."
        )
    messages += describe_recording(found)
    if found.corrected_by:
        replaces = "replaced" if found.rescinded_by else "replaces"
        day = format_date(found.corrected_by.corrected_on or effective_dates.day_of(found.corrected_by))
        subject = "This record was" if found.decision.original.is_external else "The minutes were"
        messages.append(f"{subject} corrected on {day}. The correction {replaces} this decision.")
    if found.rescinded_by:
        messages.append(
            f"The {found.rescinded_by.body_name} rescinded this decision on {_format_decision_date(found.rescinded_by)}."
        )
    messages += _describe_call_ins(found)
    is_mistake = found.decision.outcome == Outcome.ENTERED_BY_MISTAKE
    if found.effective_on and found.effective_on != found.decision.original.decided_on and not is_mistake:
        messages.append(describe_effective_date(found.effective_on))
    return messages


def describe_correction(decision: Decision) -> list[str]:
    """Return the note that dates every correction since publication, or an empty list."""
    note = decision.correction_note
    return [f"{note}."] if note else []


def describe_effective_date(day: date) -> str:
    return f"It takes effect on {format_date(day)}."


def describe_recording(found: FollowUp) -> list[str]:
    """Return the sentences of `describe()` that are about how the decision was recorded."""
    messages = [
        f"On {format_date(timezone.localdate(override.at))}, two officers gave permission for one person to "
        f"hold two roles, allowing someone with another role in this decision to {override.get_duty_display()}."
        for override in found.overrides
    ]
    if found.days_late:
        messages.append(f"This decision was recorded {found.days_late} days after it was taken.")
    return messages


def _describe_call_ins(status: FollowUp) -> list[str]:
    messages = []
    if _awaits_notice(status):
        messages.append(_describe_wait(status.decision))
    messages += _describe_deadline(status.window, status.call_ins)
    replaced_on = _format_decision_date(status.decided_again_by) if status.decided_again_by else ""
    messages += _describe_requests(status.decision, status.call_ins, replaced_on=replaced_on)
    return messages


def _awaits_notice(status: FollowUp) -> bool:
    """Return whether only the notice is missing. Every other confirmed decision has an effective date."""
    is_dated = status.decision.decided_on is not None
    holds = is_dated and not status.is_draft and not status.is_struck_through
    return holds and status.published_at is None and status.effective_on is None


def _find_rescission(decision: Decision) -> Decision | None:
    """Return the rescission of the decision or of its correction."""
    if decision.current.undone_at is None:
        return None
    rescissions = Decision.records.confirmed_or_imported().filter(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING)
    return rescissions.filter(concerns__in=(decision.pk, decision.current.version_id)).order_by("pk").last()


def _find_correction(decision: Decision) -> Decision | None:
    if decision.current.status != Status.CORRECTED:
        return None
    return decision.later.confirmed_or_imported().filter(kind=Decision.Kind.CORRECTION).latest("pk")


def _find_reconsideration(decision: Decision) -> Decision | None:
    """Return the resolution that replaced this one, on the same snapshot (or on none)."""
    later = decision.later.confirmed_or_imported().exclude_voided()
    return later.filter(kind=Decision.Kind.RESOLUTION, pin=decision.pin_id).order_by("pk").last()


def _format_decision_date(decision: Decision) -> str:
    return format_date(decision.decided_on) if decision.decided_on else "an unknown date"


def _describe_wait(decision: Decision) -> str:
    if decision.is_external:
        return "This decision takes effect when its call-in period ends."
    return "This decision is not yet in effect. The call-in period starts when the clerk publishes it."


def _describe_deadline(window: CallInWindow | None, call_ins: Iterable[CallIn]) -> list[str]:
    """Return the sentence that gives the deadline, or none if it has passed or the decision has been called in."""
    still_to_come = all(request.state == CallInState.REFUSED for request in call_ins)
    if window and still_to_come and not has_passed(window.closes, timezone.now()):
        closes = window.stated_deadline
        return [f"It can be called in until {format_time(closes)} on {format_date(closes.date())}."]
    return []


def _describe_requests(decision: Decision, call_ins: Iterable[CallIn], *, replaced_on: str) -> list[str]:
    """Return a sentence for each request, revealing nothing from a private item.

    `replaced_on` dates the decision taken after a referral back, if any.
    """
    messages = []
    for call_in in call_ins:
        match call_in.state:
            case CallInState.REFUSED:
                # The reason may say what a private decision was about.
                reason = (
                    ""
                    if exempt_information.is_private_decision(decision)
                    else f": {call_in.answer.strip().rstrip('.')}"
                )
                ruling = f"A call-in request was ruled invalid{reason}."
                messages.append(corrections.add_note(ruling, corrections.get_corrected_on(call_in)))
            case CallInState.RECEIVED if not effective_dates.was_received_in_time(call_in):
                messages.append(
                    "A call-in request was received outside the call-in period and does not delay this decision."
                )
            case CallInState.RECEIVED | CallInState.ACCEPTED | CallInState.TO_COUNCIL:
                messages.append(
                    "This decision has been called in and cannot be implemented until the call-in is resolved."
                )
            case CallInState.UPHELD if call_in.heard_at is None:
                messages.append("This decision was called in and stands. The call-in ended without a hearing.")
            case CallInState.UPHELD:
                messages.append("This decision was called in and upheld.")
            case CallInState.REFERRED_BACK:
                then = f". It was replaced by the decision of {replaced_on}" if replaced_on else ""
                messages.append(
                    f"Not implemented: this decision was called in and referred back for reconsideration{then}."
                )
    return messages

"""What became of a decision: published, called in, rescinded, corrected, decided again, its conditions met. Read for
the pages of a decision and the registers."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.utils import timezone

from governance.models import Basis, CallIn, Condition, Decision, DecisionNotice, Override
from governance.rules import effective_dates, exempt_information
from governance.rules.notice_periods import CallInWindow
from governance.states import GRANTING, CallInState, Outcome
from signpost.dates import format_date

# A decision recorded later than this after its meeting is flagged as late.
LATE_AFTER = timedelta(days=7)
DRAFT = "Draft, not yet confirmed."


@dataclass(frozen=True, slots=True)
class Aftermath:
    """What came after one decision was recorded. Days that nobody stated are None."""

    decision: Decision
    published_at: datetime | None
    # From when it has effect; None while that is not known, or when it has none.
    effective_on: date | None
    window: CallInWindow | None
    call_ins: tuple[CallIn, ...]
    conditions: tuple[Condition, ...]
    overrides: tuple[Override, ...]
    rescinded_by: Decision | None
    corrected_by: Decision | None
    decided_again_by: Decision | None
    # How many days after it was decided it was recorded, when that is late.
    days_late: int | None

    @property
    def is_suspended(self) -> bool:
        """Whether a call-in that came in time waits for its answer."""
        return effective_dates.is_suspended(self.decision)

    @property
    def is_sent_back(self) -> bool:
        return any(each.state == CallInState.REFERRED_BACK for each in self.call_ins)

    @property
    def is_struck_through(self) -> bool:
        """Whether it no longer holds: it stays to be read, struck through."""
        return self.rescinded_by is not None or self.corrected_by is not None or self.is_sent_back

    @property
    def ended_by(self) -> Decision | None:
        """The later decision that rescinded or corrected it, or was made in its place after a call-in."""
        return self.rescinded_by or self.corrected_by or (self.decided_again_by if self.is_sent_back else None)

    @property
    def is_draft(self) -> bool:
        """Whether it is published as a draft: nobody has confirmed it yet."""
        return not self.decision.is_settled


def of(decision: Decision, *, on: date | None = None) -> Aftermath:
    """What became of the decision, as the record has it now."""
    notice = DecisionNotice.objects.filter(decision=decision).first()
    holds = Decision.objects.holding().filter(pk=decision.pk).exists()
    item, later = decision.agenda_item, _later(decision)
    return Aftermath(
        decision=decision,
        published_at=notice.published_at if notice else None,
        effective_on=effective_dates.starts_on(decision) if holds and decision.decided_on else None,
        window=effective_dates.window(decision),
        call_ins=tuple(decision.call_ins.select_related("heard_at__body").order_by("received_at")),
        conditions=tuple(decision.conditions.select_related("discharge", "owner", "discharger").for_the_public()),
        overrides=tuple(item.overrides.select_related("person", "asked_by", "agreed_by")) if item else (),
        rescinded_by=_rescinded_by(later),
        corrected_by=_first(later, Decision.Kind.CORRECTION),
        decided_again_by=_decided_again_by(decision),
        days_late=days_late(decision),
    )


def days_late(decision: Decision) -> int | None:
    """How many days after its meeting a decision was recorded, if that is late; None when it was not, or when no
    day is stated."""
    if decision.decided_on is None or decision.basis == Basis.IMPORTED or decision.is_mistake:
        return None
    late = timezone.localdate(decision.recorded_at) - decision.decided_on
    return late.days if late > LATE_AFTER else None


def sentences(found: Aftermath) -> list[str]:
    """The same in sentences, for readers: nothing in them that a private item keeps."""
    said = []
    if found.is_draft:
        said.append(DRAFT)
    if found.decision.is_for_information:
        said.append("Noted for information. No decision was taken.")
    if found.decision.delegates:
        until = found.decision.delegates_until
        said.append(
            f"This decision delegates authority to act for the {found.decision.body} between meetings "
            f"({Basis(found.decision.delegates).label.lower()}), "
            f"{f'until {format_date(until)}' if until else 'until revoked'}."
        )
    for override in found.overrides:
        said.append(
            f"On {format_date(timezone.localdate(override.at))}, two officers approved a separation of duties "
            f"exception, allowing someone with another role in this decision to {override.get_duty_display()}."
        )
    if found.days_late:
        said.append(f"This decision was recorded {found.days_late} days after it was taken.")
    if found.corrected_by:
        replaces = "replaced" if found.rescinded_by else "replaces"
        said.append(
            f"The minutes were corrected on {_on(found.corrected_by)}. The correction {replaces} this decision."
        )
    if found.rescinded_by:
        said.append(f"The {found.rescinded_by.body_name} rescinded this decision on {_on(found.rescinded_by)}.")
    said += _of_call_in(found)
    is_mistake = found.decision.outcome == Outcome.ENTERED_BY_MISTAKE
    if found.effective_on and found.effective_on != found.decision.decided_on and not is_mistake:
        said.append(f"It takes effect on {format_date(found.effective_on)}.")
    return said


def _of_call_in(found: Aftermath) -> list[str]:
    said = []
    if _waits_for_its_notice(found):
        said.append("This decision is not yet in effect. The call-in period starts when the clerk publishes it.")
    still_to_come = all(each.state == CallInState.REFUSED for each in found.call_ins)
    if found.window and still_to_come and found.window.is_open(timezone.now()):
        closes = timezone.localtime(found.window.closes)
        said.append(f"It can be called in until {closes:%H:%M} on {format_date(closes.date())}.")
    for call_in in found.call_ins:
        match call_in.state:
            case CallInState.REFUSED:
                # The reason may say what a private decision was about.
                why = "" if exempt_information.covers(found.decision) else f": {call_in.answer.strip().rstrip('.')}"
                said.append(f"A call-in request was ruled invalid{why}.")
            case CallInState.RECEIVED if not effective_dates.came_in_time(call_in):
                said.append(
                    "A call-in request was received outside the call-in period and does not delay this decision."
                )
            case CallInState.RECEIVED | CallInState.ACCEPTED | CallInState.TO_COUNCIL:
                said.append("This decision has been called in and cannot be implemented until the call-in is resolved.")
            case CallInState.UPHELD if call_in.heard_at is None:
                said.append("This decision was called in and stands. The call-in ended without a hearing.")
            case CallInState.UPHELD:
                said.append("This decision was called in and upheld.")
            case CallInState.REFERRED_BACK:
                again = found.decided_again_by
                then = f". It was replaced by the decision of {_on(again)}" if again else ""
                said.append(
                    f"Not implemented: this decision was called in and referred back for reconsideration{then}."
                )
    return said


def _waits_for_its_notice(found: Aftermath) -> bool:
    """Whether it holds and only its notice is missing: whatever else was confirmed has a day from which it has effect."""
    is_dated = found.decision.decided_on is not None
    holds = is_dated and not found.is_draft and not found.is_struck_through
    return holds and found.published_at is None and found.effective_on is None


def _later(decision: Decision) -> list[Decision]:
    """What counts of what was decided about it, the latest first."""
    return list(Decision.objects.settled().filter(concerns=decision).order_by("-pk"))


def _decided_again_by(decision: Decision) -> Decision | None:
    """What was resolved in its place on the same text, or on none as it was."""
    again = Decision.objects.settled().made().filter(concerns=decision, kind=Decision.Kind.RESOLUTION)
    return again.filter(pin=decision.pin_id).order_by("-pk").first()


def _rescinded_by(later: Iterable[Decision]) -> Decision | None:
    """What rescinded the decision itself, or as it was corrected."""
    rescission = _first(later, Decision.Kind.RESCISSION, lambda each: each.outcome in GRANTING)
    correction = None if rescission else _first(later, Decision.Kind.CORRECTION)
    return _rescinded_by(_later(correction)) if correction else rescission


def _first(
    later: Iterable[Decision], kind: Decision.Kind, is_meant: Callable[[Decision], bool] = lambda each: True
) -> Decision | None:
    return next((each for each in later if each.kind == kind and is_meant(each)), None)


def _on(decision: Decision) -> str:
    return format_date(decision.decided_on) if decision.decided_on else "an unknown date"

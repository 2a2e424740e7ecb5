"""The sentences about call-in in a decision's status. They reveal nothing from a private item."""

from collections.abc import Iterable

from django.utils import timezone

from governance.core.ledger import corrections
from governance.models import CallIn, Decision
from governance.rules import effective_dates, exempt_information
from governance.rules.notice_periods import CallInWindow
from governance.states import CallInState
from signpost.caching.expiry import has_passed
from signpost.dates import format_date, format_time


def describe_wait(decision: Decision) -> str:
    if decision.is_external:
        return "This decision takes effect when its call-in period ends."
    return "This decision is not yet in effect. The call-in period starts when the clerk publishes it."


def describe_deadline(window: CallInWindow | None, call_ins: Iterable[CallIn]) -> list[str]:
    """Return the sentence that gives the deadline, or none if it has passed or the decision has been called in."""
    still_to_come = all(request.state == CallInState.REFUSED for request in call_ins)
    if window and still_to_come and not has_passed(window.closes, timezone.now()):
        closes = window.stated_deadline
        return [f"It can be called in until {format_time(closes)} on {format_date(closes.date())}."]
    return []


def describe_requests(decision: Decision, call_ins: Iterable[CallIn], *, replaced_on: str) -> list[str]:
    """Return a sentence for each request. `replaced_on` dates the decision taken after a referral back, if any."""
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

"""Invented decisions by a Cabinet Member: a key decision that is called in and upheld, and an exempt decision."""

from datetime import date, timedelta
from typing import Any

from cms.launch.demo.dates import as_of
from cms.launch.demo.governance.steps import (
    BOARD,
    CABINET,
    INVENTED,
    get_body,
    get_person,
    hold_scrutiny_meeting,
    moment,
)
from governance.decisions.actions import confirm, delegated, publish
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.models import Access, Basis, CallIn, Decision, Membership, Person, PlannedDecision, Seat
from governance.rules.types import Formalities, Mandate, Privacy, Resolution
from governance.scrutiny.call_in import actions as call_in_actions
from governance.states import CallInState, Outcome

TITLE = "Overnight short breaks: two more places"
CLAUSE = f"Constitution, part 3: what the Cabinet Member decides. {INVENTED}"


def load(today: date) -> None:
    """Run after `documents.load()`. Each step has its own date, the last about two weeks ago."""
    clerk = get_person("clerk")
    # Count from a Tuesday, so that the decision, the call-in and its hearing all fall on weekdays.
    today -= timedelta(days=(today.weekday() - 1) % 7)
    decided_on = today - timedelta(weeks=4)
    with as_of(moment(today - timedelta(weeks=10))):
        planned = give_notice(
            TITLE, "Whether to pay for two more places where disabled children can stay overnight.", decided_on
        )
    with as_of(moment(decided_on)):
        decision = _decide_on_places(planned)
    called_in_on = decided_on + timedelta(days=2)
    with as_of(moment(called_in_on)):
        call_in = _call_in(decision, called_in_on, clerk)
    with as_of(moment(today - timedelta(weeks=2), hour=16)):
        _hold_call_in_hearing(call_in, clerk)
    with as_of(moment(today - timedelta(weeks=3))):
        _decide_in_private(today - timedelta(weeks=3))


def give_notice(title: str, about: str, decide_from: date) -> PlannedDecision:
    """Put a key decision about short breaks on the Cabinet Member's forward plan."""
    clerk = get_person("clerk")
    planned = forward_plan_actions.plan_decision(
        body=get_body(CABINET),
        title=title,
        about=about,
        is_key=True,
        decide_from=decide_from,
        consulted="Families who use short breaks, and the parent carer forum",
        contact="Democratic Services, committees@example.org",
        by=clerk,
    )
    return forward_plan_actions.give_notice(planned=planned, by=clerk)


def publish_decision(title: str, resolution: Resolution, *, is_confirmed: bool = True, **details: Any) -> Decision:
    """Record a decision by the Cabinet Member, and publish its notice."""
    clerk = get_person("clerk")
    member = get_person("cabinet")
    mandate = Mandate(basis=Basis.INDIVIDUAL_EXECUTIVE, decided_by=member, clause=CLAUSE)
    decision = delegated.decide_outside_a_meeting(
        body=get_body(CABINET), title=title, mandate=mandate, resolution=resolution, by=clerk, **details
    )
    if is_confirmed:
        confirm.confirm_decision(decision=decision, by=member)
    publish.publish_notice(decision=decision, by=clerk)
    return decision


def _decide_on_places(planned: PlannedDecision) -> Decision:
    resolution = Resolution(
        outcome=Outcome.APPROVED,
        wording="That two more places for overnight short breaks be paid for, for two years.",
        decided_on=planned.decide_from,
        reasons="Thirty families are waiting for an overnight break, some of them for more than a year.",
        alternatives="To wait for the new contracts in April. Not chosen, since families cannot wait so long.",
        formalities=Formalities(is_key=True, planned=planned, conflicts="None.", dispensations="None."),
    )
    return publish_decision(TITLE, resolution)


def _decide_in_private(on: date) -> None:
    """Record an exempt decision on a provider's fee. The public sees the outcome and the ground, but not the amount."""
    resolution = Resolution(
        outcome=Outcome.APPROVED,
        wording="That Larkspur Minibuses be paid £41 a journey.",
        decided_on=on,
        reasons="Two other firms asked for more.",
        alternatives="To run the minibuses itself. Not chosen, since that costs more.",
        public_title="A fee for taking children to school",
        public_wording=f"That the fee of one firm that takes children to school be agreed. ({INVENTED}.)",
        formalities=Formalities(conflicts="None.", dispensations="None."),
    )
    reason = "Naming the fee would harm the council’s negotiations with other firms."
    privacy = Privacy(access=Access.EXEMPT, exempt_paragraph=3, closed_reason=reason)
    publish_decision("Fee of Larkspur Minibuses for 2026", resolution, privacy=privacy)


def _call_in(decision: Decision, on: date, clerk: Person) -> CallIn:
    """Record a call-in by two councillors from another body."""
    others = Membership.objects.filter(seat=Seat.COUNCILLOR, body__slug=BOARD)
    call_in = call_in_actions.receive_call_in(
        decision=decision,
        received_at=moment(on),
        grounds="It does not say where the places will be, so nobody can tell which families can reach them.",
        signatories=[membership.person for membership in others.exclude(person__user__isnull=False).order_by("pk")[:2]],
        by=clerk,
    )
    return call_in_actions.accept_call_in(call_in=call_in, by=clerk)


def _hold_call_in_hearing(call_in: CallIn, clerk: Person) -> None:
    meeting = hold_scrutiny_meeting(call_in.received_at + timedelta(days=12), f"Call-in: {TITLE}")
    call_in_actions.answer_call_in(
        call_in=call_in,
        state=CallInState.UPHELD,
        heard_at=meeting,
        answer="That the decision stand. The Board heard that one place is in the north of the city and one in the south.",
        by=clerk,
    )

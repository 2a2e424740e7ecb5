"""The next step for a decision that is called in, or whose call-in period has not ended."""

from dataclasses import replace
from datetime import date

from django.utils import timezone
from django.utils.text import capfirst

from governance.models import CallIn, Decision
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps.edition_step import EditionStep, build_clerk_step, link_to_decision
from governance.overview.next_steps.jobs import Job
from governance.rules import effective_dates
from governance.states import CallInState
from governance.ui.record_urls import get_detail_url


def get_job(call_in: CallIn) -> Job:
    """Return the clerk's job, which is the same whether or not the decision is about an edition."""
    if call_in.state == CallInState.RECEIVED:
        return Job.RULE_ON_CALL_IN
    return Job.RECORD_CALL_IN_OUTCOME


def find_call_in_step(facts: SharedFacts, today: date) -> EditionStep | None:
    call_in = facts.loader.call_ins.get(facts.edition.pk)
    if call_in is None:
        return None
    body = call_in.decision.body
    step = build_clerk_step(body, today, get_job(call_in))
    if call_in.state != CallInState.RECEIVED:
        hearer = "full Council" if call_in.state == CallInState.TO_COUNCIL else "scrutiny"
        step = replace(step, waits_for=capfirst(hearer), heading=f"Waiting for {hearer} to hear the call-in")
    return replace(
        step,
        since=timezone.localdate(call_in.received_at),
        url=get_detail_url(call_in),
        is_task=False,
        detail=f"The decision of the {body} has been called in, and is suspended until the call-in is heard.",
        links=[link_to_decision(call_in.decision)],
    )


def find_notice_step(decision: Decision, today: date) -> EditionStep | None:
    """Return the step for a decision that the call-in rules keep from taking effect."""
    errors = effective_dates.blocking_errors(decision)
    if not errors:
        return None
    is_sent_back = effective_dates.is_sent_back(decision)
    job = Job.RECONSIDER if is_sent_back else Job.START_CALL_IN_PERIOD
    return replace(
        build_clerk_step(decision.body, today, job),
        since=effective_dates.day_of(decision),
        url=get_detail_url(decision.body if is_sent_back else decision),
        is_task=False,
        detail=" ".join(errors),
        subject=effective_dates.granted_by(decision),
        actions=("publish",),
        links=[link_to_decision(decision)],
    )

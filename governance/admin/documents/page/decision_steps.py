"""The next step for an edition whose decision has been recorded: sign-off, conditions and call-in."""

from dataclasses import replace

from django.utils.text import Truncator

from governance.admin.action_views import registry as action_registry
from governance.admin.base import AvailableAction, get_blocking_errors
from governance.admin.decisions.conditions import presenters as condition_presenters
from governance.admin.documents.page.facts import EditionFacts
from governance.admin.documents.page.steps import WAITING_FOR_LEAD, NextStep, link, link_to_decision, waiting_for_clerk
from governance.admin.record_urls import get_detail_url
from governance.decisions import sign_off
from governance.decisions.actions import confirm
from governance.decisions.selectors import call_ins_open
from governance.meetings.actions.base import validate_clerk
from governance.models import Condition, Decision, Submission, Terms
from governance.rules import effective_dates
from governance.states import CallInState, ConditionState
from signpost.dates import format_date


def get_step(facts: EditionFacts, submission: Submission) -> NextStep:
    decisions = Decision.objects.exclude_replaced().filter(submission=submission)
    decision = decisions.select_related("body", "confirmation", "agenda_item").order_by("pk").last()
    if decision and not decision.is_settled:
        return _confirm(facts, decision)
    if decision and (step := _find_condition_step(facts, decision) or find_notice_step(facts, decision)):
        return step
    detail = f"The {submission.body} has considered it, but it has not moved to the next stage."
    return NextStep(WAITING_FOR_LEAD, detail, links=[link("View decisions", facts.get_url("decisions"))])


def find_call_in_step(facts: EditionFacts) -> NextStep | None:
    call_in = call_ins_open().filter(decision__submission__passage__edition=facts.edition).first()
    if call_in is None:
        return None
    decision = call_in.decision
    if call_in.state == CallInState.RECEIVED:
        heading = waiting_for_clerk(decision.body)
        detail = "A call-in has been received. The clerk decides whether it is valid."
    else:
        hearer = "full Council" if call_in.state == CallInState.TO_COUNCIL else "scrutiny"
        heading = f"Waiting for {hearer} to hear the call-in"
        detail = f"The decision of the {decision.body} is suspended until then."
    return _offer_to_clerk(facts, decision, NextStep(heading, detail), link("Open call-in", get_detail_url(call_in)))


def find_notice_step(facts: EditionFacts, decision: Decision) -> NextStep | None:
    """Return the step for a decision that the call-in rules keep from taking effect."""
    errors = effective_dates.blocking_errors(decision)
    if not errors:
        return None
    actions = _get_actions(facts, effective_dates.granted_by(decision), "publish")
    return NextStep(waiting_for_clerk(decision.body), " ".join(errors), actions, [link_to_decision(decision)])


def _confirm(facts: EditionFacts, decision: Decision) -> NextStep:
    recorded = f"Recorded: {decision.get_outcome_display().lower()}."
    clerk = waiting_for_clerk(decision.body)
    if sign_off.get_open_queries().filter(decision=decision).exists():
        step = NextStep(clerk, f"{recorded} The record has been queried.")
        return _offer_to_clerk(facts, decision, step, link("Read query", sign_off.get_url(decision)))
    if sign_off.lacks_public_summary(decision):
        step = NextStep(clerk, f"{recorded} It needs a public summary before it can be confirmed.")
        return _offer_to_clerk(facts, decision, step, link("Open decision", get_detail_url(decision)))
    heading = _waiting_for_confirmer(decision)
    actions = []
    method = sign_off.get_method(decision)
    if not get_blocking_errors(confirm.validate_confirmation, decision=decision, by=facts.by):
        actions = [link("Confirm decision", sign_off.get_url(decision))]
    elif method == Terms.Confirming.SHEET:
        actions = _get_actions(facts, decision, "confirm-from-sheet")
    elif method == Terms.Confirming.LINK and not sign_off.find_link_holders(decision):
        actions = _get_actions(facts, decision, "send-link")
    return NextStep(heading, f"{recorded} The record needs to be confirmed.", actions, [link_to_decision(decision)])


def _waiting_for_confirmer(decision: Decision) -> str:
    if sign_off.get_method(decision) == Terms.Confirming.SHEET:
        return f"Waiting for a second officer of the {decision.body}"
    if decision.decided_by_id:
        return "Waiting for the decision-maker"
    return f"Waiting for the chair of the {decision.body}"


def _find_condition_step(facts: EditionFacts, decision: Decision) -> NextStep | None:
    """Return the step for the first open condition that the reader can act on, or else the first."""
    conditions = decision.conditions.filter(suspensive=True, state=ConditionState.OPEN).order_by("number")
    steps = [_meet_condition(facts, condition) for condition in conditions]
    if not steps:
        return None
    step = next((each for each in steps if each.main), steps[0])
    view_all = link(f"View conditions ({len(steps)} to meet)", f"{facts.get_url('decisions')}#conditions-section")
    return replace(step, links=[*step.links, view_all])


def _meet_condition(facts: EditionFacts, condition: Condition) -> NextStep:
    progress = condition_presenters.get_next_step(condition, facts.by)
    detail = f"{_describe_condition(condition)} {progress.status}"
    changes_url = condition_presenters.get_changes_url(condition.decision)
    actions = []
    if condition_presenters.needs_changes(condition):
        if facts.is_lead:
            actions.append(link("Make the changes", changes_url))
        return NextStep(WAITING_FOR_LEAD, detail, actions)
    if progress.url:
        actions.append(link(progress.label, progress.url))
    if condition.discharge:
        step = _confirm(facts, condition.discharge)
        shown = {each.url for each in (*step.actions, *step.links)}
        further = [each for each in actions if each.url not in shown]
        return replace(step, detail=detail, links=[*step.links, *further])
    links = []
    if condition.changes_text:
        links.append(link("Read the changes", changes_url))
    return NextStep(f"Waiting for {condition_presenters.describe_signer(condition)}", detail, actions, links)


def _describe_condition(condition: Condition) -> str:
    owner = condition.owner_title or str(condition.owner or "no owner")
    if condition.due_on:
        owner += f", by {format_date(condition.due_on)}"
    return f"Approved subject to a condition, which must be met first: {Truncator(condition.text).words(25)} ({owner})."


def _offer_to_clerk(facts: EditionFacts, decision: Decision, step: NextStep, action: AvailableAction) -> NextStep:
    if get_blocking_errors(validate_clerk, body=decision.body, by=facts.by):
        return replace(step, links=[link_to_decision(decision)])
    return replace(step, actions=[action])


def _get_actions(facts: EditionFacts, decision: Decision, name: str) -> list[AvailableAction]:
    return action_registry.get_available("decision", decision, facts.by, names=[name])

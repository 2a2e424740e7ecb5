"""The next step for a condition that holds up an edition."""

from dataclasses import dataclass

from django.urls import reverse

from governance.decisions.actions import confirm
from governance.decisions.conditions import agenda_items, delegates, text_changes
from governance.decisions.conditions.actions import discharge as conditions
from governance.decisions.conditions.actions import list_on_agenda
from governance.decisions.conditions.actions import review_changes as delegate_actions
from governance.models import Condition, Decision, Person
from governance.rules import attendance
from governance.states import GRANTING
from governance.ui.base import get_blocking_errors
from governance.ui.record_urls import get_correction_url, get_item_url
from signpost.dates import format_date


@dataclass(frozen=True, slots=True)
class NextStep:
    """`status` says who the condition is waiting for. `label` and `url` are the reader's own action, if any."""

    condition: Condition
    status: str
    label: str = ""
    url: str = ""


def get_next_step(condition: Condition, by: Person | None) -> NextStep:
    if condition.discharge:
        return _get_confirmation_step(condition, condition.discharge, by)
    if needs_changes(condition):
        refusal = f"Last time it was not met: {condition.evidence.rstrip('.')}. " if condition.evidence else ""
        return NextStep(condition, f"{refusal}It is waiting for the lead officer’s changes.")
    if condition.changes_text and not get_blocking_errors(delegate_actions.validate_review, condition=condition, by=by):
        return NextStep(condition, "It is waiting for you.", "Accept or return changes", delegates.get_url(condition))
    if agenda_items.needs_meeting(condition):
        return _get_meeting_step(condition, by)
    status = f"It is waiting for {describe_signer(condition)} to say whether it is met."
    if get_blocking_errors(conditions.validate_discharge, condition=condition, by=by):
        return NextStep(condition, status)
    return NextStep(condition, status, "Record whether met", get_discharge_url(condition))


def _get_meeting_step(condition: Condition, by: Person | None) -> NextStep:
    item = agenda_items.find_item(condition)
    if item is None:
        status = f"It is waiting for a meeting of the {condition.decision.body}. The clerk adds it to an agenda."
        if get_blocking_errors(list_on_agenda.validate_listing, condition=condition, by=by):
            return NextStep(condition, status)
        return NextStep(condition, status, "Add to agenda", get_listing_url(condition))
    status = f"It is on the agenda for {format_date(attendance.day_of(item.meeting))}."
    if get_blocking_errors(conditions.validate_discharge, condition=condition, by=by):
        return NextStep(condition, status)
    return NextStep(condition, status, "Open agenda item", get_item_url(item))


def _get_confirmation_step(condition: Condition, discharge: Decision, by: Person | None) -> NextStep:
    finding = "met" if discharge.outcome in GRANTING else "not met"
    status = f"The clerk has recorded it as {finding}. That record is awaiting confirmation."
    if not get_blocking_errors(confirm.validate_confirmation, decision=discharge, by=by):
        label = "Confirm decision"
        url = reverse("governance_admin:decision-confirm", args=[discharge.pk])
    elif not get_blocking_errors(conditions.validate_rerecord_discharge, condition=condition, by=by):
        label = "Correct"
        url = get_correction_url(discharge)
    else:
        label = "View decision"
        url = reverse("governance_admin:decision", args=[discharge.pk])
    return NextStep(condition, status, label, url)


def needs_changes(condition: Condition) -> bool:
    return condition.changes_text and not condition.discharge_id and text_changes.get_sent_version(condition) is None


def describe_signer(condition: Condition) -> str:
    if condition.discharging == Condition.Discharging.OFFICER:
        return str(condition.discharger)
    return "the chair" if condition.discharging == Condition.Discharging.CHAIR else f"the {condition.decision.body}"


def get_listing_url(condition: Condition) -> str:
    return reverse("governance_admin:act", args=["condition", condition.pk, "list"])


def get_discharge_url(condition: Condition) -> str:
    return reverse("governance_admin:act", args=["condition", condition.pk, "discharge"])


def get_changes_url(decision: Decision) -> str:
    return reverse("governance_admin:decision-changes", args=[decision.pk])

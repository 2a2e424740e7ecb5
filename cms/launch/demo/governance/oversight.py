"""Invented examples of rare tasks: a separation-of-duties override, an erasure, a rectification note and an overdue
response to scrutiny.
"""

from datetime import date, timedelta

from cms.launch.demo.dates import weekday
from cms.launch.demo.governance.steps import BOARD, CABINET, get_body, get_person, hold_scrutiny_meeting, moment
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import duty_overrides
from governance.meetings.actions import action_items
from governance.models import Condition, ErasureRequest, Meeting, Override, Person, Withholding
from governance.privacy.actions import erase, rectify
from governance.scrutiny.actions import corrections, recommendations
from governance.states import MeetingState


def load(today: date) -> None:
    """Run after `documents.load()` and before the condition is discharged."""
    board = get_body(BOARD)
    clerk = get_person("clerk")
    monitoring = get_person("monitoring")
    protection = get_person("dpo")
    past_year = board.meetings.filter(starts_at__date__gte=today - timedelta(days=366))
    first = past_year.filter(state=MeetingState.HELD).earliest("starts_at")
    _override_separation_of_duties(get_person("lead"), monitoring)
    _erase_child_name(first, clerk, protection, monitoring)
    rectify.add_note(
        about=first,
        note="The school leader who sent apologies came at 3pm, and asked us to say so. It changes no decision.",
        asked_on=today - timedelta(weeks=2),
        by=protection,
    )
    _add_overdue_recommendation(clerk, today)


def _override_separation_of_duties(lead: Person, monitoring: Person) -> None:
    """Let the chair discharge a condition that they own, because there is no vice chair."""
    condition = Condition.objects.get(number=1)
    assert condition.owner is not None
    assert condition.decision.agenda_item is not None
    item = condition.decision.agenda_item
    proposal = duty_overrides.propose_override(
        agenda_item=item,
        person=condition.owner,
        duty=Override.Duty.DISCHARGE,
        reason="The Board has no vice chair at present, so nobody else can say that the condition is met.",
        by=lead,
    )
    duty_overrides.agree_override(agenda_item=item, proposal=proposal, by=monitoring)


def _erase_child_name(meeting: Meeting, clerk: Person, dpo: Person, monitoring: Person) -> None:
    """Add an action that names a child by mistake, correct and redact it, then have two officers erase it."""
    item = meeting.agenda.latest("number")
    action = action_items.assign_action(
        agenda_item=item,
        text="Ring the family of Kit Fallow about the place at the holiday club.",
        owner_title="Participation officer",
        by=clerk,
    )
    corrected = "Ring the family of Kit Fallow about the place at the Saturday club."
    corrections.correct_action(action=action, text=corrected, reason="It named the wrong club.", by=clerk)
    redaction_actions.withhold(subject=action, part="text", ground=Withholding.Ground.PERSONAL, by=monitoring)
    request = erase.request_erasure(
        subject=action,
        part="text",
        basis=ErasureRequest.Basis.PERSON,
        reason="A parent asked: an action of this meeting named a child.",
        by=dpo,
    )
    erase.approve_erasure(request=request, by=monitoring)


def _add_overdue_recommendation(clerk: Person, today: date) -> None:
    """Add a scrutiny recommendation whose two-month response deadline passed a few days ago."""
    day = weekday(today - timedelta(days=65))
    held = hold_scrutiny_meeting(moment(day), "Waiting times for EHC plans")
    recommendations.recommend(
        agenda_item=held.agenda.get(),
        to=get_body(CABINET),
        text="That waiting times for EHC plans be published every three months.",
        received_on=day,
        by=clerk,
    )

"""Invented examples of rare tasks: a separation-of-duties override, an erasure, a rectification note, an overdue
response to scrutiny, and a corrected decision of an NHS committee that another team runs.
"""

from datetime import date, timedelta

from cms.launch.demo.dates import as_of, weekday
from cms.launch.demo.governance.boards import SINCE
from cms.launch.demo.governance.steps import (
    BOARD,
    CABINET,
    COMMAND,
    INVENTED,
    get_body,
    get_person,
    hold_scrutiny_meeting,
    moment,
)
from governance.bodies.actions import registers, terms
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import correct, duty_overrides, external
from governance.meetings.actions import action_items
from governance.models import Body, Condition, ErasureRequest, LegalKind, Meeting, Override, Person, Withholding
from governance.privacy.actions import erase, rectify
from governance.rules.types import Resolution
from governance.scrutiny.actions import corrections, recommendations
from governance.states import MeetingState, Outcome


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


def load_external_committee(today: date) -> None:
    """Run after `documents.load()`. Nobody is appointed to the committee, so the partnership's clerk acts for it."""
    board = get_body(BOARD)
    clerk = get_person("clerk")
    committee = Body(
        name="NHS Commissioning Committee",
        slug="nhs-commissioning-committee",
        about=f"Decides what the NHS spends on children’s services. {INVENTED}.",
        official_record=Body.OfficialRecord.EXTERNAL,
    )
    decided_on = weekday(today - timedelta(weeks=3))
    with as_of(moment(decided_on)):
        registers.save_record(row=committee, by=COMMAND)
        terms.agree_terms(body=committee, legal_kind=LegalKind.ORGANISATION, valid_from=SINCE, by=COMMAND)
        stages = [{"body": body, "accepts": [Outcome.APPROVED]} for body in (board, committee)]
        registers.create_route(name="Partnership Board, then NHS Commissioning Committee", stages=stages, by=COMMAND)
        resolution = Resolution(
            outcome=Outcome.APPROVED,
            wording=f"That the NHS pay its share of the pooled budget for another month. ({INVENTED}.)",
            decided_on=decided_on,
        )
        decision = external.record_external_decision(
            body=committee, title="NHS share of the pooled budget", resolution=resolution, by=clerk
        )
    with as_of(moment(decided_on + timedelta(weeks=1))):
        wording = resolution.wording.replace("month", "year")
        correct.correct_decision(decision=decision, wording=wording, reason="The period was copied wrongly.", by=clerk)

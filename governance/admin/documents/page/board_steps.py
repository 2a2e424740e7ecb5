"""The next step for an edition that a board has yet to decide on."""

from dataclasses import replace

from django.urls import reverse
from django.utils import timezone

from governance.admin.action_views import registry as action_registry
from governance.admin.approvals import next_steps
from governance.admin.base import get_blocking_errors
from governance.admin.documents.page.facts import EditionFacts
from governance.admin.documents.page.steps import WAITING_FOR_LEAD, NextStep, link, waiting_for_clerk
from governance.admin.record_urls import get_detail_url
from governance.documents import implications
from governance.meetings.actions import external as external_meetings
from governance.meetings.actions.base import validate_clerk
from governance.models import Submission
from governance.rules import attendance
from governance.states import SubmissionState
from signpost.dates import format_weekday_date


def get_step(facts: EditionFacts, submission: Submission) -> NextStep:
    if next_steps.awaits_ruling(submission):
        detail = "It was resubmitted with changes. The clerk decides whether they are minor."
        actions = action_registry.get_available("passage", submission.passage, facts.by, names=("minor", "material"))
        return NextStep(waiting_for_clerk(submission.body), detail, actions)
    if external_meetings.is_waiting(submission):
        step = _at_external_board(facts, submission)
    else:
        step = _at_own_board(facts, submission)
    return _add_implications(facts, submission, step)


def _add_implications(facts: EditionFacts, submission: Submission, step: NextStep) -> NextStep:
    """Add the implications that the lead officer still owes the board. The clerk can carry on meanwhile."""
    lines = implications.of_edition(facts.edition, body=submission.body)
    if missing := [line.name for line in lines if line.is_missing]:
        owed = f"The lead officer must add these implications: {'; '.join(missing)}."
        name = "implication"
    elif any(line.needs_review for line in lines):
        owed = "The text has changed, so the lead officer must confirm or renew the implications."
        name = "review-implications"
    else:
        return step
    if facts.is_lead:
        actions = [*facts.get_actions(name), *step.actions]
        return NextStep(WAITING_FOR_LEAD, f"{owed} {step.detail}", actions, step.links)
    return replace(step, detail=f"{step.detail} {owed}")


def _at_own_board(facts: EditionFacts, submission: Submission) -> NextStep:
    body = submission.body
    item = facts.item
    links = []
    if item is None:
        detail = "It has been submitted, and needs a place on an agenda."
        action = link("Add to agenda", next_steps.schedule_url(submission))
    else:
        meeting = item.meeting
        listed = f"It is item {item.display_number} on {format_weekday_date(attendance.day_of(meeting))}."
        links = [link("View meeting", get_detail_url(meeting))]
        if meeting.starts_at <= timezone.now():
            detail = f"{listed} The decision has not been recorded yet."
            action = link("Record decision", get_detail_url(item))
        elif submission.state == SubmissionState.SCHEDULED:
            detail = f"{listed} Its papers have not been published yet."
            action = link("Prepare the agenda", get_detail_url(meeting))
        else:
            return NextStep(f"Waiting for the {body} to meet", f"{listed} Its papers are published.", links=links)
    if get_blocking_errors(validate_clerk, body=body, by=facts.by):
        return NextStep(waiting_for_clerk(body), detail, links=links)
    return NextStep(waiting_for_clerk(body), detail, [action])


def _at_external_board(facts: EditionFacts, submission: Submission) -> NextStep:
    body = submission.body
    record = facts.get_actions("their-decision")
    if facts.item is None:
        detail = f"Another team runs the {body}. Ask its clerk which meeting will take this draft."
        return NextStep(WAITING_FOR_LEAD, detail, facts.get_actions("send"), record)
    papers = []
    if facts.may_read:
        papers.append(link("Download the papers", reverse("governance_admin:submission-papers", args=[submission.pk])))
    correct = [replace(action, label="Correct the date") for action in facts.get_actions("correct-date")]
    day = attendance.day_of(facts.item.meeting)
    meets = f"Date of their meeting: {format_weekday_date(day)}."
    if day <= timezone.localdate():
        detail = f"{meets} The decision has not been recorded yet."
        return NextStep(waiting_for_clerk(body), detail, record, papers + correct)
    heading = f"Waiting for the {body} to meet"
    detail = f"{meets} The lead officer sends the papers to its clerk, because Signpost does not."
    if facts.is_lead:
        return NextStep(heading, detail, papers, correct + record)
    return NextStep(heading, detail, links=papers + correct + record)

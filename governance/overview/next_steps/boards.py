"""The steps of an edition that a board has yet to decide on."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from django.utils import timezone

from governance.approvals.admin import next_steps
from governance.core import permissions
from governance.decisions.actions import amend
from governance.models import AgendaItem, Edition, Person, Submission
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps.edition_step import (
    EditionStep,
    build_clerk_step,
    build_from_meeting,
    build_lead_step,
    build_meeting_step,
    get_action_url,
    link,
)
from governance.overview.next_steps.jobs import Job
from governance.rules import attendance
from governance.ui.home_tasks import Officer
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_weekday_date
from signpost.home.tasks import Group


def iter_steps(
    facts: SharedFacts, submission: Submission, today: date, *, officer: Officer | None
) -> Iterator[EditionStep]:
    if next_steps.awaits_ruling(submission):
        yield _rule_on_change(facts.edition, submission, today)
    elif facts.is_with_external_board:
        yield _at_external_board(facts, submission, today)
    elif facts.item is None:
        yield _add_to_agenda(submission, today)
    elif officer is None:
        yield _on_agenda(facts, facts.item, submission, today)
    if officer is None or facts.edition.document.overseen_by in officer.led:
        yield from _iter_implication_steps(facts, submission, today)


def _rule_on_change(edition: Edition, submission: Submission, today: date) -> EditionStep:
    step = build_clerk_step(submission.body, today, Job.RULE_ON_CHANGE)
    clerks = Person.objects.filter(pk__in=step.people)
    return replace(
        step,
        people={
            clerk.pk for clerk in clerks if not amend.validate_change_assessment(passage=submission.passage, by=clerk)
        },
        since=timezone.localdate(submission.submitted_at),
        url=get_detail_url(edition),
        detail="It was resubmitted with changes.",
        subject=submission.passage,
        actions=("minor", "material"),
    )


def _add_to_agenda(submission: Submission, today: date) -> EditionStep:
    detail = "It has been submitted, and needs a place on an agenda."
    if not permissions.has_clerk(submission.body, today):
        detail += f" The {submission.body} has no clerk. Appoint one under Committees and boards."
    return replace(
        build_clerk_step(submission.body, today, Job.ADD_TO_AGENDA),
        since=timezone.localdate(submission.submitted_at),
        url=next_steps.schedule_url(submission),
        detail=detail,
    )


def _on_agenda(facts: SharedFacts, item: AgendaItem, submission: Submission, today: date) -> EditionStep:
    meeting = item.meeting
    day = attendance.day_of(meeting)
    # The confirmation of the meeting's other items does not hold this one up.
    steps = [step for step in facts.loader.list_meeting_steps(meeting, today) if not step.decision_ids]
    body = submission.body
    step = build_from_meeting(steps[0], body, today) if steps else build_meeting_step(body, day)
    return replace(
        step,
        detail=f"It is item {item.display_number} on {format_weekday_date(day)}.",
        links=[link("View meeting", get_detail_url(meeting))],
    )


def _at_external_board(facts: SharedFacts, submission: Submission, today: date) -> EditionStep:
    edition = facts.edition
    body = submission.body
    if facts.item is None:
        return replace(
            build_lead_step(edition, today, Job.ENTER_THEIR_DATE),
            since=timezone.localdate(submission.submitted_at),
            url=get_action_url(edition, "send"),
            note=str(body),
            detail=f"Another team runs the {body}. Ask its clerk which meeting will take this draft.",
            actions=("send",),
        )
    day = attendance.day_of(facts.item.meeting)
    meets = f"Date of their meeting: {format_weekday_date(day)}."
    if day > today:
        detail = f"{meets} The lead officer sends the papers to its clerk, because Signpost does not."
        return replace(build_meeting_step(body, day), detail=detail)
    return replace(
        build_clerk_step(body, today, Job.RECORD_THEIR_DECISION),
        since=day,
        url=get_action_url(edition, "their-decision"),
        detail=meets,
        subject=edition,
        actions=("their-decision",),
    )


def _iter_implication_steps(facts: SharedFacts, submission: Submission, today: date) -> Iterator[EditionStep]:
    """Yield a step if the lead officer still owes the board implications. The clerk can carry on meanwhile."""
    lines = facts.loader.statements.list_lines(facts.edition, [submission.body_id])
    if missing := [line.name for line in lines if line.is_missing]:
        step = build_lead_step(facts.edition, today, Job.ADD_REQUIRED_IMPLICATIONS)
        detail = f"The lead officer must add these implications: {'; '.join(missing)}."
        note = f"{submission.body}: {', '.join(missing)}"
        step = replace(step, note=note, detail=detail, actions=("implication",))
    elif any(line.needs_review for line in lines):
        step = build_lead_step(facts.edition, today, Job.REVIEW_IMPLICATIONS)
        detail = "The text has changed, so the lead officer must confirm or renew the implications."
        step = replace(step, detail=detail, actions=("review-implications",))
    else:
        return
    yield replace(
        step,
        since=timezone.localdate(submission.submitted_at),
        due_on=facts.loader.get_papers_due_on(facts.item.meeting) if facts.item else None,
        group=Group.URGENT if facts.item else None,
        url=get_action_url(facts.edition, step.actions[0]),
    )

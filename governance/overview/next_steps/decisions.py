"""The steps of an edition whose decision has been recorded: confirmation and conditions."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta

from django.urls import reverse
from django.utils import timezone
from django.utils.text import Truncator

from governance.decisions.conditions import agenda_items, delegates, text_changes
from governance.decisions.conditions.admin import presenters
from governance.documents import amendments
from governance.models import Condition, Decision, Edition, Pin, Submission
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps import call_in as call_in_steps
from governance.overview.next_steps import drafts, meeting_sign_off
from governance.overview.next_steps.edition_step import (
    EditionStep,
    build_clerk_step,
    build_from_meeting,
    build_lead_step,
    build_meeting_step,
    link,
    link_to_decision,
)
from governance.overview.next_steps.jobs import Job
from governance.rules import attendance, effective_dates
from governance.ui.home_tasks import Officer
from governance.ui.record_urls import get_detail_url
from signpost.caching.expiry import has_passed
from signpost.dates import format_date

# How long a delegate has to answer for themselves before the clerk is asked to follow it up.
_DELEGATE_WAIT = timedelta(days=7)


def iter_steps(
    facts: SharedFacts, submission: Submission, today: date, *, officer: Officer | None
) -> Iterator[EditionStep]:
    edition = facts.edition
    decision = facts.loader.decisions.get(submission.pk)
    if decision and not decision.is_settled:
        if officer is None:
            yield _confirm(facts, decision, today)
    elif decision and (steps := _list_condition_steps(facts, decision, today)):
        yield from steps
    elif decision and (notice := call_in_steps.find_notice_step(decision, today)):
        yield notice
    else:
        yield replace(
            build_lead_step(edition, today, Job.CHECK_DECISION),
            url=reverse("governance_admin:edition-decisions", args=[edition.pk]),
            detail=f"The {submission.body} has considered it, but it has not moved to the next stage.",
        )


def _confirm(facts: SharedFacts, decision: Decision, today: date) -> EditionStep:
    if decision.agenda_item:
        steps = facts.loader.list_meeting_steps(decision.agenda_item.meeting, today)
    else:
        steps = meeting_sign_off.list_steps_between_meetings(decision.pk, today)
    if own := [step for step in steps if decision.pk in step.decision_ids]:
        step = build_from_meeting(own[0], decision.body, today)
    else:  # A decision made private is not offered for confirmation until it has a summary.
        step = build_clerk_step(decision.body, today, Job.WRITE_PUBLIC_SUMMARY)
        since = timezone.localdate(decision.recorded_at)
        step = replace(step, about="the decision", since=since, url=get_detail_url(decision), is_task=False)
    return replace(
        step,
        detail=f"Recorded: {decision.get_outcome_display().lower()}. The record has not been confirmed yet.",
        subject=decision,
        links=[link_to_decision(decision)],
    )


def _list_condition_steps(facts: SharedFacts, decision: Decision, today: date) -> list[EditionStep]:
    conditions = facts.loader.conditions[decision.pk]
    url = facts.get_url("decisions")
    view_all = link(f"View conditions ({len(conditions)} to meet)", f"{url}#conditions-section")
    steps = []
    for condition in conditions:
        for step in _iter_condition_steps(facts, condition, today):
            step = replace(
                step,
                since=step.since or effective_dates.day_of(decision),
                due_on=step.due_on or condition.due_on,
                note=f"{decision.body}, condition {condition.number}",
                detail=_describe_condition(condition),
                subject=step.subject if condition.discharge else condition,
                links=[*step.links, view_all],
            )
            steps.append(step)
    return steps


def _iter_condition_steps(facts: SharedFacts, condition: Condition, today: date) -> Iterator[EditionStep]:
    edition = facts.edition
    decision = condition.decision
    if condition.discharge:
        yield _confirm(facts, condition.discharge, today)
        return
    changes_url = presenters.get_changes_url(decision)
    if presenters.needs_changes(condition):
        job = Job.REVISE_CHANGES if condition.evidence else Job.CHANGE_TEXT
        if facts.sent_at:
            job = Job.SEND_EDITORS_CHANGES
        step = replace(build_lead_step(edition, today, job), url=changes_url)
        yield drafts.wait_if_returned(facts, step)
        return
    sent = text_changes.get_sent_version(condition)
    links = [link("Read the changes", changes_url)] if sent else []
    if agenda_items.needs_meeting(condition):
        yield replace(_take_to_board(facts, condition, today), links=links)
    elif sent:
        yield from (replace(step, links=links) for step in _iter_review_steps(condition, sent, today))
    else:
        step = build_clerk_step(decision.body, today, Job.RECORD_WHETHER_MET)
        yield replace(step, url=presenters.get_discharge_url(condition))
    if sent and _was_edited_since_sent(edition, decision):
        step = build_lead_step(edition, today, Job.SEND_LATEST_CHANGES)
        yield drafts.wait_if_returned(facts, replace(step, url=changes_url))


def _was_edited_since_sent(edition: Edition, decision: Decision) -> bool:
    if amendments.find_decision_awaiting_changes(edition) is None:
        return False
    is_all_sent = not any(map(presenters.needs_changes, text_changes.list_open(decision)))
    return is_all_sent and text_changes.has_unsent_changes(decision)


def _take_to_board(facts: SharedFacts, condition: Condition, today: date) -> EditionStep:
    body = condition.decision.body
    item = facts.loader.condition_items.get(condition.pk)
    if item is None:
        step = build_clerk_step(body, today, Job.LIST_CONDITION)
        return replace(step, url=presenters.get_listing_url(condition))
    if not has_passed(item.meeting.starts_at, timezone.now()):
        return build_meeting_step(body, attendance.day_of(item.meeting))
    step = build_clerk_step(body, today, Job.RECORD_WHETHER_MET)
    return replace(step, url=get_detail_url(item))


def _iter_review_steps(condition: Condition, sent: Pin, today: date) -> Iterator[EditionStep]:
    """Yield the step of whoever checks the changes, and the clerk's if they cannot do it here or are slow."""
    body = condition.decision.body
    changes_url = presenters.get_changes_url(condition.decision)
    sent_on = timezone.localdate(sent.pinned_at)
    is_chair = condition.discharging == Condition.Discharging.CHAIR
    step = EditionStep(
        job=Job.CHECK_CHANGES,
        waits_for=f"Chair, {body}" if is_chair else "Named officer",
        heading=f"Waiting for the chair of the {body}" if is_chair else "Waiting for the named officer",
        since=sent_on,
        url=delegates.get_url(condition),
    )
    signers = delegates.list_delegates(condition)
    able = {signer.pk for signer in signers if not delegates.validate_can_act(signer, condition)}
    if able:
        yield replace(step, people=able)
    is_overdue = condition.is_overdue(today)
    if not able or is_overdue or today >= sent_on + _DELEGATE_WAIT:
        chase = build_clerk_step(body, today, Job.ARRANGE_CHECK)
        yield replace(chase, since=sent_on, url=changes_url)
    if condition.is_external:
        yield replace(step, job=Job.READ_CHANGES, people={signer.pk for signer in signers}, url=changes_url)


def _describe_condition(condition: Condition) -> str:
    owner = condition.owner_title or str(condition.owner or "no owner")
    if condition.due_on:
        owner += f", by {format_date(condition.due_on)}"
    return f"Approved subject to a condition, which must be met first: {Truncator(condition.text).words(25)} ({owner})."

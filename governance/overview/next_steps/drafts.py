"""The next step of a draft, which is the first that is due on its task list."""

from dataclasses import replace
from datetime import date

from django.urls import reverse
from django.utils import timezone

from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.editions.admin.task_list import DraftTask, Status, find_next_task
from governance.overview.next_steps.edition_step import EditionStep, build_lead_step, link_to_decision
from governance.overview.next_steps.jobs import Job
from governance.states import EditionState
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_date

# The jobs that are worded differently after a referral.
_AFTER_REFERRAL = {Job.EDIT_TEXT: Job.REVISE_FOR_BOARD, Job.SUBMIT: Job.RESUBMIT}


def get_step(facts: SharedFacts, today: date) -> EditionStep:
    edition = facts.edition
    task = find_next_task(facts)
    job, url = _choose_job(facts, task)
    step = replace(
        build_lead_step(edition, today, job),
        since=_get_last_saved_on(facts),
        due_on=_get_due_on(facts),
        url=url,
        detail=task.hint,
    )
    if referral := facts.referral:
        step = replace(
            step,
            job=_AFTER_REFERRAL.get(job, job),
            since=timezone.localdate(referral.recorded_at),
            note=f"referred back by the {referral.body}",
            detail=f"The {referral.body} referred it back: {referral.reasons}",
            links=[link_to_decision(referral)],
        )
    if sent_at := facts.sent_at:
        step = replace(step, since=timezone.localdate(sent_at), note="sent by the editor")
        if job is Job.SUBMIT:
            step = replace(step, job=Job.SUBMIT_EDITORS_DRAFT, note="")
    return wait_if_returned(facts, step)


def wait_if_returned(facts: SharedFacts, lead_step: EditionStep) -> EditionStep:
    """Return the editors' step in place of the lead officer's, while the text has been returned to them.

    It names no people, because an editor need not be under People. Their task comes from `progress.get_returned_tasks`.
    """
    returned_at = facts.returned_at
    if returned_at is None:
        return lead_step
    returned_on = timezone.localdate(returned_at)
    return EditionStep(
        job=Job.REVISE_FOR_LEAD,
        waits_for="Editor",
        heading="Waiting for the editor",
        since=returned_on,
        due_on=lead_step.due_on,
        url=reverse("drafts:progress", args=[facts.edition.pk]),
        detail=f"The lead officer returned it on {format_date(returned_on)}, with a comment.",
    )


def _choose_job(facts: SharedFacts, task: DraftTask) -> tuple[Job, str]:
    """Return the draft's next job and its URL. If no task is due, the draft waits for its workshop or has no route."""
    if task.job:
        return task.job, task.url
    if task.status is Status.PLANNED:
        return Job.HOLD_WORKSHOP, facts.get_url("people") + "#workshop-section"
    return Job.ASK_FOR_ROUTE, get_detail_url(facts.edition.document.overseen_by)


def _get_last_saved_on(facts: SharedFacts) -> date | None:
    page = facts.edition.page
    if page is None or page.latest_revision_created_at is None:
        return None
    return timezone.localdate(page.latest_revision_created_at)


def _get_due_on(facts: SharedFacts) -> date | None:
    """Return the workshop's date, then the date that it set, or else the review date of the edition to be replaced."""
    workshop = facts.workshop
    if workshop and not workshop.is_completed:
        return workshop.held_on
    if workshop and workshop.draft_due_on and facts.last_submission is None:
        return workshop.draft_due_on
    return _get_review_deadline(facts)


def _get_review_deadline(facts: SharedFacts) -> date | None:
    """A review date that had passed before the draft was started is not one that the draft can miss."""
    in_force = facts.find_other_edition(EditionState.IN_FORCE)
    due_on = in_force.review_due_on if in_force else None
    if due_on is None or due_on < facts.loader.started_on[facts.edition.pk]:
        return None
    return due_on

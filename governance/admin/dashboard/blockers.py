"""Describe what blocks an edition: a meeting, a sign-off, a condition, a call-in or a future date."""

from collections.abc import Iterator
from datetime import date

from django.utils import timezone
from django.utils.formats import date_format

from governance import permissions
from governance.approvals import selectors as approval_selectors
from governance.approvals.actions import adopt
from governance.decisions import selectors as decision_selectors
from governance.documents import approval_status
from governance.models import CallIn, Decision, Edition, Submission
from governance.rules.effective_dates import UNANSWERED
from governance.states import EditionState, SubmissionState


def get_blockers(edition: Edition, *, on: date | None = None) -> list[str]:
    """Return a sentence for each blocker. The list is empty if only drafting remains."""
    on = on or timezone.localdate()
    if edition.state == EditionState.ADOPTED and edition.effective_on and edition.effective_on > on:
        return [f"Comes into force on {date_format(edition.effective_on, 'j F Y')}."]
    if edition.state == EditionState.ADOPTED and edition.effective_on is None:
        return adopt.find_blockers(edition)
    if approval_selectors.awaits_workshop(edition):
        return ["The workshop has not been completed."]
    submissions = Submission.objects.filter(passage__edition=edition, passage__ended_at=None)
    submission = approval_status.get_current_submission(submissions)
    if submission is None or edition.state != EditionState.IN_GOVERNANCE:
        return []
    return [*_stage_blockers(submission), *_condition_blockers(edition, on), *_call_in_blockers(edition)]


def _stage_blockers(submission: Submission) -> Iterator[str]:
    match submission.state:
        case SubmissionState.PROPOSED if submission.body.is_recorded_elsewhere:
            yield f"Not yet sent to the {submission.body}."
        case SubmissionState.PROPOSED:
            yield f"Not yet on an agenda of the {submission.body}."
            if not permissions.has_clerk(submission.body, timezone.localdate()):
                yield "That body has no clerk. Appoint one under Committees and boards."
        case SubmissionState.SCHEDULED | SubmissionState.PUBLISHED:
            item = submission.agenda_items.select_related("meeting").order_by("pk").last()
            if item and item.meeting.starts_at <= timezone.now():
                yield f"The decision of the {submission.body} has not been recorded."
        case SubmissionState.DECIDED:
            recorded = Decision.objects.exclude_replaced().filter(submission=submission).order_by("pk").last()
            if recorded and not recorded.is_settled:
                yield f"The decision of the {submission.body} is awaiting sign-off."


def _condition_blockers(edition: Edition, on: date) -> Iterator[str]:
    open_conditions = decision_selectors.open_conditions().filter(
        suspensive=True, decision__submission__passage__edition=edition
    )
    for condition in open_conditions.filter(decision__in=Decision.objects.confirmed_or_imported().values("pk")):
        owner = condition.owner_title or condition.owner or "no owner"
        due = f", due {date_format(condition.due_on, 'j F Y')}" if condition.due_on else ""
        late = " and overdue" if condition.due_on and condition.due_on < on else ""
        yield f"Waiting for a condition to be met ({owner}{due}{late}): {condition.text}"


def _call_in_blockers(edition: Edition) -> Iterator[str]:
    unanswered = CallIn.objects.filter(state__in=UNANSWERED, decision__submission__passage__edition=edition)
    for call_in in unanswered.select_related("decision__body"):
        yield f"The decision of the {call_in.decision.body} has been called in. The call-in is still open."

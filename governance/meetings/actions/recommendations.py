"""Correct the recommendation that a board is asked to agree."""

from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain, corrections
from governance.core.permissions import validate_clerk
from governance.exceptions import raise_if_errors
from governance.models import AgendaItem, Person, Post, Submission
from governance.rules import agenda, exempt_information
from governance.states import SubmissionState
from signpost.errors import ErrorDetail

_NO_RECOMMENDATION = ErrorDetail("There is no recommendation to correct.", code="no_recommendation")


def correct_submission(*, submission: Submission, recommendation: str, reason: str, by: Person) -> Submission:
    """Correct the recommendation on a draft that is waiting for an agenda."""
    with chain.write_transaction():
        submission = Submission.objects.select_for_update().get(pk=submission.pk)
        raise_if_errors(validate_submission_correction(submission=submission, by=by))
        raise_if_errors(corrections.validate_wording(recommendation))
        corrections.apply_values(submission, {"recommendation": recommendation})
        return corrections.save_correction(submission, reason=reason, was_public=False, by=by)


def validate_submission_correction(*, submission: Submission, by: Person) -> list[str]:
    if not submission.recommendation:
        return [_NO_RECOMMENDATION]
    if submission.state != SubmissionState.PROPOSED:
        message = "This draft is no longer waiting for an agenda. Correct the recommendation on its agenda item."
        return [ErrorDetail(message, code="submission_not_waiting")]
    if _is_lead(submission, by):
        return []
    return validate_clerk(body=submission.body, by=by)


def correct_recommendation(*, agenda_item: AgendaItem, recommendation: str, reason: str, by: Person) -> AgendaItem:
    """Correct an item's recommendation, and the submitted copy that goes on to the next board."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_recommendation_correction(agenda_item=item, by=by))
        raise_if_errors(corrections.validate_wording(recommendation))
        copies = _list_submitted_copies(item)
        corrections.apply_values(item, {"recommendation": recommendation})
        was_public = item.meeting.has_public_agenda and not exempt_information.is_private(item)
        corrections.save_correction(item, reason=reason, was_public=was_public, by=by)
        for submission in copies:
            submission.recommendation = item.recommendation
            corrections.save_correction(submission, reason=reason, was_public=False, by=by)
        return item


def validate_recommendation_correction(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Allow the clerk and, until the agenda is public, the draft's lead officer."""
    if not agenda_item.recommendation:
        return [_NO_RECOMMENDATION]
    errors = agenda.validate_on_agenda(agenda_item)
    meeting = agenda_item.meeting
    if agenda_item.submission and not meeting.has_public_agenda and _is_lead(agenda_item.submission, by):
        return errors
    return errors + validate_clerk(body=meeting.body, by=by)


def _list_submitted_copies(item: AgendaItem) -> list[Submission]:
    if item.submission is None:
        return []
    same_wording = item.submission.passage.submissions.filter(recommendation=item.recommendation)
    return [
        submission
        for submission in same_wording
        if submission == item.submission or submission.state == SubmissionState.PROPOSED
    ]


def _is_lead(submission: Submission, by: Person) -> bool:
    body = submission.passage.edition.document.overseen_by
    return permissions.holds(by, post=Post.LEAD_OFFICER, body=body, on=timezone.localdate())

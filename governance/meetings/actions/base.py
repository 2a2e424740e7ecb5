"""The permission check and the submission update shared by the scheduling and agenda actions."""

from django.utils import timezone

from governance import permissions
from governance.documents import workflow
from governance.ledger import chain
from governance.models import (
    Body,
    Person,
    Post,
    Submission,
)
from governance.states import (
    SubmissionState,
)


def validate_clerk(*, body: Body, by: Person) -> list[str]:
    return permissions.validate_post(by, post=Post.CLERK, body=body, on=timezone.localdate())


def release_submission(*, submission: Submission, reason: str, by: Person) -> None:
    """Return the submission to awaiting a meeting."""
    submission.state = SubmissionState.PROPOSED
    chain.save_with_entry(submission, action="submission.relisted", by=by, why=reason)
    workflow.sync_workflow(submission.passage.edition)

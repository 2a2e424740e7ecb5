"""Decide whether an officer may replace the answers that comments already have."""

from governance.coproduction.comments import Comment
from governance.core.ledger.serializers import subject_of
from governance.models import FeedbackTheme, LedgerEntry
from signpost.errors import ErrorDetail

ALREADY_ANSWERED = ErrorDetail(
    "An answer has already been saved, and is shown under its comment. Save again to replace it with yours. "
    "The audit trail keeps both.",
    code="already_answered",
)


def list_answers(comments: list[Comment]) -> list[FeedbackTheme]:
    return list(dict.fromkeys(answer for comment in comments for answer in comment.answers))


def get_version(comments: list[Comment]) -> str:
    """Return a token that changes when any of the comments' answers does."""
    return ",".join(f"{answer.pk}:{_get_last_response(answer).seq}" for answer in list_answers(comments))


def validate_replacement(*, comments: list[Comment], theme: FeedbackTheme | None, replaces: str) -> list[str]:
    """Check that giving the comments `theme`, or a new answer, takes away no answer unseen.

    `replaces` is the version of the answers that the officer saw.
    """
    replaced = [answer for answer in list_answers(comments) if answer != theme]
    if not replaced or replaces == get_version(comments):
        return []
    return [ALREADY_ANSWERED]


def is_shared(answer: FeedbackTheme, comments: list[Comment]) -> bool:
    """Return whether it also answers something other than these comments."""
    records = {comment.record for comment in comments}
    priorities = {comment.priority for comment in comments}
    return bool({*answer.comments.all(), *answer.engagements} - records or set(answer.priorities) - priorities)


def _get_last_response(answer: FeedbackTheme) -> LedgerEntry:
    return LedgerEntry.objects.filter(subject=subject_of(answer), action="feedbacktheme.responded").latest("seq")

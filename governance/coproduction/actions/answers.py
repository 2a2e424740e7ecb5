"""Answer, close and reopen what people said about a draft, and publish the answers.

An answer is a feedback theme. `keys` are those of `comments.list_comments()`. Each action raises ActionError if it is
not valid."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from difflib import get_close_matches

from django.utils import timezone

from governance.coproduction import actions, quoting
from governance.coproduction.comments import Comment, Source, list_comments
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, System
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import validate_document_lead
from governance.core.redaction.private_answers import SUMMARY_WITHDRAWN
from governance.exceptions import raise_if_errors
from governance.models import (
    ConsultationComment,
    Edition,
    Engagement,
    FeedbackTheme,
    LedgerEntry,
    Person,
    PlanAction,
    Workshop,
)
from signpost.errors import ErrorDetail

ALREADY_ANSWERED = ErrorDetail(
    "An answer has already been saved, and is shown under its comment. Save again to replace it with yours. "
    "The audit trail keeps both.",
    code="already_answered",
)
Status = ConsultationComment.Status
THEME_REMOVED = ErrorDetail("This answer has been removed.", code="theme_removed")
# Stored in place of a private summary whose comment was withdrawn.
WITHDRAWN_SUMMARY = "[summary removed, because a comment was withdrawn]"
# How alike two lines must be for one to count as a correction of the other.
_MIN_SIMILARITY = 0.8


def answer_comments(
    *,
    edition: Edition,
    keys: Collection[str],
    by: Person,
    theme: FeedbackTheme | None = None,
    title: str = "",
    you_said: str = "",
    response_type: str = "",
    response: str = "",
    section: str = "",
    action: PlanAction | None = None,
    due_on: date | None = None,
    replaces: str = "",
) -> FeedbackTheme:
    """Answer the comments with a new theme, or with `theme`, whose title, summary and response stay unless given.

    Anything written in answer to a circulated comment is private until `publish_answer()`. With `theme` and no
    `keys`, this changes an answer, for example from "We will" to "We did".

    A comment has one answer, so this one takes the place of any other. See `validate_replacement()` for `replaces`.
    """
    with chain.write_transaction():
        raise_if_errors(validate_document_lead(edition.document, by))
        comments = _select(edition, keys) if keys or theme is None else []
        raise_if_errors(validate_replacement(comments=comments, theme=theme, replaces=replaces))
        theme = theme or _find_answer_to_correct(comments)
        _drop_other_answers(comments, theme, by)
        row = _get_theme(edition, theme)
        is_new_response = bool(response_type or response or not row.response_type)
        is_new_text = bool({title, you_said, response} - {"", row.title, row.you_said, row.response})
        if is_new_response and response_type == FeedbackTheme.ResponseType.WILL:
            raise_if_errors(validate_promise(action=action, due_on=due_on, theme=row))
        written = [comment.record for comment in comments if isinstance(comment.record, ConsultationComment)]
        raise_if_errors(
            quoting.validate_own_words(edition=edition, texts=(title, you_said, response), comments=written)
        )
        if is_new_text and any(comment.source == Source.CIRCULATION for comment in comments):
            row.is_private = True
        row.priorities = sorted({*row.priorities, *(comment.priority for comment in comments if comment.priority)})
        heard = [comment.record for comment in comments if isinstance(comment.record, Engagement)]
        actions.write_theme(
            row=row,
            title=title or row.title,
            you_said=you_said or row.you_said,
            engagements=[*row.engagements, *heard] if row.pk else heard,
            by=by,
        )
        for record in written:
            record.themes.add(row)
            log_comment(comment=record, verb="answered", by=by)
        if not is_new_response:
            return row
        return actions.respond_to_theme(
            theme=row,
            response_type=response_type,
            response=response,
            section=section,
            action=action,
            due_on=due_on,
            by=by,
        )


def close_comments(*, edition: Edition, keys: Collection[str], by: Person) -> None:
    """Close comments that need no answer, such as a typo or a thank-you."""
    with chain.write_transaction():
        raise_if_errors(validate_document_lead(edition.document, by))
        for comment in _select(edition, keys):
            if not comment.is_closed:
                _set_closed(comment, True, by)


def reopen_comments(*, edition: Edition, keys: Collection[str], by: Person) -> None:
    """Make comments open again, whether they were closed or answered. Their answers stay, for any other comments."""
    with chain.write_transaction():
        raise_if_errors(validate_document_lead(edition.document, by))
        for comment in _select(edition, keys):
            if comment.is_closed:
                _set_closed(comment, False, by)
            for answer in comment.answers:
                _unlink(comment, answer, by)


def publish_answer(
    *, theme: FeedbackTheme, you_said: str, by: Person, title: str = "", response: str = ""
) -> FeedbackTheme:
    """Make a private answer public, with the officer's own summary. The title and response stay unless given."""
    with chain.write_transaction():
        row = FeedbackTheme.objects.get(pk=theme.pk)
        raise_if_errors(validate_publish(theme=row, by=by))
        if you_said.strip() in ("", WITHDRAWN_SUMMARY):
            raise_if_errors([ErrorDetail("Enter a summary of what people said.", code="summary_required")])
        row.you_said = you_said.strip()
        row.title = title.strip() or row.title
        if row.title == WITHDRAWN_SUMMARY:
            raise_if_errors([ErrorDetail("Enter a heading.", code="title_required")])
        row.response = response.strip() or row.response
        raise_if_errors(quoting.validate_own_words(edition=row.edition, texts=(row.title, row.you_said, row.response)))
        row.is_private = False
        row.published_on = timezone.localdate()
        # A summary that is reworded for the public tells a reviewer nothing new.
        return actions.save_wording(row=row, action="feedbacktheme.published", by=by, fields=["response"])


def withdraw_summaries(*, comment: ConsultationComment, by: System) -> None:
    """Unlink a withdrawn comment from its answers, inside the caller's transaction.

    A private summary may repeat the comment's details, so it goes. So does the answer, unless it has other comments.
    """
    private = {*comment.themes.filter(is_private=True), *comment.former_themes.filter(is_private=True)}
    comment.themes.clear()
    comment.former_themes.clear()
    comment.sent_themes.clear()
    for theme in private:
        theme.title = theme.you_said = WITHDRAWN_SUMMARY
        if not (theme.comments.exists() or theme.priorities or theme.engagements):
            theme.response = ""
            theme.is_removed = True
        chain.save_with_entry(theme, action=SUMMARY_WITHDRAWN, by=by)


def renumber_priorities(*, workshop: Workshop, before: Sequence[str], by: Person) -> None:
    """Follow the priorities from `before` to the workshop's new list. The caller saves the workshop."""
    numbers = _match_numbers(before, workshop.priority_list)
    workshop.closed_priorities = _renumber(workshop.closed_priorities, numbers)
    for theme in workshop.edition.feedback_themes.all():
        renumbered = _renumber(theme.priorities, numbers)
        if renumbered != theme.priorities:
            theme.priorities = renumbered
            chain.save_with_entry(theme, action="feedbacktheme.updated", by=by)


def validate_promise(
    *, action: PlanAction | None, due_on: date | None, theme: FeedbackTheme | None = None
) -> list[str]:
    """Check that a "We will" answer can be followed up. `theme` may keep a date that has passed."""
    if due_on is None and action is None:
        return [ErrorDetail("Enter the date that you will do this by, or select a plan action.", code="due_required")]
    is_unchanged = theme is not None and theme.due_on == due_on
    if due_on and due_on < timezone.localdate() and not is_unchanged:
        return [ErrorDetail("The date must be today or in the future.", code="date_in_past")]
    return []


def validate_publish(*, theme: FeedbackTheme, by: Person) -> list[str]:
    if errors := validate_document_lead(theme.edition.document, by):
        return errors
    if theme.is_removed:
        return [THEME_REMOVED]
    if not theme.is_private:
        return [ErrorDetail("This answer has already been published.", code="already_published")]
    return []


def _select(edition: Edition, keys: Collection[str]) -> list[Comment]:
    if not keys:
        raise_if_errors([ErrorDetail("Select at least one comment.", code="comments_required")])
    selected = [comment for comment in list_comments(edition) if comment.key in keys]
    if len(selected) != len(set(keys)):
        message = "A comment that you selected is no longer in the list. It may have been withdrawn or held."
        raise_if_errors([ErrorDetail(message, code="comment_not_listed")])
    return selected


def _find_answer_to_correct(comments: list[Comment]) -> FeedbackTheme | None:
    """Return an answer that only these comments have. A shared one must stay as it is, for the others."""
    own = [answer for answer in _list_answers(comments) if not is_shared(answer, comments)]
    return own[0] if own else None


def _drop_other_answers(comments: list[Comment], kept: FeedbackTheme | None, by: Person) -> None:
    for answer in _list_answers(comments):
        if answer == kept:
            continue
        if not is_shared(answer, comments):
            actions.remove_theme(theme=answer, reason="Replaced by another answer.", by=by)
            continue
        for comment in comments:
            if answer in comment.answers:
                _unlink(comment, answer, by)


def _get_theme(edition: Edition, theme: FeedbackTheme | None) -> FeedbackTheme:
    if theme is None:
        return FeedbackTheme(edition=edition)
    row = FeedbackTheme.objects.get(pk=theme.pk)
    if row.edition_id != edition.pk:
        raise_if_errors([ErrorDetail("Select an answer that belongs to this draft.", code="theme_of_other_edition")])
    if row.is_removed:
        raise_if_errors([THEME_REMOVED])
    return row


def _set_closed(comment: Comment, is_closed: bool, by: Person) -> None:
    record = comment.record
    verb = "closed" if is_closed else "reopened"
    if isinstance(record, Workshop):
        record.closed_priorities = sorted({*record.closed_priorities} ^ {comment.priority})
        chain.save_with_entry(record, action=f"workshop.priority_{verb}", by=by, why=f"Priority {comment.priority}")
    elif isinstance(record, Engagement):
        record.is_closed = is_closed
        chain.save_with_entry(record, action=f"engagement.{verb}", by=by)
    else:
        if comment.source == Source.CIRCULATION:
            record.status = Status.DEALT_WITH if is_closed else Status.PENDING
        else:
            record.is_closed = is_closed
        record.save()
        log_comment(comment=record, verb=verb, by=by)


def _unlink(comment: Comment, answer: FeedbackTheme, by: Person) -> None:
    record = comment.record
    row = FeedbackTheme.objects.get(pk=answer.pk)
    if isinstance(record, Workshop):
        row.priorities.remove(comment.priority)
        chain.save_with_entry(row, action="feedbacktheme.updated", by=by)
    elif isinstance(record, Engagement):
        others = {engagement.pk for engagement in row.engagements} - {record.pk}
        actions.set_sources(theme=row, engagement_ids=others, by=by)
    else:
        record.themes.remove(row)
        record.former_themes.add(row)
        log_comment(comment=record, verb="reopened", by=by)


def log_comment(*, comment: ConsultationComment, verb: str, by: Actor) -> None:
    """Record the change against the consultation, because the ledger never holds a comment."""
    chain.save_with_entry(
        comment.consultation, action=f"consultation.comment_{verb}", by=by, why=f"Comment {comment.pk}"
    )


def _match_numbers(before: Sequence[str], after: Sequence[str]) -> dict[int, int]:
    """Map each workshop priority's old number to its new one. One that was removed or rewritten has none."""
    added = [text for text in after if text not in before]
    numbers = {}
    for number, text in enumerate(before, start=1):
        if matches := get_close_matches(text, [text] if text in after else added, n=1, cutoff=_MIN_SIMILARITY):
            numbers[number] = after.index(matches[0]) + 1
    return numbers


def _renumber(old: Iterable[int], numbers: dict[int, int]) -> list[int]:
    return sorted({numbers[number] for number in old if number in numbers})


def _list_answers(comments: list[Comment]) -> list[FeedbackTheme]:
    return list(dict.fromkeys(answer for comment in comments for answer in comment.answers))


def get_answers_version(comments: list[Comment]) -> str:
    """Return a token that changes when any of the comments' answers does."""
    return ",".join(f"{answer.pk}:{_get_last_response(answer).seq}" for answer in _list_answers(comments))


def validate_replacement(*, comments: list[Comment], theme: FeedbackTheme | None, replaces: str) -> list[str]:
    """Check that giving the comments `theme`, or a new answer, takes away no answer unseen.

    `replaces` is the version of the answers that the officer saw.
    """
    replaced = [answer for answer in _list_answers(comments) if answer != theme]
    if not replaced or replaces == get_answers_version(comments):
        return []
    return [ALREADY_ANSWERED]


def is_shared(answer: FeedbackTheme, comments: list[Comment]) -> bool:
    """Return whether it also answers something other than these comments."""
    records = {comment.record for comment in comments}
    priorities = {comment.priority for comment in comments}
    return bool({*answer.comments.all(), *answer.engagements} - records or set(answer.priorities) - priorities)


def _get_last_response(answer: FeedbackTheme) -> LedgerEntry:
    return LedgerEntry.objects.filter(subject=subject_of(answer), action="feedbacktheme.responded").latest("seq")

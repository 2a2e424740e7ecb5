"""Receive, withdraw and moderate comments, and receive answers to "Do you agree?".

The ledger records who moderated which comment against the consultation. It never holds a comment's text."""

from collections.abc import Collection, Mapping
from typing import Any

from django.db import transaction
from django.utils import timezone
from django.utils.crypto import salted_hmac
from wagtail.log_actions import log

from governance.coproduction.actions.answers import log_comment, withdraw_summaries
from governance.coproduction.consultations import emails
from governance.coproduction.consultations.actions.consultations import PRIVATE
from governance.coproduction.consultations.permissions import can_review
from governance.coproduction.consultations.screening import ScreenedText, get_screening
from governance.coproduction.sections import section_headings
from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, System
from governance.core.ledger.serializers import subject_of
from governance.exceptions import raise_if_errors
from governance.models import Consultation, ConsultationComment, FeedbackTheme, LegalHold, Person, Reviewer
from governance.models.hiding.related_rows import related_subjects
from signpost.dates import format_date
from signpost.errors import ErrorDetail

Status = ConsultationComment.Status
NOT_OPEN = ErrorDetail("This consultation is not open, so we cannot accept your comment.", code="consultation_not_open")
# The ledger never names the writer of a comment.
WITHDRAWAL = System("withdrawal")
UNREAD = ErrorDetail(
    "A moderator must read this comment before you can approve it, in case someone needs help.",
    code="moderator_required",
)
MAX_COMMENTS_PER_LINK = 500
RELEASE_LOG_ACTION = "governance.consultation_comment.release"


def submit_comment(
    *, consultation: Consultation, section: int, text: str, token: str, respondent: str = ""
) -> ConsultationComment:
    """Save a comment for moderation. Idempotent for a `token`.

    It raises an alert if it suggests danger or is not in English. Only an emergency is held back from officers."""
    raise_if_errors(validate_open(consultation=consultation))
    screened = get_screening().screen(text)
    return _receive(consultation, section, text, screened, token, respondent=respondent)


def submit_review(*, reviewer: Reviewer, texts: Mapping[int, str], form_id: str) -> list[ConsultationComment]:
    """Save a reviewer's comments, given by section number. Sending the same form twice saves them once.

    The lead officers get one email a day for each reviewer, and none for a comment that is held for safeguarding."""
    if not can_review(reviewer):
        raise_if_errors([NOT_OPEN])
    if reviewer.comments.count() + len(texts) > MAX_COMMENTS_PER_LINK:
        message = f"You can send up to {MAX_COMMENTS_PER_LINK} comments with one link. Ask for another link."
        raise_if_errors([ErrorDetail(message, code="too_many_comments")])
    screened = {section: get_screening().screen(text) for section, text in texts.items()}
    sent_today = reviewer.comments.for_officers().filter(received_on=timezone.localdate())
    saved = []
    with transaction.atomic():
        is_first_today = not sent_today.exists()
        for section, text in texts.items():
            token = salted_hmac(reviewer.token, f"{form_id}\n{section}\n{text}", algorithm="sha256").hexdigest()
            saved.append(_receive(reviewer.consultation, section, text, screened[section], token, reviewer=reviewer))
        if is_first_today and sent_today.exists():
            emails.notify_comments(reviewer.consultation)
    return saved


def _receive(
    consultation: Consultation, section: int, text: str, screened: ScreenedText, token: str, **writer: Any
) -> ConsultationComment:
    """Save one comment. The caller screens it first, so that the classifiers do not hold the write lock."""
    if section not in section_headings(consultation.pin, at_subheadings=consultation.is_private):
        message = "Select the part of the draft that your comment is about."
        raise_if_errors([ErrorDetail(message, code="invalid_section")])
    values = {"section": section, "text": text, "status": Status.HELD if screened.is_emergency else Status.PENDING}
    with transaction.atomic():
        comment, is_new = consultation.comments.get_or_create(token=token, defaults=values | writer)
        if is_new and screened.flag_reason:
            get_screening().raise_alert(text=text, source=str(comment), screened=screened)
    return comment


def withdraw_comment(*, comment: ConsultationComment, by: System = WITHDRAWAL) -> None:
    """Delete the text at the writer's request, or once any legal hold on it is lifted. Its private summary goes too.

    An unread safeguarding alert keeps its own copy until it is read.
    """
    with chain.write_transaction():
        subject = subject_of(comment)
        holds = LegalHold.objects.filter(lifted_at=None, subject__in={subject, *related_subjects([subject])[subject]})
        if not holds.exists() or comment.status == Status.HELD:
            comment.text = ""
        comment.status = Status.WITHDRAWN
        comment.public_text = comment.rejection_reason = comment.respondent = ""
        comment.save()
        withdraw_summaries(comment=comment, by=by)


def approve_comment(*, comment: ConsultationComment, public_text: str, by: Person) -> None:
    """Approve an anonymised version of the comment, to be published with the results."""
    with chain.write_transaction():
        comment = _lock(comment)
        raise_if_errors([*validate_moderate(comment=comment, by=by), *validate_public_text(public_text=public_text)])
        if get_screening().has_unread_alert(source=str(comment)):
            raise_if_errors([UNREAD])
        comment.status = Status.APPROVED
        comment.public_text = public_text
        comment.rejection_reason = ""
        _save(comment, "approved", by)


def reject_comment(*, comment: ConsultationComment, reason: str, by: Person) -> None:
    """Keep the comment off the public site. It still counts as a response."""
    with chain.write_transaction():
        comment = _lock(comment)
        errors = validate_moderate(comment=comment, by=by)
        if reason not in ConsultationComment.RejectionReason.values:
            errors.append(ErrorDetail("Select a reason.", code="reason_required"))
        raise_if_errors(errors)
        comment.status = Status.REJECTED
        comment.public_text = ""
        comment.rejection_reason = reason
        _save(comment, "rejected", by)


def tag_comment(*, comment: ConsultationComment, themes: Collection[FeedbackTheme], by: Person) -> None:
    """Replace the comment's themes. It can have one answer, or keep those that it already has."""
    with chain.write_transaction():
        comment = _lock(comment)
        raise_if_errors(validate_moderate(comment=comment, by=by))
        if any(theme.edition_id != comment.consultation.edition_id or theme.is_removed for theme in themes):
            raise_if_errors([ErrorDetail("Select answers that belong to this draft.", code="theme_of_other_edition")])
        stored = set(comment.themes.all())
        answers = {theme for theme in themes if theme.response_type}
        if len(answers) > 1 and not answers <= stored:
            raise_if_errors([ErrorDetail("A comment has one answer. Select only one.", code="already_answered")])
        if set(themes) != stored:
            comment.themes.set(themes)
            _save(comment, "tagged", by)


def refer_comment(*, comment: ConsultationComment, by: Person) -> None:
    """Pass the comment to the safeguarding team. Officers and the public can no longer read it."""
    with chain.write_transaction():
        comment = _lock(comment)
        raise_if_errors(validate_refer(comment=comment, by=by))
        _hold(comment, by)
        get_screening().raise_alert(text=comment.text, source=str(comment))


def hold_comment(*, comment: ConsultationComment, by: Any) -> None:
    """Hide a comment from officers, because the user `by` has referred its alert. A withdrawn one stays withdrawn."""
    with chain.write_transaction():
        comment = _lock(comment)
        if not get_screening().is_safeguarding_reader(by):
            raise_if_errors([ErrorDetail("Only a moderator can hold a comment.", code="not_moderator")])
        if comment.status not in (Status.HELD, Status.WITHDRAWN):
            _hold(comment, _get_moderator_actor(by))


def release_comment(*, comment: ConsultationComment, by: Any, keep_alert: bool = False) -> None:
    """Return a held comment for moderation, and close its alert unless `keep_alert` is set.

    `by` is a user account, because moderators need not be in the register of people. Wagtail's log names them."""
    with chain.write_transaction():
        comment = _lock(comment)
        screening = get_screening()
        if not screening.is_safeguarding_reader(by):
            raise_if_errors([ErrorDetail("Only a moderator can release a comment.", code="not_moderator")])
        if comment.status != Status.HELD:
            message = "This comment has already been released or withdrawn."
            raise_if_errors([ErrorDetail(message, code="comment_not_held")])
        comment.status = Status.PENDING
        _save(comment, "released", _get_moderator_actor(by))
        log(instance=comment, action=RELEASE_LOG_ACTION, user=by)
        if not keep_alert:
            screening.acknowledge_alerts(source=str(comment), user=by)


def validate_open(*, consultation: Consultation) -> list[str]:
    if consultation.is_private:
        return [NOT_OPEN]
    if consultation.is_open:
        return []
    if consultation.status in (Consultation.Status.CLOSED, Consultation.Status.RESULTS):
        return [
            ErrorDetail(
                f"This consultation closed on {format_date(consultation.closes_on)}, so we cannot accept your comment.",
                code="consultation_closed",
            )
        ]
    return [NOT_OPEN]


def validate_moderate(*, comment: ConsultationComment, by: Person) -> list[str]:
    return [PRIVATE] if comment.reviewer_id else validate_refer(comment=comment, by=by)


def validate_refer(*, comment: ConsultationComment, by: Person) -> list[str]:
    if comment.status == Status.HELD:
        return [ErrorDetail("This comment is held for safeguarding.", code="comment_held")]
    if comment.status == Status.WITHDRAWN:
        return [ErrorDetail("The writer has withdrawn this comment.", code="comment_withdrawn")]
    return permissions.validate_partnership_officer(by)


def validate_public_text(*, public_text: str) -> list[str]:
    if not public_text.strip():
        return [ErrorDetail("Enter the text to publish.", code="text_required")]
    return [
        ErrorDetail(f"Remove {found} from the text to publish.", code="personal_data")
        for found in get_screening().find_personal_data(public_text)
    ]


def _hold(comment: ConsultationComment, by: Actor) -> None:
    comment.status = Status.HELD
    comment.public_text = ""
    comment.rejection_reason = ""
    _save(comment, "referred", by)


def _get_moderator_actor(user: Any) -> Actor:
    return Person.objects.filter(user=user).first() or System("safeguarding")


def _lock(comment: ConsultationComment) -> ConsultationComment:
    return ConsultationComment.objects.select_for_update().get(pk=comment.pk)


def _save(comment: ConsultationComment, verb: str, by: Actor) -> None:
    comment.save()
    log_comment(comment=comment, verb=verb, by=by)


def submit_response(*, consultation: Consultation, respondent: str, answers: Mapping[int, str], token: str) -> None:
    """Save one person's answers by section number. Sending the same `token` again replaces them."""
    raise_if_errors(validate_response(consultation=consultation))
    consultation.responses.update_or_create(token=token, defaults={"respondent": respondent, "answers": answers})


def validate_response(*, consultation: Consultation) -> list[str]:
    if not consultation.asks_agreement:
        return [ErrorDetail("This consultation asks only for comments.", code="agreement_not_asked")]
    return validate_open(consultation=consultation)

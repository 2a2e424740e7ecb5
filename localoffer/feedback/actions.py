"""Submit or withdraw a comment, which can be anonymous, and moderate and respond to it."""

from datetime import date, timedelta

from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import PermissionsMixin
from django.db import transaction
from django.utils import timezone
from wagtail.log_actions import log

from localoffer.emails import notify, notify_staff
from localoffer.exceptions import ActionError
from localoffer.feedback.safeguarding import (
    READ_DISCLOSURE,
    notify_comment_returned,
    notify_flagged_comment,
    notify_safeguarding,
)
from localoffer.feedback.subjects import Subject
from localoffer.lib.personal_data import find_personal_data
from localoffer.lib.screening.messages import screen_message
from localoffer.models import Comment, CommentState, Ground, OfferSettings
from localoffer.models.feedback import READ_TODAY_STATUSES
from localoffer.permissions import has_active_permission
from signpost import settable_clock
from signpost.dates import format_date
from signpost.errors import ErrorDetail

CONTACT_RETENTION_DAYS = 28  # after the response

ACTIONS_BY_STATE: dict[str, tuple[str, ...]] = {
    CommentState.WAITING: ("answer", "decline", "assign", "refer"),
    CommentState.ANSWERED: ("ring", "change", "answer", "decline", "refer"),
    CommentState.NOT_PUBLISHED: ("ring", "answer", "decline", "refer"),
    CommentState.REFERRED: ("acknowledge", "release"),
    CommentState.WITHDRAWN: (),
}
# These take a flagged comment off the unread list, which stops the reminders.
STOPS_REMINDERS = ("acknowledge", "answer", "decline")
COMMENT_ADMIN_PATH = "/admin/comment/"
RESPOND_PERMISSION = "change_comment"


def submit_comment(*, about: Subject, theme: str, words: str, token: str, contact: str = "") -> Comment:
    """Save a comment and set its response deadline. Idempotent for the same `token`.

    An emergency goes to the safeguarding team alone. A possible concern, or a comment that is not in English, is
    flagged in the ordinary queue.
    """
    screening = screen_message(words)
    is_flagged = screening.flag_reason in READ_TODAY_STATUSES
    rules = OfferSettings.load()
    owner = rules.comments_owner if has_active_permission(rules.comments_owner, RESPOND_PERMISSION) else None
    today = settable_clock.today()
    with transaction.atomic():
        saved, is_new = Comment.objects.get_or_create(
            token=token,
            defaults={
                "service": about.service,
                "guide": about.guide,
                "about_name": about.name,
                "theme": theme,
                "words": words.strip(),
                "contact": contact.strip(),
                "received_on": today,
                "due_on": today + timedelta(days=rules.days_to_answer),
                "state": CommentState.REFERRED if screening.is_emergency else CommentState.WAITING,
                "referred_on": timezone.now() if screening.is_emergency else None,
                "flagged_at": timezone.now() if is_flagged else None,
                "flag_reason": screening.flag_reason,
                "owner": owner,
            },
        )
        if is_new and screening.is_emergency:
            notify_safeguarding(saved, rules)
        elif is_new:
            _notify_owner(saved)
            if is_flagged:
                notify_flagged_comment(saved, rules)
    return saved


@transaction.atomic
def withdraw(*, comment: Comment) -> None:
    """Erase the comment, unless the safeguarding team has it: then it is erased when they release it.

    An unread flagged comment is hidden from editors, and erased when a moderator has read it."""
    locked = Comment.objects.select_for_update().get(pk=comment.pk)
    if locked.is_unread_flagged:
        locked.state = CommentState.WITHDRAWN
    elif locked.state != CommentState.REFERRED:
        erase(locked)
        return
    locked.contact = ""
    locked.is_taken_back = True
    locked.save(update_fields=["state", "contact", "is_taken_back"])


def erase(comment: Comment) -> None:
    """Erase a comment's text, response and contact details. The row remains, for the statistics."""
    comment.state = CommentState.WITHDRAWN
    comment.words = comment.contact = comment.public_words = comment.response = comment.action = ""
    comment.changed = comment.changed_address = comment.flag_reason = ""
    comment.save()


def _notify_owner(comment: Comment) -> None:
    message = "A family has commented on the Local Offer. "
    if comment.is_unread_flagged:
        message += "A moderator must read it first, and has been asked to do so today. "
    message += f"Please respond by {format_date(comment.due_on)}:"
    notify_staff(
        comment.owner,
        RESPOND_PERMISSION,
        "A comment needs your response",
        message,
        f"{COMMENT_ADMIN_PATH}{comment.pk}/",
    )


def get_available_actions(comment: Comment) -> list[str]:
    if comment.is_unread_flagged and comment.is_taken_back:
        return ["acknowledge", "refer"]
    actions = [action for action in ACTIONS_BY_STATE[comment.state] if action != "ring" or comment.needs_call]
    return ["acknowledge", *actions] if comment.is_unread_flagged else actions


def validate_action(*, comment: Comment, act: str, by: object = None) -> list[str]:
    """Return the errors that prevent the user `by` from doing `act` to `comment`."""
    is_moderator = isinstance(by, PermissionsMixin) and by.has_perm(f"localoffer.{READ_DISCLOSURE}")
    if comment.is_unread_flagged and act in STOPS_REMINDERS and not is_moderator:
        message = "A moderator must read this comment first, in case someone needs help."
        return [ErrorDetail(message, code="moderator_required")]
    if act in get_available_actions(comment):
        return []
    status = comment.get_state_display().lower()
    return [ErrorDetail(f"You cannot do this because the comment’s status is: {status}.", code="wrong_state")]


def validate_publication(*, public_words: str, response: str, action: str) -> list[str]:
    """Return errors for missing text and for text that could identify someone."""
    fields = {"comment": public_words, "response": response, "action": action}
    missing: list[str] = [
        ErrorDetail(f"Enter the {name} to publish.", code="text_required")
        for name, text in fields.items()
        if not text.strip()
    ]
    return missing + _validate_anonymous(fields)


def _validate_anonymous(fields: dict[str, str]) -> list[str]:
    return [
        ErrorDetail(f"Remove {identifier} from the {name}.", code="personal_data")
        for name, text in fields.items()
        for identifier in find_personal_data(text)
    ]


@transaction.atomic
def answer(
    *,
    comment: Comment,
    public_words: str,
    response: str,
    action: str,
    by: AbstractBaseUser,
    act_by: date | None = None,
) -> None:
    """Publish the comment with the response and intended action. Raises ActionError."""
    locked = _lock_and_validate(
        comment, "answer", by, validate_publication(public_words=public_words, response=response, action=action)
    )
    locked.public_words = public_words
    locked.response = response
    locked.action = action
    locked.act_by = act_by
    locked.ground = ""
    _save_decision(locked, CommentState.ANSWERED, by)


@transaction.atomic
def decline(*, comment: Comment, ground: Ground, response: str, by: AbstractBaseUser) -> None:
    """Respond privately on one of the two grounds, unpublishing the comment if it is public. Raises ActionError."""
    errors: list[str] = (
        [] if response.strip() else [ErrorDetail("Enter a response to the sender.", code="response_required")]
    )
    locked = _lock_and_validate(comment, "decline", by, errors)
    _unpublish(locked)
    locked.ground = ground
    locked.response = response
    _save_decision(locked, CommentState.NOT_PUBLISHED, by)


@transaction.atomic
def record_change(*, comment: Comment, changed: str, changed_address: str, by: AbstractBaseUser) -> None:
    """Publish what changed as a result, with a link. Empty text removes an earlier update. Raises ActionError."""
    locked = _lock_and_validate(comment, "change", by, _validate_anonymous({"text": changed}))
    if changed.strip():
        locked.changed = changed
        locked.changed_address = changed_address
        locked.changed_on = settable_clock.today()
    elif locked.changed:
        locked.changed = ""
        locked.changed_address = ""
        locked.changed_on = None
    else:
        raise ActionError("Enter what changed.", code="change_required")
    _save_and_log(locked, "change", by)


@transaction.atomic
def record_call(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Record that the sender was given the response by phone. Raises ActionError."""
    locked = _lock_and_validate(comment, "ring", by)
    locked.rung_on = settable_clock.today()
    _save_and_log(locked, "ring", by)


@transaction.atomic
def assign(*, comment: Comment, owner: AbstractBaseUser, by: AbstractBaseUser) -> None:
    """Assign the comment to `owner` and email them. Raises ActionError."""
    locked = _lock_and_validate(comment, "assign", by)
    locked.owner_id = owner.pk
    _save_and_log(locked, "assign", by)
    _notify_owner(locked)


@transaction.atomic
def refer(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Refer the comment to the safeguarding team and hide it from everyone else. Raises ActionError."""
    locked = _lock_and_validate(comment, "refer", by)
    rules = OfferSettings.load()
    _unpublish(locked)
    if locked.state != CommentState.WAITING:
        locked.due_on = settable_clock.today() + timedelta(days=rules.days_to_answer)  # it needs a new response
    locked.state = CommentState.REFERRED
    locked.referred_on = timezone.now()
    locked.acknowledged_on = None
    _save_and_log(locked, "refer", by)
    notify_safeguarding(locked, rules)


@transaction.atomic
def acknowledge(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Mark a referred or flagged comment as read, which stops the reminders. Raises ActionError.

    A flagged comment that its sender has withdrawn is then erased."""
    locked = _lock_and_validate(comment, "acknowledge", by)
    locked.acknowledged_on = timezone.now()
    _save_and_log(locked, "acknowledge", by)
    if locked.state == CommentState.WITHDRAWN:
        erase(locked)


@transaction.atomic
def release(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Return a referred comment to the ordinary queue, or erase it if it was withdrawn. Raises ActionError."""
    locked = _lock_and_validate(comment, "release", by)
    if locked.is_unread_referral:
        notify_comment_returned(locked)
    locked.state = CommentState.WAITING
    locked.acknowledged_on = locked.acknowledged_on or timezone.now()
    _save_and_log(locked, "release", by)
    if locked.is_taken_back:
        erase(locked)
    else:
        _notify_owner(locked)


def erase_expired_contacts(*, today: date) -> int:
    """Erase contact details after the retention period, and return the number of comments changed."""
    due = Comment.objects.with_expired_contact(today - timedelta(days=CONTACT_RETENTION_DAYS))
    return due.update(contact="")


def _lock_and_validate(
    comment: Comment, action: str, by: AbstractBaseUser, input_errors: list[str] | None = None
) -> Comment:
    """Return the locked row. Raises ActionError."""
    locked = Comment.objects.select_for_update(of=("self",)).get(pk=comment.pk)
    if errors := [*validate_action(comment=locked, act=action, by=by), *(input_errors or [])]:
        raise ActionError.from_errors(errors)
    return locked


def _unpublish(comment: Comment) -> None:
    """Clear the public fields, leaving the response for the sender."""
    comment.public_words = comment.action = comment.changed = comment.changed_address = comment.ground = ""
    comment.act_by = comment.changed_on = None


def _save_decision(comment: Comment, state: CommentState, by: AbstractBaseUser) -> None:
    state_changed = comment.state != state  # rewording a response does not notify the sender again
    if state_changed:
        comment.answered_on = settable_clock.today()
        comment.rung_on = None
    comment.state = state
    comment.decided_by = by.pk
    _save_and_log(comment, "answer" if comment.is_public else "decline", by)
    if state_changed and "@" in comment.contact:
        notify(comment.contact, "We have responded to your comment", "You can read it here:", comment.get_own_url())


def _save_and_log(comment: Comment, action: str, by: AbstractBaseUser) -> None:
    comment.save()
    log(instance=comment, action=f"localoffer.comment.{action}", user=by, title=f"Comment {comment.pk}")

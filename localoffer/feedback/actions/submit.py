"""Submit or withdraw a comment. Comments can be anonymous."""

from datetime import timedelta

from django.db import transaction
from django.utils import timezone

from localoffer.emails import notify_staff
from localoffer.feedback.safeguarding import notify_flagged_comment, notify_safeguarding
from localoffer.feedback.subjects import Subject
from localoffer.lib.screening.messages import screen_message
from localoffer.models import Comment, CommentState, OfferSettings
from localoffer.models.feedback import READ_TODAY_STATUSES
from localoffer.permissions import has_active_permission
from signpost import settable_clock
from signpost.dates import format_date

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
            notify_owner(saved)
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


def notify_owner(comment: Comment) -> None:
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

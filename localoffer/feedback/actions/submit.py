"""Submit or withdraw a comment. Comments can be anonymous."""

from datetime import timedelta

from django.db import transaction
from django.utils import timezone

from localoffer.emails import notify_staff
from localoffer.feedback.safeguarding import Concern, notify_flagged_comment, notify_safeguarding, screen_text
from localoffer.feedback.subjects import Subject
from localoffer.models import Comment, CommentState, OfferSettings
from localoffer.permissions import has_active_permission
from search.lib import dates
from signpost.dates import format_date

COMMENT_ADMIN_PATH = "/admin/comment/"
RESPOND_PERMISSION = "change_comment"


def submit_comment(*, about: Subject, theme: str, words: str, token: str, contact: str = "") -> Comment:
    """Save a comment and set its response deadline. Idempotent for the same `token`.

    A crisis phrase refers it to the safeguarding team alone. A classifier match flags it in the ordinary queue.
    """
    concern = screen_text(words)  # before the transaction, so that the classifiers do not hold the write lock
    is_danger = concern == Concern.PHRASE
    rules = OfferSettings.load()
    today = dates.today()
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
                "state": CommentState.REFERRED if is_danger else CommentState.WAITING,
                "referred_on": timezone.now() if is_danger else None,
                "flagged_at": timezone.now() if concern == Concern.CLASSIFIER else None,
                "owner": rules.comments_owner
                if has_active_permission(rules.comments_owner, RESPOND_PERMISSION)
                else None,
            },
        )
        if is_new and is_danger:
            notify_safeguarding(saved, rules)
        elif is_new:
            notify_owner(saved)
            if concern == Concern.CLASSIFIER:
                notify_flagged_comment(saved, rules)
    return saved


@transaction.atomic
def withdraw(*, comment: Comment) -> None:
    """Erase the comment, unless the safeguarding team has it: then it is erased when they release it.

    A flagged comment that no moderator has read goes to that team first."""
    locked = Comment.objects.select_for_update().get(pk=comment.pk)
    if locked.is_unread_flagged:
        # Reminders still count from the time it was flagged.
        locked.state, locked.referred_on = CommentState.REFERRED, locked.flagged_at
    if locked.state == CommentState.REFERRED:
        locked.contact, locked.is_taken_back = "", True
        locked.save(update_fields=["state", "referred_on", "contact", "is_taken_back"])
        return
    erase(locked)


def erase(comment: Comment) -> None:
    """Erase a comment's text, response and contact details. The row remains, for the statistics."""
    comment.state = CommentState.WITHDRAWN
    comment.words = comment.contact = comment.public_words = comment.response = comment.action = ""
    comment.changed = comment.changed_address = ""
    comment.save()


def notify_owner(comment: Comment) -> None:
    message = f"A family has commented on the Local Offer. Please respond by {format_date(comment.due_on)}:"
    notify_staff(
        comment.owner,
        RESPOND_PERMISSION,
        "A comment needs your response",
        message,
        f"{COMMENT_ADMIN_PATH}{comment.pk}/",
    )

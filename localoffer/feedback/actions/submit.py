"""What somebody who comments does: sends it, and takes it back. Nobody has to say who they are."""

from datetime import timedelta

from django.db import transaction
from django.utils import timezone

from localoffer.emails import tell_staff
from localoffer.feedback.safeguarding import Concern, notify_flagged_comment, screen_text, tell_of_danger
from localoffer.feedback.subjects import Subject
from localoffer.models import Comment, CommentState, OfferSettings
from localoffer.permissions import still_may
from search.lib import dates

WORK_LIST = "/admin/comment/"
ANSWER = "change_comment"


def comment(*, about: Subject, theme: str, words: str, token: str, contact: str = "") -> Comment:
    """Takes in a comment and starts its clock; the same `token` again is the same comment.

    A crisis phrase refers it to the safeguarding team alone. A classifier match flags it in the ordinary queue."""
    concern = screen_text(words)  # before the transaction, so that the classifiers do not hold the write lock
    is_danger = concern == Concern.PHRASE
    rules = OfferSettings.load()
    today = dates.today()
    with transaction.atomic():
        held, is_new = Comment.objects.get_or_create(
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
                "owner": rules.comments_owner if still_may(rules.comments_owner, ANSWER) else None,
            },
        )
        if is_new and is_danger:
            tell_of_danger(held, rules)
        elif is_new:
            tell_owner(held)
            if concern == Concern.CLASSIFIER:
                notify_flagged_comment(held, rules)
    return held


@transaction.atomic
def withdraw(*, comment: Comment) -> None:
    """Erase the comment, unless the safeguarding team has it: then it is erased when they release it.

    A flagged comment that no moderator has read goes to that team first."""
    held = Comment.objects.select_for_update().get(pk=comment.pk)
    if held.is_unread_flagged:
        # Reminders still count from the time it was flagged.
        held.state, held.referred_on = CommentState.REFERRED, held.flagged_at
    if held.state == CommentState.REFERRED:
        held.contact, held.is_taken_back = "", True
        held.save(update_fields=["state", "referred_on", "contact", "is_taken_back"])
        return
    erase(held)


def erase(held: Comment) -> None:
    """Erases its words, its answer and how to reach somebody. That there was one is still counted."""
    held.state = CommentState.WITHDRAWN
    held.words = held.contact = held.public_words = held.response = held.action = ""
    held.changed = held.changed_address = ""
    held.save()


def tell_owner(held: Comment) -> None:
    """To whoever answers it."""
    say = f"A family has commented on the Local Offer. Please respond by {held.due_on:%-d %B %Y}:"
    tell_staff(held.owner, ANSWER, "A comment needs your response", say, f"{WORK_LIST}{held.pk}/")

"""What the council does with a comment: answers and publishes it, answers without publishing, gives it to somebody,
passes it to the safeguarding team, and says later what changed."""

from datetime import date, timedelta

from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import PermissionsMixin
from django.db import transaction
from django.utils import timezone
from wagtail.log_actions import log

from localoffer.emails import tell
from localoffer.exceptions import ActionError
from localoffer.feedback.actions.submit import erase, tell_owner
from localoffer.feedback.safeguarding import READ, tell_of_danger
from localoffer.lib.personal_data import identifying
from localoffer.models import Comment, CommentState, Ground, OfferSettings
from search.lib import dates
from signpost.errors import ErrorDetail

DAYS_CONTACT_IS_KEPT = 28  # after the answer

# What may be done with a comment in each state.
POSSIBLE: dict[str, tuple[str, ...]] = {
    CommentState.WAITING: ("answer", "decline", "assign", "refer"),
    CommentState.ANSWERED: ("ring", "change", "answer", "decline", "refer"),
    CommentState.NOT_PUBLISHED: ("ring", "answer", "decline", "refer"),
    CommentState.REFERRED: ("acknowledge", "release"),
    CommentState.WITHDRAWN: (),
}
# These take a flagged comment off the unread list, which stops the reminders.
STOPS_REMINDERS = ("acknowledge", "answer", "decline")


def possible(comment: Comment) -> list[str]:
    """What can be done with it now."""
    acts = [act for act in POSSIBLE[comment.state] if act != "ring" or comment.is_to_ring_about]
    return ["acknowledge", *acts] if comment.is_unread_flagged else acts


def refusals(*, comment: Comment, act: str, by: object = None) -> list[str]:
    """Return the reasons why the user `by` cannot do `act` with `comment` now."""
    is_moderator = isinstance(by, PermissionsMixin) and by.has_perm(f"localoffer.{READ}")
    if comment.is_unread_flagged and act in STOPS_REMINDERS and not is_moderator:
        return [
            ErrorDetail(
                "A moderator must read this comment first, because it may be a safeguarding concern.",
                code="moderator_required",
            )
        ]
    if act in possible(comment):
        return []
    return [
        ErrorDetail(
            f"You cannot do this because the comment’s status is: {comment.get_state_display().lower()}.",
            code="wrong_state",
        )
    ]


def refusals_to_publish(*, public_words: str, response: str, action: str) -> list[str]:
    """Why these words are not put before the public: what is missing, and what could tell who somebody is."""
    named = {"comment": public_words, "response": response, "action": action}
    missing: list[str] = [
        ErrorDetail(f"Enter the {name} to publish.", code="text_required")
        for name, words in named.items()
        if not words.strip()
    ]
    found: list[str] = [
        ErrorDetail(f"Remove {sign} from the {name}.", code="personal_data")
        for name, words in named.items()
        for sign in identifying(words)
    ]
    return missing + found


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
    """Publishes the comment with the answer and the action intended. Raises ActionError."""
    held = _held(
        comment, "answer", by, refusals_to_publish(public_words=public_words, response=response, action=action)
    )
    held.public_words, held.response, held.action, held.act_by = public_words, response, action, act_by
    held.ground = ""
    _decided(held, CommentState.ANSWERED, by)


@transaction.atomic
def decline(*, comment: Comment, ground: Ground, response: str, by: AbstractBaseUser) -> None:
    """Answers without publishing, on one of the two grounds; what was published goes from the public. Raises
    ActionError."""
    held = _held(
        comment,
        "decline",
        by,
        [] if response.strip() else [ErrorDetail("Enter a response to the sender.", code="response_required")],
    )
    _take_from_the_public(held)
    held.ground, held.response = ground, response
    _decided(held, CommentState.NOT_PUBLISHED, by)


@transaction.atomic
def change(*, comment: Comment, changed: str, changed_address: str, by: AbstractBaseUser) -> None:
    """Says what changed because of it, and on which of our pages one sees it; nothing takes back what was said. Raises
    ActionError."""
    held = _held(
        comment,
        "change",
        by,
        [ErrorDetail(f"Remove {sign} from the text.", code="personal_data") for sign in identifying(changed)],
    )
    if changed.strip():
        held.changed, held.changed_address, held.changed_on = changed, changed_address, dates.today()
    elif held.changed:
        held.changed, held.changed_address, held.changed_on = "", "", None
    else:
        raise ActionError("Enter what changed.", code="change_required")
    _keep(held, "change", by)


@transaction.atomic
def ring(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Somebody has rung whoever left a phone number, and told them of the answer. Raises ActionError."""
    held = _held(comment, "ring", by)
    held.rung_on = dates.today()
    _keep(held, "ring", by)


@transaction.atomic
def assign(*, comment: Comment, owner: AbstractBaseUser, by: AbstractBaseUser) -> None:
    """Gives it to `owner`, who is told by mail. Raises ActionError."""
    held = _held(comment, "assign", by)
    held.owner_id = owner.pk
    _keep(held, "assign", by)
    tell_owner(held)


@transaction.atomic
def refer(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Passes it to the safeguarding team; from then on nobody else reads it. Raises ActionError."""
    held, rules = _held(comment, "refer", by), OfferSettings.load()
    _take_from_the_public(held)
    if held.state != CommentState.WAITING:
        held.due_on = dates.today() + timedelta(days=rules.days_to_answer)  # it is to be answered anew
    held.state, held.referred_on, held.acknowledged_on = CommentState.REFERRED, timezone.now(), None
    _keep(held, "refer", by)
    tell_of_danger(held, rules)


@transaction.atomic
def acknowledge(*, comment: Comment, by: AbstractBaseUser) -> None:
    """Mark a referred or flagged comment as read, which stops the reminders. Raises ActionError."""
    held = _held(comment, "acknowledge", by)
    held.acknowledged_on = timezone.now()
    _keep(held, "acknowledge", by)


@transaction.atomic
def release(*, comment: Comment, by: AbstractBaseUser) -> None:
    """The safeguarding team gives it back to be answered like any other; what its writer took back meanwhile is erased.
    Raises ActionError."""
    held = _held(comment, "release", by)
    held.state = CommentState.WAITING
    held.acknowledged_on = held.acknowledged_on or timezone.now()
    _keep(held, "release", by)
    if held.is_taken_back:
        erase(held)
    else:
        tell_owner(held)


def forget_contacts(*, today: date) -> int:
    """Erases how to reach those whose comment was answered long enough ago. Returns how many."""
    due = Comment.objects.whose_contact_is_due_to_go(today - timedelta(days=DAYS_CONTACT_IS_KEPT))
    return due.update(contact="")


def _held(comment: Comment, act: str, by: AbstractBaseUser, unclear: list[str] | None = None) -> Comment:
    """The row as it is now, locked. Raises ActionError."""
    held = Comment.objects.select_for_update(of=("self",)).get(pk=comment.pk)
    if refused := [*refusals(comment=held, act=act, by=by), *(unclear or [])]:
        raise ActionError.from_errors(refused)
    return held


def _take_from_the_public(held: Comment) -> None:
    """Leaves of an answer what the person who sent the comment reads."""
    held.public_words = held.action = held.changed = held.changed_address = held.ground = ""
    held.act_by = held.changed_on = None


def _decided(held: Comment, state: CommentState, by: AbstractBaseUser) -> None:
    is_news = held.state != state  # better words for what is published already are none
    if is_news:
        held.answered_on, held.rung_on = dates.today(), None
    held.state, held.decided_by = state, by.pk
    _keep(held, "answer" if held.is_public else "decline", by)
    if is_news and "@" in held.contact:
        tell(held.contact, "We have responded to your comment", "You can read it here:", held.get_own_url())


def _keep(held: Comment, act: str, by: AbstractBaseUser) -> None:
    held.save()
    log(instance=held, action=f"localoffer.comment.{act}", user=by, title=f"Comment {held.pk}")

"""Decide who may read reviewers' comments and the private answers to them.

They are for the draft's lead officers and the two information officers. Anyone else may be a reviewer too.
"""

from datetime import date
from typing import Any, NamedTuple

from django.db.models import Exists, Q, QuerySet
from django.utils import timezone

from governance.core.permissions import INFORMATION_POSTS
from governance.models import Appointment, Edition, FeedbackTheme, LedgerEntry, Post
from signpost.caching.lookups import cache_until_changed

NOTICE = "Private. Only the lead officer can read this answer."
# The ledger action for a summary that was taken out because its comment was withdrawn.
SUMMARY_WITHDRAWN = "feedbacktheme.summary_withdrawn"


class ClosedAnswers(NamedTuple):
    """The subjects of the answers that are closed to one user."""

    # Answers that are private now.
    current: frozenset[str]
    # Answers whose private versions stay closed in the audit trail.
    earlier: frozenset[str]


def get_editions_read_in_full(user: Any) -> QuerySet[Edition]:
    """Return the editions whose reviewers' comments and private answers the user may read."""
    return _get_editions(_get_posts(user.pk, timezone.localdate()))


def can_read_private(edition: Edition, user: Any) -> bool:
    return get_editions_read_in_full(user).contains(edition)


@cache_until_changed
def find_closed_answers(user_id: int, on: date) -> ClosedAnswers:
    """A withdrawn summary is closed to the lead officer too. The information officers need it, to erase it."""
    once_private = FeedbackTheme.objects.filter(Q(is_private=True) | Q(published_on__isnull=False))
    posts = _get_posts(user_id, on)
    if posts.filter(post__in=INFORMATION_POSTS).exists():
        return ClosedAnswers(frozenset(), frozenset())
    closed = once_private.exclude(edition__in=_get_editions(posts)).values_list("pk", "is_private")
    withdrawn = LedgerEntry.objects.filter(action=SUMMARY_WITHDRAWN).values_list("subject", flat=True)
    return ClosedAnswers(
        current=frozenset(f"feedbacktheme:{pk}" for pk, is_private in closed if is_private),
        earlier=frozenset(f"feedbacktheme:{pk}" for pk, _ in closed).union(withdrawn),
    )


def _get_posts(user_id: int, on: date) -> QuerySet[Appointment]:
    return Appointment.objects.on(on).filter(person__user=user_id)


def _get_editions(posts: QuerySet[Appointment]) -> QuerySet[Edition]:
    is_information_officer = Exists(posts.filter(post__in=INFORMATION_POSTS))
    led_bodies = posts.filter(post=Post.LEAD_OFFICER).values("body")
    return Edition.objects.filter(Q(is_information_officer) | Q(document__overseen_by__in=led_bodies))

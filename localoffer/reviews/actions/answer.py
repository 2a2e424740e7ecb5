"""Record a provider's reply to a review email."""

from collections.abc import Mapping
from dataclasses import dataclass
from uuid import UUID

from django.db import models, transaction
from django.utils import timezone

from localoffer.exceptions import ActionError
from localoffer.models import CheckedBy, Flag, ReviewLink, ReviewRequest, Service, Way
from localoffer.reviews.actions.confirm import Confirmer, confirm, confirm_own_access
from localoffer.reviews.actions.flag import flag
from signpost import settable_clock


class Answer(models.TextChoices):
    RIGHT = "right", "Still correct"
    CHANGED = "changed", "Something has changed"
    CLOSED = "closed", "It no longer runs"


REASONS = {Answer.CHANGED: Flag.Reason.CHANGED, Answer.CLOSED: Flag.Reason.CLOSED}


@dataclass(frozen=True, slots=True)
class Reply:
    """The reply about one listing, with any comment and whether its accessibility details are confirmed too."""

    answer: Answer
    words: str = ""
    access_is_right: bool = False


class LinkExpiredError(ActionError):
    """The review link has been used or has expired."""


@transaction.atomic
def record_replies(*, link: ReviewLink, replies: Mapping[UUID, Reply], role: str) -> None:
    """Record the replies and use up the link. Raises LinkExpiredError.

    Listings outside the request are ignored, as are confirmations of listings already answered. A reported problem
    is always recorded.
    """
    locked = ReviewLink.objects.select_for_update().get(pk=link.pk)
    if not locked.is_usable(settable_clock.today()):
        raise LinkExpiredError("This link has been used or has expired.", code="link_expired")
    locked.used_at = timezone.now()
    locked.save(update_fields=["used_at"])
    confirmer = Confirmer(CheckedBy.PROVIDER, role, Way.LINK)
    unanswered = set(locked.request.unanswered().values_list("pk", flat=True))
    for service in locked.request.running().filter(pk__in=list(replies)):
        if service.pk in unanswered or replies[service.pk].answer != Answer.RIGHT:
            _record_reply(service, replies[service.pk], confirmer)
    close_if_answered(locked.request)


def close_if_answered(request: ReviewRequest) -> None:
    """Close `request` if nothing in it is unanswered."""
    if request.closed_on is None and request.is_answered:
        request.closed_on = settable_clock.today()
        request.save(update_fields=["closed_on"])


def _record_reply(service: Service, reply: Reply, confirmer: Confirmer) -> None:
    if reply.answer != Answer.RIGHT:
        flag(service=service, reason=REASONS[reply.answer], words=reply.words)
        return
    confirm(service=service, confirmer=confirmer)
    if reply.access_is_right:
        confirm_own_access(service=service, confirmer=confirmer)

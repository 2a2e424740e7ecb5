"""Follow up organisations that did not reply, or that email did not reach: record bounces and the outcomes of calls."""

import logging
import re
from collections.abc import Iterable
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from wagtail.log_actions import log

from localoffer.exceptions import ActionError
from localoffer.models import CallReason, CheckedBy, GuideOwner, ReviewLink, ReviewRequest, Service, Way
from localoffer.reviews.actions.answer import close_if_answered
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.reviews.actions.request import send
from signpost import settable_clock
from signpost.background import mail_errors
from signpost.inputs.delivery_reports import read_report

_MESSAGE_ID = re.compile(r"<still-right\.([0-9a-f]{32})@")

logger = logging.getLogger(__name__)


@transaction.atomic
def record_phone_confirmation(
    *, request: ReviewRequest, role: str, by: AbstractBaseUser, listings: Iterable[Service]
) -> int:
    """Confirm those of `listings` that are still unanswered, and return the count."""
    locked = _lock(request)
    confirmer = Confirmer(CheckedBy.PROVIDER, role, Way.PHONE, recorded_by=by)
    unanswered = list(locked.unanswered().filter(pk__in=[service.pk for service in listings]))
    for service in unanswered:
        confirm(service=service, confirmer=confirmer)
    locked.called_on = settable_clock.today()
    locked.save(update_fields=["called_on"])
    close_if_answered(locked)
    return len(unanswered)


@transaction.atomic
def record_unanswered_call(*, request: ReviewRequest, by: AbstractBaseUser) -> None:
    """Record the attempt, which moves the request to the end of the call list."""
    locked = _lock(request)
    locked.called_on = settable_clock.today()
    locked.save(update_fields=["called_on"])
    log(instance=locked, action="localoffer.review.nobody_answered", user=by)


@transaction.atomic
def record_bounce(*, request: ReviewRequest, by: AbstractBaseUser | None = None) -> None:
    """Stop reminders and put the request on the call list. `by` is None for an automatic bounce."""
    locked = _lock(request)
    if locked.closed_on is None:
        locked.call_reason = CallReason.BOUNCED
        locked.save(update_fields=["call_reason"])
        log(instance=locked, action="localoffer.review.came_back", user=by)


def correct_address(*, request: ReviewRequest, address: str, by: AbstractBaseUser) -> bool:
    """Save a new email address on the organisation, listing or owner and restart the request. Return whether the email was
    sent.
    """
    with transaction.atomic():
        locked = _lock(request)
        party = locked.party
        party.email = address
        if locked.owner:
            _check_address_is_free(locked.owner)
        party._history_user = by
        party.save()
        locked.set_address(address)
        locked.call_reason = ""
        locked.mails_sent = 0
        locked.last_sent_on = None
        locked.save(update_fields=["call_reason", "mails_sent", "last_sent_on"])
        log(instance=locked, action="localoffer.review.mend_address", user=by)
    return send(locked, today=settable_clock.today())


def _check_address_is_free(owner: GuideOwner) -> None:
    if GuideOwner.objects.filter(email__iexact=owner.email).exclude(pk=owner.pk).exists():
        raise ActionError("Another owner has this address. Give them the guides instead.", code="address_in_use")


def _lock(request: ReviewRequest) -> ReviewRequest:
    return ReviewRequest.objects.select_for_update(of=("self",)).get(pk=request.pk)


def process_bounce(report: bytes) -> int:
    """Put requests that were sent to a bad address on the call list and return the count.

    After any other failure the request stays open for its reminders. Delays are ignored. Raises LimitError.
    """
    parsed = read_report(report)
    if not any(mail_errors.is_mailbox_error(failure.status, failure.explanation) for failure in parsed.failures):
        if parsed.failures:
            code = mail_errors.read_status(parsed.failures[0].status) or "no status code"
            mail_errors.record_fault(code)
            logger.warning("An email was returned undelivered (%s).", code)
        return 0
    keys = set(_MESSAGE_ID.findall(" ".join(parsed.message_ids)))
    if not keys:
        logger.warning("A bounce was ignored, because it does not name a review email.")
    requests = (
        ReviewRequest.objects.open().exclude(call_reason=CallReason.BOUNCED).filter(links__pk__in=keys).distinct()
    )
    for request in requests:
        record_bounce(request=request)
    return len(requests)


@transaction.atomic
def undo_abandoned_email(*, message_id: str, is_bad_address: bool, **kwargs: Any) -> None:
    """Stop counting a review email that was never sent. A later run tries again, unless the address is bad."""
    link = ReviewLink.objects.filter(pk__in=_MESSAGE_ID.findall(message_id)).first()
    if link is None:
        return
    request = ReviewRequest.objects.select_for_update(of=("self",)).get(pk=link.request_id)
    link.delete()
    request.mails_sent = max(0, request.mails_sent - 1)
    previous = request.links.last() if request.mails_sent else None
    request.last_sent_on = previous.sent_on if previous else None
    request.save(update_fields=["mails_sent", "last_sent_on"])
    if is_bad_address:
        record_bounce(request=request)

"""Match delivery status notifications, and emails that could not be sent, to review requests."""

import logging
import re
from typing import Any

from django.db import transaction

from localoffer.models import CallReason, ReviewLink, ReviewRequest
from localoffer.reviews.actions.call import record_bounce
from signpost.background import mail_errors
from signpost.inputs.delivery_reports import read_report

_MESSAGE_ID = re.compile(r"<still-right\.([0-9a-f]{32})@")

logger = logging.getLogger(__name__)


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

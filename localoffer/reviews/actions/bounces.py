"""Match delivery status notifications to review requests."""

import logging
import re

from localoffer.models import CallReason, ReviewRequest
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

"""Emails about a correction. They leave out the title and the reasons, because the text may be exempt."""

from collections.abc import Iterable

from django.urls import reverse

from governance.emails import absolute_url, notify
from governance.models import Person, TextCorrection


def notify_sent(correction: TextCorrection, checkers: Iterable[Person]) -> None:
    message = (
        "A lead officer has corrected an approved document. Read what changed. "
        "Accept it if the meaning is unchanged, or return it:"
    )
    notify(checkers, "Check a correction to an approved document", f"{message}\n\n{_get_url(correction)}")


def notify_checked(correction: TextCorrection) -> None:
    if correction.state == TextCorrection.State.ACCEPTED:
        subject = "Your correction was accepted"
        message = "The document now has the corrected text. You do not need to do anything else."
    else:
        subject = "Your correction was returned"
        message = "The document has not changed. Read the reason, then send the correction again or withdraw it:"
    if sender := correction.pin.pinned_by:
        notify([sender], subject, f"{message}\n\n{_get_url(correction)}")


def _get_url(correction: TextCorrection) -> str:
    return absolute_url(reverse("governance_admin:correction", args=[correction.pk]))

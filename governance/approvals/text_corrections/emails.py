"""Emails about a correction. They leave out the reasons, which are not public."""

from collections.abc import Iterable

from django.urls import reverse

from governance.core.emails import absolute_url, notify, quote_name
from governance.models import Person, TextCorrection


def notify_sent(correction: TextCorrection, checkers: Iterable[Person]) -> None:
    name = quote_name(correction.pin.edition, "an approved document")
    message = (
        f"A lead officer has corrected {name}. Read what changed. Accept it if the meaning is unchanged, or return it:"
    )
    notify(checkers, f"Check a correction to {name}", f"{message}\n\n{_get_url(correction)}")


def notify_checked(correction: TextCorrection) -> None:
    name = quote_name(correction.pin.edition, "an approved document")
    if correction.state == TextCorrection.State.ACCEPTED:
        subject = f"Your correction to {name} was accepted"
        message = "The document now has the corrected text. You do not need to do anything else."
    else:
        subject = f"Your correction to {name} was returned"
        message = "The document has not changed. Read the reason, then send the correction again or withdraw it:"
    if sender := correction.pin.pinned_by:
        notify([sender], subject, f"{message}\n\n{_get_url(correction)}")


def _get_url(correction: TextCorrection) -> str:
    return absolute_url(reverse("governance_admin:correction", args=[correction.pk]))

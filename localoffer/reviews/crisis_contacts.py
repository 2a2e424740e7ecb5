"""Email editors when the crisis contacts need checking."""

from calendar import MONDAY
from datetime import date

from django.contrib.auth.backends import ModelBackend
from django.urls import reverse

from localoffer.emails import notify
from search.crisis import checks as crisis_checks
from search.models import CrisisContact


def send_crisis_contact_reminders(*, today: date) -> None:
    """Email everyone who can confirm the contacts: on Mondays in the month before the check is due, then every day."""
    contacts = list(CrisisContact.objects.all())
    if problems := list(crisis_checks.validate_contacts(contacts, on=today)):
        subject = "Overdue: check the crisis contacts"
    elif today.weekday() == MONDAY:
        problems = list(crisis_checks.validate_contacts(contacts, on=today + crisis_checks.WARNING_PERIOD))
        subject = "Due within a month: check the crisis contacts"
    if not problems:
        return
    message = "\n".join(
        [
            "The website shows these contacts to people who need urgent help.",
            "",
            *problems,
            "",
            "Compare each number with the organisation's own website, then confirm it here:",
        ]
    )
    for user in ModelBackend().with_perm("search.change_crisiscontact"):
        notify(user.email, subject, message, reverse("crisis_contacts:confirm"))

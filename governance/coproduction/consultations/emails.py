"""Emails about a circulation: a reviewer's link, the arrival of their comments and the answers."""

from copy import copy

from django.template.loader import render_to_string
from django.urls import reverse

from governance.core.emails import absolute_url, notify, quote_name
from governance.documents.drafting import comments
from governance.documents.drafting.selectors import get_leads
from governance.models import Consultation, Person, Reviewer
from governance.models.hiding.reader import Redactor
from signpost.mail import send_notification


def send_invitation(reviewer: Reviewer, sender: Person) -> None:
    consultation = Redactor().redact(copy(reviewer.consultation))
    context = {
        "reviewer": reviewer,
        "consultation": consultation,
        "sender": sender,
        "url": absolute_url(reviewer.get_private_url()),
    }
    body = render_to_string("governance/mail/review_invitation.txt", context)
    send_notification(reviewer.email, f"Please comment: {consultation.title}", body)


def send_answers_link(reviewer: Reviewer) -> None:
    """Leave out the answers, because an email cannot be redacted or revoked."""
    consultation = Redactor().redact(copy(reviewer.consultation))
    context = {"consultation": consultation, "url": absolute_url(reviewer.get_private_url())}
    body = render_to_string("governance/mail/review_answers.txt", context)
    send_notification(reviewer.email, f"Our answers to your comments: {consultation.title}", body)


def notify_comments(circulation: Consultation) -> None:
    """Email the lead officers, who deal with a circulation's comments, unless they have turned comment emails off."""
    edition = circulation.edition
    url = absolute_url(reverse("governance_admin:edition-people", args=[edition.pk]))
    subject = f"New comments on {quote_name(edition, 'a draft')}"
    message = f"A reviewer has commented on the circulated draft. Sign in to read their comments:\n\n{url}"
    leads = [lead for lead in get_leads(edition) if not comments.has_opted_out(edition, lead.user)]
    notify(leads, subject, message)

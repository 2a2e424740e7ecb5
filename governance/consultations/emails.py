"""The email that gives a reviewer their link."""

from django.template.loader import render_to_string

from governance.emails import absolute_url
from governance.models import Person, Reviewer
from signpost.mail import send_notification


def send_invitation(reviewer: Reviewer, sender: Person) -> None:
    context = {"reviewer": reviewer, "sender": sender, "url": absolute_url(reviewer.get_private_url())}
    body = render_to_string("governance/mail/review_invitation.txt", context)
    send_notification(reviewer.email, f"Please comment: {reviewer.consultation.title}", body)

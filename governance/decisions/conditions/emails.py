"""Emails that ask for the changes made under a condition to be signed off."""

from collections.abc import Iterable

from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.core.emails import absolute_url, get_safe_name
from governance.decisions.conditions import agenda_items, delegates
from governance.models import Condition, Decision, Person, Post
from signpost.mail import send_notification


def notify_changes_sent(decision: Decision, conditions: Iterable[Condition]) -> None:
    """Send one email to each delegate and clerk, saying what they need to do about each condition."""
    changes_url = absolute_url(reverse("governance_admin:decision-changes", args=[decision.pk]))
    clerks = list(permissions.holders(post=Post.CLERK, body=decision.body, on=timezone.localdate()))
    name = get_safe_name(decision) and decision.pin and get_safe_name(decision.pin.edition)
    paragraphs: dict[Person, list[str]] = {}
    for condition in conditions:
        text = get_safe_name(condition, length=500) if name else ""
        heading = f"Condition {condition.number}: {text}" if text else f"Condition {condition.number}"
        steps = dict.fromkeys(clerks, f"{_describe_clerk_step(condition)}\n{changes_url}")
        for person in delegates.list_delegates(condition):
            if delegates.validate_can_act(person, condition):
                steps.setdefault(person, "Ask the clerk for the changes, and tell them whether the condition is met.")
            else:
                url = absolute_url(delegates.get_url(condition))
                steps[person] = f"Check the changes, then accept or return them:\n{url}"
        for person, step in steps.items():
            paragraphs.setdefault(person, []).extend([heading, step])
    subject = f"Changes are ready to check: {name or decision.body_name}"
    document = f"“{name}”" if name else "a document"
    intro = f"The lead officer has sent a new version of {document} for the {decision.body_name}."
    for person, own in paragraphs.items():
        if person.contact_email:
            send_notification(person.contact_email, subject, "\n\n".join([intro, *own]) + "\n")


def _describe_clerk_step(condition: Condition) -> str:
    if agenda_items.needs_meeting(condition):
        if agenda_items.find_item(condition):
            return "This is already on an agenda. Check that the board has the latest changes:"
        return "The board checks this at a meeting. Select “Add to agenda”:"
    if delegates.needs_clerk(condition):
        return "Send the changes to whoever checks them, and record their decision:"
    return "We have asked the person who checks this. If they give you their answer instead, record it here:"

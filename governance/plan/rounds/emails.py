"""Emails to owners. They may leave the council, so titles are redacted as in public, and no update is quoted."""

from collections.abc import Sequence
from copy import copy
from dataclasses import replace
from typing import Any

from django.template.loader import render_to_string
from django.urls import reverse

from governance.core.emails import absolute_url, quote_name
from governance.core.ledger.actors import Actor, person_of
from governance.models import Person, ReportingLink
from governance.models.hiding.reader import Redactor
from governance.plan.rounds.items import Item
from signpost.dates import format_date
from signpost.exports.letterhead import get_letterhead
from signpost.mail import send_notification


def send_request(link: ReportingLink, items: Sequence[Item], by: Actor, *, is_reminder: bool) -> None:
    subject = f"{'Reminder: progress' if is_reminder else 'Progress'} update due {format_date(link.round.due_on)}"
    earlier_links = link.round.links.filter(owner=link.owner).exclude(pk=link.pk)
    is_replacement = link.emailed_on is None and earlier_links.exists()
    url = link.get_private_url()
    _send("update_request", subject, link.owner, items, by, url, is_reminder=is_reminder, is_replacement=is_replacement)


def send_returned(owner: Person, item: Item, link: ReportingLink | None, reason: str, by: Actor) -> None:
    """Without a link, the owner has to sign in, and the reason is left out, because the plan may be exempt.

    It is always left out for a risk, which it may quote.
    """
    subject = "Please change your progress update"
    if link:
        reason = "Use the link below to see why." if item.risk else reason
        _send("update_returned", subject, owner, [item], by, url=f"{link.get_private_url()}{item.key}/", reason=reason)
    else:
        url = absolute_url(reverse("plan_admin:update", args=[item.subject.pk]))
        name = quote_name(item.subject, "an action")
        message = f"The lead officer has returned your update on {name}. Sign in to see why and send it again:"
        send_notification(owner.contact_email, f"{subject} on {name}", f"{message}\n\n{url}\n")


def _send(template: str, subject: str, owner: Person, items: Sequence[Item], by: Actor, url: str, **more: Any) -> None:
    redact = Redactor().redact
    context = {
        "owner": owner,
        "sender": person_of(by),
        "plan": redact(copy(items[0].year)),
        "round": redact(copy(items[0].round)),
        "titles": [str(replace(item, subject=redact(copy(item.subject)))) for item in items],
        "has_risk": any(item.risk for item in items),
        "has_public_item": not all(item.risk for item in items),
        "url": absolute_url(url),
    }
    council = get_letterhead(None).name
    body = render_to_string(f"governance/mail/{template}.txt", context | more)
    send_notification(owner.contact_email, f"{subject}: {context['plan']}", f"{body.rstrip()}\n\n{council}\n")

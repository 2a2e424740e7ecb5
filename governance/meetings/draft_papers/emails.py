"""Tell a clerk that a draft's appendices have changed."""

from django.urls import reverse
from django.utils import timezone

from governance import permissions
from governance.emails import absolute_url, notify
from governance.models import AgendaItem, Post


def notify_appendices_changed(item: AgendaItem, change: str) -> None:
    """Titles are left out, because they may be exempt."""
    meeting = item.meeting
    clerks = permissions.holders(post=Post.CLERK, body=meeting.body, on=timezone.localdate())
    url = absolute_url(reverse("governance_admin:meeting", args=[meeting.pk]))
    message = f"The lead officer has changed the appendices for item {item.number}. {change}\n\n{url}?item={item.pk}"
    notify(clerks, f"Appendices changed: {meeting}", message)

"""Tell a clerk that a draft's appendices have changed, and a lead officer that their report is on an agenda."""

from collections import defaultdict
from collections.abc import Iterable

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.core.emails import absolute_url, get_safe_name, notify
from governance.models import AgendaItem, Appointment, BoardReport, Meeting, Person, Post
from governance.models.hiding.related_rows import REPORT_FILE_NAME
from signpost.dates import format_date_time


def notify_appendices_changed(item: AgendaItem, change: str) -> None:
    """Titles are left out, because they may be exempt."""
    meeting = item.meeting
    clerks = permissions.holders(post=Post.CLERK, body=meeting.body, on=timezone.localdate())
    url = absolute_url(reverse("governance_admin:meeting", args=[meeting.pk]))
    message = f"The lead officer has changed the appendices for item {item.number}. {change}\n\n{url}?item={item.pk}"
    notify(clerks, f"Appendices changed: {meeting}", message)


def notify_leads_of_agenda(meeting: Meeting, items: Iterable[AgendaItem]) -> None:
    """Send each lead officer one email that lists their items among those just published."""
    lines: dict[Person, list[str]] = defaultdict(list)
    for item in items:
        for lead in _find_leads(item):
            title = get_safe_name(item) or "sign in to read it."
            lines[lead].append(f"- Item {item.display_number}: {title}")
    url = absolute_url(reverse("governance:meeting", args=[meeting.pk]))
    intro = (
        f"The agenda is published for the meeting of the {meeting.body_name} on "
        f"{format_date_time(meeting.starts_at)}. You are a lead officer for:"
    )
    for lead, own_lines in lines.items():
        message = "\n".join([intro, "", *own_lines, "", "Meeting details and papers:", url])
        notify([lead], f"Your report is on the agenda: {meeting}", message)


def _find_leads(item: AgendaItem) -> set[Person]:
    """Return the lead officers of the item's document or, for a board report, those who write that body's reports."""
    today = timezone.localdate()
    edition = item.submission.passage.edition if item.submission else item.edition
    if edition:
        return set(permissions.holders(post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=today))
    if not item.papers.filter(is_removed=False, file__name__regex=REPORT_FILE_NAME).exists():
        return set()
    body = item.meeting.body
    authors = BoardReport.history.filter(body=body).values("history_user_id")
    leads = Appointment.objects.on(today).filter(post=Post.LEAD_OFFICER).select_related("person")
    return {lead.person for lead in leads.filter(Q(body=body) | Q(person__user__in=authors))}

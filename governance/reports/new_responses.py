"""Make a supplementary paper of the responses that have arrived since a scrutiny agenda was published."""

from django.utils import timezone

from governance.core import permissions
from governance.exceptions import raise_if_errors
from governance.meetings.exports import agenda, formatting
from governance.models import AgendaItem, Meeting, Paper, Person, Post
from governance.models.hiding.reader import as_the_public
from governance.reports.actions import attach_report, render_paper
from governance.scrutiny import selectors
from signpost.dates import format_date
from signpost.errors import ErrorDetail
from signpost.exports.outline import Heading, Outline, Paragraph, Part

TITLE = "Responses received since the agenda was published"


def attach_responses(*, meeting: Meeting, agenda_item: AgendaItem, by: Person) -> Paper:
    """Attach the paper to one of the meeting's items. It is public once the papers are next published."""
    raise_if_errors(validate_attach(meeting=meeting, by=by))
    outline = build(meeting)
    extension, data = render_paper(outline)
    name = f"{selectors.RESPONSES_FILE_NAME}{timezone.localdate()}.{extension}"
    return attach_report(agenda_item=agenda_item, title=TITLE, name=name, data=data, sources=outline.sources, by=by)


def validate_attach(*, meeting: Meeting, by: Person) -> list[str]:
    errors = permissions.validate_post(by, post=Post.CLERK, body=meeting.body, on=timezone.localdate())
    if not selectors.find_new_responses(meeting).exists():
        errors.append(ErrorDetail("There are no new responses to issue.", code="no_new_responses"))
    return errors


@as_the_public()
def build(meeting: Meeting) -> Outline:
    today = timezone.localdate()
    parts: list[Part] = [
        Heading("Responses to earlier questions and recommendations"),
        Paragraph(f"This was the position on {format_date(today)}."),
    ]
    items = selectors.build_items(selectors.find_new_responses(meeting), public=True)
    for item in items:
        parts += agenda.describe_scrutiny_item(item, today, timezone.localdate(meeting.starts_at))
    sources = frozenset(("agenda_item", item.action.agenda_item_id) for item in items if item.action.agenda_item_id)
    return Outline(TITLE, formatting.format_meeting(meeting), tuple(parts), sources=sources)

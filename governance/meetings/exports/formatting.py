"""Format dates, times, conditions and papers for printed documents."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import count

from django.utils import timezone
from django.utils.html import format_html

from governance.core.emails import absolute_url
from governance.meetings.details import list_details
from governance.meetings.papers import is_to_follow
from governance.models import Condition, Engagement, Meeting, MeetingAction, Paper
from signpost.dates import format_date, format_time, format_weekday_date
from signpost.exports.outline import Heading, Paragraph, Part, PinnedText, Table, paragraphs
from signpost.exports.rich_text import LinkedText


def format_datetime(at: datetime) -> str:
    local = timezone.localtime(at)
    return f"{format_weekday_date(local.date())}, {format_time(local.time())}"


def format_meeting(meeting: Meeting) -> str:
    """Return, for example, “SEND Board, 11 June 2026”."""
    day = meeting.date_stated or format_date(timezone.localdate(meeting.starts_at))
    return f"{meeting.body_name}, {day}"


def describe_meeting(meeting: Meeting, *, is_over: bool = False) -> Iterator[Part]:
    """Yield when and where it meets and, unless it is over, how to take part."""
    yield Paragraph(format_datetime(meeting.starts_at), "Date and time")
    for detail in list_details(meeting, is_over=is_over):
        if detail.is_link:
            yield Paragraph(LinkedText([(detail.text, detail.text)]), detail.label)
        else:
            yield from paragraphs(detail.text, label=detail.label)


def format_condition(each: Condition) -> str:
    """Return the condition's text, owner and due date as sentences."""
    due = f" Due by {format_date(each.due_on)}." if each.due_on else ""
    suspensive = " Approval does not take effect until this condition is met." if each.suspensive else ""
    text = each.text.strip()
    text += "" if text.endswith((".", "!", "?")) else "."
    owner = f" Owner: {each.owner_title}." if each.owner_title else ""
    change = " It needs a change to the text." if each.changes_text else ""
    return f"{text}{owner}{due}{change}{suspensive}"


def format_paper(each: Paper) -> str:
    """Return a paper's number, title and notes, as listed on the agenda."""
    notes = [
        note
        for applies, note in (
            (is_to_follow(each), "to follow"),
            (each.is_supplementary, "supplementary"),
            (each.is_background, "background paper"),
            (each.replaces_id is not None, "corrected"),
        )
        if applies
    ]
    return f"Paper {each.number}: {each.title}" + (f" ({', '.join(notes)})" if notes else "")


def link(text: str, path: str, *, label: str) -> PinnedText:
    """Return a paragraph with a link to this site that also works from a downloaded file."""
    url = absolute_url(path)
    return PinnedText(format_html('<p><strong>{}:</strong> <a href="{}">{}</a></p>', label, url, text))


def tabulate_engagements(engagements: Iterable[Engagement]) -> Table:
    rows = tuple(
        (
            format_date(engagement.held_on),
            engagement.group.name,
            engagement.get_method_display(),
            engagement.number_display,
        )
        for engagement in engagements
    )
    return Table("Engagement", ("Date", "Group", "Method", "Number reached"), rows)


def number_sections(sections: Mapping[str, list[Part]]) -> Iterator[Part]:
    """Yield each section that has content, with its heading and paragraphs numbered as in a committee report."""
    for number, heading in enumerate(filter(sections.get, sections), start=1):
        yield from _section(number, heading, sections[heading])


def _section(number: int, heading: str, parts: Iterable[Part]) -> Iterator[Part]:
    yield Heading(f"{number} {heading}")
    paragraph_numbers = count(1)
    for part in parts:
        match part:
            case Paragraph():
                yield replace(part, number=f"{number}.{next(paragraph_numbers)}")
            case Heading():
                yield replace(part, level=3)
            case _:
                yield part


def format_action(action: MeetingAction) -> str:
    if action.asked_of_id:
        deadline = f" (response due by {format_date(action.due_on)})" if action.due_on else ""
        return f"Recommendation to the {action.owner_title}{deadline}: {action.text}"
    if hasattr(action, "scrutiny") and action.scrutiny.is_question:
        return _format_question(action)
    due = f", by {format_date(action.due_on)}" if action.due_on else ""
    who = f" ({action.owner_title})" if action.owner_title else ""
    return f"Action: {action.text}{who}{due}"


def _format_question(question: MeetingAction) -> str:
    """Give the answer only if it was given in the room. A written response goes on the next agenda."""
    item = question.agenda_item
    if item and question.answered_on == timezone.localdate(item.meeting.starts_at):
        return f"Question to {question.owner_title}: {question.text} Answer: {question.answer}"
    deadline = f" (written response due by {format_date(question.due_on)})" if question.due_on else ""
    return f"Question to {question.owner_title}{deadline}: {question.text}"

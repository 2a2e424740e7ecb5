"""The minutes of a meeting: attendance and, for each item, its interests, decisions and actions."""

import re
from collections.abc import Collection, Iterator

from django.db.models import Prefetch, Q
from django.utils import timezone
from django.utils.text import capfirst

from governance.core.ledger import corrections, verification
from governance.decisions import correction_notes, sign_off
from governance.decisions import selectors as decision_selectors
from governance.meetings.exports import attendance_list, formatting
from governance.meetings.minutes import minutes_text, previous_minutes
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.exports import minutes_record
from governance.meetings.minutes.exports.minutes_record import format_label
from governance.models import AgendaItem, Condition, Decision, Meeting, MeetingAction, Minutes
from governance.models.decisions.decision import DecisionQuerySet, Status
from governance.models.hiding.reader import redacted
from governance.rules import exempt_information
from signpost.exports.outline import Bullets, Outline, Paragraph, Part, as_text, paragraphs
from signpost.exports.outline import parse_text as as_parts

_NUMBERED_HEADING = re.compile(r"# (?:item )?(\d\w*)", re.IGNORECASE)
_DRAFT = "Draft, not yet confirmed"
_CONFIRMED = "Confirmed at the meeting of "
_MEETING_DETAILS = "Date, time or venue"
_QUERIED = "Accuracy queried"
# A Word copy that a clerk kept may end with this heading and label, which are no longer printed.
_RECORD = "Verification"
_CHECKPOINT = "Audit trail checkpoint"


def minutes(meeting: Meeting, *, with_checkpoint: bool = True) -> Outline:
    """Return the outline of the clerk's minutes, or of minutes generated from the meeting's data if there are none.

    Generated minutes are also used while the clerk's text predates an item being made private.
    """
    written = meeting.minutes.select_related("confirmed_at_meeting__body").order_by("-version").for_the_public().first()
    usable = None if written and minutes_actions.describe_newly_private(written) else written
    parts = (
        *_heading(meeting),
        *_open_queries(meeting, written),
        *_meeting_correction(meeting, usable),
        *_body(meeting, usable),
        *_corrected_actions(usable),
    )
    if with_checkpoint:
        parts = (*parts, verification.build_line())
    return Outline("Minutes", formatting.format_meeting(meeting), parts, _describe_status(written))


def list_for_pack(meeting: Meeting, *, is_exempt: bool = False) -> Iterator[tuple[AgendaItem, Outline]]:
    """Yield each public, or each exempt, item that puts published minutes before the meeting, with their public text."""
    published = Minutes.objects.filter(is_unpublished=False).values("meeting")
    items = meeting.agenda.filter(minutes_of__in=published).select_related("minutes_of__body")
    for item in items.order_by("number"):
        if exempt_information.is_private(item) != is_exempt:
            continue
        item.minutes_of.body.load_terms()
        outline = minutes(item.minutes_of, with_checkpoint=False)
        title = capfirst(previous_minutes.format_title(item.minutes_of))
        yield item, Outline(title, "", (Paragraph(outline.standing, "Status"), *outline.parts))


def is_generated_line(line: str) -> bool:
    """Return whether a printed line is the status or checkpoint, which can differ between prints."""
    if line in (_DRAFT, _RECORD) or verification.is_line(line):
        return True
    return line.startswith((_CONFIRMED, "Corrected on ", f"{_MEETING_DETAILS}: ", f"{_QUERIED}: ", f"{_CHECKPOINT}: "))


def apply_corrections(meeting: Meeting, text: str) -> str:
    """Return written minutes with each corrected decision in place of what was first recorded."""
    conditions = Prefetch("conditions", Condition.objects.for_the_public())
    for decision in _find_corrected(meeting).prefetch_related(conditions).for_the_public():
        if not decision.is_direct_correction:
            text = _apply_correction(text, decision_selectors.get_version_to_publish(decision), decision.agenda_item)
    return text


def _find_corrected(meeting: Meeting) -> DecisionQuerySet:
    recorded = Decision.records.exclude_replaced().filter(agenda_item__meeting=meeting)
    changed = recorded.filter(Q(current__status=Status.CORRECTED) | Q(replaces__isnull=False))
    return changed.select_related("agenda_item")


def _apply_correction(text: str, decision: Decision, item: AgendaItem) -> str:
    first = item.decisions.earliest("pk")
    corrected_since = [version.pk for version in decision.correction_chain if version.pk > first.pk]
    versions = Decision.records.filter(Q(agenda_item=item) | Q(pk__in=corrected_since))
    earlier = list(versions.filter(pk__lt=decision.pk).for_the_public())
    return replace_decision(
        text,
        number=item.display_number,
        title=exempt_information.title(redacted(item)),
        old_lines={line for version in earlier for line in _decision_lines(version, item)},
        old_labels={format_label(version, item) for version in earlier} - {format_label(decision, item)},
        new_lines=_decision_lines(decision, item),
    )


def _decision_lines(decision: Decision, item: AgendaItem) -> list[str]:
    return as_text(Outline("", "", tuple(_decision(decision, item)))).splitlines()


def _describe_status(written: Minutes | None) -> str:
    if written is None or written.state == Minutes.State.DRAFT:
        return _DRAFT
    at = written.confirmed_at_meeting
    status = f"{_CONFIRMED}{formatting.format_meeting(at).rpartition(', ')[2]}" if at else "Confirmed"
    return f"{status}, and later corrected" if written.state == Minutes.State.CORRECTED else status


def _heading(meeting: Meeting) -> Iterator[Part]:
    yield from formatting.describe_meeting(meeting, is_over=True)
    if meeting.body.has_minutes_elsewhere:
        yield Paragraph("The signed minutes are the official record; they are kept elsewhere.")


def _open_queries(meeting: Meeting, written: Minutes | None) -> Iterator[Part]:
    """Name each item of draft minutes that has an unanswered query. The query's text is never published."""
    if written is None or written.state != Minutes.State.DRAFT:
        return
    queried = sign_off.get_open_queries().values("decision__agenda_item")
    for item in meeting.agenda.filter(pk__in=queried).order_by("number").for_the_public():
        yield Paragraph(f"The chair has queried the record of item {item.display_number}. It may change.", _QUERIED)


def _meeting_correction(meeting: Meeting, written: Minutes | None) -> Iterator[Part]:
    """Note that the meeting was corrected. The clerk's text is never rewritten, so say what it now gets wrong."""
    note = corrections.format_note(corrections.get_corrected_on(meeting))
    if note:
        outdated = _describe_outdated_shortfalls(written) if written and written.text else ()
        yield Paragraph(
            " ".join([f"{note}.", *correction_notes.describe_meeting(meeting), *outdated]), _MEETING_DETAILS
        )


def _describe_outdated_shortfalls(written: Minutes) -> Iterator[str]:
    if minutes_text.follows_record(written):
        return
    text = minutes_text.to_plain_text(written.text)
    later = minutes_actions.corrected_after(written.meeting_id, written.written_at).order_by("pk")
    by_item = dict(later.values_list("decision__agenda_item__number", "shortfalls"))
    for number, sentences in sorted(by_item.items()):
        shortfall = " ".join(sentences)
        if shortfall not in text:
            yield f"As a result, item {number} has this procedural shortfall: {shortfall}"
        elif not shortfall and minutes_record.SHORTFALL_LABEL in text:
            yield f"As corrected, item {number} has no procedural shortfall."


def _body(meeting: Meeting, written: Minutes | None) -> Iterator[Part]:
    if written and not written.text.strip():  # only a signed copy was filed
        yield from generate_plain_parts(meeting)
        return
    if written and not minutes_text.has_sections(written.text):
        yield from as_parts(apply_corrections(meeting, written.text))
    else:
        for parts in _get_sections(meeting, written).values():
            yield from parts
    if written and written.correction:
        yield Paragraph(written.correction, "Corrected")


def _get_sections(meeting: Meeting, written: Minutes | None) -> dict[str, list[Part]]:
    """Return a draft with the current record, or fixed minutes as they were stored apart from corrected decisions."""
    if written is None:
        return minutes_record.build_sections(meeting, {})
    if minutes_text.follows_record(written):
        return minutes_record.build_sections(meeting, minutes_text.read_notes(written.text))
    stored = minutes_text.read_sections(written.text)
    sections = {name: minutes_record.to_parts(html) for name, html in stored.items()}
    corrected = {minutes_text.get_decisions_name(decision.agenda_item) for decision in _find_corrected(meeting)}
    if corrected:
        corrected.add(minutes_text.SHORTFALLS)
        current = minutes_record.build_sections(meeting, {})
        sections |= {name: parts for name, parts in current.items() if name in corrected}
    return sections


def generate_plain_parts(meeting: Meeting) -> Iterator[Part]:
    """Yield the layout of plain text minutes, which `apply_corrections()` relies on to find a decision's lines."""
    yield from attendance_list.build_attendance(meeting)
    for item in minutes_record.load_agenda(meeting):
        yield from minutes_record.introduce_item(item)
        for decision in decision_selectors.list_as_corrected(item.decisions.all()):
            yield from _decision(decision, item)
        if actions := minutes_record.list_actions(item):
            yield Bullets(tuple(actions))


def _decision(decision: Decision, item: AgendaItem) -> Iterator[Part]:
    yield from minutes_record.label_wording(decision, item)
    yield from minutes_record.describe_corrections(decision)
    shortfall = " ".join(minutes_record.list_shortfalls(decision, item))
    yield from paragraphs(shortfall, label=minutes_record.SHORTFALL_LABEL)
    yield from minutes_record.describe_details(decision, item, with_quorum=True)


def _corrected_actions(written: Minutes | None) -> Iterator[Part]:
    """Yield the actions corrected since the minutes were written, unless their text was updated before publication."""
    if written is None or not written.text.strip():
        return
    if written.is_unpublished and minutes_text.follows_record(written):
        return
    actions = MeetingAction.objects.public().filter(agenda_item__meeting=written.meeting_id)
    for action, corrected_on in corrections.get_public_corrections(actions).items():
        if corrected_on < timezone.localdate(written.written_at):
            continue
        line = formatting.format_action(action)
        is_in_text = any(
            written_line.endswith(line) for written_line in minutes_text.to_plain_text(written.text).splitlines()
        )
        if not is_in_text or corrections.get_corrected_on(written):
            yield Paragraph(
                f"{correction_notes.describe_action(action)} “{line}”", corrections.format_note(corrected_on)
            )


def replace_decision(
    text: str, *, number: str, title: str, old_lines: Collection[str], old_labels: Collection[str], new_lines: list[str]
) -> str:
    """Replace the lines under an item that were generated for its decision, or that start with a wrong outcome.

    The clerk's own sentences stay. If the item has no heading, the decision goes first, under a new one.
    """
    lines = [line.strip() for line in text.splitlines()]
    start = _find_heading(lines, number, title)
    if start is None:
        return "\n".join([f"# {number}. {title} (corrected decision)", *new_lines, "", "# Minutes as written", *lines])
    end = _find_section_end(lines, start)
    section: list[str] = []
    position = None
    for line in lines[start:end]:
        is_decision = line in old_lines or line in new_lines or line.startswith(tuple(old_labels))
        if not is_decision:
            section.append(line)
        elif position is None:
            position = len(section)
    if position is None:
        position = len(section)
    return "\n".join([*lines[:start], *section[:position], *new_lines, *section[position:], *lines[end:]])


def _find_heading(lines: list[str], number: str, title: str) -> int | None:
    """Return the index of the item's heading. Its title counts for more than its number, which a clerk may change."""
    headings = [index for index, line in enumerate(lines) if line.startswith("# ")]
    by_title = [index for index in headings if title.casefold() in lines[index].casefold()]
    by_number = [index for index in headings if _read_number(lines[index]) == number]
    by_both = [index for index in by_title if index in by_number]
    return next(iter(by_both or by_title or by_number), None)


def _find_section_end(lines: list[str], start: int) -> int:
    """Return the index of the next item's heading. A numbered item can have unnumbered subheadings."""
    is_numbered = bool(_read_number(lines[start]))
    for index in range(start + 1, len(lines)):
        if lines[index].startswith("# ") and (_read_number(lines[index]) or not is_numbered):
            return index
    return len(lines)


def _read_number(line: str) -> str:
    match = _NUMBERED_HEADING.match(line)
    return match[1] if match else ""

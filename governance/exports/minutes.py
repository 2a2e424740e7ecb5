"""The minutes of a meeting: attendance and, for each item, its interests, decisions and actions."""

from collections.abc import Iterator
from contextlib import suppress

from django.db.models import Prefetch, Q, QuerySet
from django.utils import timezone

from governance.decisions import follow_up, shortfalls, text_changes
from governance.decisions import selectors as decision_selectors
from governance.exports import attendance_list, formatting, written_minutes
from governance.ledger import checkpoints, corrections
from governance.meetings.actions import minutes as minutes_actions
from governance.models import AgendaItem, Condition, Decision, Interest, Meeting, MeetingAction, Minutes, redacted
from governance.models.decisions import LaterStatus
from governance.rules import attendance as attendance_rules
from governance.rules import exempt_information, quorum, voting
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, Part, as_text, paragraphs
from signpost.exports.outline import parse_text as as_parts

_DRAFT, _CONFIRMED = "Draft, not yet confirmed", "Confirmed at the meeting of "
_MEETING_DETAILS = "Date, time or venue"
_SHORTFALL = "Procedural shortfall"
_RECORD, _CHECKPOINT = "Verification", "Audit trail checkpoint"


def minutes(meeting: Meeting, *, with_checkpoint: bool = True) -> Outline:
    """Return the outline of the clerk's minutes, or of minutes generated from the meeting's data if there are none.

    Generated minutes are also used while the clerk's text predates an item being made private.
    """
    written = meeting.minutes.order_by("-version").for_the_public().first()
    usable = None if written and minutes_actions.describe_newly_private(written) else written
    parts = (
        *_heading(meeting),
        *_meeting_correction(meeting, usable),
        *_body(meeting, usable),
        *_corrected_actions(usable),
        *(_verification() if with_checkpoint else ()),
    )
    return Outline("Minutes", formatting.format_meeting(meeting), parts, _describe_status(written))


def of_version(written: Minutes) -> Outline:
    """Return the outline of one version of the minutes, without the status and checkpoint, which change over time."""
    meeting = written.meeting
    return Outline("Minutes", formatting.format_meeting(meeting), (*_heading(meeting), *_body(meeting, written)))


def is_generated_line(line: str) -> bool:
    """Return whether a printed line is the status or checkpoint, which can differ between prints."""
    return line in (_DRAFT, _RECORD) or line.startswith(
        (_CONFIRMED, "Corrected on ", f"{_MEETING_DETAILS}: ", f"{_CHECKPOINT}: ")
    )


def generate_draft(meeting: Meeting) -> str:
    """Return minutes generated from the meeting's data, as text for the clerk to edit."""
    return as_text(Outline("Minutes", formatting.format_meeting(meeting), tuple(_body(meeting, None))))


def apply_corrections(meeting: Meeting, text: str) -> str:
    """Return written minutes with each corrected decision in place of what was first recorded."""
    recorded = Decision.objects.exclude_replaced().with_later_status().filter(agenda_item__meeting=meeting)
    changed = recorded.filter(Q(later_status=LaterStatus.CORRECTED) | Q(replaces__isnull=False))
    conditions = Prefetch("conditions", Condition.objects.for_the_public())
    for decision in changed.select_related("agenda_item").prefetch_related(conditions).for_the_public():
        if not decision.is_direct_correction:
            text = _apply_correction(text, decision_selectors.get_version_to_publish(decision), decision.agenda_item)
    return text


def _apply_correction(text: str, decision: Decision, item: AgendaItem) -> str:
    first = item.decisions.earliest("pk")
    corrected_since = [version.pk for version in decision.correction_chain if version.pk > first.pk]
    versions = Decision.objects.filter(Q(agenda_item=item) | Q(pk__in=corrected_since))
    earlier = list(versions.filter(pk__lt=decision.pk).for_the_public())
    return written_minutes.replace_decision(
        text,
        number=item.display_number,
        title=exempt_information.title(redacted(item)),
        old_lines={line for version in earlier for line in _decision_lines(version, item)},
        old_labels={_label(version, item) for version in earlier} - {_label(decision, item)},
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
    yield Paragraph(formatting.format_datetime(meeting.starts_at), "Date and time")
    if meeting.place:
        yield Paragraph(meeting.place, "Venue")
    if meeting.body.has_minutes_elsewhere:
        yield Paragraph("The signed minutes are the official record; they are kept elsewhere.")


def _meeting_correction(meeting: Meeting, written: Minutes | None) -> Iterator[Part]:
    """Note that the meeting was corrected. The clerk's text is never rewritten, so say what it now gets wrong."""
    note = corrections.format_note(corrections.get_corrected_on(meeting))
    if note:
        outdated = _describe_outdated_shortfalls(written) if written and written.text else ()
        yield Paragraph(" ".join([f"{note}.", *outdated]), _MEETING_DETAILS)


def _describe_outdated_shortfalls(written: Minutes) -> Iterator[str]:
    later = minutes_actions.corrected_after(written.meeting_id, written.written_at).order_by("pk")
    by_item = dict(later.values_list("decision__agenda_item__number", "shortfalls"))
    for number, sentences in sorted(by_item.items()):
        shortfall = " ".join(sentences)
        if shortfall not in written.text:
            yield f"As a result, item {number} has this procedural shortfall: {shortfall}"
        elif not shortfall and _SHORTFALL in written.text:
            yield f"As corrected, item {number} has no procedural shortfall."


def _body(meeting: Meeting, written: Minutes | None) -> Iterator[Part]:
    if written and written.text.strip():
        yield from as_parts(apply_corrections(meeting, written.text))
        if written.correction:
            yield Paragraph(written.correction, "Corrected")
        return
    yield from attendance_list.build_attendance(meeting)
    for item in _agenda(meeting):
        yield from _item(item)


def _agenda(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Return the agenda items with their related rows, in a constant number of queries."""
    seats = "mover__person", "seconder__person"
    conditions = Prefetch("conditions", Condition.objects.for_the_public())
    decisions = Decision.objects.exclude_replaced().with_later_status()
    decisions = decisions.select_related("confirmation", "concerns__agenda_item", *seats)
    return (
        meeting.agenda.order_by("number")
        .for_the_public()
        .prefetch_related(
            Prefetch("interests", Interest.objects.current().select_related("membership__person").for_the_public()),
            Prefetch("decisions", decisions.order_by("pk").prefetch_related(conditions).for_the_public()),
            Prefetch("actions", MeetingAction.objects.for_the_public()),
        )
    )


def _item(item: AgendaItem) -> Iterator[Part]:
    yield Heading(f"{item.display_number}. {exempt_information.title(item)}")
    if exempt_information.is_private(item):
        yield Paragraph(exempt_information.describe_ground(item))
        yield from paragraphs(item.exclusion_resolution, label="Exclusion of press and public")
        yield from paragraphs(item.public_summary, label="Public summary")
    else:
        for each in item.interests.all():
            yield Paragraph(attendance_rules.describe_interest(each), "Declaration of interest")
    for decision in decision_selectors.list_as_corrected(item.decisions.all()):
        yield from _decision(decision, item)
    if not exempt_information.is_private(item) and (
        actions := [formatting.format_action(each) for each in item.actions.all()]
    ):
        yield Bullets(tuple(actions))


def _label(decision: Decision, item: AgendaItem) -> str:
    """Return the outcome, with the kind and minute number that the decision has under this item."""
    at_item = [version for version in decision.correction_chain if version.agenda_item_id == item.pk]
    label = f"{at_item[-1].get_kind_display()} ({decision.get_outcome_display().lower()})"
    if number := at_item[0].minute_number:
        return f"Minute {number}. {label}"
    return label


def _decision(decision: Decision, item: AgendaItem) -> Iterator[Part]:
    is_private = exempt_information.is_private_decision(decision)
    taken = redacted(decision.get_version_at(item.pk))
    label = _label(decision, item)
    if decision.is_for_information:
        yield Paragraph("Noted for information. No decision was required.")
    if decision.is_lost_motion:
        label = f"{label}. {decision.wording_heading}"
    yield from paragraphs(decision.public_wording if is_private else decision.wording, label=label)
    yield from map(Paragraph, follow_up.describe_correction(decision))
    if decision.later_status == LaterStatus.CORRECTED:
        yield Paragraph("This record has since been corrected.")
    yield from paragraphs(" ".join(shortfalls.describe(taken, is_private=is_private)), label=_SHORTFALL)
    if is_private:
        return
    yield from paragraphs(text_changes.describe_unchanged(decision), label="Text unchanged")
    yield from paragraphs(taken.reasons, label="Reasons")
    for who, sentences in quorum.describe_decision_quorum(taken):
        if sentences:
            yield Paragraph(sentences, "Quorum" if who == quorum.WHO_DECIDED else who)
    if votes := voting.describe_vote(taken):
        yield Paragraph(votes, "Voting")
    for condition in decision.conditions.all():
        yield Paragraph(formatting.format_condition(condition), f"Condition {condition.number}")


def _corrected_actions(written: Minutes | None) -> Iterator[Part]:
    """Yield the actions corrected since the minutes were written, unless their text was updated before publication."""
    if written is None or not written.text.strip():
        return
    actions = MeetingAction.objects.public().filter(agenda_item__meeting=written.meeting_id)
    for action, corrected_on in corrections.get_public_corrections(actions).items():
        if corrected_on < timezone.localdate(written.written_at):
            continue
        line = formatting.format_action(action)
        is_in_text = any(each.endswith(line) for each in written.text.splitlines())
        if not is_in_text or corrections.get_corrected_on(written):
            yield Paragraph(line, corrections.format_note(corrected_on))


def _verification() -> Iterator[Part]:
    """Yield the ledger checkpoint. A copy held elsewhere lets anyone prove these decisions even if the ledger is
    altered.
    """
    with suppress(checkpoints.InconsistentLedgerError):
        yield from (Heading(_RECORD), Paragraph(checkpoints.one_line_summary(), _CHECKPOINT))

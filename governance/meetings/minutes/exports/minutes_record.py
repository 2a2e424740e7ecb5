"""The parts of the minutes that come from the meeting's record, and their place among the clerk's notes."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from django.db.models import Prefetch, QuerySet
from django.template.defaultfilters import pluralize
from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst, get_text_list

from governance.decisions import correction_notes, follow_up, shortfalls
from governance.decisions import selectors as decision_selectors
from governance.decisions.conditions import text_changes
from governance.meetings import details
from governance.meetings.exports import attendance_list, formatting
from governance.meetings.minutes import minutes_text, previous_minutes
from governance.models import AgendaItem, Condition, Decision, Interest, Meeting, MeetingAction
from governance.models.decisions.decision import Status
from governance.models.hiding.reader import redacted
from governance.rules import agenda, attendance, exempt_information, quorum, voting
from governance.rules import attendance as attendance_rules
from governance.states import Outcome
from signpost.exports.outline import Bullets, Heading, Paragraph, Part, PinnedText, paragraphs

SHORTFALL_LABEL = "Procedural shortfall"
_APOLOGIES = re.compile(r"\bapolog", re.IGNORECASE)
_DECLARATIONS = re.compile(r"\b(declarations?|interests?)\b", re.IGNORECASE)
_NOT_RESOLVED = (Outcome.REJECTED, Outcome.WITHDRAWN, Outcome.ENTERED_BY_MISTAKE)
# A rescission or a correction keeps the label that names its kind.
_PLAINLY_REJECTED = (Decision.Kind.RESOLUTION, Decision.Kind.DISCHARGE)
_SAYS_RESOLVED = re.compile(r"\W*(it was |the \w+ )?(unanimously )?resolved\b", re.IGNORECASE)
_SAYS_NOT_AGREED = "The following was not agreed:"
_RESOLVES_TO_REJECT = re.compile(r"That .* (be rejected|is not met)\.?")
_HEADING = re.compile(r"(<h[23]>.*?</h[23]>)", re.DOTALL)


class _StandingItems:
    """The apologies and declarations of interest. Each goes under its agenda item or, if there is none, after the attendance."""

    def __init__(self, meeting: Meeting, items: Sequence[AgendaItem], notes: Mapping[str, str]) -> None:
        self.meeting = meeting
        self.notes = notes
        self.public_items = [item for item in items if not exempt_information.is_private(item)]
        self.has_private_items = len(self.public_items) < len(items)
        self.attendance = list(
            meeting.attendance.select_related("membership__person").order_by("membership__seat", "pk")
        )
        self.is_recorded = bool(self.attendance) and not details.removed_attendance(meeting)
        self.apologies_item = self._find_item(_APOLOGIES)
        self.declarations_item = self._find_item(_DECLARATIONS)

    def build_sections(self, item: AgendaItem | None) -> dict[str, list[Part]]:
        """Return the sections for an item, or with None those that have no item."""
        sections = {}
        if item == self.apologies_item:
            sections[minutes_text.APOLOGIES] = self._minute_apologies()
        if item == self.declarations_item:
            sections[minutes_text.DECLARATIONS] = self._minute_declarations()
        return sections

    def _find_item(self, subject: re.Pattern[str]) -> AgendaItem | None:
        for item in self.public_items:
            is_standing = item.purpose == AgendaItem.Purpose.STANDING or agenda.is_standing_title(item.title)
            if is_standing and subject.search(item.title):
                return item
        return None

    def _minute_apologies(self) -> list[Part]:
        sentence = attendance_list.describe_apologies(self.meeting, self.attendance)
        if sentence and self.apologies_item:
            return [Paragraph(sentence)]
        if not sentence and self._can_say_none(self.apologies_item, _APOLOGIES):
            return [Paragraph("There were no apologies for absence.")]
        return []

    def _minute_declarations(self) -> list[Part]:
        """An interest in a private item is not public, and nor is whether there was one."""
        declared = [(item, interest) for item in self.public_items for interest in item.interests.all()]
        if declared:
            return [
                Paragraph(attendance.describe_interest(interest), f"Interest in item {item.display_number}")
                for item, interest in declared
                if item != self.declarations_item  # every item already lists its own
            ]
        if not self._can_say_none(self.declarations_item, _DECLARATIONS):
            return []
        if self.has_private_items:
            return [Paragraph("There were no declarations of interest in the public items.")]
        return [Paragraph("There were no declarations of interest.")]

    def _can_say_none(self, item: AgendaItem | None, subject: re.Pattern[str]) -> bool:
        """The clerk's note may give some that the record lacks, such as an officer's apologies."""
        name = minutes_text.get_note_name(item) if item else minutes_text.OPENING
        return self.is_recorded and not subject.search(self.notes.get(name, ""))


def build_sections(meeting: Meeting, notes: Mapping[str, str]) -> dict[str, list[Part]]:
    """Return the public minutes by section. A note on a private item is left out."""
    attendance, is_quorate = attendance_list.summarise_attendance(meeting)
    items = load_agenda(meeting)
    standing = _StandingItems(meeting, list(items), notes)
    sections: dict[str, list[Part]] = {
        "meeting_heading": [Heading("Attendance")],
        minutes_text.ATTENDANCE: attendance,
        **standing.build_sections(None),
        minutes_text.OPENING: to_parts(notes.get(minutes_text.OPENING, "")),
        minutes_text.SHORTFALLS: list(_summarise_shortfalls(items)),
    }
    for item in items:
        sections |= _build_item_sections(item, standing, is_quorate)
    sections[minutes_text.CLOSING] = to_parts(notes.get(minutes_text.CLOSING, ""))
    return sections


def list_empty_items(meeting: Meeting, notes: Mapping[str, str]) -> list[AgendaItem]:
    """Return the items that would have only a heading."""
    _, is_quorate = attendance_list.summarise_attendance(meeting)
    items = list(load_agenda(meeting))
    standing = _StandingItems(meeting, items, notes)
    empty = []
    for item in items:
        sections = _build_item_sections(item, standing, is_quorate)
        if sum(len(parts) for parts in sections.values()) == 1:
            empty.append(item)
    return empty


def _build_item_sections(item: AgendaItem, standing: _StandingItems, is_quorate: bool | None) -> dict[str, list[Part]]:
    name = minutes_text.get_note_name(item)
    note = "" if exempt_information.is_private(item) else standing.notes.get(name, "")
    return {
        f"heading_{item.pk}": list(introduce_item(item)),
        name: to_parts(note),
        **standing.build_sections(item),
        minutes_text.get_decisions_name(item): [*_minute_approval(item), *_minute_decisions(item, is_quorate)],
        f"actions_{item.pk}": [_label_action(line) for line in list_actions(item)],
    }


def to_parts(html: str) -> list[Part]:
    """Split a section's sanitised HTML at its headings, which a Word file needs apart."""
    parts: list[Part] = []
    for piece in _HEADING.split(html):
        if _HEADING.match(piece):
            level = 2 if piece.startswith("<h2>") else 3
            parts.append(Heading(" ".join(minutes_text.list_lines(piece)), level))
        elif piece.strip():
            parts.append(PinnedText(piece))
    return parts


def to_html(parts: Iterable[Part]) -> str:
    return "".join(map(_write_part, parts))


def _write_part(part: Part) -> str:
    match part:
        case Heading(text, level):
            return format_html("<h{0}>{1}</h{0}>", level, text)
        case Paragraph(text, ""):
            return format_html("<p>{}</p>", text)
        case Paragraph("", label):
            return format_html("<p><b>{}:</b></p>", label)
        case Paragraph(text, label):
            return format_html("<p><b>{}:</b> {}</p>", label, text)
        case Bullets(lines):
            return format_html("<ul>{}</ul>", format_html_join("", "<li>{}</li>", zip(lines)))
        case PinnedText(html):
            return html
    raise TypeError(f"Minutes cannot hold a {part.kind}.")


def load_agenda(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Return the agenda items with their related rows, in a constant number of queries."""
    seats = "mover__person", "seconder__person"
    conditions = Prefetch("conditions", Condition.objects.for_the_public())
    decisions = Decision.records.exclude_replaced()
    decisions = decisions.select_related("confirmation", "concerns__agenda_item", *seats)
    return (
        meeting.agenda.order_by("number")
        .for_the_public()
        .prefetch_related(
            Prefetch("interests", Interest.objects.current().select_related("membership__person").for_the_public()),
            Prefetch("decisions", decisions.order_by("pk").prefetch_related(conditions).for_the_public()),
            Prefetch("actions", MeetingAction.objects.select_related("scrutiny").for_the_public()),
        )
    )


def introduce_item(item: AgendaItem) -> Iterator[Part]:
    yield Heading(f"{item.display_number}. {exempt_information.title(item)}")
    if exempt_information.is_private(item):
        yield Paragraph(exempt_information.describe_ground(item))
        yield from paragraphs(item.exclusion_resolution, label="Exclusion of press and public")
        yield from paragraphs(item.public_summary, label="Public summary")
    else:
        for interest in item.interests.all():
            yield Paragraph(attendance_rules.describe_interest(interest), "Declaration of interest")


def list_actions(item: AgendaItem) -> list[str]:
    if exempt_information.is_private(item):
        return []
    return [formatting.format_action(action) for action in item.actions.all()]


def _label_action(line: str) -> Paragraph:
    label, _, text = line.partition(": ")
    return Paragraph(text, label)


def _minute_approval(item: AgendaItem) -> Iterator[Part]:
    approved = previous_minutes.get_approved(item)
    if approved is None or exempt_information.is_private(item):
        return
    wording = f"That the {previous_minutes.format_title(approved.meeting)} be approved as a correct record"
    if approved.correction:
        wording += ", subject to the correction noted in them"
    yield Paragraph(f"{wording}.", "RESOLVED")


def _minute_decisions(item: AgendaItem, is_quorate: bool | None) -> Iterator[Part]:
    """Yield the item's decisions. The quorum is repeated only where it differs from the meeting's."""
    for decision in decision_selectors.list_as_corrected(item.decisions.all()):
        was_quorate = decision.get_version_at(item.pk).quorum.get("met")
        yield from _minute_wording(decision, item)
        yield from map(Paragraph, correction_notes.describe_decision(decision))
        yield from _note_later_correction(decision)
        yield from describe_details(decision, item, with_quorum=was_quorate != is_quorate)


def _minute_wording(decision: Decision, item: AgendaItem) -> Iterator[Part]:
    versions = _list_versions(decision, item)
    wording = _get_public_wording(decision).strip()
    is_carried = versions[-1].kind == Decision.Kind.RESOLUTION and decision.outcome not in _NOT_RESOLVED
    is_only_noted = decision.is_for_information and not _SAYS_RESOLVED.match(wording)
    if wording and is_carried and not is_only_noted:
        return format_resolution(wording, decision.get_outcome_display(), versions[0].minute_number)
    if wording and decision.outcome == Outcome.REJECTED and versions[-1].kind in _PLAINLY_REJECTED:
        return _format_rejection(wording, decision.get_outcome_display(), versions[0].minute_number)
    return label_wording(decision, item)


def _format_rejection(wording: str, outcome: str, minute_number: str) -> Iterator[Paragraph]:
    """Yield the exact wording, with the outcome before it unless its first line gives that itself."""
    labels = [f"Minute {minute_number}"] if minute_number else []
    first_line = wording.splitlines()[0].strip()
    if _RESOLVES_TO_REJECT.fullmatch(first_line):
        labels.append("RESOLVED")
    elif not first_line.startswith(_SAYS_NOT_AGREED):
        labels.append(outcome.upper())
    yield from paragraphs(wording, label=". ".join(labels))


def format_resolution(wording: str, outcome: str, minute_number: str) -> Iterator[Paragraph]:
    """Yield the exact wording, with “RESOLVED” before it and the outcome after it unless it gives them itself."""
    labels = [f"Minute {minute_number}"] if minute_number else []
    if not _SAYS_RESOLVED.match(wording):
        labels.append("RESOLVED")
    label = ". ".join(labels)
    if label and "\n" in wording:
        yield Paragraph("", label)
        yield from paragraphs(wording)
    else:
        yield from paragraphs(wording, label=label)
    if not wording.rstrip(".").endswith(f" be {outcome.lower()}"):
        yield Paragraph(outcome, "Outcome")


def _list_versions(decision: Decision, item: AgendaItem) -> list[Decision]:
    return [version for version in decision.correction_chain if version.agenda_item_id == item.pk]


def _get_public_wording(decision: Decision) -> str:
    return decision.public_wording if exempt_information.is_private_decision(decision) else decision.wording


def format_label(decision: Decision, item: AgendaItem) -> str:
    """Return the outcome, with the kind and minute number that the decision has under this item."""
    at_item = _list_versions(decision, item)
    label = f"{at_item[-1].get_kind_display()} ({Outcome(decision.outcome).label.lower()})"
    if number := at_item[0].minute_number:
        return f"Minute {number}. {label}"
    return label


def label_wording(decision: Decision, item: AgendaItem) -> Iterator[Part]:
    label = format_label(decision, item)
    if decision.is_for_information:
        yield Paragraph("Noted for information. No decision was required.")
    if decision.is_lost_motion:
        label = f"{label}. {decision.wording_heading}"
    yield from paragraphs(_get_public_wording(decision), label=label)


def describe_corrections(decision: Decision) -> Iterator[Part]:
    yield from map(Paragraph, follow_up.describe_correction(decision))
    yield from _note_later_correction(decision)


def _note_later_correction(decision: Decision) -> Iterator[Part]:
    if decision.current.status == Status.CORRECTED:
        yield Paragraph("This record has since been corrected.")


def describe_details(decision: Decision, item: AgendaItem, *, with_quorum: bool) -> Iterator[Part]:
    if exempt_information.is_private_decision(decision):
        return
    taken = redacted(decision.get_version_at(item.pk))
    yield from paragraphs(text_changes.describe_unchanged(decision), label="Text unchanged")
    yield from paragraphs(taken.reasons, label="Reasons")
    if with_quorum:
        for who, sentences in quorum.describe_decision_quorum(taken):
            yield from paragraphs(sentences, label="Quorum" if who == quorum.WHO_DECIDED else who)
    elif decision_maker := attendance_rules.decision_maker_name(taken):
        yield Paragraph(f"{decision_maker} decided this.")
    if votes := voting.describe_vote(taken):
        yield Paragraph(votes, "Voting")
    for condition in decision.conditions.all():
        yield Paragraph(formatting.format_condition(condition), f"Condition {condition.number}")


def list_shortfalls(decision: Decision, item: AgendaItem) -> list[str]:
    """Return the decision's shortfalls and then their reason, as the public may read them."""
    taken = redacted(decision.get_version_at(item.pk))
    return shortfalls.describe(taken, is_private=exempt_information.is_private_decision(decision))


def _summarise_shortfalls(items: Iterable[AgendaItem]) -> Iterator[Paragraph]:
    """State each shortfall once, with the items that it affects and the reasons given."""
    cases: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for item in items:
        for decision in decision_selectors.list_as_corrected(item.decisions.all()):
            if sentences := list_shortfalls(decision, item):
                reason = sentences.pop()
                cases[" ".join(sentences)].append((item.display_number, reason))
    for shortfall, reasons in cases.items():
        yield from _describe_shortfall(shortfall, reasons)


def _describe_shortfall(shortfall: str, reasons: list[tuple[str, str]]) -> Iterator[Paragraph]:
    label = f"{SHORTFALL_LABEL} ({_format_items(number for number, _ in reasons)})"
    by_reason = defaultdict(list)
    for number, reason in reasons:
        by_reason[reason].append(number)
    if len(by_reason) == 1:
        yield from paragraphs(" ".join([shortfall, *by_reason]), label=label)
        return
    yield Paragraph(shortfall, label)
    for reason, numbers in by_reason.items():
        yield from paragraphs(f"{capfirst(_format_items(numbers))} – {reason}")


def _format_items(numbers: Iterable[str]) -> str:
    distinct = list(dict.fromkeys(numbers))
    return f"item{pluralize(distinct)} {get_text_list([*distinct], 'and')}"

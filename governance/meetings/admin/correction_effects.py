"""Describe what correcting a meeting would change, by making the correction and rolling it back."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from governance.decisions.actions import meeting_dates
from governance.meetings import papers
from governance.models import Decision, Meeting, Person
from governance.rules import attendance, effective_dates, terms_of_reference
from governance.states import TO_COME, EditionState
from signpost.dates import format_date, format_date_time, format_weekday_date


@dataclass(frozen=True, slots=True)
class Effects:
    # A label, with the value now and after the correction.
    rows: list[tuple[str, str, str]]
    warnings: list[str]

    @property
    def has_changes(self) -> bool:
        return bool(self.warnings) or any(before != after for _, before, after in self.rows)


def find_effects(meeting: Meeting, *, starts_at: datetime, reason: str, by: Person, **details: str) -> Effects:
    """Raise `ActionError` if the correction would be refused."""
    with transaction.atomic():
        before = dict(_list_facts(meeting))
        corrected = meeting_dates.correct_meeting(meeting=meeting, starts_at=starts_at, reason=reason, by=by, **details)
        after = dict(_list_facts(corrected))
        warnings = list(dict.fromkeys(_list_warnings(meeting, corrected)))
        transaction.set_rollback(True)
    rows = [(label, before.get(label, "None"), after.get(label, "None")) for label in before | after]
    return Effects(rows, warnings)


def _list_facts(meeting: Meeting) -> Iterator[tuple[str, str]]:
    yield "Meeting date", meeting.date_stated or format_weekday_date(attendance.day_of(meeting))
    if not meeting.is_external:
        yield from _list_notice_facts(meeting)
    if meeting.state in TO_COME and (count := attendance.members_with_apologies(meeting).count()):
        yield "Apologies", str(count)
    for decision in meeting_dates.get_dated_decisions(meeting):
        yield from _list_decision_facts(decision)
    for edition in meeting_dates.get_dated_editions(meeting):
        start = _format_start(edition.effective_on)
        if edition.state == EditionState.ADOPTED:
            start += " (not in force yet)"
        yield f"{edition}: in force from", start


def _list_notice_facts(meeting: Meeting) -> Iterator[tuple[str, str]]:
    notice = papers.notice(meeting)
    if notice.is_published:
        verdict = "too short" if notice.is_late else "in time"
        yield f"Clear days’ notice ({notice.days} required)", f"{notice.given} ({verdict})"
    elif meeting.state in TO_COME:
        yield "Papers due", format_date(notice.due_on)


def _list_decision_facts(decision: Decision) -> Iterator[tuple[str, str]]:
    item = f"Item {decision.agenda_item.display_number}" if decision.agenda_item else "Correction"
    yield f"{item}: decided on", decision.date_text
    if decision.shortfalls:
        yield f"{item}: procedural shortfall", " ".join(decision.shortfalls)
    if effective_dates.validate_can_be_called_in(decision):
        return
    window = effective_dates.window(decision)
    deadline = format_date_time(window.stated_deadline) if window else "Not published yet"
    yield f"{item}: call-in ends (counted from publication)", deadline
    yield f"{item}: takes effect", _format_start(effective_dates.starts_on(decision))


def _format_start(day: date | None) -> str:
    return format_date(day) if day else "Not known yet"


def _list_warnings(meeting: Meeting, corrected: Meeting) -> Iterator[str]:
    if corrected.starts_at <= timezone.now() < meeting.starts_at:
        yield "The new date and time are in the past, so nobody will be emailed."
    old_day = attendance.day_of(meeting)
    day = attendance.day_of(corrected)
    if day == old_day:
        return
    if meeting.attendance.exists():
        if terms_of_reference.in_force(meeting.body, day) != terms_of_reference.in_force(meeting.body, old_day):
            yield "The same terms of reference did not apply on that date. Decisions keep the quorum that was recorded."
        if meeting.attendance.exclude(membership__in=attendance.members(corrected)).exists():
            yield "Someone on the attendance list was not a member on that date."
    if meeting.minutes.exclude(text="").exists():
        yield "The heading of the minutes will show the new date. Check any date that you typed in their text."
    for other in _find_decisions_out_of_order(corrected):
        yield f"This is out of order with the related decision of the {other.body_name} on {other.date_text}."


def _find_decisions_out_of_order(meeting: Meeting) -> Iterator[Decision]:
    """Yield the decisions that were recorded before this meeting's but are dated after it, or the reverse."""
    day = attendance.day_of(meeting)
    others = Decision.records.still_valid().exclude(kind=Decision.Kind.CORRECTION)
    for decision in meeting_dates.get_dated_decisions(meeting):
        is_related = Q(concerns=decision) | Q(pk=decision.concerns_id)
        if decision.submission:
            is_related |= Q(submission__passage=decision.submission.passage_id)
        is_out_of_order = Q(pk__lt=decision.pk, current__decided_on__gt=day) | Q(
            pk__gt=decision.pk, current__decided_on__lt=day
        )
        yield from others.filter(is_related, is_out_of_order)

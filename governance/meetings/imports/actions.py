"""Import a meeting's agenda, attendance and resolutions from Modern.gov.

Anything ambiguous is reported for the clerk to enter by hand.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace

from django.db import transaction
from django.template.defaultfilters import pluralize
from django.utils import timezone

from governance.approvals.actions.historic import record_imported_decision
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import validate_clerk
from governance.decisions.actions import external
from governance.exceptions import ActionError, raise_if_errors
from governance.meetings.actions import external as external_meetings
from governance.meetings.actions.base import release_submission
from governance.meetings.imports import matches, moderngov, resolutions
from governance.meetings.imports.matches import IMPORTED
from governance.models import (
    CLOSED,
    Access,
    AgendaItem,
    Attendance,
    Body,
    Decision,
    LedgerEntry,
    Meeting,
    Membership,
    Person,
    Submission,
)
from governance.rules import exempt_information
from governance.rules.dates import format_moment
from governance.rules.exempt_information import DEFAULT_PUBLIC_TITLE
from governance.rules.types import Resolution
from governance.states import ON_AN_AGENDA, ItemState, MeetingState, Outcome
from signpost.errors import ErrorDetail
from signpost.inputs.limits import MAX_LONG_TEXT
from signpost.transactions import batch_transaction, batched, discard_writes

_TITLES = re.compile(r"\b(councillor|cllr|dr|mr|mrs|ms|miss|prof|professor|rev)\b\.?", re.IGNORECASE)

# The limit for agenda items, and for attendees, in one meeting.
MAX_ROWS = 500
# Agenda items or attendees written in one transaction.
ROWS_PER_TRANSACTION = 40
_IMPORTED_AGAIN = "The meeting was imported again."
STARTED = "meeting.import_started"


@dataclass(frozen=True, slots=True)
class ImportedMeeting:
    """The imported meeting and its counts. `agenda` has a summary line for each item."""

    meeting: Meeting
    items: int
    decisions: int
    attendance: int
    agenda: tuple[str, ...]

    def __str__(self) -> str:
        counts = {"item": self.items, "decision": self.decisions, "attendance": self.attendance}
        return ", ".join(f"{count} {word}{pluralize(count)}" for word, count in counts.items())


def import_meeting(
    *,
    published: moderngov.PublishedMeeting,
    body: Body,
    by: Actor,
    source: str = "",
    dry_run: bool = False,
    say: Callable[[str], None] = lambda line: None,
    chosen: Mapping[str, int] | None = None,
) -> ImportedMeeting:
    """Import a meeting, or complete one that was imported before its decisions. `source` is its URL, if any.

    `say` is called with one line for each thing to enter by hand. A `dry_run` saves nothing. `chosen` says which
    items are about waiting drafts or were already entered: see `matches.resolve()`.
    """
    raise_if_errors(validate_import_meeting(published=published, body=body, by=by))
    if matches.names_another_committee(published, body):
        say(f"Check the committee. The file’s papers are for {', '.join(published.committee_titles)}, not the {body}.")
    known = matches.find_imported_meeting(published, body) or matches.find_entered_meeting(published, body)
    is_short = len(published.items) + len(published.attendees) <= ROWS_PER_TRANSACTION
    if is_short or known or matches.resolve(published, body, chosen or {}):
        with chain.write_transaction():
            result = _import_with_matches(published, body, source, chosen or {}, by=by, say=say)
            transaction.set_rollback(dry_run)
            return result
    # A long meeting takes several transactions. Try it first, so that a rejected item leaves nothing behind.
    with discard_writes():
        result = _import_in_batches(published, body, source, by=by, say=say if dry_run else lambda line: None)
    return result if dry_run else _import_in_batches(published, body, source, by=by, say=say)


def _import_with_matches(
    published: moderngov.PublishedMeeting,
    body: Body,
    source: str,
    chosen: Mapping[str, int],
    *,
    by: Actor,
    say: Callable[[str], None],
) -> ImportedMeeting:
    """Put the partnership's own business in its place on the agenda, then import the other items around it."""
    matched = matches.resolve(published, body, chosen)
    meeting = _start(published, body, source, action=IMPORTED, by=by)
    _move_entered_items_last(meeting, published, by=by)
    imported = _update_imported_items(meeting, published, matched, by=by)
    for position, candidate in matched.items():
        entry = published.items[position - 1]
        if item := candidate.item:
            item.number = position
            item.modern_gov_id = entry.id
            item.title = _number_title(item.display_title, position, entry)
            chain.save_with_entry(item, action="item.imported", by=by)
        else:
            assert candidate.waiting is not None
            item = imported.pop(position, None) or _create_item(meeting, position, entry, by=by)
            if item.submission != candidate.waiting:
                external_meetings.link_item(item=item, submission=candidate.waiting, reason="Matched on import.", by=by)
        if meeting.state == MeetingState.REPORTED:
            _import_matched_decision(item, entry, candidate.waiting, by=by, say=say)
    if meeting.state == MeetingState.REPORTED:
        for position, item in imported.items():
            _import_matched_decision(item, published.items[position - 1], None, by=by, say=say)
    if published.attendees and meeting.attendance.exists():
        say("The attendance is already recorded, and is kept.")
        published = replace(published, attendees=())
    return _import_rows(meeting, published, by=by, say=say)


def _update_imported_items(
    meeting: Meeting, published: moderngov.PublishedMeeting, matched: Mapping[int, matches.Candidate], *, by: Actor
) -> dict[int, AgendaItem]:
    """Bring an earlier import's items into line with this file. Return those that stay, by position."""
    kept = {}
    for position, item in matches.find_imported_items(published, meeting.body).items():
        candidate = matched.get(position)
        if candidate and candidate.item:
            continue  # The item that was entered by hand takes its place.
        if candidate is None:
            _unlink_draft(item, by=by)
        kept[position] = _update_item(item, position, published.items[position - 1], by=by)
    for item in meeting.agenda.exclude(modern_gov_id=None):
        if item not in kept.values() and not matches.is_in_use(item):
            item.state = ItemState.TAKEN_OFF
            chain.save_with_entry(item, action="item.taken_off", by=by, why=_IMPORTED_AGAIN)
    return kept


def _unlink_draft(item: AgendaItem, *, by: Actor) -> None:
    submission = item.submission
    if submission and submission.state in ON_AN_AGENDA and not item.decisions.exists():
        external_meetings.unlist_item(item=item, reason=_IMPORTED_AGAIN, by=by)
        release_submission(submission=submission, reason=_IMPORTED_AGAIN, by=by)


def _move_entered_items_last(meeting: Meeting, published: moderngov.PublishedMeeting, *, by: Actor) -> None:
    """Free the published items' numbers. A draft that was sent for a meeting that was called off waits for another."""
    for item in meeting.agenda.order_by("-number"):
        item.number += len(published.items)
        chain.save_with_entry(item, action="item.renumbered", by=by)
        if published.called_off and item.submission and item.submission.state in ON_AN_AGENDA:
            release_submission(submission=item.submission, reason=f"The meeting was {meeting.state}.", by=by)


def _import_matched_decision(
    item: AgendaItem,
    entry: moderngov.PublishedItem,
    waiting: Submission | None,
    *,
    by: Actor,
    say: Callable[[str], None],
) -> None:
    outcome = resolutions.outcome_of(entry.resolution)
    if recorded := item.decisions.exclude_replaced().order_by("pk").last():
        if outcome and outcome != recorded.outcome:
            say(
                f"{item}: Modern.gov reads as “{outcome.label}”, but “{recorded.get_outcome_display()}” was recorded "
                "and is kept. If that is wrong, open the decision and select Correct."
            )
        return
    if waiting is None:
        if entry.resolution and exempt_information.is_private(item):
            say(f"Item {item.display_number} is private in Signpost, so its decision is not imported.")
        elif entry.resolution:
            _import_decision(item, entry, by=by, say=say)
        return
    _import_draft_decision(item, entry, waiting, by=by, say=say)


def _import_draft_decision(
    item: AgendaItem, entry: moderngov.PublishedItem, waiting: Submission, *, by: Actor, say: Callable[[str], None]
) -> None:
    """Apply a plain outcome to the waiting draft, or say why the clerk must record it."""
    outcome = resolutions.outcome_of(entry.resolution)
    advice = f"{item}: the draft is still waiting. Select “Record their decision” in your tasks."
    if not entry.resolution:
        say(f"{advice} The file has no resolution for this item.")
        return
    if outcome is None:
        say(f"{advice} The outcome is unclear or has conditions. The resolution to copy is: “{entry.resolution}”")
        return
    names = (waiting.passage.edition.title, waiting.body.name)
    if outcome in resolutions.APPROVALS and not resolutions.mentions_only(entry.resolution, *names):
        say(f"{advice} Check whether the draft itself was approved. The resolution to copy is: “{entry.resolution}”")
        return
    if not isinstance(by, Person):
        say(advice)
        return
    day = timezone.localdate(item.meeting.starts_at)
    resolution = Resolution(
        outcome=outcome, wording=entry.resolution, decided_on=day, minute_number=entry.minute_number[:20]
    )
    try:
        external.record_external_decision(body=item.meeting.body, submission=waiting, resolution=resolution, by=by)
    except ActionError as error:
        say(" ".join([advice, *error.reasons]))


def _import_in_batches(
    published: moderngov.PublishedMeeting, body: Body, source: str, *, by: Actor, say: Callable[[str], None]
) -> ImportedMeeting:
    """Import a long meeting, or continue an import that was interrupted."""
    meeting = _start(published, body, source, action=STARTED, by=by)
    result = _import_rows(meeting, published, by=by, say=say)
    with batch_transaction(), chain.write_transaction():
        meeting.refresh_from_db()
        chain.save_with_entry(meeting, action=IMPORTED, by=by)
    return result


def _start(published: moderngov.PublishedMeeting, body: Body, source: str, *, action: str, by: Actor) -> Meeting:
    with chain.write_transaction():
        raise_if_errors(validate_import_meeting(published=published, body=body, by=by))
        existing = Meeting.objects.filter(body=body, modern_gov_id=published.id).first()
        if existing and _can_resume(existing, published):
            return existing
        meeting = existing or matches.find_entered_meeting(published, body) or Meeting(body=body)
        meeting.starts_at = published.starts_at
        meeting.place = published.place or meeting.place
        if meeting.state != MeetingState.REPORTED:
            meeting.state = _choose_state(published)
        meeting.source = source[:300] or f"Modern.gov, meeting {published.id}"
        meeting.modern_gov_id = published.id
        meeting.official_record_url = meeting.official_record_url or _build_meeting_url(body, published.id)
        return chain.save_with_entry(meeting, action=action, by=by)


def _choose_state(published: moderngov.PublishedMeeting) -> MeetingState:
    if published.called_off:
        return published.called_off
    return MeetingState.REPORTED if published.starts_at <= timezone.now() else MeetingState.SCHEDULED


def _list_warnings(published: moderngov.PublishedMeeting, state: str) -> list[str]:
    """Name the data in the file that is not imported, apart from unclear outcomes and unmatched attendees."""
    warnings = list(published.warnings)
    if state != MeetingState.REPORTED:
        status = f"was {state}" if published.called_off else "has not taken place yet"
        warnings.append(f"The meeting {status}, so no decisions or attendance are imported.")
    has_numbers = any(item.number for item in published.items)
    for position, item in enumerate(published.items, start=1):
        name = f"Item {item.number or position}"
        if has_numbers and not item.number:
            warnings.append(f"{name} has no number in Modern.gov, so it is numbered by its position.")
        if item.is_restricted:
            warnings.append(f"{name} is restricted, so its title, minute and decision are not imported.")
        elif state == MeetingState.REPORTED and item.has_minute and not item.resolution:
            warnings.append(f"{name}, {item.title}: no resolution was found, so the minute is not imported.")
    return warnings


def _import_rows(
    meeting: Meeting, published: moderngov.PublishedMeeting, *, by: Actor, say: Callable[[str], None]
) -> ImportedMeeting:
    """Add the agenda items, decisions and attendance that the meeting does not have yet."""
    is_past = meeting.state == MeetingState.REPORTED
    for warning in _list_warnings(published, meeting.state):
        say(warning)
    items = meeting.agenda.order_by("number")
    for numbered in batched(enumerate(published.items, start=1), ROWS_PER_TRANSACTION):
        with batch_transaction(), chain.write_transaction():
            stored = set(items.values_list("number", flat=True))
            new = [
                (_create_item(meeting, number, entry, by=by), entry)
                for number, entry in numbered
                if number not in stored
            ]
            for item, entry in new:
                if is_past and entry.resolution:
                    _import_decision(item, entry, by=by, say=say)
    for attendees in batched(published.attendees if is_past else (), ROWS_PER_TRANSACTION):
        with batch_transaction(), chain.write_transaction():
            for attendee in attendees:
                _import_attendance(meeting, attendee, by=by, say=say)
    decisions = Decision.records.filter(agenda_item__meeting=meeting).order_by("pk")
    outcomes = {entry.agenda_item_id: f": {entry.get_outcome_display().lower()}" for entry in decisions}
    agenda = tuple(f"{item.display_number}. {item.display_title}{outcomes.get(item.pk, '')}" for item in items)
    return ImportedMeeting(meeting, len(agenda), len(outcomes), meeting.attendance.count(), agenda)


def _can_resume(meeting: Meeting, published: moderngov.PublishedMeeting) -> bool:
    """Return whether an import of this same agenda was started and not finished."""
    entries = LedgerEntry.objects.filter(subject=subject_of(meeting), action__in=(STARTED, IMPORTED))
    if set(entries.values_list("action", flat=True)) != {STARTED}:
        return False
    stored = list(AgendaItem.objects.filter(meeting=meeting).order_by("number").values_list("modern_gov_id", flat=True))
    return stored == [item.id for item in published.items[: len(stored)]]


def _can_complete(published: moderngov.PublishedMeeting, body: Body) -> bool:
    """Return whether an earlier import came before the meeting, or before a decision that this file has."""
    meeting = matches.find_imported_meeting(published, body)
    if meeting is None:
        return False
    if meeting.state != MeetingState.REPORTED:
        return meeting.state == MeetingState.SCHEDULED
    if _choose_state(published) != MeetingState.REPORTED:
        return False
    imported = matches.find_imported_items(published, body)
    decided = {position for position, item in imported.items() if item.decisions.exists()}
    entries = enumerate(published.items, start=1)
    return any(resolutions.outcome_of(entry.resolution) for position, entry in entries if position not in decided)


def validate_import_meeting(*, published: moderngov.PublishedMeeting, body: Body, by: Actor) -> list[str]:
    """Check that the meeting can be imported. A person must be the body's clerk; commands need no post."""
    reasons = []
    if isinstance(by, Person):
        reasons += validate_clerk(body=body, by=by)
    if not body.has_minutes_elsewhere:
        reasons.append(
            ErrorDetail(
                f"Signpost holds the official record of the {body}, so its meetings cannot be imported.",
                code="record_kept_here",
            )
        )
    if published.committee and body.modern_gov_id and published.committee != body.modern_gov_id:
        reasons.append(
            ErrorDetail(
                f"This meeting belongs to committee {published.committee}, but the {body} is committee "
                f"{body.modern_gov_id}.",
                code="wrong_committee",
            )
        )
    was_minuted = any(item.has_minute or item.resolution for item in published.items)
    state = _choose_state(published)
    if published.is_provisional and not (published.called_off or (state == MeetingState.REPORTED and was_minuted)):
        reasons.append(
            ErrorDetail(
                f"Meeting {published.id} is provisional. Import it when it is confirmed in Modern.gov.",
                code="provisional",
            )
        )
    for rows, label in ((published.items, "items"), (published.attendees, "attendees")):
        if len(rows) > MAX_ROWS:
            reasons.append(
                ErrorDetail(
                    f"The file has {len(rows):,} {label} and the limit is {MAX_ROWS}. Save the response for a single meeting.",
                    code="too_large",
                )
            )
    for item in published.items:
        if len(item.resolution) > MAX_LONG_TEXT:
            message = f"The resolution of item {item.number} has more than {MAX_LONG_TEXT:,} characters."
            reasons.append(ErrorDetail(message, code="too_long"))
    existing = Meeting.objects.filter(body=body, modern_gov_id=published.id).first()
    if existing and not _can_resume(existing, published) and not _can_complete(published, body):
        reasons.append(
            ErrorDetail(
                f"Meeting {published.id} has already been imported. Enter any changes as corrections.",
                code="already_imported",
            )
        )
    return reasons


def _build_meeting_url(body: Body, number: int) -> str:
    """Return the meeting's Modern.gov URL, or the body's official record URL if it cannot be built."""
    base = body.official_record_url.rpartition("/")[0]
    if not base or body.modern_gov_id is None:
        return body.official_record_url
    return f"{base}/ieListDocuments.aspx?CId={body.modern_gov_id}&MId={number}"


def _number_title(title: str, position: int, published: moderngov.PublishedItem) -> str:
    if published.number not in ("", str(position)):
        title = f"Item {published.number}: {title}"  # read by AgendaItem.display_number
    return title[:255]


def _create_item(meeting: Meeting, number: int, published: moderngov.PublishedItem, *, by: Actor) -> AgendaItem:
    return _update_item(AgendaItem(meeting=meeting), number, published, by=by)


def _update_item(item: AgendaItem, number: int, published: moderngov.PublishedItem, *, by: Actor) -> AgendaItem:
    """Save the item as published. One that is already private keeps its title, and stays private."""
    title = DEFAULT_PUBLIC_TITLE if published.is_restricted else published.title or "Title not stated"
    if item.access in CLOSED:
        title = item.display_title
    item.title = _number_title(title, number, published)
    item.number = number
    item.modern_gov_id = published.id
    if published.is_restricted and item.access not in CLOSED:
        item.access = Access.EXEMPT
        item.closed_reason = "The item is restricted in the official record."
    return chain.save_with_entry(item, action="item.imported", by=by)


def _import_decision(
    item: AgendaItem, published: moderngov.PublishedItem, *, by: Actor, say: Callable[[str], None]
) -> Decision | None:
    outcome = resolutions.outcome_of(published.resolution)
    if outcome is None:
        say(
            f"Item {item.display_number}, {item.display_title}: the outcome is not clear. Record it on the agenda item."
        )
        return None
    return _record_decision(
        item, outcome=outcome, wording=published.resolution, minute_number=published.minute_number, by=by
    )


def _record_decision(item: AgendaItem, *, outcome: Outcome, wording: str, minute_number: str, by: Actor) -> Decision:
    return record_imported_decision(
        body=item.meeting.body,
        agenda_item=item,
        title=item.display_title,
        outcome=outcome,
        wording=wording,
        decided_on=timezone.localdate(item.meeting.starts_at),
        minute_number=minute_number,
        source=item.meeting.official_record_url[:300] or item.meeting.source,
        by=by,
    )


def enter_outcome(
    *, agenda_item: AgendaItem, outcome: Outcome, wording: str, by: Person, minute_number: str = ""
) -> Decision:
    """Record the outcome of an imported agenda item from the signed minutes."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_enter_outcome(agenda_item=item, wording=wording, by=by))
        return _record_decision(item, outcome=outcome, wording=wording, minute_number=minute_number, by=by)


def validate_enter_outcome(*, agenda_item: AgendaItem, by: Person, wording: str | None = None) -> list[str]:
    meeting = agenda_item.meeting
    if meeting.state != MeetingState.REPORTED:
        return [
            ErrorDetail("This meeting was not imported. Record the decision on its agenda item.", code="not_imported")
        ]
    errors = validate_clerk(body=meeting.body, by=by)
    if agenda_item.submission_id:
        errors.append(
            ErrorDetail("This item is about a draft. Select “Record their decision”.", code="draft_is_waiting")
        )
    if existing := Decision.records.exclude_replaced().filter(agenda_item=agenda_item).first():
        errors.append(
            ErrorDetail(
                f"A decision on this item was already recorded {format_moment(existing.recorded_at)}: {existing.resolved}.",
                code="already_recorded",
            )
        )
    if wording is not None and not wording.strip():
        errors.append(ErrorDetail("Enter the exact wording of the resolution.", code="wording_required"))
    return errors


def _import_attendance(
    meeting: Meeting, published: moderngov.PublishedAttendee, *, by: Actor, say: Callable[[str], None]
) -> None:
    """Record the attendance, if the attendee holds a seat that day."""
    seats = Membership.objects.on(timezone.localdate(meeting.starts_at)).filter(body=meeting.body)
    matches = [
        seat
        for seat in seats.select_related("person")
        if _normalize_name(seat.person.name) == _normalize_name(published.name)
    ]
    if len(matches) != 1:
        say(f"{published.name}: not a member on that date under this name, so their attendance is not imported.")
        return
    if published.state is None:
        say(f"{published.name}: the attendance status is not clear, so it is not imported.")
        return
    if meeting.attendance.filter(membership=matches[0]).exists():
        say(f"{published.name}: listed twice. The first entry was used.")
        return
    attendance = Attendance(meeting=meeting, membership=matches[0], state=published.state)
    chain.save_with_entry(attendance, action="attendance.imported", by=by)


def _normalize_name(name: str) -> str:
    """Strip titles and fold case, so that “Cllr Ann Lee” matches “Ann Lee”."""
    return " ".join(_TITLES.sub(" ", name).split()).casefold()

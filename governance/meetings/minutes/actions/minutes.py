"""Draft, publish, confirm and correct minutes. Only the body's clerk can do this.

Minutes are confirmed at a later meeting. A correction creates a new version, and a signed file is never replaced.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.template.defaultfilters import pluralize
from django.utils import timezone

from governance.core.files import storage
from governance.core.ledger import chain, visibility
from governance.core.permissions import validate_clerk
from governance.exceptions import raise_if_errors
from governance.meetings.minutes import minutes_text
from governance.models import (
    CLOSED,
    AgendaItem,
    Attendance,
    DateCorrection,
    Decision,
    Interest,
    KeptFile,
    Meeting,
    Minutes,
    Person,
)
from governance.models.decisions.decision import DecisionQuerySet
from governance.models.hiding.boilerplate import is_boilerplate
from governance.rules import exempt_information
from governance.states import HAS_MET, MeetingState
from signpost.errors import ErrorDetail

_ALREADY_SIGNED = ErrorDetail(
    "The signed minutes have already been uploaded. If they are wrong, record a correction.",
    code="signed_minutes_exist",
)
_NON_WORD = re.compile(r"\W+")


def write_minutes(*, meeting: Meeting, text: str, by: Person) -> Minutes:
    """Create or replace the draft minutes. Only officers can see them until they are published."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_draft(meeting=meeting, text=text, by=by))
        minutes = latest(meeting) or Minutes(meeting=meeting, is_unpublished=True)
        minutes.text = text
        minutes.written_at = timezone.now()
        return chain.save_with_entry(minutes, action="minutes.written", by=by)


def validate_draft(*, meeting: Meeting, by: Person, text: str | None = None) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in {*HAS_MET, MeetingState.INQUORATE}:
        errors.append(ErrorDetail("Mark the meeting as held before writing the minutes.", code="meeting_not_held"))
    if text is not None and not text.strip():
        errors.append(
            ErrorDetail(
                "The minutes are empty. Start from the generated draft, or write your own.", code="text_required"
            )
        )
    minutes = latest(meeting)
    if minutes and minutes.state != Minutes.State.DRAFT:
        errors.append(
            ErrorDetail("The minutes have been confirmed. Record a correction instead.", code="minutes_confirmed")
        )
    return errors + _validate_no_disclosure(meeting, text or "")


def publish_minutes(*, minutes: Minutes, by: Person) -> Minutes:
    """Make the draft public, including later edits to it."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(validate_publication(minutes=minutes, by=by))
        minutes.is_unpublished = False
        return chain.save_with_entry(minutes, action="minutes.published", by=by)


def validate_publication(*, minutes: Minutes, by: Person) -> list[str]:
    errors = validate_clerk(body=minutes.meeting.body, by=by)
    if not minutes.is_unpublished:
        errors.append(ErrorDetail("These minutes have already been published.", code="minutes_already_published"))
    return errors + _validate_no_newly_private(minutes)


def sign_minutes(*, minutes: Minutes, signed: KeptFile, by: Person) -> Minutes:
    """Attach the signed copy of the minutes."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(validate_signing(minutes=minutes, signed=signed, by=by))
        minutes.signed = signed
        return chain.save_with_entry(minutes, action="minutes.signed", by=by)


def validate_signing(*, minutes: Minutes, by: Person, signed: KeptFile | None = None) -> list[str]:
    """Validate a signed copy. It is never replaced: a correction has its own version and file."""
    errors = validate_clerk(body=minutes.meeting.body, by=by) + _validate_not_superseded(minutes)
    if minutes.signed_id:
        errors.append(_ALREADY_SIGNED)
    return errors + _validate_file_intact(signed)


def confirm_minutes(
    *, minutes: Minutes, at_meeting: Meeting, by: Person, correction: str = "", signed: KeptFile | None = None
) -> Minutes:
    """Record that a later meeting confirmed the minutes as a true record, with an optional `correction`."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(validate_confirmation(minutes=minutes, at_meeting=at_meeting, signed=signed, by=by))
        minutes.state = Minutes.State.CONFIRMED
        minutes.is_unpublished = False
        minutes.confirmed_at_meeting = at_meeting
        minutes.correction = correction
        minutes.signed = signed or minutes.signed
        return chain.save_with_entry(minutes, action="minutes.confirmed", by=by, why=correction)


def validate_confirmation(
    *, minutes: Minutes, by: Person, at_meeting: Meeting | None = None, signed: KeptFile | None = None
) -> list[str]:
    errors = validate_clerk(body=minutes.meeting.body, by=by)
    if minutes.state != Minutes.State.DRAFT:
        errors.append(
            ErrorDetail(
                "The minutes have already been confirmed. Record a correction instead.", code="minutes_confirmed"
            )
        )
    if signed and minutes.signed_id:
        errors.append(ErrorDetail("The signed minutes have already been uploaded.", code="signed_minutes_exist"))
    errors += _validate_no_newly_private(minutes)
    return errors + _validate_confirming_meeting(minutes.meeting, at_meeting) + _validate_file_intact(signed)


def correct_minutes(
    *,
    minutes: Minutes,
    text: str,
    correction: str,
    at_meeting: Meeting,
    by: Person,
    signed: KeptFile | None = None,
) -> Minutes:
    """Create a new version as corrected by a later meeting. The previous version is kept."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        errors = validate_correction(minutes=minutes, at_meeting=at_meeting, by=by)
        raise_if_errors(errors + _validate_corrected_text(minutes, text, correction, signed))
        minutes.state = Minutes.State.CORRECTED
        chain.save_with_entry(minutes, action="minutes.replaced", by=by, why=correction)
        corrected = Minutes(
            meeting=minutes.meeting,
            version=minutes.version + 1,
            state=Minutes.State.CONFIRMED,
            text=text,
            signed=signed,
            written_at=timezone.now(),
            confirmed_at_meeting=at_meeting,
            correction=correction,
        )
        return chain.save_with_entry(corrected, action="minutes.corrected", by=by, why=correction)


def validate_correction(*, minutes: Minutes, by: Person, at_meeting: Meeting | None = None) -> list[str]:
    errors = validate_clerk(body=minutes.meeting.body, by=by) + _validate_not_superseded(minutes)
    if minutes.state == Minutes.State.DRAFT:
        errors.append(
            ErrorDetail(
                "Only confirmed minutes can be corrected. These are still a draft, so edit them instead.",
                code="minutes_not_confirmed",
            )
        )
    return errors + _validate_confirming_meeting(minutes.meeting, at_meeting)


def _validate_corrected_text(minutes: Minutes, text: str, correction: str, signed: KeptFile | None) -> list[str]:
    errors: list[str] = []
    has_another_file = signed is not None and (minutes.signed is None or signed.sha256 != minutes.signed.sha256)
    if text.strip() == minutes.text.strip() and not has_another_file:
        errors.append(
            ErrorDetail(
                "The text has not changed. Make the correction, or upload the correct signed minutes.",
                code="minutes_unchanged",
            )
        )
    if not correction.strip():
        errors.append(ErrorDetail("Enter a description of the correction.", code="correction_required"))
    return errors + _validate_no_disclosure(minutes.meeting, text) + _validate_file_intact(signed)


def get_signed_file_id(meeting: Meeting) -> int | None:
    minutes = latest(meeting)
    return minutes.signed_id if minutes else None


def file_official_record(*, meeting: Meeting, by: Person, address: str = "", signed: KeptFile | None = None) -> Meeting:
    """Store the URL or signed minutes for a body whose official record is held elsewhere."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_official_record(meeting=meeting, by=by, address=address, signed=signed))
        if address != meeting.official_record_url:
            meeting.official_record_url = address
            chain.save_with_entry(meeting, action="meeting.filed_elsewhere", by=by)
        if signed:
            minutes = latest(meeting) or Minutes(meeting=meeting, written_at=timezone.now())
            minutes.signed = signed
            minutes.state = Minutes.State.CONFIRMED
            chain.save_with_entry(minutes, action="minutes.signed", by=by)
        return meeting


def validate_official_record(
    *, meeting: Meeting, by: Person, address: str | None = None, signed: KeptFile | None = None
) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if not meeting.body.has_minutes_elsewhere:
        errors.append(
            ErrorDetail(
                f"The official record of the {meeting.body} is held on this site.", code="official_record_held_here"
            )
        )
    if address is not None and not address and signed is None:
        errors.append(
            ErrorDetail(
                "Enter the URL of the official record, or upload the signed minutes.", code="official_record_required"
            )
        )
    if address and not address.startswith("https://"):
        errors.append(ErrorDetail("The URL must start with https://.", code="url_not_https"))
    minutes = latest(meeting) if signed else None
    if minutes and minutes.signed_id:
        errors.append(_ALREADY_SIGNED)
    return errors + (_validate_no_newly_private(minutes) if minutes else []) + _validate_file_intact(signed)


def describe_stale_draft(minutes: Minutes) -> str:
    """Return a prompt naming what was recorded after the draft was written, or ""."""
    if minutes.state != Minutes.State.DRAFT or not minutes.text:
        return ""
    private = describe_newly_private(minutes)
    if minutes_text.follows_record(minutes):
        return f"Update the minutes, which were written before {private}" if private else ""
    changes = []
    if items := _format_items(_decided_since(minutes.meeting_id, minutes.written_at)):
        changes.append(f"the decision on {items} was recorded")
    if private:
        changes.append(private)
    for change, rows in _list_other_changes(minutes.meeting_id, minutes.written_at).items():
        if rows.exists():
            changes.append(change)
    return f"Update the minutes, which were written before {' and before '.join(changes)}" if changes else ""


def _list_other_changes(meeting: int | OuterRef, written_at: datetime | OuterRef) -> dict[str, QuerySet[Any]]:
    """Return each change that outdates a draft, besides a decision or a private item, with the rows that show it."""
    attendance = Attendance.history.filter(meeting=meeting, history_date__gt=written_at)
    interests = Interest.history.filter(agenda_item__meeting=meeting, history_date__gt=written_at)
    return {
        "attendance was last updated": attendance,
        "the last declaration of interest was recorded": interests,
        "the meeting’s date or time was corrected": corrected_after(meeting, written_at),
    }


def find_overtaken_ids(versions: list[Minutes]) -> set[int]:
    """Return the IDs of the minutes whose record has changed since they were written. The rest need no closer check."""
    if not versions:
        return set()
    meeting = OuterRef("meeting")
    written_at = OuterRef("written_at")
    has_changed = Q(Exists(visibility.minutes_revealing_private_items().filter(id=OuterRef("pk"))))
    for rows in (_decided_since(meeting, written_at), *_list_other_changes(meeting, written_at).values()):
        has_changed |= Q(Exists(rows))
    overtaken = Minutes.objects.filter(has_changed, pk__in=[minutes.pk for minutes in versions])
    return set(overtaken.values_list("pk", flat=True))


def corrected_after(meeting: int | OuterRef, written_at: datetime | OuterRef) -> QuerySet[DateCorrection]:
    """Return the corrections to the dates of the meeting's decisions that came after its minutes were written."""
    return DateCorrection.objects.filter(decision__agenda_item__meeting=meeting, corrected_at__gt=written_at)


def describe_newly_private(minutes: Minutes) -> str:
    """Name the items made private after the minutes were written ("item 4 was taken in private"), or return ""."""
    affected = visibility.minutes_revealing_private_items().filter(id=minutes.pk, written_at=minutes.written_at)
    numbers = sorted(set(affected.values_list("meeting__items__number", flat=True)))
    return f"{_format_numbers(numbers)} {pluralize(numbers, 'was,were')} taken in private" if numbers else ""


def _validate_no_newly_private(minutes: Minutes) -> list[str]:
    """Reject minutes written before an item became private, because they may disclose it."""
    if private := describe_newly_private(minutes):
        message = f"These minutes were written before {private}. Minutes are public, so update them first."
        return [ErrorDetail(message, code="minutes_predate_private_session")]
    return []


def _validate_no_disclosure(meeting: Meeting, text: str) -> list[str]:
    """Reject text that contains the title or resolution of a private item."""
    normalised = _normalise(text)
    errors: list[str] = []
    for item in meeting.agenda.filter(access__in=CLOSED).order_by("number"):
        # A title that is part of the public title discloses nothing.
        private = [] if _normalise(item.title) in _normalise(item.public_title) else [f"{item.number}{item.title}"]
        private += [
            decision.wording
            for decision in item.decisions.exclude_replaced()
            if not is_boilerplate(decision.wording.casefold())
        ]
        if any(
            phrase and phrase in normalised and not _is_already_public(meeting, phrase)
            for phrase in map(_normalise, private)
        ):
            errors.append(
                ErrorDetail(
                    f"Item {item.number} was taken in private and the minutes are public. Use only its public title and "
                    "the public part of the resolution.",
                    code="minutes_disclose_exempt_item",
                )
            )
    return errors


def _is_already_public(meeting: Meeting, phrase: str) -> bool:
    """Return whether the phrase is already public for any item. Resolutions often share their wording."""
    return any(phrase in _normalise(text) for item in meeting.agenda for text in _public_texts(item))


def _public_texts(item: AgendaItem) -> Iterator[str]:
    if exempt_information.is_private(item):
        yield from (item.exclusion_resolution, item.public_summary)
    for decision in item.decisions.exclude_replaced():
        yield decision.public_wording if exempt_information.is_private_decision(decision) else decision.wording


def describe_missing_resolutions(minutes: Minutes) -> str:
    """Return a prompt naming later-recorded resolutions that the confirmed minutes omit, or ""."""
    if minutes.state != Minutes.State.CONFIRMED or not minutes.text:
        return ""
    later = _decided_since(minutes.meeting_id, minutes.written_at)
    items = _format_items(decision for decision in later if not _contains_resolution(minutes.text, decision))
    return f"Correct the minutes, which do not include the resolution on {items}" if items else ""


def _decided_since(meeting: int | OuterRef, written_at: datetime | OuterRef) -> DecisionQuerySet:
    """Return the meeting's decisions that were recorded after its minutes were written."""
    since = Decision.records.exclude_replaced().filter(recorded_at__gt=written_at)
    return since.filter(agenda_item__meeting=meeting).select_related("agenda_item")


def _format_items(decisions: Iterable[Decision]) -> str:
    """Return the decisions' item numbers, such as "items 2, 5", or ""."""
    numbers = sorted({decision.agenda_item.number for decision in decisions if decision.agenda_item})
    return _format_numbers(numbers) if numbers else ""


def _format_numbers(numbers: list[int]) -> str:
    return f"item{pluralize(len(numbers))} {', '.join(map(str, numbers))}"


def _contains_resolution(text: str, decision: Decision) -> bool:
    """Return whether the text contains the full or public wording, ignoring spaces and punctuation."""
    normalised = _normalise(text)
    return any(
        phrase and phrase in normalised for phrase in map(_normalise, (decision.wording, decision.public_wording))
    )


def _normalise(text: str) -> str:
    return _NON_WORD.sub("", minutes_text.to_plain_text(text))


def latest(meeting: Meeting) -> Minutes | None:
    """Return the current version of the minutes, or None."""
    return meeting.minutes.order_by("-version").first()


def _validate_not_superseded(minutes: Minutes) -> list[str]:
    if minutes.state == Minutes.State.CORRECTED:
        return [
            ErrorDetail("These minutes have since been corrected. Open the current version.", code="minutes_superseded")
        ]
    return []


def _validate_confirming_meeting(meeting: Meeting, at_meeting: Meeting | None) -> list[str]:
    """Require a later meeting of the same body (Local Government Act 1972, Schedule 12, paragraph 41)."""
    if at_meeting is None:
        return []
    if at_meeting.body_id != meeting.body_id:
        return [
            ErrorDetail(
                f"These minutes must be confirmed by the {meeting.body}, not the {at_meeting.body}.",
                code="meeting_of_other_body",
            )
        ]
    if at_meeting.state not in HAS_MET or at_meeting.starts_at <= meeting.starts_at:
        return [
            ErrorDetail(
                "Minutes are confirmed at a later meeting. Select one that has been held.", code="not_a_later_meeting"
            )
        ]
    return []


def _validate_file_intact(signed: KeptFile | None) -> list[str]:
    if signed and not storage.is_intact(signed.sha256):
        return [
            ErrorDetail(f"The file {signed.name} is missing or has been altered. Upload it again.", code="file_damaged")
        ]
    return []

"""Minutes: written as a draft, published, confirmed at a later meeting of the body, corrected afterwards by another
version. What was signed is kept as it was handed in. The body's clerk writes this."""

import re
from collections.abc import Iterable, Iterator

from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.files import actions as file_actions
from governance.ledger import chain, visibility
from governance.models import (
    CLOSED,
    AgendaItem,
    Attendance,
    Body,
    Decision,
    Interest,
    KeptFile,
    Meeting,
    Minutes,
    Person,
    Post,
)
from governance.models.decisions import DecisionQuerySet
from governance.models.redaction.boilerplate import is_stock
from governance.rules import exempt_information
from governance.states import HAS_MET, MeetingState
from signpost.errors import ErrorDetail

_LETTERS_ALONE = re.compile(r"\W+")


def write_minutes(*, meeting: Meeting, text: str, by: Person) -> Minutes:
    """The draft of a meeting's minutes, for officers until it is published; written again, it replaces the draft, and its
    history keeps both."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals(meeting=meeting, text=text, by=by))
        minutes = latest(meeting) or Minutes(meeting=meeting, is_unpublished=True)
        minutes.text, minutes.written_at = text, timezone.now()
        return chain.save_with_entry(minutes, action="minutes.written", by=by)


def refusals(*, meeting: Meeting, by: Person, text: str | None = None) -> list[str]:
    """Why the draft is not written."""
    reasons = _lacks(meeting, by)
    if meeting.state not in {*HAS_MET, MeetingState.INQUORATE}:
        reasons.append(ErrorDetail("Mark the meeting as held before writing the minutes.", code="meeting_not_held"))
    if text is not None and not text.strip():
        reasons.append(
            ErrorDetail(
                "The minutes are empty. Start from the generated draft, or write your own.", code="text_required"
            )
        )
    written = latest(meeting)
    if written and written.state != Minutes.State.DRAFT:
        reasons.append(
            ErrorDetail("The minutes have been confirmed. Record a correction instead.", code="minutes_confirmed")
        )
    return reasons + _gives_away(meeting, text or "")


def publish_minutes(*, minutes: Minutes, by: Person) -> Minutes:
    """Everyone reads the draft from now on, as it is and as it is written again."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(refusals_to_publish(minutes=minutes, by=by))
        minutes.is_unpublished = False
        return chain.save_with_entry(minutes, action="minutes.published", by=by)


def refusals_to_publish(*, minutes: Minutes, by: Person) -> list[str]:
    """Why the draft is not published."""
    reasons = _lacks(minutes.meeting, by)
    if not minutes.is_unpublished:
        reasons.append(ErrorDetail("These minutes have already been published.", code="minutes_already_published"))
    return reasons + _written_before_it_was_private(minutes)


def sign_minutes(*, minutes: Minutes, signed: KeptFile, by: Person) -> Minutes:
    """The signed minutes as a file, beside the text they were made from."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(refusals_to_sign(minutes=minutes, signed=signed, by=by))
        minutes.signed = signed
        return chain.save_with_entry(minutes, action="minutes.signed", by=by)


def refusals_to_sign(*, minutes: Minutes, by: Person, signed: KeptFile | None = None) -> list[str]:
    """Why the file is not kept as the signed minutes. What was signed is never replaced: a correction has
    a version, and a file, of its own."""
    reasons = _lacks(minutes.meeting, by) + _replaced(minutes)
    if minutes.signed_id:
        reasons.append(
            ErrorDetail(
                "The signed minutes have already been uploaded. If they are wrong, record a correction.",
                code="signed_minutes_exist",
            )
        )
    return reasons + _not_whole(signed)


def confirm_minutes(
    *, minutes: Minutes, at_meeting: Meeting, by: Person, correction: str = "", signed: KeptFile | None = None
) -> Minutes:
    """A later meeting confirmed the minutes as a true record, with a `correction` or without one."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(refusals_to_confirm(minutes=minutes, at_meeting=at_meeting, signed=signed, by=by))
        minutes.state, minutes.is_unpublished = Minutes.State.CONFIRMED, False
        minutes.confirmed_at_meeting, minutes.correction = at_meeting, correction
        minutes.signed = signed or minutes.signed
        return chain.save_with_entry(minutes, action="minutes.confirmed", by=by, why=correction)


def refusals_to_confirm(
    *, minutes: Minutes, by: Person, at_meeting: Meeting | None = None, signed: KeptFile | None = None
) -> list[str]:
    """Why the minutes are not confirmed."""
    reasons = _lacks(minutes.meeting, by)
    if minutes.state != Minutes.State.DRAFT:
        reasons.append(
            ErrorDetail(
                "The minutes have already been confirmed. Record a correction instead.", code="minutes_confirmed"
            )
        )
    if signed and minutes.signed_id:
        reasons.append(ErrorDetail("The signed minutes have already been uploaded.", code="signed_minutes_exist"))
    reasons += _written_before_it_was_private(minutes)
    return reasons + _not_at(minutes.meeting, at_meeting) + _not_whole(signed)


def correct_minutes(
    *,
    minutes: Minutes,
    text: str,
    correction: str,
    at_meeting: Meeting,
    by: Person,
    signed: KeptFile | None = None,
) -> Minutes:
    """Another version, as a later meeting corrected it; the version before stays as it was confirmed."""
    with chain.write_transaction():
        minutes = Minutes.objects.select_for_update().get(pk=minutes.pk)
        raise_if_errors(
            refusals_to_correct(
                minutes=minutes, text=text, correction=correction, at_meeting=at_meeting, signed=signed, by=by
            )
        )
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


def refusals_to_correct(
    *,
    minutes: Minutes,
    by: Person,
    text: str | None = None,
    correction: str | None = None,
    at_meeting: Meeting | None = None,
    signed: KeptFile | None = None,
) -> list[str]:
    """Why the minutes are not corrected."""
    reasons = _lacks(minutes.meeting, by) + _replaced(minutes)
    if minutes.state == Minutes.State.DRAFT:
        reasons.append(
            ErrorDetail(
                "Only confirmed minutes can be corrected. These are still a draft, so edit them instead.",
                code="minutes_not_confirmed",
            )
        )
    has_another_file = signed is not None and (minutes.signed is None or signed.sha256 != minutes.signed.sha256)
    if text is not None and text.strip() == minutes.text.strip() and not has_another_file:
        reasons.append(
            ErrorDetail(
                "The text has not changed. Make the correction, or upload the correct signed minutes.",
                code="minutes_unchanged",
            )
        )
    if correction is not None and not correction.strip():
        reasons.append(ErrorDetail("Enter a description of the correction.", code="correction_required"))
    reasons += _gives_away(minutes.meeting, text or "")
    return reasons + _not_at(minutes.meeting, at_meeting) + _not_whole(signed)


def file_official_record(*, meeting: Meeting, by: Person, address: str = "", signed: KeptFile | None = None) -> Meeting:
    """Where the official record of the meeting is, and its signed minutes: for a body that keeps it elsewhere."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(refusals_to_file_record(meeting=meeting, by=by, address=address, signed=signed))
        if address != meeting.official_record_url:
            meeting.official_record_url = address
            chain.save_with_entry(meeting, action="meeting.filed_elsewhere", by=by)
        if signed:
            minutes = latest(meeting) or Minutes(meeting=meeting, written_at=timezone.now())
            minutes.signed, minutes.state = signed, Minutes.State.CONFIRMED
            chain.save_with_entry(minutes, action="minutes.signed", by=by)
        return meeting


def refusals_to_file_record(
    *, meeting: Meeting, by: Person, address: str | None = None, signed: KeptFile | None = None
) -> list[str]:
    """Why nothing is said of an official record elsewhere."""
    reasons = _lacks(meeting, by)
    if meeting.body.official_record != Body.OfficialRecord.ELSEWHERE:
        reasons.append(
            ErrorDetail(
                f"The official record of the {meeting.body} is held on this site.", code="official_record_held_here"
            )
        )
    if address is not None and not address and signed is None:
        reasons.append(
            ErrorDetail(
                "Enter the URL of the official record, or upload the signed minutes.", code="official_record_required"
            )
        )
    if address and not address.startswith("https://"):
        reasons.append(ErrorDetail("The URL must start with https://.", code="url_not_https"))
    written = latest(meeting) if signed else None
    if written and written.signed_id:
        reasons.append(
            ErrorDetail(
                "The signed minutes have already been uploaded. If they are wrong, record a correction.",
                code="signed_minutes_exist",
            )
        )
    return reasons + (_written_before_it_was_private(written) if written else []) + _not_whole(signed)


def behind(minutes: Minutes) -> str:
    """What was recorded of the meeting since its draft was written, which may say otherwise; empty for nothing."""
    if minutes.state != Minutes.State.DRAFT or not minutes.text:
        return ""
    found = []
    if items := _items(_decided_since(minutes)):
        found.append(f"the decision on {items} was recorded")
    if private := closed_since(minutes):
        found.append(private)
    if Attendance.history.filter(meeting=minutes.meeting_id, history_date__gt=minutes.written_at).exists():
        found.append("attendance was last updated")
    if Interest.history.filter(agenda_item__meeting=minutes.meeting_id, history_date__gt=minutes.written_at).exists():
        found.append("the last declaration of interest was recorded")
    return f"Update the minutes, which were written before {' and before '.join(found)}" if found else ""


def closed_since(minutes: Minutes) -> str:
    """“item 4 was taken in private”: what was closed only after the minutes were written, so that they say all of it; empty
    for nothing."""
    said = visibility.minutes_revealing_private_items().filter(id=minutes.pk, written_at=minutes.written_at)
    numbers = sorted(set(said.values_list("meeting__items__number", flat=True)))
    return f"{_numbered(numbers)} {'were' if len(numbers) > 1 else 'was'} taken in private" if numbers else ""


def _written_before_it_was_private(minutes: Minutes) -> list[str]:
    """Why these words are neither published nor confirmed: from then on everyone reads them as they are."""
    private = closed_since(minutes)
    return (
        [
            ErrorDetail(
                f"These minutes were written before {private}. Minutes are public, so update them first.",
                code="minutes_predate_private_session",
            )
        ]
        if private
        else []
    )


def _gives_away(meeting: Meeting, text: str) -> list[str]:
    """What a text that everyone reads says of items that were taken in private: their titles, and what was resolved."""
    bare = _bare(text)
    found: list[str] = []
    for item in meeting.agenda.filter(access__in=CLOSED).order_by("number"):
        # What the public title says as well gives nothing away.
        private = [] if _bare(item.title) in _bare(item.public_title) else [f"{item.number}{item.title}"]
        private += [each.wording for each in item.decisions.standing() if not is_stock(each.wording.casefold())]
        if any(words and words in bare and not _is_told(meeting, words) for words in map(_bare, private)):
            found.append(
                ErrorDetail(
                    f"Item {item.number} was taken in private and the minutes are public. Use only its public title and "
                    "the public part of the resolution.",
                    code="minutes_disclose_exempt_item",
                )
            )
    return found


def _is_told(meeting: Meeting, words: str) -> bool:
    """Whether the record tells everyone the same of that item or another: most resolutions of a meeting read alike."""
    return any(words in _bare(told) for item in meeting.agenda for told in _told(item))


def _told(item: AgendaItem) -> Iterator[str]:
    """What everyone reads of what was resolved on an item."""
    if exempt_information.is_private(item):
        yield from (item.exclusion_resolution, item.public_summary)
    for decision in item.decisions.standing():
        yield decision.public_wording if exempt_information.is_private_decision(decision) else decision.wording


def missing(minutes: Minutes) -> str:
    """What confirmed minutes do not say, since it was recorded only after them; empty for nothing."""
    if minutes.state != Minutes.State.CONFIRMED or not minutes.text:
        return ""
    items = _items(each for each in _decided_since(minutes) if not _says(minutes.text, each))
    return f"Correct the minutes, which do not include the resolution on {items}" if items else ""


def _decided_since(minutes: Minutes) -> DecisionQuerySet:
    """What was recorded of the meeting after its minutes were written."""
    since = Decision.objects.standing().filter(recorded_at__gt=minutes.written_at)
    return since.filter(agenda_item__meeting=minutes.meeting_id).select_related("agenda_item")


def _items(decisions: Iterable[Decision]) -> str:
    """“items 2, 5”: what they were about; empty for none."""
    numbers = sorted({each.agenda_item.number for each in decisions if each.agenda_item})
    return _numbered(numbers) if numbers else ""


def _numbered(numbers: list[int]) -> str:
    return f"item{'s' if len(numbers) > 1 else ''} {', '.join(map(str, numbers))}"


def _says(text: str, decision: Decision) -> bool:
    """Whether the words stand there, however they are set. Of what was decided in private those are the public ones."""
    bare = _bare(text)
    return any(words and words in bare for words in map(_bare, (decision.wording, decision.public_wording)))


def _bare(text: str) -> str:
    return _LETTERS_ALONE.sub("", text)


def latest(meeting: Meeting) -> Minutes | None:
    """The minutes as they stand."""
    return meeting.minutes.order_by("-version").first()


def _lacks(meeting: Meeting, by: Person) -> list[str]:
    return permissions.lacks(by, post=Post.CLERK, body=meeting.body, on=timezone.localdate())


def _replaced(minutes: Minutes) -> list[str]:
    if minutes.state == Minutes.State.CORRECTED:
        return [
            ErrorDetail("These minutes have since been corrected. Open the current version.", code="minutes_superseded")
        ]
    return []


def _not_at(meeting: Meeting, at_meeting: Meeting | None) -> list[str]:
    """A body confirms and corrects its minutes at a later meeting of its own (schedule 12, paragraph 41 of
    the Local Government Act 1972: the next or another suitable meeting)."""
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


def _not_whole(signed: KeptFile | None) -> list[str]:
    if signed and not file_actions.is_intact(signed):
        return [
            ErrorDetail(f"The file {signed.name} is missing or has been altered. Upload it again.", code="file_damaged")
        ]
    return []

"""Send a draft to a body that keeps its own record, and keep track of that body's meetings.

Such a meeting has a date and only the partnership's items, until it is imported from Modern.gov.
"""

from datetime import date, datetime, time, timedelta

from django.db.models import Max
from django.utils import timezone

from governance.coproduction.comments import take_tally
from governance.core import permissions
from governance.core.ledger import chain, corrections
from governance.core.ledger.actors import Actor
from governance.documents import workflow
from governance.evidence.changes import take_evidence
from governance.exceptions import raise_if_errors
from governance.meetings.actions import agenda
from governance.meetings.actions.base import validate_item_recorder
from governance.meetings.minutes.actions import minutes
from governance.models import (
    CLOSED,
    OPEN_STATES,
    AgendaItem,
    Body,
    Decision,
    Edition,
    KeptFile,
    LegalKind,
    Meeting,
    Person,
    Post,
    Submission,
)
from governance.rules import exempt_information
from governance.signals import record_changed
from governance.states import ON_AN_AGENDA, ItemState, MeetingState, SubmissionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# A date further from today than this is assumed to have a mistyped year.
MAX_DISTANCE = timedelta(days=2 * 365)
NOT_WAITING = ErrorDetail("This draft is not waiting for a board that keeps its own record.", code="not_waiting")


def send_to_board(*, edition: Edition, meeting_on: date, by: Person) -> AgendaItem:
    """Record that the submitted version goes to the body's meeting on this date."""
    with chain.write_transaction():
        raise_if_errors(validate_send(edition=edition, by=by))
        submission = Submission.objects.get(passage__edition=edition, state__in=OPEN_STATES)
        raise_if_errors(validate_meeting_date(meeting_on, submission))
        return list_submission(submission=submission, day=meeting_on, by=by)


def validate_send(*, edition: Edition, by: Person) -> list[str]:
    submission = find_waiting_submission(edition)
    if submission is None or not submission.body.is_recorded_elsewhere:
        return [NOT_WAITING]
    if submission.state != SubmissionState.PROPOSED:
        return [ErrorDetail(f"This draft has already been sent to the {submission.body}.", code="already_sent")]
    return validate_sender(submission, by)


def correct_meeting_date(*, edition: Edition, meeting_on: date, reason: str, by: Person) -> AgendaItem:
    """Change the date for which a draft was sent. Other drafts sent for the same meeting keep theirs."""
    with chain.write_transaction():
        raise_if_errors(validate_date_correction(edition=edition, by=by) + corrections.validate_reason(reason))
        submission = Submission.objects.get(passage__edition=edition, state__in=OPEN_STATES)
        raise_if_errors(validate_meeting_date(meeting_on, submission))
        return list_submission(submission=submission, day=meeting_on, reason=reason, by=by)


def validate_date_correction(*, edition: Edition, by: Person) -> list[str]:
    submission = find_waiting_submission(edition)
    if submission is None or find_sent_item(submission) is None:
        return [NOT_WAITING]
    return validate_sender(submission, by)


def validate_sender(submission: Submission, by: Person) -> list[str]:
    today = timezone.localdate()
    if permissions.holds(by, post=Post.CLERK, body=submission.body, on=today):
        return []
    overseer = submission.passage.edition.document.overseen_by
    return permissions.validate_post(by, post=Post.LEAD_OFFICER, body=overseer, on=today)


def validate_meeting_date(day: date, submission: Submission | None) -> list[str]:
    """Catch a mistyped date: one that is years away, or earlier than the last decision on the draft."""
    if abs(day - timezone.localdate()) > MAX_DISTANCE:
        return [ErrorDetail(f"Check the year: {format_date(day)} is more than 2 years away.", code="date_out_of_range")]
    if submission is None:
        return []
    later = Decision.records.still_valid().filter(
        submission__passage__edition=submission.passage.edition_id,
        kind=Decision.Kind.RESOLUTION,
        current__decided_on__gt=day,
    )
    if last := later.first():
        message = f"Check the date. It cannot be before the decision of the {last.body} on {last.date_text}."
        return [ErrorDetail(message, code="before_earlier_decision")]
    return []


def record_scrutiny_item(*, body: Body, meeting_on: date, title: str, by: Person) -> AgendaItem:
    """Record that a scrutiny board discussed a subject, so that its questions and recommendations can be added."""
    with chain.write_transaction():
        raise_if_errors(validate_scrutiny_item(body=body, by=by))
        meeting = record_past_meeting(body=body, day=meeting_on, by=by)
        return agenda.list_item(meeting=meeting, title=title, by=by)


def validate_scrutiny_item(*, body: Body, by: Person) -> list[str]:
    if not body.is_recorded_elsewhere or not body.terms.filter(legal_kind=LegalKind.SCRUTINY).exists():
        return [ErrorDetail("This is only for a scrutiny board that another team runs.", code="not_external_scrutiny")]
    return validate_item_recorder(body=body, by=by)


def correct_item_title(*, agenda_item: AgendaItem, title: str, reason: str, by: Person) -> AgendaItem:
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_title_correction(agenda_item=item, by=by))
        corrections.apply_values(item, {"title": title})
        return corrections.save_correction(
            item, reason=reason, was_public=not exempt_information.is_private(item), by=by
        )


def validate_title_correction(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    if not agenda_item.meeting.is_external or agenda_item.submission_id or agenda_item.modern_gov_id:
        return [ErrorDetail("This title was not typed in from another team’s record.", code="title_not_entered")]
    return validate_item_recorder(body=agenda_item.meeting.body, by=by)


def record_past_meeting(*, body: Body, day: date, by: Person) -> Meeting:
    if day > timezone.localdate():
        raise_if_errors([ErrorDetail("The date cannot be in the future.", code="date_in_future")])
    raise_if_errors(validate_meeting_date(day, None))
    meeting = get_or_create_meeting(body=body, day=day, by=by)
    mark_reported(meeting=meeting, by=by)
    return meeting


def correct_minutes_link(
    *, meeting: Meeting, address: str, reason: str, by: Person, signed: KeptFile | None = None
) -> Meeting:
    """Change or remove the link to the body's minutes, or replace the copy of them."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_minutes_link(meeting=meeting, by=by))
        raise_if_errors(minutes.validate_official_record(meeting=meeting, address=address or None, by=by))
        if address != meeting.official_record_url:
            was_public = bool(meeting.official_record_url)
            meeting.official_record_url = address
            corrections.save_correction(meeting, reason=reason, was_public=was_public, by=by)
        copy = minutes.latest(meeting)
        if signed and copy:
            copy.signed = signed
            corrections.save_correction(copy, reason=reason, was_public=False, by=by)
        elif signed:
            minutes.file_official_record(meeting=meeting, address=address, signed=signed, by=by)
        return meeting


def validate_minutes_link(*, meeting: Meeting, by: Person) -> list[str]:
    if not meeting.is_external:
        return [ErrorDetail("This meeting is run in Signpost.", code="record_kept_here")]
    return minutes.validate_official_record(meeting=meeting, by=by)


def find_waiting_submission(edition: Edition) -> Submission | None:
    """Return the edition's open submission, if its decision will come from the body's own record."""
    submissions = Submission.objects.filter(passage__edition=edition, state__in=OPEN_STATES)
    submission = submissions.select_related("body", "passage__edition").first()
    if submission and is_waiting(submission):
        return submission
    return None


def is_waiting(submission: Submission) -> bool:
    if submission.state == SubmissionState.PROPOSED:
        return submission.body.is_recorded_elsewhere
    return find_sent_item(submission) is not None


def find_sent_item(submission: Submission) -> AgendaItem | None:
    """Return the submission's undecided item, unless that is at a meeting run in Signpost."""
    if submission.state not in ON_AN_AGENDA or not submission.body.has_minutes_elsewhere:
        return None
    item = submission.agenda_items.listed().filter(decisions=None).select_related("meeting__body").order_by("pk").last()
    return item if item and is_run_elsewhere(item.meeting) else None


def is_run_elsewhere(meeting: Meeting) -> bool:
    return meeting.body.has_minutes_elsewhere and (meeting.is_external or meeting.state == MeetingState.REPORTED)


def find_meeting(body: Body, day: date) -> Meeting | None:
    states = (MeetingState.SCHEDULED, MeetingState.REPORTED)
    return body.meetings.filter(starts_at__date=day, state__in=states, date_stated="").first()


def get_or_create_meeting(*, body: Body, day: date, by: Actor) -> Meeting:
    if meeting := find_meeting(body, day):
        return meeting
    return chain.save_with_entry(Meeting(body=body, starts_at=_start_of(day)), action="meeting.noted", by=by)


def mark_reported(*, meeting: Meeting, by: Actor) -> None:
    if meeting.state != MeetingState.REPORTED:
        meeting.state = MeetingState.REPORTED
        chain.save_with_entry(meeting, action="meeting.held", by=by)


def build_item(meeting: Meeting, title: str) -> AgendaItem:
    last = meeting.agenda.aggregate(last=Max("number"))["last"] or 0
    return AgendaItem(meeting=meeting, number=last + 1, title=title)


def list_submission(*, submission: Submission, day: date, by: Actor, reason: str = "") -> AgendaItem:
    """Return the submission's item at the body's meeting on `day`. Moving it from another day needs a `reason`."""
    sent = find_sent_item(submission)
    if sent and timezone.localdate(sent.meeting.starts_at) == day:
        return sent
    if sent and _is_only_business(sent) and find_meeting(submission.body, day) is None:
        sent.meeting.starts_at = _start_of(day)
        corrections.save_correction(sent.meeting, reason=reason, was_public=True, by=by)
        record_changed.send(sender=Edition, pk=submission.passage.edition_id)
        return sent
    meeting = get_or_create_meeting(body=submission.body, day=day, by=by)
    item = build_item(meeting, submission.passage.edition.title)
    return link_item(item=item, submission=submission, reason=reason, by=by)


def link_item(*, item: AgendaItem, submission: Submission, reason: str, by: Actor) -> AgendaItem:
    """Make `item` the one at which the submission is decided, in place of any that it was sent for."""
    sent = find_sent_item(submission)
    item.submission = submission
    item.recommendation = submission.recommendation
    item.comment_tally = take_tally(submission.passage.edition)
    item.evidence_shown = take_evidence(submission)
    if submission.access in CLOSED:
        for name, value in exempt_information.privacy_fields(submission).items():
            setattr(item, name, value)
    chain.save_with_entry(item, action="item.listed", by=by)
    if sent:
        unlist_item(item=sent, reason=reason, by=by)
    submission.state = SubmissionState.SCHEDULED
    chain.save_with_entry(submission, action="submission.sent", by=by, why=reason)
    workflow.sync_workflow(submission.passage.edition)
    record_changed.send(sender=Edition, pk=submission.passage.edition_id)
    return item


def unlist_item(*, item: AgendaItem, reason: str, by: Actor) -> None:
    """Take a draft off a meeting. An imported item stays, because it is part of the body's own agenda."""
    if item.modern_gov_id:
        item.submission = None
        item.recommendation = ""
        chain.save_with_entry(item, action="item.amended", by=by, why=reason)
        return
    if _is_only_business(item):
        item.meeting.state = MeetingState.DISCARDED
        chain.save_with_entry(item.meeting, action="meeting.discarded", by=by, why=reason)
    item.state = ItemState.TAKEN_OFF
    chain.save_with_entry(item, action="item.taken_off", by=by, why=reason)


def _is_only_business(item: AgendaItem) -> bool:
    """Return whether the meeting is known here only because of this item."""
    meeting = item.meeting
    if meeting.modern_gov_id or meeting.state != MeetingState.SCHEDULED:
        return False
    return not meeting.agenda.exclude(pk=item.pk).exists()


def _start_of(day: date) -> datetime:
    return timezone.make_aware(datetime.combine(day, time.min))

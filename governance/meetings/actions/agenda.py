"""Add, amend, reorder and remove agenda items. Only the body's clerk can do this."""

from collections.abc import Iterable

from django.db.models import Max, QuerySet
from django.utils import timezone

from governance.core import emails
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.documents import workflow
from governance.exceptions import raise_if_errors, validate_reason
from governance.meetings import papers as meeting_papers
from governance.meetings.actions import papers
from governance.meetings.actions.base import release_submission, validate_item_recorder
from governance.meetings.minutes import previous_minutes
from governance.models import (
    CLOSED,
    Access,
    AgendaItem,
    Condition,
    Decision,
    Edition,
    LegalKind,
    Meeting,
    Minutes,
    Person,
    Submission,
    WorkItem,
)
from governance.rules import agenda as agenda_rules
from governance.rules import exempt_information, terms_of_reference
from governance.states import (
    HAS_MET,
    ON_AN_AGENDA,
    ItemState,
    MeetingState,
    SubmissionState,
)
from signpost.errors import ErrorDetail


def list_item(
    *,
    meeting: Meeting,
    by: Person,
    title: str = "",
    submission: Submission | None = None,
    recommendation: str = "",
    access: Access = Access.OPEN,
    purpose: AgendaItem.Purpose | None = None,
    presented_by: str = "",
    number: int | None = None,
    urgent_reason: str = "",
    edition: Edition | None = None,
    came_from: AgendaItem | None = None,
    condition: Condition | None = None,
) -> AgendaItem:
    """Add an item to the agenda, at the end unless `number` is given. A submission's text becomes its paper.

    Without a `purpose`, the title and the type of body determine it. A standing item goes before
    the other business until the agenda is published. An item titled as the minutes is linked to the last meeting.

    `urgent_reason` is the chair's reason for adding it without notice after the papers are published. `edition`
    links an edition that is discussed but not decided on. The item inherits the privacy of its submission or of
    `came_from`, even if `access` is open. `condition` is the one that the item signs off.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        if submission:
            submission = Submission.objects.select_for_update().get(pk=submission.pk)
        day = timezone.localdate(meeting.starts_at)
        private = exempt_information.privacy_fields(submission) if submission else {}
        if came_from and exempt_information.is_private(came_from):
            private = exempt_information.privacy_fields_for(meeting.body, came_from, on=day)
        access = access if access in CLOSED else Access(private.get("access", Access.OPEN))
        title = title or (submission.passage.edition.title if submission else "")
        if submission is None or access != submission.access:
            raise_if_errors(exempt_information.validate_access(meeting.body, access, on=day))
        raise_if_errors(
            validate_new_item(
                meeting=meeting, by=by, title=title, submission=submission, number=number, urgent_reason=urgent_reason
            )
        )
        if purpose is None:
            purpose = AgendaItem.Purpose.DECIDE if submission else get_default_purpose(meeting, title)
        item = AgendaItem(
            meeting=meeting,
            number=number or (meeting.agenda.aggregate(last=Max("number"))["last"] or 0) + 1,
            title=title,
            recommendation=recommendation or (submission.recommendation if submission else ""),
            purpose=purpose,
            presented_by=presented_by,
            submission=submission,
            edition=edition,
            condition=condition,
            minutes_of=_default_minutes(meeting, title, came_from),
            urgent_reason=urgent_reason,
            **private | {"access": access},
        )
        if purpose == AgendaItem.Purpose.STANDING and number is None and (position := _find_standing_position(item)):
            _renumber(_items_between(item, position).order_by("-number"), 1, by=by)
            item.number = position
        chain.save_with_entry(item, action="item.listed", by=by)
        if submission:
            submission.state = SubmissionState.SCHEDULED
            if access in CLOSED:
                submission.access = access
            chain.save_with_entry(submission, action="submission.scheduled", by=by)
            if submission.pin:
                papers.attach_paper(agenda_item=item, pin=submission.pin, by=by)
            # With `came_from`, the caller carries the clerk's papers from that item.
            papers.carry_appendices(onto=item, by=by, with_clerks_papers=came_from is None)
            workflow.sync_workflow(submission.passage.edition)
        return item


def validate_new_item(
    *,
    meeting: Meeting,
    by: Person,
    title: str | None = None,
    submission: Submission | None = None,
    number: int | None = None,
    urgent_reason: str | None = None,
) -> list[str]:
    """Validate a new item. An `urgent_reason` of None skips the check for one."""
    errors = validate_item_recorder(body=meeting.body, by=by)
    errors += _validate_agenda_open(meeting, urgent_reason)
    if title is not None and not title.strip():
        errors.append(ErrorDetail("Enter a title for the item.", code="title_required"))
    if title and number is None and submission is None and (existing := meeting.agenda.filter(title=title).first()):
        errors.append(
            ErrorDetail(
                f"“{title}” is already on this agenda as item {existing.number}. If this is a separate item, give it a "
                "different title.",
                code="duplicate_item_title",
            )
        )
    if number is not None and (existing := meeting.agenda.filter(number=number).first()):
        errors.append(
            ErrorDetail(
                f"Item {number} is already used for “{existing.title}”. Choose a different number.",
                code="item_number_taken",
            )
        )
    if submission and submission.body_id != meeting.body_id:
        errors.append(
            ErrorDetail(
                f"This was submitted to the {submission.body}, not the {meeting.body}.", code="submitted_to_other_body"
            )
        )
    if submission and Decision.records.unconfirmed().filter(submission=submission).exists():
        errors.append(
            ErrorDetail(
                "The last decision on this submission has not been confirmed. If it was deferred, add it to the "
                "agenda once the decision is confirmed.",
                code="decision_unconfirmed",
            )
        )
    elif submission and submission.state != SubmissionState.PROPOSED:
        errors.append(
            ErrorDetail(
                "This submission cannot be added to an agenda because its status is "
                f"“{submission.get_state_display()}”.",
                code="submission_not_waiting",
            )
        )
    if submission and meeting.state == MeetingState.REPORTED:
        errors.append(
            ErrorDetail("A submission cannot be added to a historic meeting record.", code="historic_meeting")
        )
    return errors


def amend_item(
    *,
    agenda_item: AgendaItem,
    title: str,
    by: Person,
    recommendation: str = "",
    purpose: AgendaItem.Purpose = AgendaItem.Purpose.DECIDE,
    presented_by: str = "",
    number: int | None = None,
) -> AgendaItem:
    """Edit an item on an unpublished agenda. Changing `number` renumbers the other items."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_item_amendment(agenda_item=item, by=by, title=title, number=number))
        becomes_standing = purpose != item.purpose and purpose == AgendaItem.Purpose.STANDING
        if becomes_standing and number in {None, item.number}:
            number = _find_standing_position(item)
        if number and number != item.number:
            _move_to(item, number, by=by)
        item.title = title
        item.recommendation = recommendation
        item.purpose = purpose
        item.presented_by = presented_by
        return chain.save_with_entry(item, action="item.amended", by=by)


def _move_to(item: AgendaItem, number: int, *, by: Person) -> None:
    """Shift the items in between by one. The item is parked at 0 meanwhile, because numbers must be unique."""
    step = 1 if number > item.number else -1
    between = list(_items_between(item, number).order_by("number" if step > 0 else "-number"))
    item.number = 0
    chain.save_with_entry(item, action="item.renumbered", by=by)
    _renumber(between, -step, by=by)
    item.number = number


def _renumber(items: Iterable[AgendaItem], step: int, *, by: Person) -> None:
    for item in items:
        item.number += step
        chain.save_with_entry(item, action="item.renumbered", by=by)


def get_default_purpose(meeting: Meeting, title: str) -> AgendaItem.Purpose:
    if agenda_rules.is_standing_title(title):
        return AgendaItem.Purpose.STANDING
    terms = terms_of_reference.in_force(meeting.body, timezone.localdate(meeting.starts_at))
    return AgendaItem.Purpose.DISCUSS if terms and terms.legal_kind == LegalKind.SCRUTINY else AgendaItem.Purpose.DECIDE


def _default_minutes(meeting: Meeting, title: str, came_from: AgendaItem | None) -> Meeting | None:
    if came_from and came_from.minutes_of_id:
        return previous_minutes.get_candidates(meeting).filter(pk=came_from.minutes_of_id).first()
    if agenda_rules.is_minutes_title(title):
        return previous_minutes.find_default(meeting)
    return None


def _find_standing_position(item: AgendaItem) -> int | None:
    """Return the number of the first other business above `item`. None if there is none, or the numbers are fixed."""
    meeting = item.meeting
    if meeting.state != MeetingState.SCHEDULED or meeting.modern_gov_id:
        return None
    business = meeting.agenda.filter(number__lt=item.number).exclude(purpose=AgendaItem.Purpose.STANDING)
    return business.order_by("number").values_list("number", flat=True).first()


def _items_between(item: AgendaItem, number: int) -> QuerySet[AgendaItem]:
    """Return the other items from this one's position to `number`. Entered or imported numbers may have gaps."""
    first, last = sorted((item.number, number))
    return item.meeting.agenda.filter(number__gte=first, number__lte=last).exclude(pk=item.pk)


def validate_item_amendment(
    *, agenda_item: AgendaItem, by: Person, title: str | None = None, number: int | None = None
) -> list[str]:
    meeting = agenda_item.meeting
    errors = _validate_item_change(agenda_item, by)
    if not _is_agenda_editable(meeting):
        errors.append(
            ErrorDetail(
                "The agenda has been published and cannot be changed. Record the change in a paper or in the minutes.",
                code="agenda_published",
            )
        )
    if title is not None and not title.strip():
        errors.append(ErrorDetail("Enter a title for the item.", code="title_required"))
    if number is not None and not meeting.agenda.filter(number=number).exists():
        errors.append(
            ErrorDetail(
                f"Enter an item number between 1 and {meeting.agenda.count()}.", code="item_number_out_of_range"
            )
        )
    if number is not None and (decided := _items_between(agenda_item, number).filter(decisions__isnull=False).first()):
        errors.append(
            ErrorDetail(
                f"This move would renumber item {decided.number}, which already has a recorded decision.",
                code="decided_item_renumbered",
            )
        )
    return errors


def remove_item(*, agenda_item: AgendaItem, reason: str, by: Person) -> AgendaItem:
    """Remove an item from an unpublished agenda.

    Later items move up, unless one has a decision, which refers to its number. A submission goes back to awaiting a
    meeting, and a work programme item goes back to the programme.
    """
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_item_removal(agenda_item=item, by=by) + validate_reason(reason))
        item.state = ItemState.TAKEN_OFF
        chain.save_with_entry(item, action="item.taken_off", by=by, why=reason)
        later = item.meeting.agenda.filter(number__gt=item.number).order_by("number")
        if not later.filter(decisions__isnull=False).exists():
            _renumber(later, -1, by=by)
        if work_item := WorkItem.objects.filter(agenda_item=item).first():
            # Keep the link to the agenda item, so that a private item stays private in the programme.
            work_item.meeting = None
            work_item.state = WorkItem.State.DROPPED if item.notes_voided_decision else WorkItem.State.PLANNED
            chain.save_with_entry(work_item, action="work.freed", by=by, why=reason)
        # It may since have been decided, when an adjourned meeting was written up.
        if item.submission and item.submission.state in ON_AN_AGENDA:
            release_submission(submission=item.submission, reason=reason, by=by)
            emails.notify_removed_from_agenda(item.submission)
        return item


def validate_item_removal(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    meeting = agenda_item.meeting
    errors = _validate_item_change(agenda_item, by)
    is_locked = not _is_agenda_editable(meeting)
    if is_locked and meeting.state in {MeetingState.PUBLISHED, *HAS_MET}:
        errors.append(
            ErrorDetail(
                "The agenda has been published, so this item cannot be removed. If it is not considered, record it "
                "as withdrawn at the meeting and give the reason.",
                code="agenda_published",
            )
        )
    elif is_locked:
        errors.append(_build_locked_error(meeting))
    return errors


def _is_agenda_editable(meeting: Meeting) -> bool:
    """Return whether the agenda is unpublished. One entered after its meeting locks when the minutes are confirmed."""
    if meeting.state == MeetingState.HELD and meeting.papers_published_at is None:
        return not meeting.minutes.exclude(state=Minutes.State.DRAFT).exists()
    return meeting.state == MeetingState.SCHEDULED


def _validate_item_change(item: AgendaItem, by: Person) -> list[str]:
    errors = validate_clerk(body=item.meeting.body, by=by) + agenda_rules.validate_on_agenda(item)
    if item.decisions.exists():
        message = f"Item {item.number} cannot be changed because a decision has been recorded on it."
        errors.append(ErrorDetail(message, code="item_decided"))
    return errors


def _build_locked_error(meeting: Meeting) -> str:
    message = f"The agenda cannot be changed because the meeting’s status is “{meeting.get_state_display()}”."
    return ErrorDetail(message, code="agenda_locked")


def _validate_agenda_open(meeting: Meeting, urgent_reason: str | None) -> list[str]:
    """Check that an item can be added.

    Once the papers are published, it needs the full clear days or the chair's reason for urgency (Local Government
    Act 1972, section 100B(4)). This does not apply to a meeting entered afterwards, whose papers were never
    published here.
    """
    has_reason = urgent_reason is None or bool(urgent_reason.strip())
    match meeting.state:
        case MeetingState.PUBLISHED if not has_reason and meeting_papers.is_late(meeting):
            message = (
                "The agenda has been published and there are not enough clear days to add an item. Enter the "
                "chair’s reason for urgency, or add it to the next meeting."
            )
            return [ErrorDetail(message, code="urgent_reason_required")]
        case MeetingState.HELD if not has_reason and meeting.papers_published_at:
            message = (
                "The meeting has been held. Enter the chair’s reason for taking this item without notice, or add "
                "it to the next meeting."
            )
            return [ErrorDetail(message, code="urgent_reason_required_after_meeting")]
        case MeetingState.HELD if meeting.minutes.exclude(state=Minutes.State.DRAFT).exists():
            message = "The agenda cannot be changed because the minutes have been confirmed."
            return [ErrorDetail(message, code="minutes_confirmed")]
        case MeetingState.SCHEDULED | MeetingState.PUBLISHED | MeetingState.HELD | MeetingState.REPORTED:
            return []
    return [_build_locked_error(meeting)]

"""Carry a meeting's unfinished business forward to another meeting."""

from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.core.redaction import actions as redaction_actions
from governance.exceptions import raise_if_errors
from governance.meetings.actions import papers
from governance.meetings.actions.agenda import list_item
from governance.meetings.actions.schedule import schedule_meeting, validate_schedule, validate_start_time
from governance.meetings.details import carry_details
from governance.models import (
    AgendaItem,
    Meeting,
    Person,
)
from governance.states import (
    CALLED_OFF,
    MeetingState,
    SubmissionState,
)
from signpost.errors import ErrorDetail


def carry_forward(*, meeting: Meeting, onto: Meeting, by: Person) -> list[AgendaItem]:
    """Copy a meeting's outstanding items and their papers to another meeting."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        onto = Meeting.objects.select_for_update().get(pk=onto.pk)
        raise_if_errors(validate_carry_forward(meeting=meeting, onto=onto, by=by))
        moved = [_copy_item(item, onto, by=by) for item in outstanding_items(meeting, onto)]
        meeting.continued_as = onto
        chain.save_with_entry(meeting, action="meeting.continued", by=by)
        return moved


def validate_carry_forward(*, meeting: Meeting, by: Person, onto: Meeting | None = None) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state not in {*CALLED_OFF, MeetingState.ADJOURNED}:
        errors.append(
            ErrorDetail(
                f"The items cannot be carried forward because the meeting’s status is “{meeting.get_state_display()}”.",
                code="items_not_movable",
            )
        )
    if meeting.continued_as:
        errors.append(
            ErrorDetail(
                f"The items have already been carried forward to {meeting.continued_as}.", code="items_already_moved"
            )
        )
    if onto is None:
        return errors
    if onto.body_id != meeting.body_id:
        errors.append(
            ErrorDetail(f"These items are for the {meeting.body}, not the {onto.body}.", code="meeting_of_other_body")
        )
    if onto.state != MeetingState.SCHEDULED:
        errors.append(
            ErrorDetail(
                f"That meeting’s status is “{onto.get_state_display()}”. Choose a meeting whose agenda has not been "
                "published.",
                code="target_meeting_not_scheduled",
            )
        )
    return errors


def carry_forward_to_new_meeting(*, meeting: Meeting, starts_at: datetime, by: Person, **details: str) -> Meeting:
    """Schedule a meeting for the outstanding items and return it."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_carry_forward_to_new_meeting(meeting=meeting, starts_at=starts_at, by=by))
        return schedule_continuation(meeting, starts_at, by=by, **details)


def validate_carry_forward_to_new_meeting(
    *, meeting: Meeting, by: Person, starts_at: datetime | None = None
) -> list[str]:
    errors = validate_carry_forward(meeting=meeting, by=by)
    if not outstanding_items(meeting):
        errors.append(ErrorDetail("There are no outstanding items to carry forward.", code="no_outstanding_items"))
    if starts_at is not None:
        # Do not repeat the permission error.
        errors += [
            error for error in validate_schedule(body=meeting.body, starts_at=starts_at, by=by) if error not in errors
        ]
    return errors


def outstanding_items(meeting: Meeting, onto: Meeting | None = None) -> list[AgendaItem]:
    """Return the undecided items of a called-off or adjourned meeting that can be carried forward.

    Excludes submissions that no longer await the body, and titles already on `onto`, such as apologies.
    """
    existing_titles = set(onto.agenda.values_list("title", flat=True)) if onto else set()
    return [
        item
        for item in untaken_items(meeting)
        if not item.notes_voided_decision
        and (
            item.submission.state == SubmissionState.PROPOSED if item.submission else item.title not in existing_titles
        )
    ]


def untaken_items(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Return items with no decision and no recorded time. Times are ignored if the meeting was called off."""
    not_taken = meeting.agenda.filter(decisions__isnull=True)
    if meeting.state not in CALLED_OFF:
        not_taken = not_taken.filter(taken_at__isnull=True)
    return not_taken.select_related("submission", "work_item__decision").order_by("number")


def schedule_continuation(meeting: Meeting, starts_at: datetime, *, by: Person, **details: str) -> Meeting:
    carried: dict[str, Any] = carry_details(meeting, details)
    onto = schedule_meeting(body=meeting.body, starts_at=starts_at, by=by, **carried)
    carry_forward(meeting=meeting, onto=onto, by=by)
    return onto


def _copy_item(item: AgendaItem, onto: Meeting, *, by: Person) -> AgendaItem:
    """Copy an item to another agenda, with its privacy, redactions, papers and work programme link."""
    moved = list_item(
        meeting=onto,
        by=by,
        title=item.title,
        submission=item.submission,
        recommendation=item.recommendation,
        purpose=AgendaItem.Purpose(item.purpose),
        presented_by=item.presented_by,
        edition=item.edition,
        condition=item.condition,
        came_from=item,
    )
    redaction_actions.copy_redactions(came_from=item, onto=moved, by=by)
    papers.carry_papers(item=item, onto=moved, by=by)
    if work_item := getattr(item, "work_item", None):
        work_item.agenda_item = moved
        work_item.meeting = onto
        chain.save_with_entry(work_item, action="work.listed", by=by)
    return moved


def validate_new_date(meeting: Meeting, starts_at: datetime | None) -> list[str]:
    if starts_at is None:
        return []
    if starts_at > max(meeting.starts_at, timezone.now()):
        return validate_start_time(meeting.body, starts_at)
    return [
        ErrorDetail("The new date must be in the future and after the date of this meeting.", code="new_date_too_early")
    ]

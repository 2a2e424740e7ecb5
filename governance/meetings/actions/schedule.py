"""Schedule a meeting, or change its date and details. Only the body's clerk can do this.

`details` are the fields in `governance.models.meeting_fields`, such as `place`.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, timedelta

from django.utils import timezone

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.exceptions import raise_if_errors
from governance.meetings import emails
from governance.meetings.actions import attendance
from governance.meetings.actions.base import run_elsewhere_error
from governance.meetings.details import find_changes, validate_details
from governance.models import (
    Body,
    Meeting,
    Person,
)
from governance.rules import dates
from governance.states import (
    CALLED_OFF,
    TO_COME,
)
from signpost.dates import format_date, format_time
from signpost.errors import ErrorDetail

# Dates outside this range are typos, and a meeting can never be deleted.
EARLIEST_DATE = date(1900, 1, 1)
MAX_TIME_AHEAD = timedelta(days=10 * 365)


def schedule_meeting(
    *, body: Body, starts_at: datetime, by: Person, source: str = "", in_the_past: bool = False, **details: str
) -> Meeting:
    """Schedule a meeting. Pass `in_the_past` to enter one that has already taken place."""
    with chain.write_transaction():
        raise_if_errors(validate_schedule(body=body, starts_at=starts_at, by=by, in_the_past=in_the_past))
        raise_if_errors(validate_details(details))
        meeting = Meeting(body=body, starts_at=starts_at, source=source, **details)
        return chain.save_with_entry(meeting, action="meeting.scheduled", by=by)


def validate_schedule(*, body: Body, starts_at: datetime, by: Person, in_the_past: bool = False) -> list[str]:
    if body.is_recorded_elsewhere:
        return [run_elsewhere_error(body)]
    errors = validate_clerk(body=body, by=by)
    day = timezone.localdate(starts_at)
    if day < timezone.localdate() and not in_the_past:
        errors.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the past. Choose another date, or confirm that "
                "the meeting has already been held.",
                code="date_in_past",
            )
        )
    if in_the_past and starts_at > timezone.now():
        errors.append(
            ErrorDetail(
                f"{format_date(timezone.localdate(starts_at))} is in the future, so the meeting cannot already have "
                "been held.",
                code="held_date_in_future",
            )
        )
    return errors + validate_start_time(body, starts_at)


@contextmanager
def move_meeting(*, meeting: Meeting, starts_at: datetime, by: Person, **details: str) -> Iterator[None]:
    """Set the time and details for the block to save, then send one email to the members of an upcoming meeting."""
    old_start = meeting.starts_at
    changes = find_changes(meeting, details)
    raise_if_errors(validate_details(changes))
    is_upcoming = meeting.state in TO_COME and starts_at > timezone.now()
    if timezone.localdate(starts_at) != timezone.localdate(old_start):
        meeting.date_stated = ""
        if is_upcoming:
            attendance.withdraw_apologies(meeting=meeting, by=by)
    meeting.starts_at = starts_at
    for name, text in changes.items():
        setattr(meeting, name, text)
    yield
    if is_upcoming and (changes or starts_at != old_start):
        emails.notify_meeting_changed(meeting, old_start=old_start, changed=changes)


def validate_start_time(body: Body, starts_at: datetime) -> list[str]:
    day = timezone.localdate(starts_at)
    if not EARLIEST_DATE <= day <= timezone.localdate() + MAX_TIME_AHEAD:
        return [
            ErrorDetail(
                f"Check the year: {format_date(day)} is too far in the past or future for a meeting of the {body}.",
                code="date_out_of_range",
            )
        ]
    if dates.is_skipped(starts_at):
        return [
            ErrorDetail(
                f"The clocks go forward on {format_date(day)}, so there is no {format_time(starts_at)}. Choose a time "
                "before 1am, or 2am or later.",
                code="time_does_not_exist",
            )
        ]
    if body.meetings.filter(starts_at=starts_at).exclude(state__in=CALLED_OFF).exists():
        return [
            ErrorDetail(
                f"The {body} already has a meeting at that time. Open that meeting, or choose another time.",
                code="duplicate_meeting",
            )
        ]
    return []

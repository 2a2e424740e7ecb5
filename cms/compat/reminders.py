"""Adapters for emails that were combined: reminders into the weekly email, and changes to a meeting into one."""

from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Model
from django.utils import timezone

from cms.weekly_email.actions import SentEmail, send_weekly_emails
from governance.decisions.selectors import conditions_due
from governance.ledger.actors import Actor, Command
from governance.meetings import work_programme
from governance.meetings.details import find_changes
from governance.meetings.emails import notify_meeting_changed
from governance.models import Condition, Meeting, MeetingAction, PlanAction


@dataclass(frozen=True, slots=True)
class ReminderCounts:
    """The number of actions and conditions that were emailed, and of late ones whose owner cannot be."""

    actions: int
    conditions: int
    without_address: int

    def __str__(self) -> str:
        return (
            f"{self.actions} reminded of an action, {self.conditions} of a condition, "
            f"{self.without_address} without an email address"
        )


def send_reminders(*, by: Actor) -> ReminderCounts:
    sent = send_weekly_emails(by=by, about=(MeetingAction, Condition))
    owners = [action.owner for action in work_programme.overdue(None, timezone.localdate()).filter(asked_of=None)]
    owners += [due.condition.owner for due in conditions_due()]
    without_address = sum(1 for owner in owners if not (owner and owner.contact_email))
    return ReminderCounts(_count_records(sent, MeetingAction), _count_records(sent, Condition), without_address)


def remind_owners(*, by: Actor) -> int:
    return len(send_weekly_emails(by=by, about=(PlanAction,)))


def send_crisis_contact_reminders(*, today: date) -> None:
    send_weekly_emails(by=Command("remind"))


def _count_records(sent: list[SentEmail], model: type[Model]) -> int:
    return len({task.subject for email in sent for task in email.tasks if isinstance(task.subject, model)})


def notify_venue_changed(meeting: Meeting) -> None:
    notify_meeting_changed(meeting, old_start=meeting.starts_at, changed=["place"])


def notify_time_changed(meeting: Meeting, *, old_start: datetime, old_place: str) -> None:
    notify_meeting_changed(meeting, old_start=old_start, changed=find_changes(meeting, {"place": old_place}))

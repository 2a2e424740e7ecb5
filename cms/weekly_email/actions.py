"""Send the weekly email, and turn it on or off."""

from collections.abc import Iterable
from datetime import date, timedelta

from django.utils import timezone

from cms.models import WeeklyEmailPreference
from cms.weekly_email import presenters, selectors
from cms.weekly_email.selectors import Recipient
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.decisions.actions import reminders
from governance.models import Condition, MeetingAction, Person, PlanAction
from governance.plan.actions import progress
from governance.rules.dates import WorkingDays
from localoffer.schedules.school_calendar import load_bank_holidays
from signpost.home.tasks import TaskRow
from signpost.mail import send_notification

INTERVAL = timedelta(days=7)


def send_weekly_emails(*, by: Actor) -> list[Recipient]:
    """On a working day, email and return everyone who has something due and has had no weekly email for 7 days."""
    today = timezone.localdate()
    if not _is_working_day(today):
        return []
    sent = []
    for recipient in selectors.iter_recipients(today):
        if not _is_ready(recipient, today):
            continue
        tasks = selectors.list_due_tasks(recipient, today)
        if tasks and _send(recipient, tasks, today, by):
            sent.append(recipient)
    return sent


def set_preference(preference: WeeklyEmailPreference, *, is_on: bool) -> None:
    preference.is_on = is_on
    preference.save(update_fields=["is_on"] if preference.pk else None)


def _is_working_day(day: date) -> bool:
    return WorkingDays(closed=load_bank_holidays()).includes(day)


def _is_ready(recipient: Recipient, today: date) -> bool:
    preference = selectors.get_preference(recipient.user, recipient.person)
    is_recent = preference.last_sent_on is not None and today - preference.last_sent_on < INTERVAL
    return preference.is_on and not is_recent


def _send(recipient: Recipient, tasks: list[TaskRow], today: date, by: Actor) -> bool:
    """Return False if another run has sent it meanwhile."""
    sections = presenters.build_sections(tasks, today)
    with chain.write_transaction():
        if not _is_ready(recipient, today):
            return False
        preference = selectors.get_preference(recipient.user, recipient.person)
        preference.last_sent_on = today
        preference.save(update_fields=["last_sent_on"] if preference.pk else None)
        if recipient.person:
            _record_reminders(recipient.person, tasks, by)
        body = presenters.render_body(recipient, sections, preference)
        send_notification(recipient.address, presenters.build_subject(tasks, today), body)
    return True


def _record_reminders(person: Person, tasks: Iterable[TaskRow], by: Actor) -> None:
    """Show the clerk and the audit trail that an owner has been reminded."""
    for task in tasks:
        match task.subject:
            case MeetingAction() | Condition() as owed:
                reminders.record_reminder(owed=owed, person=person, by=by)
            case PlanAction() as action:
                progress.record_reminder(action=action, by=by)

"""Find who gets the weekly email, and which of their tasks are due."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import F, Q
from wagtail import hooks

from cms.accounts.post_holders.selectors import get_leavers, match_left
from cms.models import User, WeeklyEmailPreference
from governance.core.redaction.permissions import OfficerRedactor
from governance.models import Person
from governance.models.hiding.reader import as_officer
from governance.overview.home import own_actions
from governance.plan.admin.owner_views import can_own_actions
from signpost.home.tasks import Group, TaskRow, get_tasks

# Two weeks, so that an email comes about a week before a deadline, or earlier.
NOTICE = timedelta(days=14)
# Each function takes an account, and changes the list of its tasks.
CHANGE_TASKS_HOOK = "construct_weekly_email_tasks"


@dataclass(frozen=True, slots=True)
class Recipient:
    """An account, a person in the governance records, or both."""

    name: str
    address: str
    user: User | None
    person: Person | None


def iter_recipients(today: date) -> Iterator[Recipient]:
    """Yield everyone who has an address, except leavers and people whose account is deactivated."""
    leavers = get_leavers(today, manager_id=0, is_superuser=True)  # all of them, whoever manages them
    accounts = User.objects.filter(is_active=True).exclude(pk__in=leavers.values("pk"))
    for user in accounts.select_related("person").order_by("pk"):
        if person := getattr(user, "person", None):
            yield Recipient(person.name, person.contact_email, user, person)
        else:
            yield Recipient(user.get_full_name(), user.email, user, None)
    for person in Person.objects.filter(~match_left(today, person="pk"), user=None):
        if person.contact_email:
            yield Recipient(person.name, person.contact_email, None, person)


def get_preference(user: User | None, person: Person | None) -> WeeklyEmailPreference:
    """Return the stored preference, or an unsaved default.

    Someone whose account was linked later can have two. One that is off applies, or else the one last used.
    """
    is_theirs = Q()
    if user:
        is_theirs |= Q(user=user)
    if person:
        is_theirs |= Q(person=person)
    stored = WeeklyEmailPreference.objects.filter(is_theirs).order_by("is_on", F("last_sent_on").desc(nulls_last=True))
    default = WeeklyEmailPreference(user=user) if user else WeeklyEmailPreference(person=person)
    return stored.first() or default


def list_due_tasks(recipient: Recipient, today: date) -> list[TaskRow]:
    """Return the home page's tasks except housekeeping, or nothing until one of them is due.

    They include any work that the recipient owns and cannot sign in to.
    """
    user = recipient.user
    tasks = []
    if user and user.has_perm("wagtailadmin.access_admin"):
        with as_officer(OfficerRedactor(user)):
            tasks += get_tasks(user)
    if recipient.person and not (user and can_own_actions(user)):
        tasks += own_actions.get_tasks_without_account(recipient.person)
    tasks = [task for task in tasks if task.get_group(today) != Group.HOUSEKEEPING]
    if user:
        for change_tasks in hooks.get_hooks(CHANGE_TASKS_HOOK):
            change_tasks(user, tasks)
    is_any_due = any(task.due_on is None or task.due_on <= today + NOTICE for task in tasks)
    return tasks if is_any_due else []

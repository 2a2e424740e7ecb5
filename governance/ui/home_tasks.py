"""A governance task on the home page, and the officer whom it is for."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import Model
from django.utils import timezone

from governance.core import permissions
from governance.models import Appointment, Body, Decision, Edition, Person, Post
from governance.states import EditionState
from governance.ui.base import can_view_governance, get_person
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_date
from signpost.home.tasks import Group, TaskRow

# How far ahead a meeting appears in the clerk's tasks, and for how long afterwards it is followed up.
LOOK_AHEAD = timedelta(days=28)
LOOK_BACK = timedelta(days=365)
# A legal deadline becomes urgent this long beforehand, which allows for a weekend.
URGENT_BEFORE = timedelta(days=3)
# A task with no deadline is late once it has waited this long.
LATE_AFTER = timedelta(days=14)


class Officer:
    """A person's posts on one day, which decide the tasks that they get."""

    def __init__(self, person: Person, on: date) -> None:
        self.person = person
        self.on = on
        self._appointments = list(Appointment.objects.on(on).filter(person=person).select_related("body"))
        self.posts = {appointment.post for appointment in self._appointments}
        self.led = self.get_bodies(Post.LEAD_OFFICER)
        self.chaired = self.get_bodies(Post.CHAIR, Post.VICE_CHAIR)
        # A partnership's clerk also acts for the bodies that are left to it.
        self.clerked = list(permissions.get_clerked_bodies(person, on)) if self.get_bodies(Post.CLERK) else []

    def get_bodies(self, *posts: Post) -> list[Body]:
        """Return the bodies at which the person holds any of these posts."""
        bodies = [held.body for held in self._appointments if held.body and held.post in posts]
        return list(dict.fromkeys(bodies))


@dataclass(frozen=True, slots=True)
class Task:
    """Something that a person can do now. `title` is a few words, and `action` is the button's label."""

    # The deadline if `is_deadline`, otherwise the day since which the task has been waiting.
    on: date
    title: str
    action: str
    subject: Model
    # The page on which to do it. The default is its subject's.
    url: str = ""
    # One line that says which record the task is about.
    context: str = ""
    is_deadline: bool = False
    # Only this can make it urgent. If it has a deadline, it is "Due soon" until that is near.
    group: Group | None = None
    # The name of the line that it shares with similar tasks, if their titles differ.
    kind: str = ""
    is_set_up_step: bool = False

    @property
    def sentence(self) -> str:
        return f"{self.title}: {self.context}" if self.context else self.title

    def to_row(self, today: date) -> TaskRow:
        return TaskRow(
            group=self.get_group(today),
            title=self.title,
            context=self.context,
            button=self.action,
            url=self.url or self._get_subject_url(),
            when=self.describe_date(today),
            due_on=self.on if self.is_deadline else None,
            subject=self.subject,
            since=None if self.is_deadline else self.on,
            kind=self.kind,
            is_set_up_step=self.is_set_up_step,
        )

    def _get_subject_url(self) -> str:
        if isinstance(self.subject, Decision) and self.subject.agenda_item:
            return get_detail_url(self.subject.agenda_item)
        return get_detail_url(self.subject)

    def get_group(self, today: date) -> Group:
        is_far_off = self.is_deadline and today < self.on - URGENT_BEFORE
        if self.group == Group.URGENT and is_far_off:
            return Group.DUE_SOON
        if self.group:
            return self.group
        return Group.LATE if self._is_late(today) else Group.DUE_SOON

    def _is_late(self, today: date) -> bool:
        if self.is_deadline:
            return self.on < today
        # Drafting takes months, so only a deadline makes it late.
        is_drafting = isinstance(self.subject, Edition) and self.subject.state == EditionState.DRAFTING
        return not is_drafting and today >= self.on + LATE_AFTER

    def describe_date(self, today: date) -> str:
        """Return the deadline or the start of the wait, or an empty string for a task that has not waited."""
        if not self.is_deadline:
            return f"Waiting since {format_date(self.on)}" if self.on < today else ""
        is_near = abs((self.on - today).days) < 7
        when = _describe_days((self.on - today).days) if is_near else format_date(self.on)
        return f"Was due {when}" if self.on < today else f"Due {when}"


def _describe_days(days: int) -> str:
    """Return a date relative to today, such as "tomorrow" or "3 days ago"."""
    if abs(days) <= 1:
        return {-1: "yesterday", 0: "today", 1: "tomorrow"}[days]
    return f"in {days} days" if days > 0 else f"{-days} days ago"


@dataclass(frozen=True)
class OfficerTasks:
    """Tasks that depend on an officer's posts, in the form that `features.add_tasks()` takes."""

    get_tasks: Callable[[Officer], Iterable[Task]]

    def __call__(self, user: Any) -> list[TaskRow]:
        officer = _get_officer(user)
        if officer is None:
            return []
        return [task.to_row(officer.on) for task in self.list_tasks(officer)]

    def list_tasks(self, officer: Officer) -> list[Task]:
        """Leave out repeats. A clerk who is also the lead officer would otherwise get an overdue condition twice."""
        return list(dict.fromkeys(self.get_tasks(officer)))


def _get_officer(user: Any) -> Officer | None:
    """Every feature asks, so the posts are kept on the user, as Django keeps permissions."""
    person = get_person(user) if can_view_governance(user) else None
    if person is None:
        return None
    today = timezone.localdate()
    if not hasattr(user, "_officer_cache") or user._officer_cache.on != today:
        person.user = user  # whose permissions are already loaded
        user._officer_cache = Officer(person, today)
    officer: Officer = user._officer_cache
    return officer

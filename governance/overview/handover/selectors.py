"""List the posts, seats and work that a person holds."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.bodies.access import match_not_ended
from governance.bodies.actions import base
from governance.core import permissions
from governance.decisions.selectors import open_conditions
from governance.indicators.permissions import validate_editor
from governance.meetings.actions import action_items
from governance.models import Appointment, Condition, Edition, MeetingAction, Membership, Person, PlanAction, Post, Risk
from governance.plan import selectors as plans
from governance.plan.risks.permissions import can_read_risks, validate_risk_officer
from governance.states import EditionState
from signpost.dates import format_date

_DRAFT_STATES = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE)


@dataclass(frozen=True, slots=True)
class Responsibility:
    """Rows of one model that are handed over together. `errors` say why this officer cannot hand them over."""

    key: str
    label: str
    rows: Sequence[Any]
    errors: list[str]
    details: Sequence[str] = ()

    @property
    def gives_access(self) -> bool:
        """A post or a seat lets its holder read a body's exempt papers."""
        return isinstance(self.rows[0], Appointment | Membership)


def list_responsibilities(person: Person, *, by: Person) -> list[Responsibility]:
    return [
        *_list_posts_and_seats(person, by),
        *_list_meeting_actions(person, by),
        *_list_delivery_work(person, by),
        *_list_risks(person, by),
    ]


def list_conditions(person: Person, *, by: Person) -> QuerySet[Condition]:
    """Return the open conditions that name the person, at the bodies that `by` clerks. They are part of a decision."""
    named = open_conditions().filter(Q(owner=person) | Q(discharger=person))
    return named.filter(decision__body__in=permissions.get_clerked_bodies(by))


def _list_posts_and_seats(person: Person, by: Person) -> Iterator[Responsibility]:
    has_not_ended = match_not_ended(timezone.localdate())
    for post in person.appointments.filter(has_not_ended).select_related("body"):
        label = describe_held(post)
        errors = base.validate_can_change(post, by)
        yield Responsibility(f"post-{post.pk}", label, [post], errors, _list_drafts(post))
    for seat in person.memberships.filter(has_not_ended).select_related("body"):
        label = describe_held(seat)
        yield Responsibility(f"seat-{seat.pk}", label, [seat], base.validate_can_change(seat, by))


def describe_held(held: Appointment | Membership) -> str:
    period = _describe_period(held)
    if isinstance(held, Appointment):
        return f"{held.get_post_display()}, {held.body or 'the whole council'}{period}"
    return f"Member ({held.post_title or held.get_seat_display()}), {held.body}{period}"


def _describe_period(held: Appointment | Membership) -> str:
    period = ""
    if held.valid_from > timezone.localdate():
        period += f", from {format_date(held.valid_from)}"
    if held.valid_to:
        period += f", until {format_date(held.valid_to)}"
    return period


def _list_drafts(post: Appointment) -> list[str]:
    """Name the drafts that go with the post. They belong to the body's lead officer, whoever wrote them."""
    if post.post != Post.LEAD_OFFICER:
        return []
    drafts = Edition.objects.filter(document__overseen_by=post.body, state__in=_DRAFT_STATES)
    return [f"Includes the draft “{draft}”" for draft in drafts]


def _list_meeting_actions(person: Person, by: Person) -> Iterator[Responsibility]:
    # Only a body's clerk is told about the actions from its private items.
    is_visible = Q(body__in=permissions.get_clerked_bodies(by)) | Q(pk__in=MeetingAction.objects.public().values("pk"))
    by_body = defaultdict(list)
    for action in person.actions.filter(is_visible, state=MeetingAction.State.OPEN).select_related("body"):
        by_body[action.body].append(action)
    for body, actions in by_body.items():
        errors = action_items.validate_reassignment(body=body, owner=person, by=by)
        details = [action.text for action in actions]
        yield Responsibility(f"actions-{body.pk}", f"Meeting actions, {body}", actions, errors, details)


def _list_delivery_work(person: Person, by: Person) -> Iterator[Responsibility]:
    errors = permissions.validate_partnership_officer(by)
    if actions := _list_plan_actions(person):
        yield Responsibility("plan-actions", "Plan actions", actions, errors, [action.title for action in actions])
    if indicators := list(person.indicators.all()):
        errors = validate_editor(*indicators, by=by)
        yield Responsibility(
            "indicators", "Indicators", indicators, errors, [str(indicator) for indicator in indicators]
        )


def _list_risks(person: Person, by: Person) -> Iterator[Responsibility]:
    """Group the open risks by plan. Owning one lets a person read it, so only that plan's officers can move it."""
    by_plan = defaultdict(list)
    for risk in Risk.objects.filter(owner=person, is_closed=False).select_related("year__edition__document"):
        by_plan[risk.year].append(risk)
    for year, risks in by_plan.items():
        details = [risk.description for risk in risks] if can_read_risks(by, year) else []
        errors = validate_risk_officer(year=year, by=by)
        label = f"Risks, {year.label}"  # it is emailed, and a draft's title is not public
        yield Responsibility(f"risks-{year.pk}", label, risks, errors, details)


def _list_plan_actions(person: Person) -> list[PlanAction]:
    """Return one version of each unfinished action, in approved plans and in those still to come."""
    to_come = plans.actions().filter(
        owner=person, priority__year__edition__state__in=(*_DRAFT_STATES, EditionState.ADOPTED)
    )
    by_key = {action.key: action for action in to_come}
    for progress in plans.actions_owned_by(person):
        if progress.is_complete:
            by_key.pop(progress.action.key, None)
        else:
            by_key[progress.action.key] = progress.action
    return list(by_key.values())

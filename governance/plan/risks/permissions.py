"""Permission checks for reading and changing a plan's risks."""

from django.contrib.auth.backends import ModelBackend
from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger.actors import Actor
from governance.core.redaction.permissions import READ_ALL
from governance.models import Appointment, Body, Person, PlanYear, Post, Risk
from governance.plan.rounds.permissions import list_note_boards
from signpost.errors import ErrorDetail


def list_risk_boards(person: Person | None) -> QuerySet[Body]:
    """Return the bodies whose plans' risks the person may read: those that they lead, clerk, chair or sit on today."""
    if person is None:
        return Body.objects.none()
    clerked = Appointment.objects.on(timezone.localdate()).filter(person=person, post=Post.CLERK)
    return Body.objects.filter(Q(pk__in=list_note_boards(person).values("pk")) | Q(pk__in=clerked.values("body")))


def can_read_risks(person: Person | None, plan: PlanYear) -> bool:
    return list_risk_boards(person).filter(pk=plan.edition.document.overseen_by_id).exists()


def can_board_read_risks(body: Body, plan: PlanYear) -> bool:
    """Return whether everyone who gets the body's exempt papers, as a member or an officer, may read the plan's risks.

    Auditors read every exempt paper, so they count. Statutory officers do not: they can already search the risks.
    """
    if plan.edition.document.overseen_by_id != body.pk:
        return False
    today = timezone.localdate()
    post_holders = Appointment.objects.on(today).filter(body=body).values("person")
    acting_clerks = [user_id for user_id, body_id in permissions.get_acting_clerks(today) if body_id == body.pk]
    officers = Person.objects.filter(Q(pk__in=post_holders) | Q(user__in=acting_clerks))
    if not all(can_read_risks(officer, plan) for officer in officers):
        return False
    auditors = ModelBackend().with_perm(READ_ALL, include_superusers=False)
    return all(can_read_risks(Person.objects.filter(user=auditor.pk).first(), plan) for auditor in auditors)


def validate_risk_officer(*, year: PlanYear, by: Actor) -> list[str]:
    if not isinstance(by, Person):
        return []
    body = year.edition.document.overseen_by
    today = timezone.localdate()
    if any(permissions.holds(by, post=post, body=body, on=today) for post in (Post.LEAD_OFFICER, Post.CLERK)):
        return []
    message = f"Only the lead officer or clerk of the {body} can change this plan’s risks."
    return [ErrorDetail(message, code="not_risk_officer")]


def validate_risk_reporter(*, risk: Risk, by: Actor) -> list[str]:
    if risk.is_closed:
        return [ErrorDetail("This risk has been closed, so it needs no update.", code="risk_closed")]
    if by == risk.owner:
        return []
    return validate_risk_officer(year=risk.year, by=by)

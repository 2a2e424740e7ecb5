"""Checks and notices shared by the actions on terms of reference, posts and seats."""

from django.core.exceptions import ValidationError
from django.db.models import Model, Q, QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger.actors import Actor
from governance.core.permissions import validate_clerk
from governance.models import (
    Appointment,
    Basis,
    Body,
    Decision,
    Membership,
    Person,
    Post,
    Terms,
)
from governance.models.bodies import Dated
from governance.models.decisions.decision import DecisionQuerySet
from governance.signals import access_granted
from signpost.errors import ErrorDetail


def validate_register_access(*, by: Actor, body: Body | None = None) -> list[str]:
    """Return errors unless `by` may maintain the body's terms and members.

    Its clerk may, or any clerk while it has none who can sign in. Without `body`, any clerk may. Management commands
    are trusted, because the site administrator runs them.
    """
    if not isinstance(by, Person):
        return []
    today = timezone.localdate()
    if body is not None and permissions.has_clerk(body, today):
        return validate_clerk(body=body, by=by)
    if Appointment.objects.on(today).filter(post=Post.CLERK, person=by).exists():
        return []
    return [
        ErrorDetail(
            "Only a clerk can update the registers. You do not currently hold that appointment.", code="not_clerk"
        )
    ]


def get_maintained_bodies(by: Person) -> QuerySet[Body]:
    """Return the bodies for which a clerk passes `validate_register_access()`, for a list to ask in one query."""
    today = timezone.localdate()
    clerks = Appointment.objects.on(today).filter(post=Post.CLERK, person__user__is_active=True)
    has_clerk = Q(pk__in=clerks.values("body")) | permissions.covered_by_partnership(clerks, today)
    return Body.objects.filter(Q(pk__in=permissions.get_clerked_bodies(by)) | ~has_clerk)


def has_confirmed_decisions(dated: Terms | Appointment | Membership) -> bool:
    """Return whether the body has a confirmed decision dated within this period."""
    return settled_under(dated).exclude(basis=Basis.EXTERNAL).exists()


def settled_under(dated: Terms | Appointment | Membership) -> DecisionQuerySet:
    settled = Decision.records.confirmed_or_imported().exclude(basis=Basis.IMPORTED)
    decided = settled.filter(body=dated.body, current__decided_on__gte=dated.valid_from)
    return decided.filter(current__decided_on__lte=dated.valid_to) if dated.valid_to else decided


def filter_overlapping(rows: QuerySet, dated: Dated) -> QuerySet:
    """Filter `rows` to those whose period overlaps that of `dated`."""
    candidates = rows.filter(Q(valid_to__isnull=True) | Q(valid_to__gte=dated.valid_from))
    return candidates.filter(valid_from__lte=dated.valid_to) if dated.valid_to else candidates


def send_access_granted(held: Appointment | Membership, *, by: Actor) -> None:
    """Send the signal if the holder has an account and the post or seat has not ended."""
    if held.person.user_id and not (held.valid_to and held.valid_to < timezone.localdate()):
        access_granted.send(sender=type(held), held=held, by=by)


def validate_not_self_appointment(*, person: Person, by: Actor) -> list[str]:
    if person != by:
        return []
    return [
        ErrorDetail(
            "You cannot appoint yourself. Ask another clerk to do it. If there is no other clerk, the site "
            "administrator can run “signpost appoint”.",
            code="self_appointment",
        )
    ]


def validate_can_change(dated: Terms | Appointment | Membership, by: Actor) -> list[str]:
    """Check that `by` may change the row. Clerks cannot change council-wide appointments."""
    if dated.body is None and isinstance(by, Person):
        return [
            ErrorDetail(
                "Council-wide appointments are made and ended by a superuser, in Settings > Advanced > Statutory officers.",
                code="council_wide_post",
            )
        ]
    return validate_register_access(by=by, body=dated.body)


def model_errors(row: Model) -> list[str]:
    """Return the errors from `full_clean()`, keeping their codes."""
    try:
        row.full_clean()
    except ValidationError as invalid:
        errors = [error for field_errors in invalid.error_dict.values() for error in field_errors]
        return [ErrorDetail(message, code=error.code or "invalid") for error in errors for message in error.messages]
    return []

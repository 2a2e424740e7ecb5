"""Suspend a listing or lift a suspension. The public sees that it is unavailable, never the reason."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.utils import timezone

from localoffer.exceptions import ActionError
from localoffer.models import Service, Suspension
from signpost import settable_clock


@transaction.atomic
def suspend(*, service: Service, reason: str, by: AbstractBaseUser) -> Suspension:
    """Hide `service` from the public and queue it for reindexing. Raises ActionError.

    `reason` is private: it is stored on the Suspension, never in the listing's history.
    """
    locked = _lock(service)
    if locked.suspended_on:
        raise ActionError(
            "This listing is already suspended. Your reason has not been saved.", code="already_suspended"
        )
    if not reason.strip():
        raise ActionError("Enter a reason. Only staff who can suspend listings can read it.", code="reason_required")
    suspension = Suspension.objects.create(service=locked, reason=reason.strip(), suspended_by=by.pk)
    locked.suspended_on = settable_clock.today()
    locked.save_as(by, "Suspended")
    return suspension


@transaction.atomic
def lift(*, service: Service, reason: str, by: AbstractBaseUser) -> None:
    """Lift the suspension. The listing may still be hidden for other reasons. Raises ActionError."""
    locked = _lock(service)
    suspension = locked.suspensions.open().first()
    if suspension is None:
        raise ActionError("This listing is no longer suspended. Your reason has not been saved.", code="not_suspended")
    if not reason.strip():
        raise ActionError(
            "Enter a reason for lifting the suspension. Only staff who can suspend listings can read it.",
            code="reason_required",
        )
    suspension.lifted_at = timezone.now()
    suspension.lifted_by = by.pk
    suspension.lifted_because = reason.strip()
    suspension.save()
    locked.suspended_on = None
    locked.save_as(by, "Suspension lifted")


def _lock(service: Service) -> Service:
    return Service.objects.select_for_update(of=("self",)).get(pk=service.pk)

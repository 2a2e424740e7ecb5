"""Suspending a listing now, and lifting that. Families read that it is not available, never why (users L6)."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.utils import timezone

from localoffer.exceptions import ActionError
from localoffer.models import Service, Suspension
from search.lib import dates


@transaction.atomic
def suspend(*, service: Service, reason: str, by: AbstractBaseUser) -> Suspension:
    """Takes `service` away from the public in one transaction with the note to search. `reason` stays private: it is
    kept beside the listing and never in its history. Raises ActionError."""
    held = _locked(service)
    if held.suspended_on:
        raise ActionError(
            "This listing is already suspended. Your reason has not been saved.", code="already_suspended"
        )
    if not reason.strip():
        raise ActionError("Enter a reason. Only staff who can suspend listings can read it.", code="reason_required")
    suspension = Suspension.objects.create(service=held, reason=reason.strip(), suspended_by=by.pk)
    held.suspended_on = dates.today()
    _keep(held, "Suspended", by)
    return suspension


@transaction.atomic
def lift(*, service: Service, reason: str, by: AbstractBaseUser) -> None:
    """Lets the public see `service` again, if nothing else keeps it from them. Raises ActionError."""
    held = _locked(service)
    open_one = held.suspensions.open().first()
    if open_one is None:
        raise ActionError("This listing is no longer suspended. Your reason has not been saved.", code="not_suspended")
    if not reason.strip():
        raise ActionError(
            "Enter a reason for lifting the suspension. Only staff who can suspend listings can read it.",
            code="reason_required",
        )
    open_one.lifted_at, open_one.lifted_by, open_one.lifted_because = timezone.now(), by.pk, reason.strip()
    open_one.save()
    held.suspended_on = None
    _keep(held, "Suspension lifted", by)


def _locked(service: Service) -> Service:
    return Service.objects.select_for_update(of=("self",)).get(pk=service.pk)


def _keep(service: Service, said: str, by: AbstractBaseUser) -> None:
    service._history_user = by
    service._change_reason = said
    service.save()

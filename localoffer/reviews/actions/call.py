"""Call list actions, for organisations that email did not reach or that did not reply."""

from collections.abc import Iterable

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from wagtail.log_actions import log

from localoffer.exceptions import ActionError
from localoffer.models import CallReason, CheckedBy, GuideOwner, ReviewRequest, Service, Way
from localoffer.reviews.actions.answer import close_if_answered
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.reviews.actions.request import send
from signpost import settable_clock


@transaction.atomic
def record_phone_confirmation(
    *, request: ReviewRequest, role: str, by: AbstractBaseUser, listings: Iterable[Service]
) -> int:
    """Confirm those of `listings` that are still unanswered, and return the count."""
    locked = _lock(request)
    confirmer = Confirmer(CheckedBy.PROVIDER, role, Way.PHONE, recorded_by=by)
    unanswered = list(locked.unanswered().filter(pk__in=[service.pk for service in listings]))
    for service in unanswered:
        confirm(service=service, confirmer=confirmer)
    locked.called_on = settable_clock.today()
    locked.save(update_fields=["called_on"])
    close_if_answered(locked)
    return len(unanswered)


@transaction.atomic
def record_unanswered_call(*, request: ReviewRequest, by: AbstractBaseUser) -> None:
    """Record the attempt, which moves the request to the end of the call list."""
    locked = _lock(request)
    locked.called_on = settable_clock.today()
    locked.save(update_fields=["called_on"])
    log(instance=locked, action="localoffer.review.nobody_answered", user=by)


@transaction.atomic
def record_bounce(*, request: ReviewRequest, by: AbstractBaseUser | None = None) -> None:
    """Stop reminders and put the request on the call list. `by` is None for an automatic bounce."""
    locked = _lock(request)
    if locked.closed_on is None:
        locked.call_reason = CallReason.BOUNCED
        locked.save(update_fields=["call_reason"])
        log(instance=locked, action="localoffer.review.came_back", user=by)


def correct_address(*, request: ReviewRequest, address: str, by: AbstractBaseUser) -> bool:
    """Save a new email address on the organisation, listing or owner and restart the request. Return whether the email was
    sent.
    """
    with transaction.atomic():
        locked = _lock(request)
        party = locked.party
        party.email = address
        if locked.owner:
            _check_address_is_free(locked.owner)
        party._history_user = by
        party.save()
        locked.set_address(address)
        locked.call_reason = ""
        locked.mails_sent = 0
        locked.last_sent_on = None
        locked.save(update_fields=["call_reason", "mails_sent", "last_sent_on"])
        log(instance=locked, action="localoffer.review.mend_address", user=by)
    return send(locked, today=settable_clock.today())


def _check_address_is_free(owner: GuideOwner) -> None:
    if GuideOwner.objects.filter(email__iexact=owner.email).exclude(pk=owner.pk).exists():
        raise ActionError("Another owner has this address. Give them the guides instead.", code="address_in_use")


def _lock(request: ReviewRequest) -> ReviewRequest:
    return ReviewRequest.objects.select_for_update(of=("self",)).get(pk=request.pk)

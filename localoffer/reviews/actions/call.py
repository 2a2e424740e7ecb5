"""The call list: what an officer does with an organisation that mail did not reach or that did not answer."""

from collections.abc import Iterable

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from wagtail.log_actions import log

from localoffer.models import CallReason, CheckedBy, ReviewRequest, Service, Way
from localoffer.reviews.actions.answer import close_if_answered
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.reviews.actions.request import send
from search.lib import dates


@transaction.atomic
def confirmed_by_phone(*, request: ReviewRequest, role: str, by: AbstractBaseUser, listings: Iterable[Service]) -> int:
    """Somebody of the provider, in that role, said on the phone that `listings` are right. Returns how many of them waited
    for that."""
    held = _held(request)
    confirmer = Confirmer(CheckedBy.PROVIDER, role, Way.PHONE, recorded_by=by)
    found = list(held.unanswered().filter(pk__in=[each.pk for each in listings]))
    for each in found:
        confirm(service=each, confirmer=confirmer)
    held.called_on = dates.today()
    held.save(update_fields=["called_on"])
    close_if_answered(held)
    return len(found)


@transaction.atomic
def nobody_answered(*, request: ReviewRequest, by: AbstractBaseUser) -> None:
    """The phone rang and nobody took it: those not rung yet come first now."""
    held = _held(request)
    held.called_on = dates.today()
    held.save(update_fields=["called_on"])
    log(instance=held, action="localoffer.review.nobody_answered", user=by)


@transaction.atomic
def came_back(*, request: ReviewRequest, by: AbstractBaseUser | None = None) -> None:
    """The e-mail came back: no reminder follows, and somebody has to find the right address. `by` is None where our
    own mail program says so."""
    held = _held(request)
    if held.closed_on is None:
        held.call_reason = CallReason.BOUNCED
        held.save(update_fields=["call_reason"])
        log(instance=held, action="localoffer.review.came_back", user=by)


def mend_address(*, request: ReviewRequest, address: str, by: AbstractBaseUser) -> bool:
    """The right address is kept with the organisation (or the listing) and asked afresh; whether the mail left."""
    with transaction.atomic():
        held = _held(request)
        of = held.organization or held.service
        assert of is not None  # the database holds one of the two
        of.email = address
        of._history_user = by
        of.save()
        held.set_address(address)
        held.call_reason, held.mails_sent, held.last_sent_on = "", 0, None
        held.save(update_fields=["call_reason", "mails_sent", "last_sent_on"])
        log(instance=held, action="localoffer.review.mend_address", user=by)
    return send(held, today=dates.today())


def _held(request: ReviewRequest) -> ReviewRequest:
    return ReviewRequest.objects.select_for_update(of=("self",)).get(pk=request.pk)

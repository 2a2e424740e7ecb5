"""Progress in asking providers about the listings that nobody had confirmed."""

from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil
from uuid import UUID

from django.conf import settings
from django.db.models import Exists, OuterRef, Q

from localoffer.listings.freshness import load_rules
from localoffer.models import CallReason, Confirmation, ReviewRequest, ReviewSettings, Service
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.reviews.actions.request import get_daily_quota, get_due_recipients, sending_days
from signpost.dates import format_date

FORTNIGHT = timedelta(days=14)


@dataclass(frozen=True, slots=True)
class FirstChecks:
    """Counts of listings. Those `answered` are among those `asked`."""

    asked: int
    answered: int
    waiting: int
    held: int  # not asked until an editor settles a flag or a change request
    without_address: list[Service]  # including those whose email bounced
    outlook: str  # when those waiting will be asked, as a sentence

    @property
    def total(self) -> int:
        return self.asked + self.waiting + self.held + len(self.without_address)


def get_first_checks(*, today: date) -> FirstChecks:
    running = Service.objects.subject_to_review(today)
    needs_editor = Q(flagged_on__isnull=False) | Q(pk__in=Service.objects.with_pending_change().values("pk"))
    unconfirmed = running.filter(checked_on=None)
    open_requests = ReviewRequest.objects.open()
    unreachable = [request.pk for request in open_requests.exclude(call_reason="") if _lacks_address(request)]
    without_address = _get_keys(unconfirmed.filter(review_requests__in=unreachable))

    emailed = _get_first_emailed(running)
    asked = _get_keys(emailed) - without_address
    answered = asked & _get_keys(emailed.filter(Q(checked_on__isnull=False) | needs_editor))
    held = _get_keys(unconfirmed.filter(needs_editor)) - asked - without_address

    recipients = [party for party in get_due_recipients(load_rules(), today) if party.has_unconfirmed]
    unasked = _get_keys(unconfirmed) - asked - held
    without_address |= unasked & {
        service.pk for party in recipients if not party.has_address for service in party.listings
    }
    waiting = unasked - without_address
    return FirstChecks(
        asked=len(asked),
        answered=len(answered),
        waiting=len(waiting),
        held=len(held),
        without_address=list(running.filter(pk__in=without_address).order_by("name", "pk")),
        outlook=_describe_outlook(sum(party.has_address for party in recipients), today) if waiting else "",
    )


def _get_keys(listings: ServiceQuerySet) -> set[UUID]:
    return set(listings.values_list("pk", flat=True))


def _lacks_address(request: ReviewRequest) -> bool:
    return request.call_reason == CallReason.BOUNCED or not request.addresses


def _get_first_emailed(listings: ServiceQuerySet) -> ServiceQuerySet:
    """Return those of `listings` that had never been confirmed when an email asked about them."""
    earlier = Confirmation.objects.filter(service=OuterRef(OuterRef("pk")), on__lt=OuterRef("opened_on"))
    requests = ReviewRequest.objects.filter(~Exists(earlier), listings=OuterRef("pk"), mails_sent__gt=0)
    confirmed_since = requests.filter(opened_on__lte=OuterRef("checked_on"))
    return listings.filter(Exists(confirmed_since) | (Q(checked_on=None) & Exists(requests)))


def _describe_outlook(recipients: int, today: date) -> str:
    campaign = ReviewSettings.load()
    if not campaign.is_on:
        return ""
    if not settings.CAN_SEND_EMAIL:
        return "Nobody can be asked until an administrator sets up email."
    days = sending_days(campaign)
    a_day = campaign.most_a_day or get_daily_quota(days, load_rules(), today)
    # Today's emails went out early in the morning.
    last_day = days.after(today, max(1, ceil(recipients / a_day)))
    outlook = f"The last will be asked on {format_date(last_day)}."
    if last_day > today + FORTNIGHT:
        outlook += " To ask sooner, change the daily maximum or the pauses under Review emails."
    return outlook

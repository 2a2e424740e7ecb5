"""Ask providers whether their listings are still accurate: one email for each organisation, two reminders, then a call.

Nothing is sent unless the council has turned this on. Listings that were never confirmed are asked about within a
fortnight. The rest are spread over the sending days, starting with the one confirmed longest ago. No email goes out at
weekends, on bank holidays or in school holidays, when clubs are closed.

The owner of a guide is asked and reminded in the same way, whether or not providers are."""

import logging
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil
from time import sleep
from urllib.parse import urlsplit

from django.conf import settings
from django.db.models import F, Q
from django.template.loader import render_to_string

from localoffer.listings.freshness import Rules, load_rules
from localoffer.models import (
    CallReason,
    GuideOwner,
    GuideOwnership,
    Organization,
    ReviewLink,
    ReviewRequest,
    ReviewSettings,
    Service,
)
from localoffer.models.reviews import ReviewRequestQuerySet
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.reviews.guides.selectors import get_due_ownerships
from localoffer.reviews.tokens import get_path, new_link
from localoffer.schedules.school_calendar import load_bank_holidays, school_breaks
from search.areas.current import area
from signpost.background.mail import describe_missing_server
from signpost.mail import send_notification
from signpost.transactions import batch_transaction

SATURDAY = 5


@dataclass(frozen=True, slots=True)
class SendingDays:
    """The days on which review emails can be sent."""

    bank_holidays: Collection[date] = ()
    breaks: Collection[tuple[date, date]] = ()  # (first day, last day)
    paused_until: date | None = None

    def holds(self, day: date) -> bool:
        """Return whether email can be sent on `day`."""
        if day.weekday() >= SATURDAY or day in self.bank_holidays:
            return False
        if self.paused_until and day < self.paused_until:
            return False
        return not any(first <= day <= last for first, last in self.breaks)

    def between(self, first: date, last: date) -> int:
        """Count the sending days from `first` to `last` inclusive."""
        return sum(self.holds(day) for day in _days(first, last))

    def after(self, day: date, count: int) -> date:
        """Return the sending day that is `count` sending days after `day`."""
        while count:
            day += timedelta(days=1)
            count -= self.holds(day)
        return day


def sending_days(settings: ReviewSettings) -> SendingDays:
    """Build the calendar from the settings. No school holidays are known after the last stored term."""
    breaks = [(holiday.first, holiday.last) for holiday in school_breaks()] if settings.pauses_in_holidays else []
    return SendingDays(
        bank_holidays=load_bank_holidays(),
        breaks=breaks,
        paused_until=settings.paused_until,
    )


def _days(first: date, last: date) -> Iterator[date]:
    for number in range((last - first).days + 1):
        yield first + timedelta(days=number)


MAX_EMAILS = 3  # the first and two reminders
LOOKAHEAD_DAYS = 60  # listings due within this period are included in the same email
FORTNIGHT_SENDING_DAYS = 7  # the fewest weekdays in a fortnight, at Christmas
EMAILS_A_MINUTE = 25  # Microsoft 365 accepts 30 from one mailbox, which the site's other emails share
MAX_NEW_CALLS = 20  # providers who have never confirmed join the call list only while fewer than this await a call

_log = logging.getLogger(__name__)


@dataclass(slots=True)
class RunSummary:
    """Counts from one daily run."""

    opened: int = 0
    reminded: int = 0
    to_call: int = 0
    answered: int = 0

    def __str__(self) -> str:
        return (
            f"{self.opened} organisations asked, {self.reminded} reminded, {self.to_call} added to the call list, "
            f"{self.answered} answered in full"
        )


@dataclass(frozen=True, slots=True)
class Recipient:
    """An organisation, or an email address for listings that have none, and the listings to ask about."""

    organization: Organization | None
    listings: tuple[Service, ...]

    @property
    def has_address(self) -> bool:
        own = self.organization.email if self.organization else ""
        return bool(own) or any(service.email for service in self.listings)

    @property
    def has_unconfirmed(self) -> bool:
        return any(service.checked_on is None for service in self.listings)

    @property
    def has_confirmed(self) -> bool:
        return any(service.checked_on for service in self.listings)


def send_review_requests(*, today: date) -> RunSummary:
    """Send the day's requests and reminders. Failed emails are retried on the next run."""
    run = RunSummary(answered=close_answered(today=today))
    campaign = ReviewSettings.load()
    days = sending_days(campaign)
    if not days.holds(today):
        return run
    _open_due_owner_requests(today)
    if not campaign.is_on:
        _remind(run, campaign, today)
        _fill_call_list(run, campaign, [], today)
        return run
    review_rules = load_rules()
    _extend_open_requests(review_rules, today)
    _resume_addressed_requests()
    _remind(run, campaign, today)
    recipients = list(get_due_recipients(review_rules, today))
    paced = [recipient for recipient in recipients if recipient.has_address or recipient.has_confirmed]
    limit = campaign.most_a_day or get_daily_quota(days, review_rules, today)
    for recipient in paced[:limit]:
        _send_paced(open_request(party=recipient, today=today), run, today)
    _fill_call_list(run, campaign, recipients, today)
    return run


def close_answered(*, today: date) -> int:
    """Close requests with nothing unanswered, and return the count."""
    answered = [request for request in ReviewRequest.objects.open() if request.is_answered]
    for request in answered:
        request.closed_on = today
        with batch_transaction():
            request.save(update_fields=["closed_on"])
    return len(answered)


def get_due_recipients(held: Rules, today: date) -> Iterator[Recipient]:
    """Yield recipients with a due or unconfirmed listing and no open request, least recently confirmed first."""
    open_requests = ReviewRequest.objects.open()
    without_organization = open_requests.exclude(service=None)
    listings = (
        _get_reviewable_listings(today)
        .exclude(organization__in=open_requests.exclude(organization=None).values("organization"))
        .exclude(pk__in=without_organization.values("service"))
        .exclude(organization=None, review_requests__in=without_organization)
        .select_related("organization")
    )
    soon = _due(held, today + timedelta(days=LOOKAHEAD_DAYS))
    due = set(listings.filter(_due(held, today)).values_list("pk", flat=True))
    grouped: dict[object, list[Service]] = {}
    for service in listings.filter(soon).order_by(F("checked_on").asc(nulls_first=True), "name", "pk"):
        grouped.setdefault(service.organization_id or service.email.lower() or service.pk, []).append(service)
    for services in grouped.values():
        if any(service.pk in due for service in services):
            yield Recipient(services[0].organization, tuple(services))


def _get_reviewable_listings(today: date) -> ServiceQuerySet:
    """Return listings that a provider can confirm. Flags and pending change requests need an editor first."""
    running = Service.objects.subject_to_review(today)
    return running.filter(flagged_on__isnull=True).exclude(pk__in=Service.objects.with_pending_change().values("pk"))


def _due(review_rules: Rules, on: date) -> Q:
    return Q(checked_on__isnull=True) | review_rules.due(on)


def get_daily_quota(days: SendingDays, held: Rules, today: date) -> int:
    """Return how many recipients to email each day.

    That is enough to ask about unconfirmed listings within a fortnight, and about the rest between due and overdue.
    """
    window = min((held.of(kind).days_to_overdue - held.of(kind).days_to_due for kind in held.by_kind), default=182)
    sending = days.between(today, today + timedelta(days=window))
    recipients = _count_recipients(today)
    routine = ceil(recipients / max(1, sending))
    waiting = sum(party.has_unconfirmed and party.has_address for party in get_due_recipients(held, today))
    # A share of everyone, because a share of those still waiting would shrink each day.
    unconfirmed = min(waiting, ceil(recipients / FORTNIGHT_SENDING_DAYS))
    return max(1, routine, unconfirmed)


def _count_recipients(today: date) -> int:
    running = Service.objects.subject_to_review(today)
    organizations = running.exclude(organization=None).values("organization").distinct().count()
    return organizations + running.filter(organization=None).count()


@batch_transaction()
def open_request(*, party: Recipient, today: date) -> ReviewRequest:
    """Create a request without sending email. With no address, it goes straight to the call list."""
    request = ReviewRequest.objects.create(
        organization=party.organization,
        service=None if party.organization else party.listings[0],
        opened_on=today,
    )
    request.listings.set(party.listings)
    request.address = next(iter(request.addresses), "")
    request.call_reason = "" if request.address else CallReason.NO_ADDRESS
    request.save(update_fields=["address", "call_reason"])
    return request


@batch_transaction()
def open_owner_request(owner: GuideOwner, ownerships: Collection[GuideOwnership], *, today: date) -> ReviewRequest:
    """Add the guides to the owner's request and start its emails afresh, without sending one."""
    owner.ownerships.filter(pk__in=[ownership.pk for ownership in ownerships]).update(is_asked=True)
    afresh = {"mails_sent": 0, "last_sent_on": None, "call_reason": ""}
    request, _ = ReviewRequest.objects.update_or_create(
        owner=owner, closed_on=None, defaults=afresh, create_defaults={"opened_on": today}
    )
    request.set_address(owner.email)
    return request


def _open_due_owner_requests(today: date) -> None:
    """Guides that will soon be due go in the same email."""
    soon = get_due_ownerships(today + timedelta(days=LOOKAHEAD_DAYS))
    for owner in GuideOwner.objects.filter(pk__in=get_due_ownerships(today).values("owner")):
        open_owner_request(owner, list(soon.filter(owner=owner)), today=today)


def send(request: ReviewRequest, *, today: date) -> bool:
    """Queue the request's next email to its current address, and return whether it is on its way.

    If there is no address, the request goes to the call list.
    """
    with batch_transaction():
        locked = ReviewRequest.objects.select_for_update(of=("self",)).get(pk=request.pk)
        if locked.closed_on or locked.call_reason:
            return False
        addresses = locked.addresses
        if locked.address not in addresses:
            locked.set_address(next(iter(addresses), ""))
        if not locked.address:
            locked.call_reason = CallReason.NO_ADDRESS
            locked.save(update_fields=["call_reason"])
            return False
        if not settings.CAN_SEND_EMAIL:  # a discarded email must not count against the provider
            _log.warning("A review email was not sent, because email is not set up.")
            return False
        link = new_link(locked, today=today)
        locked.mails_sent += 1
        locked.last_sent_on = today
        locked.save(update_fields=["mails_sent", "last_sent_on"])
        _send_email(link, number=locked.mails_sent)
    # With no queue, the email has already been tried, and a failure has deleted its link.
    return ReviewLink.objects.filter(pk=link.pk).exists()


def _send_email(link: ReviewLink, *, number: int) -> None:
    """Send the first email or a reminder, listing everything still unanswered."""
    campaign = ReviewSettings.load()
    request = link.request
    context = {
        "name": request.name,
        "area": area().name,
        "address": f"{settings.SITE_URL}{get_path(link)}",
        "expires_on": link.expires_on,
        "is_reminder": number > 1,
        "is_last": number == MAX_EMAILS,
        "signed": campaign.signed,
    }
    opening = "Reminder: are" if number > 1 else "Are"
    if request.owner:
        subject = f"{opening} your Local Offer guides correct?"
        body = render_to_string("localoffer/mail/check_guides.txt", context | {"guides": request.unanswered_guides()})
    else:
        subject = f"{opening} your details still correct? {request.name}"
        listings = [(each.name, f"{settings.SITE_URL}{each.get_absolute_url()}") for each in request.unanswered()]
        body = render_to_string("localoffer/mail/still_right.txt", context | {"listings": listings})
    send_notification(
        request.address,
        subject,
        body,
        reply_to=[campaign.reply_to] if campaign.reply_to else None,
        # Message-ID identifies the request in a bounce.
        headers={"Message-ID": message_id(link)},
    )


def message_id(link: ReviewLink) -> str:
    return f"<still-right.{link.pk.hex}@{urlsplit(settings.SITE_URL).hostname}>"


def _extend_open_requests(review_rules: Rules, today: date) -> None:
    """Add newly due listings to their organisation's open request."""
    requests = {request.organization_id: request for request in ReviewRequest.objects.open().exclude(organization=None)}
    for listing in _get_reviewable_listings(today).filter(_due(review_rules, today), organization__in=requests):
        with batch_transaction():
            requests[listing.organization_id].listings.add(listing)


def _resume_addressed_requests() -> None:
    """Take requests off the call list once an editor has added an email address."""
    for request in ReviewRequest.objects.open().filter(call_reason=CallReason.NO_ADDRESS):
        if request.addresses:
            request.call_reason = ""
            with batch_transaction():
                request.save(update_fields=["call_reason"])


def _get_chased(campaign: ReviewSettings) -> ReviewRequestQuerySet:
    awaited = ReviewRequest.objects.awaiting_reply()
    return awaited if campaign.is_on else awaited.exclude(owner=None)


def _remind(run: RunSummary, campaign: ReviewSettings, today: date) -> None:
    """Retry first emails that failed, then send reminders. Those that pile up over a holiday take several days."""
    cutoff = today - timedelta(days=campaign.days_between)
    due = _get_chased(campaign).filter(mails_sent__lt=MAX_EMAILS).exclude(last_sent_on__gt=cutoff)
    limit = max(EMAILS_A_MINUTE, ceil(_count_recipients(today) / FORTNIGHT_SENDING_DAYS))
    for request in due.order_by(F("last_sent_on").asc(nulls_first=True), "pk")[:limit]:
        _send_paced(request, run, today)


def _send_paced(request: ReviewRequest, run: RunSummary, today: date) -> None:
    """Send the request's next email and count it, waiting after each batch so that the mail server refuses none."""
    if request.call_reason:
        run.to_call += 1
        return
    if not send(request, today=today):
        return
    if request.last_sent_on:
        run.reminded += 1
    else:
        run.opened += 1
    if (run.opened + run.reminded) % EMAILS_A_MINUTE == 0 and not describe_missing_server():
        sleep(60)


def _fill_call_list(run: RunSummary, campaign: ReviewSettings, recipients: list[Recipient], today: date) -> None:
    """Add those who ignored the last reminder or have no address.

    Hundreds may have never confirmed. No rule hides their listings, so they can wait until the list has room.
    """
    cutoff = today - timedelta(days=campaign.days_between)
    room = MAX_NEW_CALLS - ReviewRequest.objects.to_call().filter(called_on=None).count()
    ignored = _get_chased(campaign).filter(mails_sent__gte=MAX_EMAILS, last_sent_on__lte=cutoff)
    lapsed = set(ignored.filter(listings__checked_on__lt=F("opened_on")))
    for request in ignored:
        if room > 0 or request in lapsed or request.owner_id:
            request.call_reason = CallReason.NO_ANSWER
            with batch_transaction():
                request.save(update_fields=["call_reason"])
            run.to_call += 1
            room -= 1
    unreachable = [party for party in recipients if not party.has_address and not party.has_confirmed]
    for party in unreachable[: max(0, room)]:
        open_request(party=party, today=today)
        run.to_call += 1

"""Ask providers whether their listings are still accurate: one email for each organisation, two reminders, then a call.

Nothing is sent unless the council has turned this on. Organisations are spread over the sending days, starting with the
one confirmed longest ago. No email goes out at weekends, on bank holidays or in school holidays, when clubs are
closed."""

import logging
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil
from smtplib import SMTPException, SMTPRecipientsRefused
from urllib.parse import urlsplit

from django.conf import settings
from django.core.mail import EmailMessage
from django.db.models import F, Q
from django.template.loader import render_to_string
from django.urls import reverse

from localoffer.listings.freshness import Rules, load_rules
from localoffer.models import BankHoliday, CallReason, Organization, ReviewLink, ReviewRequest, ReviewSettings, Service
from localoffer.models.services import ServiceQuerySet
from localoffer.reviews.tokens import new_link, token_of
from localoffer.schedules.school_calendar import school_breaks
from signpost.transactions import batch_transaction

SATURDAY = 5


@dataclass(frozen=True, slots=True)
class SendingDays:
    """The days that are left out besides weekends."""

    bank_holidays: Collection[date] = ()
    breaks: Collection[tuple[date, date]] = ()  # first and last day of each
    paused_until: date | None = None

    def holds(self, day: date) -> bool:
        """Whether mail goes out on `day`."""
        if day.weekday() >= SATURDAY or day in self.bank_holidays:
            return False
        if self.paused_until and day < self.paused_until:
            return False
        return not any(first <= day <= last for first, last in self.breaks)

    def between(self, first: date, last: date) -> int:
        """How many there are from `first` to `last`, both included."""
        return sum(self.holds(day) for day in _days(first, last))


def sending_days(settings: ReviewSettings) -> SendingDays:
    """As the council's calendar stands. Beyond the last school term it knows of, no holidays are known."""
    breaks = [(each.first, each.last) for each in school_breaks()] if settings.pauses_in_holidays else []
    return SendingDays(
        bank_holidays=frozenset(BankHoliday.objects.values_list("on", flat=True)),
        breaks=breaks,
        paused_until=settings.paused_until,
    )


def _days(first: date, last: date) -> Iterator[date]:
    for number in range((last - first).days + 1):
        yield first + timedelta(days=number)


MAILS = 3  # the first and two reminders
DAYS_SOON = 60  # what comes due so soon is asked about in the same e-mail

_log = logging.getLogger(__name__)


@dataclass(slots=True)
class Run:
    """What one daily run did."""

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
class Party:
    """Who is asked in one e-mail: an organisation, or the one listing that none is known of; and about which."""

    organization: Organization | None
    listings: tuple[Service, ...]


def ask(*, today: date) -> Run:
    """The daily run. Mail that could not leave is tried again the next day."""
    run = Run(answered=close_answered(today=today))
    campaign = ReviewSettings.load()
    days = sending_days(campaign)
    if not campaign.is_on or not days.holds(today):
        return run
    held = load_rules()
    _ask_about_more(held, today)
    _remind(run, campaign, today)
    parties = list(parties_to_ask(held, today))
    most = campaign.most_a_day or a_day(days, held, today)
    for party in parties[:most]:
        _open(party, run, today)
    return run


def close_answered(*, today: date) -> int:
    """Closes what has been answered in full, whoever answered and however. Returns how many."""
    answered = [each for each in ReviewRequest.objects.open() if not each.unanswered().exists()]
    for each in answered:
        each.closed_on = today
        with batch_transaction():
            each.save(update_fields=["closed_on"])
    return len(answered)


def parties_to_ask(held: Rules, today: date) -> Iterator[Party]:
    """Those with a listing that is due or that nobody ever confirmed, the longest ago first, unless they are being
    asked already."""
    asked = ReviewRequest.objects.open()
    listings = (
        _answerable(today)
        .exclude(organization__in=asked.exclude(organization=None).values("organization"))
        .exclude(pk__in=asked.exclude(service=None).values("service"))
        .select_related("organization")
    )
    soon = _due(held, today + timedelta(days=DAYS_SOON))
    due = set(listings.filter(_due(held, today)).values_list("pk", flat=True))
    grouped: dict[object, list[Service]] = {}
    for each in listings.filter(soon).order_by(F("checked_on").asc(nulls_first=True), "name", "pk"):
        grouped.setdefault(each.organization_id or each.pk, []).append(each)
    for found in grouped.values():
        if any(each.pk in due for each in found):
            yield Party(found[0].organization, tuple(found))


def _answerable(today: date) -> ServiceQuerySet:
    """Those of which a provider can say whether they are still right. One that is flagged, or of which a change waits, is for
    an editor first."""
    running = Service.objects.shown_or_hidden().not_over(today)
    return running.filter(flagged_on__isnull=True).exclude(pk__in=Service.objects.with_pending_change().values("pk"))


def _due(held: Rules, on: date) -> Q:
    return Q(checked_on__isnull=True) | held.due(on)


def a_day(days: SendingDays, held: Rules, today: date) -> int:
    """How many organisations a day are asked so that each is, between due and overdue, once."""
    window = min((held.of(kind).days_to_overdue - held.of(kind).days_to_due for kind in held.by_kind), default=182)
    sending = days.between(today, today + timedelta(days=window))
    running = Service.objects.shown_or_hidden().not_over(today)
    parties = running.exclude(organization=None).values("organization").distinct().count()
    parties += running.filter(organization=None).count()
    return max(1, ceil(parties / max(1, sending)))


@batch_transaction()
def open_request(*, party: Party, today: date) -> ReviewRequest:
    """A request without any mail yet. One without an address goes to the call list at once."""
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


def send(request: ReviewRequest, *, today: date) -> bool:
    """Sends the next e-mail of `request`; whether it left. It goes to the address that stands here now: who had another
    one may have left. Without one, or where our server refuses it, the request goes to the call list."""
    with batch_transaction():
        held = ReviewRequest.objects.select_for_update(of=("self",)).get(pk=request.pk)
        if held.closed_on or held.call_reason:
            return False
        addresses = held.addresses
        if held.address not in addresses:
            held.set_address(next(iter(addresses), ""))
        if not held.address:
            held.call_reason = CallReason.NO_ADDRESS
            held.save(update_fields=["call_reason"])
            return False
        link = new_link(held, today=today)
        before = {"mails_sent": held.mails_sent, "last_sent_on": held.last_sent_on}
        held.mails_sent += 1
        held.last_sent_on = today
        held.save(update_fields=["mails_sent", "last_sent_on"])
        message = message_of(link, number=held.mails_sent)
    # Send after the commit, so that a slow mail server does not hold the write lock.
    try:
        message.send()
    except (OSError, SMTPException) as error:
        with batch_transaction():
            link.delete()
            stored = ReviewRequest.objects.filter(pk=request.pk)
            stored.filter(mails_sent=held.mails_sent).update(**before)
            if isinstance(error, SMTPRecipientsRefused):
                stored.update(call_reason=CallReason.BOUNCED)
            else:
                _log.warning("An e-mail to a provider could not be sent.")
        return False
    return True


def message_of(link: ReviewLink, *, number: int) -> EmailMessage:
    """The e-mail with that link: the first, or a reminder, about every listing that still waits for an answer."""
    campaign = ReviewSettings.load()
    listings: Iterable[Service] = link.request.unanswered()
    words = {
        "name": link.request.name,
        "listings": [(each.name, f"{settings.SITE_URL}{each.get_absolute_url()}") for each in listings],
        "address": f"{settings.SITE_URL}{reverse('localoffer:still-right', args=[token_of(link)])}",
        "expires_on": link.expires_on,
        "is_reminder": number > 1,
        "is_last": number == MAILS,
        "signed": campaign.signed,
    }
    subject = f"{'Reminder: are' if number > 1 else 'Are'} your details still correct? {link.request.name}"
    return EmailMessage(
        " ".join(subject.split()),
        render_to_string("localoffer/mail/still_right.txt", words),
        to=[link.request.address],
        reply_to=[campaign.reply_to] if campaign.reply_to else None,
        # What comes back names the message, and by it the request. Holiday notices are not wanted.
        headers={"Message-ID": message_id(link), "Auto-Submitted": "auto-generated"},
    )


def message_id(link: ReviewLink) -> str:
    return f"<still-right.{link.pk.hex}@{urlsplit(settings.SITE_URL).hostname}>"


def _ask_about_more(held: Rules, today: date) -> None:
    """What comes due of an organisation that is being asked already: its next reminder, or the call, is about it too."""
    asked = {each.organization_id: each for each in ReviewRequest.objects.open().exclude(organization=None)}
    for listing in _answerable(today).filter(_due(held, today), organization__in=asked):
        with batch_transaction():
            asked[listing.organization_id].listings.add(listing)


def _remind(run: Run, campaign: ReviewSettings, today: date) -> None:
    """A reminder, or the call list, for who did not answer in time."""
    waited = today - timedelta(days=campaign.days_between)
    for request in ReviewRequest.objects.awaiting_reply():
        if request.last_sent_on is None:
            run.opened += send(request, today=today)  # it could not leave before
        elif request.last_sent_on > waited:
            continue
        elif request.mails_sent < MAILS:
            run.reminded += send(request, today=today)
        else:
            request.call_reason = CallReason.NO_ANSWER
            request.save(update_fields=["call_reason"])
            run.to_call += 1


def _open(party: Party, run: Run, today: date) -> None:
    request = open_request(party=party, today=today)
    if request.call_reason:
        run.to_call += 1
    else:
        run.opened += send(request, today=today)

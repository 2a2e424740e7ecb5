"""Asking about listings that nobody has confirmed."""

from collections import Counter
from datetime import date, timedelta

import pytest
from django.core import mail
from django.urls import reverse

from localoffer.models import (
    CheckedBy,
    Confirmation,
    Organization,
    ReviewRequest,
    ReviewRule,
    ReviewSettings,
    Sector,
    Way,
)
from localoffer.reviews.actions import request as requests
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.actions.hide import hide_overdue
from localoffer.reviews.actions.request import send_review_requests
from localoffer.reviews.selectors import get_first_checks
from tests.accounts import signed_in
from tests.localoffer.reviews.support import MONDAY, create_listing

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit")


@pytest.fixture(autouse=True)
def campaign(directory, settings):
    settings.TODAY = MONDAY
    return ReviewSettings.objects.create(is_on=True)


def create_unconfirmed(count):
    return [create_listing(f"Club{number}", days=None) for number in range(count)]


def run_days(settings, count):
    """Run the job on each of the `count` days after MONDAY, and return the number of emails sent on each."""
    sent = Counter()
    for number in range(1, count + 1):
        settings.TODAY = MONDAY + timedelta(days=number)
        before = len(mail.outbox)
        send_review_requests(today=settings.TODAY)
        sent[settings.TODAY] = len(mail.outbox) - before
    return +sent


def test_all_are_asked_within_a_fortnight_on_the_day_promised(settings):
    create_unconfirmed(14)
    assert get_first_checks(today=MONDAY).outlook == "The last will be asked on 18 November 2026."

    sent = run_days(settings, 14)

    assert (sent.total(), max(sent)) == (14, date(2026, 11, 18))


def test_a_daily_maximum_is_kept_and_its_delay_is_shown(campaign):
    campaign.most_a_day = 1
    campaign.save()
    create_unconfirmed(12)

    assert get_first_checks(today=MONDAY).outlook.startswith(
        "The last will be asked on 25 November 2026. To ask sooner"
    )


def test_sending_waits_after_each_batch(campaign, settings, monkeypatch):
    campaign.most_a_day = 5
    campaign.save()
    create_unconfirmed(5)
    waits = []
    monkeypatch.setattr(requests, "EMAILS_A_MINUTE", 2)
    monkeypatch.setattr(requests, "describe_missing_server", lambda: "")
    monkeypatch.setattr(requests, "sleep", lambda seconds: waits.append((len(mail.outbox), seconds)))

    send_review_requests(today=MONDAY)

    assert waits == [(2, 60), (4, 60)]


def test_listings_that_share_only_an_address_get_one_email(settings):
    create_listing("One", days=None, organization=None, email="pat@example.org")
    create_listing("Two", days=None, organization=None, email="Pat@example.org")

    run_days(settings, 3)

    assert len(mail.outbox) == 1
    assert ReviewRequest.objects.get().unanswered().count() == 2


def test_counts_leave_out_routine_checks(campaign):
    campaign.most_a_day = 9
    campaign.save()
    answered, _, doubted = create_unconfirmed(3)
    flag(service=doubted, reason="doubted")
    routine = create_listing("Routine")
    Confirmation.objects.create(service=routine, by=CheckedBy.COUNCIL, way=Way.VISIT, on=routine.checked_on)
    send_review_requests(today=MONDAY)
    create_listing("Late", days=None)
    for service in (answered, routine):
        confirm(service=service, confirmer=Confirmer(CheckedBy.PROVIDER, "Manager", Way.LINK))

    checks = get_first_checks(today=MONDAY)

    assert (checks.total, checks.asked, checks.answered, checks.waiting, checks.held) == (4, 2, 1, 1, 1)


def test_a_listing_with_no_address_is_shown_and_is_asked_once_it_has_one(settings):
    silent = create_listing("Silent", days=None, organization=None)
    send_review_requests(today=MONDAY)
    assert reverse("service:edit", args=[silent.pk]) in signed_in("Editor").get(reverse("reviews:overview")).text

    silent.email = "found@example.org"
    silent.save()
    run_days(settings, 1)

    assert [message.to for message in mail.outbox] == [["found@example.org"]]
    assert not ReviewRequest.objects.to_call().exists()


def test_call_list_takes_unconfirmed_providers_as_it_has_room(campaign, monkeypatch):
    monkeypatch.setattr(requests, "MAX_NEW_CALLS", 2)
    campaign.most_a_day = 9
    campaign.save()
    create_unconfirmed(4)
    create_listing("Routine")
    send_review_requests(today=MONDAY)
    ReviewRequest.objects.update(mails_sent=3)
    later = MONDAY + timedelta(days=14)

    assert send_review_requests(today=later).to_call == 3  # a listing that a rule could hide does not wait
    assert send_review_requests(today=later).to_call == 0
    ReviewRequest.objects.to_call().update(called_on=later)
    assert send_review_requests(today=later).to_call == 2


def test_reminders_that_piled_up_are_spread_over_days(campaign, monkeypatch):
    monkeypatch.setattr(requests, "EMAILS_A_MINUTE", 2)
    campaign.most_a_day = 9
    campaign.save()
    create_unconfirmed(3)
    send_review_requests(today=MONDAY)

    assert [send_review_requests(today=MONDAY + timedelta(days=days)).reminded for days in (21, 22)] == [2, 1]


def test_an_unanswered_first_request_hides_nothing():
    create_unconfirmed(3)
    Organization.objects.update(sector=Sector.CHARITY)
    ReviewRule.objects.update(hides=True)
    send_review_requests(today=MONDAY)

    assert hide_overdue(today=MONDAY + timedelta(days=1000)) == 0

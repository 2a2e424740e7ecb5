"""Review emails: scheduling, reminders, bounces, the call list and the forecast."""

from datetime import date, timedelta
from smtplib import SMTPRecipientsRefused
from typing import Any

import pytest
from django.core import mail
from django.core.mail.backends.locmem import EmailBackend
from django.core.management import call_command

from cms.models import User
from localoffer.listings.freshness import load_rules
from localoffer.models import (
    BankHoliday,
    CheckedBy,
    Organization,
    ReviewRequest,
    ReviewSettings,
    Way,
)
from localoffer.reviews.actions import call
from localoffer.reviews.actions.call import correct_address, record_phone_confirmation, record_unanswered_call
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.actions.request import (
    SendingDays,
    get_due_recipients,
    message_id,
    send,
    send_review_requests,
    sending_days,
)
from localoffer.reviews.selectors import forecast, overdue_by
from signpost.background import mail_errors
from signpost.dates import first_of_month
from tests.background import run_tasks
from tests.localoffer.reviews.support import MONDAY, create_listing

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit")

REPORT = """From: postmaster@council.example
MIME-Version: 1.0
Content-Type: multipart/report; report-type=delivery-status; boundary="b"

--b
Content-Type: text/plain

It could not be delivered.
--b
Content-Type: message/delivery-status

Reporting-MTA: dns; mail.council.example

Final-Recipient: rfc822; hello@one.example
Action: {action}
Status: {status}

--b
Content-Type: text/rfc822-headers

To: hello@one.example
Message-ID: {message_id}
Subject: Are your details still correct?

--b--
"""


@pytest.fixture(autouse=True)
def campaign(directory: None, settings: Any) -> ReviewSettings:
    settings.TODAY = MONDAY
    return ReviewSettings.objects.create(is_on=True, most_a_day=2)


@pytest.fixture
def officer() -> User:
    return User.objects.create_user(email="officer@example.org")


def get_recipients() -> list[str]:
    return [message.to[0] for message in mail.outbox]


def run_days(last: date) -> None:
    for number in range((last - MONDAY).days + 1):
        send_review_requests(today=MONDAY + timedelta(days=number))


def test_nothing_is_sent_unless_it_is_switched_on(campaign: ReviewSettings) -> None:
    create_listing("One")
    campaign.is_on = False
    campaign.save()

    call_command("maintain_listings")

    assert mail.outbox == []
    assert not ReviewRequest.objects.exists()


def test_least_recently_confirmed_are_emailed_first_up_to_the_limit() -> None:
    create_listing("One", days=200)
    create_listing("Two", days=300)
    create_listing("Three", days=None)
    create_listing("Fresh", days=10)

    send_review_requests(today=MONDAY)
    assert get_recipients() == ["hello@three.example", "hello@two.example"]
    send_review_requests(today=MONDAY)  # a second run repeats no email
    assert get_recipients() == ["hello@three.example", "hello@two.example", "hello@one.example"]


@pytest.mark.release
def test_default_quota_spreads_emails_over_the_review_window(campaign: ReviewSettings) -> None:
    campaign.most_a_day = None
    campaign.save()
    days = sending_days(campaign).between(MONDAY, MONDAY + timedelta(days=182))
    for number in range(days + 1):
        create_listing(f"Club{number}", days=190)

    send_review_requests(today=MONDAY)

    assert len(mail.outbox) == 2


def test_request_covers_listings_that_are_due_or_nearly_due() -> None:
    one = create_listing("One", days=200)
    create_listing("Soon", days=150, organization=one.organization)
    create_listing("Fresh", days=10, organization=one.organization)
    flagged = create_listing("Doubted", days=400, organization=one.organization)
    flag(service=flagged, reason="doubted")

    (party,) = get_due_recipients(load_rules(), MONDAY)

    assert [item.name for item in party.listings] == ["One", "Soon"]


def test_newly_due_listing_is_added_to_the_next_reminder() -> None:
    one = create_listing("One")
    send_review_requests(today=MONDAY)
    create_listing("Later", days=170, organization=one.organization)

    run_days(MONDAY + timedelta(days=14))

    first, reminder = mail.outbox
    assert "Later" not in first.body
    assert "Later" in reminder.body
    assert ReviewRequest.objects.get().unanswered().count() == 2


def test_email_names_the_area() -> None:
    create_listing("One")

    send_review_requests(today=MONDAY)

    assert "Families in Coventry" in mail.outbox[0].body


@pytest.mark.release
def test_two_reminders_then_the_call_list() -> None:
    create_listing("One")

    run_days(date(2027, 1, 8))  # the last reminder's deadline falls in the Christmas holidays

    assert [message.subject.split("?")[0] for message in mail.outbox] == [
        "Are your details still correct",
        "Reminder: are your details still correct",
        "Reminder: are your details still correct",
    ]
    assert "we will call you" in mail.outbox[2].body
    (request,) = ReviewRequest.objects.to_call()
    assert request.call_reason == "no_answer"


def test_confirmation_by_any_method_stops_reminders() -> None:
    one = create_listing("One")
    send_review_requests(today=MONDAY)
    confirm(service=one, confirmer=Confirmer(CheckedBy.COUNCIL, "Officer", Way.VISIT))

    run_days(MONDAY + timedelta(days=42))

    assert len(mail.outbox) == 1
    assert ReviewRequest.objects.get().closed_on == MONDAY


def test_sending_days_exclude_weekends_and_holidays(campaign: ReviewSettings) -> None:
    BankHoliday.objects.get_or_create(on=date(2026, 11, 10), defaults={"name": "A day off"})
    days = sending_days(campaign)

    assert days.holds(MONDAY)
    assert not days.holds(date(2026, 11, 10))
    assert not days.holds(date(2026, 11, 14))  # a Saturday
    assert not days.holds(date(2026, 12, 29))  # between two terms
    campaign.pauses_in_holidays = False
    assert sending_days(campaign).holds(date(2026, 12, 29))
    campaign.paused_until = date(2027, 1, 11)
    assert not sending_days(campaign).holds(date(2027, 1, 8))
    assert sending_days(campaign).holds(date(2027, 1, 11))


def test_a_reminder_waits_for_the_holidays_to_end(campaign: ReviewSettings) -> None:
    create_listing("One")
    send_review_requests(today=date(2026, 12, 14))

    for day in (date(2026, 12, 28), date(2026, 12, 29)):
        send_review_requests(today=day)
    assert len(mail.outbox) == 1

    send_review_requests(today=date(2027, 1, 11))
    assert len(mail.outbox) == 2


def test_recipient_falls_back_to_the_listing_email_or_a_call() -> None:
    create_listing("Alone", organization=None, email="alone@example.org")
    silent = create_listing("Silent")
    assert silent.organization is not None
    silent.organization.email = ""
    silent.organization.save()

    send_review_requests(today=MONDAY)

    assert get_recipients() == ["alone@example.org"]
    assert [(item.name, item.call_reason) for item in ReviewRequest.objects.to_call()] == [("Silent Ltd", "no_address")]


def test_phone_confirmation_closes_the_request(officer: User) -> None:
    one = create_listing("One")
    send_review_requests(today=MONDAY)
    (request,) = ReviewRequest.objects.all()

    assert record_phone_confirmation(request=request, role="Club leader", by=officer, listings=[one]) == 1

    confirmation = one.confirmations.get()
    assert (confirmation.by, confirmation.role, confirmation.way, confirmation.recorded_by) == (
        "provider",
        "Club leader",
        "phone",
        officer.pk,
    )
    request.refresh_from_db()
    assert request.closed_on == MONDAY


def test_unanswered_call_moves_to_the_end_of_the_list(officer: User) -> None:
    create_listing("One", days=300)
    create_listing("Two", days=200)
    send_review_requests(today=MONDAY)
    ReviewRequest.objects.update(call_reason="no_answer")
    first, second = ReviewRequest.objects.to_call()

    record_unanswered_call(request=first, by=officer)

    assert list(ReviewRequest.objects.to_call()) == [second, first]


@pytest.mark.parametrize(
    ("action", "status", "taken"),
    [
        ("failed", "5.1.1", 1),
        ("failed", "5.0.0\nDiagnostic-Code: smtp; 550 No such user", 1),
        ("delayed", "4.4.1", 0),
        ("failed", "4.4.7", 0),
        ("failed", "5.7.54", 0),
    ],
)
def test_only_a_bad_address_creates_a_task(action: str, status: str, taken: int) -> None:
    create_listing("One")
    send_review_requests(today=MONDAY)
    link = ReviewRequest.objects.get().links.get()
    report = REPORT.format(action=action, status=status, message_id=message_id(link)).encode()

    assert call.process_bounce(report) == taken
    assert ReviewRequest.objects.bounced().count() == taken


def test_bounce_for_another_message_is_ignored() -> None:
    create_listing("One")
    send_review_requests(today=MONDAY)

    assert mail.outbox[0].extra_headers["Message-ID"] == message_id(ReviewRequest.objects.get().links.get())
    other = REPORT.format(action="failed", status="5.1.1", message_id="<1@elsewhere.example>")
    assert call.process_bounce(other.encode()) == 0
    assert call.process_bounce(b"Hello") == 0


def test_unknown_mailbox_counts_as_a_bounce(monkeypatch: pytest.MonkeyPatch) -> None:
    def refused(*args: Any) -> int:
        raise SMTPRecipientsRefused({"hello@one.example": (550, b"5.1.1 User unknown")})

    create_listing("One")
    monkeypatch.setattr(EmailBackend, "send_messages", refused)

    send_review_requests(today=MONDAY)

    request = ReviewRequest.objects.bounced().get()
    assert (request.mails_sent, request.links.count()) == (0, 0)


@pytest.mark.parametrize(
    ("error", "code"),
    [
        (OSError(), "OSError"),
        (SMTPRecipientsRefused({"hello@one.example": (451, b"4.7.500 Server busy")}), "451 4.7.500"),
        (SMTPRecipientsRefused({"hello@one.example": (550, b"5.7.54 SMTP; Unable to relay")}), "550 5.7.54"),
    ],
)
def test_failed_email_is_retried(monkeypatch, caplog, error, code) -> None:
    def down(*args: Any) -> int:
        raise error

    create_listing("One")
    with monkeypatch.context() as broken:
        broken.setattr(EmailBackend, "send_messages", down)
        send_review_requests(today=MONDAY)
    assert ReviewRequest.objects.get().mails_sent == 0
    assert code in caplog.text
    assert mail_errors.get_latest_fault().code == code

    send_review_requests(today=MONDAY + timedelta(days=1))

    assert get_recipients() == ["hello@one.example"]


def test_a_queued_reminder_that_is_abandoned_does_not_count(queued, settings) -> None:
    create_listing("One")
    send_review_requests(today=MONDAY)
    run_tasks()
    settings.EMAIL_DELIVERY_BACKEND = "tests.background.RejectingMailServer"
    assert send(ReviewRequest.objects.get(), today=MONDAY + timedelta(days=14))

    run_tasks()

    request = ReviewRequest.objects.bounced().get()
    assert (request.mails_sent, request.last_sent_on, request.links.count()) == (1, MONDAY, 1)


def test_corrected_address_is_saved_and_emailed(officer: User) -> None:
    one = create_listing("One")
    send_review_requests(today=MONDAY)
    ReviewRequest.objects.update(call_reason="bounced")

    assert correct_address(request=ReviewRequest.objects.get(), address="new@one.example", by=officer)

    assert get_recipients() == ["hello@one.example", "new@one.example"]
    assert Organization.objects.get(pk=one.organization_id).email == "new@one.example"
    assert not ReviewRequest.objects.to_call().exists()


def test_forecast_subtracts_expected_confirmations() -> None:
    by = MONDAY + timedelta(days=100)
    days = [by - timedelta(days=number) for number in range(120)] + [by + timedelta(days=1)] * 50

    assert overdue_by(days, a_day=0, today=MONDAY, by=by) == 120
    assert overdue_by(days, a_day=0.28, today=MONDAY, by=by) == 92
    assert overdue_by(days, a_day=5, today=MONDAY, by=by) == 0
    assert first_of_month(MONDAY, 3) == date(2027, 2, 1)


def test_confirmation_rate_excludes_imports() -> None:
    one = create_listing("One", days=400)
    create_listing("Two", days=None)
    confirmer = Confirmer(CheckedBy.PROVIDER, "", Way.PHONE)
    confirm(service=one, confirmer=confirmer)
    confirm(service=one, confirmer=confirmer)
    create_listing("Three", days=10).confirmations.create(by="provider", way=Way.IMPORT, on=MONDAY)

    result = forecast(load_rules(), today=MONDAY)

    assert result.a_week == pytest.approx(7 / 90)
    assert result.overdue == 1


def test_between_counts_only_sending_days() -> None:
    assert SendingDays().between(MONDAY, MONDAY + timedelta(days=6)) == 5


def test_email_does_not_count_as_sent_without_a_mail_server(settings: Any) -> None:
    create_listing("One")
    settings.CAN_SEND_EMAIL = False

    send_review_requests(today=MONDAY)

    assert ReviewRequest.objects.get().mails_sent == 0

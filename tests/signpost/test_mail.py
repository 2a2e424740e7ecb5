"""An email is queued in the transaction that saves its cause."""

from contextlib import suppress

import pytest
from django.contrib.auth.models import Group
from django.core import mail
from django.db import transaction

from signpost.background.mail import QueuedEmailBackend
from signpost.mail import combine_notifications, send_notification
from tests.architecture.packages import PACKAGES
from tests.databases import ROOT

pytestmark = pytest.mark.django_db


def test_with_no_queue_a_rolled_back_change_sends_nothing(settings, django_capture_on_commit_callbacks):
    settings.EMAIL_BACKEND = "signpost.background.mail.QueuedEmailBackend"

    with django_capture_on_commit_callbacks(execute=True):
        with suppress(ValueError), transaction.atomic():
            send_notification("a@example.org", "Ours", "Text")
            mail.send_mail("A library’s", "Text", None, ["a@example.org"])
            raise ValueError
        send_notification("a@example.org", "Saved", "Text")

    assert [message.subject for message in mail.outbox] == ["Saved"]


def test_a_change_is_not_saved_without_its_combined_email(monkeypatch):
    def stop(*args):
        raise SystemExit

    @combine_notifications()
    def act():
        Group.objects.create(name="Cause")
        send_notification("a@example.org", "Subject", "Text")

    monkeypatch.setattr(QueuedEmailBackend, "send_messages", stop)
    with pytest.raises(SystemExit):
        act()

    assert not Group.objects.filter(name="Cause").exists()


def test_only_emails_that_report_no_change_go_round_the_queue():
    sources = [path for package in PACKAGES for path in (ROOT / package).rglob("*.py")]
    names = ("DirectEmailBackend", "build_email(", "get_connection(", "send_mail(", "EmailMessage(")

    senders = {str(path.relative_to(ROOT)) for path in sources if any(name in path.read_text() for name in names)}

    assert senders == {
        "signpost/mail.py",
        "signpost/background/mail.py",
        "cms/accounts/adapter.py",  # allauth's, which go through EMAIL_BACKEND
        "cms/operations/logs/error_emails.py",  # the database may be what has failed
        "cms/operations/status/views.py",  # a test email
        "governance/management/commands/ledger.py",  # a checkpoint, which is a file
    }

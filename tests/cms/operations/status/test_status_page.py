"""The admin status page."""

import shutil
from datetime import timedelta
from io import StringIO
from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from django.core import mail
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.models import JobRun
from cms.operations.jobs import heartbeats
from cms.operations.jobs.runs import record_run
from cms.operations.status import report
from signpost.version import get_version
from tests.accounts import signed_in
from tests.background import run_tasks
from tests.mail_servers import SmtpHandler, running

pytestmark = pytest.mark.usefixtures("db", "queued")

ACCEPTED = "accepted a test email"


@pytest.fixture(autouse=True)
def disk(monkeypatch):
    usage = SimpleNamespace(free=report.MIN_FREE_BYTES)
    monkeypatch.setattr(shutil, "disk_usage", lambda folder: usage)
    return usage


@pytest.fixture
def healthy(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    heartbeats.renew("test")
    call_command("ledger", "verify", stdout=StringIO())
    with record_run("backup"):
        pass


def get_warned() -> set[str]:
    return {item.label for item in (*report.get_site_statuses(), *report.get_job_statuses()) if item.warning}


def test_only_administrators_can_open_the_page(healthy):
    url = reverse("system-status")
    administrator = signed_in("Administrator")
    response = administrator.get(url)
    text = BeautifulSoup(response.content, "html.parser").get_text()
    assert get_version() in text
    assert "No problems found." in text
    assert f'"{url}"' in administrator.get("/admin/settings/").content.decode()

    response = signed_in("Editor").get(url, follow=True)
    assert response.redirect_chain
    assert f'"{url}"' not in response.content.decode()


def test_a_new_site_is_warned_about_what_has_never_run(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    assert get_warned() == {"Worker", "Last backup", "Last ledger check"}


def test_a_nearly_full_disk_is_warned_about(healthy, disk):
    disk.free -= 1
    assert get_warned() == {"Free disk space"}


def test_late_work_is_warned_about(healthy, monkeypatch):
    mail.send_mail("Hello", "", None, ["a@example.org"])
    JobRun.objects.create(name="check_links", due_at=timezone.now())
    assert get_warned() == set()
    later = timezone.now() + timedelta(days=3)
    monkeypatch.setattr(timezone, "now", lambda: later)
    assert get_warned() == {"Worker", "Queue", "Last backup", "Last ledger check", "Check links"}


def test_failed_work_is_warned_about(healthy):
    mail.send_mail("Hello", "", None, ["a@example.org"])
    DBTaskResult.objects.update(status="FAILED")
    for name in ("backup", "check_links"):
        with pytest.raises(OSError, match="full"), record_run(name):
            raise OSError("The disk is full")
    assert get_warned() == {"Queue", "Last backup", "Check links"}


@pytest.mark.parametrize(("server", "is_shown"), [("RelayDeniedMailServer", True), ("RejectingMailServer", False)])
def test_a_mail_server_fault_is_shown_with_its_code(healthy, settings, server, is_shown):
    settings.EMAIL_DELIVERY_BACKEND = f"tests.background.{server}"
    mail.send_mail("Hello", "", None, ["parent@example.org"])
    run_tasks()

    page = signed_in("Administrator").get(reverse("system-status")).text

    assert ("Email" in get_warned(), "550 5.7.54" in page) == (is_shown, is_shown)
    assert "parent@" not in page


@pytest.fixture
def smtp(settings):
    with running(SmtpHandler) as server:
        settings.EMAIL_DELIVERY_BACKEND = "django.core.mail.backends.smtp.EmailBackend"
        settings.EMAIL_HOST, settings.EMAIL_PORT = server.server_address
        yield server


def send_test_email(to="ict@example.org", role="Administrator"):
    return signed_in(role).post(reverse("system-status"), {"to": to}, follow=True)


def test_a_test_email_reaches_the_server_without_a_worker(smtp):
    assert ACCEPTED in send_test_email().text
    assert ["To: ict@example.org" in email for email in smtp.emails] == [True]


def test_a_test_email_needs_an_administrator_and_an_address(smtp):
    send_test_email(role="Editor")

    assert send_test_email("ict").context["form"].has_error("to", "invalid")
    assert smtp.commands == []


def test_a_refused_test_email_shows_the_servers_reply_as_text(smtp):
    assert "550 5.7.64 Relay Access Denied &lt;b&gt;" in send_test_email("parent@elsewhere.example").text


@pytest.mark.parametrize(
    ("backend", "code", "reason"),
    [
        ("django.core.mail.backends.console.EmailBackend", "no_mail_server", "console"),
        ("signpost.mail.DiscardingBackend", "no_mail_server", "discarded"),
        ("tests.background.UnreachableMailServer", "not_sent", "No route"),
        ("tests.background.ExpiredApiKey", "not_sent", "has expired"),
        ("tests.background.SilentlyFailingApi", "not_sent", "sent nothing"),
        ("misspelt.Backend", "not_sent", "misspelt"),
    ],
)
def test_a_test_email_that_goes_nowhere_says_why(settings, backend, code, reason):
    settings.EMAIL_DELIVERY_BACKEND = backend

    response = send_test_email()

    assert response.context["form"].has_error("__all__", code)
    assert reason in BeautifulSoup(response.text, "html.parser").select_one("p[role=alert]").text
    assert ACCEPTED not in response.text


def test_another_backends_failure_is_a_fault_that_is_logged_without_its_text(healthy, settings, caplog):
    settings.EMAIL_DELIVERY_BACKEND = "tests.background.ExpiredApiKey"
    mail.send_mail("Hello", "", None, ["parent@example.org"])
    run_tasks()

    assert get_warned() == {"Email"}
    assert "ValueError" in caplog.text
    assert "offer@" not in caplog.text


def test_a_live_site_without_a_mail_server_is_warned_about(healthy, settings):
    settings.IS_HTTPS = True
    assert get_warned() == {"Email"}

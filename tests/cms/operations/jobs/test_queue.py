"""The task queue: email, retries and recovery."""

from datetime import timedelta
from io import StringIO

import pytest
from django.core import mail
from django.core.management import CommandError, call_command
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.models import JobRun
from cms.operations.jobs import heartbeats, queue
from tests.background import run_tasks

pytestmark = pytest.mark.usefixtures("db", "queued")
UNREACHABLE = "tests.background.UnreachableMailServer"


def send() -> None:
    mail.send_mail("Hello", "Private text", None, ["parent@example.org"])


def skip_wait() -> None:
    DBTaskResult.objects.update(run_after=timezone.now())


def test_an_email_waits_for_the_worker_arrives_unchanged_and_is_then_deleted():
    fields = {"to": ["a@example.org"], "cc": ["b@example.org"], "bcc": ["c@example.org"], "reply_to": ["d@example.org"]}
    message = mail.EmailMultiAlternatives("Café", "Text", headers={"Auto-Submitted": "auto-generated"}, **fields)
    message.attach_alternative("<p>Text</p>", "text/html")
    assert message.send() == 1
    assert not mail.outbox

    run_tasks()

    (sent,) = mail.outbox
    assert {name: getattr(sent, name) for name in fields} == fields
    assert (sent.subject, sent.body, sent.alternatives) == ("Café", "Text", message.alternatives)
    assert sent.message()["Auto-Submitted"] == "auto-generated"
    assert not DBTaskResult.objects.exists()


def test_an_email_with_a_calendar_entry_is_queued():
    entry = ("meeting.ics", "LOCATION:Café\r\n", "text/calendar; method=REQUEST")
    mail.EmailMessage("Hello", "Text", to=["a@example.org"], attachments=[entry]).send()
    assert not mail.outbox

    run_tasks()

    assert mail.outbox[0].attachments == [entry]


def test_an_email_is_retried_after_a_wait(settings):
    working, settings.EMAIL_DELIVERY_BACKEND = settings.EMAIL_DELIVERY_BACKEND, UNREACHABLE
    send()
    run_tasks()
    settings.EMAIL_DELIVERY_BACKEND = working
    run_tasks()
    assert not mail.outbox

    skip_wait()
    run_tasks()
    assert len(mail.outbox) == 1


def test_an_email_is_tried_for_a_day_and_never_waits_over_15_minutes(settings):
    settings.EMAIL_DELIVERY_BACKEND = UNREACHABLE
    send()
    run_tasks()
    waits = []
    while task := DBTaskResult.objects.filter(status="READY").first():
        waits.append(task.run_after - timezone.now())
        skip_wait()
        run_tasks()

    assert max(waits) <= timedelta(minutes=15)
    assert sum(waits, timedelta()) > timedelta(hours=23)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("server", "attempts", "code"),
    [
        (UNREACHABLE, 99, "ConnectionRefusedError"),
        ("tests.background.RelayDeniedMailServer", 99, "550 5.7.54"),
        ("tests.background.RejectingMailServer", 1, "550"),
    ],
)
def test_an_undeliverable_email_is_reported_and_its_content_erased(settings, caplog, server, attempts, code):
    settings.EMAIL_DELIVERY_BACKEND = server
    send()
    for _ in range(attempts + 1):
        skip_wait()
        run_tasks()

    task = DBTaskResult.objects.failed().get()
    assert len(task.worker_ids) == attempts
    assert [record.levelname for record in caplog.records] == ["WARNING"] * (attempts - 1) + ["ERROR"]
    assert caplog.text.count(f"({code})") >= attempts
    assert "parent@" not in caplog.text + str(DBTaskResult.objects.values().get())

    assert queue.delete_finished() == 0
    DBTaskResult.objects.update(finished_at=timezone.now() - timedelta(days=8))
    assert queue.delete_finished() == 1


def test_a_running_task_is_retried_only_once_its_worker_has_died():
    send()
    heartbeats.renew("first")
    assert queue.claim_next("email", "first")
    queue.recover_abandoned()
    skip_wait()
    assert queue.claim_next("email", "second") is None

    JobRun.objects.update(locked_until=timezone.now())
    queue.recover_abandoned()
    skip_wait()
    run_tasks()
    assert len(mail.outbox) == 1


@pytest.mark.everyday
def test_a_checkpoint_still_reports_a_failed_delivery(settings, tmp_path):
    settings.EMAIL_DELIVERY_BACKEND, settings.DATA_DIR = UNREACHABLE, tmp_path
    with pytest.raises(CommandError) as raised:
        call_command("ledger", "checkpoint", "--mail-to", "records@example.org", stdout=StringIO())
    assert isinstance(raised.value.__cause__, ConnectionRefusedError)

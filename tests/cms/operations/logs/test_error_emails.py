import logging
import threading

import pytest
from django.core.mail.backends.locmem import EmailBackend

from cms.operations.logs import error_emails


@pytest.fixture(autouse=True)
def handler(settings, monkeypatch):
    settings.OPERATOR_EMAIL = ["operator@example.org"]
    settings.EMAIL_DELIVERY_BACKEND = "django.core.mail.backends.locmem.EmailBackend"
    settings.EMAIL_BACKEND = "django.core.mail.backends.dummy.EmailBackend"  # stands for the queue
    (installed,) = (each for each in logging.root.handlers if isinstance(each, error_emails.OperatorEmailHandler))
    monkeypatch.setattr(installed, "_sent_at", {})
    return installed


def log_error(handler, line=1):
    handler.handle(logging.LogRecord("search", logging.ERROR, "outbox.py", line, "It failed.", (), None))


def test_an_error_is_emailed_once_without_personal_data(client, administrator, monkeypatch, mailoutbox):
    def fail(page, request):
        raise ValueError(request.GET["q"])

    monkeypatch.setattr("cms.models.HomePage.get_context", fail)
    client.raise_request_exception = False
    client.force_login(administrator)
    responses = [client.post("/?q=CV6", {"words": "my daughter"}) for _ in range(2)]

    (email,) = mailoutbox
    assert email.to == ["operator@example.org"]
    assert all(text in email.body for text in (responses[0]["X-Request-ID"], "in fail", "ValueError"))
    for text in ("CV6", "my daughter", administrator.email, client.session.session_key):
        assert text not in email.subject + email.body


def test_a_flood_of_different_errors_is_limited_until_the_hour_has_passed(handler, mailoutbox, monkeypatch):
    for line in range(30):
        log_error(handler, line)
    assert len(mailoutbox) == error_emails.MAX_PER_PERIOD

    monkeypatch.setattr(error_emails, "PERIOD_SECONDS", 0)
    log_error(handler)
    assert len(mailoutbox) == error_emails.MAX_PER_PERIOD + 1


def test_a_wrong_host_header_sends_nothing(client, home, mailoutbox):
    assert client.get("/", headers={"host": "wrong.example"}).status_code == 400
    assert mailoutbox == []


def test_a_request_does_not_wait_for_a_mail_server_that_fails(handler, monkeypatch, caplog):
    has_responded = threading.Event()

    def fail(*_):
        has_responded.wait(30)
        raise ConnectionRefusedError

    monkeypatch.setattr(EmailBackend, "send_messages", fail)
    request = threading.Thread(target=log_error, args=(handler,))
    request.start()
    request.join()
    (sender,) = (each for each in threading.enumerate() if each.name == "error-email")
    has_responded.set()
    sender.join()

    assert "could not be emailed" in caplog.text

from smtplib import SMTPDataError, SMTPRecipientsRefused
from unittest.mock import Mock
from urllib.error import HTTPError

import pytest
import requests
from django.core.mail import EmailMessage

from signpost.background import mail_errors
from signpost.background.mail import DirectEmailBackend

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("reply", "text", "is_bad"),
    [
        (550, "5.1.1 <a@example.org>: Recipient address rejected: User unknown", True),
        (550, "5.1.10 RESOLVER.ADR.RecipientNotFound", True),
        (550, "5.2.1 The account is disabled", True),
        (550, "Unrouteable address", True),
        (550, "5.4.1 Recipient address rejected: Access denied", True),
        (550, "5.5.0 Requested action not taken: mailbox\r\n unavailable", True),
        (550, "5.1.351 Remote server returned unknown recipient", True),
        (550, "5.0.350 Remote server returned an error -> 550 No such user", True),
        (550, "5.0.350 Remote server returned an error -> 550 Spam", False),
        (550, "5.4.1 Relay Access Denied", False),
        (450, "4.1.1 User unknown", False),
        (451, "4.7.500 Server busy. Please try again later", False),
        (550, "5.7.54 SMTP; Unable to relay recipient in non-accepted domain", False),
        (550, "5.1.0 <site@example.org>: Sender address rejected: User unknown", False),
        (553, "5.1.8 Domain of sender address does not exist", False),
        (550, "Sender verify failed: Unrouteable address", False),
        (550, "relay not permitted from 5.1.1.20", False),
    ],
)
def test_only_a_mailbox_error_is_a_bad_address(reply, text, is_bad):
    error = SMTPRecipientsRefused({"a@example.org": (reply, text.encode())})

    assert mail_errors.is_bad_address(error) is is_bad


def test_the_senders_full_mailbox_is_not_a_bad_address():
    error = SMTPDataError(554, b"5.2.2 mailbox full; site@example.org")

    assert (mail_errors.is_bad_address(error), mail_errors.describe(error)) == (False, "554 5.2.2")


class ServiceError(Exception):
    status_code = 403


@pytest.mark.parametrize(
    "error",
    [
        HTTPError("https://graph.example.org/users/a@example.org/sendMail", 403, "Forbidden", {}, None),
        requests.HTTPError("a@example.org", response=Mock(status_code=403)),
        ServiceError("a@example.org"),
    ],
)
def test_a_web_services_error_keeps_its_http_status(monkeypatch, error):
    monkeypatch.setattr("signpost.background.mail.get_connection", Mock(side_effect=error))

    with pytest.raises(OSError) as raised:  # noqa: PT011 (the backend's promise)
        DirectEmailBackend().send_messages([EmailMessage(to=["a@example.org"])])

    assert mail_errors.describe(raised.value) == "HTTP 403"

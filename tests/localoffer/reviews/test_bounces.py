"""Delivery reports in their various encodings, from files and from a mailbox."""

import base64
import json
import quopri
from http.server import BaseHTTPRequestHandler
from urllib.parse import parse_qsl

import pytest
from django.core.management import CommandError, call_command

from cms.operations.jobs.schedule import get_schedule
from localoffer.models import ReviewLink, ReviewRequest, ReviewSettings
from localoffer.reviews.actions.call import process_bounce
from localoffer.reviews.actions.request import message_id, send_review_requests
from signpost.background import mailbox
from tests.localoffer.reviews.support import MONDAY, create_listing
from tests.mail_servers import ImapHandler, running

STATUS = """Reporting-MTA: dns;mail.council.example

Final-Recipient: rfc822;hello@one.example
Action: failed
Status: 5.4.1
Diagnostic-Code: smtp;550 5.4.1 Recipient address
 rejected: Access denied.
"""
ENCODERS = {
    "7bit": bytes,
    "base64": base64.encodebytes,
    "Quoted-Printable": lambda data: quopri.encodestring(data).replace(b"right.", b"ri=\nght=2E"),
}


@pytest.fixture
def sent_id(directory, settings):
    settings.TODAY = MONDAY
    ReviewSettings.objects.create(is_on=True, most_a_day=2)
    create_listing("One")
    send_review_requests(today=MONDAY)
    return message_id(ReviewLink.objects.get())


def make_report(sent_id, returned_as="message/rfc822", status_as="message/delivery-status", encoding="7bit"):
    """Build a report as Exchange lays it out, with a folded Message-ID."""
    parts = {
        "text/html": "<p>Your message could not be delivered.</p>",
        status_as: STATUS,
        returned_as: f"To: hello@one.example\nMessage-ID:\n\t{sent_id}\nSubject: Are your details still correct?\n",
    }
    text = 'Content-Type: multipart/report; report-type=delivery-status;\n\tboundary="b"\n\n'
    for kind, body in parts.items():
        encoded = ENCODERS[encoding](body.encode()).decode()
        text += f"--b\nContent-Type: {kind}\nContent-Transfer-Encoding: {encoding}\n\n{encoded}\n"
    return f"{text}--b--\n".replace("\n", "\r\n")


@pytest.mark.parametrize("encoding", ENCODERS)
@pytest.mark.parametrize(
    ("returned_as", "status_as"),
    [
        ("text/rfc822-headers", "message/delivery-status"),
        ("message/rfc822", "message/delivery-status"),
        ("message/global-headers", "message/global-delivery-status"),
    ],
)
def test_a_bounce_is_matched_once_in_any_encoding(sent_id, returned_as, status_as, encoding):
    report = make_report(sent_id, returned_as, status_as, encoding).encode()

    assert [process_bounce(report), process_bounce(report)] == [1, 0]
    assert ReviewRequest.objects.bounced().exists()


def test_a_report_can_name_the_email_that_it_replies_to_but_a_persons_reply_is_no_bounce(sent_id):
    assert process_bounce(f"In-Reply-To: {sent_id}\n\n{STATUS}".encode()) == 0
    assert process_bounce(f"In-Reply-To: {sent_id}\n{make_report('')}".encode()) == 1


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_saved_report_is_read_and_unreadable_files_are_named(sent_id, tmp_path, capsys, encoding):
    (tmp_path / "saved.eml").write_bytes(make_report(sent_id).encode(encoding))
    (tmp_path / "outlook.msg").write_bytes(bytes.fromhex("d0cf11e0a1b11ae1"))

    with pytest.raises(SystemExit, match="1"):
        call_command("process_bounces", *(tmp_path / name for name in ("missing.eml", "outlook.msg", "saved.eml")))

    missing, outlook = capsys.readouterr().err.splitlines()
    assert "missing.eml" in missing
    assert "Save the email as .eml" in outlook
    assert ReviewRequest.objects.bounced().exists()


@pytest.fixture
def inbox(db, settings):
    with running(ImapHandler) as server:
        settings.BOUNCE_MAILBOX_URL = f"imap://offer%40example.org:p%2Fss@127.0.0.1:{server.port}"
        yield server


def test_the_worker_reads_each_email_in_the_mailbox_once(sent_id, inbox):
    (job,) = (job for job in get_schedule() if job.name == "process_bounces")
    summaries = [job.run()]
    for email in ("Subject: Thank you", make_report(sent_id)):
        inbox.emails.append(email)
        summaries.append(job.run())

    assert summaries == [f"{count} added to the call list" for count in (0, 0, 1)]
    assert sum("FETCH" in command for command in inbox.commands) == 2


@pytest.mark.parametrize(("password", "folder", "reply"), [("wrong", "", "LOGIN"), ("p%2Fss", "Lost", "EXAMINE")])
def test_a_mailbox_that_cannot_be_read_gives_the_servers_reply(inbox, settings, password, folder, reply):
    settings.BOUNCE_MAILBOX_URL = f"imap://offer%40example.org:{password}@127.0.0.1:{inbox.port}/{folder}"

    with pytest.raises(CommandError, match=f"{reply} failed"):
        call_command("process_bounces", "--mailbox")


class TokenHandler(BaseHTTPRequestHandler):
    def do_POST(self):
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        is_valid = (self.path, form["client_id"], form["client_secret"]) == ("/council", "app", "secret")
        self.send_response(200 if is_valid else 401)
        self.end_headers()
        self.wfile.write(
            json.dumps({"access_token": "token"} if is_valid else {"error_description": "Expired"}).encode()
        )


def test_a_microsoft_365_mailbox_is_read_with_an_applications_token(inbox, settings, monkeypatch):
    settings.BOUNCE_MAILBOX_URL = f"imap://offer%40example.org@127.0.0.1:{inbox.port}"
    settings.BOUNCE_TENANT_ID, settings.BOUNCE_CLIENT_ID, settings.BOUNCE_CLIENT_SECRET = "council", "app", "secret"
    inbox.emails.append("Subject: Hello")
    with running(TokenHandler) as entra:
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        monkeypatch.setattr(mailbox, "TOKEN_URL", f"http://127.0.0.1:{entra.port}/{{tenant}}")
        assert list(mailbox.fetch_new_emails()) == [b"Subject: Hello"]

        settings.BOUNCE_CLIENT_SECRET = "old"
        with pytest.raises(mailbox.MailboxError, match="Expired"):
            list(mailbox.fetch_new_emails())

"""The change feed and signed webhook messages."""

import base64
import hashlib
import hmac
import json
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.core import mail
from django.db import transaction
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from cms.models import User
from localoffer.lib import safe_http
from localoffer.listings.actions.suspend import suspend
from localoffer.models import ChangedListing, ListingChange, MessageState, Service, Webhook, WebhookMessage
from localoffer.webhooks import delivery, views
from localoffer.webhooks.delivery import RETRY_DELAYS, deliver
from localoffer.webhooks.events import process_queued_changes
from search.indexing import actions as indexing_actions
from tests.accounts import signed_in
from tests.background import run_tasks
from tests.localoffer.support.council import LISTINGS
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.feeds import run
from tests.localoffer.support.local_server import Server, serving

ATOM = "/local-offer/changes.atom"
NAME = "Saturday swimming"


@pytest.fixture
def swimming(council: None) -> Service:
    """A listing, with the initial changes already processed."""
    process_queued_changes()
    return Service.objects.get(name=NAME)


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[Server]:
    """A local receiver. Loopback addresses are allowed only for the test."""
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    with serving() as receiver:
        yield receiver


def recorded_changes() -> list[tuple[str, str]]:
    """Return (kind, listing name) for each change, oldest first."""
    names = dict(Service.objects.values_list("pk", "name"))
    return [(change.kind, names[change.service_id]) for change in ListingChange.objects.order_by("pk")]


def test_each_change_is_recorded_once(swimming: Service) -> None:
    assert sorted(recorded_changes()) == sorted(("added", row["name"]) for row in LISTINGS)
    ListingChange.objects.all().delete()

    swimming.description = "Now on Sundays."
    swimming.save()
    swimming.alert = "Bring a towel"
    swimming.save()
    assert process_queued_changes() == 1
    swimming.save()  # no public change
    assert process_queued_changes() == 0
    suspend(service=swimming, reason="x", by=User.objects.create_user(email="keeper@example.org"))
    process_queued_changes()

    assert recorded_changes() == [("changed", NAME), ("gone", NAME)]
    assert not ChangedListing.objects.exists()


def test_queue_entry_rolls_back_with_the_change(swimming: Service) -> None:
    with transaction.atomic():
        swimming.description = "Never."
        swimming.save()
        assert ChangedListing.objects.count() == 1
        transaction.set_rollback(True)
    assert not ChangedListing.objects.exists()


@pytest.mark.everyday
def test_atom_feed_is_paged(client: Client, swimming: Service, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(views, "PAGE_SIZE", 3)
    first = client.get(ATOM)
    page = BeautifulSoup(first.content, "xml")
    following = page.find("link", rel="next")["href"]
    second = BeautifulSoup(client.get(following).content, "xml")

    assert len(page.find_all("entry")) == 3
    titles = {item.title.text for item in [*page.find_all("entry"), *second.find_all("entry")]}
    assert titles == {f"Added: {item['name']}" for item in LISTINGS}
    assert second.find("link", rel="next") is None
    assert page.feed.find("author", recursive=False).find("name").text
    ids = {item.content.text for item in [*page.find_all("entry"), *second.find_all("entry")]}
    assert ids == {str(pk) for pk in Service.objects.values_list("pk", flat=True)}
    assert client.get(ATOM, headers={"If-None-Match": first["ETag"]}).status_code == 304

    suspend(service=swimming, reason="x", by=User.objects.create_user(email="keeper@example.org"))
    after = client.get(ATOM, headers={"If-None-Match": first["ETag"]})
    assert after.status_code == 200
    entry = BeautifulSoup(after.content, "xml").entry
    assert (entry.title.text, entry.category["term"]) == ("Gone: A listing that is no longer here", "gone")
    assert NAME not in client.get(f"{ATOM}?before=99999999").content.decode()


def test_control_characters_do_not_break_feeds(client: Client, swimming: Service) -> None:
    swimming.name, swimming.description = "Swimming\x02 club", "For\x0b all."
    swimming.save()
    indexing_actions.rebuild()

    for url in (ATOM, "/local-offer/search.atom?q=swimming"):
        assert "Swimming club" in BeautifulSoup(client.get(url).content, "xml").text

    swimming.full_clean()
    assert swimming.name == "Swimming club"


@pytest.mark.everyday
def test_message_has_standard_webhooks_signature(swimming: Service, server: Server) -> None:
    webhook = Webhook.objects.create(name="A neighbour", address=f"{server.address}/told?by=us")
    swimming.description = "Now on Sundays."
    swimming.save()

    assert run("send_webhooks") == (["1 changes, 1 delivered, 0 to try again, 0 given up"], 0)

    (request,) = server.asked
    payload = json.loads(request.body)
    assert (request.method, request.path, payload["type"]) == ("POST", "/told?by=us", "service.changed")
    assert payload["data"]["id"] == str(swimming.pk)
    assert payload["data"]["url"].endswith(f"/api/oruk/v3/services/{swimming.pk}")
    signed = f"{request.headers['webhook-id']}.{request.headers['webhook-timestamp']}.".encode() + request.body
    key = base64.b64decode(webhook.secret.removeprefix("whsec_"))
    expected = base64.b64encode(hmac.new(key, signed, hashlib.sha256).digest()).decode()
    assert request.headers["webhook-signature"] == f"v1,{expected}"
    assert abs(int(request.headers["webhook-timestamp"]) - timezone.now().timestamp()) < 60


def test_deliveries_can_be_left_to_the_worker(swimming: Service, server: Server, queued: None) -> None:
    Webhook.objects.create(name="A neighbour", address=f"{server.address}/")
    swimming.description = "Now on Sundays."
    swimming.save()

    assert run("send_webhooks", "--queue") == (["1 changes, 1 webhooks queued"], 0)
    assert run("send_webhooks", "--queue") == (["0 changes, 0 webhooks queued"], 0)
    assert not server.asked
    run_tasks()
    assert WebhookMessage.objects.get().state == MessageState.DELIVERED


def test_failed_delivery_is_retried_then_webhook_is_switched_off(swimming: Service, server: Server) -> None:
    webhook = Webhook.objects.create(name="A neighbour", address=f"{server.address}/")
    server.answers["/"] = (500, {})
    swimming.description = "Now on Sundays."
    swimming.save()
    process_queued_changes()
    now = timezone.now()
    for attempt, delay in enumerate(RETRY_DELAYS, start=1):
        assert deliver(now=now).again == 1
        message = WebhookMessage.objects.get()
        assert message.attempts == attempt
        assert deliver(now=now + timedelta(seconds=1)).again == 0
        WebhookMessage.objects.update(next_at=now)
        assert delay >= timedelta(minutes=1)

    deliver(now=now)
    webhook.refresh_from_db()
    assert not webhook.is_on
    assert "HTTP 500" in webhook.stopped_because
    assert len({request.headers["webhook-id"] for request in server.asked}) == 1

    server.answers["/"] = (200, {})
    webhook.is_on = True
    webhook.save()
    assert deliver(now=timezone.now()).delivered == 1


def test_one_rejected_message_does_not_switch_webhook_off(swimming: Service, server: Server) -> None:
    webhook = Webhook.objects.create(name="A neighbour", address=f"{server.address}/")
    swimming.description = "Now on Sundays."
    swimming.save()
    process_queued_changes()
    WebhookMessage.objects.update(attempts=len(RETRY_DELAYS))
    WebhookMessage.objects.create(webhook=webhook, state=MessageState.DELIVERED, last_tried_at=timezone.now())
    server.answers["/"] = (500, {})

    assert deliver(now=timezone.now()).given_up == 1

    webhook.refresh_from_db()
    assert webhook.is_on


def test_changes_while_off_are_delivered_when_switched_on(swimming: Service, server: Server) -> None:
    webhook = Webhook.objects.create(name="A neighbour", address=f"{server.address}/", is_on=False)
    swimming.description = "Now on Sundays."
    swimming.save()
    process_queued_changes()
    assert deliver(now=timezone.now()).delivered == 0

    webhook.is_on = True
    webhook.save()
    assert deliver(now=timezone.now()).delivered == 1
    assert json.loads(server.asked[0].body)["type"] == "service.changed"


def test_slow_receiver_does_not_block_others(
    swimming: Service, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("slow", "quick"):
        Webhook.objects.create(name=name, address=f"{server.address}/{name}")
    for description in ("Now on Sundays.", "Now on Mondays."):
        swimming.description = description
        swimming.save()
        process_queued_changes()
    monkeypatch.setattr(delivery, "MAX_SECONDS_PER_RUN", 0)  # the first message uses up the time

    assert deliver(now=timezone.now()).delivered == 2
    assert {request.path for request in server.asked} == {"/slow", "/quick"}
    assert deliver(now=timezone.now()).delivered == 2


@pytest.mark.everyday
def test_trickled_headers_time_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    with socket.create_server(("127.0.0.1", 0)) as listening:

        def drip() -> None:
            with listening.accept()[0] as asking, suppress(OSError):
                asking.sendall(b"HTTP/1.1 200 OK\r\n")
                while True:
                    asking.sendall(b"X-More: to come\r\n")
                    time.sleep(0.05)

        dripping = threading.Thread(target=drip)
        dripping.start()
        with pytest.raises(safe_http.RequestError, match="timed out"):
            safe_http.send_request("GET", f"http://127.0.0.1:{listening.getsockname()[1]}/", headers={}, patience=0.3)
        dripping.join()


def test_410_switches_webhook_off_and_emails_owner(
    swimming: Service, server: Server, django_capture_on_commit_callbacks
) -> None:
    administrator = signed_in("Administrator")
    owner = User.objects.get(email="administrator@example.org")
    webhook = Webhook.objects.create(name="A neighbour", address=f"{server.address}/", owner=owner)
    server.answers["/"] = (410, {})
    swimming.delete()
    with django_capture_on_commit_callbacks(execute=True):
        run("send_webhooks")
    (sent,) = mail.outbox
    assert (sent.to, sent.subject) == ([owner.email], "Webhook switched off: A neighbour")
    assert reverse("webhooks:edit", args=[webhook.pk]) in sent.body
    assert dashboard_links(administrator) == {
        "1 webhook switched off after failed deliveries": reverse("webhooks:index")
    }
    webhook.refresh_from_db()
    assert json.loads(server.asked[0].body)["type"] == "service.gone"
    assert not webhook.is_on


@pytest.mark.everyday
@pytest.mark.parametrize(
    "address",
    ["http://127.0.0.1:9/", "http://[::1]/", "http://169.254.169.254/latest/", "http://10.0.0.1/", "http://[::ffff:10.0.0.1]/", "http://[64:ff9b::a00:1]/", "http://localhost/", "file:///etc/passwd", "http://a@1.1.1.1/"],
)  # fmt: skip
def test_private_and_invalid_urls_are_rejected(address: str) -> None:
    with pytest.raises(safe_http.ForbiddenURLError):
        safe_http.send_request("POST", address, headers={}, body=b"x")


@pytest.mark.everyday
def test_a_redirect_is_not_followed(server: Server) -> None:
    server.answers["/"] = (302, {"Location": "/elsewhere"})
    assert safe_http.send_request("POST", server.address, headers={}, body=b"x").status == 302
    assert [each.path for each in server.asked] == ["/"]


def test_administrator_can_add_and_test_a_webhook(editor: Client, server: Server) -> None:
    administrator, address = signed_in("Administrator"), reverse("webhooks:add")
    values = form_of(administrator, address) | {"name": "A neighbour", "is_on": "on"}
    assert (
        "starts with https://"
        in administrator.post(address, values | {"address": "http://example.org"}).content.decode()
    )
    for private_url in ("https://10.0.0.1/told", "https://[::1]/told", "https://database.internal/told"):
        assert "private network" in administrator.post(address, values | {"address": private_url}).content.decode()
    administrator.post(address, values | {"address": "https://example.org/told"})
    webhook = Webhook.objects.get()
    assert webhook.owner == User.objects.get(email="administrator@example.org")
    edit = administrator.get(reverse("webhooks:edit", args=[webhook.pk])).content.decode()
    assert webhook.secret in edit

    Webhook.objects.update(address=f"{server.address}/")
    content = administrator.post(reverse("webhooks:test", args=[webhook.pk]), follow=True).content.decode()

    assert "Test message delivered" in content
    assert json.loads(server.asked[0].body)["type"] == "test"
    assert WebhookMessage.objects.get().state == MessageState.DELIVERED
    assert "HTTP 200" in administrator.get(reverse("webhook_messages:index")).content.decode()
    assert editor.get(address).status_code == 302
    assert webhook.secret not in editor.get(reverse("webhooks:edit", args=[webhook.pk]), follow=True).content.decode()

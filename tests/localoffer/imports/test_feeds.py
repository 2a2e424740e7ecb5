"""Reading paged feeds from a local server, and pages saved from them."""

import json
import threading
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

import pytest
from django.urls import reverse

from localoffer.imports import sources
from localoffer.imports.exceptions import BrokenRow, SourceWarning
from localoffer.imports.feeds import client, download
from localoffer.imports.feeds.client import FeedClient
from localoffer.lib import safe_http
from localoffer.lib.safe_http.retry_after import parse_retry_after
from localoffer.models import Service, Source, SourceRecord
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.localoffer.support.feeds import a_service, at_a_place, run, write_feed

LIST = "/api/services"


class Feed:
    """`list` answers a list request from its page number and size. `details` maps an ID to its answer.

    An answer is a body, or a tuple of a status, a body and optional headers.
    """

    def __init__(self):
        self.list = lambda number, size: (404, {})
        self.details = {}
        self.requests = []

    def answer(self, target):
        self.requests.append(target)
        url = urlsplit(target)
        query = dict(parse_qsl(url.query))
        if url.path == LIST:
            answer = self.list(int(query["page"]), int(query.get("per_page", 0)))
        else:
            answer = self.details.get(url.path.removeprefix(f"{LIST}/"), (404, {}))
        return (*answer, {})[:3] if isinstance(answer, tuple) else (200, answer, {})

    def serve(self, *pages):
        self.list = lambda number, size: pages[number - 1] if number <= len(pages) else (404, {})

    def read(self, **options):
        return list(sources.rows(self.url, client=FeedClient(**options)))


@pytest.fixture
def feed(monkeypatch):
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    feed = Feed()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            status, body, headers = feed.answer(self.path)
            self.send_response(status)
            for name, value in headers.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body if isinstance(body, bytes) else json.dumps(body).encode())

        def log_message(self, *args):
            pass

    server = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
    feed.url = f"http://127.0.0.1:{server.server_port}/api"
    yield feed
    server.shutdown()
    server.server_close()


def page(*names, **envelope):
    return {"contents": [a_service(name, contacts=[]) for name in names]} | envelope


def summaries(*names):
    return {"last_page": True, "contents": [a_service(name) for name in names]}


def names(rows):
    return [row["name"] for row in rows if isinstance(row, dict)]


def is_incomplete(rows):
    return any(isinstance(row, SourceWarning) and row.is_incomplete for row in rows)


ENVELOPES = [
    lambda number: {"page_number": number, "total_pages": 3, "last_page": number == 3},
    lambda number: {"number": number, "totalPages": 3, "last": number == 3},
    lambda number: {"totalPages": "3"},
    lambda number: {"last_page": str(number == 3)},
]


@pytest.mark.parametrize("envelope", ENVELOPES)
def test_reading_stops_at_the_last_page_and_full_services_are_not_refetched(feed, envelope):
    feed.serve(*(page(f"Club {number}", **envelope(number)) for number in (1, 2, 3)), (500, {}))

    assert feed.read() == page("Club 1", "Club 2", "Club 3")["contents"]
    assert len(feed.requests) == 3


@pytest.mark.parametrize("failure", [(404, {}), (500, {}), b"<html>", {"error": "Try later"}])
@pytest.mark.parametrize("envelope", ENVELOPES)
def test_failed_middle_page_fails_the_import(feed, envelope, failure):
    feed.serve(page("One", **envelope(1)), failure, page("Three", **envelope(3)))

    with pytest.raises(UnreadableInputError, match="page=2"):
        feed.read()


@pytest.mark.parametrize("end", [(404, {}), page(), page("Two")])
def test_feed_without_paging_fields_ends_at_a_missing_empty_or_repeated_page(feed, end):
    feed.serve(page("One"), page("Two"), end)

    assert feed.read() == page("One", "Two")["contents"]


def test_page_wrongly_marked_as_last_does_not_hide_the_rest(feed):
    feed.serve(page("One", last_page=True, total_items=2), page("Two", last_page=True, total_items=2))

    assert feed.read() == page("One", "Two")["contents"]


def test_pages_numbered_from_zero_are_all_read(feed):
    feed.list = lambda number, size: page(f"Club {number}", first=number == 0, last=number == 1, totalPages=2)

    assert names(feed.read()) == ["Club 0", "Club 1"]


def test_feed_that_ignores_the_page_number_is_incomplete(feed):
    feed.list = lambda number, size: page("One", total_pages=999)

    rows = feed.read()

    assert (names(rows), is_incomplete(rows)) == (["One"], True)


def test_repeated_page_does_not_end_the_feed(feed):
    feed.serve(*(page(name, total_pages=3) for name in ("One", "One", "Two")))

    assert names(feed.read()) == ["One", "Two"]


def test_empty_middle_page_makes_the_feed_incomplete(feed):
    feed.serve(page("One", total_pages=3), page(total_pages=3))

    assert is_incomplete(feed.read())


def test_endless_feed_is_rejected(feed, monkeypatch):
    monkeypatch.setattr(download, "MAX_PAGES", 5)
    feed.list = lambda number, size: page(f"Club {number}")

    with raises_code(UnreadableInputError, "too_many_pages"):
        feed.read()


def test_deeply_nested_row_does_not_affect_others(feed):
    feed.serve(b'{"contents": [' + b"[" * 990 + b"]" * 990 + b', {"id": 1, "name": "One", "contacts": []}]}')

    rows = feed.read()

    assert (len(rows), names(rows)) == (2, ["One"])


def outpost_directory(total, *, cap, rejects_above=1000):
    def answer(number, size):
        if size > rejects_above:
            return 400, {}
        size = min(size or 20, cap)
        keys = range(total)[(number - 1) * size : number * size]
        content = [{"id": key, "name": f"Club {key}", "organisation": {}} for key in keys]
        return {"number": number, "totalElements": total, "last": number * size >= total, "content": content}

    return answer


@pytest.mark.parametrize(("cap", "rejects_above", "requests"), [(200, 200, 25), (50, 200, 100), (200, 100, 51)])
def test_5000_outpost_services_fit_the_rate_limit(feed, cap, rejects_above, requests):
    feed.list = outpost_directory(5000, cap=cap, rejects_above=rejects_above)

    assert len(feed.read()) == 5000
    assert len(feed.requests) == requests


def test_server_that_rejects_any_page_size_is_read_at_its_default(feed):
    feed.list = outpost_directory(30, cap=20, rejects_above=0)

    assert len(feed.read()) == 30


def test_oversized_later_page_restarts_with_smaller_pages(feed, monkeypatch):
    feed.list = outpost_directory(400, cap=200)
    monkeypatch.setattr(limits, "MAX_FEED_PAGE_BYTES", len(json.dumps(feed.list(1, 200))))

    assert [row["id"] for row in feed.read()] == list(range(400))


@pytest.mark.parametrize("status", [429, 503])
def test_retry_after_is_honoured(feed, status):
    answers = iter([(status, {}, {"Retry-After": "900"}), page("One", last_page=True)])
    feed.list = lambda number, size: next(answers)
    waits, lines = [], []

    assert names(feed.read(sleep=waits.append, progress=lines.append)) == ["One"]
    assert waits == [900]
    assert "900" in lines[0]


@pytest.mark.parametrize(
    ("header", "seconds"),
    [
        ("7", 7),
        ("Fri, 01 Jan 2027 00:02:00 GMT", 120),
        ("Thu, 31 Dec 2026 00:00:00 GMT", 0),
        ("soon", None),
        ("inf", None),
    ],
)
def test_retry_after_is_seconds_or_a_date(header, seconds):
    assert parse_retry_after(header, now=datetime(2027, 1, 1, tzinfo=UTC)) == seconds


@pytest.mark.parametrize(("header", "code", "expected"), [("86400", "rate_limited", []), ("5", "http_error", [5] * 3)])
def test_waiting_is_bounded(feed, header, code, expected):
    feed.serve((429, {}, {"Retry-After": header}))
    waits = []

    with raises_code(UnreadableInputError, code):
        feed.read(sleep=waits.append)
    assert waits == expected


@pytest.mark.django_db
def test_admin_does_not_wait_for_a_rate_limit(feed, admin_client):
    feed.serve((429, {}, {"Retry-After": "40"}))
    source = Source.objects.create(name="feed", feed=feed.url)

    response = admin_client.post(reverse("imports:read"), {"source": source.pk}, follow=True)

    assert "import_services command" in response.content.decode()
    assert len(feed.requests) == 1


def test_summaries_are_completed_from_the_details_endpoint(feed):
    feed.serve({"last": True, "content": [{"id": "a/b", "name": "One", "url": "https://example.org"}]})
    feed.details["a%2Fb"] = {"id": "a/b", "name": "One", "regular_schedules": [{"weekday": 1}]}

    assert feed.read() == [feed.details["a%2Fb"] | {"url": "https://example.org"}]


@pytest.mark.parametrize("answer", [(500, {}), b"<html>", {"error": "Try later"}, a_service("Another"), []])
def test_unusable_details_reject_the_service(feed, answer):
    feed.serve(summaries("One"))
    feed.details[a_service("One")["id"]] = answer

    [row] = feed.read()

    assert isinstance(row, BrokenRow)


@pytest.mark.django_db
def test_failed_details_keep_the_listing_and_do_not_mark_it_as_gone(feed):
    one, two = (a_service(name, service_at_locations=at_a_place(), description="Full") for name in ("One", "Two"))
    feed.serve(summaries("One", "Two"))
    feed.details = {one["id"]: one, two["id"]: two}
    run("import_services", feed.url)
    del feed.details[one["id"]]

    output, code = run("import_services", feed.url)

    assert (code, output[-1]) == (1, "0 added, 0 changed, 1 unchanged, 0 gone, 1 refused")
    assert output[0].startswith(f"refused {one['id']}")
    assert "Full" in Service.objects.get(pk=one["id"]).description


@pytest.mark.django_db
def test_short_feed_warns_and_marks_nothing_as_gone(feed):
    feed.serve(page("One", "Two", last_page=True, total_items=2))
    run("import_services", feed.url)
    feed.serve(page("One", last_page=True, total_items="2"), (500, {}))

    output, code = run("import_services", feed.url)

    assert (code, output[-1]) == (0, "0 added, 0 changed, 1 unchanged, 0 gone, 0 refused")
    assert "1 of its 2 services" in output[0]

    feed.serve(page("One", last_page=True, total_items=1))
    run("import_services", feed.url)

    assert SourceRecord.objects.filter(gone_on__isnull=False).count() == 1


@pytest.mark.parametrize("answer", [(500, {}), b"<html>", 7, (404, {}), {"error": "Try later"}])
@pytest.mark.django_db
def test_failing_feed_is_reported(feed, answer):
    feed.serve(answer)

    output, code = run("import_services", feed.url)

    assert code == 2
    assert output[-1].startswith(feed.url)


@pytest.mark.parametrize(
    ("envelope", "expected"),
    [
        ({"total_items": 2}, True),
        ({"last": "false"}, True),
        ({"totalPages": 3, "last": True}, True),
        ({"total_items": 1}, False),
    ],
)
def test_saved_page_of_a_longer_feed_is_incomplete(tmp_path, envelope, expected):
    assert is_incomplete(sources.rows(write_feed(tmp_path / "page.json", page("One", **envelope)))) == expected


def test_saved_list_without_nested_data_says_what_is_missing(tmp_path):
    rows = list(sources.rows(write_feed(tmp_path / "page.json", summaries("One"))))

    assert rows == [a_service("One"), download.SUMMARIES_WARNING]


@pytest.mark.parametrize("path", ["", "/feed.csv"])
def test_private_network_urls_are_rejected(feed, monkeypatch, path):
    monkeypatch.undo()

    with raises_code(UnreadableInputError, "private_network"):
        list(sources.rows(feed.url + path))
    assert not feed.requests


def test_redirects_are_followed_except_to_private_networks(feed, monkeypatch):
    feed.serve((301, {}, {"Location": f"{LIST}/moved"}))
    feed.details["moved"] = page("One", last_page=True)
    assert names(feed.read()) == ["One"]

    verdicts = iter([True, False])
    monkeypatch.setattr(safe_http, "is_public", lambda address: next(verdicts))
    with raises_code(UnreadableInputError, "private_network"):
        feed.read()


def test_slow_feed_times_out(feed, monkeypatch):
    monkeypatch.setattr(client, "PAGE_TIMEOUT_SECONDS", -1)

    with pytest.raises(UnreadableInputError, match="timed out"):
        feed.read()

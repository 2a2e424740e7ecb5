"""Reading paged feeds without trusting their totals."""

import json
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from localoffer.imports import sources
from localoffer.lib import safe_http
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.localoffer.support.feeds import a_service, run
from tests.localoffer.support.local_server import serving

Answer = tuple[int, Any]


@pytest.fixture
def serve(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[[Callable[[int], Answer]], str]]:
    """Return a function that serves `answer(page_number)` locally and returns the feed's base URL."""
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    servers: list[HTTPServer] = []

    def start(answer: Callable[[int], Answer]) -> str:
        class Feed(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                url = urlsplit(self.path)
                assert url.path == "/api/services"
                code, body = answer(int(parse_qs(url.query)["page"][0]))
                self.send_response(code)
                self.end_headers()
                self.wfile.write(body if isinstance(body, bytes) else json.dumps(body).encode())

            def log_message(self, *args: Any) -> None:
                pass

        server = HTTPServer(("127.0.0.1", 0), Feed)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        servers.append(server)
        return f"http://127.0.0.1:{server.server_port}/api"

    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


def page(*names: str, **envelope: Any) -> dict[str, Any]:
    return {
        "total_items": 1,
        "total_pages": 1,
        "last_page": True,
        "contents": [a_service(name) for name in names],
    } | envelope


def names(rows: Any) -> list[str]:
    return [row["name"] for row in rows]


def test_pages_are_read_regardless_of_envelope_totals(serve: Any) -> None:
    pages = {1: page("One", "Two"), 2: page("Three"), 3: page(empty=True)}

    assert names(sources.rows(serve(lambda number: (200, pages[number])))) == ["One", "Two", "Three"]


def test_feed_that_repeats_one_page_ends(serve: Any) -> None:
    assert names(sources.rows(serve(lambda number: (200, page("One", total_pages=999))))) == ["One"]


def test_a_page_that_is_missing_is_the_end(serve: Any) -> None:
    base = serve(lambda number: (200, page("One")) if number == 1 else (404, {}))

    assert names(sources.rows(base + "/services")) == ["One"]


def test_endless_feed_is_rejected(serve: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sources, "MAX_PAGES", 5)

    with pytest.raises(UnreadableInputError, match="more than 5 pages"):
        list(sources.rows(serve(lambda number: (200, page(f"Club {number}")))))


@pytest.mark.parametrize("answer", [(500, {}), (200, b"<html>"), (200, 7), (404, {})])
@pytest.mark.django_db
def test_failing_feed_is_reported(serve: Any, answer: Answer) -> None:
    base = serve(lambda number: answer)

    output, code = run("import_services", base)

    assert code == 2
    assert output[-1].startswith(base)


@pytest.mark.django_db
def test_a_feed_that_fails_half_way_marks_nothing_as_gone(serve: Any) -> None:
    failing = False

    def answer(number: int) -> Answer:
        if number == 2 and failing:
            return 500, {}
        return 200, page("One") if number == 1 else page("Two") if number == 2 else page()

    base = serve(answer)
    run("import_services", base)
    failing = True

    output, code = run("import_services", base)

    assert code == 2
    assert "gone" not in output[-1]


def test_deeply_nested_row_does_not_affect_others(serve: Any) -> None:
    deep = b'{"contents": [' + b"[" * 990 + b"]" * 990 + b", " + json.dumps(a_service("One")).encode() + b"]}"

    rows = list(sources.rows(serve(lambda number: (200, deep))))

    assert len(rows) == 2
    assert rows[1]["name"] == "One"


def test_repeated_page_does_not_end_the_feed(serve: Any) -> None:
    pages = {1: page("One"), 2: page("One"), 3: page("Two"), 4: page()}

    assert names(sources.rows(serve(lambda number: (200, pages[number])))) == ["One", "Two"]


@pytest.mark.django_db
def test_error_page_marks_nothing_as_removed(serve: Any) -> None:
    is_healthy = True
    base = serve(
        lambda number: (200, page("One") if number == 1 else page()) if is_healthy else (200, {"error": "Try later"})
    )
    run("import_services", base)
    is_healthy = False

    output, code = run("import_services", base)

    assert code == 2
    assert output[0] == "0 added, 0 changed, 0 unchanged, 0 gone, 0 refused"
    assert "no list of services" in output[-1]


@pytest.mark.parametrize(
    "address", ["http://127.0.0.1:9/api", "http://169.254.169.254/latest", "http://[::1]/feed.csv"]
)
def test_private_network_urls_are_rejected(address: str) -> None:
    with raises_code(UnreadableInputError, "private_network"):
        list(sources.rows(address))


def test_redirects_are_followed_except_to_private_networks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    with serving() as server:
        server.answers["/api/services?page=1"] = (301, {"Location": "/new/services?page=1"})
        server.bodies["/new/services?page=1"] = json.dumps([a_service("One")]).encode()
        assert names(sources.rows(f"{server.address}/api")) == ["One"]
        server.answers["/api/services?page=1"] = (302, {"Location": "http://10.0.0.1/admin"})
        with raises_code(UnreadableInputError, "private_network"):
            list(sources.rows(f"{server.address}/api"))


def test_slow_feed_times_out(serve: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sources, "PAGE_TIMEOUT_SECONDS", -1)
    with pytest.raises(UnreadableInputError, match="timed out"):
        list(sources.rows(serve(lambda number: (200, page("One")))))

"""An HTTP server that answers like an empty search cluster, for faults that a real one cannot produce on demand."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit


class MockCluster(ThreadingHTTPServer):
    """Records each request. Set an attribute to cause its fault."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.requests: list[tuple[str, str]] = []  # The last part of the path, and the Accept header.
        self.indexes: dict[str, dict] = {}
        self.titles: list[str] = []
        self.fixed_reply: tuple[int, str | dict] | None = None
        self.search_fields: dict[str, dict] = {}  # Extra response fields, for "_search" or "_msearch".
        self.bulk_statuses: dict[str, int] = {}  # By document title.
        self.loses_alias_reply = False

    def reply(self, method: str, path: str, body: str) -> tuple[int, str | dict]:
        name = path.rpartition("/")[2]
        lines = [json.loads(line) for line in body.splitlines()]
        if self.fixed_reply:
            return self.fixed_reply
        if name == "_search":
            return 200, _no_results(lines[0]) | self.search_fields.get(name, {})
        if name == "_msearch":
            return 200, {"responses": [_no_results(line) | self.search_fields.get(name, {}) for line in lines[1::2]]}
        if name == "_bulk":
            return 200, {"items": [self._index(*pair) for pair in zip(lines[::2], lines[1::2], strict=True)]}
        if name == "_aliases":
            return self._swap(lines[0]["actions"])
        if method == "PUT":
            self.indexes[name] = {"aliases": {}}
        elif method == "DELETE":
            self.indexes.pop(name, None)
        return 200, self.indexes if method == "GET" else {"acknowledged": True}

    def _index(self, action: dict, document: dict) -> dict:
        item = action["index"] | {"status": self.bulk_statuses.get(document["title"], 201)}
        if item["status"] != 201:
            return {"index": item | {"error": {"type": "some_exception", "reason": document["title"]}}}
        self.titles.append(document["title"])
        return {"index": item}

    def _swap(self, actions: list[dict]) -> tuple[int, dict]:
        add, *removals = actions
        if any(removal["remove_index"]["index"] not in self.indexes for removal in removals):
            return 404, {"error": {"type": "index_not_found_exception"}}
        self.indexes[add["add"]["index"]]["aliases"][add["add"]["alias"]] = {}
        for removal in removals:
            del self.indexes[removal["remove_index"]["index"]]
        if self.loses_alias_reply:
            raise ConnectionAbortedError
        return 200, {"acknowledged": True}


def _no_results(search: dict) -> dict:
    aggregations = {
        name: {"value": None, "buckets": {key: {"doc_count": 0} for key in spec.get("filters", {}).get("filters", ())}}
        for name, spec in search.get("aggs", {}).items()
    }
    hits = {"total": {"value": 0}, "hits": []}
    return {"timed_out": False, "_shards": {"failed": 0}, "hits": hits, "aggregations": aggregations}


class _Handler(BaseHTTPRequestHandler):
    server: MockCluster

    def respond(self) -> None:
        path = urlsplit(self.path).path
        self.server.requests.append((path.rpartition("/")[2], self.headers["Accept"]))
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        with suppress(ConnectionAbortedError):
            status, reply = self.server.reply(self.command, path, body)
            self.send_response(status)
            self.send_header("Content-Type", "text/html" if isinstance(reply, str) else "application/json")
            self.end_headers()
            self.wfile.write((reply if isinstance(reply, str) else json.dumps(reply)).encode())

    do_GET = do_POST = do_PUT = do_DELETE = respond

    def log_message(self, *arguments) -> None:
        pass


@contextmanager
def mock_cluster() -> Iterator[MockCluster]:
    with MockCluster() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()

"""Measure the processor time of requests sent straight to a WSGI application.

Run as a script, it measures the stock Wagtail site's home page once for each line on standard input.
"""

import gzip
import io
import sys
import time
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote, urlencode

HOST = "127.0.0.1:8000"


@dataclass(frozen=True, slots=True)
class Response:
    status: int
    headers: dict[str, str]
    content: bytes
    milliseconds: float

    @property
    def body(self) -> bytes:
        is_compressed = self.headers.get("Content-Encoding") == "gzip"
        return gzip.decompress(self.content) if is_compressed else self.content


def send_request(application: Any, url: str, cookie: str = "", form: dict[str, Any] | None = None) -> Response:
    """Send a GET, or a POST of `form`, from a client that accepts gzip."""
    path, _, query = url.partition("?")
    environ = {
        "REQUEST_METHOD": "GET",
        "PATH_INFO": unquote(path, "iso-8859-1"),
        "QUERY_STRING": query,
        "SERVER_NAME": "127.0.0.1",
        "SERVER_PORT": "8000",
        "REMOTE_ADDR": "127.0.0.1",
        "HTTP_HOST": HOST,
        "HTTP_ACCEPT_ENCODING": "gzip",
        "HTTP_COOKIE": cookie,
        "wsgi.input": io.BytesIO(),
        "wsgi.url_scheme": "http",
    }
    if form is not None:
        data = urlencode(form, doseq=True).encode()
        environ |= {
            "REQUEST_METHOD": "POST",
            "CONTENT_TYPE": "application/x-www-form-urlencoded",
            "CONTENT_LENGTH": str(len(data)),
            "HTTP_ORIGIN": f"http://{HOST}",
            "wsgi.input": io.BytesIO(data),
        }
    heads = []
    started = time.process_time()
    body = application(environ, lambda status, headers: heads.append((status, headers)))
    content = b"".join(body)
    body.close()
    milliseconds = (time.process_time() - started) * 1000
    [(status, headers)] = heads
    return Response(int(status.split()[0]), dict(headers), content, milliseconds)


if __name__ == "__main__":
    from django.core.wsgi import get_wsgi_application

    stock_application = get_wsgi_application()
    for _ in sys.stdin:
        response = send_request(stock_application, "/")
        assert response.status == 200
        print(response.milliseconds, flush=True)

"""HTTP requests to untrusted URLs, with protection against server-side request forgery (SSRF).

The host is resolved once and all its IP addresses must be public. The connection is made to the resolved address,
which defeats DNS rebinding. Each redirect is checked in the same way.
"""

import io
import ipaddress
import socket
import ssl
import string
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any
from urllib.parse import quote, unquote, urljoin, urlsplit

import idna
from django.utils.encoding import iri_to_uri

SOCKET_TIMEOUT = 10
TOTAL_TIMEOUT = 60.0
MAX_BODY_BYTES = 256_000
MAX_REDIRECTS = 5
REDIRECT_STATUSES = frozenset({301, 302, 303, 307, 308})
PORTS = {"http": 80, "https": 443}
_NAT64 = ipaddress.ip_network("64:ff9b::/96")


class RequestError(Exception):
    """The request got no response."""

    def __init__(self, message: str, code: str = "request_failed") -> None:
        super().__init__(message)
        self.code = code


class ForbiddenURLError(RequestError):
    """The URL is invalid or points to a private network."""


class RedirectError(RequestError):
    """The URL redirects too many times, or to an invalid URL."""


@dataclass(frozen=True, slots=True)
class Response:
    """An HTTP response, with lower-case header names and a body that may be truncated."""

    status: int
    headers: Mapping[str, str] = field(default_factory=dict)
    body: bytes = b""
    # False if the body is shorter than the length that the server declared.
    is_complete: bool = True


def is_public(address: str) -> bool:
    """Return whether an IP address is public. IPv6 addresses that embed an IPv4 address are judged by that address."""
    ip = ipaddress.ip_address(address)
    if isinstance(ip, ipaddress.IPv6Address):
        inner = ip.ipv4_mapped or ip.sixtofour or (ip.teredo and ip.teredo[1])
        if ip in _NAT64:
            inner = ipaddress.IPv4Address(int(ip) & 0xFFFFFFFF)
        if inner:
            return is_public(str(inner))
    return ip.is_global and not ip.is_multicast


def is_private_host(host: str) -> bool:
    """Return whether a host name or IP address is evidently private, without a DNS lookup."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return "." not in host.rstrip(".") or host.endswith((".internal", ".local", ".localhost"))
    return not is_public(host)


def send_request(
    method: str,
    address: str,
    *,
    headers: Mapping[str, str],
    body: bytes | None = None,
    most: int = MAX_BODY_BYTES,
    patience: float = TOTAL_TIMEOUT,
) -> Response:
    """Send one request without following redirects. Raises RequestError.

    At most `most` bytes of the body are read, and the whole response must arrive within `patience` seconds.
    """
    try:
        parts = urlsplit(address.strip())
        port = parts.port or PORTS.get(parts.scheme, 0)
        host = _encode_host(parts.hostname or "")
        target = iri_to_uri((parts.path or "/") + (f"?{parts.query}" if parts.query else ""))
    except ValueError:
        raise ForbiddenURLError("it is not an HTTP or HTTPS URL", code="invalid_url") from None
    if parts.scheme not in PORTS or not host or not port or parts.username is not None:
        raise ForbiddenURLError("it is not an HTTP or HTTPS URL", code="invalid_url")
    connection = _connection(parts.scheme, host, port, _resolve_public_ip(host, port))
    deadline = time.monotonic() + patience
    connection.response_class = lambda *args, **kwargs: _with_deadline(HTTPResponse(*args, **kwargs), deadline)  # type: ignore[assignment]
    try:
        connection.request(method, target, body=body, headers=dict(headers))
        response = connection.getresponse()
        content = _read_body(response, most) if method != "HEAD" else b""
        response_headers = {name.lower(): value for name, value in response.getheaders()}
        return Response(response.status, response_headers, content, is_complete=not response.length)
    except ssl.SSLError as error:
        raise RequestError(
            f"its certificate is not valid: {error.reason or error}"[:200], code="invalid_certificate"
        ) from None
    except (OSError, HTTPException, ValueError) as error:
        raise RequestError(str(error)[:200] or type(error).__name__, code="connection_failed") from None
    finally:
        connection.close()


def get(
    address: str, *, headers: Mapping[str, str], most: int = MAX_BODY_BYTES, patience: float = TOTAL_TIMEOUT
) -> Response:
    """Send a GET request, following and checking redirects. Raises RequestError."""
    return follow_redirects(
        address, lambda url: send_request("GET", url, headers=headers, most=most, patience=patience)
    )[1]


def follow_redirects(address: str, asked: Callable[[str], Response]) -> tuple[str, Response]:
    """Call `asked` with each URL in a redirect chain, and return the final URL and response. Raises RequestError."""
    for _ in range(MAX_REDIRECTS + 1):
        response = asked(address)
        if response.status not in REDIRECT_STATUSES or "location" not in response.headers:
            return address, response
        try:
            # http.client decodes headers as Latin-1, so this escapes the bytes that the server sent.
            location = quote(response.headers["location"].strip(), safe=string.punctuation, encoding="latin-1")
            address = urljoin(address, location)
        except ValueError:
            raise RedirectError("it redirects to an invalid URL", code="invalid_redirect") from None
    raise RedirectError(f"it redirects more than {MAX_REDIRECTS} times", code="too_many_redirects")


def _encode_host(host: str) -> str:
    """Return the ASCII form of a host name. Raises ValueError."""
    return host if unquote(host).isascii() else idna.encode(unquote(host), uts46=True).decode()


def _read_body(response: HTTPResponse, max_bytes: int) -> bytes:
    content = bytearray()
    while len(content) < max_bytes and (chunk := response.read1(min(65_536, max_bytes - len(content)))):
        content += chunk
    return bytes(content)


class _DeadlineReader(io.RawIOBase):
    """A socket reader with an overall deadline, because a server can trickle its headers as well as its body."""

    def __init__(self, raw: io.RawIOBase, until: float) -> None:
        self._raw = raw
        self._until = until

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int | None:
        if time.monotonic() > self._until:
            raise TimeoutError("the request timed out")
        return self._raw.readinto(buffer)

    def close(self) -> None:
        self._raw.close()
        super().close()


def _with_deadline(response: HTTPResponse, deadline: float) -> HTTPResponse:
    response.fp = io.BufferedReader(_DeadlineReader(response.fp.detach(), deadline))
    return response


def _resolve_public_ip(host: str, port: int) -> str:
    """Return the IP address to connect to. Raises RequestError."""
    try:
        addresses = [str(entry[4][0]) for entry in socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)]
    except (OSError, UnicodeError):
        raise RequestError(f"the host {host} was not found"[:200], code="host_not_found") from None
    if not addresses or not all(is_public(entry) for entry in addresses):
        raise ForbiddenURLError("it points to a private network", code="private_network")
    return addresses[0]


def _connection(scheme: str, host: str, port: int, ip: str) -> HTTPConnection:
    """Return a connection to `ip` that uses `host` for the Host header and certificate check."""
    connection: HTTPConnection
    if scheme == "https":
        connection = HTTPSConnection(host, port, timeout=SOCKET_TIMEOUT, context=ssl.create_default_context())
    else:
        connection = HTTPConnection(host, port, timeout=SOCKET_TIMEOUT)
    # http.client opens its socket only through this attribute, so overriding it avoids a second DNS lookup.
    connection._create_connection = lambda _address, *rest: socket.create_connection((ip, port), *rest)  # type: ignore[attr-defined]
    return connection

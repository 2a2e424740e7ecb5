"""Requests to addresses that somebody else gave us. They never reach a machine of our own network: the name is looked
up once, every address it has must be a public one, and the connection goes to that very address (so that a name that
changes its mind in between leads nowhere). Each redirect is looked at in the same way."""

import io
import ipaddress
import socket
import ssl
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any
from urllib.parse import urljoin, urlsplit

SECONDS = 10
PATIENCE = 60.0
BIGGEST = 256_000
MOST_REDIRECTS = 5
LEADING_ON = frozenset({301, 302, 303, 307, 308})
PORTS = {"http": 80, "https": 443}
_NAT64 = ipaddress.ip_network("64:ff9b::/96")


class NotReachedError(Exception):
    """There was no answer; its text says why."""


class NotAllowedError(NotReachedError):
    """The address is none that we ask."""


class AstrayError(NotReachedError):
    """The address leads on and on, or to what is no address."""


@dataclass(frozen=True, slots=True)
class Answered:
    """What a server answered: its status, headers by lower-case name, and the beginning of its body."""

    status: int
    headers: Mapping[str, str] = field(default_factory=dict)
    body: bytes = b""


def is_public(address: str) -> bool:
    """Whether an IP address belongs to the open internet: not to this machine, its network, or what leads there."""
    found = ipaddress.ip_address(address)
    if isinstance(found, ipaddress.IPv6Address):
        inner = found.ipv4_mapped or found.sixtofour or (found.teredo and found.teredo[1])
        if found in _NAT64:
            inner = ipaddress.IPv4Address(int(found) & 0xFFFFFFFF)
        if inner:
            return is_public(str(inner))
    return found.is_global and not found.is_multicast


def is_inside(host: str) -> bool:
    """Whether a host is this machine or one of its network by its very name, without looking it up."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return "." not in host.rstrip(".") or host.endswith((".internal", ".local", ".localhost"))
    return not is_public(host)


def ask(
    method: str,
    address: str,
    *,
    headers: Mapping[str, str],
    body: bytes | None = None,
    most: int = BIGGEST,
    patience: float = PATIENCE,
) -> Answered:
    """One request, without following redirects: at most so many bytes of the body, in so many seconds however slowly it
    drips. Raises NotReachedError."""
    parts = urlsplit(address)
    try:
        port = parts.port or PORTS.get(parts.scheme, 0)
    except ValueError:
        port = 0
    if parts.scheme not in PORTS or not parts.hostname or not port or parts.username is not None:
        raise NotAllowedError("it is not a web address")
    reached = _lookup(parts.hostname, port)
    target = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    connection = _connection(parts.scheme, parts.hostname, port, reached)
    until = time.monotonic() + patience
    connection.response_class = lambda *given, **more: _in_time(HTTPResponse(*given, **more), until)  # type: ignore[assignment]
    try:
        connection.request(method, target, body=body, headers=dict(headers))
        response = connection.getresponse()
        said = _beginning(response, most) if method != "HEAD" else b""
        return Answered(response.status, {name.lower(): value for name, value in response.getheaders()}, said)
    except ssl.SSLError as error:
        raise NotReachedError(f"its certificate is not valid: {error.reason or error}"[:200]) from None
    except (OSError, HTTPException, ValueError) as error:
        raise NotReachedError(str(error)[:200] or type(error).__name__) from None
    finally:
        connection.close()


def get(address: str, *, headers: Mapping[str, str], most: int = BIGGEST, patience: float = PATIENCE) -> Answered:
    """What stands at an address, also where that leads on to another, each asked for as carefully. Raises
    NotReachedError."""
    return follow(address, lambda each: ask("GET", each, headers=headers, most=most, patience=patience))[1]


def follow(address: str, asked: Callable[[str], Answered]) -> tuple[str, Answered]:
    """Where an address leads in the end, and what `asked` says of that. Raises NotReachedError."""
    for _ in range(MOST_REDIRECTS + 1):
        said = asked(address)
        if said.status not in LEADING_ON or "location" not in said.headers:
            return address, said
        try:
            address = urljoin(address, said.headers["location"])
        except ValueError:
            raise AstrayError("it redirects to an invalid URL") from None
    raise AstrayError(f"it redirects more than {MOST_REDIRECTS} times")


def _beginning(response: HTTPResponse, most: int) -> bytes:
    said = bytearray()
    while len(said) < most and (piece := response.read1(min(65_536, most - len(said)))):
        said += piece
    return bytes(said)


class _InTime(io.RawIOBase):
    """What comes from a socket, until a moment: a server may drip its headers as well as its body."""

    def __init__(self, raw: io.RawIOBase, until: float) -> None:
        self._raw, self._until = raw, until

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int | None:
        if time.monotonic() > self._until:
            raise TimeoutError("the request timed out")
        return self._raw.readinto(buffer)

    def close(self) -> None:
        self._raw.close()
        super().close()


def _in_time(response: HTTPResponse, until: float) -> HTTPResponse:
    response.fp = io.BufferedReader(_InTime(response.fp.detach(), until))
    return response


def _lookup(host: str, port: int) -> str:
    """The address to connect to. Raises NotReachedError."""
    try:
        found = [str(each[4][0]) for each in socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)]
    except (OSError, UnicodeError):
        raise NotReachedError(f"the host {host} was not found"[:200]) from None
    if not found or not all(is_public(each) for each in found):
        raise NotAllowedError("it points to a private network")
    return found[0]


def _connection(scheme: str, host: str, port: int, reached: str) -> HTTPConnection:
    """A connection to `reached` that asks for `host` and, with https, checks that it is it."""
    made: HTTPConnection
    if scheme == "https":
        made = HTTPSConnection(host, port, timeout=SECONDS, context=ssl.create_default_context())
    else:
        made = HTTPConnection(host, port, timeout=SECONDS)
    # The one place where the standard library opens the socket: the name was looked up before.
    made._create_connection = lambda _address, *rest: socket.create_connection((reached, port), *rest)  # type: ignore[attr-defined]
    return made

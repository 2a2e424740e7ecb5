"""Apply a trusted reverse proxy's forwarding headers, and discard those from anyone else."""

from collections.abc import Iterable
from ipaddress import IPv6Address, ip_address, ip_network
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

# Set in the WSGI environment, where a client cannot put it.
FROM_TRUSTED_PROXY = "signpost.from_trusted_proxy"


class ProxyHeaders:
    """WSGI middleware that sets REMOTE_ADDR and the scheme to the client's.

    Raises ValueError if `trusted` holds anything but IP addresses and networks.
    """

    def __init__(self, application: WSGIApplication, trusted: Iterable[str]) -> None:
        self.application = application
        self.networks = [ip_network(entry.strip(), strict=False) for entry in trusted]

    def __call__(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        forwarded = {name: environ.pop(name) for name in list(environ) if name.startswith("HTTP_X_FORWARDED_")}
        environ["REMOTE_ADDR"] = _parse_address(environ.get("REMOTE_ADDR", ""))
        if self._is_trusted(environ["REMOTE_ADDR"]):
            environ[FROM_TRUSTED_PROXY] = True
            environ["REMOTE_ADDR"] = self._find_client(
                environ["REMOTE_ADDR"], forwarded.get("HTTP_X_FORWARDED_FOR", "")
            )
            scheme = forwarded.get("HTTP_X_FORWARDED_PROTO", "").rpartition(",")[2].strip().lower()
            if scheme in {"http", "https"}:
                environ["wsgi.url_scheme"] = environ["HTTP_X_FORWARDED_PROTO"] = scheme
        return self.application(environ, start_response)

    def _is_trusted(self, address: str) -> bool:
        return bool(address) and any(ip_address(address) in network for network in self.networks)

    def _find_client(self, peer: str, forwarded_for: str) -> str:
        """Return the last address that is not a trusted proxy. The client could have made up any before it."""
        client = peer
        for entry in reversed(forwarded_for.split(",")):
            if not self._is_trusted(client) or not (address := _parse_address(entry)):
                break
            client = address
        return client


def _parse_address(text: str) -> str:
    """Return the IP address in `text`, or "". Some load balancers, such as Azure's, add a port."""
    text = text.strip()
    if text.startswith("["):
        text = text[1:].partition("]")[0]
    elif text.count(":") == 1:
        text = text.partition(":")[0]
    try:
        address = ip_address(text)
    except ValueError:
        return ""
    return str(address.ipv4_mapped or address if isinstance(address, IPv6Address) else address)

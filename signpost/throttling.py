"""Count requests per IP network in the cache that all processes share.

Each caller sets its own limit and decides what happens when it is hit. Count outside a transaction, or a rollback
undoes the count.
"""

from contextlib import suppress
from ipaddress import IPv4Address, ip_address, ip_network

from django.core.cache import caches
from django.utils.crypto import salted_hmac

# One household usually has a /56, so counting single IPv6 addresses would limit nothing.
IPV6_PREFIX = 56


def network_of(address: str, *, ipv4_prefix: int = 24) -> str:
    """Return the network that an IP address belongs to. All invalid addresses count as one network."""
    try:
        ip = ip_address(address)
    except ValueError:
        return "unknown"
    prefix = ipv4_prefix if isinstance(ip, IPv4Address) else IPV6_PREFIX
    return str(ip_network(f"{ip}/{prefix}", strict=False))


def cache_key(scope: str, network: str) -> str:
    """Return the key for a network's counter. It is hashed so that the cache holds no IP address."""
    return f"{scope}.{salted_hmac(scope, network, algorithm='sha256').hexdigest()}"


def increment(key: str, *, seconds: float) -> int:
    """Add one to a counter and return the total. The counter expires `seconds` after its first request."""
    cache = caches["shared"]
    while not cache.add(key, 1, timeout=seconds):
        with suppress(ValueError):  # the counter has just expired or been reset
            return cache.incr(key)
    return 1

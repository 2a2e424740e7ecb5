"""Canonical JSON (RFC 8785), so that equal values always have the same hash.

`governance/verify.py` has an independent implementation, which the tests compare with this one.
"""

import hashlib
import json
from typing import Any

import rfc8785


def canonical(value: Any) -> bytes:
    """Return the canonical bytes of a JSON value. Raises ValueError for NaN, infinities and lone surrogates."""
    # A stored float such as 1e16 is read back as an integer, and the library refuses integers that large.
    return rfc8785.dumps(json.loads(json.dumps(value), parse_int=float))


def digest(value: Any) -> str:
    """Return the hexadecimal SHA-256 of a value's canonical bytes."""
    return hashlib.sha256(canonical(value)).hexdigest()

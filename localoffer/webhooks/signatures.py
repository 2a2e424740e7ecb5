"""Sign messages according to Standard Webhooks 1 (standardwebhooks.com).

The receiver computes the same signature over the raw body, and rejects messages more than a few minutes old.
"""

import base64
import hashlib
import hmac


def compute_signature(secret: str, *, key: str, timestamp: int, body: bytes) -> str:
    """Return the `webhook-signature` header: a base64 HMAC-SHA256 of `key.timestamp.body`."""
    signing_key = base64.b64decode(secret.removeprefix("whsec_"))
    signed = b".".join((key.encode(), str(timestamp).encode(), body))
    return "v1," + base64.b64encode(hmac.new(signing_key, signed, hashlib.sha256).digest()).decode()


def build_headers(secret: str, *, key: str, timestamp: int, body: bytes) -> dict[str, str]:
    return {
        "webhook-id": key,
        "webhook-timestamp": str(timestamp),
        "webhook-signature": compute_signature(secret, key=key, timestamp=timestamp, body=body),
        "Content-Type": "application/json",
        "User-Agent": "Signpost webhooks",
    }

"""Opaque IDs and short digests."""

import hashlib
import json
from typing import Any
from uuid import UUID

from django.conf import settings
from django.utils.crypto import salted_hmac

# Reused, because an import hashes every field of every listing.
_JSON = json.JSONEncoder(sort_keys=True, default=str, ensure_ascii=False)


def opaque_id(known: object, *, of: str) -> UUID:
    """Return a stable UUID for `known`, keyed with a secret so that it cannot be guessed from, say, an address.

    `of` is a namespace, so the same value gives different IDs for different uses.
    """
    secret = settings.OPAQUE_ID_KEY or settings.SECRET_KEY
    return UUID(bytes=salted_hmac(f"localoffer.{of}", str(known), secret).digest()[:16], version=4)


def digest(value: Any) -> str:
    return hashlib.blake2b(_JSON.encode(value).encode("utf-8", "replace"), digest_size=6).hexdigest()

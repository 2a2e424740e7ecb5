"""Opaque IDs."""

from uuid import UUID

from django.utils.crypto import salted_hmac


def opaque_id(known: object, *, of: str) -> UUID:
    """Return a stable UUID for `known`, keyed with SECRET_KEY so that it cannot be guessed from, say, an address.

    `of` is a namespace, so the same value gives different IDs for different uses.
    """
    return UUID(bytes=salted_hmac(f"localoffer.{of}", str(known)).digest()[:16], version=4)

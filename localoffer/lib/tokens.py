"""Opaque IDs, and signed random tokens for emailed links.

A working link needs both the stored number and the signature, so reading the database is not enough to make one."""

from uuid import UUID

from django.core.signing import BadSignature, Signer
from django.utils.crypto import salted_hmac


class SignedKeys:
    """Sign and verify the keys for one kind of link. `salt` stops a token being reused for another kind."""

    def __init__(self, salt: str) -> None:
        self._signer = Signer(salt=salt, sep=".")

    def token(self, key: UUID) -> str:
        return self._signer.sign(key.hex)

    def key(self, token: str) -> UUID | None:
        """Return the key in `token`, or None if the signature is invalid."""
        try:
            return UUID(self._signer.unsign(token))
        except (BadSignature, ValueError):
            return None


def opaque_id(known: object, *, of: str) -> UUID:
    """Return a stable UUID for `known`, keyed with SECRET_KEY so that it cannot be guessed from, say, an address.

    `of` is a namespace, so the same value gives different IDs for different uses.
    """
    return UUID(bytes=salted_hmac(f"localoffer.{of}", str(known)).digest()[:16], version=4)

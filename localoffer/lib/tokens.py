"""Opaque IDs, and signed random tokens for emailed links.

A working link needs both the stored number and the signature, so reading the database is not enough to make one."""

from uuid import UUID

from django.core.signing import BadSignature, Signer
from django.utils.crypto import salted_hmac


class SignedKeys:
    """The keys of one kind of link; `salt` keeps one kind from passing for another."""

    def __init__(self, salt: str) -> None:
        self._signer = Signer(salt=salt, sep=".")

    def token(self, key: UUID) -> str:
        return self._signer.sign(key.hex)

    def key(self, token: str) -> UUID | None:
        """The key in `token`; None where we never signed it."""
        try:
            return UUID(self._signer.unsign(token))
        except (BadSignature, ValueError):
            return None


def unguessable(known: object, *, of: str) -> UUID:
    """The id of what others could find out by `known`, such as an id made of an address: the same each time, and made with
    the secret of this site. `of` says what it is the id of, so that the same words give another id elsewhere."""
    return UUID(bytes=salted_hmac(f"localoffer.{of}", str(known)).digest()[:16], version=4)

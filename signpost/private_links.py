"""Sign the links that work without an account.

The database holds a link's key. Its URL holds a token: the key and a signature made with SECRET_KEY. So reading the
database is not enough to make a working link.
"""

import hashlib
from uuid import UUID

from django.core.signing import BadSignature, Signer
from django.urls import register_converter
from django.urls.converters import StringConverter, get_converters


class SignedKeys:
    """Sign and verify the keys for one kind of link. `salt` stops a token being reused for another kind."""

    def __init__(self, salt: str) -> None:
        self._salt = salt

    @property
    def _signer(self) -> Signer:
        return Signer(salt=self._salt, sep=".")

    def token(self, key: UUID | str) -> str:
        return self._signer.sign(key.hex if isinstance(key, UUID) else key)

    def unsign(self, token: str) -> str:
        """Return the key in `token`, or "" if the signature is invalid."""
        try:
            return self._signer.unsign(token)
        except BadSignature:
            return ""

    def key(self, token: str) -> UUID | None:
        """Return the UUID in `token`, or None if the signature is invalid."""
        try:
            return UUID(self.unsign(token))
        except ValueError:
            return None


class LinkKey(str):
    """A key to look up in the database. `as_sent` is the token that it was read from."""

    as_sent: str


class _SignedConverter(StringConverter):
    keys = SignedKeys("signpost.private-link")

    def to_url(self, value: str) -> str:
        return self.keys.token(value)

    def to_python(self, value: str) -> LinkKey:
        # Some links that were sent have an unsigned token, whose key is its hash. Any other value's hash matches no row.
        key = LinkKey(self.keys.unsign(value) or hashlib.sha256(value.encode()).hexdigest())
        key.as_sent = value
        return key


def register_signed_converter() -> None:
    """Allow `<signed:token>` in URL patterns: `reverse()` signs the stored key, and the view gets a `LinkKey`."""
    if "signed" not in get_converters():
        register_converter(_SignedConverter, "signed")

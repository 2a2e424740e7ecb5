"""Checkpoints: signed summaries of the ledger, in the format used by transparency logs.

The format is C2SP tlog-checkpoint over an RFC 6962 Merkle tree. Each checkpoint is stored in DATA_DIR/checkpoints,
named after the number of entries it covers. It is evidence only once a third party holds a copy.
"""

import base64
import hashlib
import json
import os
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from governance import verify
from governance.core.ledger import chain
from governance.core.ledger.merkle import Tree
from governance.exceptions import ActionError
from governance.models import LedgerEntry
from signpost.durable_files import sync_directory, write_durably
from signpost.errors import ErrorDetail

_ED25519 = b"\x01"
_PRIVATE = "PRIVATE+KEY+"
_MAILED = "mailed.json"


class InconsistentLedgerError(ActionError):
    """The ledger has lost an entry or contradicts a checkpoint."""

    def __init__(self, message: str, code: str = "ledger_inconsistent") -> None:
        super().__init__([ErrorDetail(message, code=code)])


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """A stored checkpoint over the first `size` entries, with its signatures."""

    size: int
    root: bytes
    text: str

    @property
    def file(self) -> Path:
        return folder() / f"{self.size}.txt"

    @property
    def signed_by(self) -> list[str]:
        """The names of the known keys that have validly signed it."""
        parsed = verify.Checkpoint(self.text.encode())
        return [key.name for key in known_keys() if key.signed(parsed)]


def folder() -> Path:
    return Path(settings.DATA_DIR) / "checkpoints"


def issue() -> tuple[Checkpoint, bool]:
    """Return a checkpoint of the current ledger, and whether it is new.

    Raise InconsistentLedgerError instead of signing anything that contradicts an earlier checkpoint.
    """
    size = _entry_count()
    if error := next(find_inconsistencies(_TREE_CACHE.tree(size)), None):
        raise InconsistentLedgerError(error)
    stored = load_checkpoint(size)
    key = site_key()
    if stored and (key is None or key.name in stored.signed_by):
        return stored, False
    text = stored.text if stored else _unsigned(size)
    if key:
        text += key.signature(verify.Checkpoint(text.encode()).body)
    return _save(text), True


def get_current_root() -> tuple[int, bytes]:
    """Return the ledger's size and root hash. Raise InconsistentLedgerError if an entry is missing."""
    size = _entry_count()
    return size, _TREE_CACHE.tree(size).root(size)


def cosign(text: bytes) -> tuple[Checkpoint, list[str]]:
    """Add partners' signatures from a checkpoint they sent back. Return the stored checkpoint and the new signers.

    Raise the verifier's error if it cannot be parsed, and InconsistentLedgerError if it was not issued here.
    """
    sent = verify.Checkpoint(text)
    stored = load_checkpoint(sent.size)
    if stored is None or verify.Checkpoint(stored.text.encode()).body != sent.body:
        raise InconsistentLedgerError(
            "This checkpoint was not issued by this site, so its signatures were not saved.", code="unknown_checkpoint"
        )
    new = [key for key in partner_keys() if key.signed(sent) and key.name not in stored.signed_by]
    lines = [
        f"— {name} {base64.b64encode(signature).decode()}\n"
        for name, signature in sent.signatures
        if any(key.name == name and key.number == signature[:4] for key in new)
    ]
    return (_save(stored.text + "".join(lines)) if new else stored), [key.name for key in new]


def latest() -> Checkpoint | None:
    """Return the readable checkpoint that covers the most entries."""
    return next((checkpoint for size in reversed(_sizes()) if (checkpoint := load_checkpoint(size))), None)


def load_checkpoint(size: int) -> Checkpoint | None:
    """Return the checkpoint over `size` entries, or None if it is missing or unreadable."""
    try:
        text = (folder() / f"{size}.txt").read_text()
        parsed = verify.Checkpoint(text.encode())
    except (OSError, ValueError, verify.UnreadableError):
        return None
    return Checkpoint(size, parsed.root, text) if parsed.size == size else None


def find_inconsistencies(tree: Tree) -> Iterator[str]:
    """Yield a message for each stored checkpoint that is damaged or does not match `tree`."""
    for size in _sizes():
        checkpoint = load_checkpoint(size)
        if checkpoint is None:
            yield f"The checkpoint over {size} entries is damaged and cannot be read."
        elif size > len(tree):
            yield f"The ledger has been truncated: it has {len(tree)} entries, but a checkpoint covers {size}."
        elif tree.root(size) != checkpoint.root:
            yield f"The first {size} entries do not match their checkpoint."


def inclusion_proof(entry: LedgerEntry, *, size: int | None = None) -> dict[str, Any] | None:
    """Return an inclusion proof for `entry`, or None if the checkpoint does not cover it.

    The proof is against the checkpoint over `size` entries, by default the latest. A new checkpoint is issued if the
    entry is newer than the latest.
    """
    try:
        if size is None:
            newest = latest()
            size = newest.size if newest and newest.size >= entry.seq else issue()[0].size
        if not entry.seq <= size <= _entry_count():
            return None
        path = _TREE_CACHE.tree(size).inclusion(entry.seq - 1, size)
        stored = load_checkpoint(size)
        text = stored.text if stored else _unsigned(size)
    except InconsistentLedgerError:
        return None
    hashes = [base64.b64encode(node).decode() for node in path]
    return {"checkpoint": text, "index": entry.seq - 1, "hashes": hashes}


def consistency_proofs(checkpoint: Checkpoint, *, to: str) -> Iterator[tuple[str, str]]:
    """Yield the file name and text of a consistency proof from the last checkpoint emailed to `to`, if any.

    The format is the one witnesses accept (C2SP tlog-witness, "add-checkpoint").
    """
    old_size = _emailed_sizes().get(to, 0)
    if 0 < old_size < checkpoint.size:
        path = _TREE_CACHE.tree(checkpoint.size).consistency(old_size, checkpoint.size)
        lines = [f"old {old_size}", *(base64.b64encode(node).decode() for node in path), "", checkpoint.text]
        yield f"{old_size}-{checkpoint.size}.proof.txt", "\n".join(lines)


def record_emailed(checkpoint: Checkpoint, *, to: str) -> None:
    """Record that `to` was sent this checkpoint, so that the next consistency proof starts from it."""
    write_durably(folder() / _MAILED, json.dumps(_emailed_sizes() | {to: checkpoint.size}).encode())


def _emailed_sizes() -> dict[str, int]:
    """Map each email address to the size of the last checkpoint sent to it."""
    file = folder() / _MAILED
    return json.loads(file.read_text()) if file.exists() else {}


def _entry_count() -> int:
    last = chain.head()
    return last.seq if last else 0


def _unsigned(size: int) -> str:
    root = base64.b64encode(_TREE_CACHE.tree(size).root(size)).decode()
    return f"{settings.CHECKPOINT_ORIGIN}\n{size}\n{root}\n\n"


def _sizes() -> list[int]:
    return sorted(int(file.stem) for file in folder().glob("*.txt") if file.stem.isdecimal())


def _save(text: str) -> Checkpoint:
    parsed = verify.Checkpoint(text.encode())
    checkpoint = Checkpoint(parsed.size, parsed.root, text)
    write_durably(checkpoint.file, text.encode())
    return checkpoint


class _TreeCache:
    """An in-process cache of the chain's Merkle tree, extended incrementally so that entries are hashed only once."""

    def __init__(self) -> None:
        self._tree = Tree()
        self._lock = threading.Lock()

    def tree(self, size: int) -> Tree:
        """Return a tree with at least `size` leaves. Raise InconsistentLedgerError if an entry is missing."""
        with self._lock:
            if not self._matches_chain():
                self._tree = Tree()
            if len(self._tree) >= size:
                return self._tree
            missing = LedgerEntry.objects.filter(seq__gt=len(self._tree), seq__lte=size).order_by("seq")
            for seq, entry_hash in missing.values_list("seq", "hash").iterator(chunk_size=2000):
                if seq != len(self._tree) + 1:
                    break
                self._tree.append(bytes.fromhex(entry_hash))
            if len(self._tree) < size:
                raise InconsistentLedgerError(
                    f"Entry {len(self._tree) + 1} is missing from the ledger.", code="entry_missing"
                )
            return self._tree

    def _matches_chain(self) -> bool:
        """Compare only the last hash, because it commits to every entry before it."""
        last = LedgerEntry.objects.filter(seq=len(self._tree)).values_list("hash", flat=True).first()
        return last == (self._tree.last.hex() if self._tree.last else None)


_TREE_CACHE = _TreeCache()


@dataclass(frozen=True, slots=True)
class SigningKey:
    """A private key and its signer name."""

    name: str
    private: Ed25519PrivateKey

    @property
    def public(self) -> str:
        """The verifier key, as NAME+HASH+KEY."""
        return _format_key(self.name, self.number, self.private.public_key().public_bytes_raw())

    @property
    def number(self) -> bytes:
        return _key_id(self.name, self.private.public_key().public_bytes_raw())

    def signature(self, body: str) -> str:
        """Return the signature line for a checkpoint body."""
        signed = self.number + self.private.sign(body.encode())
        return f"— {self.name} {base64.b64encode(signed).decode()}\n"


# Keys are Ed25519, in the C2SP signed-note format.
def site_key() -> SigningKey | None:
    """Return the site's key from the setting or its file, if any. Raise ImproperlyConfigured if it is invalid.

    `signpost ledger key` creates it. Without one, the site does not sign checkpoints.
    """
    text = settings.CHECKPOINT_KEY or (_key_file().read_text() if _key_file().exists() else "")
    return _parse_key(text.strip()) if text else None


def get_or_create_key() -> SigningKey:
    """Return the site's key, creating it if needed in a file that only the site's account can read."""
    key = site_key()
    if key is None:
        private = Ed25519PrivateKey.generate()
        number = _key_id(settings.CHECKPOINT_ORIGIN, private.public_key().public_bytes_raw())
        text = _PRIVATE + _format_key(settings.CHECKPOINT_ORIGIN, number, private.private_bytes_raw())
        with os.fdopen(os.open(_key_file(), os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600), "w") as file:
            file.write(text + "\n")
            file.flush()
            os.fsync(file.fileno())
        sync_directory(_key_file().parent)
        key = _parse_key(text)
    return key


def partner_keys() -> list[verify.Key]:
    """Return the co-signers' keys. Raise ImproperlyConfigured if one is invalid."""
    try:
        return [verify.Key(text) for text in settings.CHECKPOINT_PARTNER_KEYS]
    except verify.UnreadableError as error:
        raise ImproperlyConfigured(f"CHECKPOINT_PARTNER_KEYS: {error}") from error


def known_keys() -> list[verify.Key]:
    """Return the public keys of the site and its partners."""
    key = site_key()
    return ([verify.Key(key.public)] if key else []) + partner_keys()


def _key_file() -> Path:
    return Path(settings.DATA_DIR) / "checkpoint_key"


def _parse_key(text: str) -> SigningKey:
    try:
        name, number, key = text.removeprefix(_PRIVATE).split("+", 2)
        material = verify.decode_base64(key, 33)
        private = Ed25519PrivateKey.from_private_bytes(material[1:])
        public = private.public_key().public_bytes_raw()
        if not text.startswith(_PRIVATE) or material[:1] != _ED25519 or bytes.fromhex(number) != _key_id(name, public):
            raise ValueError
    except (ValueError, verify.InvalidDataError):
        # Never include the input in the error: it may be most of a secret key.
        raise ImproperlyConfigured("The checkpoint key is invalid. Create one with `signpost ledger key`.") from None
    return SigningKey(name, private)


def _format_key(name: str, number: bytes, key: bytes) -> str:
    return f"{name}+{number.hex()}+{base64.b64encode(_ED25519 + key).decode()}"


def _key_id(name: str, public: bytes) -> bytes:
    """Return the key ID (C2SP signed-note, "Ed25519 signatures")."""
    return hashlib.sha256(name.encode() + b"\n" + _ED25519 + public).digest()[:4]

"""The line that ends a printed paper. Its link carries a checkpoint, so that a kept copy can prove a rewrite."""

from urllib.parse import urlencode

from django.conf import settings
from django.urls import reverse

from governance.core.emails import absolute_url
from governance.core.ledger import checkpoints
from governance.models import Pin
from signpost.exports.outline import Paragraph
from signpost.exports.rich_text import LinkedText

_LABEL = "Audit trail"
_LINK_TEXT = "Check that the record has not been rewritten"
_UNAVAILABLE = "No check is available for this copy."


def build_line(*, fingerprint: str = "") -> Paragraph:
    """Return the line for the ledger as it is now. `fingerprint` identifies the snapshot that the paper is about."""
    try:
        size, root = checkpoints.get_current_root()
    except checkpoints.InconsistentLedgerError:
        return Paragraph(_UNAVAILABLE, _LABEL)
    query = {"ledger": settings.CHECKPOINT_ORIGIN}
    if fingerprint:
        query["version"] = fingerprint
    path = reverse("governance:checkpoint", args=[size, root.hex()])
    url = absolute_url(f"{path}?{urlencode(query)}")
    return Paragraph(LinkedText([(_LINK_TEXT, url)]), _LABEL)


def is_line(text: str) -> bool:
    """Recognise the line in the text of an uploaded Word file."""
    return text in (f"{_LABEL}: {_LINK_TEXT}", f"{_LABEL}: {_UNAVAILABLE}")


def fingerprint(pin: Pin) -> Paragraph:
    """Return the verification line, with the snapshot's fingerprint in its link."""
    return build_line(fingerprint=pin.public_fingerprint)

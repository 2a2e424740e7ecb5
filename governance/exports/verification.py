"""The line that ends a printed paper. Its link carries a checkpoint, so that a kept copy can prove a rewrite."""

from urllib.parse import urlencode

from django.conf import settings
from django.urls import reverse

from governance.emails import absolute_url
from governance.ledger import checkpoints
from signpost.exports.outline import Outline, Paragraph, Part
from signpost.exports.rich_text import LinkedText

_LABEL = "Audit trail"
_LINK_TEXT = "Check that the record has not been rewritten"
_UNAVAILABLE = "No check is available for this copy."


class _Line(Paragraph):
    """A paragraph that `strip_line()` can tell from the others."""


def build_line(*, fingerprint: str = "") -> Paragraph:
    """Return the line for the ledger as it is now. `fingerprint` identifies the snapshot that the paper is about."""
    try:
        size, root = checkpoints.get_current_root()
    except checkpoints.InconsistentLedgerError:
        return _Line(_UNAVAILABLE, _LABEL)
    query = {"ledger": settings.CHECKPOINT_ORIGIN}
    if fingerprint:
        query["version"] = fingerprint
    path = reverse("governance:checkpoint", args=[size, root.hex()])
    url = absolute_url(f"{path}?{urlencode(query)}")
    return _Line(LinkedText([(_LINK_TEXT, url)]), _LABEL)


def strip_line(outline: Outline) -> tuple[Part, ...]:
    """Return a paper's parts for a pack, which has one line for all its papers."""
    return tuple(part for part in outline.parts if not isinstance(part, _Line))


def is_line(text: str) -> bool:
    """Recognise the line in the text of an uploaded Word file."""
    return text in (f"{_LABEL}: {_LINK_TEXT}", f"{_LABEL}: {_UNAVAILABLE}")

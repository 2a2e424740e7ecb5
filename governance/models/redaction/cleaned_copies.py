"""Find the parts of a redacted circulated copy that other versions of the draft may still show.

Redacting a snapshot hides each of its paragraphs and files in the edition's other snapshots. By circulating a cleaned
draft afterwards, the lead officer confirms that whatever it keeps was not the cause.
"""

from collections.abc import Collection
from typing import Any

from django.apps import apps

from governance.models.redaction.columns import ERASED


def get_cleared_text(pin_id: int) -> str:
    """Return the titles and text of the cleaned copies of this snapshot, for matching only."""
    copies = _find_cleaned_copies(pin_id).values_list("title", "html")
    return "".join(f"<p>{title}</p>{html}" for title, html in copies)


def list_cleared_files(pin_ids: Collection[int]) -> list[int]:
    """Return the IDs of these snapshots' files that a cleaned copy has too, or that the snapshot's erasure left."""
    files = _rows("PinnedFile")
    cleared: list[int] = []
    for pin_id in _rows("Consultation").filter(pin__in=pin_ids).values_list("pin", flat=True):
        own = files.filter(pin=pin_id).exclude(name=ERASED)
        kept = files.filter(pin__in=_find_cleaned_copies(pin_id)).values("sha256")
        cleared += own.filter(sha256__in=kept).values_list("pk", flat=True)
        cleared += own.filter(pin__manifest=ERASED).values_list("pk", flat=True)
    return cleared


def _find_cleaned_copies(pin_id: int) -> Any:
    redactions = _rows("Withholding").filter(subject=f"pin:{pin_id}", lifted_at=None)
    redacted_at = redactions.order_by("-withheld_at").values("withheld_at")[:1]
    return _rows("Pin").filter(
        edition__consultations__pin=pin_id, consultation__is_private=True, pinned_at__gt=redacted_at
    )


def _rows(name: str) -> Any:
    return apps.get_model("governance", name)._base_manager

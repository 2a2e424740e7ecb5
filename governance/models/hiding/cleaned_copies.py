"""Find the parts of a redacted record that its other versions may still show.

Redacting a record hides its paragraphs and files wherever they are repeated. Whatever a cleaned version keeps was not
the cause. That is a correction which the monitoring officer left public, or a draft circulated after the redaction.
"""

from collections.abc import Collection
from typing import Any

from django.apps import apps
from django.db.models import Q

from governance.models.hiding.active import list_cached_redactions
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS
from governance.models.hiding.context import unredacted
from governance.models.hiding.related_rows import by_kind
from governance.models.hiding.versions import find_versions
from signpost.database.erasure import ERASED


def find_kept_versions() -> dict[str, str]:
    """Map each redacted subject to its corrected version, if that was left public."""
    left_public = [redaction.kept_version for redaction in list_cached_redactions() if redaction.kept_version]
    kept: dict[str, str] = {}
    for subject, versions in find_versions(left_public).items():
        kept |= dict.fromkeys(versions.earlier, subject)
    return kept


@unredacted()
def get_kept_texts() -> dict[str, str]:
    """Map each redacted subject to the text of its version that was left public, for matching only."""
    texts = {}
    for subject, kept in find_kept_versions().items():
        kind, _, pk = kept.partition(":")
        texts[subject] = "\n".join(_rows(kind).values_list(*PUBLIC_TEXT_COLUMNS[kind]).get(pk=pk))
    return texts


@unredacted()
def get_cleared_text(pin_id: int) -> str:
    """Return the titles and text of the cleaned copies of this snapshot, for matching only."""
    copies = _find_cleaned_copies(pin_id).values_list("title", "html")
    return "".join(f"<p>{title}</p>{html}" for title, html in copies)


def list_cleared_files(pin_ids: Collection[int]) -> list[int]:
    """Return the IDs of these snapshots' files that a cleaned copy has too, or that the snapshot's erasure left."""
    files = _rows("PinnedFile")
    cleared: list[int] = []
    is_cleanable = _rows("Pin").model.WORKING_COPY | Q(pk__in=by_kind(find_kept_versions()).get("pin", ()))
    for pin_id in _rows("Pin").filter(is_cleanable, pk__in=pin_ids).values_list("pk", flat=True):
        own = files.filter(pin=pin_id).exclude(name=ERASED)
        kept = files.filter(pin__in=_find_cleaned_copies(pin_id)).values("sha256")
        cleared += own.filter(sha256__in=kept).values_list("pk", flat=True)
        cleared += own.filter(pin__manifest=ERASED).values_list("pk", flat=True)
    return cleared


def _find_cleaned_copies(pin_id: int) -> Any:
    if kept := find_kept_versions().get(f"pin:{pin_id}"):
        return _rows("Pin").filter(pk=kept.removeprefix("pin:"))
    redactions = _rows("Withholding").filter(subject=f"pin:{pin_id}", lifted_at=None)
    redacted_at = redactions.order_by("-withheld_at").values("withheld_at")[:1]
    return _rows("Pin").filter(
        edition__consultations__pin=pin_id, consultation__is_private=True, pinned_at__gt=redacted_at
    )


def _rows(name: str) -> Any:
    return apps.get_model("governance", name)._base_manager

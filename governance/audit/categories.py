"""The categories by which the audit trail is filtered. Each covers several models."""

from typing import NamedTuple

from governance.models.redaction.kinds import KINDS_BY_CATEGORY


class Category(NamedTuple):
    label: str
    model_names: tuple[str, ...]


CATEGORIES = {
    key: Category(label, tuple(kind.name for kind in kinds)) for key, (label, kinds) in KINDS_BY_CATEGORY.items()
}
CATEGORIES["accounts"] = Category("User accounts", ("account",))  # not a governance model
CATEGORIES["inspection-packs"] = Category("Inspection packs", ("inspectionpack",))

"""The free-text columns of governance models."""

from django.db.models import CharField, Model, TextField

from governance.models.hiding.kinds import KINDS

PUBLIC_TEXT_COLUMNS = {name: kind.public for name, kind in KINDS.items() if kind.public}
# A slug is derived from the title, so it is withheld and erased with it.
SLUG_COLUMN = "slug"
# Codes, dates as stated in a source, and digests. These hold no free text.
NON_TEXT_COLUMNS = frozenset(
    {
        *("code", "record_class", "subject", "kept_version", "part", "media_type", "sha256", "secret_sha256"),
        *("sheet_sha256", "fingerprint", "token"),
        *("date_stated", "period", "minute_number", "official_record_url", "source_url"),
        *("at", "actor", "action", "payload_digest", "previous", "hash", "salt", "canonical"),
    }
)

# Words in every notice that is shown in place of redacted text.
WITHHELD = "withheld on"


def text_columns(model: type[Model]) -> tuple[str, ...]:
    """Return the names of a model's free-text columns."""
    return tuple(
        field.name
        for field in model._meta.concrete_fields
        if isinstance(field, CharField | TextField) and not field.choices and field.name not in NON_TEXT_COLUMNS
    )

"""List the redactions that have not been lifted."""

from typing import NamedTuple

from django.apps import apps

from signpost.caching.lookups import cache_until_changed


class Redaction(NamedTuple):
    subject: str
    part: str
    notice: str
    kept_version: str


def list_redactions() -> list[Redaction]:
    rows = apps.get_model("governance", "Withholding")._base_manager.filter(lifted_at__isnull=True)
    return [Redaction(row.subject, row.part, row.notice, row.kept_version) for row in rows]


list_cached_redactions = cache_until_changed(list_redactions)

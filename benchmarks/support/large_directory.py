"""Grow a site's directory by copying its listings. Django must be set up for that site."""

from copy import copy
from typing import Any
from uuid import uuid4

from django.apps import apps
from django.db import connection, models, transaction

from localoffer.models import ChangedListing, Service, ServiceSlug

# Each model comes after those that it refers to.
COPIED_MODELS = (
    "Organization",
    "OrganizationIdentifier",
    "Location",
    "AccessFact",
    "Service",
    "ServiceAtLocation",
    "ServiceTerm",
    "ServiceAnswer",
    "ServiceArea",
    "Language",
    "Schedule",
    "CostOption",
    "Contact",
    "Phone",
    "Confirmation",
)


@transaction.atomic
def grow_directory(size: int) -> None:
    """Copy the directory until it has at least `size` listings, and queue the copies for the change feed.

    Short breaks, confidential addresses and statutory requirements therefore grow in proportion. The copies have no
    history and are not indexed for search.
    """
    copied = [apps.get_model("localoffer", name) for name in COPIED_MODELS]
    originals = {model: list(model._base_manager.all()) for model in copied}
    for _ in range((size - 1) // len(originals[Service])):
        suffix = uuid4().hex[:6]
        new_keys: dict[Any, dict[Any, Any]] = {}
        for model, rows in originals.items():
            copies = model._base_manager.bulk_create(_copy_row(row, new_keys, suffix) for row in rows)
            new_keys[model] = {row.pk: new.pk for row, new in zip(rows, copies, strict=True)}
            if model is Service:
                ServiceSlug.objects.bulk_create(ServiceSlug(slug=new.slug, service_id=new.pk) for new in copies)
                ChangedListing.objects.bulk_create(ChangedListing(service_id=new.pk) for new in copies)
    if connection.vendor == "postgresql":
        connection.cursor().execute("ANALYZE")  # autovacuum has not seen the new rows yet


def _copy_row(row: Any, new_keys: dict[Any, dict[Any, Any]], suffix: str) -> Any:
    new = copy(row)
    new.pk = None
    for field in row._meta.concrete_fields:
        if field.related_model in new_keys:
            setattr(new, field.attname, new_keys[field.related_model].get(getattr(row, field.attname)))
        elif isinstance(field, models.UUIDField) and field.has_default():
            setattr(new, field.attname, uuid4())
    if isinstance(new, Service):
        new.name = f"{row.name} {suffix}"
        new.slug = f"{row.slug}-{suffix}"
        new.source_id = ""
    return new

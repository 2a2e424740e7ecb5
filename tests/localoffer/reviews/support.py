"""Create listings that are due for a check."""

from datetime import date, timedelta
from typing import Any

from localoffer.models import Organization, Service

MONDAY = date(2026, 11, 9)  # in term, with no bank holiday near


def create_listing(name: str, *, days: int | None = 200, **values: Any) -> Service:
    """Create a listing with its own organisation, confirmed `days` before MONDAY."""
    organization = Organization.objects.create(name=f"{name} Ltd", email=f"hello@{name.lower()}.example")
    on = None if days is None else MONDAY - timedelta(days=days)
    return Service.objects.create(**({"name": name, "organization": organization, "checked_on": on} | values))

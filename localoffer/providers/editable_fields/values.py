"""Read, display, preview and save a listing's values by key."""

from collections.abc import Mapping
from contextlib import suppress
from copy import copy
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError

from localoffer.lib import clusters
from localoffer.models import PatchRow, Service
from localoffer.models.services.availability import WAIT_FIELDS, get_wait_changes
from localoffer.providers.editable_fields.base import DeletedRowError, Value
from localoffer.providers.editable_fields.columns import Column
from localoffer.providers.editable_fields.registry import get_field
from signpost import settable_clock


def get_row_label(service: Service, key: str, seen: Value, value: Value) -> str:
    """Return the label for a change from `seen` to `value`. A deletion also lists the rows deleted with it."""
    field = get_field(key)
    label = field.get_listing_label(service, key, seen or value)
    dependents = field.describe_dependents(service, key) if value is None else []
    return (f"{label}, with {'; '.join(dependents)}" if dependents else label)[:300]


def get_row_heading(row: PatchRow) -> str:
    """Return a row's label without the value that it quotes, which could be mistaken for the accepted one."""
    if row.proposed is None:
        return f"{row.label} (removal)"
    return get_field(row.key).strip_value(row.label, row.key, row.based_on or row.proposed)


def format_value(key: str, value: Value) -> str:
    """Format a value for display."""
    return get_field(key).format(value)


def read(service: Service, key: str) -> Value:
    """Return the current value of a field."""
    return get_field(key).read(service, key)


def preview(service: Service, values: Mapping[str, Value]) -> Service:
    """Apply `values` in memory to `service` (fetched `with_parts`), skipping deleted rows."""
    before = copy(service)
    for key, value in values.items():
        with suppress(DeletedRowError):
            get_field(key).write(service, key, value)
    with suppress(ValidationError):  # `save_values()` reports it
        for name, value in _get_wait_changes(before, service).items():
            setattr(service, name, value)
    return service


def _get_wait_changes(before: Service, after: Service) -> dict[str, Any]:
    entered = {name: getattr(after, name) for name in WAIT_FIELDS}
    return get_wait_changes(before, entered, settable_clock.today())


def save_values(service: Service, values: Mapping[str, Value], *, by: Any, reason: str) -> None:
    """Save the values with history.

    Raises DeletedRowError, or ValidationError if they would make a valid listing invalid.
    """
    columns = {key: value for key, value in values.items() if isinstance(get_field(key), Column)}
    for key, value in columns.items():
        get_field(key).write(service, key, value)
    if columns:
        fresh = Service.objects.get(pk=service.pk)  # without prefetched children, which would also be saved
        _get_wait_changes(fresh, service)  # raises if they contradict each other
        previous_errors = get_validation_errors(fresh)
        if (errors := get_validation_errors(preview(fresh, columns))) and not previous_errors:
            raise ValidationError(errors)
        fresh.save_as(by, reason)
    for key, value in values.items():
        if key not in columns:
            get_field(key).save(service, key, value, by=by, reason=reason)


def get_validation_errors(service: Service) -> dict[str, list[str]]:
    """Return the listing's `clean()` errors by field."""
    try:
        service.clean()
    except ValidationError as error:
        return error.message_dict
    return {}


def load_listing(pk: UUID) -> Service:
    """Return the listing with its related rows. Raises Service.DoesNotExist."""
    return Service.objects.with_parts().get(pk=pk)


def get_location_ids(service: Service) -> dict[int, str]:
    """Map each ServiceAtLocation ID to its location's hex ID, as used in keys."""
    return {venue.pk: venue.location_id.hex for venue in clusters.parts(service, "places") if venue.pk}

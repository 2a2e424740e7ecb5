"""Read, display, preview and save a listing's values by key."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError

from localoffer.lib import clusters
from localoffer.models import Service
from localoffer.providers.editable_fields.base import GoneError, Value
from localoffer.providers.editable_fields.columns import Column
from localoffer.providers.editable_fields.registry import field_of


def label_of(service: Service, key: str, seen: Value, value: Value) -> str:
    """What a row of that key is called, which changes `seen` to `value`: the first that says something tells which part
    it is. What is taken away names what goes with it."""
    field = field_of(key)
    label = field.label_on(service, key, seen or value)
    along = field.goes_along(service, key) if value is None else []
    return (f"{label}, with {'; '.join(along)}" if along else label)[:300]


def shown(key: str, value: Value) -> str:
    """A value as a person reads it; empty for nothing."""
    return field_of(key).shown(value)


def read(service: Service, key: str) -> Value:
    """What stands on `service` now."""
    return field_of(key).read(service, key)


def preview(service: Service, values: Mapping[str, Value]) -> Service:
    """`service` (fetched with its parts) as it would be; nothing of it is written. What is gone is left out."""
    for key, value in values.items():
        try:
            field_of(key).write(service, key, value)
        except GoneError:
            continue
    return service


def keep(service: Service, values: Mapping[str, Value], *, by: Any, reason: str) -> None:
    """Writes the values with their history: one row for the listing itself, and one a part. Raises GoneError, and
    ValidationError where they would make a listing wrong that was right."""
    columns = {key: value for key, value in values.items() if isinstance(field_of(key), Column)}
    for key, value in columns.items():
        field_of(key).write(service, key, value)
    if columns:
        fresh = Service.objects.get(pk=service.pk)  # without parts in memory, which saving would write too
        was_wrong = wrong_in(fresh)
        if (wrong := wrong_in(preview(fresh, columns))) and not was_wrong:
            raise ValidationError(wrong)
        fresh._history_user, fresh._change_reason = by, reason
        fresh.save()
    for key, value in values.items():
        if key not in columns:
            field_of(key).keep(service, key, value, by=by, reason=reason)


def wrong_in(service: Service) -> dict[str, list[str]]:
    """What does not fit together on the listing itself: column to reasons."""
    try:
        service.clean()
    except ValidationError as wrong:
        return wrong.message_dict
    return {}


def with_parts(pk: UUID) -> Service:
    """The listing with everything that its fields read. Raises Service.DoesNotExist."""
    return Service.objects.with_parts().get(pk=pk)


def locations(service: Service) -> dict[int, str]:
    """Which place each `ServiceAtLocation` of `service` is at now, as keys name it."""
    return {at.pk: at.location_id.hex for at in clusters.parts(service, "places") if at.pk}
